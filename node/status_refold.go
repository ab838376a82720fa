package node

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/adminapi"
	"github.com/punchclock/punchclock/node/internal/days/refold"
)

// refoldReport is what a status needs to describe the refold.
type refoldReport struct {
	window   time.Duration // --rollback-window
	mixed    func() bool
	progress scanned[refold.Progress]
}

// refold returns what is left of the refold in all regions, or nil if nothing is.
func (r *reporter) refold(ctx context.Context) (*adminapi.Refold, error) {
	report := r.refolds
	left, err := report.progress.get(ctx, r.clock(), r.tempo.Poll(scannedAge), func(ctx context.Context) (refold.Progress, error) {
		return r.db.RefoldProgress(ctx, r.regions.all())
	})
	if err != nil {
		return nil, err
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
