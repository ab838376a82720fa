package drill

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

func TestTheBoundOfAFailoverCountsFromTheFirstCommit(t *testing.T) {
	accepted := time.Date(2026, 1, 5, 8, 0, 0, 0, time.UTC)
	type punch struct{ due, settled time.Duration } // from accepted
	for name, c := range map[string]struct {
		punches  []punch
		measured string
		ok       bool
	}{
		"Patroni's time is left out":    {[]punch{{-21 * second, -21 * second}, {-20 * second, 2 * second}}, "2s (h through e)", true},
		"a late first receipt":          {[]punch{{-20 * second, 4 * second}}, "4s (h through e)", false},
		"one receipt, and then a stall": {[]punch{{-20 * second, second}, {-19 * second, 6 * second}}, "5s (h through e)", false},
		"no punch afterwards":           {[]punch{{-21 * second, -21 * second}}, "never, for h through e", false},
	} {
		r := &run{
			scenario: Scenario{failover: &failover{}}, failover: &Failover{Accepted: accepted},
			target: &target{victim: "dead", state: cluster.State{
				Regions: []string{"h"}, Companies: []cluster.Company{{Home: "h"}}, Nodes: []cluster.NodeState{{Region: "e"}, {Region: "dead"}},
			}},
		}
		for _, p := range c.punches {
			r.samples.add(load.Outcome{Home: "h", Entry: "e", Due: accepted.Add(p.due), Settled: accepted.Add(p.settled)})
		}
		o := Outcome{Failover: r.failoverOutcome()}
		o.checkFailover(Bounds{Resumed: resumeWithin}, time.Minute)
		if got := o.Checks[0]; got.Measured != c.measured || got.OK != c.ok {
			t.Errorf("%s: got %+v, want %q and OK %v", name, got, c.measured, c.ok)
		}
		if got := o.Checks[1]; got.OK || !strings.Contains(got.What, "standby") {
			t.Errorf("%s: got %+v, want a failure because the old member did not rejoin", name, got)
		}
	}
}

func TestDrillsThatLoseADatabaseChoosePatroni(t *testing.T) {
	t.Setenv(cluster.TestEngineVariable, cluster.Postgres) // hides CockroachDB
	if _, err := cluster.FindEngine(cluster.Patroni); err != nil {
		t.Skip(err)
	}
	for _, c := range []struct{ name, flag, want string }{
		{"kill-region-with-database", "", cluster.Patroni},
		{"kill-region-with-standby", "", cluster.Patroni},
		{"freeze-region-database", "", cluster.Patroni},
		{"partition-region", "", cluster.Patroni},
		{"payday", "", cluster.Patroni},
		{"switchover", "", cluster.Patroni},
		{"kill-region", "", cluster.Postgres},
		{"payday", cluster.Postgres, cluster.Postgres},
		{"switchover", cluster.Postgres, ""},
	} {
		command, sc := &Command{Engine: c.flag}, mustFind(t, c.name)
		err := command.chooseEngine(&sc)
		if command.Engine != c.want || (err != nil) != (c.want == "") || (sc.Bounds.Resumed > 0) != (c.want == cluster.Patroni) {
			t.Errorf("%s with --engine %q: engine %q, bounds %+v, %v; want engine %q", c.name, c.flag, command.Engine, sc.Bounds, err, c.want)
		}
	}
}

func TestDrillsOfOneSecondGetFoldersOfTheirOwn(t *testing.T) {
	c, seen := &Command{Out: t.TempDir()}, make(map[string]bool)
	for range 3 {
		dir, err := c.folder("payday")
		if err != nil || seen[dir] {
			t.Fatalf("got %s, %v after %v; want a new folder", dir, err, seen)
		}
		seen[dir] = true
	}
}
