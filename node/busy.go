package node

import (
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/region"
)

const (
	// busyGate is the value of admission.State.Busy, the share of the time in which requests wait for a processor, at
	// which the node counts as fully busy and folding is throttled most. A node with spare processors stays far below it.
	busyGate = 0.5
	// ownGate is the value of admission.State.Busy that folding alone can cause on a core that is 70% busy, although
	// requests then wait only a millisecond on average. Up to this value the node counts as lightlyBusy at most.
	// Otherwise folding would pause because of its own load, and boards would fall further and further behind.
	ownGate = 0.22
	// lightlyBusy is a result of busy that slows the sweep but still leaves folding a third of the time.
	lightlyBusy = 0.11
	// longestGateWait is the mean wait at the gate at which the processors count as fully busy. It is the default of
	// --overload-wait. Punches wait less than the mean, because they overtake reads.
	longestGateWait = 150 * time.Millisecond
	// longestQueueing is the mean time that writes wait for each other in the database at which the database counts as
	// fully slow. A punch may take 250 ms in a rush, and the slowest 1% of punches wait several times as long as the
	// mean.
	longestQueueing = 50 * time.Millisecond
	// slowDatabase is the result of busy for a fully slow database. It leaves folding 7% of the time, because a database
	// may be slow all day. A node in another region that refuses punches counts the same, because each fold also writes
	// to replicas in that region.
	slowDatabase = 0.5
)

// busy tells background work how far to back off for the punches of a home, from 0 (not at all) to 1.
//
// It returns 1 while this node, or any node of the region that writes the home's punches, refuses requests. Otherwise it
// returns the highest of three signals: how much requests wait for this node's processors, how long writes queue in the
// home's database, and whether a node in another region refuses requests. Other nodes count because they share the
// database, so an idle node must back off as well. The cost is that days lag behind the punches during a rush.
func (n *Node) busy(home region.Name) float64 {
	gate := n.gate.State()
	// With TLS the gate sheds handshakes, and so punches, as early as it sheds reads.
	readsFirst := !n.cfg.Public.Secure() && n.traffic.ofVisits(time.Now(), gate)
	return busyOf(n.placement.Writer(home), busyProcessors(gate, readsFirst), n.cluster.Snapshot().Members(), n.dispatch.Queueing(home))
}

// busyProcessors returns the signal of this node's processors. A busy core has a queue most of the time. If readsFirst says
// that a longer queue would cost reads and no punches, the queue does no harm while requests pass it quickly. Otherwise
// background work must give way to it, because one large fold could get punches refused.
func busyProcessors(gate admission.State, readsFirst bool) float64 {
	if gate.Limit > 0 {
		return 1
	}
	busy := max(min(lightlyBusy, gate.Busy/busyGate), min(1, (gate.Busy-ownGate)/(busyGate-ownGate)))
	if readsFirst {
		return min(busy, max(lightlyBusy, gate.Wait/longestGateWait.Seconds()))
	}
	return busy
}

func busyOf(home region.Name, processors float64, members []region.Member, queueing time.Duration) float64 {
	busy := max(processors, slowDatabase*min(1, queueing.Seconds()/longestQueueing.Seconds()))
	for i := range members {
		if m := &members[i]; m.Load.Refuses {
			if m.Region == home {
				return 1
			}
			busy = max(busy, slowDatabase)
		}
	}
	return busy
}

// traffic tells a rush of whole visits from one of punches alone, by the gate's counts of about the last second. It is safe
// for concurrent use.
type traffic struct {
	mu             sync.Mutex // guards the fields below
	at             time.Time
	reads, punches uint64 // admitted until that time
	visits         bool
}

// ofVisits reports whether more than one read has entered for every two live punches.
func (t *traffic) ofVisits(now time.Time, gate admission.State) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if now.Sub(t.at) >= time.Second {
		reads := gate.Counts[admission.Read].Admitted
		punches := gate.Counts[admission.Interactive].Admitted
		t.visits = 2*(reads-t.reads) > punches-t.punches
		t.at = now
		t.reads = reads
		t.punches = punches
	}
	return t.visits
}
