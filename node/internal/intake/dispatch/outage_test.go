package dispatch

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/internal/intake/batcher"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// failover is a database that accepts no writes between two moments, as while a standby is promoted.
type failover struct {
	from, until time.Time
	hangs       bool // a write waits for the end or for its deadline; otherwise it fails at once
}

func (f failover) Write(ctx context.Context, items []punch.Item) []punch.Outcome {
	time.Sleep(5 * time.Millisecond)
	away := func() bool { return time.Now().After(f.from) && time.Now().Before(f.until) }
	if away() && !f.hangs {
		time.Sleep(150 * time.Millisecond) // failures overlap, which opens the breakers
	}
	if away() && f.hangs {
		select {
		case <-ctx.Done():
		case <-time.After(time.Until(f.until)):
		}
	}
	out := make([]punch.Outcome, len(items))
	for i := range items {
		if away() {
			out[i].Err = punch.Retryable(punch.Unavailable, time.Second, "no primary", nil)
		} else {
			out[i].Receipt = items[i].Receipt(time.Now())
		}
	}
	return out
}

// homeNodes are the peers of an entry node, 40 ms away, by address.
type homeNodes map[string]*Dispatch

func (h homeNodes) RecordBatch(ctx context.Context, _, addr string, items []punch.Item) ([]punch.Outcome, time.Duration, error) {
	const oneWay = 20 * time.Millisecond
	deadline, _ := ctx.Deadline()
	ctx, cancel := context.WithDeadline(ctx, deadline.Add(-300*time.Millisecond))
	defer cancel()
	sent := make([]punch.Item, len(items))
	for i := range items {
		sent[i] = punch.Item{Ctx: ctx, Punch: items[i].Punch} // a peer does not hear that a caller has left
	}
	time.Sleep(oneWay)
	defer time.Sleep(oneWay)
	return h[addr].RecordBatch(sent), 2 * oneWay, nil
}

// mustDefaultNode makes the dispatch of a node with real batchers and a node's default settings.
func mustDefaultNode(t *testing.T, db Writer, peers homeNodes) *Dispatch {
	w := &world{cached: home("eu-west", 1)}
	if peers != nil {
		w.candidate = candidates("a", "b")
	}
	open := func(kind string, writes int, spacing time.Duration, w Writer) (Batcher, error) {
		return batcher.New(batcher.Config{
			Home: "eu-west", Kind: kind, MaxItems: 16384, MaxBytes: 32 << 20, MaxBatchItems: 512, MaxWrites: writes,
			MaxWait: 300 * time.Millisecond, MaxSpacing: spacing,
		}, batcher.Deps{Writer: w, Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()})
	}
	d, err := New(Config{MaxFutureSkew: time.Minute, CallTimeout: 5 * time.Second, Capacity: 10}, Deps{
		Directory: w, Router: w, Store: w, Peers: peers, Present: func(string) bool { return true },
		OpenLocal: func(context.Context, region.Name) (Batcher, error) {
			return open("database", 4, 500*time.Millisecond, db)
		},
		OpenRemote: func(_ region.Name, w Writer) (Batcher, error) { return open("peer", 8, 100*time.Millisecond, w) },
		Log:        slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close(context.Background()) })
	return d
}

// press records a punch as the API does, for a device that waits two seconds.
func press(d *Dispatch) bool {
	if _, full := d.Full("acme"); full {
		return false
	}
	ctx, cancel := context.WithTimeout(context.Background(), 15*time.Second)
	defer cancel()
	defer time.AfterFunc(2*time.Second, cancel).Stop()
	_, err := d.Record(ctx, aPunch())
	return err == nil
}

// TestPunchesFlowSoonAfterAFailover takes the database away for long enough to open every breaker. A forwarded punch
// passes two of them in a row, and the windows of two batchers. The outage ends at several points between two probes.
func TestPunchesFlowSoonAfterAFailover(t *testing.T) {
	const within = 1500 * time.Millisecond
	for _, hangs := range []bool{false, true} {
		for _, rate := range []int{10, 100} {
			t.Run(fmt.Sprintf("hangs %t, %d a second", hangs, rate), func(t *testing.T) {
				for length := 20 * time.Second; length < 35*time.Second; length += 6390 * time.Millisecond {
					synctest.Test(t, func(t *testing.T) {
						db := failover{from: time.Now().Add(3 * time.Second), hangs: hangs}
						db.until = db.from.Add(length)
						if held := heldBack(t, db, rate); held > within {
							t.Errorf("after an outage of %s, punches were refused or kept waiting for %s more, want %s at most", length, held, within)
						}
					})
				}
			})
		}
	}
}

// heldBack sends punches through two home nodes and an entry node. It returns the last moment, from the end of the outage,
// at which a punch was refused or a slow one was answered.
func heldBack(t *testing.T, db failover, rate int) (held time.Duration) {
	a, b := mustDefaultNode(t, db, nil), mustDefaultNode(t, db, nil)
	entry := mustDefaultNode(t, db, homeNodes{"a": a, "b": b})
	var mu sync.Mutex // guards held
	var callers sync.WaitGroup
	for time.Since(db.until) < 5*time.Second {
		for _, d := range []*Dispatch{a, b, entry} {
			callers.Go(func() {
				began := time.Now()
				if !press(d) || time.Since(began) > 300*time.Millisecond {
					mu.Lock()
					defer mu.Unlock()
					held = max(held, time.Since(db.until))
				}
			})
			time.Sleep(time.Second / time.Duration(3*rate))
		}
	}
	callers.Wait()
	return held
}
