package notify

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"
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

func TestARoundSlowsDownOnACrowdedNodeButEnds(t *testing.T) {
	for crowded, want := range map[bool]time.Duration{false: 0, true: 11 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			store := new(suspendedCompanies)
			s, err := New(Config{}, Deps{
				Store: store, Owns: func(_, _ string) bool { return true }, Paused: func(string) bool { return false },
				Crowded: func(string) bool { return crowded },
				Meter:   metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(), Clock: time.Now,
			})
			if err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			if err := s.Round(t.Context(), "eu-west"); err != nil || store.passes.Load() != 30 || time.Since(began) != want {
				t.Errorf("crowded %t: %d passes in %s (%v), want 30 in %s", crowded, store.passes.Load(), time.Since(began), err, want)
			}
		})
	}
}
