package routing

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/region"
)

func TestAShareOfTheCompaniesIsKept(t *testing.T) {
	for name, c := range map[string]struct {
		entry    region.Name
		millis   [3]int
		switches []region.Switch
		want     int // percent
	}{
		"half":                  {"ap", [3]int{}, []region.Switch{{Region: "eu", Share: 50}}, 50},
		"beside the primary":    {"ap", [3]int{1, 80, 190}, []region.Switch{{Region: "us", Share: 30}}, 30},
		"expired":               {"ap", [3]int{}, []region.Switch{{Region: "eu", Share: 50, Until: time.Unix(1, 0)}}, 0},
		"the entry sheds too":   {"ap", [3]int{}, []region.Switch{{Region: "eu", Share: 50}, {Region: "ap", Share: 20}}, 30},
		"the entry is emptied":  {"ap", [3]int{}, []region.Switch{{Region: "eu", Share: 50}, {Region: "ap", Level: 1}}, 0},
		"the entry drains":      {"ap", [3]int{80, 1, -190}, []region.Switch{{Region: "eu", Share: 50}}, 0},
		"relayed by a 0.3 node": {"ap", [3]int{}, []region.Switch{{Region: "eu"}, {Region: "eu", Share: 50}, {Region: "eu"}}, 50},
	} {
		p, kept := seenFrom(c.entry, c.millis, c.millis == [3]int{}), 0
		for _, s := range c.switches {
			p.switches.Merge(s)
		}
		for i := range 2000 {
			if p.KeepsPunch("eu", fmt.Sprint("company-", i)) {
				kept++
			}
		}
		if off := kept/20 - c.want; off < -4 || off > 4 || (c.want == 0 && kept > 0) {
			t.Errorf("%s: the entry keeps %d of 2000 companies, want %d%%", name, kept, c.want)
		}
	}
}
