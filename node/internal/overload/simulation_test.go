package overload_test

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload"
)

// These scenarios run a node on virtual time, and hold invariants 6, 7 and 9 of ARCHITECTURE.md. A rule of admission control
// belongs in the product only if one of them, a benchmark or a drill fails without it. `go test -v` prints their figures.

// capacityOf returns how many callers a second fill the node's processor, if each costs so much besides her press and its
// fold. The statements of batches and folds are left out, so a node holds a little less.
func capacityOf(more time.Duration) float64 {
	return 1 / (costOfRequest + costOfPress + costOfFold + more).Seconds()
}

var (
	pressesOf = map[client]float64{balancer: capacityOf(0), phones: capacityOf(costOfReset + costOfAccept + costOfHandshake)}
	presses   = pressesOf[balancer]
	visits    = capacityOf(costOfRequest + costOfRead)
)

const (
	receiptWithin = 250 * time.Millisecond
	dayWithin     = 5 * time.Second
)

func eachClient(t *testing.T, scenario func(n *node, capacity float64)) {
	t.Helper()
	for name, c := range map[string]client{"balancer": balancer, "phones": phones} {
		t.Run(name, func(t *testing.T) { simulate(t, c, func(n *node) { scenario(n, pressesOf[c]) }) })
	}
}

// want logs a figure, and fails the test unless it is as wanted.
func (n *node) want(ok bool, format string, args ...any) {
	n.Helper()
	if ok {
		n.Logf(format, args...)
	} else {
		n.Errorf(format, args...)
	}
}

// wantAllServed waits for the end of the scenario's crowds.
func (n *node) wantAllServed(t *tally) {
	n.Helper()
	n.callers.Wait()
	n.want(t.presses > 0 && len(t.receipts) == t.presses && len(t.pages) == t.reads, "%s; want all served", t)
}

func (n *node) wantCurrentDays() {
	n.Helper()
	lag := n.days.lag()
	n.want(lag <= dayWithin, "the days are %s behind, want at most %s", lag, dayWithin)
}

func TestALonePressWaitsForNothing(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		lone := n.send(crowd{rate: 0.5, length: 20 * time.Second})
		n.wantAllServed(lone)
		work := costOfReset + costOfAccept + costOfRequest + costOfPress + costOfStatement + databaseStatement + databaseInsert
		median := slices.Sorted(slices.Values(lone.receipts))[len(lone.receipts)/2]
		n.want(median <= work, "a press takes %s, and its work %s", median, work)
	})
}

func TestAMorningUsesTheWholeProcessor(t *testing.T) {
	for _, load := range []float64{0.3, 0.85} {
		simulate(t, balancer, func(n *node) {
			morning := n.send(crowd{rate: load * visits, length: 20 * time.Second, visits: true})
			n.wantAllServed(morning)
			n.want(p99(morning.receipts) <= receiptWithin, "receipts take %s at a load of %g", p99(morning.receipts), load)
			n.wantCurrentDays()
		})
	}
}

func TestAStallRefusesNobody(t *testing.T) {
	eachClient(t, func(n *node, capacity float64) {
		n.stall(&n.cpu, 600*time.Millisecond, 7*time.Second, 20*time.Second)
		n.wantAllServed(n.send(crowd{rate: 0.8 * capacity, length: 20 * time.Second}))
		n.wantCurrentDays()
	})
}

// TestAStallOfTheDatabaseRefusesNobody also holds up the reads of visits, whose presses then arrive together.
func TestAStallOfTheDatabaseRefusesNobody(t *testing.T) {
	for _, c := range []crowd{{rate: 0.8 * presses}, {rate: 0.8 * visits, visits: true}} {
		simulate(t, balancer, func(n *node) {
			c.length = 20 * time.Second
			n.databases[here].slower = 3
			n.stall(&n.databases[here].processor, 600*time.Millisecond, 7*time.Second, c.length)
			n.wantAllServed(n.send(c))
			n.wantCurrentDays()
		})
	}
}

func TestAShiftThatArrivesAtOnceIsServed(t *testing.T) {
	eachClient(t, func(n *node, capacity float64) {
		steady := n.send(crowd{rate: 0.4 * capacity, length: 10 * time.Second})
		var shifts []*tally
		for range 3 {
			time.Sleep(3 * time.Second)
			shifts = append(shifts, n.send(crowd{rate: 6 * capacity, length: 100 * time.Millisecond, name: "factory", companies: 1, addresses: 1}))
		}
		for _, served := range append(shifts, steady) {
			n.wantAllServed(served)
		}
		n.wantCurrentDays()
	})
}

