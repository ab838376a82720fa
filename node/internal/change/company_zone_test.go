package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/punch"
)

func TestChangingACompanysZone(t *testing.T) {
	for name, c := range map[string]struct {
		by      access.Actor
		zone    string
		stored  CompanyFacts
		saved   []string // the zones of the settings, of which the last has applied for a month
		rebuild bool
		want    punch.Code
		refolds bool
	}{
		"before the first day's end": {by: operator.By, zone: "Asia/Tokyo"},
		"with old days":              {by: operator.By, zone: "Asia/Tokyo", stored: CompanyFacts{Worked: true}, want: punch.Conflict},
		"with a rebuild":             {by: operator.By, zone: "Asia/Tokyo", stored: CompanyFacts{Worked: true}, rebuild: true, refolds: true},
		"settings give the zone":     {by: operator.By, zone: "Asia/Tokyo", stored: CompanyFacts{Worked: true}, saved: []string{"UTC", "Asia/Tokyo"}},
		"settings give another":      {by: operator.By, zone: "Asia/Tokyo", saved: []string{"Asia/Tokyo", "UTC"}, want: punch.Conflict},
		"back, against the settings": {by: operator.By, zone: "UTC", saved: []string{"Asia/Tokyo"}, want: punch.Conflict},
		"a rebuild of old settings":  {by: operator.By, zone: "Asia/Tokyo", saved: []string{"UTC", "Asia/Tokyo"}, rebuild: true, want: punch.Conflict},
		"to the same zone":           {by: operator.By, zone: "UTC", stored: CompanyFacts{Worked: true}},
		"to no zone":                 {by: operator.By, zone: "Mars/Olympus", want: punch.Invalid},
		"by an owner":                {by: asOwner, zone: "Asia/Tokyo", want: punch.Forbidden},
	} {
		f := shop()
		f.Company = c.stored
		f.Company.Zone = "UTC"
		clear(f.Settings)
		for i, name := range c.saved {
			s := attendance.DefaultSettings(name)
			s.EffectiveFrom = attendance.DateOf(f.Now) - attendance.Date(30*(len(c.saved)-i))
			f.Settings[s.EffectiveFrom] = s
		}
		plan, code := tryRequest(&Request{By: c.by, Rebuild: c.rebuild}, f, CompanyZone(c.zone))
		if code != c.want || (code == "" && ((len(plan.Refold) > 0) != c.refolds || (len(plan.Audit) > 0) != (c.zone != "UTC"))) {
			t.Errorf("%s: got %+v, %q; want %q, and a fold of all dates: %t", name, plan, code, c.want, c.refolds)
		}
	}
}
