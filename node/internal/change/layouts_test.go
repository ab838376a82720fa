package change

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/punch"
)

func TestSavingALayout(t *testing.T) {
	stored := payroll.Layouts{"ours": {Name: "Ours"}}
	for name, c := range map[string]struct {
		by      access.Actor
		change  Layout
		ifMatch string
		want    punch.Code
		writes  bool
	}{
		"a new one":                 {by: asPayroll, change: Layout{"new", &payroll.Layout{Name: "New"}}, writes: true},
		"a changed one":             {by: asMia, change: Layout{"ours", &payroll.Layout{Name: "New"}}, ifMatch: etag.Of(stored.Version(), nil), writes: true},
		"a removed one":             {by: asPayroll, change: Layout{ID: "ours"}, writes: true},
		"one that is gone already":  {by: asPayroll, change: Layout{ID: "gone"}},
		"from a stale form":         {by: asPayroll, change: Layout{ID: "ours"}, ifMatch: etag.Of("stale", nil), want: punch.Conflict},
		"the same, from stale form": {by: asPayroll, change: Layout{"ours", &payroll.Layout{Name: "Ours"}}, ifMatch: etag.Of("stale", nil)},
		"with a bad id":             {by: asPayroll, change: Layout{ID: "a/b"}, want: punch.Invalid},
		"too large":                 {by: asPayroll, change: Layout{"new", &payroll.Layout{Name: strings.Repeat("x", maxDocument)}}, want: punch.TooLarge},
		"by the manager of a team":  {by: asLea, change: Layout{ID: "ours"}, want: punch.Forbidden},
	} {
		f := shop()
		f.Layouts = stored
		plan, code := tryRequest(&Request{By: c.by, IfMatch: etag.Condition(c.ifMatch)}, f, c.change)
		if code != c.want || (code == "" && (len(plan.Documents) == 1 && len(plan.Audit) == 1) != c.writes) {
			t.Fatalf("%s: got %+v, %q; want %q, and writes: %t", name, plan, code, c.want, c.writes)
		}
		if (code == "" && (plan.Layouts[c.change.ID] == nil) != (c.change.Layout == nil)) || len(stored) != 1 || stored["ours"].Name != "Ours" {
			t.Errorf("%s: the result is %v, and the facts have become %v", name, plan, stored)
		}
	}
}
