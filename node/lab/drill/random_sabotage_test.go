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
	// This seed moves no company. A move would wait for the dead node's lock, and the drill would end before its audit.
	seed := uint64(657)
	if first := scheduleOf(seed)[0].String(); first != "power-off-region us-east" {
		t.Fatalf("seed %d begins with %s: choose a seed in which the nodes beside the database lose power", seed, first)
	}
	c := Command{Name: randomName, Seed: &seed, Out: t.TempDir()}
	c.Binary = mustSabotage(t, withClock, threeFaults...)
	var report strings.Builder
	err := c.Run(t.Context(), &report)
	if errors.Is(err, ErrSkipped) {
		t.Skip(err)
	}
	t.Log(&report)
	for _, rule := range []workload.Rule{locksAreFreed, workload.ExactlyOnce, workload.ClosedStaysSame} {
		if err == nil || !strings.Contains(report.String(), "BROKEN  "+string(rule)) {
			t.Errorf("the drill returned %v, and did not find that this rule is broken: %s", err, rule)
		}
	}
}
