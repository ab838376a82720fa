package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/validate"
)

// TestTheImageRuns unpacks the image that `make release` has made, as an engine does, and runs its program without
// anything else, as its user.
func TestTheImageRuns(t *testing.T) {
	archives, err := filepath.Glob("../../../dist/punchclock-image-*.tar")
	if err != nil || len(archives) != 1 {
		t.Fatalf("%v, %v; want one image, from `make release`", archives, err)
	}
	folder := t.TempDir()
	if out, err := exec.Command("tar", "-xf", archives[0], "-C", folder).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	index, err := layout.ImageIndexFromPath(folder)
	if err != nil {
		t.Fatal(err)
	}
	if err := validate.Index(index); err != nil { // every size and checksum
		t.Fatal(err)
	}
	manifest, err := index.IndexManifest()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range manifest.Manifests {
		image, err := index.Image(m.Digest)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(m.Platform.Architecture, func(t *testing.T) { checkImage(t, image, m.Platform.Architecture) })
	}
}

func checkImage(t *testing.T, image v1.Image, architecture string) {
	config, err := image.ConfigFile()
	if err != nil {
		t.Fatal(err)
	}
	if config.Architecture != architecture || config.Config.User != "65532:65532" {
		t.Errorf("the image is for %s and runs as %s, want %s and 65532:65532", config.Architecture, config.Config.User, architecture)
	}
	root := t.TempDir()
	unpack := exec.Command("tar", "-x", "-C", root)
	unpack.Stdin = mutate.Extract(image)
	if out, err := unpack.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	program, err := os.ReadFile(filepath.Join(root, config.Config.Entrypoint[0]))
	if err != nil {
		t.Fatal(err)
	}
	released, err := os.ReadFile("../../../dist/punchclock-linux-" + architecture)
	if err != nil || !bytes.Equal(program, released) {
		t.Errorf("the image has another program than the release, %v", err)
	}
	if err := os.Chmod(root, 0o755); err != nil { // the image's user enters this folder
		t.Fatal(err)
	}
	run := []string{"chroot", "--userspec=" + config.Config.User, root, config.Config.Entrypoint[0], "version"}
	if architecture != runtime.GOARCH {
		emulator, err := exec.LookPath(emulators[architecture])
		if err != nil {
			t.Skipf("the program for %s does not run here: install qemu-user-static", architecture)
		}
		run = []string{emulator, filepath.Join(root, config.Config.Entrypoint[0]), "version"}
	} else if os.Getuid() != 0 {
		t.Skip("only root runs the program in the image alone")
	}
	out, err := exec.Command(run[0], run[1:]...).CombinedOutput()
	if err != nil || !strings.Contains(string(out), config.Config.Labels["org.opencontainers.image.version"]) {
		t.Errorf("punchclock version: %v\n%s", err, out)
	}
}

// emulators run programs of another architecture.
var emulators = map[string]string{"amd64": "qemu-x86_64-static", "arm64": "qemu-aarch64-static"}
