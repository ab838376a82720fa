package change

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// CompanyZone corrects the time zone with which a company was created. New punches are stamped with the new zone, and
// stored punches keep theirs. Days use this zone only while the company has no settings, and then all old days change too, which
// requires Request.Rebuild. Otherwise days take their zone from the settings, so the change is refused unless those name it already.
type CompanyZone string

// CompanyFacts are the facts that a CompanyZone is decided on. No field of Needs asks for them; the caller fills them in,
// together with the settings.
type CompanyFacts struct {
	Zone   string
	Worked bool // there is a punch from before today's date in UTC
}

func (z CompanyZone) needs() (Needs, error) {
	if _, err := zone.Load(string(z)); err != nil {
		return Needs{}, punch.InvalidField("time_zone", "%s", err)
	}
	return Needs{}, nil
}

func (z CompanyZone) decide(d *decision) error {
	if err := z.checkSettings(d); err != nil {
		return err
	}
	company := d.stored.Company
	if company.Zone == string(z) {
		return nil
	}
	if len(d.stored.Settings) == 0 && company.Worked {
		if !d.lifts(oldDays) {
			return punch.Errorf(punch.Conflict, "another zone would change all old days: use --rebuild to recalculate them, "+
				"or first import settings with the new zone from a date on")
		}
		d.refold("", attendance.MinDate, attendance.MaxDate)
	}
	type logged struct {
		Zone string  `json:"zone"`
		Old  *logged `json:"old,omitzero"`
	}
	d.audit("zone", string(z), logged{string(z), &logged{Zone: company.Zone}})
	return nil
}

// checkSettings refuses a zone that the days would not get: those of today, or with a rebuild those of any date.
func (z CompanyZone) checkSettings(d *decision) error {
	if len(d.stored.Settings) == 0 {
		return nil
	}
	versions := []attendance.Settings{*d.stored.settingsOn(d.today)}
	if d.overrides[rebuild] {
		versions = d.stored.versions()
	}
	for i := range versions {
		if s := &versions[i]; s.Zone != string(z) {
			return punch.Errorf(punch.Conflict, "hours are calculated in %s, the zone of the settings from %s, which this command does not change: "+
				"import them with the zone %s by `punchclock company settings %s FILE`, and repeat this command once they apply",
				s.Zone, s.EffectiveFrom, z, d.Company)
		}
	}
	return nil
}
