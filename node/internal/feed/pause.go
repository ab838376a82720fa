package feed

import (
	"math/rand/v2"
	"sync"
	"time"
)

// pause is the circuit breaker of one webhook. After maxFailures consecutive failures, or when the receiver sends
// Retry-After, nothing is sent to the webhook for a while, so that an outage of the receiver does not use up the attempts
// of every change. The state is kept only in memory, so a node that takes over the webhook learns of the outage from its
// own failed attempts.
type pause struct {
	mu     sync.Mutex // guards the fields below
	failed int        // consecutive failures
	until  time.Time
}

// backoff returns an exponential backoff that starts at first and is capped at last. Half of the delay is random, so that
// receivers that were down at the same time do not get all their retries at once.
func backoff(first, last time.Duration, attempts int) time.Duration {
	d := last
	if attempts < 30 {
		d = min(last, first<<max(0, attempts-1))
	}
	return d/2 + rand.N(d/2+1)
}

func (p *pause) resting(now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return now.Before(p.until)
}

func (p *pause) succeeded() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failed = 0
}

// fail counts a failure, and pauses the webhook for at least the time that the receiver has asked for with Retry-After.
func (p *pause) fail(now time.Time, asked time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failed++
	if p.failed >= maxFailures {
		asked = max(asked, backoff(firstBackoff, lastPause, p.failed-maxFailures+1))
	}
	if until := now.Add(asked); asked > 0 && until.After(p.until) {
		p.until = until
	}
}
