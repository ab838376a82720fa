package sources

import (
	"context"
	"sync/atomic"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

type instruments struct {
	taken, ignored, dropped *tracing.Counter
	written, failed         *tracing.Counter
	holding, idle           atomic.Int64
}

func (m *instruments) register(meter tracing.Meter, held func() int64) {
	reports := meter.Counters("punchclock.sources.reports", "{report}",
		"Sources' reports of how many punches they hold. A report is taken, ignored (it is unreadable or names no source) or dropped (the node has no room for it).")
	writes := meter.Counters("punchclock.sources.writes", "{write}",
		"Writes of sources' reports, by outcome: written counts sources, and failed counts SQL statements.")
	meter.ReadGauge("punchclock.sources.held", "{source}",
		"Sources in the memory of this node.", held)
	holding := attribute.Key("holding")
	silent := meter.Int64ObservableGauge("punchclock.sources.silent", "{source}",
		"Sources that last reported over an hour ago, by whether they hold punches, in the companies whose home is this node's region. A source that holds none is counted for a week.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		o.ObserveInt64(silent, m.holding.Load(), metric.WithAttributes(holding.Bool(true)))
		o.ObserveInt64(silent, m.idle.Load(), metric.WithAttributes(holding.Bool(false)))
	}, silent)
	outcome := attribute.Key("outcome")
	m.taken = reports.With(outcome.String("taken"))
	m.ignored = reports.With(outcome.String("ignored"))
	m.dropped = reports.With(outcome.String("dropped"))
	m.written = writes.With(outcome.String("written"))
	m.failed = writes.With(outcome.String("failed"))
}
