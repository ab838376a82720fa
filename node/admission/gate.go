package admission

import (
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/fair"
)

// Class is the priority of a request. Each class has a share of the capacity that no other class can take.
type Class int

// The classes, highest first.
const (
	Interactive Class = iota // a person waits for the answer
	Stored                   // a device empties its outbox; no person waits
	Read                     // reads about one employee, and what a manager changes
	Board                    // reads about many employees: days, totals, sources, changes
	Export                   // exports of all data; no person waits
	classes
)

// TLS handshakes have a queue of their own beside those of the classes. lanes counts the queues.
const (
	handshakes = classes
	lanes      = classes + 1
)

func (c Class) String() string {
	return [...]string{"interactive", "stored", "read", "board", "export"}[c]
}

// weights are the shares of the node that the classes get while they all have requests waiting. Every class has a share,
// because an outbox that never empties also means lost pay.
var weights = [lanes]float64{Interactive: 82, Stored: 10, Read: 5, Board: 2, Export: 1, handshakes: 82}

// Config bounds a gate.
type Config struct {
	// MaxWait is the estimated queueing delay above which a new request is refused at once, except in a short slowdown.
	// A request that is already queued may wait several times as long before it is refused (see expiry).
	MaxWait time.Duration
	// Round is how many items enter before the gate waits for an idle processor.
	Round int
	// Handshakes says that each new connection costs a TLS handshake. Without it, connections are refused only while
	// the gate is swamped.
	Handshakes bool
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	switch {
	case c.MaxWait <= 0:
		return fmt.Errorf("admission: MaxWait must be more than 0, is %s", c.MaxWait)
	case c.Round <= 0:
		return fmt.Errorf("admission: Round must be more than 0, is %d", c.Round)
	default:
		return nil
	}
}

// Deps is what a gate waits for.
type Deps struct {
	// Idle returns when a processor has no work. The gate makes one call at a time. A node uses Idle.Wait.
	Idle func()
}

// Gate admits requests in rounds. It lets Config.Round items enter and then waits until a processor is idle, so work
// enters as fast as the node completes it. Meanwhile requests wait in fair queues, by class and company. The gate measures
// the speed of its rounds, and refuses a request on arrival if the queue ahead of it would take longer than
// Config.MaxWait. DESIGN.md has the rules and their limits. A Gate is safe for concurrent use.
type Gate struct {
	cfg    Config
	deps   Deps
	runner sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	credit  int        // items that may still enter in this round; run is active while credit <= 0
	queues  [lanes]fair.Queue[*waiter]
	waiting int
	// Start-time fair queueing (Goyal, Vin, Cheng, SIGCOMM 1996): the class with the earliest virtual start goes next.
	starts  [lanes]float64
	virtual float64

	busySince, roundBegan time.Time
	items, seconds        float64   // decaying sums over the latest full rounds, whose ratio is the speed
	refused               time.Time // the latest refusal
	swamped               bool
	recent                recent
	pause                 pause
	counts                [classes]Count
}

type waiter struct {
	n     int
	since time.Time
	turn  chan time.Duration // gets 0, or the Retry-After of a refusal
}

// owed is a placeholder in a queue. It charges a turn to forwarded punches or a connection that entered without waiting.
var owed = &waiter{n: 1}

const (
	// maxWaiting bounds the requests that wait, at about 20 kB each. It is the default number of connections.
	maxWaiting = 20_000
	// expiry is the wait, as a multiple of MaxWait, after which a queued request is refused. That happens when the node
	// has stalled or requests of higher classes have arrived since. The client would otherwise give up while its punch is
	// being written.
	expiry = 4
	// forwardedPerTurn is how many forwarded punches of one company in one call are charged as one request. They cost less
	// because their entry node has already verified and decoded them.
	forwardedPerTurn = 4
	// forwardedLine prefixes a company's name to give its forwarded punches a line of their own in the fair queue. Behind
	// the company's waiting requests their turns would stay owed for longer, and they would be refused after their entry
	// node has done its work.
	forwardedLine = "forwarded "
	// forwardedWait is the wait, as a multiple of MaxWait, above which forwarded punches are refused. It is more than 1 so
	// that direct requests, for which no entry node has done any work, are refused first.
	forwardedWait = 2.0
	// owingWait replaces forwardedWait for a company that owes a whole round, because its work has delayed all waiting
	// requests.
	owingWait = 0.5
	// leastRounds is how many rounds of items may always be queued ahead of a request. A quiet company waits for one
	// request of every other company, and a slow node would otherwise refuse it for that alone.
	leastRounds = 3
	// speedOver is the time over which the speed of rounds is smoothed: longer than a garbage collection.
	speedOver = 500 * time.Millisecond
	// overloadedFor is how long a node counts as overloaded after a refusal. A rush comes in waves.
	overloadedFor = 2 * time.Second
)

