package node

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/upgrading"
)

// startUpgrading counts the rollback window, and corrects companies once the deployment's version has risen.
func (n *Node) startUpgrading(ctx context.Context) error {
	n.closer.goUntilClosed(ctx, "rollback window", upgrading.Counter{
		Store: n.db, Length: n.cfg.RollbackWindow, Members: n.members, Unseen: n.reporter.UnseenRegion, Log: n.log, Tempo: n.tempo,
	}.Run)
	n.closer.goUntilClosed(ctx, "one-time corrections", upgrading.Corrector{
		Store: n.db, Homes: n.deliveryHomes, Owns: n.worksOn(state.Fold), Paused: n.backgroundPaused, Rest: n.pacer().Rest,
		Log: n.log, Tempo: n.tempo,
	}.Run)
	return nil
}
