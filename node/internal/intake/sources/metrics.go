package sources

import (
	"context"
	"errors"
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

func (m *instruments) register(meter metric.Meter, held func() int64) error {
	var reports, writes tracing.Counters
	var errs [4]error
	_, errs[0] = meter.Int64ObservableCounter("punchclock.sources.reports", metric.WithUnit("{report}"),
		metric.WithDescription("Sources' reports of how many punches they hold. A report is taken, ignored (it is unreadable or names no source) or dropped (the node has no room for it)."),
		metric.WithInt64Callback(reports.Observe))
	_, errs[1] = meter.Int64ObservableCounter("punchclock.sources.writes", metric.WithUnit("{write}"),
		metric.WithDescription("Writes of sources' reports, by outcome: written counts sources, and failed counts SQL statements."), metric.WithInt64Callback(writes.Observe))
	_, errs[2] = meter.Int64ObservableGauge("punchclock.sources.held", metric.WithUnit("{source}"),
		metric.WithDescription("Sources in the memory of this node."),
		metric.WithInt64Callback(func(_ context.Context, o metric.Int64Observer) error {
			o.Observe(held())
			return nil
		}))
	holding := attribute.Key("holding")
	_, errs[3] = meter.Int64ObservableGauge("punchclock.sources.silent", metric.WithUnit("{source}"),
		metric.WithDescription("Sources that last reported over an hour ago, by whether they hold punches, in the companies whose home is this node's region. A source that holds none is counted for a week."),
		metric.WithInt64Callback(func(_ context.Context, o metric.Int64Observer) error {
			o.Observe(m.holding.Load(), metric.WithAttributes(holding.Bool(true)))
			o.Observe(m.idle.Load(), metric.WithAttributes(holding.Bool(false)))
			return nil
		}))
	outcome := attribute.Key("outcome")
	m.taken = reports.With(outcome.String("taken"))
	m.ignored = reports.With(outcome.String("ignored"))
	m.dropped = reports.With(outcome.String("dropped"))
	m.written = writes.With(outcome.String("written"))
	m.failed = writes.With(outcome.String("failed"))
	return errors.Join(errs[:]...)
}
