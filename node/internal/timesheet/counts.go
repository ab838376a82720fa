package timesheet

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// The counts of a board are cached for some seconds, so that all pages and screens of a company share one query. A large
// company's own counts are stored and cheap to read (package tally), but its rows must still be counted for a team, a site
// or an older date, and whenever the stored counts are out of date. Concurrent requests for a board wait for one
// query. The price is that counts can be out of date, so each result comes with its age. The board's rows are not cached.

const (
	// keepDegraded is how long counts are cached, at least, while the node is degraded.
	keepDegraded = 30 * time.Second
	// Counts are cached for this multiple of their query time, so a board that everybody watches costs at most a tenth of a
	// processor. Counting 100,000 employees takes about 0.3 s on PostgreSQL in the morning.
	keepFactor = 10
	// retryTimeout limits the background query that follows a failed one.
	retryTimeout = 10 * time.Second
	// maxBoards bounds the cache. It covers the companies whose managers look at the same moment.
	maxBoards = 4096
)

// CountCacheConfig says how long counts are served.
type CountCacheConfig struct {
	// Keep is the shortest time for which counts are cached.
	Keep time.Duration
}

// DefaultCountCacheConfig returns the defaults.
func DefaultCountCacheConfig() CountCacheConfig { return CountCacheConfig{Keep: 2 * time.Second} }

// Counter runs the aggregate query at a home. The result age says how old the data that it counted is.
type Counter interface {
	Counts(ctx context.Context, home string, q board.Query, look board.Look) (c board.Counts, age time.Duration, err error)
}

// Homes runs a read at the home of a company. A background query needs to look the home up, because it outlives the
// request that knew the home.
type Homes interface {
	AtHome(ctx context.Context, company string, read func(home string) error) error
}

// CountCacheDeps are what the cache reads from.
type CountCacheDeps struct {
	Counter  Counter
	Homes    Homes
	Degraded func() bool // reports whether boards must spare the database
	// Log gets the panic of a count for which no request is waiting.
	Log *slog.Logger
}

// CountCache holds the counts of boards. It is safe for concurrent use.
type CountCache struct {
	cfg  CountCacheConfig
	deps CountCacheDeps

	mu   sync.Mutex // guards kept
	kept map[countKey]*countEntry

	running context.Context //nolint:containedctx // the lifetime of retries
	stop    context.CancelFunc
	retries routine.Group
}

// NewCountCache returns an empty cache.
func NewCountCache(cfg CountCacheConfig, deps CountCacheDeps) *CountCache {
	running, stop := context.WithCancel(context.Background())
	return &CountCache{cfg: cfg, deps: deps, running: running, stop: stop}
}

// Close ends the background queries and waits for them. No call of Counts may be running.
func (c *CountCache) Close() {
	c.stop()
	_ = c.retries.Wait() // retry says why the error is dropped
}

type countKey struct {
	company, among string
	date           attendance.Date
}

// countEntry holds the latest aggregate of a board.
type countEntry struct {
	// reading is a lock that is held while the counts are queried. Concurrent requests wait for it and then share the
	// result.
	reading chan struct{}
	latest  atomic.Pointer[counted] // nil until the first query has succeeded
}

type counted struct {
	board.Counts
	age  time.Duration // how old the data already was when the query returned
	at   time.Time
	took time.Duration
}

// usable reports whether there are counts, and they have not expired.
func (n *counted) usable(keep time.Duration) bool {
	return n != nil && time.Since(n.at) < max(keep, keepFactor*n.took)
}

func (n *counted) result() (board.Counts, time.Duration, error) {
	return n.Counts, n.age + time.Since(n.at), nil
}

func (c *CountCache) entry(key countKey) *countEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.kept == nil || len(c.kept) >= maxBoards {
		// Dropping the whole cache costs little, because entries expire within seconds anyway.
		c.kept = make(map[countKey]*countEntry)
	}
	e := c.kept[key]
	if e == nil {
		e = &countEntry{reading: make(chan struct{}, 1)}
		c.kept[key] = e
	}
	return e
}

// Counts returns the counts of a board, and how old they are. A fresh read always queries the database.
func (c *CountCache) Counts(ctx context.Context, home string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	keep := c.cfg.Keep
	if c.deps.Degraded() {
		keep = max(keep, keepDegraded)
	}
	e := c.entry(countKey{q.Company, q.Among.CacheKey(), q.Date})
	if n := e.latest.Load(); !look.Fresh && n.usable(keep) {
		return n.result()
	}
	select {
	case e.reading <- struct{}{}:
	case <-ctx.Done():
		return board.Counts{}, 0, ctx.Err()
	}
	failed := false
	defer func() {
		// The query may have run out of time, because an attempt gets only half of a request's time. So the lock is handed
		// to a background query, which has twice as long.
		if failed {
			c.retry(e, q, look)
		} else {
			<-e.reading
		}
	}()
	if n := e.latest.Load(); !look.Fresh && n.usable(keep) {
		return n.result()
	}
	counts, age, err := c.count(ctx, e, home, q, look)
	failed = err != nil && !look.Fresh
	return counts, age, err
}

// count queries the counts of a board and caches them. The caller must hold e.reading.
func (c *CountCache) count(ctx context.Context, e *countEntry, home string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	began := time.Now()
	counts, age, err := c.deps.Counter.Counts(ctx, home, q, look)
	if err == nil {
		e.latest.Store(&counted{counts, age, time.Now(), time.Since(began)})
	}
	return counts, age, err
}

// retry repeats a failed query in the background, so that a board whose count outlasts a request can still be opened. The
// caller must hold e.reading, which retry releases when it is done. An error is dropped, because the next request runs the
// query itself and gets the error.
func (c *CountCache) retry(e *countEntry, q board.Query, look board.Look) {
	if c.running.Err() != nil {
		<-e.reading
		return
	}
	c.retries.Go(func() error {
		defer func() { <-e.reading }()
		ctx, cancel := context.WithTimeout(c.running, retryTimeout)
		defer cancel()
		err := c.deps.Homes.AtHome(ctx, q.Company, func(home string) error {
			return routine.Safely(func() error {
				_, _, err := c.count(ctx, e, home, q, look)
				return err
			})
		})
		if _, panicked := errors.AsType[*routine.PanicError](err); panicked {
			c.deps.Log.ErrorContext(ctx, "panic while counting a board", "company", q.Company, "error", err)
		}
		return nil
	})
}
