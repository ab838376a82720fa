package feed

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"go.opentelemetry.io/otel/metric"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// Change is one numbered change of a company. Document holds the whole day, correction or period as JSON, so a reader
// needs no second request.
type Change struct {
	Seq      int64
	Kind     string
	Employee string // empty for a change that concerns no single employee
	Date     string // work date as 2026-11-28, or empty
	At       time.Time
	Document string
}

// Store reads changes at a home. A read fails with NotHome if the company's home is elsewhere.
type Store interface {
	// Changes returns at most limit changes with a number above after, in order and without a gap. It may return
	// fewer to bound the size of the page, so only an empty list means that there are no more.
	Changes(ctx context.Context, home, company string, after int64, limit int) ([]Change, error)
	// LastChanges returns the highest number of each company. A company without changes is missing.
	LastChanges(ctx context.Context, home string, companies []string) (map[string]int64, error)
}

// AtHome runs a read at the home of a company, and once more if the home has changed.
type AtHome func(ctx context.Context, company string, read func(home string) error) error

// Config bounds a Feed.
type Config struct {
	// Every is the interval at which the database is polled while callers are waiting.
	Every time.Duration
	// MaxWaiters bounds the callers that wait at this node, and MaxPerCompany those of one company.
	MaxWaiters, MaxPerCompany int
}

// DefaultConfig returns the limits for a node. A poll costs one statement for each home, however many callers are
// waiting, but each waiting caller holds a connection and about 50 kB. MaxPerCompany allows for a large company, whose
// few hundred managers watch its board through several nodes.
func DefaultConfig() Config {
	return Config{Every: 500 * time.Millisecond, MaxWaiters: 2000, MaxPerCompany: 200}
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	switch {
	case c.Every <= 0:
		return fmt.Errorf("feed: Every must be more than 0, is %s", c.Every)
	case c.MaxWaiters <= 0:
		return fmt.Errorf("feed: MaxWaiters must be more than 0, is %d", c.MaxWaiters)
	case c.MaxPerCompany <= 0:
		return fmt.Errorf("feed: MaxPerCompany must be more than 0, is %d", c.MaxPerCompany)
	default:
		return nil
	}
}

// Deps are the parts that a Feed uses.
type Deps struct {
	Store  Store
	AtHome AtHome
	Log    *slog.Logger
	Meter  metric.MeterProvider
}

// Feed serves the changes of companies, and lets callers wait for new ones.
//
// All waiting callers share one goroutine, which polls the latest sequence numbers of their companies with one statement
// for each home and wakes the callers that are behind. The number of statements therefore does not grow with the number
// of callers, but a caller can learn of a change up to Config.Every late. Nothing is polled while nobody is waiting.
type Feed struct {
	cfg      Config
	deps     Deps
	failures rate.Sometimes
	stop     context.CancelFunc
	done     chan struct{}
	wake     chan struct{} // wakes the poller when a caller begins to wait

	mu      sync.Mutex // guards the fields below
	waiters map[string]map[*waiter]struct{}
	count   int
}

// waiter is a caller that has seen all changes up to after.
type waiter struct {
	after int64
	last  int64         // the latest change; set before news is closed
	news  chan struct{} // closed when there is a later change
}

// New makes a Feed. Start must follow.
func New(cfg Config, deps Deps) (*Feed, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	f := &Feed{
		cfg: cfg, deps: deps, failures: rate.Sometimes{Interval: time.Minute}, stop: func() {}, done: make(chan struct{}),
		wake: make(chan struct{}, 1), waiters: make(map[string]map[*waiter]struct{}),
	}
	close(f.done)
	tracing.NewMeter(deps.Meter, "punchclock/feed").ReadGauge("punchclock.feed.waiters", "{caller}",
		"Requests that are waiting for the next change in a feed.", func() int64 {
			f.mu.Lock()
			defer f.mu.Unlock()
			return int64(f.count)
		})
	return f, nil
}

