package node

import (
	"context"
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
	"github.com/punchclock/punchclock/tracing"
)

// observeDirectory shows how often the homes of companies are found in memory.
func observeDirectory(meter tracing.Meter, directory *followedDirectory) {
	lookups := meter.Int64ObservableCounter("punchclock.directory.lookups", "{lookup}",
		"Lookups of companies' homes, by whether the cache had the answer (hit).")
	known := meter.Int64ObservableGauge("punchclock.directory.companies", "{company}",
		"Companies whose home is in the cache.")
	failures := meter.Int64ObservableCounter("punchclock.directory.failures", "{read}",
		"Failed lookups of homes. Cached homes stay in use.")
	hit := metric.WithAttributes(attribute.Bool("hit", true))
	miss := metric.WithAttributes(attribute.Bool("hit", false))
	meter.Observe(func(_ context.Context, o metric.Observer) {
		stats := directory.Stats()
		o.ObserveInt64(lookups, int64(stats.Hits), hit)
		o.ObserveInt64(lookups, int64(stats.Misses), miss)
		o.ObserveInt64(failures, int64(stats.Failures))
		o.ObserveInt64(known, int64(directory.Len()))
	}, lookups, known, failures)
}

// observeHealth shows whether the node is ready, and what it sees of the database.
func observeHealth(meter tracing.Meter, monitor *health.Monitor, watcher *health.Watcher, switches *controls.Controls) {
	ready := meter.Int64ObservableGauge("punchclock.node.ready", "{node}",
		"1 while the node is ready, else 0.")
	clock := meter.Float64ObservableGauge("punchclock.node.clock_offset", "s",
		"How far this node's clock is ahead of the database's.")
	read := meter.Float64ObservableGauge("punchclock.database.last_success.age", "s",
		"Time since this node last read the operator's switches, such as evacuations, from the database. Nodes poll them every second.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		o.ObserveFloat64(clock, watcher.ClockOffset().Seconds())
		if at := switches.LastRead(); !at.IsZero() {
			o.ObserveFloat64(read, time.Since(at).Seconds())
		}
		if monitor.Ready() {
			o.ObserveInt64(ready, 1)
		} else {
			o.ObserveInt64(ready, 0)
		}
	}, ready, clock, read)
}

// observeRegions reports metrics for every region of the database. It includes regions without nodes, because a missing
// time series raises no alert.
func observeRegions(
	meter tracing.Meter, cluster *region.Cluster, regions *routing.Regions, isEvacuated func(region.Name) bool,
	evacuatedPercent func(region.Name) uint8,
) {
	nodes := meter.Int64ObservableGauge("punchclock.region.nodes", "{node}",
		"Nodes of each region of the database, by state, as this node sees them.")
	evacuated := meter.Int64ObservableGauge("punchclock.region.evacuated", "{region}",
		"1 while the region is evacuated, else 0.")
	share := meter.Float64ObservableGauge("punchclock.region.evacuated_share", "{share}",
		"The share of the region's traffic that a partial evacuation sends elsewhere, from 0 to 1.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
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
	}, nodes, evacuated, share)
}

// observePeers counts the connections that this node has had to open to its peers.
func observePeers(meter tracing.Meter, peers *peer.Client) {
	opened := meter.Int64ObservableCounter("punchclock.peer.connections.opened", "{connection}",
		"Connections that this node opened to its peers. They are opened before any punch needs them.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		o.ObserveInt64(opened, int64(peers.Opened()))
	}, opened)
}

// observeAdmission shows what the gate lets in and what it refuses.
func observeAdmission(meter tracing.Meter, gate *admission.Gate, levels *admission.Levels) {
	requests := meter.Int64ObservableCounter("punchclock.admission.requests", "{request}",
		"Requests and forwarded punches at admission control, by class and by outcome: admitted or refused.")
	limit := meter.Float64ObservableGauge("punchclock.admission.limit", "{request}/s",
		"Requests a second that the node admits under overload; missing without overload.")
	wait := meter.Float64ObservableGauge("punchclock.admission.wait", "s",
		"How long requests wait for a processor.")
	largest := meter.Float64ObservableGauge("punchclock.admission.largest_share", "1",
		"The busiest company's share of live punches in the last second.")
	level := meter.Int64ObservableGauge("punchclock.admission.level", "{level}",
		"Degradation level, by source: operator or node. The higher one applies.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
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
	}, requests, limit, wait, largest, level)
}

// observeConnections shows the connections to the public listener.
func observeConnections(meter tracing.Meter, public *listener.Listener) {
	open := meter.Int64ObservableGauge("punchclock.http.connections", "{connection}",
		"Open connections to the public listener.")
	shed := meter.Int64ObservableCounter("punchclock.http.connections_shed", "{connection}",
		"Connections that were refused under overload, or ended to make room for new ones.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		connections, ended := public.Connections()
		o.ObserveInt64(open, int64(connections))
		o.ObserveInt64(shed, int64(ended))
	}, open, shed)
}
