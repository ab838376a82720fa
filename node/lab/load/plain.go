package load

import (
	"cmp"
	"container/heap"
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/punch"
)

// fleet sends a load with plain clients: HTTP/1.1 with keep-alive, without retries. One goroutine sends everything that
// is due. A poller reads the answers, or without it a goroutine of each connection. A punch on an open connection thus
// costs no goroutine, no timer and no decoding.
type fleet struct {
	*generator
	regions  []plainRegion
	patience time.Duration // of a caller with one press
	presses  int           // of a caller at most
	dials    context.Context
	noDials  context.CancelFunc

	running  sync.WaitGroup // of all connections
	outcomes chan outcome   // for the journal
	open     atomic.Int64   // punches that are not settled
	underWay atomic.Int64   // attempts without an answer
	wake     chan struct{}  // tells run that open or agenda has changed
	waiting  queue          // used by run alone
	poller   *poller        // used by run alone; nil with TLS, names of hosts, or without Linux

	mu     sync.Mutex // guards the fields below
	agenda agenda
	ended  bool // no press is added to agenda
	closed bool // no connection is added to conns
	conns  map[*conn]struct{}
}

// plainRegion is the endpoints of a region. Callers take them in turn, as behind DNS or a load balancer.
type plainRegion struct {
	targets []*target
	next    int
	// back is when callers try a region again that has refused a connection, in nanoseconds after the begin of the run.
	back atomic.Int64
}

// withdrawnFor stands for DNS, which stops naming a dead region. Presses that reach no node would make an overload lower.
const withdrawnFor = time.Second

// call is one punch.
type call struct {
	arrival    *arrival
	claim      punch.Request
	body       []byte
	due        time.Time // of the first press
	presses    int
	reconnects bool // it has closed its connection after a refusal, and opens another one
	requests   atomic.Int32
	phone      atomic.Pointer[http.ClientConn] // a phone's connection
	seq        uint64                          // of the journal, which has one line for all presses, as for all retries of a reference client
	// first is the receipt that this call must get again. It is nil unless this is the planned repeat of a punch.
	first *punch.Receipt
}

// attempt is one press of a call.
type attempt struct {
	call   *call
	region int
	target *target
	due    time.Time
	sent   atomic.Int64         // nanoseconds after the begin of the run; 0 until then
	over   atomic.Bool          // the answer or the end of patience sets it, and then settles the attempt
	conn   atomic.Pointer[conn] // nil until there is a connection
	resent bool                 // used by the connection that holds the attempt
}

func newFleet(g *generator) (*fleet, error) {
	stress := &g.cfg.Stress
	f := &fleet{
		generator: g, presses: 1, patience: cmp.Or(stress.Impatience, g.cfg.Load.TotalTimeout),
		wake: make(chan struct{}, 1), conns: make(map[*conn]struct{}), outcomes: make(chan outcome, outcomesAhead),
	}
	if stress.Impatience > 0 || stress.Stampede {
		f.presses = stress.Presses
	}
	polled := true
	for _, e := range g.cfg.Entries {
		targets, err := newTargets(f, e)
		if err != nil {
			return nil, err
		}
		f.regions = append(f.regions, plainRegion{targets: targets})
		polled = polled && !slices.ContainsFunc(targets, func(t *target) bool { return !t.ip.IsValid() })
	}
	var err error
	if polled {
		f.poller, err = newPoller()
	}
	return f, err
}

func newTargets(f *fleet, e cluster.Entry) (targets []*target, err error) {
	for _, endpoint := range e.Endpoints {
		t, err := newTarget(f, endpoint)
		if err != nil {
			return nil, err
		}
		targets = append(targets, t)
	}
	return targets, nil
}

// send runs the load and returns after the last answer.
func (f *fleet) send(ctx context.Context, answered func()) {
	f.dials, f.noDials = context.WithCancel(ctx)
	var journal sync.WaitGroup
	journal.Go(f.keepOutcomes)
	f.run(ctx)
	answered()
	f.closeAll()
	if f.poller != nil {
		f.poller.close()
	}
	f.running.Wait()
	close(f.outcomes)
	journal.Wait()
}

