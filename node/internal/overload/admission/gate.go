package admission

import (
	"errors"
	"fmt"
	"sync"
	"time"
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
	// MaxWait is how long a request may wait for its turn in a lasting overload. In a burst, after a stall or beside
	// another company's flood it may wait seven times as long.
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
// enters as fast as the node completes it. Meanwhile requests wait in fair queues, by class and company, and a request
// that has waited too long is refused. DESIGN.md has the rules and their limits. A Gate is safe for concurrent use.
type Gate struct {
	cfg    Config
	deps   Deps
	runner sync.WaitGroup

	mu         sync.Mutex // guards the fields below
	credit     int        // items that may still enter in this round; run is active while credit <= 0
	roundBegan time.Time
	lanes      [lanes]lane
	virtual    float64       // the virtual start time of the latest turn; see lane.start
	spare      chan struct{} // closed when a round has room to spare; nil while no background work waits for that

	refused          time.Time // the latest refusal
	bystanderRefused time.Time // the latest refusal of another company than the one that floods
	swamped          bool
	recent           recent
	pause            pause
	counts           [classes]Count
}

const (
	// burstWaits is how long a request may wait in a lane that is not overloaded, as a multiple of MaxWait. By default that
	// is a second. It outlasts a garbage collection or a stall of the machine, and leaves the other half of the two seconds
	// for which a caller waits.
	burstWaits = 7
	// overloadedFor separates a burst from an overload. A lane is overloaded once it has not been empty for this long, and
	// an overload is over when nothing has been refused for this long.
	overloadedFor = 2 * time.Second
	// mostWaiting bounds the requests in a lane, which hold about 20 kB each. It is half of the default number of
	// connections, so that one class cannot take the connections that the others need.
	mostWaiting = 10_000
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

// Enter waits for the turn of a company's request with n items. If the request waits too long, Enter refuses it and says
// after which time the caller should come again.
func (g *Gate) Enter(class Class, company string, n int) (retryAfter time.Duration, ok bool) {
	if turn := g.arrive(class, company, n); turn != nil {
		retryAfter = <-turn
	}
	return retryAfter, retryAfter == 0
}

// arrive admits a request and returns nil, or queues it and returns the channel that tells its fate.
func (g *Gate) arrive(class Class, company string, n int) <-chan time.Duration {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.arrive(class, company, n)
	if g.credit > 0 {
		g.admit(class, n, 0)
		g.spend(now, n)
		return nil
	}

	w := &waiter{n: n, since: now, turn: make(chan time.Duration, 1)}
	g.push(class, company, w)
	g.shed(now, class)
	return w.turn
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

// longestWait is the gate's one rule for overload: it returns how long a company's request may wait in a lane. The rule is
// the variant of CoDel (RFC 8289) that Ben Maurer describes in "Fail at Scale" (ACM Queue, 2015). A burst may queue for long,
// because the node will work it off. A standing queue is kept short, because it only adds latency.
//
// In a flood the standing queue is one company's. The bystanders therefore keep the long wait, which carries them over the
// waves of refusals and garbage collections that a flood causes. If even that wait is too short for one of them, they have a
// standing queue of their own.
func (g *Gate) longestWait(now time.Time, class Class, company string) time.Duration {
	spared := g.isBystander(class, company) && now.Sub(g.bystanderRefused) >= overloadedFor
	if g.overloaded(now, class) && !spared {
		return g.cfg.MaxWait
	}
	return burstWaits * g.cfg.MaxWait
}

// isBystander reports whether a request is a live punch of one company while another floods the node.
func (g *Gate) isBystander(class Class, company string) bool {
	return class == Interactive && company != g.recent.largest && floods(g.recent.largestShare())
}

// overloaded reports whether a lane has a standing queue, as opposed to a burst that it is working off. Refusals count too,
// because they can empty a lane although the overload goes on. A queue that is younger than MaxWait never stands, so a very
// long MaxWait switches all refusals off.
func (g *Gate) overloaded(now time.Time, class Class) bool {
	l := &g.lanes[class]
	stands := l.length > 0 && now.Sub(l.filledAt) > max(overloadedFor, g.cfg.MaxWait)
	return stands || l.sheds(now)
}

// shed refuses the requests of a lane that have waited too long, and the oldest ones while the lane is too long. Either way
// it hits the company that floods, because the requests of the others get their turns before they grow old.
func (g *Gate) shed(now time.Time, class Class) {
	l := &g.lanes[class]
	for w := g.overdue(now, class); w != nil; w = g.overdue(now, class) {
		l.refusedAt = now
		if g.isBystander(class, w.line.key.name) {
			g.bystanderRefused = now
		}
		l.remove(w)
		w.turn <- g.refuse(now, class, w.n)
	}
	l.expirePlaces(now, func(company string) time.Duration { return g.longestWait(now, class, company) })
}

// overdue returns a request of a lane that must be refused, or nil. Only the largest company can have a shorter limit than
// the others, so it is enough to check the lane's oldest request and that company's oldest.
func (g *Gate) overdue(now time.Time, class Class) *waiter {
	l := &g.lanes[class]
	if l.length > mostWaiting {
		return l.oldest()
	}
	for _, w := range [...]*waiter{l.oldest(), l.oldestOf(g.recent.largest)} {
		if w != nil && now.Sub(w.since) > g.longestWait(now, class, w.line.key.name) {
			return w
		}
	}
	return nil
}

// spend charges n items to the current round, which must have credit left. It starts run when the round is used up.
func (g *Gate) spend(now time.Time, n int) {
	g.credit -= g.cost(n)
	if g.credit <= 0 {
		g.roundBegan = now
		g.runner.Go(g.run)
	}
}

func (g *Gate) push(class Class, company string, w *waiter) {
	l := &g.lanes[class]
	l.start = max(l.start, g.virtual)
	l.push(company, w)
}

// run begins one round after the other, until a round is not used up.
func (g *Gate) run() {
	g.deps.Idle()
	for g.nextRound() {
		g.deps.Idle()
	}
}

// nextRound lets waiting requests enter, and reports whether they have used up the round.
func (g *Gate) nextRound() (full bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.busy += now.Sub(g.roundBegan).Seconds()
	g.roundBegan = now
	g.credit += g.cfg.Round
	for class := range lanes {
		g.shed(now, class)
	}

	for g.credit > 0 {
		class, waiting := g.nextClass()
		if !waiting {
			g.offerSpareRoom()
			return false
		}
		l := &g.lanes[class]
		w := l.next(now)
		g.virtual = l.start
		l.start += float64(g.cost(w.n)) / weights[class]
		g.credit -= g.cost(w.n)
		if w.turn != nil {
			g.admit(class, w.n, now.Sub(w.since))
			w.turn <- 0
		}
	}
	return true
}

// cost returns the credit that a request with n items is charged. It is at most one round, because the next round waits
// for the request's work anyway. A client therefore cannot delay other requests by claiming a large size.
func (g *Gate) cost(n int) int { return min(n, g.cfg.Round) }

// nextClass returns the class whose turn it is. If nobody waits, it resets the virtual time, so that no class carries a
// lead or a lag into the next busy period.
func (g *Gate) nextClass() (next Class, waiting bool) {
	for class := range lanes {
		if g.lanes[class].length == 0 {
			continue
		}
		if !waiting || g.lanes[class].start < g.lanes[next].start {
			next = class
			waiting = true
		}
	}
	if !waiting {
		g.virtual = 0
		for class := range lanes {
			g.lanes[class].start = 0
		}
	}
	return next, waiting
}

func (g *Gate) admit(class Class, n int, waited time.Duration) {
	if class == handshakes { // its request is counted when it comes
		g.recent.waited += waited.Seconds()
		return
	}
	g.counts[class].Admitted += uint64(n)
	g.recent.admitted += float64(n)
	g.recent.waited += float64(n) * waited.Seconds()
}

func (g *Gate) refuse(now time.Time, class Class, n int) (retryAfter time.Duration) {
	if class == handshakes { // most connections bring the punch of a person
		class = Interactive
		n = 1
		g.recent.arrived++
	}
	g.counts[class].Refused += uint64(n)
	g.refused = now
	return g.pause.next(class)
}

// refuses reports whether the gate has refused anything lately.
func (g *Gate) refuses(now time.Time) bool { return now.Sub(g.refused) < overloadedFor }

// tick returns the current time and updates the statistics that depend on it. Requests call it instead of a timer, so that
// an idle node does not wake up.
func (g *Gate) tick() time.Time {
	now := time.Now()
	if took := g.recent.fade(now); took > 0 {
		g.pause.follow(took, g.recent.refusedShare(), g.refuses(now))
		g.swamped = g.isSwamped(now)
	}
	return now
}
