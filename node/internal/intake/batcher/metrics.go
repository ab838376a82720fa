package batcher

import (
	"context"
	"slices"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

type instruments struct {
	wait     metric.Float64Histogram
	write    metric.Float64Histogram
	size     metric.Int64Histogram
	rejected metric.Int64Counter

	attrs      metric.MeasurementOption
	set        []attribute.KeyValue
	overloaded metric.MeasurementOption // made once: under overload most punches are rejected
	stop       func()                   // ends the observation
}

func newInstruments(provider metric.MeterProvider, cfg Config, b *Batcher) *instruments {
	meter := tracing.NewMeter(provider, "punchclock/batcher")
	m := &instruments{set: []attribute.KeyValue{attribute.String("home_region", cfg.Home), attribute.String("kind", cfg.Kind)}}
	m.attrs = metric.WithAttributeSet(attribute.NewSet(m.set...))
	m.wait = meter.Float64Histogram("punchclock.queue.wait.duration", "s",
		"Time that a punch waited before its batch was written.")
	m.write = meter.Float64Histogram("punchclock.batch.write.duration", "s",
		"Time to write one batch.")
	m.size = meter.Int64Histogram("punchclock.batch.size", "{punch}",
		"Punches in one batch.")
	m.rejected = meter.Int64Counter("punchclock.queue.rejected", "{punch}",
		"Punches that the queue refused, by code.")
	// Start each series at 0, because Prometheus's rate() misses the first value of a series.
	for _, code := range []punch.Code{punch.Overloaded, punch.Unavailable} {
		m.rejected.Add(context.Background(), 0, m.rejection(code))
	}
	m.observe(meter, b)
	m.overloaded = m.rejection(punch.Overloaded)
	return m
}

func (m *instruments) observe(meter tracing.Meter, b *Batcher) {
	length := meter.Int64ObservableGauge("punchclock.queue.length", "{punch}",
		"Queued punches.")
	size := meter.Int64ObservableGauge("punchclock.queue.size", "By",
		"Memory held by queued punches.")
	open := meter.Int64ObservableGauge("punchclock.batch.circuit_open", "{circuit}",
		"1 while the home's circuit breaker is open.")
	m.stop = meter.Observe(func(_ context.Context, o metric.Observer) {
		items, bytes := b.waiting()
		o.ObserveInt64(length, int64(items), m.attrs)
		o.ObserveInt64(size, int64(bytes), m.attrs)
		isOpen := int64(0)
		if b.Open() {
			isOpen = 1
		}
		o.ObserveInt64(open, isOpen, m.attrs)
	}, length, size, open)
}

func (m *instruments) reject(ctx context.Context, err error) {
	rejection := m.overloaded
	if code := punch.CodeOf(err); code != punch.Overloaded {
		rejection = m.rejection(code)
	}
	m.rejected.Add(ctx, 1, rejection)
}

func (m *instruments) rejection(code punch.Code) metric.MeasurementOption {
	return metric.WithAttributes(append(slices.Clip(m.set), attribute.String("code", string(code)))...)
}
