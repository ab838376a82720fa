package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/cluster/controls"
	"github.com/punchclock/punchclock/node/internal/cluster/health"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/intake/listener"
	"github.com/punchclock/punchclock/node/internal/intake/peer"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/region"
)

// observeDirectory shows how often the homes of companies are found in memory.
func observeDirectory(meter metric.Meter, directory *followedDirectory) error {
	lookups, err1 := meter.Int64ObservableCounter("punchclock.directory.lookups", metric.WithUnit("{lookup}"),
		metric.WithDescription("Lookups of companies' homes, by whether the cache had the answer (hit)."))
	known, err2 := meter.Int64ObservableGauge("punchclock.directory.companies", metric.WithUnit("{company}"),
		metric.WithDescription("Companies whose home is in the cache."))
	failures, err3 := meter.Int64ObservableCounter("punchclock.directory.failures", metric.WithUnit("{read}"),
		metric.WithDescription("Failed lookups of homes. Cached homes stay in use."))
	if err := errors.Join(err1, err2, err3); err != nil {
		return fmt.Errorf("node metrics: %w", err)
	}
	hit := metric.WithAttributes(attribute.Bool("hit", true))
	miss := metric.WithAttributes(attribute.Bool("hit", false))
	_, err := meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		stats := directory.Stats()
		o.ObserveInt64(lookups, int64(stats.Hits), hit)
		o.ObserveInt64(lookups, int64(stats.Misses), miss)
		o.ObserveInt64(failures, int64(stats.Failures))
		o.ObserveInt64(known, int64(directory.Len()))
		return nil
	}, lookups, known, failures)
	return err
}

// observeHealth shows whether the node is ready, and what it sees of the database.
func observeHealth(meter metric.Meter, monitor *health.Monitor, watcher *health.Watcher, switches *controls.Controls) error {
	ready, err1 := meter.Int64ObservableGauge("punchclock.node.ready", metric.WithUnit("{node}"),
		metric.WithDescription("1 while the node is ready, else 0."))
	clock, err2 := meter.Float64ObservableGauge("punchclock.node.clock_offset", metric.WithUnit("s"),
		metric.WithDescription("How far this node's clock is ahead of the database's."))
	read, err3 := meter.Float64ObservableGauge("punchclock.database.last_success.age", metric.WithUnit("s"),
		metric.WithDescription("Time since this node last read the operator's switches, such as evacuations, from the database. Nodes poll them every second."))
	if err := errors.Join(err1, err2, err3); err != nil {
		return fmt.Errorf("node metrics: %w", err)
	}
	_, err := meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		o.ObserveFloat64(clock, watcher.ClockOffset().Seconds())
		if at := switches.LastRead(); !at.IsZero() {
			o.ObserveFloat64(read, time.Since(at).Seconds())
		}
		if monitor.Ready() {
			o.ObserveInt64(ready, 1)
		} else {
			o.ObserveInt64(ready, 0)
		}
		return nil
	}, ready, clock, read)
	return err
}

// observeRegions reports metrics for every region of the database. It includes regions without nodes, because a missing
// time series raises no alert.
func observeRegions(
	meter metric.Meter, cluster *region.Cluster, regions *routing.Regions, isEvacuated func(region.Name) bool,
	evacuatedPercent func(region.Name) uint8,
) error {
	nodes, err1 := meter.Int64ObservableGauge("punchclock.region.nodes", metric.WithUnit("{node}"),
		metric.WithDescription("Nodes of each region of the database, by state, as this node sees them."))
	evacuated, err2 := meter.Int64ObservableGauge("punchclock.region.evacuated", metric.WithUnit("{region}"),
		metric.WithDescription("1 while the region is evacuated, else 0."))
	share, err3 := meter.Float64ObservableGauge("punchclock.region.evacuated_share", metric.WithUnit("{share}"),
		metric.WithDescription("The share of the region's traffic that a partial evacuation sends elsewhere, from 0 to 1."))
	if err := errors.Join(err1, err2, err3); err != nil {
		return fmt.Errorf("node metrics: %w", err)
	}
	_, err := meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		view := cluster.Snapshot()
		for _, name := range regions.All() {
			in := attribute.String("region", string(name))
			count := map[region.State]int64{region.Warming: 0, region.Ready: 0, region.Draining: 0}
			for _, m := range view.In(name) {
				count[m.State]++
			}
			for state, number := range count {
				o.ObserveInt64(nodes, number, metric.WithAttributes(in, attribute.String("state", state.String())))
			}
			var out int64
			if isEvacuated(name) {
				out = 1
			}
			o.ObserveInt64(evacuated, out, metric.WithAttributes(in))
			o.ObserveFloat64(share, float64(evacuatedPercent(name))/100, metric.WithAttributes(in))
		}
		return nil
	}, nodes, evacuated, share)
	return err
}

