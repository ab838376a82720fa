package load

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestSpeedHasAValueForEachSecond(t *testing.T) {
	p, err := OwnProcessors()
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3500*time.Millisecond)
		defer cancel()
		if speed := <-p.Speed(ctx); len(speed) != 3 || slices.Min(speed) <= 0 {
			t.Errorf("the speeds of 3.5 s are %v, want three above 0", speed)
		}
	})
}
