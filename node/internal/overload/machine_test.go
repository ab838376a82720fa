package overload_test

import (
	"sync"
	"time"
)

// The costs below were measured on a 2 GHz Xeon, for a node and for PostgreSQL. The simulated node has only a quarter of a
// core, so that a scenario needs few requests. Each database has a whole one.
const slowdown = 4

// These are the costs of the node.
const (
	costOfReset     = slowdown * 25 * time.Microsecond
	costOfAccept    = slowdown * 60 * time.Microsecond // until a connection's first bytes have been read
	costOfHandshake = slowdown * 1300 * time.Microsecond
	// costOfRequest is what net/http needs to read a request and to write its response. It is the whole cost of a refusal,
	// half of that of a press.
	costOfRequest   = slowdown * 120 * time.Microsecond
	costOfPress     = slowdown * 120 * time.Microsecond
	costOfForwarded = costOfPress / 2
	costOfRead      = slowdown * 300 * time.Microsecond
	costOfStatement = slowdown * 300 * time.Microsecond
	costOfFold      = slowdown * 110 * time.Microsecond // for each employee
)

// These are the costs of the database.
const (
	databaseStatement = 500 * time.Microsecond
	databaseInsert    = 100 * time.Microsecond
	databaseRead      = 200 * time.Microsecond
	databaseFold      = 260 * time.Microsecond
)

// statementsOfFold is how many statements' worth of overhead the transaction of a fold has, and tripsOfFold the number of
// its round trips.
const (
	statementsOfFold = 4
	tripsOfFold      = 4
)

// processor does one job after the other, on the clock of synctest.
type processor struct {
	mu   sync.Mutex // guards the field below
	free time.Time  // when the work under way is done
}

// timeSlice is how long Go's scheduler, or a kernel, lets a long job run before the waiting jobs get a turn.
const timeSlice = 10 * time.Millisecond

// work returns when the processor has worked on the caller's job for so long.
func (p *processor) work(cost time.Duration) {
	for ; cost > 0; cost -= timeSlice {
		p.occupy(min(cost, timeSlice))
	}
}

// occupy takes the processor for so long without interruption, after the work that is already waiting.
func (p *processor) occupy(length time.Duration) {
	p.mu.Lock()
	if now := time.Now(); p.free.Before(now) {
		p.free = now
	}
	p.free = p.free.Add(length)
	done := p.free
	p.mu.Unlock()
	time.Sleep(time.Until(done))
}

// idle stands for admission.Idle. It returns after the work of the callers that have just been admitted.
func (p *processor) idle() {
	time.Sleep(time.Nanosecond)
	p.occupy(0)
}

// database holds the rows of one home.
type database struct {
	processor
	// slower multiplies the cost of all work, and distance is the time of a round trip.
	slower   int
	distance time.Duration
	// readers bounds the reads in progress, as the node's pool of read connections does.
	readers chan struct{}
}

func newDatabase() *database { return &database{slower: 1, readers: make(chan struct{}, 8)} }

// run makes one round trip with the given work.
func (d *database) run(cost time.Duration) {
	time.Sleep(d.distance)
	d.work(time.Duration(d.slower) * cost)
}
