package node

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
)

// startSealing seals closed periods in the background, if the node has a key file.
func (n *Node) startSealing(ctx context.Context) error {
	if n.cfg.SealKeyFile == "" {
		return nil
	}
	n.sealer = sealing.New(n.cfg.SealKeyFile, sealing.Deps{
		Store: n.db, Homes: n.deliveryHomes, Owns: n.worksOn(state.Fold), Log: n.log, Meter: n.telemetry.MeterProvider, Tempo: n.tempo,
		Paused: n.backgroundPaused, Rest: n.pacer().Rest,
	})
	n.closer.goUntilClosed(ctx, "sealing", n.sealer.Run)
	return nil
}
