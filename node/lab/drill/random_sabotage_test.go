package drill

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/workload"
)

func TestCatchesPlantedFaultsWithARandomSchedule(t *testing.T) {
	longtest.SkipUnlessKept(t)
	withClock := func(ctx context.Context, dir string, flags ...string) (string, error) {
		return cluster.Build(ctx, dir, append(flags, "-tags=lab_clock")...)
	}
	for _, c := range []struct {
		seed  uint64
		fault string
		edits []edit
		want  []workload.Rule
	}{
		{14, "power-off-region us-east", threeFaults, []workload.Rule{locksAreFreed, workload.ExactlyOnce, workload.ClosedStaysSame}},
		{1, "restore", forgetful, []workload.Rule{workload.PayAddsUp, workload.RestoreIsKnown}},
		{5, foreignLock, forgetful, []workload.Rule{alertsFire}},
	} {
		t.Run(c.fault, func(t *testing.T) {
			if first := scheduleOf(c.seed)[0].String(); !strings.HasPrefix(first, c.fault) {
				t.Fatalf("seed %d begins with %s: choose one that begins with %s", c.seed, first, c.fault)
			}
			drill := Command{
				Name: randomName, Seed: &c.seed, Faults: 1, Out: t.TempDir(),
				Binary: mustSabotage(t, withClock, c.edits...),
			}
			var report strings.Builder
			err := drill.Run(t.Context(), &report)
			if errors.Is(err, ErrSkipped) {
				t.Skip(err)
			}
			t.Log(&report)
			for _, rule := range c.want {
				if err == nil || !strings.Contains(report.String(), "BROKEN  "+string(rule)) {
					t.Errorf("the drill returned %v, and did not find that this rule is broken: %s", err, rule)
				}
			}
		})
	}
}
