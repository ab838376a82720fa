package change

import (
	"encoding/json/jsontext"
	"encoding/json/v2"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/punch"
)

// ProfileDocument names the company's profile among its documents.
const ProfileDocument = "profile"

// Company edits a company's profile and settings. If the company has no punch from before today, the edit applies to
// every version of the settings. Otherwise it applies from today on.
type Company struct {
	Profile   settings.ProfilePatch
	Settings  func(*attendance.Settings) // may be nil
	Workplace *attendance.Workplace      // the sites and jobs that apply from today on; nil keeps the stored ones
}

func (Company) needs() (Needs, error) {
	return Needs{Profile: true, Past: true, Documents: []DocumentKey{{Name: ProfileDocument}, {Name: AllowancesDocument}}}, nil
}

func (c Company) decide(d *decision) (err error) {
	// Readers look up the sites for the current work date, which is still yesterday until the day boundary. The edit must
	// start on that date, or they would not see it yet.
	if c.Workplace != nil {
		d.today = board.Today(d.stored.Now, *d.stored.settingsOn(d.today), d.zone)
	}
	from := attendance.MinDate
	if d.stored.FirstPunch < d.today {
		from = d.today
	}
	edited := settings.EditFrom(d.stored.versions(), from, func(s *attendance.Settings) {
		if c.Settings != nil {
			c.Settings(s)
		}
		if c.Workplace != nil {
			s.Workplace = settings.CarryWorkplace(s.Workplace, d.workplaceFrom(d.today), c.Workplace)
		}
	})
	if err := Settings(edited).decide(d); err != nil {
		return err
	}
	for _, o := range d.plan.Outcomes {
		if o.Err != nil {
			return o.Err
		}
	}

	if wanted := c.Profile.SignOff; wanted != nil && *wanted == d.stored.Profile.SignsOff() {
		c.Profile.SignOff = nil // so that the member stays absent until it is used
	}
	if c.Profile.SignOff != nil && !d.By.Governs() && d.hasOwner() {
		return refuse(punch.Forbidden, "sign_off", "only an owner may change sign_off")
	}

	d.version = new(CompanyVersion(d.stored.Profile, d.stored.versions()))
	key := DocumentKey{Name: ProfileDocument}
	if c.Profile != (settings.ProfilePatch{}) {
		d.next.Documents[key], err = overlay(d.stored.Documents[key], c.Profile)
	}
	return err
}

// CompanyVersion is the version that an edit of the company is compared with.
func CompanyVersion(p settings.Profile, settings []attendance.Settings) string {
	p.SetupDone = false // left out, because the first employee or punch may set it without an edit
	return etag.Version(p, settings)
}

// overlay returns the JSON object base with the members of patch written over it. It keeps all other members, including
// those that only a newer release knows.
func overlay(base, patch any) (jsontext.Value, error) {
	var members map[string]jsontext.Value
	for _, object := range []any{base, patch} {
		encoded, err := json.Marshal(object)
		if err != nil {
			return nil, err
		}
		if err := json.Unmarshal(encoded, &members); err != nil {
			return nil, err
		}
	}
	return json.Marshal(members, json.Deterministic(true))
}
