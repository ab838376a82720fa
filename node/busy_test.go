package node

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/region"
)

func TestFoldingGivesWayToRefusalsInEveryRegion(t *testing.T) {
	refuses := region.Load{Refuses: true}
	home, other := region.Member{Region: "eu-west", Load: refuses}, region.Member{Region: "us-east", Load: refuses}
	for _, c := range []struct {
		name     string
		gate     admission.State
		visits   bool
		members  []region.Member
		queueing time.Duration
		want     float64
	}{
		{name: "idle", members: []region.Member{{Region: "eu-west"}}},
		{name: "requests wait for a fold now and then", gate: admission.State{Busy: 0.2}, want: lightlyBusy},
		{name: "a slow database", queueing: time.Minute, want: slowDatabase},
		{name: "another region refuses", members: []region.Member{other}, want: slowDatabase},
		{name: "and this node is full", visits: true, members: []region.Member{other}, gate: admission.State{Busy: 0.9, Wait: 0.15}, want: 1},
		{name: "a queue of punches alone", gate: admission.State{Busy: 0.9, Wait: 0.002}, want: 1},
		{name: "a queue that visits pass quickly", visits: true, gate: admission.State{Busy: 0.9, Wait: 0.002}, want: lightlyBusy},
		{name: "the home refuses too", members: []region.Member{other, home}, want: 1},
		{name: "this node refuses", gate: admission.State{Limit: 100}, want: 1},
	} {
		if got := busyOf("eu-west", busyProcessors(c.gate, c.visits), c.members, c.queueing); got != c.want {
			t.Errorf("%s: busy is %g, want %g", c.name, got, c.want)
		}
	}
}

func TestTrafficIsJudgedByItsLastSecond(t *testing.T) {
	var seen traffic
	var gate admission.State
	now := time.Now()
	for _, second := range []struct {
		reads, punches uint64
		want           bool
	}{{9000, 9000, true}, {10, 900, false}, {800, 900, true}, {0, 0, false}} {
		now = now.Add(time.Second)
		gate.Counts[admission.Read].Admitted += second.reads
		gate.Counts[admission.Interactive].Admitted += second.punches
		if got := seen.ofVisits(now, gate); got != second.want {
			t.Errorf("%d reads and %d punches count as visits: %t, want %t", second.reads, second.punches, got, second.want)
		}
	}
}
