package load

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestTheSupplyHasAValueForEachSecond(t *testing.T) {
	p, err := OwnProcessors()
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3500*time.Millisecond)
		defer cancel()
		supply := <-p.Supply(ctx)
		if len(supply) != 3 || slices.ContainsFunc(supply, func(s Supply) bool { return s.Speed <= 0 && s.Stolen < 1 }) {
			t.Errorf("the supply of 3.5 s is %v, want three seconds with a speed", supply)
		}
	})
}

func TestStolenTimeOfOneProcessor(t *testing.T) {
	const stat = "cpu  9 9 9 9 9 9 9 250 0 0\ncpu10 1 2 3 4 5 6 7 100 0 0\ncpu1 1 2 3 4 5 6 7 150 0 0\nintr 5\n"
	for processor, want := range map[int]time.Duration{1: 1500 * time.Millisecond, 10: time.Second, 2: 0} {
		if got := parseStolen(stat, processor); got != want {
			t.Errorf("%s were stolen from processor %d, want %s", got, processor, want)
		}
	}
}
