package drill

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// mixReleasesWith plays mixed-releases with an executable in the place of this release, on a cluster of its own.
func mixReleasesWith(t *testing.T, binary string) Outcome {
	t.Helper()
	r, err := findReleases(t.Context(), binary, "", t.Logf)
	s := &target{progress: t.Output(), releases: r}
	t.Cleanup(func() {
		if t.Failed() && s.environment != nil {
			s.environment.Keep()
		}
		if err := s.close(t.Context()); err != nil {
			t.Error(err)
		}
	})
	if lacksOlderRelease(err) {
		t.Skip("NOT CHECKED: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	sc := mustFind(t, "mixed-releases")
	sc.Before = time.Second
	sc.After = time.Second
	setup := cluster.Setup{Engine: mustEngine(t), NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: r.older}
	if err := s.start(t.Context(), setup, sc.needs); err != nil {
		t.Fatal(err)
	}
	s.victim = s.state.Regions[0]
	warm(t, s)
	run := newRun(t, sc, s)
	run.load.Rate = 10 // the phases need the machine
	o, err := run.execute(t.Context())
	if err != nil {
		return o // its verdict has the error
	}
	// The runs of tests leave this part of the audit out.
	if err := o.Ledger.CompareDays(t.Context(), binary, s.state.Database.URL, patience); err != nil {
		t.Fatal(err)
	}
	return o
}

func TestMixedReleases(t *testing.T) {
	longtest.Skip(t, "it builds the release before this one")
	o := mixReleasesWith(t, mustBinary(t))
	if err := o.Verdict(); err != nil {
		t.Errorf("%v\n%s", err, &o)
	}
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
