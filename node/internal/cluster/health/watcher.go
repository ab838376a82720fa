package health

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// checkEvery is how soon a node returns to service when its clock has been set right again.
	checkEvery = 5 * time.Second
	// The receive time is evidence for payroll. A second is far above the error of the comparison, half a round trip, and far
	// below a minute, which would matter for pay.
	maxClockOffset = time.Second
	// databaseGrace is longer than CockroachDB needs to move a lost region's leases (2 to 7 s).
	databaseGrace = 15 * time.Second
	// compareAfter is for how long the database must be silent before this node compares itself with its peers. All nodes
	// notice an outage within checkEvery and hear of each other within seconds. A node that compared itself sooner would
	// believe that only it cannot reach the database.
	compareAfter = databaseGrace + 2*checkEvery
)

// Database is the database as a Watcher uses it.
type Database interface {
	// ClockOffset returns how far clock is ahead of the database's clock. The measurement may be wrong by up to half of
	// the round trip.
	ClockOffset(ctx context.Context, clock func() time.Time) (offset, roundTrip time.Duration, err error)
}

// Deps is what a Watcher asks and reports to.
type Deps struct {
	Node     string // this node's name in the list of members
	Monitor  *Monitor
	Database Database
	// Members returns the cluster's nodes, this node among them.
	Members func() []region.Member
	Log     *slog.Logger
	Clock   func() time.Time // the node's clock, which is compared
}

// Watcher compares the node's clock with the database's, and finds out whether the database answers.
type Watcher struct {
	deps Deps

	offset atomic.Int64 // nanoseconds that the clock is ahead
	away   atomic.Bool

	running sync.WaitGroup
	stop    context.CancelFunc // nil until Start has succeeded
}

// New returns a Watcher that does not watch yet.
func New(deps Deps) *Watcher {
	return &Watcher{deps: deps}
}

// startRetry is the pause between two attempts to read the database's clock before the node is ready.
const startRetry = time.Second

// Start compares the clocks once, and then keeps watching until Close. It waits for the database: a node may start
// during a failover. It gives up when ctx ends.
func (w *Watcher) Start(ctx context.Context) error {
	for {
		err := w.compareClocks(ctx)
		if err == nil {
			break
		}
		w.deps.Log.WarnContext(ctx, "the database's clock cannot be read yet", "error", err)
		if !routine.Sleep(ctx, startRetry) {
			return err
		}
	}
	watch, stop := context.WithCancel(context.WithoutCancel(ctx))
	w.stop = stop
	w.running.Go(func() { w.watch(watch) })
	return nil
}

// Close ends the watching. It may be called without Start.
func (w *Watcher) Close() {
	if w.stop != nil {
		w.stop()
		w.running.Wait()
	}
}

// ClockOffset estimates how far the node's clock was ahead of the database's at the last comparison.
func (w *Watcher) ClockOffset() time.Duration { return time.Duration(w.offset.Load()) }

// DatabaseAway reports whether the database has been silent for longer than databaseGrace. Peers are told so.
func (w *Watcher) DatabaseAway() bool { return w.away.Load() }

func (w *Watcher) watch(ctx context.Context) {
	answered := time.Now()
	for range routine.Ticks(ctx, checkEvery) {
		err := w.compareClocks(ctx)
		if ctx.Err() != nil {
			return
		}
		if err == nil {
			answered = time.Now()
		}
		silent := time.Since(answered)
		w.away.Store(silent > databaseGrace)
		w.judgeDatabase(silent)
	}
}

func (w *Watcher) compareClocks(ctx context.Context) error {
	reference := beginReference(w.deps.Clock)
	offset, roundTrip, err := w.deps.Database.ClockOffset(ctx, w.deps.Clock)
	if err != nil {
		return err
	}
	reference.finish(offset, maxClockOffset+roundTrip/2)
	w.deps.Monitor.reference.Store(reference)
	w.checkClock(offset, roundTrip)
	return nil
}

func (w *Watcher) checkClock(offset, roundTrip time.Duration) {
	// A measurement only shows that the offset is within half a round trip of it. The estimate moves no further than that
	// requires, so that a slow reply neither raises the alert ClockOff nor clears it.
	estimate := min(max(w.ClockOffset(), offset-roundTrip/2), offset+roundTrip/2)
	w.offset.Store(int64(estimate))

	reason := ""
	if offset.Abs() > maxClockOffset+roundTrip/2 {
		reason = fmt.Sprintf("the clock is %s off the database's", offset.Round(time.Millisecond))
	}
	w.deps.Monitor.Set(WrongClock, reason)
}

// judgeDatabase takes the node out of service if a peer reaches the database and this node does not. If no peer
// reaches it either, the fault is not this node's, and a region without ready nodes would help no client.
func (w *Watcher) judgeDatabase(silent time.Duration) {
	reason := ""
	if silent > compareAfter {
		for _, m := range w.deps.Members() {
			// A member is evidence only if it is ready and has already reported its load.
			if m.Node != w.deps.Node && m.State == region.Ready && m.Load.Capacity > 0 && !m.Load.DatabaseAway {
				reason = fmt.Sprintf("the database has not answered for %s, and peers reach it", silent.Round(time.Second))
			}
		}
	}
	w.deps.Monitor.Set(NoDatabase, reason)
}
