package gossip

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/region"
)

// nodeAmong returns a node that has not started, and believes its cluster to have so many members.
func nodeAmong(t *testing.T, members int, opts ...option) *testNode {
	n := mustNew(t, "us-east", "a", append(opts, withTimings(defaultTimings()))...)
	for i := range members - 1 {
		n.members.put(fmt.Sprint("n", i), fmt.Sprint("10.0.0.1:", i+1), region.Member{Region: "eu-west"}, true)
	}
	return n
}

// A seed that is a load balancer never becomes a member, and each join through it exchanges the state of all nodes.
func TestJoinsThroughSeedsDoNotGrowWithTheCluster(t *testing.T) {
	const seed, lost, rounds = "10.0.1.1:7946", "10.0.2.1:7946", 2000
	for _, c := range []struct{ members, least, most int }{
		{1, rounds, rounds},
		{10, rounds, rounds},
		{100, 100, 300}, // 200, give or take seven standard deviations
	} {
		n := nodeAmong(t, c.members, withSeeds(seed))
		n.members.remember(lost)
		asked := map[string]int{}
		for range rounds {
			targets, _ := n.targets(t.Context())
			for _, addr := range targets {
				asked[addr]++
			}
		}
		if asked[seed] < c.least || asked[seed] > c.most || asked[lost] != rounds {
			t.Errorf("one of %d members asks the seed %d times and a lost node %d times, want %d to %d and %d",
				c.members, asked[seed], asked[lost], c.least, c.most, rounds)
		}
	}
}

// Every node relays every load, so a larger cluster must report less often, except about health.
func TestLoadReportsDoNotGrowWithTheCluster(t *testing.T) {
	idle := func(int) region.Load { return region.Load{} }
	busy := func(second int) region.Load { return region.Load{InFlight: 100 << (second % 7)} }
	for _, c := range []struct {
		name    string
		members int
		load    func(second int) region.Load
		want    int // reports in seconds 100 to 199
	}{
		{"idle", 30, idle, 20},
		{"idle", 300, idle, 2},
		{"busy", 30, busy, 100},
		{"busy", 300, busy, 10},
		{"without a database", 300, func(int) region.Load { return region.Load{DatabaseAway: true} }, 20},
		{"refusing every other second", 300, func(s int) region.Load { return region.Load{Refuses: s%2 == 0} }, 100},
		// The recovery, two early repeats and an ordinary one.
		{"recovered", 300, func(s int) region.Load { return region.Load{HomeStuck: s < 100} }, 4},
	} {
		synctest.Test(t, func(t *testing.T) {
			n, began := nodeAmong(t, c.members), time.Now()
			n.deps.Load = func() region.Load { return c.load(int(time.Since(began).Seconds())) }
			go n.loadLoop(t.Context())
			reports := 0
			for second := range 200 {
				synctest.Wait()
				if second >= 100 {
					reports += n.loads.waiting()
				}
				for n.loads.waiting() > 0 {
					n.loads.take(0, packetSize)
				}
				time.Sleep(time.Second)
			}
			if reports != c.want {
				t.Errorf("%s, one of %d members sends %d loads in 100 s, want %d", c.name, c.members, reports, c.want)
			}
		})
	}
}
