package batcher

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/punch"
)

func items(ctx context.Context, n int) []punch.Item {
	list := make([]punch.Item, n)
	for i := range list {
		list[i] = punch.Item{Ctx: ctx, Punch: aPunch(fmt.Sprint("e", i))}
	}
	return list
}

// TestAForwardedBatchIsOneWrite counts the writes of an idle batcher for items that arrive together. A batch that a node
// forwarded must stay one statement at its home.
func TestAForwardedBatchIsOneWrite(t *testing.T) {
	for range 50 { // the scheduler decides when the first writer looks
		var mu sync.Mutex
		var sizes []int
		b := mustBatcher(t, Config{MaxBatchItems: 512, MaxWrites: 8}, writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
			mu.Lock()
			defer mu.Unlock()
			sizes = append(sizes, len(items))
			return record(ctx, items)
		}))
		for i, o := range b.RecordBatch(items(t.Context(), 512)) {
			if o.Err != nil {
				t.Errorf("item %d: %v", i, o.Err)
			}
		}
		mustClose(t, b)
		if fmt.Sprint(sizes) != "[512]" {
			t.Fatalf("512 items that arrived together were written as %v", sizes)
		}
	}
}

// TestMoreThanOneBatchUsesEveryWriter hands over three batches at once. They must be in flight together.
func TestMoreThanOneBatchUsesEveryWriter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		var sizes []int
		b := mustBatcher(t, Config{MaxBatchItems: 10, MaxWrites: 4}, writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
			mu.Lock()
			sizes = append(sizes, len(items))
			mu.Unlock()
			time.Sleep(time.Second)
			return record(ctx, items)
		}))
		start := time.Now()
		b.RecordBatch(items(t.Context(), 25))
		slices.Sort(sizes)
		if took := time.Since(start); fmt.Sprint(sizes) != "[5 10 10]" || took != time.Second {
			t.Errorf("25 items were written as %v in %s, want three writes at once", sizes, took)
		}
		mustClose(t, b)
	})
}

// TestAPanicOfTheWriterFailsItsBatchAlone holds that the process survives, that the callers are told to retry, and that
// the next batch is written.
func TestAPanicOfTheWriterFailsItsBatchAlone(t *testing.T) {
	for name, broken := range map[string]writerFunc{
		"a panic": func(context.Context, []punch.Item) []punch.Outcome { panic("a bug") },
		"an outcome too few": func(_ context.Context, items []punch.Item) []punch.Outcome {
			return make([]punch.Outcome, len(items)-1)
		},
		"one outcome too many": func(_ context.Context, items []punch.Item) []punch.Outcome {
			return make([]punch.Outcome, len(items)+1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			var log strings.Builder
			works := false
			b, err := New(Config{Home: "eu-west", Kind: "database", MaxItems: 10, MaxBytes: 1 << 20, MaxBatchItems: 10, MaxWrites: 1}, Deps{
				Writer: writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
					if works {
						return record(ctx, items)
					}
					return broken(ctx, items)
				}),
				Log: slog.New(slog.NewTextHandler(&log, nil)), Tracer: tracenoop.NewTracerProvider(), Meter: metricnoop.NewMeterProvider(),
			})
			if err != nil {
				t.Fatal(err)
			}
			for i, o := range b.RecordBatch(items(t.Context(), 3)) {
				if e := punch.AsError(o.Err); o.Err == nil || e.Code != punch.Unavailable || e.RetryAfter <= 0 {
					t.Errorf("item %d: %v, want Unavailable", i, o.Err)
				}
			}
			works = true
			if _, err := b.Record(t.Context(), aPunch("next")); err != nil {
				t.Errorf("the next punch: %v", err)
			}
			mustClose(t, b)
			if got := log.String(); strings.Count(got, "panic") == 0 || (!strings.Contains(got, "writer_test.go") && name == "a panic") {
				t.Errorf("the log does not show the panic and its stack: %s", got)
			}
		})
	}
}

