package node

import (
	"context"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/adminapi"
	"github.com/punchclock/punchclock/node/internal/days/refold"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/tempo"
)

// refoldAge is how long a status reuses the progress of the refold. Reading it scans a row of every company, and the
// operator's screens ask for a status every few seconds.
const refoldAge = 10 * time.Second

// refoldReport caches the progress of the refold.
type refoldReport struct {
	window time.Duration // --rollback-window
	mixed  func() bool

	mu       sync.Mutex // guards the fields below
	progress refold.Progress
	readAt   time.Time
}

// refold returns what is left of the refold in all regions, or nil if nothing is.
func (r *reporter) refold(ctx context.Context) (*adminapi.Refold, error) {
	report := r.refolds
	report.mu.Lock()
	left := report.progress
	stale := r.clock().Sub(report.readAt) >= tempo.Poll(ctx, refoldAge)
	report.mu.Unlock()
	if stale {
		var err error
		if left, err = store.Of(r.db).RefoldProgress(ctx, r.regions.all()); err != nil {
			return nil, err
		}
		report.mu.Lock()
		report.progress = left
		report.readAt = r.clock()
		report.mu.Unlock()
	}
	if left.Companies == 0 {
		return nil, nil //nolint:nilnil // a status without the member says that nothing is left
	}
	shown := &adminapi.Refold{Companies: left.Companies, NotBegun: left.NotBegun, OpenDates: left.Open, WaitingDates: left.Waiting}
	if left.Waiting > 0 && !report.mixed() {
		shown.WaitsUntil = left.Mixed.Add(report.window).UTC().Truncate(time.Second)
	}
	return shown, nil
}
