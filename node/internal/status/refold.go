package status

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
)

// refold returns what is left of the refold in all regions, or nil if nothing is.
func (r *Reporter) refold(ctx context.Context, upgrade *adminapi.Upgrade) (*adminapi.Refold, error) {
	left, err := r.refolds.get(r.Clock(), r.Tempo.Poll(scannedAge), func() (refold.Progress, error) {
		return r.DB.RefoldProgress(ctx, r.Regions.All())
	})
	if err != nil {
		return nil, err
	}
	if left.Companies == 0 {
		return nil, nil //nolint:nilnil // a status without the member says that nothing is left
	}
	shown := &adminapi.Refold{Companies: left.Companies, NotBegun: left.NotBegun, OpenDates: left.Open, WaitingDates: left.Waiting}
	if left.Waiting > 0 && upgrade != nil {
		shown.WaitsUntil = upgrade.RisesAt
	}
	return shown, nil
}
