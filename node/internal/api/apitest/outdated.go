package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/testkit"
)

// In winter, the table 2025c has Vancouver eight hours behind UTC, and the current table has it seven hours behind.
var (
	OutdatedVancouver = time.FixedZone("", -8*3600)
	Vancouver         = time.FixedZone("", -7*3600)
)

// NewWinterShop creates a company in a zone, whose people have no work pattern. It also returns the first day of the latest
// December or February that is over.
func NewWinterShop(t *testing.T, env *testkit.Deployment, zone string, people ...string) (s *Shop, month time.Time) {
	t.Helper()
	s = &Shop{Env: env, T: t, Company: fmt.Sprint("shop", shops.Add(1)), Now: time.Now().In(Vancouver)}
	s.Create("Shop", zone)
	s.Token = s.TokenOf("manager", "mia")
	var employees []object
	for _, id := range people {
		employees = append(employees, object{"employee": id, "name": strings.ToUpper(id)})
	}
	s.Post("/v1/roster/employees", employees)

	month = time.Date(s.Now.Year(), s.Now.Month()-1, 1, 0, 0, 0, 0, time.UTC)
	for month.Month() != time.December && month.Month() != time.February {
		month = month.AddDate(0, -1, 0)
	}
	return s, month
}

// ImportShift records a clock-in and a clock-out eight hours later as an import does, which takes its file's local time, given in
// UTC, to be in loc. It returns the ids of both.
func (s *Shop) ImportShift(source, employee string, local time.Time, loc *time.Location) (ids []string) {
	s.T.Helper()
	var punches []object
	for i, kind := range []string{"in", "out"} {
		shown := local.Add(time.Duration(i) * 8 * time.Hour)
		_, offset := shown.In(loc).Zone()
		ids = append(ids, IDAt(shown))
		at := shown.Add(-time.Duration(offset) * time.Second)
		punches = append(punches, object{"id": ids[i], "employee": employee, "kind": kind, "source": source, "at": at})
	}
	s.PostAs(s.TokenOf("operator", "root"), "/v1/punches/batch", object{"punches": punches})
	return ids
}
