// Package tempo is the one setting by which tests change the timers of a node and of its pages. It does not choose those
// timers, and it leaves them as they are in production.
//
// A node's timers suit a server of its own. A test shares two processors with dozens of other tests, so there a healthy
// request can miss its deadline, and the test spends most of its time waiting for polls. At the tempo of tests, polls are
// more frequent and deadlines are longer, each by one factor, so that timers of one kind keep their order.
//
// A node hands its Tempo to each of its parts. Drills, benchmarks and the tests of failover keep the production timers.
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

// LimitsOnly is the value of Variable for longer time limits without more frequent polls, which suits a distant database.
const LimitsOnly = "limits"

// Tempo scales the timers of a part. The zero value is the tempo of production, which changes nothing.
type Tempo struct{ quickPolls, longLimits bool }

// ForTests returns the tempo of tests.
func ForTests() Tempo { return Tempo{quickPolls: true, longLimits: true} }

// Named returns the tempo that a value of Variable asks for.
func Named(value string) Tempo {
	switch value {
	case "":
		return Tempo{}
	case LimitsOnly:
		return Tempo{longLimits: true}
	}
	return ForTests()
}

// Poll returns the interval of a poll whose interval in production is every.
func (t Tempo) Poll(every time.Duration) time.Duration {
	if t.quickPolls {
		return every / pollDivisor
	}
	return every
}

// Limit returns the time limit of work whose limit in production is limit.
func (t Tempo) Limit(limit time.Duration) time.Duration {
	if t.longLimits {
		return limit * deadlineFactor
	}
	return limit
}

// WithTimeout is context.WithTimeout with the limit that Limit returns.
func (t Tempo) WithTimeout(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, t.Limit(limit))
}