// outcome is the end of a call, for the journal.
type outcome struct {
	seq     uint64
	receipt punch.Receipt
	err     error
}

// outcomesAhead covers a moment in which the journal's file is slow.
const outcomesAhead = 1024

// keepOutcomes writes the outcomes of all connections. If each connection wrote its own, thousands of them would queue for
// the journal, and run would queue behind them with its next press.
func (f *fleet) keepOutcomes() {
	for o := range f.outcomes {
		if lost := f.cfg.Journal.Settle(o.seq, o.receipt, o.err); lost != nil {
			f.fail(lost)
		}
	}
}

// run sends every press when it is due. After the last arrival it waits for the answers under way. A press that a caller
// planned for later stays unsent: the run has an end.
// The load's rate counts presses. A caller who presses again takes the place of a new caller. Otherwise refused callers
// would multiply an overload, and it would be as high as the nodes refuse quickly.
func (f *fleet) run(ctx context.Context) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	arrivals := f.arrivals
	stop := f.cfg.Stop
	for {
		now := time.Now()
		f.loseCallers(now)
		for n := 0; n < pressesAtOnce && len(arrivals) > 0 && f.tally.begin.Add(arrivals[0].at).Before(now); n++ {
			switch due := f.tally.begin.Add(arrivals[0].at); {
			case f.cfg.Stress.Impatience > 0 && now.Sub(due) > f.patience/lateShare:
				f.tally.skip(now.Sub(due))
			case f.presses == 1 || !f.pressAgain(now, due):
				f.begin(&arrivals[0])
			}
			arrivals = arrivals[1:]
		}
		for again := f.presses == 1; again; {
			again = f.pressAgain(now, time.Time{})
		}
		if len(arrivals) == 0 {
			f.end(nil)
			if f.open.Load() == 0 {
				return
			}
		}
		if f.poller != nil {
			f.poller.wait(min(f.untilNext(arrivals), pollWait))
			f.notify()
		} else {
			timer.Reset(f.untilNext(arrivals))
		}
		select {
		case <-timer.C:
		case <-f.wake:
		case <-stop:
			arrivals = nil
			stop = nil
		case <-ctx.Done():
			f.end(context.Cause(ctx))
			f.closeAll()
			return // each connection that ends settles its attempt
		}
	}
}

const (
	// idleWait bounds a sleep without anything due.
	idleWait = time.Second
	// pollWait bounds the poller's wait, which the end of a run does not interrupt.
	pollWait = 10 * time.Millisecond
	// lateShare: a press is skipped when the generator has used up an eighth of its caller's patience. Later presses would
	// all give up and reconnect, and the nodes would be blamed for it.
	lateShare = 8
	// pressesAtOnce are sent before answers are read again. Each answer gives a connection back, which saves a dial.
	pressesAtOnce = 32
)

func (f *fleet) untilNext(arrivals []arrival) time.Duration {
	next := time.Now().Add(idleWait)
	earlier := func(t time.Time) {
		next = times.Earlier(t, next)
	}
	if len(arrivals) > 0 {
		earlier(f.tally.begin.Add(arrivals[0].at))
	}
	if a := f.waiting.oldest(); a != nil {
		earlier(a.due.Add(f.patience))
	}
	if f.presses == 1 { // otherwise the agenda waits for places in the plan
		f.mu.Lock()
		if len(f.agenda) > 0 {
			earlier(f.agenda[0].at)
		}
		f.mu.Unlock()
	}
	return time.Until(next)
}

// loseCallers lets the callers give up whose patience has ended.
func (f *fleet) loseCallers(now time.Time) {
	for {
		a := f.waiting.oldest()
		if a == nil || now.Before(a.due.Add(f.patience)) {
			return
		}
		if a.over.CompareAndSwap(false, true) {
			if c := a.conn.Load(); c != nil {
				c.close()
			}
			f.finish(a, &answer{gaveUp: true})
		}
	}
}

