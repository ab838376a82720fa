package change

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// CompanyZone corrects the time zone with which a company was created. New punches are stamped with the new zone, and
// stored punches keep theirs. Days take their zone from the company's settings, and use this zone only while the company
// has no settings. In that case all old days change too, which requires Request.Rebuild.
type CompanyZone string

// CompanyFacts are the facts that a CompanyZone is decided on. No field of Needs asks for them; the caller fills them in.
type CompanyFacts struct {
	Zone        string
	HasSettings bool
	Worked      bool // there is a punch from before today's date in UTC
}

func (z CompanyZone) needs() (Needs, error) {
	if _, err := zone.Load(string(z)); err != nil {
		return Needs{}, punch.InvalidField("time_zone", "%s", err)
	}
	return Needs{WithoutSettings: true}, nil
}

func (z CompanyZone) decide(d *decision) error {
	company := d.stored.Company
	if company.Zone == string(z) {
		return nil
	}
	if !company.HasSettings && company.Worked {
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
