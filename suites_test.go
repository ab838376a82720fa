package punchclock_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// scripts/test divides a suite among several runs of go test, some of them in the background. If it lost the status of one,
// CI would pass with failing tests.
func TestASuiteFailsIfAnyOfItsRunsFails(t *testing.T) {
	work := t.TempDir()
	for name, text := range map[string]string{
		"packages": "first/name.test fmt\nsecond/name.test fmt\nraced.test go.uber.org/goleak\n",
		"go":       "#!/usr/bin/env bash\n[[ \" $* \" != *\" $FAILING \"* ]]\n",
	} {
		if err := os.WriteFile(filepath.Join(work, name), []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for _, suite := range []string{"short", "long"} {
		for _, failing := range []string{"nothing", "first/name", "second/name", "raced"} {
			script := exec.CommandContext(t.Context(), "scripts/test", suite)
			script.Env = []string{"PATH=" + work + ":" + os.Getenv("PATH"), "TEST_WORK=" + work, "GOFLAGS=-dwarf=false", "FAILING=" + failing}
			if output, err := script.CombinedOutput(); (err == nil) != (failing == "nothing") {
				t.Errorf("when %s fails, the %s suite ends with %v: %s", failing, suite, err, output)
			}
		}
	}
}
