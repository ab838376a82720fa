package drill

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
)

func TestRecovery(t *testing.T) {
	seconds := func(p99s ...int) (list []load.Second) {
		for _, ms := range p99s {
			list = append(list, load.Second{Sent: 100, Acknowledged: 100, P99: time.Duration(ms) * time.Millisecond})
		}
		return list
	}
	for name, c := range map[string]struct {
		before, after []load.Second
		want          string
	}{
		"a relapse counts": {seconds(50, 900, 100), seconds(900, 100, 300, 100, 100, 100), "250ms 3s"},
		"a slow machine":   {seconds(300, 900, 200), seconds(900, 100, 300, 100, 100, 100), "600ms 1s"},
		"nearly as slow":   {seconds(200, 900, 200), seconds(900, 100, 300, 100, 100, 100), "400ms 1s"},
		"still slow":       {seconds(50), seconds(100, 100, 300, 100), "250ms <nil>"},
		"still refusing":   {seconds(50), slices.Repeat([]load.Second{{Sent: 100, Acknowledged: 50}}, 5), "250ms <nil>"},
	} {
		if got := fmt.Sprint(BackToUsual(c.before, c.after)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

// TestOnlyAMissOnASlowerProcessorSaysNothing has a capacity of 100 punches a second at a speed of 1.
func TestOnlyAMissOnASlowerProcessorSaysNothing(t *testing.T) {
	for _, c := range []struct {
		acknowledged   int
		speed, stolen  float64
		recovers, want bool
	}{
		{80, 0.7, 0, true, true}, {80, 0.95, 0, true, false}, {80, 1.5, 0, true, false}, {95, 0.7, 0, true, false}, {80, 0, 0, true, false},
		{80, 1, 0.4, true, true}, {80, 1, 0.2, true, false}, {95, 1, 0.4, true, false}, {95, 1, 0.4, false, true}, {95, 0.7, 0, false, false},
	} {
		var r result
		lead := int(overloadLead / time.Second)
		r.Series = append(make([]load.Second, lead), slices.Repeat([]load.Second{{Acknowledged: c.acknowledged}}, 10)...)
		if c.recovers {
			r.Series = append(r.Series, make([]load.Second, lead)...)
		}
		r.supply = slices.Concat(slices.Repeat([]load.Supply{{Speed: 9, Stolen: 1}}, lead),
			slices.Repeat([]load.Supply{{Speed: c.speed}}, 7), slices.Repeat([]load.Supply{{Speed: c.speed, Stolen: c.stolen}}, 3))
		if o := overloadOf(&r, 0, 10*time.Second, 120, measured{rate: 100, speed: 1}); o.saysNothing() != c.want {
			t.Errorf("%+v: goodput %.2f at a speed of %.2f says nothing: %t", c, o.Goodput, o.Speed, !c.want)
		}
	}
}

func TestAnOverloadWithALateGeneratorSaysNothing(t *testing.T) {
	for late, want := range map[time.Duration]bool{lateGenerator / 2: false, lateGenerator: true} {
		if o := (Overload{Goodput: 1, Recovered: new(time.Duration), Late: late}); o.saysNothing() != want {
			t.Errorf("an overload whose generator was %s late says nothing: %t", late, !want)
		}
	}
}
