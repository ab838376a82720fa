package dbconn

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// maxStandbyAge is the lag at which reads go to the primary instead. It is about the age of CockroachDB's follower
	// reads, so that callers see the same on both engines.
	maxStandbyAge = 5 * time.Second
	// catchUpPatience is how long a read waits for the standby: a round trip between the farthest regions.
	catchUpPatience = 300 * time.Millisecond
)

type anyServerKey struct{}

// OnAnyServer lets the statements of a context run on a standby. All others are refused there with ErrNotPrimary.
func OnAnyServer(ctx context.Context) context.Context {
	return context.WithValue(ctx, anyServerKey{}, true)
}

// Standby returns the first host of the URL if it is a standby that lags little, and nil otherwise. The standby has
// every commit that is older than age.
//
// The age comes from comparing the standby's position in the write-ahead log with the positions that the primary reported
// in the last few seconds. Unlike the time of the last replayed commit, this needs no synchronised clocks and does not
// grow while the database is idle. It overstates the lag by up to two polls.
func (gs *Gateways) Standby() (g *Gateway, age time.Duration) {
	rs := gs.roles
	g = gs.All[0]
	if rs == nil || g.Health() != Up {
		return nil, 0
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	standby := rs.last[g]
	if standby.writable || rs.silent[g] != nil {
		return nil, 0
	}
	for _, primary := range slices.Backward(rs.history) {
		if age = time.Since(primary.asked); standby.has(primary) && age <= maxStandbyAge {
			return g, age
		}
	}
	return nil, 0
}

// CatchUp reports whether a standby has every commit made before the call, and waits briefly for that. It costs one
// round trip to the primary, however many statements and rows follow.
func (gs *Gateways) CatchUp(ctx context.Context, standby *Gateway) bool {
	primary, err := readRole(ctx, gs.Pick(0).Control)
	if err != nil || !primary.writable {
		return false
	}
	for deadline := time.Now().Add(catchUpPatience); ; {
		r, err := readRole(OnAnyServer(ctx), standby.Reads)
		if err == nil && r.has(primary) {
			return true
		}
		if err != nil || time.Now().After(deadline) || !routine.Sleep(ctx, catchUpPatience/20) {
			return false
		}
	}
}
