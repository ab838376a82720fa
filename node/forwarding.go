package node

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/cluster/routing/forward"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

// measureEvery is how soon a node notices that PostgreSQL's primary has moved.
const measureEvery = time.Second

func (n *Node) openPlacement(context.Context) error {
	n.proximity = n.db.Proximity()
	n.placement = routing.NewPlacement(n.self, n.cluster, &n.switches, routing.Database{AtHome: n.proximity == nil, Deployed: n.db.Deployed})
	return nil
}

// startMeasuring periodically measures the round trip to PostgreSQL's primary and publishes it by gossip. If a
// measurement fails briefly, the previous value stays published.
func (n *Node) startMeasuring(ctx context.Context) error {
	if n.proximity == nil || n.cfg.Alone {
		return nil
	}
	measure := func(ctx context.Context) {
		if distance, err := n.proximity.Measure(ctx); err == nil { // the health watcher reports failures
			n.gossip.SetDatabaseDistance(distance)
		}
	}
	measure(ctx)
	n.closer.goUntilClosed(ctx, "distance to the database", func(ctx context.Context) {
		for range routine.Ticks(ctx, measureEvery) {
			measure(ctx)
		}
	})
	meter := n.meter()
	distance := meter.Float64ObservableGauge("punchclock.database.distance", "s",
		"Round trip to PostgreSQL's primary.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		for _, m := range n.members() {
			if m.Node == n.self.Node {
				o.ObserveFloat64(distance, m.DatabaseDistance.Seconds())
			}
		}
	}, distance)
	return nil
}

func (n *Node) startForwarder(ctx context.Context) error {
	if n.cfg.Alone {
		return nil
	}
	n.forwarder = forward.New(forward.Deps{
		Placement: n.placement, Keeps: n.placement.Keeps, Directory: n.directory, Release: Version, TLS: n.certs.peerClient(n.cfg.Deployment),
		HasReplica: func() bool { return n.proximity == nil || n.proximity.HasStandby() },
		Log:        n.log, Meter: n.telemetry.MeterProvider, Tracer: n.telemetry.TracerProvider,
	})
	n.closer.goUntilClosed(ctx, "forwarder", n.forwarder.Run)
	return nil
}

// workHomes returns the homes for which this node may get background work.
func (n *Node) workHomes() []region.Name {
	if !n.placement.Works() {
		return nil
	}
	return n.regions.All()
}
