package fold

import (
	"context"
	"errors"
	"fmt"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/tracing"
)

type instruments struct {
	lag   metric.Float64Histogram
	chunk metric.Float64Histogram

	days, adjustments, failed, repaired, overflowed *tracing.Counter

	registration metric.Registration
}

func newInstruments(provider metric.MeterProvider, f *Folder) (*instruments, error) {
	meter := provider.Meter("punchclock/timesheet")
	m := &instruments{}
	var err1, err2 error
	m.lag, err1 = meter.Float64Histogram("punchclock.fold.lag.duration", metric.WithUnit("s"),
		metric.WithDescription("Time from the recording of a punch until its day is stored."))
	m.chunk, err2 = meter.Float64Histogram("punchclock.fold.write.duration", metric.WithUnit("s"),
		metric.WithDescription("Duration of a fold's transaction, including retries."))
	counter := func(target **tracing.Counter) metric.Int64ObservableCounterOption {
		counters := new(tracing.Counters)
		*target = counters.With()
		return metric.WithInt64Callback(counters.Observe)
	}
	_, err3 := meter.Int64ObservableCounter("punchclock.fold.days", metric.WithUnit("{day}"),
		metric.WithDescription("Days stored with a changed result."), counter(&m.days))
	_, err4 := meter.Int64ObservableCounter("punchclock.fold.adjustments", metric.WithUnit("{adjustment}"),
		metric.WithDescription("Adjustments for days of closed periods."), counter(&m.adjustments))
	_, err5 := meter.Int64ObservableCounter("punchclock.fold.failures", metric.WithUnit("{chunk}"),
		metric.WithDescription("Failed attempts to fold a batch of one company's days, and failed steps of the sweep."), counter(&m.failed))
	_, err6 := meter.Int64ObservableCounter("punchclock.sweep.repaired", metric.WithUnit("{day}"),
		metric.WithDescription("Days that the sweep repaired: their punches had not been folded within a minute."), counter(&m.repaired))
	_, err7 := meter.Int64ObservableCounter("punchclock.fold.queue.overflows", metric.WithUnit("{company}"),
		metric.WithDescription("Companies left to the sweep: the queue was full, or their folds failed."), counter(&m.overflowed))
	errs := []error{err1, err2, err3, err4, err5, err6, err7}
	errs = append(errs, m.observe(meter, f))
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("timesheet metrics: %w", err)
	}
	return m, nil
}

func (m *instruments) observe(meter metric.Meter, f *Folder) error {
	length, err1 := meter.Int64ObservableGauge("punchclock.fold.queue.length", metric.WithUnit("{employee}"),
		metric.WithDescription("Employees whose days wait to be folded."))
	age, err2 := meter.Float64ObservableGauge("punchclock.fold.queue.age", metric.WithUnit("s"),
		metric.WithDescription("Age of the oldest fold that is queued or being retried."))
	failing, err3 := meter.Int64ObservableGauge("punchclock.fold.failing", metric.WithUnit("{home}"),
		metric.WithDescription("Homes whose folds keep failing on this node. Its status has the cause."))
	unswept, err4 := meter.Int64ObservableGauge("punchclock.sweep.waiting", metric.WithUnit("{company}"),
		metric.WithDescription("Companies that wait for the sweep, because this node has just taken them over, a change has queued their days, or their midnight has passed."))
	refoldCompanies, err5 := meter.Int64ObservableGauge("punchclock.refold.companies", metric.WithUnit("{company}"),
		metric.WithDescription("Companies of this node with days that a new fold version has not reached yet."))
	refoldDates, err6 := meter.Int64ObservableGauge("punchclock.refold.dates", metric.WithUnit("{date}"),
		metric.WithDescription("Dates that await a refold. The state is waiting for dates of closed periods until --rollback-window has passed, and otherwise open."))
	if err := errors.Join(err1, err2, err3, err4, err5, err6); err != nil {
		return err
	}
	var err error
	m.registration, err = meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		entries, oldest := f.waiting()
		o.ObserveInt64(length, int64(entries))
		o.ObserveFloat64(age, oldest.Seconds())
		o.ObserveInt64(failing, int64(len(f.Failures())))
		o.ObserveInt64(unswept, f.unswept())
		left := f.refoldLeft()
		o.ObserveInt64(refoldCompanies, int64(left.Companies))
		o.ObserveInt64(refoldDates, int64(left.Open), metric.WithAttributes(attribute.String("state", "open")))
		o.ObserveInt64(refoldDates, int64(left.Waiting), metric.WithAttributes(attribute.String("state", "waiting")))
		return nil
	}, length, age, failing, unswept, refoldCompanies, refoldDates)
	return err
}

func (m *instruments) close() {
	_ = m.registration.Unregister() // it fails only for a registration of another meter
}
