package status

import (
	"context"
	"slices"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// upgrade returns what is left of an upgrade, or nil if nothing is.
func (r *Reporter) upgrade(ctx context.Context) (*adminapi.Upgrade, error) {
	shown := &adminapi.Upgrade{Version: int(r.DB.Deployed()), Newest: int(upgrade.Newest)}
	if !r.DB.Deployed().Raised() {
		s, err := r.DB.UpgradeState(ctx)
		if err != nil {
			return nil, err
		}
		shown.Summary = "a rollback to " + upgrade.PreviousRelease + " is possible; " + s.Window.Describe(s.Now)
		shown.Held = s.Window.Held
		if s.Window.Current(s.Now) && !s.Window.Held {
			shown.RisesAt = s.Window.End()
		}
		return shown, nil
	}
	members := r.Cluster.Snapshot().Members()
	if i := slices.IndexFunc(members, routing.IsOlder); i >= 0 {
		shown.Summary = "the node " + members[i].Node + " runs an older release, which takes punches but cannot show or calculate hours: upgrade it"
		return shown, nil
	}
	left, err := r.uncorrected.get(r.Clock(), r.Tempo.Poll(scannedAge), func() (int, error) { return r.DB.CountUncorrected(ctx) })
	if err != nil || left == 0 {
		return nil, err
	}
	shown.Uncorrected = left
	shown.Summary = upgrade.DescribeCorrections(left)
	return shown, nil
}
