package dbconn

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	// keptSamples is a minute of measurements, which outlasts a burst of load.
	keptSamples = 60
	// firstSamples are taken at once from a new server, so that one late response does not make it look far away.
	firstSamples = 3
	// lostAfter is how long measurements must fail before the primary counts as lost. It tolerates one failed
	// measurement, and is far shorter than a failover.
	lostAfter = 5 * time.Second
	// outOfReach is the distance of a node that has lost the primary. It exceeds any that Measure could time.
	outOfReach = 10 * time.Second
)

// Proximity tells how close the database is to this process.
type Proximity struct {
	gateways *Gateways
	trips    roundTrips
	measured time.Time // the last success
}

// NewProximity returns a Proximity that has measured nothing yet.
func NewProximity(gs *Gateways) *Proximity { return &Proximity{gateways: gs} }

// HasStandby reports whether a local PostgreSQL standby answers the reads that may be a little old.
func (p *Proximity) HasStandby() bool {
	g, _ := p.gateways.Standby()
	return g != nil
}

// Measure times a query on PostgreSQL's primary and returns the distance to it. One goroutine calls it, once a second.
// A query, unlike a TCP handshake, passes through local proxies and poolers.
//
// A node that has lost the primary must not keep its last distance: when a partition heals, the old primary's region
// would attract punches before its nodes have connected to the new one.
func (p *Proximity) Measure(ctx context.Context) (time.Duration, error) {
	distance, err := p.sample(ctx)
	if err == nil {
		p.measured = time.Now()
	} else if time.Since(p.measured) >= lostAfter && !p.reachesPrimary(ctx) {
		return outOfReach, nil
	}
	return distance, err
}

// reachesPrimary reports whether the primary responds to a ping, which distinguishes a busy pool from a lost server.
func (p *Proximity) reachesPrimary(ctx context.Context) bool {
	if p.gateways.CheckPrimary() != nil {
		return false
	}
	_, err := p.gateways.Pick(0).Ping(ctx, PingTimeout)
	return err == nil
}

func (p *Proximity) sample(ctx context.Context) (time.Duration, error) {
	pool := p.gateways.Pick(0).Control
	ctx, cancel := context.WithTimeout(ctx, 2*PingTimeout)
	defer cancel()
	conn, err := pool.Acquire(ctx)
	if err != nil {
		return 0, err
	}
	defer conn.Release()
	for {
		var started time.Time // tells servers apart, even behind one address
		began := time.Now()
		if err := conn.QueryRow(ctx, `SELECT pg_postmaster_start_time()`, pgx.QueryExecModeExec).Scan(&started); err != nil {
			return 0, err
		}
		p.trips.add(started, time.Since(began))
		if len(p.trips.samples) >= firstSamples {
			return p.trips.distance, nil
		}
	}
}

// roundTrips estimates the distance to the server with a windowed minimum filter. Load only ever adds time, so the
// quickest recent sample is the closest to the pure network latency. A new server empties the window, so that a failover
// shows at once. The estimate ignores small changes, because each change is gossiped and may hand background work to
// other nodes.
type roundTrips struct {
	server   time.Time
	samples  []time.Duration
	distance time.Duration // at least a millisecond, after the first sample
}

func (r *roundTrips) add(server time.Time, took time.Duration) {
	if !server.Equal(r.server) {
		*r = roundTrips{server: server}
	}
	r.samples = append(r.samples[max(0, len(r.samples)+1-keptSamples):], took)
	least := max(time.Millisecond, slices.Min(r.samples).Round(time.Millisecond))
	if r.distance == 0 || (least-r.distance).Abs() > max(3*time.Millisecond, r.distance/10) {
		r.distance = least
	}
}
