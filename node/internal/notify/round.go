package notify

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// searchOverlap is how far each search reaches back before the start of the previous one. It covers transactions that
	// commit late, and the no-shows that a company brings from another home before they are due.
	searchOverlap = NoShowAfter + 5*time.Minute
	// searchAllEvery is how often a search goes back the whole of MaxAge, to find older events that arrived with a
	// company's move or with a restore.
	searchAllEvery = time.Hour
	// parallelPasses is how many companies are served at once. It shortens the round just after nine o'clock, when many
	// companies have a no-show. It is small because mail servers limit the connections of one sender.
	parallelPasses = 3
)

// Event is something that has happened in a company and whose notice is not finished.
type Event struct {
	Company string
	At      time.Time
	// Due is false while the notice is leased or waiting for a retry, while the company is moving, and for a no-show who
	// may still be merely late.
	Due bool
}

// search has the cursors of a home. That of the events never advances past the oldest unfinished event,
// even if another node serves that event's company. An unfinished event is therefore found again by every search, so
// neither a retry nor a company's change of owner needs any other state.
type search struct {
	events, rosters lookback.Cursor
}

// Round finds the companies of a home that have something to send, and runs a pass for each one that this node owns. It
// ends early if the mail server is unavailable, because every company would wait for the same timeout. It is not safe for
// concurrent use.
func (s *Sender) Round(ctx context.Context, home string) error {
	if !s.resumed(ctx) {
		return ctx.Err()
	}
	companies, err := s.due(ctx, home)
	if err != nil {
		return err
	}
	var passes errgroup.Group
	var away atomic.Bool
	passes.SetLimit(parallelPasses)
	for _, company := range companies {
		passes.Go(func() error {
			if away.Load() || !s.deps.Owns(home, company) || !s.resumed(ctx) {
				return nil
			}
			began := time.Now()
			err := s.Pass(ctx, home, company)
			if errors.Is(err, ErrServer) {
				away.Store(true)
				return err
			}
			s.warn(ctx, err, "company", company)
			// The round after nine o'clock coincides with the morning peak of punches.
			s.deps.Rest(ctx, region.Name(home), time.Since(began))
			return nil
		})
	}
	return passes.Wait()
}

// resumed waits while mail is paused, and reports whether ctx is still alive.
func (s *Sender) resumed(ctx context.Context) bool {
	for ctx.Err() == nil && s.deps.Paused() {
		routine.Sleep(ctx, time.Second)
	}
	return ctx.Err() == nil
}

// due returns the companies that have a due event, and advances the home's search cursor. The company with the newest event
// comes first, so that companies whose notices keep waiting for a silent device come last.
func (s *Sender) due(ctx context.Context, home string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, 4*storeTimeout)
	defer cancel()
	now := s.deps.Clock().Truncate(time.Microsecond)
	if s.searched[home] == nil {
		first := lookback.Cursor{Overlap: searchOverlap, FullEvery: searchAllEvery}
		s.searched[home] = &search{events: first, rosters: first}
	}
	searched := s.searched[home]
	err := searched.rosters.Poll(now, func(since time.Time) error { return s.deps.Store.SwitchMailOn(ctx, home, since, now) })
	s.warn(ctx, err, "home", home) // the other companies still get their mail

	newest := make(map[string]time.Time)
	err = searched.events.Poll(now, func(since time.Time) error {
		if oldest := now.Add(-MaxAge); since.Before(oldest) {
			since = oldest
		}
		return s.deps.Store.OpenEvents(ctx, home, since, now, func(e Event) {
			searched.events.Hold(e.At)
			if e.Due && e.At.After(newest[e.Company]) {
				newest[e.Company] = e.At
			}
		})
	})
	if err != nil {
		return nil, err
	}
	return slices.SortedFunc(maps.Keys(newest), func(a, b string) int { return newest[b].Compare(newest[a]) }), nil
}
