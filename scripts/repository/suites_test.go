package repository_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/executable"
)

// scripts/test divides a suite among several runs of go test, some of them in the background. If it lost the status of one,
// CI would pass with failing tests.
func TestASuiteFailsIfAnyOfItsRunsFails(t *testing.T) {
	enterRoot(t)
	work := t.TempDir()
	for name, text := range map[string]string{
		"packages": "first/name.test fmt\nsecond/name.test fmt\nraced.test go.uber.org/goleak\n" +
			module + "/node.test " + module + "/node/lab/cluster go.uber.org/goleak\n" + module + "/node/lab/drill.test " + module + "/node/lab/cluster\n",
		"go": "#!/usr/bin/env bash\n[[ \" $* \" != *\" $FAILING \"* ]]\n",
	} {
		if err := executable.Write(filepath.Join(work, name), []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	for _, suite := range []string{"short", "long"} {
		for _, failing := range []string{"nothing", "first/name", "second/name", "raced", module + "/node", module + "/node/lab/drill"} {
			script := exec.CommandContext(t.Context(), "scripts/test", suite)
			script.Env = []string{"PATH=" + work + ":" + os.Getenv("PATH"), "TEST_WORK=" + work, "GOFLAGS=-dwarf=false", "FAILING=" + failing}
			if output, err := script.CombinedOutput(); (err == nil) != (failing == "nothing") {
				t.Errorf("when %s fails, the %s suite ends with %v: %s", failing, suite, err, output)
			}
		}
	}
}

// stagesUnderTest replaces CI's stages by some that only say that they have run.
const stagesUnderTest = `
set -uo pipefail
source "$ROOT/scripts/ci-stages"
stage_setup() { :; }
stage_first() { step false one; step echo the rest of first; step false two; }
stage_second() { step echo second has run; }
run_stages 'first second' "$@"
`

func TestCIReportsEveryFailureOfTheChosenStages(t *testing.T) {
	enterRoot(t)
	root, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		chosen []string
		status int
		want   []string
	}{
		{nil, 1, []string{"the rest of first", "second has run", "FAILED  first", "ok      second", "first: false one", "first: false two"}},
		{[]string{"second"}, 0, []string{"second has run"}},
		{[]string{"second", "third"}, 2, []string{`There is no stage "third". The stages are: first second`}},
	} {
		script := exec.CommandContext(t.Context(), "bash", append([]string{"-c", stagesUnderTest, "run"}, c.chosen...)...)
		script.Dir = t.TempDir() // so that the times of a run of CI that has called this test stay as they are
		script.Env = []string{"PATH=" + os.Getenv("PATH"), "ROOT=" + root, "GOFLAGS=-dwarf=false"}
		output, _ := script.CombinedOutput() // the status is checked below
		if got := script.ProcessState.ExitCode(); got != c.status {
			t.Errorf("the stages %q end with status %d, want %d:\n%s", c.chosen, got, c.status, output)
		}
		for _, text := range c.want {
			if !strings.Contains(string(output), text) {
				t.Errorf("the output of the stages %q lacks %q:\n%s", c.chosen, text, output)
			}
		}
	}
}
