package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/access/leavers"
	"github.com/punchclock/punchclock/region"
)

// backgroundStore fills a node's caches for all companies at once.
type backgroundStore interface {
	leavers.Store
	// ChangedHomes returns the total number of changes to companies. Unless that equals known, it also calls put for
	// every company that has ever been changed.
	ChangedHomes(ctx context.Context, known int64, put func(string, region.Home)) (changes int64, err error)
}
