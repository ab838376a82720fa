package node

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/batcher"
	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// foldConnections is the number of database connections for background work. It allows two for each of three homes: one
// for the fold worker, and one for storing the contacts of sources.
const foldConnections = 6

// openTimesheet creates the folder. It runs before the batchers are created, because they report to the folder, and the
// folder is therefore closed after them. The folder's last chunk may use part of the time that is reserved for closing
// the database.
func (n *Node) openTimesheet(context.Context) (err error) {
	if !n.cfg.Fold {
		return nil
	}
	n.folder, err = timesheet.New(timesheet.DefaultConfig(n.self.Node, n.self.Region), timesheet.Deps{
		Store: store.Of(n.db), View: n.placement.Workers, Homes: n.workHomes, Level: n.levels.Level, Busy: n.busy,
		Log: n.log, Meter: n.telemetry.MeterProvider, Tracer: n.telemetry.TracerProvider, Clock: n.clock,
	})
	if err == nil {
		n.closer.add("folding", reserveForDatabase/2, n.folder.Close)
	}
	return err
}

// startFolding starts the sweep. It is a later step than openTimesheet because the node must see its peers before it can
// tell which companies are its own.
func (n *Node) startFolding(context.Context) error {
	if n.folder != nil {
		n.folder.Start()
	}
	return nil
}

// observer returns the Observer for the batchers that write to the database, or nil if the node does not fold.
func (n *Node) observer() batcher.Observer {
	if n.folder == nil {
		// Returning n.folder here would wrap a nil pointer in a non-nil interface.
		return nil
	}
	return n.folder
}

// corrected returns the function to which the API reports stored corrections, or nil if the node does not fold.
func (n *Node) corrected() func(region.Name, string, *timesheet.Entry) {
	if n.folder == nil {
		return nil
	}
	return n.folder.Corrected
}

// settle returns the function that the API calls to bring days up to date, or nil if the node does not fold.
func (n *Node) settle() func(context.Context, timesheet.Settlement, time.Duration) timesheet.Settled {
	if n.folder == nil {
		return nil
	}
	return func(ctx context.Context, s timesheet.Settlement, patience time.Duration) timesheet.Settled {
		return n.folder.Settle(ctx, crdb.Present{DB: n.db}, s, patience)
	}
}

const (
	// busyGate is the value of admission.State.Busy, the share of the time in which requests wait for a processor, at
	// which the node counts as fully busy and folding is throttled most. A node with spare processors stays far below it.
	busyGate = 0.5
	// ownGate is the value of admission.State.Busy that folding alone can cause on a core that is 70% busy, although
	// requests then wait only a millisecond on average. Up to this value the node counts as lightlyBusy at most.
	// Otherwise folding would pause because of its own load, and boards would fall further and further behind.
	ownGate = 0.22
	// lightlyBusy is a result of busy that slows the sweep but still leaves folding a third of the time.
	lightlyBusy = 0.11
	// longestGateWait is the mean wait at the gate at which the processors count as fully busy. It is the default of
	// --overload-wait. Punches wait less than the mean, because they overtake reads.
	longestGateWait = 150 * time.Millisecond
	// longestQueueing is the mean time that writes wait for each other in the database at which the database counts as
	// fully slow. A punch may take 250 ms in a rush, and the slowest 1% of punches wait several times as long as the
	// mean.
	longestQueueing = 50 * time.Millisecond
	// slowDatabase is the result of busy for a fully slow database. It leaves folding 7% of the time, because a database
	// may be slow all day. A node in another region that refuses punches counts the same, because each fold also writes
	// to replicas in that region.
	slowDatabase = 0.5
)

// busy tells background work how far to back off for the punches of a home, from 0 (not at all) to 1.
//
// It returns 1 while this node, or any node of the region that writes the home's punches, refuses requests. Otherwise it
// returns the highest of three signals: how much requests wait for this node's processors, how long writes queue in the
// home's database, and whether a node in another region refuses requests. Other nodes count because they share the
// database, so an idle node must back off as well. The cost is that days lag behind the punches during a rush.
func (n *Node) busy(home region.Name) float64 {
	return busyOf(n.placement.Writer(home), n.gate.State(), n.cluster.Snapshot().Members(), n.dispatch.Queueing(home))
}

func busyOf(home region.Name, gate admission.State, members []region.Member, queueing time.Duration) float64 {
	if gate.Limit > 0 {
		return 1
	}
	processors := max(min(lightlyBusy, gate.Busy/busyGate), min(1, (gate.Busy-ownGate)/(busyGate-ownGate)))
	// A busy core has a queue most of the time, which does no harm while requests pass it quickly.
	processors = min(processors, max(lightlyBusy, gate.Wait/longestGateWait.Seconds()))
	busy := max(processors, slowDatabase*min(1, queueing.Seconds()/longestQueueing.Seconds()))
	for i := range members {
		if m := &members[i]; m.Load.Refuses {
			if m.Region == home {
				return 1
			}
			busy = max(busy, slowDatabase)
		}
	}
	return busy
}
