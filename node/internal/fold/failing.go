package fold

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/region"
)

const (
	// failingAfter is how long all of a home's folds must keep failing before the node reports it. A transaction conflict or
	// a lost connection clears up sooner than that.
	failingAfter = 10 * time.Second
	// stuckAfter is how long a company's folds must keep failing before the node names it. The lock of a dead node ends sooner.
	stuckAfter = time.Minute
	// retriedWithin is longer than any backoff together with its attempt. A company that has not been tried for so long is no
	// longer this node's work.
	retriedWithin = 2 * (longestBackoff + chunkTimeout)
)

// Failure says that a node cannot fold the days of a home.
type Failure struct {
	Home  region.Name
	Since time.Time
	Cause string // the latest error
}

// streak is a run of failed folds.
type streak struct {
	first, last time.Time // the times of the first and the latest failure
	logged      time.Time
	cause       string
}

func (s *streak) extend(now time.Time, err error) {
	if s.first.IsZero() {
		s.first = now
		s.logged = now
	}
	s.last = now
	s.cause, _, _ = strings.Cut(err.Error(), "\n") // drops the stack trace of a panic, which is in the log
}

// age ends with the latest attempt, because another node may have done the work since.
func (s *streak) age() time.Duration { return s.last.Sub(s.first) }

// failures holds the streaks of a home and of its companies, so that the node can report a lasting fault. Failed work moves
// between the queue, the sweep and transactions, so none of those knows how long it has waited.
//
// A company's streak ends with its next fold. The home's ends when a fold stores a day, or when the work that failed last
// succeeds. Other successes prove nothing, because a fold that finds its days up to date succeeds even without the
// permission to write them.
type failures struct {
	mu        sync.Mutex // guards the fields below
	home      streak
	work      []touch // the work that failed last; nil while folds succeed
	companies map[string]streak
}

// judge records the result of a fold. A transaction that could not derive the days of any of its companies counts as a
// failure of the home too.
func (w *worker) judge(ctx context.Context, touches []touch, result *folded, err error) {
	if err != nil {
		w.failures.failHome(w.f.deps.Clock(), touches, err)
		for _, company := range blamed(touches, err) {
			w.notFolded(ctx, company, err)
		}
		return
	}
	for company, cause := range result.causes {
		w.notFolded(ctx, company, cause)
	}
	if len(result.outcomes) == 0 && result.underived != nil {
		w.failures.failHome(w.f.deps.Clock(), touches, result.underived)
	}
	w.failures.succeed(result)
}

// blamed returns the companies that a transaction's error is about. An error of several companies blames none, unless it names
// them, because apart goes on to try them separately.
func blamed(touches []touch, err error) []string {
	if len(touches) > 0 && touches[0].company == touches[len(touches)-1].company {
		return []string{touches[0].company}
	}
	if locked, ok := errors.AsType[*fairshare.LockedError](err); ok {
		return locked.Companies
	}
	return nil
}

// notFolded extends a company's streak, and logs it once a minute.
func (w *worker) notFolded(ctx context.Context, company string, err error) {
	if s, due := w.failures.failCompany(w.f.deps.Clock(), company, err); due {
		w.f.log.WarnContext(ctx, "a company's days are stuck", "company", company, "since", s.first, "error", s.cause)
	}
}

func (f *failures) failHome(now time.Time, work []touch, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.home.extend(now, err)
	f.work = slices.Clone(work)
}

func (f *failures) failCompany(now time.Time, company string, err error) (s streak, log bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if earlier := f.companies[company]; now.Sub(earlier.last) <= retriedWithin {
		s = earlier
	}
	s.extend(now, err)
	if log = now.Sub(s.logged) >= stuckAfter; log {
		s.logged = now
	}
	if f.companies == nil {
		f.companies = make(map[string]streak)
	}
	f.companies[company] = s
	return s, log
}

func (f *failures) succeed(result *folded) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, company := range result.skipped {
		delete(f.companies, company)
	}
	for i := range result.outcomes {
		delete(f.companies, result.outcomes[i].Company)
		if len(result.outcomes[i].Days) > 0 {
			f.home = streak{}
			f.work = nil
		}
	}
}

// workBefore returns the work that failed last, unless it failed after the given time.
func (f *failures) workBefore(t time.Time) []touch {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.home.last.After(t) {
		return nil
	}
	return slices.Clone(f.work)
}

// endUnlessFailedAfter ends the home's streak, unless a fold has failed after the given time.
func (f *failures) endUnlessFailedAfter(t time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.home.last.After(t) {
		f.home = streak{}
		f.work = nil
	}
}

// retryFailed repeats the last failed fold once the queue has stopped retrying it. The queue leaves failed work to the
// node that owns the company, so without this a node with no new punches would never learn whether its fault has ended.
func (w *worker) retryFailed(ctx context.Context) {
	due := w.f.deps.Clock().Add(-w.f.cfg.PollEvery)
	work := w.failures.workBefore(due)
	if work == nil || w.f.deps.Level() >= region.NoBackground {
		return
	}
	began := time.Now()
	if err := w.fold(ctx, work); err == nil {
		w.failures.endUnlessFailedAfter(due)
	}
	w.rest(ctx, time.Since(began))
}

// oldest returns the longest streak of any company, with a cause that names the company.
func (f *failures) oldest(now time.Time) (oldest streak) {
	f.mu.Lock()
	defer f.mu.Unlock()
	maps.DeleteFunc(f.companies, func(_ string, s streak) bool { return now.Sub(s.last) > retriedWithin })
	who := ""
	for company, s := range f.companies {
		if who == "" || s.age() > oldest.age() {
			who = company
			oldest = s
		}
	}
	if others := len(f.companies) - 1; others > 0 {
		who += fmt.Sprintf(" and %d more", others)
	}
	oldest.cause = "company " + who + ": " + oldest.cause
	return oldest
}

// lasting returns the streak that the node reports. A company's comes first, because its cause is more precise.
func (f *failures) lasting(now time.Time) (_ streak, found bool) {
	if company := f.oldest(now); company.age() >= stuckAfter {
		return company, true
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.home, f.home.age() >= failingAfter
}

// Failures returns the homes whose folds keep failing on this node, for all companies or for one.
func (f *Folder) Failures() (list []Failure) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for home, w := range f.workers {
		if s, found := w.failures.lasting(f.deps.Clock()); found {
			list = append(list, Failure{Home: home, Since: s.first, Cause: s.cause})
		}
	}
	slices.SortFunc(list, func(a, b Failure) int { return cmp.Compare(a.Home, b.Home) })
	return list
}
