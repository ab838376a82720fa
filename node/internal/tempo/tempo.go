// Package tempo is the one setting by which tests change a node's timers. It does not choose those timers, and it leaves
// them as they are in production.
//
// A node's timers suit a server of its own. A test shares two processors with dozens of other tests, so there a healthy
// request can miss its deadline, and the test spends most of its time waiting for polls. At the tempo of tests, polls are
// more frequent and deadlines are longer, each by one factor, so that timers of one kind keep their order.
//
// The tempo travels in the context of Node.Run, because the configurations of the released packages must not gain a field
// that only tests need. Drills, benchmarks and the tests of failover keep the production timers.
package tempo

import (
	"context"
	"time"
)

// Variable names the environment variable that gives a node's process the tempo of tests. It counts only together with
// --development.
const Variable = "PUNCHCLOCK_LAB_TEST_TEMPO"

const (
	// pollDivisor turns the usual poll of five seconds into half a second. More frequent polls would cost the tests more
	// processor time than they save in waiting.
	pollDivisor = 10
	// deadlineFactor turns the default --punch-timeout into the longest one that a node accepts.
	deadlineFactor = 8
)

// Flags returns the flags that lengthen the time limits which are settings of a node.
func Flags() []string {
	return []string{
		"--punch-timeout=2m", "--shutdown-timeout=150s", "--database-connect-timeout=16s",
		// These two are not deadlines, but a busy machine would look like an overloaded node to them.
		"--overload-wait=1h", "--queue-max-wait=1h",
	}
}

type key struct{}

// ForTests returns a context with the tempo of tests.
func ForTests(ctx context.Context) context.Context {
	return context.WithValue(ctx, key{}, true)
}

func ofTests(ctx context.Context) bool {
	return ctx.Value(key{}) != nil
}

// Background returns a new root context with the tempo of ctx, and with none of its other values.
func Background(ctx context.Context) context.Context {
	if ofTests(ctx) {
		return ForTests(context.Background())
	}
	return context.Background()
}

// Poll returns the interval of a poll whose interval in production is every.
func Poll(ctx context.Context, every time.Duration) time.Duration {
	if ofTests(ctx) {
		return every / pollDivisor
	}
	return every
}

// Limit returns the time limit of work whose limit in production is limit.
func Limit(ctx context.Context, limit time.Duration) time.Duration {
	if ofTests(ctx) {
		return limit * deadlineFactor
	}
	return limit
}

// WithTimeout is context.WithTimeout with the limit that Limit returns.
func WithTimeout(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, Limit(ctx, limit))
}
