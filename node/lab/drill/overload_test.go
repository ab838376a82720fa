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

func TestAnOverloadIsJudgedByTheCapacityThatLasted(t *testing.T) {
	for _, c := range []struct {
		acknowledged     int
		before, after    float64
		recovers, missed bool
	}{
		{95, 100, 100, true, false}, {95, 100, 200, true, false}, {95, 200, 100, true, false},
		{80, 100, 200, true, true}, {95, 200, 200, true, true}, {95, 100, 100, false, true},
	} {
		var r result
		lead := int(overloadLead / time.Second)
		r.Series = append(make([]load.Second, lead), slices.Repeat([]load.Second{{Acknowledged: c.acknowledged}}, 10)...)
		if c.recovers {
			r.Series = append(r.Series, make([]load.Second, lead)...)
		}
		r.supply = slices.Concat(slices.Repeat([]load.Supply{{Speed: 9, Stolen: 1}}, lead),
			slices.Repeat([]load.Supply{{Speed: 1}}, 7), slices.Repeat([]load.Supply{{Speed: 1, Stolen: 0.4}}, 3))
		o := overloadOf(&r, 0, 10*time.Second, 120, sustained(measured{c.before, 2}, measured{c.after, 2}))
		if o.missed() != c.missed {
			t.Errorf("%+v: a goodput of %.2f has missed a bound: %t", c, o.Goodput, !c.missed)
		}
		if got := fmt.Sprintf("%.2f %.2f", o.Speed, o.Stolen); got != "0.50 0.40" {
			t.Errorf("%+v: the processor's speed and its stolen share are %s, want 0.50 0.40", c, got)
		}
	}
}

func TestAnOverloadWithALateGeneratorIsRepeated(t *testing.T) {
	for late, want := range map[time.Duration]bool{lateGenerator / 2: false, lateGenerator: true} {
		if o := (Overload{Goodput: 1, Recovered: new(time.Duration), Late: late}); o.missed() != want {
			t.Errorf("an overload whose generator was %s late is repeated: %t", late, !want)
		}
	}
}
