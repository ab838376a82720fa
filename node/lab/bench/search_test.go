package bench

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// simulated returns a contender that holds a probe up to one rate, and a whole trial up to another. The further a rate is
// above its limit, the sooner it fails, and a failure is followed by a backlog of folds.
func simulated(start, probeLimit, limit float64) *contender {
	c := &contender{name: "node", next: start}
	c.try = func(_ context.Context, rate float64, length time.Duration) (trial, error) {
		t := trial{rate: rate, lasted: length, busy: 0.9 * rate / probeLimit}
		most := limit
		if length < time.Minute {
			most = probeLimit
		}
		if rate > most {
			t.failure = "refused"
			t.lasted = min(length, time.Duration(3/(rate/most-1)*float64(time.Second)))
			time.Sleep(8 * time.Second)
		}
		time.Sleep(t.lasted + 2*time.Second)
		return t, nil
	}
	return c
}

func TestTheSearchFindsTheHighestLoadFromEitherSide(t *testing.T) {
	for _, start := range []float64{300, 700, 990, 1010, 1400, 3000} {
		// A probe may pass far above the limit, or meet a stall below it.
		for _, probeLimit := range []float64{750, 1000, 1100, 1500} {
			synctest.Test(t, func(t *testing.T) {
				c := simulated(start, probeLimit, 1000)
				c.run(t.Context(), time.Minute, time.Hour)
				if c.best.rate > 1000 || c.best.rate < 1000/resolution || c.best.lasted != time.Minute {
					t.Errorf("from %g with probes up to %g, the search ends at %s; want a minute within 7%% below 1000/s", start, probeLimit, &c.best)
				}
			})
		}
	}
}

func TestTheTimeOfTheShortestSearchGivesAUsefulResult(t *testing.T) {
	for _, start := range []float64{700, 850, 1000, 1200} {
		for _, probeLimit := range []float64{1000, 1100, 1300} {
			synctest.Test(t, func(t *testing.T) {
				const allowed = searchHolds * time.Minute
				c := simulated(start, probeLimit, 1000)
				began := time.Now()
				c.run(t.Context(), time.Minute, allowed)
				if took := time.Since(began); c.best.rate < 870 || took > allowed+overtime*time.Minute {
					t.Errorf("from %g with probes up to %g: %s after %s; want at least 870/s in about %s", start, probeLimit, &c.best, took, allowed)
				}
			})
		}
	}
}

func TestANodeThatHoldsNothingEndsInTimeAndSaysSo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const allowed = 3 * time.Minute
		c := &contender{name: "node", next: 1000}
		c.try = func(_ context.Context, rate float64, length time.Duration) (trial, error) {
			time.Sleep(length)
			return trial{rate: rate, lasted: length, failure: "the days fell behind"}, nil
		}
		began := time.Now()
		c.run(t.Context(), time.Minute, allowed)
		if took := time.Since(began); took > allowed+(overtime+1)*time.Minute {
			t.Errorf("the search took %s of %s", took, allowed)
		}
		if err := c.outcome(); err == nil || !strings.Contains(err.Error(), "the days fell behind") {
			t.Errorf("the outcome is %v, want an error with the reason", err)
		}

		var run partRun
		err := run.atHeldRate(c, func(rate float64) error {
			run.add("later", rate, "")
			return nil
		})
		if f := run.figure("later"); err == nil || f == nil || f.Void == "" || f.Value >= c.failed {
			t.Errorf("a later measurement gave %+v, %v; want a void figure below %g/s, and an error", f, err, c.failed)
		}
	})
}

func TestASearchOfABrokenNodeEndsWithItsError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gone := errors.New("the node is gone")
		broken := &contender{name: "broken", next: 1000}
		broken.try = func(context.Context, float64, time.Duration) (trial, error) { return trial{}, gone }
		broken.run(t.Context(), time.Minute, 9*time.Minute)

		var run partRun
		run.addHeld("broken", broken)
		if len(run.Figures) != 0 || !errors.Is(broken.outcome(), gone) {
			t.Errorf("got %+v with %v; want no figure, and the node's error", run.Figures, broken.outcome())
		}
	})
}

func TestAProbeThatNeedsMoreCPUThanItHasFails(t *testing.T) {
	c := &contender{next: 1000}
	c.try = func(_ context.Context, rate float64, length time.Duration) (trial, error) {
		return trial{rate: rate, lasted: length, busy: 1.2}, nil
	}
	c.takeTurn(t.Context(), time.Minute)
	if c.next >= 1000 {
		t.Errorf("after a probe at 1000/s that used 120%% of its CPU, the next is at %g/s; want less", c.next)
	}
}

func TestASearchWithoutTimeStillEndsWithAResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := simulated(1800, 2000, 1000)
		c.run(t.Context(), time.Minute, time.Second)
		if c.best.rate == 0 {
			t.Errorf("after a probe at 1800/s, nothing was held with a limit of 1000/s: %v", c.outcome())
		}
	})
}
