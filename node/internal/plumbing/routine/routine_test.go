package routine

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestASleepEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for _, step := range []struct {
			sleep, ends time.Duration
			alive       bool
		}{{0, 0, true}, {time.Second, time.Second, true}, {time.Hour, time.Minute, false}, {0, time.Minute, false}} {
			if alive := Sleep(ctx, step.sleep); alive != step.alive || time.Since(began) != step.ends {
				t.Errorf("got %t after %s, want %+v", alive, time.Since(began), step)
			}
		}
	})
}

func TestAPanicInAGroupBecomesItsError(t *testing.T) {
	var group Group
	finished := false
	group.Go(func() error { panic("broken") })
	group.Go(func() error {
		finished = true
		return nil
	})
	err := group.Wait()
	stopped, ok := errors.AsType[*PanicError](err)
	if !ok || stopped.Cause != "broken" || !strings.Contains(stopped.Stack, "routine_test.go") || !finished {
		t.Errorf("got %v, and the other goroutine finished: %t; want the panic with its stack, and true", err, finished)
	}
}

func TestTicksEndWithTheirContextOrTheirLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for name, c := range map[string]struct {
			ticks func(context.Context, time.Duration) iter.Seq[time.Time]
			most  int
			want  []float64
		}{
			"ticks":                {Ticks, 9, []float64{2, 4}},
			"now and ticks":        {NowAndTicks, 9, []float64{0, 2, 4}},
			"a break at once":      {NowAndTicks, 1, []float64{0}},
			"a break after a tick": {NowAndTicks, 2, []float64{0, 2}},
		} {
			began := time.Now()
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			var got []float64
			for now := range c.ticks(ctx, 2*time.Second) {
				if got = append(got, now.Sub(began).Seconds()); len(got) == c.most {
					break
				}
				time.Sleep(time.Second / 2) // the work of a pass delays no tick
			}
			cancel()
			if !slices.Equal(got, c.want) {
				t.Errorf("%s: ticks after %v s, want %v", name, got, c.want)
			}
		}
	})
}