// TestOverload holds invariant 9: the node goes on committing, and refuses the excess quickly and before any work for it.
func TestOverload(t *testing.T) {
	eachClient(t, func(n *node, capacity float64) {
		n.send(crowd{rate: 3 * capacity, length: onset})
		time.Sleep(onset)
		before, _ := n.days.progress()
		rush := n.send(crowd{rate: 3 * capacity, length: 8 * time.Second})
		time.Sleep(rush.length)
		folded, _ := n.days.progress()
		after := n.send(crowd{rate: 0.8 * capacity, length: time.Second})
		time.Sleep(after.length)
		recovered := n.send(crowd{rate: 0.8 * capacity, length: 3 * time.Second})
		n.wantAllServed(recovered)

		n.want(rush.goodput() >= 0.95*capacity, "the goodput is %.2f of the capacity; %s", rush.goodput()/capacity, rush)
		n.want(rush.wasted == 0 && p99(rush.refusals) <= 2*overloadWait && p99(rush.receipts) <= 3*overloadWait, "want quick responses: %s", rush)
		if n.tls {
			n.want(len(rush.refusals) == 0, "%d phones were refused after their handshake", len(rush.refusals))
		}
		share := (time.Duration(folded-before) * costOfFold).Seconds() / rush.length.Seconds()
		n.want(share > 0 && share <= overload.Share, "folding has used %.3f of the processor, want its minimum", share)
	})
}

// TestAMildOverloadGetsNoResets matters because a balancer may take a reset for a node that is down.
func TestAMildOverloadGetsNoResets(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		rush := n.send(crowd{rate: 1.3 * presses, length: 2 * onset})
		n.callers.Wait()
		n.want(rush.resets == 0 && len(rush.refusals) > 0, "%s; want only 503s", rush)
	})
}

// TestRefusalsDoNotTakeTheWholeProcessor offers so much that a 503 for every excess request would leave nothing for punches.
func TestRefusalsDoNotTakeTheWholeProcessor(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		rush := n.send(crowd{rate: 4 * presses, length: 12 * time.Second})
		n.callers.Wait()
		n.want(rush.goodput() >= 0.6*presses, "the goodput is %.2f of the capacity; %s", rush.goodput()/presses, rush)
	})
}

// TestRetriesDoNotPileUp lets every refused caller come again, so that the backlog grows for as long as the database is too
// slow. Refusing the retries must not take the processor, which the punches of other homes need.
func TestRetriesDoNotPileUp(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		const length = 40 * time.Second
		n.databases[here].slower = 64
		rush := n.send(crowd{rate: 200, length: length, retries: true})
		others := n.send(crowd{rate: 20, length: length, home: there})
		n.wantAllServed(others)
		n.want(rush.resets == 0 && rush.longestRetryAfter > 5*time.Second, "Retry-After has reached %s; %s", rush.longestRetryAfter, rush)
	})
}

// TestReadsGiveWayToPunches holds invariant 7 on a node whose processor has room for the presses, but not for their reads.
func TestReadsGiveWayToPunches(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.days.fallDue(100_000)
		rush := n.send(crowd{rate: 1.4 * visits, length: 12 * time.Second, visits: true})
		n.callers.Wait()
		n.want(rush.served() == 1 && len(rush.pages) < rush.reads && len(rush.pages) > 0, "%s; want all presses and some reads served", rush)
	})
}

// TestTheSweepGetsWhatIsLeft has many days fall due in the middle of a morning, as they do at midnight in another zone.
func TestTheSweepGetsWhatIsLeft(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.days.fallDue(100_000)
		morning := n.send(crowd{rate: 0.8 * visits, length: 30 * time.Second, visits: true})
		n.wantAllServed(morning)
		n.wantCurrentDays()
		_, swept := n.days.progress()
		n.want(swept > 0, "the sweep has folded %d days", swept)
	})
}

// onset is the time in which an overload must have been recognised. Until then it is treated as a burst, so requests wait
// for long, and a balancer opens many connections for them.
const onset = 4 * time.Second

// besideAFlood returns what becomes of other companies' presses during the onset of a flood, and afterwards.
func (n *node) besideAFlood(flood crowd, others float64) (flooder, early, late *tally) {
	flood.length = 3 * onset
	flooder = n.send(flood)
	early = n.send(crowd{rate: others, length: onset})
	time.Sleep(onset)
	late = n.send(crowd{rate: others, length: flood.length - onset})
	n.callers.Wait()
	return flooder, early, late
}

// The flood is four fifths of twice the capacity.
func TestAFloodHurtsOnlyItself(t *testing.T) {
	eachClient(t, func(n *node, capacity float64) {
		n.send(crowd{rate: 2, length: 3 * onset, reports: databaseRead})
		flood, early, late := n.besideAFlood(crowd{rate: 1.6 * capacity, name: "flood", companies: 1, addresses: 3}, 0.4*capacity)
		n.want(early.served() >= 0.99, "at the onset: %s", early)
		n.want(late.served() >= 0.99, "afterwards: %s", late)
		if !n.tls { // handshakes do not say that one company has caused them
			n.want(n.levels.Level() == 0, "the node is at level %d, which would stop the others' reads", n.levels.Level())
		}
		n.want(flood.goodput() >= 0.3*capacity, "the flood gets %.2f of the capacity, want what the others leave", flood.goodput()/capacity)
	})
}

