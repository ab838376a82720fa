package main

import (
	"bytes"
	"os/exec"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
)

// TestThePagesJudgeSeals runs the cases of seals.test.mjs against the code of the phone and the inspector's page.
func TestThePagesJudgeSeals(t *testing.T) { runInNode(t, "testdata/seals.test.mjs") }

func TestMapLinksAreRead(t *testing.T) { runInNode(t, "testdata/map-link.test.mjs") }

func TestPluralsFollowTheLanguage(t *testing.T) { runInNode(t, "testdata/plurals.test.mjs") }

func runInNode(t *testing.T, cases string) {
	t.Helper()
	node, err := exec.LookPath("node")
	if err != nil {
		t.Skip("Node.js is not installed")
	}
	built := api.Build(api.BuildOptions{
		EntryPoints: []string{cases}, Bundle: true, Platform: api.PlatformNode, Format: api.FormatESModule,
		Loader: map[string]api.Loader{".md": api.LoaderText, ".pub": api.LoaderText},
	})
	if len(built.Errors) > 0 {
		t.Fatal(api.FormatMessages(built.Errors, api.FormatMessagesOptions{}))
	}
	cmd := exec.CommandContext(t.Context(), node, "--input-type=module")
	cmd.Stdin = bytes.NewReader(built.OutputFiles[0].Contents)
	said, err := cmd.CombinedOutput()
	t.Logf("%s", said)
	if err != nil {
		t.Fatal(err)
	}
}
