package bench

import (
	"testing"
	"time"
)

func TestAMinuteWithoutARefoldIsVoid(t *testing.T) {
	for _, c := range []struct {
		before, after float64
		void          bool
	}{{900, 400, false}, {900, 900, false}, {900, 0, true}, {0, 0, true}, {0, 400, true}} {
		minute := trial{sent: 1000, receipts: 999, reads: 970, lasted: time.Minute, datesToRefold: c.after}
		var run partRun
		run.addRefold(&minute, c.before)
		for key, want := range map[string]float64{"refold.presses": 0.999, "refold.reads": 0.97} {
			if f := run.figure(key); f.Value != want || (f.Void != "") != c.void {
				t.Errorf("with %g dates before and %g after, got %+v; want %g and void = %t", c.before, c.after, f, want, c.void)
			}
		}
	}
}
