package timesheet

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func TestPressureOutlastsOnlyALongOverload(t *testing.T) {
	for overload, want := range map[int]time.Duration{2: 0, 30: 3 * time.Second, 3600: 5 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			var p pressure
			for range overload {
				if got := p.follow(1); got < 1 {
					t.Fatalf("the pressure is %g in an overload", got)
				}
				time.Sleep(time.Second)
			}
			ended := time.Now()
			for p.follow(0) > highPressure {
				time.Sleep(time.Second)
			}
			if got := time.Since(ended); got != want {
				t.Errorf("the sweep stands for %s after an overload of %d s, want %s", got, overload, want)
			}
		})
	}
}

func TestChunksFollowTheDatabase(t *testing.T) {
	chunk := 512
	for _, c := range []struct {
		each        time.Duration
		least, most int
	}{{5 * time.Millisecond, 200, 264}, {time.Second, leastChunk, leastChunk}, {time.Millisecond, 512, 512}} {
		for range 10 {
			chunk = min(512, nextChunk(chunk, time.Duration(chunk)*c.each, 0))
		}
		if chunk < c.least || chunk > c.most {
			t.Errorf("%d employees in a transaction at %s each, want %d to %d", chunk, c.each, c.least, c.most)
		}
	}
}

func TestChunksShrinkUnderPressure(t *testing.T) {
	for pressure, want := range map[float64]int{0.5: 512 + leastChunk, 1: 256} {
		if got := nextChunk(512, time.Millisecond, pressure); got != want {
			t.Errorf("%d employees follow 512 at a pressure of %g, want %d", got, pressure, want)
		}
	}
}

// TestAQuietTimeEarnsNoLargeChunk holds that the first backlog of a rush does not reach the database as one transaction.
func TestAQuietTimeEarnsNoLargeChunk(t *testing.T) {
	if got := nextChunk(3, time.Millisecond, 0); got > 2*leastChunk {
		t.Errorf("%d employees follow a transaction of 3", got)
	}
}

// TestWorkersDoNotGoOnTogether lets the workers of many nodes begin their pause together, during refusals.
func TestWorkersDoNotGoOnTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calm := time.Now().Add(3 * time.Second)
		f := &Folder{deps: Deps{Level: func() uint8 { return 0 }, Busy: func(region.Name) float64 {
			if time.Now().Before(calm) {
				return 1
			}
			return 0
		}}}
		after := make([]time.Duration, 100)
		var all sync.WaitGroup
		for i := range after {
			all.Go(func() {
				(&worker{f: f}).rest(t.Context(), time.Second)
				after[i] = time.Since(calm)
			})
		}
		all.Wait()
		if first, last := slices.Min(after), slices.Max(after); first < time.Second || last-first < time.Second || last > 5*time.Second {
			t.Errorf("the workers go on from %s to %s after the refusals, want them spread between 1 s and 5 s", first, last)
		}
	})
}

func TestAFailoverCausesNoLongPause(t *testing.T) {
	if got := pauseAfter(chunkTimeout, DefaultConfig("a", "eu-west").Share); got > 20*time.Second {
		t.Errorf("the sweep pauses for %s after a step that has waited for the database", got)
	}
}

// TestANewOwnerLooksBackOverARush has no comparison of dates, which would find the punches much later in a large company.
func TestANewOwnerLooksBackOverARush(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme")
		for _, employee := range []string{"anna", "ben", "cleo"} {
			m.commit("acme", employee, punch.In, time.Now())
			time.Sleep(10 * time.Minute)
		}
		q, _ := testQueue(10)
		n := startNode(t, m, func(c *Config) { c.MaxChunk = 1 })
		defer n.close()
		s := newSweeper(&worker{f: n.Folder, home: "eu-west", queue: q})
		s.missed.divide([]string{"acme"})
		q.put(time.Now().Add(-time.Minute), on("acme", "emil", dateNow()))
		q.put(time.Now().Add(-time.Minute), on("acme", "dora", dateNow()))
		for _, want := range []int{2, 3} { // its own backlog first
			for range missedBack / missedSpan {
				if _, err := s.missedStep(t.Context(), time.Now()); err != nil {
					t.Fatal(err)
				}
			}
			if got, _ := q.take(time.Now(), 10); len(got) != want {
				t.Errorf("%d employees wait for their fold, want %d", len(got), want)
			}
		}
	})
}

func TestAWorkerWithABacklogPausesOnlyWhenRequestsSuffer(t *testing.T) {
	// folded returns how many transactions of a large backlog a worker runs in ten seconds.
	folded := func(busy float64) (transactions int64) {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(9 * time.Hour)
			m := newModel("acme")
			m.took = 100 * time.Millisecond
			n := startNode(t, m, func(c *Config) { c.MaxChunk = 1 })
			defer n.close()
			n.deps.Busy = func(region.Name) float64 { return busy }
			q, _ := testQueue(1000)
			for i := range 200 {
				q.put(time.Now().Add(-time.Minute), on("acme", strconv.Itoa(i), dateNow()))
			}
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			defer cancel()
			(&worker{f: n.Folder, home: "eu-west", queue: q}).work(ctx)
			transactions = m.folds.Load()
		})
		return transactions
	}
	if light, heavy := folded(catchUpPressure), folded(2*catchUpPressure); light < 95 || heavy > 20 {
		t.Errorf("%d transactions under light pressure and %d under more, want about 100 and at most 20", light, heavy)
	}
}
