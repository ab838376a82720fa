package routing

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// regionsMaxAge is how old the list of the database's regions may get. A region that was added or removed shows in
	// the metrics by then. Punches of a new region do not wait for it.
	regionsMaxAge = time.Minute
	// regionsRetry is the pause between two attempts to read an old list again, and the time limit of one attempt.
	regionsRetry = 5 * time.Second
	// regionsAskAgain is the minimum interval between reloads that punches for an unknown region trigger.
	regionsAskAgain = time.Second
)

// Regions caches the list of the database's regions. KeepFresh reloads the list after regionsMaxAge, and check
// reloads it early when a punch names an unknown region. While the database is unreachable, the old list stays in use.
type Regions struct {
	read func(ctx context.Context) ([]string, error)
	log  *slog.Logger

	mu     sync.Mutex // guards the fields below, and is not held while the database is read
	list   []region.Name
	readAt time.Time // when the list was read
	asked  time.Time // when an unknown region last made the node read it
}

// NewRegions returns an empty list, which Refresh fills by calling read.
func NewRegions(read func(ctx context.Context) ([]string, error), log *slog.Logger) *Regions {
	return &Regions{read: read, log: log}
}

// Check returns NotHome for a region that the database does not have. The region's companies have moved, and a new lookup
// in the directory finds their home. Before it refuses, Check reloads the list, at most once per regionsAskAgain, because
// the region may just have been added.
func (k *Regions) Check(ctx context.Context, home region.Name) error {
	k.mu.Lock()
	known := slices.Contains(k.list, home)
	due := !known && time.Since(k.asked) > regionsAskAgain
	if due {
		k.asked = time.Now() // punches that arrive during the reload use the cached list
	}
	k.mu.Unlock()
	if due {
		list, err := k.Refresh(ctx)
		if err != nil {
			return err
		}
		known = slices.Contains(list, home)
	}
	if !known {
		return punch.Errorf(punch.NotHome, "the database has no region %s", home)
	}
	return nil
}

// All returns the regions. The caller must not change the list.
func (k *Regions) All() []region.Name {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.list
}

// Refresh reads the list. It waits for the database until ctx ends.
func (k *Regions) Refresh(ctx context.Context) ([]region.Name, error) {
	labels, err := k.read(ctx)
	if err != nil {
		return nil, err
	}
	list := make([]region.Name, 0, len(labels))
	for _, label := range labels {
		list = append(list, region.Name(label))
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.list = list
	k.readAt = time.Now()
	return list, nil
}

// KeepFresh reads the list again whenever it has become old, until ctx ends.
func (k *Regions) KeepFresh(ctx context.Context) {
	for range routine.Ticks(ctx, regionsRetry) {
		k.mu.Lock()
		old := time.Since(k.readAt) >= regionsMaxAge
		k.mu.Unlock()
		if !old {
			continue
		}
		attempt, cancel := context.WithTimeout(ctx, regionsRetry)
		if _, err := k.Refresh(attempt); err != nil && ctx.Err() == nil {
			k.log.InfoContext(ctx, "the database's regions cannot be read again; the old list stays in use", "error", err)
		}
		cancel()
	}
}