// New makes a gate. Close must be called.
func New(cfg Config, deps Deps) (*Gate, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	if deps.Idle == nil {
		return nil, errors.New("admission: Idle is required")
	}
	return &Gate{cfg: cfg, deps: deps, credit: cfg.Round, recent: newRecent(), pause: newPause()}, nil
}

// Close waits until no request is queued. The listeners must be closed first.
func (g *Gate) Close() { g.runner.Wait() }

// Enter waits for the turn of a company's request with n items. If that would take longer than MaxWait, Enter returns at
// once and says after which time the caller should come again. A short slowdown is an exception; see patient.
func (g *Gate) Enter(class Class, company string, n int) (retryAfter time.Duration, ok bool) {
	turn, retryAfter := g.arrive(class, company, n)
	if turn != nil {
		retryAfter = <-turn
	}
	return retryAfter, retryAfter == 0
}

func (g *Gate) arrive(class Class, company string, n int) (turn <-chan time.Duration, retryAfter time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.arrive(class, company, n)
	switch {
	case g.credit > 0:
		g.admit(class, n, 0)
		g.spend(now, n)
		return nil, 0
	case g.waiting >= maxWaiting || g.stands(now) && !g.patient(now, class) && g.tooMany(now, g.before(class, company)):
		return nil, g.refuse(now, class, n)
	}
	w := &waiter{n: n, since: now, turn: make(chan time.Duration, 1)}
	g.push(class, company, w)
	return w.turn, 0
}

// EnterForwarded admits or refuses n punches of a company that another node has forwarded. It never waits, because the
// same call holds punches of other companies. Instead the punches enter at once and are charged their turns afterwards
// (see owed). They are refused while too many turns are queued ahead of theirs.
func (g *Gate) EnterForwarded(class Class, company string, n int) (retryAfter time.Duration, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.arrive(class, company, n)
	line := forwardedLine + company
	wait := forwardedWait
	if g.queues[class].Of(line) >= g.cfg.Round {
		wait = owingWait
	}
	// Owed turns pass at once when their work is already done, so an overloaded node may have no standing queue.
	if g.waiting >= maxWaiting || (g.stands(now) || g.overloaded(now)) && g.tooMany(now, g.before(class, line)/wait) {
		return g.refuse(now, class, n), false
	}
	// These punches wait for a processor instead of a turn, for about as long as the current round has taken.
	waited := time.Duration(0)
	if g.credit <= 0 {
		waited = min(now.Sub(g.roundBegan), g.cfg.MaxWait)
	}
	g.admit(class, n, waited)
	for ; n > 0; n -= forwardedPerTurn {
		g.owe(now, class, line)
	}
	return 0, true
}

// owe charges a turn for work that does not wait for it.
func (g *Gate) owe(now time.Time, class Class, line string) {
	if g.credit > 0 {
		g.spend(now, 1)
	} else {
		g.push(class, line, owed)
	}
}

// spend charges n items to the current round, which must have credit left. It starts run when the round is used up.
func (g *Gate) spend(now time.Time, n int) {
	if g.credit -= g.cost(n); g.credit <= 0 {
		g.busySince = now
		g.roundBegan = now
		g.runner.Go(g.run)
	}
}

func (g *Gate) push(class Class, company string, w *waiter) {
	g.starts[class] = max(g.starts[class], g.virtual)
	g.queues[class].Push(company, w, g.cost(w.n))
	g.waiting++
}

// Refuse counts n items that are refused because the database of this node's region is full. The node then counts as
// overloaded. Refuse returns after which time the caller should come again.
func (g *Gate) Refuse(class Class, company string, n int) (retryAfter time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.arrive(class, company, n)
	return g.refuse(now, class, n)
}

// stands reports whether there is a standing queue: the queues have been non-empty for longer than a burst lasts (CoDel,
// RFC 8289).
func (g *Gate) stands(now time.Time) bool {
	return g.waiting > 0 && now.Sub(g.busySince) > g.cfg.MaxWait/2
}

func (g *Gate) overloaded(now time.Time) bool { return now.Sub(g.refused) < overloadedFor }

