package timesheet

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/store/fairshare"
)

const (
	// stuckAfter is how long a company's folds must keep failing before the node names it. The lock of a dead node ends sooner.
	stuckAfter = time.Minute
	// retriedWithin is longer than any backoff together with its attempt. A company that has not been tried for so long is no
	// longer this node's work.
	retriedWithin = 2 * (longestBackoff + chunkTimeout)
)

// retried holds the companies whose latest fold has failed or found them locked. Their work moves between the queue, the
// sweep and transactions, so none of those knows how long it has waited.
type retried struct {
	mu        sync.Mutex // guards companies
	companies map[string]retry
}

type retry struct {
	company             string
	first, last, logged time.Time
	cause               string
}

// notFolded records the companies that a transaction's error is about, and logs each once a minute while that lasts. An error
// of several companies blames none, unless it names them, because apart goes on to try them separately.
func (w *worker) notFolded(ctx context.Context, touches []touch, err error) {
	if err == nil || len(touches) == 0 {
		return
	}
	var companies []string
	if locked, ok := errors.AsType[*fairshare.LockedError](err); ok {
		companies = locked.Companies
	}
	if first := touches[0].company; first == touches[len(touches)-1].company {
		companies = []string{first}
	}
	for _, company := range companies {
		if r, due := w.retried.fail(company, err, w.f.deps.Clock()); due {
			w.f.log.WarnContext(ctx, "a company's days are stuck", "company", company, "since", r.first, "error", r.cause)
		}
	}
}

func (all *retried) fail(company string, err error, now time.Time) (r retry, log bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	r = all.companies[company]
	if now.Sub(r.last) > retriedWithin {
		r = retry{company: company, first: now, logged: now}
	}
	r.last = now
	r.cause, _, _ = strings.Cut(err.Error(), "\n") // drops the stack trace of a panic
	if log = now.Sub(r.logged) >= stuckAfter; log {
		r.logged = now
	}
	if all.companies == nil {
		all.companies = make(map[string]retry)
	}
	all.companies[company] = r
	return r, log
}

func (all *retried) end(company string) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.companies, company)
}

// oldest returns the company that has been retried for longest, and how many companies are being retried.
func (all *retried) oldest(now time.Time) (oldest retry, companies int) {
	all.mu.Lock()
	defer all.mu.Unlock()
	maps.DeleteFunc(all.companies, func(_ string, r retry) bool { return now.Sub(r.last) > retriedWithin })
	for _, r := range all.companies {
		if oldest.company == "" || r.age() > oldest.age() {
			oldest = r
		}
	}
	return oldest, len(all.companies)
}

// age ends with the latest attempt, because another node may have done the work since.
func (r retry) age() time.Duration { return r.last.Sub(r.first) }

// stuck returns the failure of the company that has been stuck for longest, if there is one.
func (w *worker) stuck() (_ Failure, found bool) {
	r, companies := w.retried.oldest(w.f.deps.Clock())
	who := "company " + r.company
	if companies > 1 {
		who += fmt.Sprintf(" and %d more", companies-1)
	}
	return Failure{Home: w.home, Since: r.first, Cause: who + ": " + r.cause}, r.age() >= stuckAfter
}
