// Package fairshare shares a node's scarce resources between companies, so that a busy company delays its own requests
// rather than those of others. It keeps no state for an idle company. It is not for punches, whose queues are in
// node/internal/overload/fair.
package fairshare

import (
	"context"
	"math"
	"sync"
)

type companyKey struct{}

// For returns a context whose work counts towards a company's share. It grants no rights.
func For(ctx context.Context, company string) context.Context {
	return context.WithValue(ctx, companyKey{}, company)
}

// Company returns the company that For has named, or "".
func Company(ctx context.Context) string {
	company, _ := ctx.Value(companyKey{}).(string)
	return company
}

// Slots is a semaphore with two FIFO queues in series. A caller first waits for a place in its company's share, and then
// for one of the slots that all companies use. So however many requests a company has, no more than its share of them are
// ahead of another company's request. Slots does not bound the number of waiters; its users must do that.
type Slots struct {
	taken chan struct{}
	share int

	mu    sync.Mutex // guards lines and their callers
	lines map[string]*line
}

type line struct {
	taken   chan struct{}
	callers int // running or waiting
}

// NewSlots returns size slots, of which one company may hold share.
func NewSlots(size, share int) *Slots {
	return &Slots{taken: make(chan struct{}, size), share: share, lines: make(map[string]*line)}
}

// NewShares returns Slots that limit each company but not the total. It is for a resource that has a queue of its own,
// such as a connection pool.
func NewShares(share int) *Slots { return NewSlots(math.MaxInt32, share) }

// Take waits for a slot for the context's company. Its only error is the context's.
func (s *Slots) Take(ctx context.Context) (release func(), err error) {
	company := Company(ctx)
	own := s.count(company, 1)
	if acquire(ctx, own) {
		if acquire(ctx, s.taken) {
			return func() {
				<-s.taken
				<-own
				s.count(company, -1)
			}, nil
		}
		<-own
	}
	s.count(company, -1)
	return nil, ctx.Err()
}

// Taken returns the number of slots in use.
func (s *Slots) Taken() int { return len(s.taken) }

// count adds to a company's callers, and returns the semaphore of its share.
func (s *Slots) count(company string, n int) chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.lines[company]
	if l == nil {
		l = &line{taken: make(chan struct{}, s.share)}
		s.lines[company] = l
	}
	if l.callers += n; l.callers == 0 {
		delete(s.lines, company)
	}
	return l.taken
}

func acquire(ctx context.Context, semaphore chan struct{}) bool {
	select {
	case semaphore <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}
