package httpapi

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/region"
)

const (
	// countsFor is how long the counts of a board are kept, at least. Pages and screens of one company share one aggregate.
	countsFor = 2 * time.Second
	// countsDegraded is that time while boards come from caches and followers only.
	countsDegraded = 30 * time.Second
	// countsPause is how many times as long as it took an aggregate stays good. A board that everybody watches then has a
	// tenth of a processor at most. Counts of 100,000 employees take some 0.3 s on PostgreSQL in the morning.
	countsPause = 10
	// countsQuick is how long an aggregate may delay a page: about as long as a person does not notice. The next request
	// reads such counts itself.
	countsQuick = 50 * time.Millisecond
	// countsLate is how long other counts are still answered while the next ones are read. Screens ask every 5 s, so only
	// the first one waits for an aggregate.
	countsLate = 10 * time.Second
	// maxCounts bounds the boards that are kept: the companies whose managers look at the same moment.
	maxCounts = 4096
)

type countKey struct {
	company, team string
	date          attendance.Date
}

// countCache keeps the counts of boards for seconds.
type countCache struct {
	mu   sync.Mutex // guards kept
	kept map[countKey]*countEntry
	// They are countsFor, countsQuick and countsLate, but in tests.
	keep, quick, late time.Duration
}

// countEntry holds the latest aggregate of a board.
type countEntry struct {
	reading chan struct{}           // full while the next aggregate is read: the other requests of the moment share it
	latest  atomic.Pointer[counted] // nil until the first one was read
}

type counted struct {
	board.Counts
	age  time.Duration // when it was read
	at   time.Time
	took time.Duration
}

// overdue returns since when the next counts should be read, negative while these are good.
func (n *counted) overdue(keep time.Duration) time.Duration {
	return time.Since(n.at) - max(keep, countsPause*n.took)
}

func (n *counted) answer() (board.Counts, time.Duration, error) {
	return n.Counts, n.age + time.Since(n.at), nil
}

func (cc *countCache) entry(key countKey) *countEntry {
	cc.mu.Lock()
	defer cc.mu.Unlock()
	if cc.kept == nil || len(cc.kept) >= maxCounts {
		cc.kept = make(map[countKey]*countEntry) // all of them are seconds old
	}
	e := cc.kept[key]
	if e == nil {
		e = &countEntry{reading: make(chan struct{}, 1)}
		cc.kept[key] = e
	}
	return e
}

// countOf returns the counts of a board, and how old they are.
func (a *API) countOf(c *call, home string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	keep := a.counts.keep
	if a.deps.Levels.Level() >= region.CachedBoards {
		keep = max(keep, countsDegraded)
	}
	e := a.counts.entry(countKey{q.Company, q.Team, q.Date})
	if n := e.latest.Load(); n != nil && !look.Fresh {
		overdue := n.overdue(keep)
		if overdue < 0 {
			return n.answer()
		}
		if n.took >= a.counts.quick && overdue < a.counts.late {
			select {
			case e.reading <- struct{}{}:
				a.recount(e, q, look)
			default: // it is under way
			}
			return n.answer()
		}
	}
	select {
	case e.reading <- struct{}{}:
	case <-c.ctx.Done():
		return board.Counts{}, 0, c.ctx.Err()
	}
	failed := false
	defer func() {
		if failed { // an attempt has half of a request's time, and a recount has twice as long
			a.recount(e, q, look)
		} else {
			<-e.reading
		}
	}()
	if n := e.latest.Load(); n != nil && !look.Fresh && n.overdue(keep) < 0 {
		return n.answer()
	}
	counts, age, err := a.count(c.ctx, e, home, q, look)
	failed = err != nil && !look.Fresh
	return counts, age, err
}

// count reads the counts of a board. The caller has filled e.reading.
func (a *API) count(ctx context.Context, e *countEntry, home string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	began := time.Now()
	counts, age, err := a.deps.Attendance.Counts(ctx, home, q, look)
	if err == nil {
		e.latest.Store(&counted{counts, age, time.Now(), time.Since(began)})
	}
	return counts, age, err
}

// recount reads the next counts of a board behind the answers, and empties e.reading. After a failure the old counts
// soon are too old, and the next request gets the error.
func (a *API) recount(e *countEntry, q board.Query, look board.Look) {
	if a.running.Err() != nil {
		<-e.reading
		return
	}
	a.recounts.Go(func() {
		defer func() { <-e.reading }()
		ctx, cancel := context.WithTimeout(a.running, countsLate) // as long as the old counts are answered
		defer cancel()
		_ = a.deps.Homes.AtHome(ctx, q.Company, func(home string) error {
			_, _, err := a.count(ctx, e, home, q, look)
			return err
		})
	})
}