// begin sends the first press of an arrival.
func (f *fleet) begin(a *arrival) {
	if f.underWay.Load() >= int64(f.cfg.Load.MaxInFlight) {
		f.tally.drop()
		return
	}
	due := f.tally.begin.Add(a.at)
	c := &call{arrival: a, due: due, claim: f.claim(a, due)}
	body, err := requestOf(&c.claim).JSON()
	if err != nil {
		f.fail(err) // a plan that JSON cannot carry is a fault of this package
		return
	}
	c.body = body
	f.open.Add(1)
	f.press(c, int(a.entry), due)
}

// pressAgain sends the earliest press of the agenda that is due now, and reports whether there was one. The press counts
// from the moment at which it was due, or from a later place in the plan.
func (f *fleet) pressAgain(now, place time.Time) bool {
	f.mu.Lock()
	if len(f.agenda) == 0 || f.agenda[0].at.After(now) {
		f.mu.Unlock()
		return false
	}
	s := heap.Pop(&f.agenda).(scheduled)
	f.mu.Unlock()
	if place.IsZero() {
		place = s.at
	}
	f.press(s.call, s.region, place)
	return true
}

func (f *fleet) press(c *call, region int, due time.Time) {
	if due.Sub(f.tally.begin) < time.Duration(f.regions[region].back.Load()) {
		region = (region + 1) % len(f.regions)
	}
	r := &f.regions[region]
	a := &attempt{call: c, region: region, target: r.targets[r.next%len(r.targets)], due: due}
	r.next++
	c.presses++
	if f.cfg.Journal != nil && c.presses == 1 {
		seq, err := f.cfg.Journal.Intend(due, f.cfg.Entries[region].Region, c.claim)
		if err != nil {
			f.fail(err)
			f.settle(c, time.Now(), punch.Receipt{}, err)
			return
		}
		c.seq = seq
	}
	f.underWay.Add(1)
	f.waiting.push(a)
	f.transmit(a)
}

// transmit sends an attempt on a connection that is idle, or on a new one.
func (f *fleet) transmit(a *attempt) {
	a.call.requests.Add(1)
	if phones := a.target.phones; phones != nil {
		f.running.Go(func() { phones.press(a) })
		return
	}
	if !a.call.reconnects {
		for c := a.target.take(); c != nil; c = a.target.take() {
			if c.start(a) {
				return
			}
		}
	}
	a.target.dial(a)
}

// later plans a press. It reports whether the run still takes one.
func (f *fleet) later(at time.Time, c *call, region int) bool {
	f.mu.Lock()
	ended := f.ended
	if !ended {
		heap.Push(&f.agenda, scheduled{at, c, region})
	}
	f.mu.Unlock()
	f.notify()
	return !ended
}

// end lets no call press again. The calls that had planned to stay unresolved.
func (f *fleet) end(cause error) {
	f.mu.Lock()
	rest := f.agenda
	f.agenda = nil
	f.ended = true
	f.mu.Unlock()
	for _, s := range rest {
		if s.call.first != nil {
			f.close(1)
			continue
		}
		f.settle(s.call, time.Now(), punch.Receipt{}, &client.Error{
			ID: s.call.claim.ID, Code: punch.Unavailable, Attempts: int(s.call.requests.Load()), Err: errors.Join(errEnded, cause),
		})
	}
}

var errEnded = errors.New("the run ended before the caller pressed again")

// settle records the end of a call, counts its punch and closes it.
func (f *fleet) settle(c *call, now time.Time, receipt punch.Receipt, err error) {
	if f.cfg.Journal != nil && c.seq > 0 {
		f.outcomes <- outcome{c.seq, receipt, err}
	}
	if c.first == nil {
		s := &settled{
			arrival: c.arrival, due: c.due, ended: now, attempts: int(c.requests.Load()), err: err,
			crossed: err == nil && f.cfg.Entries[c.arrival.entry].Region != f.cfg.Companies[c.arrival.company].Home,
		}
		f.tally.settled(s)
		f.observe(s, receipt.ReceivedAt)
	}
	f.close(1)
}

func (f *fleet) close(n int64) {
	if f.open.Add(-n) == 0 {
		f.notify()
	}
}

func (f *fleet) notify() {
	select {
	case f.wake <- struct{}{}:
	default: // run has not seen the last one yet
	}
}
