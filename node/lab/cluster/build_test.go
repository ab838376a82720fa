package cluster

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// Go caches a test's result together with the files that the test has opened, which it learns from the test's log. A
// test that builds the program must therefore open the program's sources, or it would pass from the cache although the
// program has changed.
func TestABuildTellsGoAboutItsSources(t *testing.T) {
	const childVariable = "CLUSTER_TEST_BUILDS"
	if os.Getenv(childVariable) != "" {
		if _, err := Build(t.Context(), t.TempDir()); err != nil {
			t.Fatal(err)
		}
		return
	}
	shared := t.TempDir()
	// With a program in the shared folder the child does not have to link one.
	if err := os.WriteFile(filepath.Join(shared, "punchclock"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	logFile := filepath.Join(shared, "log")
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$", "-test.testlogfile="+logFile)
	child.Env = append(os.Environ(), childVariable+"=1", BinariesVariable+"="+shared)
	if out, err := child.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	log, err := os.ReadFile(logFile)
	if err != nil {
		t.Fatal(err)
	}
	root, err := moduleRoot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range []string{".", "node/internal/api", "node/cmd/punchclock", "node/internal/store/schema/postgres", "region"} {
		if want := "open " + filepath.Join(root, folder) + "\n"; !strings.Contains(string(log), want) {
			t.Errorf("the test's log lacks %q", want)
		}
	}
}
