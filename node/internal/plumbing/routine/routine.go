// Package routine has what a node's goroutines share: a sleep and ticks that a context ends, and a guard against panics.
// It knows nothing of the work that it runs.
package routine

import (
	"context"
	"fmt"
	"iter"
	"runtime/debug"
	"sync"
	"time"
)

// Sleep waits for d, or until ctx ends. It reports whether ctx is still alive.
func Sleep(ctx context.Context, d time.Duration) bool {
	if d > 0 {
		timer := time.NewTimer(d)
		defer timer.Stop()
		select {
		case <-ctx.Done():
		case <-timer.C:
		}
	}
	return ctx.Err() == nil
}

// Ticks yields at each interval until ctx ends. As with time.Ticker, a loop that is too slow misses ticks.
func Ticks(ctx context.Context, every time.Duration) iter.Seq[time.Time] {
	return func(yield func(time.Time) bool) { follow(ctx, time.Tick(every), yield) }
}

// NowAndTicks yields at once, and then as Ticks does.
func NowAndTicks(ctx context.Context, every time.Duration) iter.Seq[time.Time] {
	return func(yield func(time.Time) bool) {
		tick := time.Tick(every)
		if yield(time.Now()) {
			follow(ctx, tick, yield)
		}
	}
}

func follow(ctx context.Context, tick <-chan time.Time, yield func(time.Time) bool) {
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-tick:
			if !yield(now) {
				return
			}
		}
	}
}

// PanicError is a panic that Safely has stopped. Its text includes the stack, so it belongs in a log and not in a response.
type PanicError struct {
	Cause any
	Stack string
}

func (e *PanicError) Error() string { return fmt.Sprintf("panic: %v\n%s", e.Cause, e.Stack) }

// Safely calls work, and returns its panic as a *PanicError. One company's request or rows must not end a process that also
// records everybody else's punches, least of all because the request would then be repeated at the next node.
func Safely(work func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = &PanicError{Cause: cause, Stack: string(debug.Stack())}
		}
	}()
	return work()
}

// Group starts the goroutines that work for a request. They need a guard of their own, because net/http recovers only in the
// handler's goroutine. The zero value is ready for use.
type Group struct {
	running sync.WaitGroup
	failed  sync.Once
	err     error
}

// Go calls Safely in a new goroutine.
func (g *Group) Go(work func() error) {
	g.running.Go(func() {
		if err := Safely(work); err != nil {
			g.failed.Do(func() { g.err = err })
		}
	})
}

// Wait waits for all goroutines of the group, and returns the first error or panic that any of them has had.
func (g *Group) Wait() error {
	g.running.Wait()
	return g.err
}
