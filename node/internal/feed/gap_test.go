package feed

import (
	"math"
	"testing"
	"time"
)

func TestNumbersAfterARestoreStayInBounds(t *testing.T) {
	if _, seq := RestoreGap(time.Date(2250, 1, 1, 0, 0, 0, 0, time.UTC), 1); seq > min(1<<53, math.MaxInt64/100_000) {
		t.Errorf("a restore in 2250 gets the number %d, which is too high for JavaScript or for a sum of days", seq)
	}
	if m, seq := RestoreGap(time.Unix(0, 0), 7); seq != 7 || m.IsLost(6) || m.IsLost(7) {
		t.Errorf("a clock that is behind the counter 7 gives %d, %+v; want 7 and no lost number", seq, m)
	}
}
