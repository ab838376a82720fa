package gossip

import (
	"context"
	"slices"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// The kinds of refused data.
const (
	refusedMeta     = "metadata"
	refusedMessage  = "message"
	refusedContent  = "unknown_content" // of a newer release
	refusedPushPull = "push_pull"
)

// The kinds of messages that a full queue drops.
const (
	droppedLoad   = "load"
	droppedSwitch = "switch"
	droppedKeys   = "keys"
)

// The outcomes of an attempt to join.
const (
	joinOK     = "ok"
	joinFailed = "failed"
)

// The outcomes of a reading of the keys. A reading without a change is not counted.
const (
	keysChanged = "changed"
	keysFailed  = "failed" // the present keys stay in use
)

type metrics struct {
	meter     tracing.Meter
	reloads   metric.Int64Counter
	mismatch  metric.Int64ObservableGauge
	dropped   metric.Int64Counter
	joins     metric.Int64Counter
	refused   metric.Int64Counter
	members   metric.Int64ObservableGauge
	awareness metric.Int64ObservableGauge
}

func newMetrics(meter tracing.Meter) *metrics {
	m := &metrics{meter: meter}
	m.dropped = meter.Int64Counter("punchclock.gossip.dropped", "{message}",
		"Messages dropped by a full queue, by kind.")
	m.joins = meter.Int64Counter("punchclock.gossip.joins", "{attempt}",
		"Attempts to join another node, by outcome.")
	m.refused = meter.Int64Counter("punchclock.gossip.refused", "{message}",
		"Invalid or unknown messages received, by kind.")
	m.members = meter.Int64ObservableGauge("punchclock.gossip.members", "{node}",
		"Nodes that this node sees, itself included, by region and state.")
	m.awareness = meter.Int64ObservableGauge("punchclock.gossip.awareness", "{score}",
		"memberlist's local health score: 0 is healthy, a higher score slows probes.")
	m.reloads = meter.Int64Counter("punchclock.gossip.keys.reloads", "{reading}",
		"Keyring reloads that changed the keys or failed, by outcome.")
	m.mismatch = meter.Int64ObservableGauge("punchclock.gossip.keys.mismatch", "{node}",
		"Nodes whose gossip keys are unknown or differ from this node's.")
	// Every series starts at 0, or an alert on the increase would miss the first failure.
	start := func(counter metric.Int64Counter, label string, values ...string) {
		for _, v := range values {
			counter.Add(context.Background(), 0, metric.WithAttributes(attribute.String(label, v)))
		}
	}
	start(m.joins, "outcome", joinOK, joinFailed)
	start(m.reloads, "outcome", keysChanged, keysFailed)
	start(m.refused, "kind", refusedMeta, refusedMessage, refusedContent, refusedPushPull)
	start(m.dropped, "kind", droppedLoad, droppedSwitch, droppedKeys)
	return m
}

func (m *metrics) keysReloaded(outcome string) {
	m.reloads.Add(context.Background(), 1, metric.WithAttributes(attribute.String("outcome", outcome)))
}

// drop returns the function that counts dropped messages of one kind.
func (m *metrics) drop(kind string) func(n int) {
	return func(n int) {
		m.dropped.Add(context.Background(), int64(n), metric.WithAttributes(attribute.String("kind", kind)))
	}
}

func (m *metrics) join(err error) {
	outcome := joinOK
	if err != nil {
		outcome = joinFailed
	}
	m.joins.Add(context.Background(), 1, metric.WithAttributes(attribute.String("outcome", outcome)))
}

func (m *metrics) refuse(kind string) {
	m.refused.Add(context.Background(), 1, metric.WithAttributes(attribute.String("kind", kind)))
}

// observe registers the gauges.
func (m *metrics) observe(cluster *region.Cluster, awareness func() int, keyrings func() []Keyring) (stop func()) {
	type group struct {
		region region.Name
		state  region.State
	}
	return m.meter.Observe(func(_ context.Context, o metric.Observer) {
		count := make(map[group]int64)
		for _, member := range cluster.Snapshot().Members() {
			count[group{member.Region, member.State}]++
		}
		for g, n := range count {
			o.ObserveInt64(m.members, n, metric.WithAttributes(
				attribute.String("region", string(g.region)), attribute.String("state", g.state.String())))
		}
		o.ObserveInt64(m.awareness, int64(awareness()))
		o.ObserveInt64(m.mismatch, mismatches(keyrings()))
	}, m.members, m.awareness, m.mismatch)
}

// mismatches counts the keyrings that differ from the first one, which is this node's.
func mismatches(rings []Keyring) (n int64) {
	for _, r := range rings {
		if !r.Known || !sameRing(r.Keys, rings[0].Keys) {
			n++
		}
	}
	return n
}

// sameRing compares two keyrings. The order of keys that only receive does not matter.
func sameRing(a, b []Fingerprint) bool {
	if len(a) != len(b) || len(a) == 0 {
		return len(a) == len(b)
	}
	return a[0] == b[0] && !slices.ContainsFunc(a, func(f Fingerprint) bool { return !slices.Contains(b, f) })
}
