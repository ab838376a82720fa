package overload_test

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// impatience is how long a caller waits for a response.
const impatience = 2 * time.Second

// crowd describes callers who arrive at random times, whether or not earlier ones have been answered.
type crowd struct {
	rate   float64 // callers a second
	length time.Duration
	// name is the prefix of the crowd's companies and addresses. With 0 there are very many of either.
	name                 string
	companies, addresses int
	home                 region.Name // here if empty
	// visits makes each caller read her page before she presses.
	visits bool
	// retries makes a refused caller obey Retry-After and press again, for as long as the crowd keeps arriving.
	retries bool
	// reports turns the callers into managers, who each read once at this cost to the database, and do not press.
	reports time.Duration
}

// tally is what has become of a crowd's requests. It is complete after node.callers.Wait.
type tally struct {
	length time.Duration

	mu                sync.Mutex // guards the fields below
	presses, reads    int
	receipts, pages   []time.Duration // how long each took
	refusals          []time.Duration // until the 503 of a press, before any work for it
	resets            int
	wasted            int // presses that failed after the node had begun to work for them
	longestRetryAfter time.Duration
}

func (t *tally) add(change func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	change()
}

// served returns the share of the presses that got a receipt in time.
func (t *tally) served() float64 { return float64(len(t.receipts)) / float64(t.presses) }

// goodput returns the receipts of a second.
func (t *tally) goodput() float64 { return float64(len(t.receipts)) / t.length.Seconds() }

func (t *tally) String() string {
	return fmt.Sprintf("%d presses: %d receipts (p99 %s), %d refusals (p99 %s), %d resets, %d wasted; %d of %d reads answered",
		t.presses, len(t.receipts), p99(t.receipts), len(t.refusals), p99(t.refusals), t.resets, t.wasted, len(t.pages), t.reads)
}

func p99(times []time.Duration) time.Duration {
	if len(times) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(times))[len(times)*99/100].Round(time.Millisecond)
}

// caller is one member of a crowd.
type caller struct {
	crowd
	*tally
	company, employee, source string
}

// send starts a crowd. Each crowd of a scenario has its own fixed seed.
func (n *node) send(c crowd) *tally {
	c.home = cmp.Or(c.home, here)
	t := &tally{length: c.length}
	n.seeds++
	prefix := strconv.FormatUint(n.seeds, 10) + "-"
	random := rand.New(rand.NewPCG(n.seeds, 0))
	pick := func(among int) string { return c.name + strconv.Itoa(random.IntN(cmp.Or(among, 50_000))) }
	end := time.Now().Add(c.length)
	n.callers.Go(func() {
		for i := 0; time.Now().Before(end); i++ {
			who := caller{c, t, pick(c.companies), prefix + strconv.Itoa(i), pick(c.addresses)}
			n.callers.Go(func() { n.call(who, end) })
			time.Sleep(time.Duration(random.ExpFloat64() / c.rate * float64(time.Second)))
		}
	})
	return t
}

func (n *node) call(who caller, end time.Time) {
	if who.reports > 0 {
		n.get(who, admission.Board, who.reports)
		return
	}
	if who.visits {
		n.get(who, admission.Read, databaseRead)
	}
	for retryAfter := n.press(who); retryAfter > 0 && who.retries && time.Until(end) > retryAfter; retryAfter = n.press(who) {
		time.Sleep(retryAfter)
	}
}

// get sends a read through the balancer.
func (n *node) get(who caller, class admission.Class, cost time.Duration) {
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), impatience)
	defer cancel()
	who.add(func() { who.reads++ })
	if !n.connect(who.source) {
		return
	}
	_, ok := n.enter(class, who.home, who.company)
	if ok {
		n.cpu.work(costOfRead)
		if n.read(ctx, who.home, cost) == nil && ctx.Err() == nil {
			who.add(func() { who.pages = append(who.pages, time.Since(began)) })
		}
	}
	n.release(!ok)
}

// backoffAfterReset is how long a device waits when it has no Retry-After.
const backoffAfterReset = 5 * time.Second

// press returns 0 after a receipt, and otherwise the time after which the caller would press again.
func (n *node) press(who caller) (retryAfter time.Duration) {
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), impatience)
	defer cancel()
	who.add(func() { who.presses++ })
	if !n.connect(who.source) {
		who.add(func() { who.resets++ })
		return backoffAfterReset
	}

	retryAfter, ok := n.enter(admission.Interactive, who.home, who.company)
	defer n.release(!ok)
	if !ok {
		who.add(func() {
			who.refusals = append(who.refusals, time.Since(began))
			who.longestRetryAfter = max(who.longestRetryAfter, retryAfter)
		})
		return retryAfter
	}

	n.cpu.work(costOfPress)
	if n.record(ctx, who.home, who.company, who.employee) != nil {
		who.add(func() { who.wasted++ })
		return time.Second
	}
	who.add(func() { who.receipts = append(who.receipts, time.Since(began)) })
	return 0
}

// callsOfPeer is how many calls an entry node has in flight, and callEvery the spacing of its calls.
const (
	callsOfPeer = 4
	callEvery   = 20 * time.Millisecond
)

// forward lets another node send the punches of so many companies in batches, as package peer does.
func (n *node) forward(name string, companies int, rate float64, length time.Duration) *tally {
	t := &tally{length: length}
	inFlight := make(chan struct{}, callsOfPeer)
	n.callers.Go(func() {
		began := time.Now()
		for sent := 0; time.Since(began) < length; time.Sleep(callEvery) {
			inFlight <- struct{}{}
			count := min(512, int(rate*time.Since(began).Seconds())-sent)
			first := sent
			sent += count
			n.callers.Go(func() {
				defer func() { <-inFlight }()
				n.receive(t, name, companies, first, count)
			})
		}
	})
	return t
}

func (n *node) receive(t *tally, name string, companies, first, count int) {
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), impatience)
	defer cancel()
	t.add(func() { t.presses += count })
	n.cpu.work(costOfRequest)
	var items []punch.Item
	for i := range min(companies, count) {
		company := name + strconv.Itoa((first+i)%companies)
		var own []punch.Item
		for j := i; j < count; j += companies {
			own = append(own, punch.Item{Ctx: ctx, Punch: punchOf(here, company, name+strconv.Itoa(first+j))})
		}
		if _, ok := n.gate.EnterForwarded(admission.Interactive, company, len(own)); ok {
			items = append(items, own...)
		}
	}

	n.cpu.work(time.Duration(len(items)) * costOfForwarded)
	for _, outcome := range n.batchers[here].RecordBatch(items) {
		if outcome.Err == nil {
			t.add(func() { t.receipts = append(t.receipts, time.Since(began)) })
		}
	}
}
