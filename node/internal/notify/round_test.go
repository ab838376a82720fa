package notify

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/region"
)

// suspendedCompanies has 30 companies with an event, whose passes end at once.
type suspendedCompanies struct {
	Store
	passes atomic.Int64
}

func (*suspendedCompanies) SwitchMailOn(context.Context, string, time.Time, time.Time) error {
	return nil
}

func (*suspendedCompanies) OpenEvents(_ context.Context, _ string, _, now time.Time, take func(Event)) error {
	for i := range 30 {
		take(Event{Company: fmt.Sprint(i), At: now, Due: true})
	}
	return nil
}

func (s *suspendedCompanies) MailSuspended(context.Context, string, time.Time) (bool, error) {
	s.passes.Add(1)
	return true, nil
}

func TestARoundRestsAfterEachPass(t *testing.T) {
	store := new(suspendedCompanies)
	var rests atomic.Int64
	s := New(Config{}, Deps{
		Store: store, Owns: func(_, _ string) bool { return true }, Paused: func() bool { return false },
		Rest:  func(context.Context, region.Name, time.Duration) bool { return rests.Add(1) > 0 },
		Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(), Clock: time.Now,
	})
	if err := s.Round(t.Context(), "eu-west"); err != nil || store.passes.Load() != 30 || rests.Load() != 30 {
		t.Errorf("%d passes and %d rests (%v), want 30 of each", store.passes.Load(), rests.Load(), err)
	}
}
