package timesheet

import (
	"context"
	"math"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/punchclock/punchclock/region"
)

const (
	// idleShare is a worker's duty cycle, the fraction of the time in which it may fold, once punches begin to wait. The
	// busiest minute of a million employees needs more than a quarter. On an idle machine a worker does not pause at all.
	idleShare = 0.5
	// busyShare is the duty cycle while the node is refusing punches. Days then fall behind, so that no punch is refused
	// because of folding.
	busyShare = 0.01
	// highPressure is the highest pressure at which the sweep still runs and transactions still grow. A database that is
	// merely slow stays below it.
	highPressure = 0.7
	// catchUpPressure is the highest pressure at which a worker with a backlog does not pause. Visits then wait 45 ms for
	// a processor on average, or writes queue for 30 ms in the database. A duty cycle counts the time in which a fold waits
	// for the processors too, so on a busy core it would let the boards fall behind while a fifth of that core is idle.
	catchUpPressure = 0.3
	// pressureOver is the time constant with which pressure decays. It is about the time within which refused clients
	// retry, because the nodes must not start on their backlog of folds just as those retries arrive.
	pressureOver = 15 * time.Second
	// longestWork caps how much of a transaction's duration counts as work when the pause is computed. A longer
	// transaction has spent its time waiting, for example for a database failover.
	longestWork = time.Second
	// leastChunk is the smallest limit on the entries of a transaction. A transaction needs as many statements for one
	// employee as for many, so smaller ones are not worth their overhead. The value is an estimate.
	leastChunk = 64
)

// pressure measures how much punches need the resources that folding would take, from 0 to 1. It is the current value of
// Deps.Busy or its exponential moving average, whichever is higher. It therefore rises at once, and the longer an
// overload has lasted, the longer it takes to fall.
type pressure struct {
	mu      sync.Mutex // guards the fields below
	average float64
	at      time.Time
}

func (p *pressure) follow(busy float64) float64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	fade := func(d time.Duration) float64 { return math.Exp(-d.Seconds() / pressureOver.Seconds()) }
	since := now.Sub(p.at)
	// A sample is weighted for at most pauseInterval, because it says nothing about the rest of a long gap between
	// samples.
	p.average = p.average*fade(since) + busy*(1-fade(min(since, pauseInterval)))
	p.at = now
	return max(busy, p.average)
}

// pressed returns the present pressure on the worker's home.
func (w *worker) pressed() float64 {
	p := w.pressure.follow(w.f.deps.Busy(w.home))
	if w.f.deps.Level() >= region.NoBackground {
		return 1
	}
	return p
}

// rest pauses a worker after a transaction that ran for took, so that folding keeps to its duty cycle. The duty cycle
// falls from 100% on an idle node to busyShare at full pressure.
//
// The pause is not fixed in advance. It is treated as a debt that is paid off in short steps, each at the rate that the
// pressure of that moment allows. A brief spike of pressure therefore delays folding only briefly, and the end of an
// overload does not end the pauses of all nodes at once, whose transactions would together cause the next refusals. The
// debt is jittered to separate nodes that began to pause at the same time.
func (w *worker) rest(ctx context.Context, took time.Duration) {
	for unpaid := 0.5 + rand.Float64(); !w.f.drains(); {
		p := w.pressed()
		// The first term makes the duty cycle drop quickly from 100% at the first signs of load.
		share := max(1-p/idlePressure, idleShare*math.Pow(busyShare/idleShare, p))
		const step = pauseInterval / 4
		whole := pauseAfter(took, share).Seconds()
		left := time.Duration(unpaid * whole * float64(time.Second))
		if !wait(ctx, min(left, step)) || left <= step {
			return
		}
		unpaid -= step.Seconds() / whole
	}
}

// pauseAfter returns how long to pause after work that ran for took, so that the work uses the given share of the time.
func pauseAfter(took time.Duration, share float64) time.Duration {
	return time.Duration(float64(min(took, longestWork)) * (1/share - 1))
}

// nextChunk returns the limit on the entries of the next transaction, by additive increase and multiplicative decrease.
// It aims to keep transactions shorter than longestWork, because on a busy database a transaction delays punches for as
// long as it runs. The limit is halved after a transaction that ended under high pressure, which that transaction may
// have caused. It grows from the number of entries that were actually folded, not from the previous limit, because a
// small transaction does not show that the database has room for a large one.
func nextChunk(folded int, took time.Duration, pressure float64) int {
	next := folded + leastChunk
	if pressure > highPressure {
		next = folded / 2
	}
	if took > longestWork {
		next = min(next, int(time.Duration(folded)*longestWork/took))
	}
	return max(leastChunk, next)
}
