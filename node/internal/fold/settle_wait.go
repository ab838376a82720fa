package fold

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

// Settled says how far a Settlement has come.
type Settled struct {
	// Done says that every day was checked. If it is false, the employees after After were not checked, and an empty
	// After means that nobody was.
	Done  bool
	After string
}

const (
	// maxParked bounds the settlements that continue in the background after their request has ended. parkedPerCompany
	// bounds those of one company, and allows for an export and a closing.
	maxParked        = 32
	parkedPerCompany = 2
	// parkedFor is how long the result of a settlement that resumes is kept for a retry of its request.
	parkedFor = 15 * time.Minute
	// longestSettlement is the timeout of a settlement, which an overloaded node might otherwise never finish.
	longestSettlement = 6 * time.Hour
)

// settleRun is a settlement in its own goroutine.
type settleRun struct {
	Settlement
	cancel context.CancelFunc
	after  atomic.Pointer[string]
	ended  chan struct{}
	// These may be read once ended is closed.
	err     error
	endedAt time.Time
}

// Settle brings the days of a settlement up to date, and waits for at most patience.
//
// A large company can take longer than a request may last. Its settlement is then parked: it continues in the background,
// and the next request for the same days on this node waits for it. That request then settles the days again, which finds
// little to do, because a parked settlement does not cover the changes that were made after it checked a day. Only a settlement
// that resumes takes the parked result, once, since it would never get faster. A closing pays later changes as adjustments.
func (f *Folder) Settle(ctx context.Context, s Settlement, patience time.Duration) Settled {
	waiting, stop := context.WithTimeout(ctx, patience)
	defer stop()
	if earlier := f.unpark(&s); earlier != nil {
		ended := earlier.await(waiting)
		if !ended {
			f.park(earlier)
		}
		if !ended || s.resumes() {
			return earlier.result(ended)
		}
	}
	run := f.startSettling(&s) //nolint:contextcheck // it may outlive the request
	if run == nil {
		return Settled{After: s.After}
	}
	ended := run.await(waiting)
	switch {
	case ended:
	case ctx.Err() != nil:
		run.cancel()
	default:
		f.park(run)
	}
	return run.result(ended)
}

func (s *Settlement) resumes() bool { return s.Refold || s.Resumes }

// await reports whether the run ends before ctx does.
func (r *settleRun) await(ctx context.Context) bool {
	select {
	case <-r.ended:
		return true
	case <-ctx.Done():
		return false
	}
}

func (r *settleRun) result(ended bool) Settled {
	return Settled{Done: ended && r.err == nil, After: *r.after.Load()}
}

// startSettling starts a settlement in its own goroutine. It returns nil if the node is stopping, or if its degradation
// level forbids background work.
func (f *Folder) startSettling(s *Settlement) *settleRun {
	level := f.deps.Level()
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.closed || level >= region.NoBackground {
		return nil
	}
	w := f.stateOf(s.Home)
	ctx, cancel := context.WithTimeout(f.running, longestSettlement)
	run := &settleRun{Settlement: *s, cancel: cancel, ended: make(chan struct{})}
	run.after.Store(&s.After)
	work := settling{Settlement: *s, store: f.deps.Present, clock: f.deps.Clock, step: w.paced(), reached: func(e string) { run.after.Store(&e) }}
	work.rules = f.deps.Store.RuleCache().Get(s.Company).Rules
	f.wg.Go(func() {
		defer close(run.ended)
		defer cancel()
		run.err = routine.Safely(func() error { return work.run(ctx) })
		run.endedAt = time.Now()
		if run.err != nil && ctx.Err() == nil {
			f.log.WarnContext(ctx, "days were not brought up to date for a total, an export or a closing", "company", s.Company, "error", run.err)
		}
	})
	return run
}

var errFoldingStopped = errors.New("this node has stopped folding, because of its degradation level or a wrong clock")

// paced returns the step function of one settlement. A home's settlements take turns on one connection, and each
// rests between its steps as the worker does, so that punches go first.
func (w *worker) paced() func(context.Context, func() error) error {
	var took time.Duration
	return func(ctx context.Context, do func() error) error {
		w.rest(ctx, took)
		if w.f.drains() {
			return context.Canceled
		}
		select {
		case w.settling <- struct{}{}:
			defer func() { <-w.settling }()
		case <-ctx.Done():
			return ctx.Err()
		}
		if w.f.deps.Level() >= region.PunchesOnly {
			return errFoldingStopped
		}
		began := time.Now()
		err := do()
		took = time.Since(began)
		return err
	}
}

// park keeps a run going in the background if there is room, and cancels it otherwise. The days that a cancelled run has
// already written stay written.
func (f *Folder) park(run *settleRun) {
	f.mu.Lock()
	defer f.mu.Unlock()
	own := func(r *settleRun) bool { return r.Company == run.Company }
	full := func() bool {
		others := slices.DeleteFunc(slices.Clone(f.parked), own)
		return len(f.parked) >= maxParked || len(f.parked)-len(others) >= parkedPerCompany
	}
	if full() {
		f.parked = slices.DeleteFunc(f.parked, func(r *settleRun) bool { return own(r) && r.over() })
	}
	if full() {
		run.cancel()
		return
	}
	f.parked = append(f.parked, run)
}

// unpark takes out the parked run of the same settlement, if there is one.
func (f *Folder) unpark(s *Settlement) *settleRun {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.parked = slices.DeleteFunc(f.parked, func(r *settleRun) bool {
		return r.over() && (r.err != nil || !r.resumes() || time.Since(r.endedAt) > parkedFor)
	})
	for i, r := range f.parked {
		if r.Home == s.Home && r.Company == s.Company && r.From == s.From && r.To == s.To && r.Refold == s.Refold &&
			r.Resumes == s.Resumes && r.Balances == s.Balances && r.Since == s.Since && r.After == s.After && r.Until == s.Until && slices.Equal(r.Only, s.Only) {
			f.parked = slices.Delete(f.parked, i, i+1)
			return r
		}
	}
	return nil
}

func (r *settleRun) over() bool {
	select {
	case <-r.ended:
		return true
	default:
		return false
	}
}
