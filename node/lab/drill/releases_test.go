package drill

import (
	"errors"
	"io"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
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
	if errors.Is(err, cluster.ErrNoHistory) {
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
