package fold

import (
	"context"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

type instruments struct {
	lag   metric.Float64Histogram
	chunk metric.Float64Histogram

	days, adjustments, failed, repaired, overflowed *tracing.Counter

	stop func() // ends the observation
}

func newInstruments(provider metric.MeterProvider, f *Folder) *instruments {
	meter := tracing.NewMeter(provider, "punchclock/timesheet")
	m := &instruments{}
	m.lag = meter.Float64Histogram("punchclock.fold.lag.duration", "s",
		"Time from the recording of a punch until its day is stored.")
	m.chunk = meter.Float64Histogram("punchclock.fold.write.duration", "s",
		"Duration of a fold's transaction, including retries.")
	m.days = meter.Counters("punchclock.fold.days", "{day}",
		"Days stored with a changed result.").With()
	m.adjustments = meter.Counters("punchclock.fold.adjustments", "{adjustment}",
		"Adjustments for days of closed periods.").With()
	m.failed = meter.Counters("punchclock.fold.failures", "{chunk}",
		"Failed attempts to fold a batch of one company's days, and failed steps of the sweep.").With()
	m.repaired = meter.Counters("punchclock.sweep.repaired", "{day}",
		"Days that the sweep repaired: their punches had not been folded within a minute.").With()
	m.overflowed = meter.Counters("punchclock.fold.queue.overflows", "{company}",
		"Companies left to the sweep: the queue was full, or their folds failed.").With()
	m.observe(meter, f)
	return m
}

func (m *instruments) observe(meter tracing.Meter, f *Folder) {
	length := meter.Int64ObservableGauge("punchclock.fold.queue.length", "{employee}",
		"Employees whose days wait to be folded.")
	age := meter.Float64ObservableGauge("punchclock.fold.queue.age", "s",
		"Age of the oldest fold that is queued or being retried.")
	failing := meter.Int64ObservableGauge("punchclock.fold.failing", "{home}",
		"Homes whose folds keep failing on this node. Its status has the cause.")
	unswept := meter.Int64ObservableGauge("punchclock.sweep.waiting", "{company}",
		"Companies that wait for the sweep, because this node has just taken them over, a change has queued their days, or their midnight has passed.")
	refoldCompanies := meter.Int64ObservableGauge("punchclock.refold.companies", "{company}",
		"Companies of this node with days that a new fold version has not reached yet.")
	refoldDates := meter.Int64ObservableGauge("punchclock.refold.dates", "{date}",
		"Dates that await a refold. The state is waiting for dates of closed periods until the deployment's version has risen, and otherwise open.")
	m.stop = meter.Observe(func(_ context.Context, o metric.Observer) {
		entries, oldest := f.waiting()
		o.ObserveInt64(length, int64(entries))
		o.ObserveFloat64(age, oldest.Seconds())
		o.ObserveInt64(failing, int64(len(f.Failures())))
		o.ObserveInt64(unswept, f.unswept())
		left := f.refoldLeft()
		o.ObserveInt64(refoldCompanies, int64(left.Companies))
		o.ObserveInt64(refoldDates, int64(left.Open), metric.WithAttributes(attribute.String("state", "open")))
		o.ObserveInt64(refoldDates, int64(left.Waiting), metric.WithAttributes(attribute.String("state", "waiting")))
	}, length, age, failing, unswept, refoldCompanies, refoldDates)
}
