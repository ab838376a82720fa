package store

import (
	"context"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/punch"
)

// Slots keep one company, or one home whose database is down, from using up a connection pool. A request takes a slot
// before it takes a connection. Reads and changes each have a set of slots for every home, and a company may hold only
// its share of a set. A request that gets no slot before its context ends fails with Overloaded. The cost is that a busy
// company waits even while connections are idle.

const (
	// changesPerCompany is how many of its home's concurrent changes one company may run. Changes take the company's
	// lock, so any more would only wait for it.
	changesPerCompany = 2
	// connectionsPerCompany limits the concurrent transactions of one company's requests, and separately their queries,
	// on the control and background pools. It leaves the company one connection beside those of its changes, which may be
	// waiting for the lock.
	connectionsPerCompany = changesPerCompany + 1
)

// inReadSlot runs read in one of the home's slots for reads. A company may use half of the connections for reads, and its
// home gets one more for the other companies. A home never gets the pool's last connection, because it would hold on to
// it while its database is down.
func (db *DB) inReadSlot(ctx context.Context, home string, read func() error) error {
	share := max(1, db.cfg.ReadConnections/2)
	size := max(share, min(share+1, db.cfg.ReadConnections-1))
	return inSlot(ctx, slotsOf(&db.readSlots, home, size, share), read)
}

func slotsOf(homes *sync.Map, home string, size, share int) *fairshare.Slots {
	found, ok := homes.Load(home)
	if !ok {
		found, _ = homes.LoadOrStore(home, fairshare.NewSlots(size, share))
	}
	return found.(*fairshare.Slots)
}

// inShare calls inSlot if the context belongs to a company's request. Lookups for punches and the node's own work name no
// company, and are not limited.
func inShare(ctx context.Context, shares *fairshare.Slots, do func() error) error {
	if fairshare.Company(ctx) == "" {
		return do()
	}
	return inSlot(ctx, shares, do)
}

// inSlot runs do when it is the turn of the context's company.
func inSlot(ctx context.Context, slots *fairshare.Slots, do func() error) error {
	release, err := slots.Take(ctx)
	if err != nil {
		return punch.Retryable(punch.Overloaded, time.Second, "too many requests of this company or its home region are waiting; try again", err)
	}
	defer release()
	return do()
}
