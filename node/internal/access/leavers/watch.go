package leavers

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// pollEvery is two thirds of freshFor, which leaves a poll the last third to finish before the lists go stale.
	pollEvery = 10 * time.Second
	// pollTimeout ends a poll whose home does not respond.
	pollTimeout = 2 * time.Minute
	// reloadEvery is how often all lists are read again, on average. A reload catches what polling misses because no row
	// has changed recently: the day on which someone returns, and a restored backup. If a list has missed its reload, it
	// is trusted only until it is trustFor old.
	reloadEvery = time.Hour
	trustFor    = 2 * reloadEvery
	// companiesPerRead bounds the number of companies in one statement.
	companiesPerRead = 5000
)

// Store reads the limits of many companies of a home at once.
type Store interface {
	Companies(ctx context.Context, home region.Name, after string, limit int) ([]string, error)
	// ChangedLimits returns the companies whose limits may have changed within a time before now.
	ChangedLimits(ctx context.Context, home region.Name, within time.Duration) ([]string, error)
	// LimitsOf leaves out the companies that are moving, or have another home.
	LimitsOf(ctx context.Context, home region.Name, companies []string) (map[string]access.Limits, error)
}

// watch keeps the lists of one home current.
type watch struct {
	guard *Guard
	store Store
	home  region.Name

	polled  atomic.Pointer[time.Time] // when the last successful poll began; never nil
	running atomic.Bool               // the goroutine that sets it owns the fields below
	changes lookback.Cursor
	reload  time.Time // when the next reload is due
	after   string    // the last company of an unfinished reload
}

// Watch loads the lists of all companies and polls each home for changes, until ctx ends. As long as the polls of a home
// succeed, its lists count as fresh, which saves a read for each company. If they fail, the lists go stale, and requests
// read them one company at a time, as they would without Watch.
func (g *Guard) Watch(ctx context.Context, store Store, homes func() []region.Name) {
	var polls sync.WaitGroup
	defer polls.Wait()
	for range routine.NowAndTicks(ctx, g.tempo.Poll(pollEvery)) {
		for _, home := range homes() {
			first := &watch{guard: g, store: store, home: home, changes: lookback.Cursor{FullEvery: lookback.Never}}
			// No list was read before the Guard was made, so that moment counts as the first poll.
			first.changes.Next(g.made)
			first.polled.Store(&g.made)
			known, _ := g.watches.LoadOrStore(home, first)
			if w := known.(*watch); w.running.CompareAndSwap(false, true) {
				polls.Go(func() {
					defer w.running.Store(false)
					_ = w.poll(ctx) // if the home is down, the requests that need it report the error
				})
			}
		}
	}
}

// poll reads the cached lists that have changed. If a full reload is due, it continues that with the time that is left.
func (w *watch) poll(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	began := time.Now()
	err := w.changes.Poll(began, func(since time.Time) error {
		changed, err := w.store.ChangedLimits(ctx, w.home, began.Sub(since))
		if err != nil {
			return err
		}
		return w.load(ctx, slices.DeleteFunc(changed, func(id string) bool {
			_, cached := w.guard.companies.GetEntryQuietly(id)
			return !cached
		}))
	})
	if err != nil {
		return err
	}
	w.polled.Store(&began)
	for began.After(w.reload) && time.Since(began) < pollEvery/2 {
		page, err := w.store.Companies(ctx, w.home, w.after, companiesPerRead)
		if err == nil {
			err = w.load(ctx, page)
		}
		switch {
		case err != nil:
			return err
		case len(page) < companiesPerRead:
			w.after = ""
			w.reload = began.Add(reloadEvery/2 + rand.N(reloadEvery))
		default:
			w.after = page[len(page)-1]
		}
	}
	return nil
}

func (w *watch) load(ctx context.Context, companies []string) error {
	for page := range slices.Chunk(companies, companiesPerRead) {
		began := time.Now()
		changes := make([]int64, len(page))
		for i, id := range page {
			changes[i] = w.guard.company(id).changes.Load()
		}
		found, err := w.store.LimitsOf(ctx, w.home, page)
		if err != nil {
			return err
		}
		for i, id := range page {
			if limits, ok := found[id]; ok {
				w.guard.keep(w.guard.company(id), newList(limits, began, changes[i]))
			} else {
				w.guard.Changed(id)
			}
		}
	}
	return nil
}

// fresh reports whether a list is known to include every change made more than freshFor ago. That holds if the list was
// read recently, or if a recent poll of its home has succeeded.
func (g *Guard) fresh(c *company, l *list) bool {
	age := time.Since(l.readAt)
	if age < freshFor || age >= trustFor || l.changes != c.changes.Load() {
		return age < freshFor
	}
	home, _ := g.home(c.id)
	w, ok := g.watches.Load(home.Region)
	return ok && time.Since(*w.(*watch).polled.Load()) < freshFor
}