func TestConfigNamesTheField(t *testing.T) {
	good := Config{Home: "eu-west", Kind: "database", MaxItems: 1, MaxBytes: 1, MaxBatchItems: 1, MaxWrites: 1}
	if err := good.Validate(); err != nil {
		t.Fatal(err)
	}
	for field, spoil := range map[string]func(*Config){
		"Home": func(c *Config) { c.Home = "" }, "Kind": func(c *Config) { c.Kind = "" },
		"MaxItems": func(c *Config) { c.MaxItems = 0 }, "MaxBytes": func(c *Config) { c.MaxBytes = -1 },
		"MaxBatchItems": func(c *Config) { c.MaxBatchItems = 0 }, "MaxWrites": func(c *Config) { c.MaxWrites = 0 },
	} {
		cfg := good
		spoil(&cfg)
		if _, err := New(cfg, Deps{}); err == nil || !strings.Contains(err.Error(), field) {
			t.Errorf("a bad %s: %v", field, err)
		}
	}
}

// TestFewItemsMeetInOneWrite sends punches one after the other while a write is in flight. They must not take a writer
// each, and must not wait for the end of that write either. A whole batch starts another writer at once.
func TestFewItemsMeetInOneWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		var mu sync.Mutex
		var writes []string
		b := mustBatcher(t, Config{MaxBatchItems: 512, MaxWrites: 4}, writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
			mu.Lock()
			writes = append(writes, fmt.Sprintf("%d at %s", len(items), time.Since(start)))
			mu.Unlock()
			time.Sleep(100 * time.Millisecond)
			return record(ctx, items)
		}))
		var callers sync.WaitGroup
		send := func(n int) {
			callers.Go(func() {
				for i, o := range b.RecordBatch(items(t.Context(), n)) {
					if o.Err != nil {
						t.Errorf("item %d: %v", i, o.Err)
					}
				}
			})
			time.Sleep(time.Millisecond)
		}
		for range 4 {
			send(1)
		}
		time.Sleep(smallSpacing) // the timer of the three has started a writer, and a new one may not start yet
		send(512)
		callers.Wait()
		mustClose(t, b)
		if want := fmt.Sprintf("[1 at 0s 3 at %s 512 at %s]", smallSpacing, smallSpacing+4*time.Millisecond); fmt.Sprint(writes) != want {
			t.Errorf("writes: %v, want %s", writes, want)
		}
	})
}

// TestAQuickDatabaseGetsPauses holds that callers who overlap share writes, and that a lone caller never waits for others.
func TestAQuickDatabaseGetsPauses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const took, punches = 3 * time.Millisecond, 500
		var writes atomic.Int64
		b := mustBatcher(t, Config{MaxBatchItems: 512, MaxWrites: 4}, writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
			writes.Add(1)
			time.Sleep(took)
			return record(ctx, items)
		}))
		defer mustClose(t, b)
		within := func(limit time.Duration) {
			began := time.Now()
			if _, err := b.Record(t.Context(), aPunch("p")); err != nil || time.Since(began) > limit {
				t.Errorf("a punch took %s, want %s at most: %v", time.Since(began), limit, err)
			}
		}
		for range 10 {
			within(took)
			time.Sleep(100 * time.Microsecond) // the answer travels, and the next request
		}
		writes.Store(0)
		var callers sync.WaitGroup
		for range punches {
			callers.Go(func() { within(smallSpacing + took) })
			time.Sleep(time.Second / punches)
		}
		if callers.Wait(); writes.Load() > 25 {
			t.Errorf("%d writes for %d punches in a second, want about 20", writes.Load(), punches)
		}
	})
}