// Start begins to poll for callers that wait.
func (f *Feed) Start(ctx context.Context) error {
	ctx, f.stop = context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	f.done = done
	go func() {
		defer close(done)
		f.run(ctx)
	}()
	return nil
}

// Close stops the poller. Callers that are still waiting are no longer woken, and return when their own context ends.
func (f *Feed) Close() {
	f.stop()
	<-f.done
}

// Changes returns at most limit changes of a company after a number, in order and without a gap. The error is Conflict
// if a restore has lost the change with that number, because the caller then holds data that the database lacks.
func (f *Feed) Changes(ctx context.Context, company string, after int64, limit int) (list []Change, err error) {
	err = f.deps.AtHome(ctx, company, func(home string) error {
		list, err = f.deps.Store.Changes(ctx, home, company, after, limit)
		return err
	})
	if err != nil || len(list) == 0 || list[0].Kind != GapKind {
		return list, err
	}
	marker, err := ParseGap(list[0].Document)
	if err != nil {
		return nil, err
	}
	if marker.IsLost(after) {
		return nil, punch.Errorf(punch.Conflict, "change %d was lost when the database was restored from a backup; "+
			"keep your record of what you have paid, and read the feed again with after=0", after)
	}
	return list, nil
}

// Wait blocks until the company has a change with a number above after, and returns the number of the latest change. If
// ctx ends first, it returns after. Its only error is Overloaded, when too many callers are waiting.
func (f *Feed) Wait(ctx context.Context, company string, after int64) (last int64, err error) {
	w := &waiter{after: after, last: after, news: make(chan struct{})}
	if !f.add(company, w) {
		return after, punch.Retryable(punch.Overloaded, 5*time.Second, "too many callers are waiting for changes; retry without the parameter wait", nil)
	}
	defer f.remove(company, w)
	select {
	case <-w.news:
		return w.last, nil
	case <-ctx.Done():
		return after, nil
	}
}

func (f *Feed) add(company string, w *waiter) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.count >= f.cfg.MaxWaiters || len(f.waiters[company]) >= f.cfg.MaxPerCompany {
		return false
	}
	if f.waiters[company] == nil {
		f.waiters[company] = make(map[*waiter]struct{})
	}
	f.waiters[company][w] = struct{}{}
	f.count++
	select {
	case f.wake <- struct{}{}:
	default: // the poller is awake
	}
	return true
}

func (f *Feed) remove(company string, w *waiter) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.waiters[company], w)
	f.count--
	if len(f.waiters[company]) == 0 {
		delete(f.waiters, company)
	}
}

// run polls while callers wait, and sleeps otherwise.
func (f *Feed) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-f.wake:
		}
		for companies := f.watched(); len(companies) > 0; companies = f.watched() {
			f.poll(ctx, companies)
			if !routine.Sleep(ctx, f.cfg.Every) {
				return
			}
		}
	}
}

func (f *Feed) watched() (companies []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for company := range f.waiters {
		companies = append(companies, company)
	}
	return companies
}

// poll asks each home once for all companies that callers wait for.
func (f *Feed) poll(ctx context.Context, companies []string) {
	byHome := make(map[string][]string)
	for _, company := range companies {
		// AtHome is used only to look up the home, which the directory answers from memory. A company whose home is not
		// known at the moment is tried again by the next poll.
		_ = f.deps.AtHome(ctx, company, func(home string) error {
			byHome[home] = append(byHome[home], company)
			return nil
		})
	}
	for home, list := range byHome {
		last, err := f.deps.Store.LastChanges(ctx, home, list)
		if err != nil {
			if ctx.Err() == nil {
				f.failures.Do(func() { f.deps.Log.WarnContext(ctx, "the feed cannot look for changes", "home", home, "error", err) })
			}
			continue
		}
		f.tell(last)
	}
}

func (f *Feed) tell(last map[string]int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for company, seq := range last {
		for w := range f.waiters[company] {
			if seq > w.after && w.last == w.after {
				w.last = seq
				close(w.news)
			}
		}
	}
}
