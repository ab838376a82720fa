package rehome_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

const modelFile = "testdata/homes.pml"

// bounds limit a search of the model. Running a command again counts as another command.
type bounds struct{ deployments, regions, operators, commands, losses int }

// One search with all the largest bounds would not fit in memory. DESIGN.md lists these.
var (
	oneDeployment    = bounds{deployments: 1, regions: 3, operators: 2, commands: 4, losses: 1}
	twoDeployments   = bounds{deployments: 2, regions: 2, operators: 2, commands: 3, losses: 1}
	thereAndBack     = bounds{deployments: 2, regions: 1, operators: 3, commands: 4}
	threeDeployments = bounds{deployments: 3, regions: 1, operators: 2, commands: 3, losses: 1}
)

// verifier is the folder of the program that spin has made of the model.
type verifier string

func mustVerifier(t *testing.T) verifier {
	t.Helper()
	if _, err := exec.LookPath("spin"); err != nil {
		t.Skip("spin is not installed: run scripts/setup spin")
	}
	model, err := filepath.Abs(modelFile)
	if err != nil {
		t.Fatal(err)
	}
	v := verifier(t.TempDir())
	v.run(t, nil, "spin", "-a", model)
	v.run(t, nil, "cc", "-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=2048", "-o", "pan", "pan.c") // every step is on shared state
	return v
}

func (v verifier) run(t *testing.T, env []string, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env = string(v), append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, out)
	}
	return string(out)
}

// search returns the verifier's report on the model without the guard of that number, or with all guards for "0".
func (v verifier) search(t *testing.T, b bounds, without string, flags ...string) string {
	t.Helper()
	env := strings.Fields(fmt.Sprintf("DEPLOYMENTS=%d REGIONS=%d OPERATORS=%d COMMANDS=%d LOSSES=%d WITHOUT=%s",
		b.deployments, b.regions, b.operators, b.commands, b.losses, without))
	t.Log(env)
	return v.run(t, env, "./pan", append(flags, "-n", "-w22")...)
}

var (
	guardLine    = regexp.MustCompile(`(?m)^#define ([A-Z_]+) +(\d+) +//`)
	statesStored = regexp.MustCompile(`errors: 0\n +(\d+) states, stored`)
	// The verifier reports no error for states that it had no depth or memory for, and its exit status is always 0.
	cutShort  = regexp.MustCompile(`(?i)not completed|too small|out of memory|MEMLIM`)
	violation = regexp.MustCompile(`assertion violated (one_home|one_row|acknowledged_is_kept|can_finish)`)
)

// TestTheModelHasOneWritableHome searches all states of the model. Then it takes out each guard, which must break an
// invariant within the same bounds. That shows that the searches reach the states that matter.
func TestTheModelHasOneWritableHome(t *testing.T) {
	longtest.SkipLanding(t, "it searches millions of states")
	longtest.Skip(t, "it searches millions of states")
	t.Parallel()
	v := mustVerifier(t)
	for _, b := range []bounds{oneDeployment, twoDeployments, thereAndBack, threeDeployments} {
		report := v.search(t, b, "0")
		stored := statesStored.FindStringSubmatch(report)
		if stored == nil || !strings.Contains(report, "Full statespace search") || cutShort.MatchString(report) {
			t.Fatalf("want a complete search without errors; %s says how to read a counterexample:\n%s", modelFile, report)
		}
		t.Logf("%s states", stored[1])
	}
	if report := v.search(t, oneDeployment, "0", "-m20"); !cutShort.MatchString(report) {
		t.Errorf("a search of 20 steps looks complete:\n%s", report)
	}

	model := mustRead(t, modelFile)
	guards := guardLine.FindAllStringSubmatch(model[:strings.Index(model, "#define has(")], -1)
	if len(guards) == 0 {
		t.Fatalf("%s defines no guards", modelFile)
	}
	for _, guard := range guards {
		name, number := guard[1], guard[2]
		t.Run("without "+name, func(t *testing.T) {
			b, want, flags := twoDeployments, violation, []string(nil)
			switch step, _, _ := strings.Cut(name, "_"); {
			case name == "HAND_OVER": // 0.3 has several faults, so the search goes on to the race with --give-up
				b, want, flags = bounds{deployments: 2, regions: 1, operators: 2, commands: 2}, regexp.MustCompile(`violated one_home`), []string{"-c0"}
			case name == "OPEN_EPOCH":
				b = threeDeployments
			case name == "FLIP_THIRD", step == "INSERT", step == "READ", step == "CARRY", step == "FINISH":
				b = oneDeployment
			}
			report := v.search(t, b, number, flags...)
			if !want.MatchString(report) {
				t.Fatalf("want %q:\n%s", want, report)
			}
			t.Log(want.FindString(report))
		})
	}
}
