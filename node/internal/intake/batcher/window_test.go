package batcher

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// withWindow runs a test on a batcher with a node's bounds.
func withWindow(t *testing.T, took func(items int) time.Duration, test func(*testing.T, *Batcher)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex // guards what took changes
		cfg := Config{MaxItems: 16384, MaxBytes: 1 << 30, MaxBatchItems: 512, MaxWrites: 4, MaxWait: 500 * time.Millisecond}
		b := mustBatcher(t, cfg, writerFunc(func(ctx context.Context, items []punch.Item) []punch.Outcome {
			mu.Lock()
			wait := took(len(items))
			mu.Unlock()
			time.Sleep(wait)
			return record(ctx, items)
		}))
		test(t, b)
		if mustClose(t, b); b.window.total != 0 || len(b.window.held) != 0 {
			t.Errorf("the window of a closed batcher holds %d punches: %v", b.window.total, b.window.held)
		}
	})
}

// TestTheWindowRefusesTheFloodAlone has a database that writes 500 rows a second, one write after the other. Four whole
// batches in flight would take longer than any caller waits.
func TestTheWindowRefusesTheFloodAlone(t *testing.T) {
	withWindow(t, oneAfterTheOther(2*time.Millisecond), func(t *testing.T, b *Batcher) {
		flood, others := crowd{asks: true}, crowd{asks: true}
		flood.arrive(t, b, "flood", 1200, 10*time.Second, false)
		for i := range 10 {
			others.arrive(t, b, fmt.Sprint("shop", i), 10, 10*time.Second, false)
		}
		flood.callers.Wait()
		others.callers.Wait()
		if others.recorded != 1000 || flood.recorded < 3800 || flood.left > 0 || flood.slowest > 1100*time.Millisecond {
			t.Errorf("recorded: %d of the others' 1,000 punches, and %d of 4,000 possible ones of the flood; %d left, the slowest took %s",
				others.recorded, flood.recorded, flood.left, flood.slowest)
		}
	})
}

// TestTheWindowDoesNotShrinkWithTheLatency makes each write slow, whatever its size. To refuse more would not help.
func TestTheWindowDoesNotShrinkWithTheLatency(t *testing.T) {
	var took atomic.Int64
	withWindow(t, func(int) time.Duration { return time.Duration(took.Load()) }, func(t *testing.T, b *Batcher) {
		for _, phase := range []struct {
			took  time.Duration
			least int
		}{{80 * time.Millisecond, 5000}, {800 * time.Millisecond, 2500}, {800 * time.Millisecond, 2500}, {80 * time.Millisecond, 5000}} {
			took.Store(int64(phase.took))
			c := crowd{asks: true}
			c.arrive(t, b, "acme", 1000, 5*time.Second, false)
			if c.callers.Wait(); c.recorded < phase.least {
				t.Errorf("writes of %s: %d of 5,000 punches were recorded, want %d", phase.took, c.recorded, phase.least)
			}
		}
	})
}

// TestTheWindowShrinksWhenCallersLeave gives a node 25 rows a second, its part of a small database. The least window
// alone would then take longer than a caller waits.
func TestTheWindowShrinksWhenCallersLeave(t *testing.T) {
	withWindow(t, oneAfterTheOther(40*time.Millisecond), func(t *testing.T, b *Batcher) {
		c := crowd{asks: true}
		c.arrive(t, b, "acme", 75, time.Minute, false)
		if c.callers.Wait(); c.recorded < 900 {
			t.Errorf("%d of 1,500 possible punches were recorded, want 900; %d callers left", c.recorded, c.left)
		}
	})
}

// TestTheWindowWidensWhileCallersStay stalls a database for a moment. Its writes are never quick, whatever their size.
func TestTheWindowWidensWhileCallersStay(t *testing.T) {
	var took atomic.Int64
	withWindow(t, func(int) time.Duration { return time.Duration(took.Load()) }, func(t *testing.T, b *Batcher) {
		send := func(length, write time.Duration) *crowd {
			took.Store(int64(write))
			c := &crowd{asks: true}
			c.arrive(t, b, "acme", 500, length, false)
			c.callers.Wait()
			return c
		}
		send(20*time.Second, 700*time.Millisecond)
		if c := send(time.Second, 3*time.Second); c.left == 0 {
			t.Fatal("no caller has left: the test proves nothing")
		}
		if c := send(10*time.Second, 700*time.Millisecond); c.recorded < 1200 {
			t.Errorf("%d of 5,000 punches after the stall were recorded, want 1,200; %d callers left", c.recorded, c.left)
		}
	})
}

