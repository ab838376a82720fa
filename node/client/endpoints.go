package client

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

// none is the index of the endpoint before the first attempt.
const none = -1

// maxCoolDown bounds the time for which calls skip an endpoint. An endpoint that works again is used within a minute.
const maxCoolDown = time.Minute

// endpoints are base URLs in order of preference, with the time until which calls skip each.
type endpoints struct {
	urls    []string
	regions []string // of each endpoint; empty if unknown

	mu sync.Mutex // guards the fields below
	// until is the time before which calls skip an endpoint, and failures is how often it failed in a row.
	until    []time.Time
	failures []int
}

func newEndpoints(urls []string) *endpoints {
	return &endpoints{
		urls: urls, regions: make([]string, len(urls)), until: make([]time.Time, len(urls)), failures: make([]int, len(urls)),
	}
}

// with returns a new list with the given URLs. It carries over the cool-downs of those that are also in e.
func (e *endpoints) with(urls []string, regions []Region) *endpoints {
	next := newEndpoints(urls)
	e.mu.Lock()
	defer e.mu.Unlock()
	for i, u := range urls {
		if j := slices.Index(e.urls, u); j >= 0 {
			next.until[i] = e.until[j]
			next.failures[i] = e.failures[j]
			next.regions[i] = e.regions[j]
		}
		for _, r := range regions {
			if slices.Contains(r.Endpoints, u) || slices.Contains(r.Endpoints, u+"/") {
				next.regions[i] = r.Name
			}
		}
	}
	return next
}

// pick returns the first endpoint that is not cooling down and was not just tried. A call never gives up while there is
// time, so if all are cooling down, pick returns the one whose cool-down ends first. When every node fails during a
// database failover, that favours a node that has responded over one that is lost. The endpoints in doubted, which
// responded with clock_ahead, come last.
func (e *endpoints) pick(last int, doubted []int, now time.Time) int {
	e.mu.Lock()
	defer e.mu.Unlock()
	soonest := none
	for i := range e.urls {
		if i == last || slices.Contains(doubted, i) {
			continue
		}
		if !now.Before(e.until[i]) {
			return i
		}
		if soonest == none || e.until[i].Before(e.until[soonest]) {
			soonest = i
		}
	}
	if soonest != none {
		return soonest
	}
	return (last + 1) % len(e.urls)
}

// skip lets calls skip an endpoint until a time.
func (e *endpoints) skip(i int, until time.Time) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.until[i] = until
}

// skipRegion lets calls skip all endpoints of a region that is full. If the region is unknown, it skips the endpoint.
func (e *endpoints) skipRegion(i int, until time.Time) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for j, region := range e.regions {
		if j == i || (region != "" && region == e.regions[i]) {
			e.until[j] = until
		}
	}
}

// failed starts the cool-down of an endpoint that did not respond. Each consecutive failure doubles the time. Half of the
// time is random, so that devices that lost an endpoint together do not come back together.
func (e *endpoints) failed(i int, now time.Time, coolDown time.Duration) {
	e.mu.Lock()
	defer e.mu.Unlock()
	const doublings = 8 // enough to reach maxCoolDown from any sensible cool-down
	rest := min(coolDown<<min(e.failures[i], doublings), max(maxCoolDown, coolDown))
	e.failures[i]++
	e.until[i] = now.Add(rest/2 + rand.N(rest/2+1))
}

// worked ends the cool-down of an endpoint that has responded successfully, and resets its count of failures.
func (e *endpoints) worked(i int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.until[i] = time.Time{}
	e.failures[i] = 0
}
