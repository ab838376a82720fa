package drill

import (
	"io"
	"path/filepath"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// TestMixedReleases goes from the release before this one to this one and back, under load, on a cluster of its own.
func TestMixedReleases(t *testing.T) {
	longtest.Skip(t, "it builds the release before this one")
	r, err := findReleases(testContext(t), mustBinary(t), "", t.Logf)
	s := &target{progress: io.Discard, lab: shared.lab, releases: r}
	defer func() {
		if t.Failed() && s.environment != nil {
			s.environment.Keep()
		}
		if err := s.close(testContext(t)); err != nil {
			t.Error(err)
		}
	}()
	if lacksOlderRelease(err) {
		t.Skip("NOT CHECKED: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	setup := cluster.Setup{Engine: mustEngine(t), NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: r.older}
	if err := s.start(testContext(t), setup, needs{}); err != nil {
		t.Fatal(err)
	}
	s.victim, s.say = s.state.Regions[0], t.Logf
	warm(t, s)
	sc := mustFind(t, "mixed-releases")
	sc.Before, sc.During, sc.After = time.Second, time.Second, time.Second
	o := mustPass(t, sc, s)
	t.Logf("%d punches, %d failed%s", o.Ledger.Sent, o.Failed, codes(o.Codes))
}

func TestTheSameExecutableIsNoOlderRelease(t *testing.T) {
	write := func(content string) string {
		path := filepath.Join(t.TempDir(), "punchclock")
		if err := executable.Write(path, []byte(content)); err != nil {
			t.Fatal(err)
		}
		return path
	}
	own := write("new")
	if _, err := findReleases(t.Context(), own, write("new"), t.Logf); !lacksOlderRelease(err) {
		t.Errorf("a copy of this release gives %v, want the drill to be skipped", err)
	}
	if _, err := findReleases(t.Context(), own, write("old"), t.Logf); err != nil {
		t.Errorf("another executable gives %v, want no error", err)
	}
}
