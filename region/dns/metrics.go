package dns

import (
	"context"

	miekg "github.com/miekg/dns"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

// The reasons for no answer.
const (
	droppedNoQuery    = "no_query"   // too short, or an answer
	droppedUnsent     = "unsent"     // the answer could not be written
	droppedPanic      = "panic"      // a query caused a panic
	droppedConnection = "connection" // too many connections
)

type metrics struct {
	queries metric.Int64Counter
	answers metric.Int64Counter
	dropped metric.Int64Counter
}

func newMetrics(meter tracing.Meter) *metrics {
	m := &metrics{}
	m.queries = meter.Int64Counter("punchclock.dns.queries", "{query}",
		"DNS queries answered, by response code and transport.")
	m.answers = meter.Int64Counter("punchclock.dns.answers", "{answer}",
		"DNS answers with addresses, by their region and the reason: good (healthy nodes), ready (a fallback to nodes that report ready, but have database failures or do not answer their peers) or last (the last known addresses, because no node is ready).")
	m.dropped = meter.Int64Counter("punchclock.dns.dropped", "{message}",
		"DNS messages and connections that got no answer, by reason.")
	// Start the two failure series at 0, because Prometheus's rate() misses the first value of a series.
	m.queries.Add(context.Background(), 0, metric.WithAttributes(
		attribute.String("rcode", miekg.RcodeToString[miekg.RcodeServerFailure]), attribute.String("transport", "udp")))
	m.answers.Add(context.Background(), 0, metric.WithAttributes(attribute.String("reason", reasonLast)))
	return m
}

func (m *metrics) query(rcode int, udp bool) {
	transport := "tcp"
	if udp {
		transport = "udp"
	}
	m.queries.Add(context.Background(), 1, metric.WithAttributes(
		attribute.String("rcode", miekg.RcodeToString[rcode]), attribute.String("transport", transport)))
}

func (m *metrics) answer(c choice) {
	m.answers.Add(context.Background(), 1, metric.WithAttributes(
		attribute.String("region", string(c.region)), attribute.String("reason", c.reason)))
}

func (m *metrics) drop(reason string) {
	m.dropped.Add(context.Background(), 1, metric.WithAttributes(attribute.String("reason", reason)))
}
