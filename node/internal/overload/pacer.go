// Package overload makes background work give way to punches. It does not decide which requests enter: package admission
// does, and its DESIGN.md describes both.
package overload

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// Share is the part of the time that each kind of background work may use however busy the node is. Without such a
	// minimum, a long overload or a database that is slow all day would stop the boards altogether.
	Share = 0.05
	// SlowQueueing is the mean time that the writes of punches wait for each other above which a database counts as slow. A
	// punch may take 250 ms in a rush, and the slowest 1% of punches wait several times as long as the mean.
	SlowQueueing = 50 * time.Millisecond
	// longestRest bounds the rest after a long step. Such a step has spent most of its time waiting, for the processors of an
	// overloaded node or for a database failover, and has used far less than its duration suggests.
	longestRest = 5 * time.Second
)

// Pacer is the one rule that all background work follows: it works in short steps, and calls Rest between two of them.
// A Pacer has no state of its own, so it is safe for concurrent use.
type Pacer struct {
	// Share is the guaranteed part of the time, from above 0 to 1.
	Share float64
	// Yield waits until the node's processors have room to spare, as admission.Gate.Yield does. It may be nil.
	Yield func(context.Context) (waited bool)
	// Slow reports whether the work must leave a home's database to the punches.
	Slow func(home region.Name) bool
}

// Rest waits until the home's database is not slow and no request waits for a processor, but at most so long that a step
// which took this time has had its share. On a node with room to spare it returns at once, so background work uses
// whatever the requests leave. It reports whether it had to wait.
func (p Pacer) Rest(ctx context.Context, home region.Name, took time.Duration) (waited bool) {
	longest := min(time.Duration(float64(took)*(1/p.Share-1)), longestRest)
	ctx, cancel := context.WithTimeout(ctx, longest)
	defer cancel()

	for p.Slow(home) {
		waited = true
		if !routine.Sleep(ctx, SlowQueueing) {
			return true
		}
	}
	if p.Yield != nil && p.Yield(ctx) {
		return true
	}
	return waited
}