// TestAStallInAFloodHurtsOnlyTheFlood matters because a flood causes stalls: its connections make the heap grow.
func TestAStallInAFloodHurtsOnlyTheFlood(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.stall(&n.cpu, 200*time.Millisecond, 3*time.Second, 3*onset)
		_, _, late := n.besideAFlood(crowd{rate: 1.6 * presses, name: "flood", companies: 1}, 0.4*presses)
		n.want(late.served() >= 0.99, "%s; want nearly all served", late)
	})
}

// TestALargeCompanyHidesNoOverloadOfTheOthers has others who would overload the node by themselves.
func TestALargeCompanyHidesNoOverloadOfTheOthers(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		_, _, late := n.besideAFlood(crowd{rate: 1.2 * presses, name: "large", companies: 1}, presses)
		n.want(p99(late.receipts) <= 3*overloadWait, "%s; want quick responses", late)
	})
}

// TestAHeavyFloodGetsNoResets has so many refusals that the node would reset connections if all companies had caused them.
func TestAHeavyFloodGetsNoResets(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		_, _, late := n.besideAFlood(crowd{rate: 2.1 * presses, name: "flood", companies: 1}, 0.2*presses)
		n.want(late.served() >= 0.95 && late.resets == 0, "%s; want nearly all served", late)
	})
}

func TestAFloodThroughAnotherNodeHurtsOnlyItself(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.databases[here].slower = 0
		flood := n.forward("flood", 1, 2/costOfForwarded.Seconds(), 10*time.Second)
		time.Sleep(3 * time.Second) // its first calls enter as a burst
		quiet := n.forward("quiet", 1, 50, 7*time.Second)
		others := n.send(crowd{rate: 0.5 * presses, length: 7 * time.Second})
		n.callers.Wait()
		n.want(others.served() >= 0.95 && quiet.served() >= 0.95, "the others: %s; forwarded: %s", others, quiet)
		n.want(flood.served() > 0.1 && flood.served() < 0.5, "the flood: %s", flood)
	})
}

// TestLargeCallsAreNoOverload has calls with more companies than may owe turns in an overload. Refusing some of them must
// not keep the node in the overload that has ended.
func TestLargeCallsAreNoOverload(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.send(crowd{rate: 2 * presses, length: onset})
		time.Sleep(onset)
		calls := &tally{}
		for i := range 12 {
			if i == 6 {
				calls = &tally{}
			}
			time.Sleep(time.Second / 2)
			n.receive(calls, "shop", 50_000, 100*i, 100)
		}
		n.wantAllServed(calls)
	})
}

// TestASlowDatabaseServesPunchesFirst holds invariant 7 on a database that has room for the punches, but not for their folds.
func TestASlowDatabaseServesPunchesFirst(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.wantAllServed(n.send(crowd{rate: 150, length: 3 * time.Second}))
		before, _ := n.days.progress()
		n.databases[here].slower = 24
		n.days.fallDue(100_000)
		n.wantAllServed(n.send(crowd{rate: 150, length: 30 * time.Second}))
		folded, swept := n.days.progress()
		n.want(folded > before && swept > 0, "%d punches and %d due days were folded, want a minimum of both", folded-before, swept)
	})
}

// TestReportsGiveWayOnASlowDatabase holds invariant 7 where the gate cannot, because nothing waits for the node's processor.
func TestReportsGiveWayOnASlowDatabase(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.wantAllServed(n.send(crowd{rate: 150, length: 3 * time.Second}))
		n.databases[here].slower = 32
		n.send(crowd{rate: 20, length: 40 * time.Second, reports: 12 * time.Millisecond})
		n.send(crowd{rate: 150, length: 25 * time.Second})
		time.Sleep(25 * time.Second)
		late := n.send(crowd{rate: 150, length: 15 * time.Second})
		n.wantAllServed(late)
	})
}

// TestDaysKeepUpWithADistantDatabase has round trips that would allow small transactions only half of the load.
func TestDaysKeepUpWithADistantDatabase(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		n.databases[here].distance = 70 * time.Millisecond
		n.wantAllServed(n.send(crowd{rate: 0.45 * presses, length: 30 * time.Second}))
		n.wantCurrentDays()
	})
}

// TestAStalledHomeHurtsNoOther holds invariant 6.
func TestAStalledHomeHurtsNoOther(t *testing.T) {
	simulate(t, balancer, func(n *node) {
		const length = 20 * time.Second
		own := n.send(crowd{rate: 0.5 * visits, length: length, visits: true})
		stalled := n.send(crowd{rate: 0.3 * visits, length: length, visits: true, home: there})
		time.Sleep(2 * time.Second)
		n.databases[there].occupy(length)
		n.wantAllServed(own)
		n.want(p99(own.receipts) <= receiptWithin && n.levels.Level() == 0, "receipts take %s at level %d", p99(own.receipts), n.levels.Level())
		n.want(stalled.served() < 0.2, "the stalled home: %s", stalled)
		folded, _ := n.days.progress()
		n.want(folded >= len(own.receipts), "%d punches were folded, and the node's own home has %d", folded, len(own.receipts))
	})
}
