package admission

import (
	"hash/maphash"
	"sync"
	"time"
)

// Repeats recognises a refused punch, by token and body, that comes again before its Retry-After. Without it, a caller
// that asks ten times as often would have ten times the chance to enter. The zero value is ready, and safe for
// concurrent use.
type Repeats struct {
	mu    sync.Mutex // guards the fields below
	seed  maphash.Seed
	began time.Time
	until time.Time // when the last Retry-After ends
	slots []repeat  // nil before the first refusal; a request replaces the older one in its slot
}

type repeat struct {
	hash  uint64
	until time.Duration // after began
	times int
}

const (
	// repeatSlots take 768 kB and hold the refusals of some seconds. A caller without manners is back in less.
	repeatSlots = 1 << 15
	// delayStep is the delay of the first early repeat. It grows with the square of their number.
	delayStep = 10 * time.Millisecond
	// longestDelay is reached by the tenth repeat. A caller in a loop then costs one refusal a second.
	longestDelay = time.Second
)

// Active reports whether a refused punch may still come too early.
func (r *Repeats) Active() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return time.Now().Before(r.until)
}

// Refused remembers a punch and its Retry-After. Without a body it only makes Repeats active, because devices share
// tokens.
func (r *Repeats) Refused(token string, body []byte, retryAfter time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	if r.slots == nil {
		r.seed, r.began, r.slots = maphash.MakeSeed(), now, make([]repeat, repeatSlots)
	}
	r.until = later(r.until, now.Add(retryAfter))
	if len(body) > 0 {
		hash := r.hash(token, body)
		r.slots[hash%repeatSlots] = repeat{hash: hash, until: now.Sub(r.began) + retryAfter}
	}
}

func (r *Repeats) hash(token string, body []byte) uint64 {
	return maphash.String(r.seed, token) + maphash.Bytes(r.seed, body)
}

// Hold delays a punch that comes too early, by a second at most. It returns the rest of its Retry-After, or 0 if the
// punch may ask the gate.
func (r *Repeats) Hold(token string, body []byte) (retryAfter time.Duration) {
	left, times := r.early(token, body)
	delay := min(left, time.Duration(times*times)*delayStep, longestDelay)
	time.Sleep(delay)
	return left - delay
}

func (r *Repeats) early(token string, body []byte) (left time.Duration, times int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	if !now.Before(r.until) {
		return 0, 0
	}
	hash := r.hash(token, body)
	slot := &r.slots[hash%repeatSlots]
	if slot.hash != hash {
		return 0, 0
	}
	slot.times = min(slot.times+1, int(longestDelay/delayStep))
	return max(0, slot.until-now.Sub(r.began)), slot.times
}
