package routing

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/region"
)

func TestWhichSwitchMayReplaceWhich(t *testing.T) {
	now := time.Now()
	full, half, step, end := region.Switch{Level: 1}, region.Switch{Share: 50}, region.Switch{Share: 10, Practice: true}, region.Switch{Practice: true}
	for name, c := range map[string]struct {
		s, old region.Switch
		may    bool
	}{
		"a share, a full evacuation":    {half, full, false},
		"a share, an expired one":       {half, region.Switch{Level: 1, Until: now}, true},
		"a full evacuation, a share":    {full, half, true},
		"a step, an operator's share":   {step, half, false},
		"the end, a full evacuation":    {end, full, false},
		"the end, a step":               {end, step, true},
		"an operator's share, a step":   {half, step, true},
		"an operator's restore, a step": {region.Switch{}, step, true},
	} {
		if err := MayReplaceSwitch(c.s, c.old, now); (err == nil) != c.may {
			t.Errorf("%s: %v, want it allowed: %t", name, err, c.may)
		}
	}
}
