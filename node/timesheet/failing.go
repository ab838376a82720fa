package timesheet

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/region"
)

// failingAfter is how long folds must keep failing before the node reports it. A transaction conflict or a lost
// connection clears up sooner than that.
const failingAfter = 10 * time.Second

// Failure says that a node cannot fold the days of a home.
type Failure struct {
	Home  region.Name
	Since time.Time
	Cause string // the latest error
}

// streak tracks a run of failed folds of one home, so that the node can report a lasting fault. The run ends when a fold
// stores a day, or when the work that failed last succeeds. Other successes prove nothing, because a fold that finds its
// days up to date succeeds even without the permission to write them.
type streak struct {
	mu          sync.Mutex // guards the fields below
	first, last time.Time  // the times of the first and the latest failure
	cause       string
	work        []touch // the work that failed last; nil while folds succeed
}

func (s *streak) fail(now time.Time, work []touch, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.work == nil {
		s.first = now
	}
	s.last = now
	s.work = slices.Clone(work)
	s.cause, _, _ = strings.Cut(err.Error(), "\n") // drops the stack trace of a panic, which is in the log
}

func (s *streak) end() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.work = nil
}

// before returns the work that failed last, unless it failed after the given time.
func (s *streak) before(t time.Time) []touch {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last.After(t) {
		return nil
	}
	return slices.Clone(s.work)
}

// judge records the result of a fold in the streak. A transaction that could not derive the days of any of its companies
// counts as a failure too.
func (w *worker) judge(touches []touch, result *folded, err error) {
	if err == nil && len(result.outcomes) == 0 {
		err = result.underived
	}
	switch {
	case err != nil:
		w.streak.fail(w.f.deps.Clock(), touches, err)
	case slices.ContainsFunc(result.outcomes, func(o Outcome) bool { return len(o.Days) > 0 }):
		w.streak.end()
	}
}

// retryFailed repeats the last failed fold once the queue has stopped retrying it. The queue leaves failed work to the
// node that owns the company, so without this a node with no new punches would never learn whether its fault has ended.
func (w *worker) retryFailed(ctx context.Context) {
	due := w.f.deps.Clock().Add(-w.f.cfg.PollEvery)
	work := w.streak.before(due)
	if work == nil || w.f.deps.Level() >= region.NoBackground {
		return
	}
	began := time.Now()
	if err := w.fold(ctx, work); err == nil && w.streak.before(due) != nil { // nothing has failed since
		w.streak.end()
	}
	w.rest(ctx, time.Since(began))
}

// Failures returns the homes whose folds keep failing on this node, for all companies or for one.
func (f *Folder) Failures() (list []Failure) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for home, w := range f.workers {
		s := &w.streak
		s.mu.Lock()
		if failure, found := w.stuck(); found {
			list = append(list, failure)
		} else if s.work != nil && s.last.Sub(s.first) >= failingAfter {
			list = append(list, Failure{Home: home, Since: s.first, Cause: s.cause})
		}
		s.mu.Unlock()
	}
	slices.SortFunc(list, func(a, b Failure) int { return cmp.Compare(a.Home, b.Home) })
	return list
}