// observePeers counts the connections that this node has had to open to its peers.
func observePeers(meter metric.Meter, peers *peer.Client) error {
	_, err := meter.Int64ObservableCounter("punchclock.peer.connections.opened", metric.WithUnit("{connection}"),
		metric.WithDescription("Connections that this node opened to its peers. They are opened before any punch needs them."),
		metric.WithInt64Callback(func(_ context.Context, o metric.Int64Observer) error {
			o.Observe(int64(peers.Opened()))
			return nil
		}))
	if err != nil {
		return fmt.Errorf("node metrics: %w", err)
	}
	return nil
}

// observeAdmission shows what the gate lets in and what it refuses.
func observeAdmission(meter metric.Meter, gate *admission.Gate, levels *admission.Levels) error {
	requests, err1 := meter.Int64ObservableCounter("punchclock.admission.requests", metric.WithUnit("{request}"),
		metric.WithDescription("Requests and forwarded punches at admission control, by class and by outcome: admitted or refused."))
	limit, err2 := meter.Float64ObservableGauge("punchclock.admission.limit", metric.WithUnit("{request}/s"),
		metric.WithDescription("Requests a second that the node admits under overload; missing without overload."))
	wait, err3 := meter.Float64ObservableGauge("punchclock.admission.wait", metric.WithUnit("s"),
		metric.WithDescription("How long requests wait for a processor."))
	largest, err4 := meter.Float64ObservableGauge("punchclock.admission.largest_share", metric.WithUnit("1"),
		metric.WithDescription("The busiest company's share of live punches in the last second."))
	level, err5 := meter.Int64ObservableGauge("punchclock.admission.level", metric.WithUnit("{level}"),
		metric.WithDescription("Degradation level, by source: operator or node. The higher one applies."))
	if err := errors.Join(err1, err2, err3, err4, err5); err != nil {
		return fmt.Errorf("node metrics: %w", err)
	}
	_, err := meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		o.ObserveInt64(level, int64(levels.Manual()), metric.WithAttributes(attribute.String("source", "operator")))
		o.ObserveInt64(level, int64(levels.Own()), metric.WithAttributes(attribute.String("source", "node")))
		state := gate.State()
		for class, count := range state.Counts {
			of := attribute.String("class", admission.Class(class).String())
			o.ObserveInt64(requests, int64(count.Admitted), metric.WithAttributes(of, attribute.String("outcome", "admitted")))
			o.ObserveInt64(requests, int64(count.Refused), metric.WithAttributes(of, attribute.String("outcome", "refused")))
		}
		if state.Limit > 0 {
			o.ObserveFloat64(limit, state.Limit)
		}
		o.ObserveFloat64(wait, state.Wait)
		o.ObserveFloat64(largest, state.LargestShare)
		return nil
	}, requests, limit, wait, largest, level)
	return err
}

// observeConnections shows the connections to the public listener.
func observeConnections(meter metric.Meter, public *listener.Listener) error {
	open, err1 := meter.Int64ObservableGauge("punchclock.http.connections", metric.WithUnit("{connection}"),
		metric.WithDescription("Open connections to the public listener."))
	shed, err2 := meter.Int64ObservableCounter("punchclock.http.connections_shed", metric.WithUnit("{connection}"),
		metric.WithDescription("Connections that were refused under overload, or ended to make room for new ones."))
	if err := errors.Join(err1, err2); err != nil {
		return fmt.Errorf("node metrics: %w", err)
	}
	_, err := meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		connections, ended := public.Connections()
		o.ObserveInt64(open, int64(connections))
		o.ObserveInt64(shed, int64(ended))
		return nil
	}, open, shed)
	return err
}
