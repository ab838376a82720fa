package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/punch"
)

func TestChangingACompanysZone(t *testing.T) {
	for name, c := range map[string]struct {
		by      access.Actor
		zone    string
		stored  CompanyFacts
		rebuild bool
		want    punch.Code
		refolds bool
	}{
		"before the first day's end": {by: operator.By, zone: "Asia/Tokyo"},
		"with old days":              {by: operator.By, zone: "Asia/Tokyo", stored: CompanyFacts{Worked: true}, want: punch.Conflict},
		"with a rebuild":             {by: operator.By, zone: "Asia/Tokyo", stored: CompanyFacts{Worked: true}, rebuild: true, refolds: true},
		"settings give the zone":     {by: operator.By, zone: "Asia/Tokyo", stored: CompanyFacts{Worked: true, HasSettings: true}},
		"to the same zone":           {by: operator.By, zone: "UTC", stored: CompanyFacts{Worked: true}},
		"to no zone":                 {by: operator.By, zone: "Mars/Olympus", want: punch.Invalid},
		"by an owner":                {by: asOwner, zone: "Asia/Tokyo", want: punch.Forbidden},
	} {
		f := shop()
		f.Company = c.stored
		f.Company.Zone = "UTC"
		plan, code := tryRequest(&Request{By: c.by, Rebuild: c.rebuild}, f, CompanyZone(c.zone))
		if code != c.want || (code == "" && ((len(plan.Refold) > 0) != c.refolds || (len(plan.Audit) > 0) != (c.zone != "UTC"))) {
			t.Errorf("%s: got %+v, %q; want %q, and a fold of all dates: %t", name, plan, code, c.want, c.refolds)
		}
	}
}
