package replay

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

const (
	filesFolder     = "testdata/files"
	preparationFile = "testdata/preparation.txt"
	scriptFiles     = "testdata/script/*.txt"
	acceptedFile    = "testdata/accepted.txt"
)

var logOutputs = flag.Bool("outputs", false, "log what the release returns for each step")

func TestReleaseAndCurrentCodeAnswerAlike(t *testing.T) {
	t.Parallel()
	folder := lastRelease(t)
	checkCoverage(t, folder, replay(t, folder))
}

// replay compares the release in a folder with the current code, and returns the steps that the release has carried out.
func replay(t *testing.T, folder string) (succeeded []*step) {
	accepted := mustAccepted(t)
	steps := readScript(t, scriptFiles)
	releaseBinary := filepath.Join(folder, "bin", "punchclock")
	currentBinary, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	w := newWorld(t, releaseBinary)
	release := w.newSide("release", releaseBinary)
	current := w.newSide("current", currentBinary)
	control := w.newSide("control", releaseBinary)

	var found []difference
	for _, st := range steps {
		differences, err := replayStep(t, st, release, current, control)
		found = append(found, differences...)
		for _, complaint := range unlisted(differences, accepted) {
			t.Error(complaint)
		}
		if err != nil {
			t.Errorf("%s: `%s` on the release: %v", st.place, st.name(), err)
		} else if st.want == 0 || st.want/100 == 2 {
			succeeded = append(succeeded, st)
		}
	}
	for _, complaint := range unused(found, accepted) {
		t.Error(complaint)
	}
	t.Logf("replayed %d steps of %s, with %d differences", len(steps), filepath.Base(folder), len(found))
	return succeeded
}

// replayStep runs a step on all sides, in the order that the comparison relies on. An error means that the script is wrong
// about the release.
func replayStep(t *testing.T, st *step, release, current, control *side) (found []difference, err error) {
	run := func(s *side) (result, error) {
		r, err := s.run(t.Context(), st)
		if errors.Is(err, errStuck) {
			t.Fatalf("%s: `%s` on the side %q: %v\n%.600s", st.place, st.name(), s.name, err, r.output)
		}
		return r, err
	}
	ofRelease, releaseErr := run(release)
	ofCurrent, currentErr := run(current)
	ofControl, controlErr := run(control)
	if *logOutputs {
		t.Logf("%s => %d\n%s%s", st.name(), ofRelease.status, ofRelease.output, ofRelease.stderr)
	}

	var c comparison
	switch {
	case releaseErr != nil:
		return nil, releaseErr
	case controlErr != nil:
		return nil, fmt.Errorf("in its second run: %w", controlErr)
	case currentErr != nil:
		c.differences = []string{"failed: " + currentErr.Error()}
	default:
		c = compare(ofRelease, ofCurrent, ofControl, st.varies)
	}
	if currentErr == nil && ofCurrent.status != ofRelease.status {
		t.Logf("%s: the current code returned %d: %.600s%.600s", st.place, ofCurrent.status, ofCurrent.output, ofCurrent.stderr)
	}
	for _, text := range c.differences {
		found = append(found, difference{step: st.name(), text: text, place: st.place})
	}

	err = checkRelease(st, ofRelease)
	if err == nil && len(c.unrepeated) > 0 {
		err = fmt.Errorf("two runs differ, so wait for the background work or say what varies: %s", strings.Join(c.unrepeated, "; "))
	}
	return found, err
}

// checkRelease returns an error unless the release did what the step expects. Without this check, a step that is refused
// everywhere or reads an empty list would pass as equal.
func checkRelease(st *step, r result) error {
	if r.status != st.want {
		return fmt.Errorf("got %d, want %d: %.600s%.600s", r.status, st.want, r.output, r.stderr)
	}
	for _, text := range st.has {
		if !strings.Contains(r.output+r.stderr, text) {
			return fmt.Errorf("the output lacks %s: %.2000s%.600s", text, r.output, r.stderr)
		}
	}
	return nil
}

// lastRelease returns the folder in which scripts/compat/build has built the last release.
func lastRelease(t *testing.T) string {
	t.Helper()
	built := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if built == "" {
		t.Skip("it needs the releases: run make compat")
	}
	last, err := cluster.LastRelease(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(built, last)
}
