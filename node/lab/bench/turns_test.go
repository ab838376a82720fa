package bench

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"
	"time"
)

// comparison has two sides that cost 2 and 1. The second does not hold its load in its first turns.
type comparison struct {
	refusing int
	order    string
}

func (c *comparison) run(t *testing.T) (*partRun, error) {
	t.Helper()
	s := &session{cmd: &Command{Rounds: 3, Round: time.Second, Scale: 1}}
	first := func(context.Context, float64) (usage, error) {
		c.order += "a"
		return usage{node: 2}, nil
	}
	second := func(context.Context, float64) (usage, error) {
		c.order += "b"
		if strings.Count(c.order, "b") <= c.refusing {
			return usage{node: 0.1}, errNotHeld
		}
		return usage{node: 1}, nil
	}
	run := new(partRun)
	return run, s.inTurns(t.Context(), run, s.siteOf("", aMonth), []side{first, second}, func(costs []usage) {
		run.sample("ratio", costs[0].cpu()/costs[1].cpu())
	})
}

func TestRoundsAlternateAndThoseWithRefusalsAreLeftOut(t *testing.T) {
	for refusing, void := range map[int]bool{0: false, 2: false, 3: true} {
		c := comparison{refusing: refusing}
		run, err := c.run(t)
		if err != nil {
			t.Fatal(err)
		}
		if want := strings.Repeat("abba", 6); c.order != want {
			t.Errorf("with %d refusing turns, the order was %s; want %s", refusing, c.order, want)
		}
		if f := run.figure("ratio"); f.Value != 2 || len(f.Samples) != 12-refusing || (f.Void != "") != void {
			t.Errorf("with %d refusing turns, got %+v; want %d ratios of 2 and void = %t", refusing, f, 12-refusing, void)
		}
	}
}

func TestAComparisonWithoutAnyRoundFails(t *testing.T) {
	c := comparison{refusing: 12}
	if run, err := c.run(t); !errors.Is(err, errNotHeld) || len(run.Figures) > 0 {
		t.Errorf("got %+v, %v; want no figure, and the reason", run.Figures, err)
	}
}

func TestASecondRunReportsItsLargestDifference(t *testing.T) {
	history := func(commit string, cpu, ratio, bareRatio float64) *partRun {
		run := &partRun{Commit: commit}
		run.add("history.cpu", cpu, "")
		run.add("history.ratio", ratio, "")
		run.add("history.bare_ratio", bareRatio, "")
		return run
	}
	first := history("abc1234", 0.001, 1, 4.8)

	second := history("abc1234", 0.002, 1.1, 4)
	second.addRepeat("history", first)
	if f := second.figure("history.repeat"); f == nil || math.Abs(f.Value-0.2) > 1e-9 {
		t.Errorf("from 4.8 to 4 and from 1 to 1.1, the difference is %+v; want 0.2", f)
	}

	other := history("def5678", 0.001, 1, 4.8)
	other.addRepeat("history", first)
	if f := other.figure("history.repeat"); f != nil {
		t.Errorf("a run at another commit has the difference %+v; want none", f)
	}
}