// TestAFewCallersWhoLeaveDoNotNarrowTheWindow has a home that has answered 200 punches a second, in slow writes.
func TestAFewCallersWhoLeaveDoNotNarrowTheWindow(t *testing.T) {
	for _, c := range []struct {
		left   int
		silent time.Duration
		narrow bool
	}{{5, 0, false}, {40, 0, true}, {5, 3 * time.Second, true}} {
		w, now := window{total: 1000}, time.Now()
		for range 100 {
			now = now.Add(100 * time.Millisecond)
			w.answered(now, 600*time.Millisecond, 20)
		}
		now = now.Add(c.silent)
		before := w.room(now, 300*time.Millisecond)
		for range c.left {
			w.leave(now)
		}
		if after := w.room(now, 300*time.Millisecond); (after < before) != c.narrow {
			t.Errorf("%+v: the window went from %d to %d punches", c, before, after)
		}
	}
}

// TestAFailoverLeavesNoWideWindow matters because the new primary may be slower than the old one.
func TestAFailoverLeavesNoWideWindow(t *testing.T) {
	const wait, failover = 300 * time.Millisecond, 8 * time.Second
	w, now := window{total: 8000}, time.Now()
	for range 100 {
		now = now.Add(100 * time.Millisecond)
		w.answered(now, 100*time.Millisecond, 100)
	}
	before := w.room(now, wait)
	now = now.Add(failover)
	w.answered(now, failover, 100)
	if after := w.room(now, wait); after > 3*before {
		t.Errorf("the window went from %d to %d punches, want at most three times as many", before, after)
	}
}

// TestTheWindowStaysNarrowForADatabaseThatHasBecomeSlow lets it fall from 3,000 to 100 rows a second. Its best rate then
// allows far more than it writes in a caller's time.
func TestTheWindowStaysNarrowForADatabaseThatHasBecomeSlow(t *testing.T) {
	var slow atomic.Bool
	quickly, slowly := oneAfterTheOther(100*time.Microsecond), oneAfterTheOther(10*time.Millisecond)
	withWindow(t, func(items int) time.Duration {
		if slow.Load() {
			return slowly(items)
		}
		return quickly(items)
	}, func(t *testing.T, b *Batcher) {
		before, after := crowd{asks: true}, crowd{asks: true}
		before.arrive(t, b, "acme", 3000, 3*time.Second, false)
		before.callers.Wait()
		slow.Store(true)
		after.arrive(t, b, "acme", 300, time.Minute, false)
		if after.callers.Wait(); after.recorded < 2500 {
			t.Errorf("%d of 6,000 possible punches were recorded, want 2,500; %d callers left", after.recorded, after.left)
		}
	})
}

// oneAfterTheOther is a database that takes so long for each row, of one write at a time.
func oneAfterTheOther(each time.Duration) func(items int) time.Duration {
	var free time.Time
	return func(items int) time.Duration {
		wait := max(0, time.Until(free)) + time.Duration(items)*each
		free = time.Now().Add(wait)
		return wait
	}
}

// TestTheWindowOpensForADatabaseThatIsAlwaysSlow begins without a best rate, as a new node does.
func TestTheWindowOpensForADatabaseThatIsAlwaysSlow(t *testing.T) {
	withWindow(t, func(int) time.Duration { return 800 * time.Millisecond }, func(t *testing.T, b *Batcher) {
		first, then := crowd{asks: true}, crowd{asks: true}
		first.arrive(t, b, "acme", 500, 20*time.Second, false)
		time.Sleep(20 * time.Second)
		then.arrive(t, b, "acme", 500, 4*time.Second, false)
		first.callers.Wait()
		if then.callers.Wait(); then.recorded < 1600 {
			t.Errorf("after 20 s, %d of 2,000 punches were recorded, want 1,600", then.recorded)
		}
	})
}

// TestAQuickDatabaseTakesARisingLoad holds that the best rate so far, which is only what was offered, is no limit.
func TestAQuickDatabaseTakesARisingLoad(t *testing.T) {
	withWindow(t, func(int) time.Duration { return 90 * time.Millisecond }, func(t *testing.T, b *Batcher) {
		b.cfg.MaxWait = 300 * time.Millisecond // a node's default
		c := crowd{asks: true}
		c.arrive(t, b, "acme", 20, 3*time.Second, false)
		time.Sleep(time.Second)
		c.arrive(t, b, "acme", 2000, 2*time.Second, false)
		if c.callers.Wait(); c.refused > 0 {
			t.Errorf("%d punches were refused, although the slowest took %s", c.refused, c.slowest)
		}
	})
}
