package canary

import (
	"context"
	"errors"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

// The outcomes of a check.
const (
	recorded = "recorded" // and read back
	failed   = "failed"
	missing  = "missing" // ErrMissing
)

type metrics struct {
	punches  metric.Int64Counter
	duration metric.Float64Histogram
	working  metric.Int64Gauge
	last     metric.Float64Gauge
}

func newMetrics(provider metric.MeterProvider, paths []path) *metrics {
	meter := tracing.NewMeter(provider, "punchclock/canary")
	m := &metrics{}
	m.punches = meter.Int64Counter("punchclock.canary.punches", "{punch}",
		"Punches of `punchclock canary`, by entry, home region and outcome: recorded, failed, or missing after a receipt.")
	m.duration = meter.Float64Histogram("punchclock.canary.punch.duration", "s",
		"Time from when the canary sends a punch until it gets the receipt or gives up, including connecting and retries.")
	m.working = meter.Int64Gauge("punchclock.canary.working", "{path}",
		"1 if the last punch through the entry to the home was recorded and read back, else 0.")
	m.last = meter.Float64Gauge("punchclock.canary.last_check", "s",
		"When the last check ended, in Unix time.")
	for _, p := range paths {
		// Start each series at 0, because Prometheus's rate() misses the first value of a series.
		for _, outcome := range []string{recorded, failed, missing} {
			m.punches.Add(context.Background(), 0, labels(p.entry, p.home), metric.WithAttributes(attribute.String("outcome", outcome)))
		}
	}
	return m
}

func labels(entry, home string) metric.MeasurementOption {
	return metric.WithAttributes(attribute.String("entry", entry), attribute.String("home_region", home))
}

func (m *metrics) count(r Result) {
	ctx := context.Background()
	in := labels(r.Entry, r.Home)
	outcome := recorded
	working := int64(1)
	if r.Err != nil {
		outcome = failed
		working = 0
	}
	if errors.Is(r.Err, ErrMissing) {
		outcome = missing
	}
	m.punches.Add(ctx, 1, in, metric.WithAttributes(attribute.String("outcome", outcome)))
	m.duration.Record(ctx, r.Took.Seconds(), in)
	m.working.Record(ctx, working, in)
	m.last.Record(ctx, float64(time.Now().UnixMilli())/1000, in)
}
