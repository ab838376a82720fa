package tracing

import (
	"context"

	"go.opentelemetry.io/otel/metric"
)

// Meter creates the instruments of one part, each with a name, a unit and a description. The SDK refuses only a malformed
// name or an instrument of another meter. Both are mistakes in the source, so Meter panics on them, as regexp.MustCompile does.
type Meter struct{ meter metric.Meter }

// NewMeter returns the meter of an instrumentation scope, such as "punchclock/batcher".
func NewMeter(provider metric.MeterProvider, scope string) Meter { return Meter{provider.Meter(scope)} }

func must[T any](instrument T, err error) T {
	if err != nil {
		panic(err)
	}
	return instrument
}

// Int64Counter returns a counter to which the caller adds.
func (m Meter) Int64Counter(name, unit, description string) metric.Int64Counter {
	return must(m.meter.Int64Counter(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Counters returns a counter for events that are too frequent for Int64Counter.
func (m Meter) Counters(name, unit, description string) *Counters {
	series := new(Counters)
	counter := m.Int64ObservableCounter(name, unit, description)
	m.Observe(func(_ context.Context, o metric.Observer) { series.observe(o, counter) }, counter)
	return series
}

// Int64Histogram returns a histogram, whose buckets follow from its unit.
func (m Meter) Int64Histogram(name, unit, description string) metric.Int64Histogram {
	return must(m.meter.Int64Histogram(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Float64Histogram returns a histogram, whose buckets follow from its unit.
func (m Meter) Float64Histogram(name, unit, description string) metric.Float64Histogram {
	return must(m.meter.Float64Histogram(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Int64Gauge returns a gauge that the caller sets.
func (m Meter) Int64Gauge(name, unit, description string) metric.Int64Gauge {
	return must(m.meter.Int64Gauge(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Float64Gauge returns a gauge that the caller sets.
func (m Meter) Float64Gauge(name, unit, description string) metric.Float64Gauge {
	return must(m.meter.Float64Gauge(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// ReadGauge creates a gauge without labels, whose value is read at each collection.
func (m Meter) ReadGauge(name, unit, description string, read func() int64) {
	gauge := m.Int64ObservableGauge(name, unit, description)
	m.Observe(func(_ context.Context, o metric.Observer) { o.ObserveInt64(gauge, read()) }, gauge)
}

// Int64ObservableCounter returns a counter for Observe.
func (m Meter) Int64ObservableCounter(name, unit, description string) metric.Int64ObservableCounter {
	return must(m.meter.Int64ObservableCounter(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Int64ObservableGauge returns a gauge for Observe.
func (m Meter) Int64ObservableGauge(name, unit, description string) metric.Int64ObservableGauge {
	return must(m.meter.Int64ObservableGauge(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Float64ObservableGauge returns a gauge for Observe.
func (m Meter) Float64ObservableGauge(name, unit, description string) metric.Float64ObservableGauge {
	return must(m.meter.Float64ObservableGauge(name, metric.WithUnit(unit), metric.WithDescription(description)))
}

// Observe has report give the values of the instruments at each collection, until stop is called.
func (m Meter) Observe(report func(context.Context, metric.Observer), instruments ...metric.Observable) (stop func()) {
	registration := must(m.meter.RegisterCallback(func(ctx context.Context, o metric.Observer) error {
		report(ctx, o)
		return nil
	}, instruments...))
	return func() { _ = registration.Unregister() } // the SDK never returns an error here
}
