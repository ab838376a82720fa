package node

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/cluster/health"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/intake/batcher"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/region"
)

// foldConnections is the number of database connections for background work. It allows two for each of three homes: one
// for the fold worker, and one for storing the contacts of sources.
const foldConnections = 6

// openTimesheet creates the folder. It runs before the batchers are created, because they report to the folder, and the
// folder is therefore closed after them. The folder's last chunk may use part of the time that is reserved for closing
// the database.
func (n *Node) openTimesheet(context.Context) (err error) {
	cfg := fold.DefaultConfig(n.self.Node, n.self.Region)
	cfg.Linger = n.tempo.Poll(cfg.Linger)
	cfg.PollEvery = n.tempo.Poll(cfg.PollEvery)
	n.folder, err = fold.New(cfg, fold.Deps{
		Store: n.db, Present: store.Present{DB: n.db}, View: n.placement.Workers, Homes: n.workHomes, Yield: n.gate.Yield, Busy: n.databaseBusy,
		Deployed: n.db.Deployed, Level: n.foldingLevel,
		Log: n.log, Meter: n.telemetry.MeterProvider, Tracer: n.telemetry.TracerProvider, Clock: n.clock,
	})
	if err == nil {
		n.closer.add("folding", reserveForDatabase/2, n.folder.Close)
	}
	return err
}

// foldingLevel implements fold.Deps.Level. The node's own level does not count here, because it outlasts an overload by
// minutes and would keep the boards behind for as long. Folding gives way to punches by itself.
//
// A node with a wrong clock folds nothing, because the time decides whether a day has ended and whether someone is absent.
func (n *Node) foldingLevel() uint8 {
	if n.monitor.Has(health.WrongClock) {
		return region.PunchesOnly
	}
	return n.levels.Manual()
}

// databaseBusy implements fold.Deps.Busy.
func (n *Node) databaseBusy(home region.Name) float64 {
	if n.slow(home) {
		return 1
	}
	return 0
}

// startFolding starts the sweep. It is a later step than openTimesheet because the node must see its peers before it can
// tell which companies are its own.
func (n *Node) startFolding(context.Context) error {
	if n.cfg.Fold {
		n.folder.Start()
	}
	return nil
}

// observer returns the Observer for the batchers that write to the database, or nil if the node does not fold.
func (n *Node) observer() batcher.Observer {
	if !n.cfg.Fold {
		return nil
	}
	return n.folder
}

// corrected returns the function to which the API reports stored corrections. It does nothing if the node does not fold.
func (n *Node) corrected() func(region.Name, string, *correction.Entry) {
	if !n.cfg.Fold {
		return func(region.Name, string, *correction.Entry) {}
	}
	return n.folder.Corrected
}
