package gossip

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

var (
	simMembers = flag.String("sim.members", "", "cluster sizes for TestSimulationAtScale, such as 30,100,300")
	simSplit   = flag.Duration("sim.split", time.Minute, "length of the split; 0 ends it as soon as all nodes have detected it")
	simSeeds   = flag.Uint64("sim.seeds", 3, "runs of each size in TestSimulationAtScale")
)

// The figures of one run.
const (
	figureJoin          = "join, s"
	figureIdle          = "idle, kB/s per node"
	figureBusy          = "busy, kB/s per node"
	figureHealth        = "lost database, s"
	figureNode          = "lost node, s"
	figureRegion        = "lost region, s"
	figureSuspicions    = "false suspicions per node and hour"
	figureRemovals      = "false removals before the split"
	figureSplit         = "split, s"
	figureHeal          = "heal, s"
	figureSplitRemovals = "false removals per node in split and heal"
)

// simulate puts the cluster through one fault after another. The seed chooses the victims, but does not make a run
// repeatable, because memberlist and the scheduler have randomness of their own.
func (c *simCluster) simulate(seed uint64, report func(figure string, value float64)) {
	faults := rand.New(rand.NewPCG(seed, 1))
	victim := func() *simNode { return c.nodes[faults.IntN(len(c.nodes))] }
	began, members := time.Now(), float64(len(c.nodes))
	report(figureJoin, c.start().Seconds())
	// Each node relays each announcement up to 24 times, which fills its packets for about 0.2 s per member.
	time.Sleep(15*time.Second + time.Duration(members)*200*time.Millisecond)
	report(figureIdle, c.traffic(loadRepeatInterval)/1000)
	c.busy.Store(true)
	time.Sleep(10 * time.Second)
	report(figureBusy, c.traffic(loadInterval)/1000)

	lost := []*simNode{victim()}
	lost[0].databaseAway.Store(true)
	report(figureHealth, c.until("does not answer with the node that lost its database", func(n *simNode) bool {
		return !n.answers(lost)[lost[0].address.Addr()]
	}).Seconds())
	lost[0].databaseAway.Store(false)
	c.busy.Store(false) // saves CPU time; loads only get the space in a packet that failure detection leaves

	lost = []*simNode{victim()}
	c.kill(lost)
	report(figureNode, c.untilAvoided(lost).Seconds())

	place := victim().place
	lost = c.where(func(n *simNode) bool { return n.place == place })
	c.kill(lost)
	report(figureRegion, c.untilAvoided(lost).Seconds())
	report(figureSuspicions, float64(c.falseSuspicions.Load())/members/time.Since(began).Hours())
	report(figureRemovals, float64(c.falseRemovals.Swap(0)))

	detected := c.splitAt(victim().place)
	report(figureSplit, detected.Seconds())
	time.Sleep(*simSplit - detected)
	c.split.Store(false)
	report(figureHeal, c.untilWhole().Seconds())
	report(figureSplitRemovals, float64(c.falseRemovals.Load())/members)
}

// splitAt cuts off the half of the ring that begins at place, and returns the time until each half avoids the other.
func (c *simCluster) splitAt(place int) time.Duration {
	sides := map[bool][]*simNode{}
	for _, n := range c.nodes {
		far := (n.place-place+c.regions)%c.regions < c.regions/2
		n.far.Store(far)
		sides[far] = append(sides[far], n)
	}
	c.split.Store(true)
	return c.until("avoids the other side", func(n *simNode) bool { return n.avoids(sides[!n.far.Load()]) })
}

// TestSimulation asserts what the protocol guarantees whatever memberlist draws, so its limits are far above the usual
// figures. Its network loses nothing, because any loss makes a false suspicion possible.
func TestSimulation(t *testing.T) {
	const members, regions = 10, 5
	// Up to ten members, the suspicion timeout does not depend on their number.
	const suspicion = suspicionMult * probeInterval
	// Even without help, a node probes every other within two passes over its shuffled list.
	const detection = 2*members*awarenessMaxMultiplier*probeInterval + suspicionMaxTimeoutMult*suspicion
	// One join round tells a node that it was removed, and the next fetches its refutation.
	const healing = 2 * (rejoinInterval*5/4 + joinTargets/joinParallel*streamTimeout)
	synctest.Test(t, func(t *testing.T) {
		c, got := newSimCluster(t, members, regions, 0, 1), map[string]float64{}
		c.simulate(1, func(figure string, value float64) { got[figure] = value })
		for figure, want := range map[string][2]float64{
			figureNode:       {suspicion.Seconds(), detection.Seconds()},
			figureRegion:     {suspicion.Seconds(), detection.Seconds()},
			figureSplit:      {suspicion.Seconds(), detection.Seconds()},
			figureHeal:       {0.1, healing.Seconds()},
			figureSuspicions: {0, 0},
			figureRemovals:   {0, 0},
		} {
			if v, ok := got[figure]; !ok || v < want[0] || v > want[1] {
				t.Errorf("%s: got %.2f, want %.2f to %.2f", figure, v, want[0], want[1])
			}
		}
		if c.suspicions.Load() == 0 {
			t.Error("no suspicion of the lost nodes was counted: has memberlist's log line changed?")
		}
	})
}

// TestSimulationAtScale measures the table in DESIGN.md. It fails if the cluster does not recover from a fault.
func TestSimulationAtScale(t *testing.T) {
	if *simMembers == "" {
		t.Skip("takes minutes: run make simulate")
	}
	for size := range strings.SplitSeq(*simMembers, ",") {
		members, err := strconv.Atoi(size)
		if err != nil || members < 20 || members > 1000 {
			t.Fatalf("-sim.members must list numbers from 20 to 1000, has %q", size)
		}
		var order []string
		figures := map[string][]float64{}
		for seed := range *simSeeds {
			t.Run(fmt.Sprintf("members=%d/seed=%d", members, seed), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					newSimCluster(t, members, 20, 0.01, seed).simulate(seed, func(figure string, value float64) {
						t.Logf("%s: %.1f", figure, value)
						if figures[figure] == nil {
							order = append(order, figure)
						}
						figures[figure] = append(figures[figure], value)
					})
				})
			})
		}
		for _, figure := range order {
			v := slices.Sorted(slices.Values(figures[figure]))
			last := len(v) - 1
			t.Logf("%d members, %s: median %.1f (%.1f to %.1f)", members, figure, (v[last/2]+v[len(v)/2])/2, v[0], v[last])
		}
	}
}
