package batcher

import (
	"context"
	"log/slog"
	"testing"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/punch"
)

// observerFunc is an Observer made of a function.
type observerFunc func(items []punch.Item, outcomes []punch.Outcome)

func (f observerFunc) Written(items []punch.Item, outcomes []punch.Outcome) { f(items, outcomes) }

// TestTheObserverLearnsAfterTheReceipt holds the observer until the caller has its receipt.
func TestTheObserverLearnsAfterTheReceipt(t *testing.T) {
	answered, seen := make(chan struct{}), make(chan punch.Receipt, 1)
	b, err := New(Config{Home: "eu-west", Kind: "database", MaxItems: 10, MaxBytes: 1 << 20, MaxBatchItems: 10, MaxWrites: 1}, Deps{
		Writer: writerFunc(record), Log: slog.New(slog.DiscardHandler), Tracer: tracenoop.NewTracerProvider(), Meter: metricnoop.NewMeterProvider(),
		Observer: observerFunc(func(items []punch.Item, outcomes []punch.Outcome) {
			<-answered
			if len(items) != len(outcomes) {
				t.Errorf("%d items, %d outcomes", len(items), len(outcomes))
			}
			seen <- outcomes[0].Receipt
		}),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, b)
	p := punch.Punch{Company: "acme", Employee: "anna", ID: punch.NewID(), Kind: punch.In}
	receipt, err := b.Record(context.Background(), p) // would never return if it waited for the observer
	close(answered)
	if err != nil {
		t.Fatal(err)
	}
	if got := <-seen; got != receipt {
		t.Fatalf("the observer has %+v, the caller %+v", got, receipt)
	}
}