// TestABusyDatabaseGetsFewerWrites holds that writes which only wait for each other are not begun side by side. A database
// that is far away gets as many as are allowed. Small batches are smallSpacing apart wherever the database is, so at 80 ms it
// takes four punches a millisecond to need four writes at once.
func TestABusyDatabaseGetsFewerWrites(t *testing.T) {
	const quick = 2 * time.Millisecond
	for name, c := range map[string]struct {
		took       func(inFlight int) time.Duration
		inFlight   int // that are expected at most
		atLeast    bool
		afterQuick bool
		gap        time.Duration // between two punches; a millisecond unless it is set
	}{
		"busy":                                   {took: func(n int) time.Duration { return time.Duration(n) * 40 * time.Millisecond }, inFlight: 2, afterQuick: true},
		"far":                                    {took: func(int) time.Duration { return 190 * time.Millisecond }, inFlight: 4, atLeast: true},
		"in the next region":                     {took: func(int) time.Duration { return 80 * time.Millisecond }, inFlight: 4, atLeast: true, gap: time.Millisecond / 4},
		"in the next region, with small batches": {took: func(int) time.Duration { return 80 * time.Millisecond }, inFlight: 2, atLeast: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var inFlight, most atomic.Int64
				slow := !c.afterQuick
				b := mustBatcher(t, Config{MaxBatchItems: 512, MaxWrites: 4}, writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
					defer inFlight.Add(-1)
					n := inFlight.Add(1)
					took := quick
					if slow {
						took = c.took(int(n))
						most.Store(max(most.Load(), n))
					}
					time.Sleep(took)
					return record(ctx, items)
				}))
				var callers sync.WaitGroup
				send := func(punches int) {
					for range punches {
						callers.Go(func() {
							if _, err := b.Record(t.Context(), aPunch("p")); err != nil {
								t.Error(err)
							}
						})
						time.Sleep(cmp.Or(c.gap, time.Millisecond))
					}
				}
				send(50)
				callers.Wait()
				slow = true
				send(1000) // the estimate follows within some writes
				most.Store(0)
				send(1000)
				callers.Wait()
				mustClose(t, b)
				if got := int(most.Load()); got > c.inFlight || (c.atLeast && got < c.inFlight) {
					t.Errorf("%d writes in flight, want %d", got, c.inFlight)
				}
			})
		})
	}
}

// movedAway is a database whose round trip can grow, with the round trips that a real write needs: a ping if its
// connection was idle for a second, the insert, and a read-back if a punch is a replay.
type movedAway struct {
	mu        sync.Mutex // guards the fields below
	roundTrip time.Duration
	idleSince []time.Time // of the free connections; like pgxpool, a write takes the one that was used last
	stored    map[punch.ID]bool
}

func (d *movedAway) Write(ctx context.Context, items []punch.Item) []punch.Outcome {
	d.mu.Lock()
	took, last := d.roundTrip, len(d.idleSince)-1
	if time.Since(d.idleSince[last]) > time.Second {
		took += d.roundTrip
	}
	if slices.ContainsFunc(items, func(i punch.Item) bool { return d.stored[i.ID] }) {
		took += d.roundTrip
	}
	d.idleSince = d.idleSince[:last]
	for i := range items {
		d.stored[items[i].ID] = true
	}
	d.mu.Unlock()
	time.Sleep(took)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.idleSince = append(d.idleSince, time.Now())
	return record(ctx, items)
}

// TestADatabaseThatHasMovedAwayAnswersBeforeCallersLeave is the drill slow-database at one node. A caller who leaves comes
// back with a replay, which costs its whole batch another round trip, so that more callers leave. Therefore none may.
func TestADatabaseThatHasMovedAwayAnswersBeforeCallersLeave(t *testing.T) {
	const forwarding = 150 * time.Millisecond // what a punch from another region has spent of its caller's patience
	synctest.Test(t, func(t *testing.T) {
		db := &movedAway{roundTrip: 3 * time.Millisecond, idleSince: make([]time.Time, 4), stored: make(map[punch.ID]bool)}
		b := mustBatcher(t, Config{MaxBatchItems: 512, MaxWrites: 4, MaxWait: 300 * time.Millisecond}, db)
		var callers sync.WaitGroup
		var late atomic.Int64
		for i := range 1200 { // a minute
			if i == 200 {
				db.mu.Lock()
				db.roundTrip = 610 * time.Millisecond
				db.mu.Unlock()
			}
			callers.Go(func() {
				p := aPunch("p")
				send := func() {
					began := time.Now()
					if _, err := b.Record(t.Context(), p); err != nil || time.Since(began) > patience-forwarding {
						late.Add(1)
					}
				}
				if send(); i%50 == 49 {
					send()
				}
			})
			time.Sleep(50 * time.Millisecond)
		}
		callers.Wait()
		if mustClose(t, b); late.Load() > 0 {
			t.Errorf("%d punches failed or took longer than %s, want none", late.Load(), patience-forwarding)
		}
	})
}
