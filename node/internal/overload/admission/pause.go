package admission

import (
	"math"
	"math/rand/v2"
	"time"
)

const (
	// shortestPause is a second: Retry-After has no smaller unit.
	shortestPause = 1.0
	// longestPause bounds Retry-After. A caller that stays away for longer does not see that the rush is over.
	longestPause = 60.0
	// Above the refused share manyRefused the pause grows, and below fewRefused it shrinks.
	manyRefused = 0.5
	fewRefused  = 0.25
)

// pause chooses Retry-After. The node cannot count the clients that are waiting to retry, but the share of refused
// requests reflects them. The pause grows exponentially while more than half of all arrivals are refused, and shrinks
// below a quarter. This keeps the retries near the number that the node can serve, so that refusing them stays cheap.
type pause struct{ seconds float64 }

func newPause() pause { return pause{seconds: shortestPause} }

func (p *pause) follow(took, refusedShare float64, overloaded bool) {
	switch {
	case !overloaded:
		p.seconds = shortestPause
	case refusedShare > manyRefused:
		p.seconds = min(longestPause, p.seconds*math.Exp(0.25*took))
	case refusedShare < fewRefused:
		p.seconds = max(shortestPause, p.seconds*math.Exp(-0.5*took))
	}
}

// next returns the mean pause with ±50% jitter, so that clients that were refused together retry at different times. A
// device with stored punches waits twice as long as a person.
func (p *pause) next(class Class) time.Duration {
	seconds := p.seconds * (0.5 + rand.Float64())
	if class == Stored {
		seconds *= 2
	}
	return time.Duration(max(shortestPause, seconds) * float64(time.Second))
}