// before estimates how many items would enter before a new request: those ahead of it in its own class, plus the items
// that the other classes get meanwhile by their weights.
func (g *Gate) before(class Class, company string) (items float64) {
	own := 0.0
	if q := &g.queues[class]; q.Len() > 0 {
		own = float64(q.Before(company)*q.Size()) / float64(q.Len())
	}
	for other := range lanes {
		items += min(float64(g.queues[other].Size()), own*weights[other]/weights[class])
	}
	return items
}

// tooMany reports whether admitting this many items would take longer than MaxWait at the measured speed.
func (g *Gate) tooMany(now time.Time, items float64) bool {
	round := float64(g.cfg.Round)
	speed := (g.items + round) / (g.seconds + g.roundTook(now))
	return items > max(leastRounds*round, speed*g.cfg.MaxWait.Seconds())
}

// roundTook returns how many seconds the current round has taken. It is capped at MaxWait, because a stall says nothing
// about later rounds.
func (g *Gate) roundTook(now time.Time) float64 {
	return min(now.Sub(g.roundBegan), g.cfg.MaxWait).Seconds()
}

// run begins one round after the other, until a round is not used up.
func (g *Gate) run() {
	for first := true; ; first = false {
		g.deps.Idle()
		if !g.nextRound(first) {
			return
		}
	}
}

// nextRound lets waiting requests enter, and reports whether they have used up the round.
func (g *Gate) nextRound(first bool) (full bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	took := g.roundTook(now)
	g.recent.busy += took
	// The first round does not measure the speed, because its items arrived one by one and were processed meanwhile.
	if !first {
		fade := math.Exp(-took / speedOver.Seconds())
		g.items = g.items*fade + float64(g.cfg.Round)
		g.seconds = g.seconds*fade + took
	}
	g.roundBegan = now
	g.credit += g.cfg.Round
	for g.expire(now); g.credit > 0 && g.waiting > 0; g.expire(now) {
		g.waiting--
		class := g.nextClass()
		w := g.queues[class].Pop()
		g.virtual = g.starts[class]
		g.starts[class] += float64(g.cost(w.n)) / weights[class]
		g.credit -= g.cost(w.n)
		if w != owed {
			g.admit(class, w.n, now.Sub(w.since))
			w.turn <- 0
		}
	}
	if g.waiting == 0 {
		g.starts = [lanes]float64{}
		g.virtual = 0
	}
	return g.credit <= 0
}

// expire refuses the next requests of each class while they have waited too long.
func (g *Gate) expire(now time.Time) {
	for class := range lanes {
		for q := &g.queues[class]; q.Len() > 0 && q.Next() != owed && now.Sub(q.Next().since) > g.longestWait(now, class); g.waiting-- {
			w := q.Pop()
			w.turn <- g.refuse(now, class, w.n)
		}
	}
}

// cost returns the credit that a request with n items is charged. It is at most one round, because the next round waits
// for the request's work anyway. A client therefore cannot delay other requests by claiming a large size.
func (g *Gate) cost(n int) int { return min(n, g.cfg.Round) }

func (g *Gate) nextClass() Class {
	next := lanes
	for class := range lanes {
		if g.queues[class].Len() > 0 && (next == lanes || g.starts[class] < g.starts[next]) {
			next = class
		}
	}
	return next
}

func (g *Gate) admit(class Class, n int, waited time.Duration) {
	if class == handshakes { // its request is counted when it comes
		g.recent.waited += waited.Seconds()
		return
	}
	g.counts[class].Admitted += uint64(n)
	g.recent.admitted += float64(n)
	if class.reads() {
		g.recent.reads += float64(n)
	}
	g.recent.waited += float64(n) * waited.Seconds()
}

func (g *Gate) refuse(now time.Time, class Class, n int) (retryAfter time.Duration) {
	if class == handshakes { // most connections bring the punch of a person
		class = Interactive
		n = 1
	}
	g.counts[class].Refused += uint64(n)
	g.recent.refused += float64(n)
	g.refused = now
	return g.pause.next(class)
}

// tick returns the current time and updates the statistics that depend on it. Requests call it instead of a timer, so that
// an idle node does not wake up.
func (g *Gate) tick() time.Time {
	now := time.Now()
	if took := g.recent.fade(now); took > 0 {
		g.pause.follow(took, g.recent.refusedShare(), g.overloaded(now))
		g.swamped = g.isSwamped(now)
	}
	return now
}
