package change

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"maps"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// Holidays imports holidays. Unlike a rule, a holiday may be added for a past date without a rebuild, because it only
// records a fact.
type Holidays []roster.Holiday

func (Holidays) needs() (Needs, error) { return Needs{Holidays: true}, nil }

func (list Holidays) decide(d *decision) error {
	for _, h := range list {
		d.entry(calendarRule+h.Calendar, func() roster.Outcome {
			key := DayKey{Name: h.Calendar, Date: h.Date}
			var refusal error
			if !h.Remove && h.Name != d.stored.Holidays[key].Name {
				refusal = usertext.CheckCharacters("name", h.Name)
			}
			return set(d.next.Holidays, key, h.Holiday, h.Remove, refusal)
		})
	}
	return nil
}

// Schedules imports versions of work patterns.
type Schedules []attendance.Schedule

func (Schedules) needs() (Needs, error) { return Needs{Schedules: true, Past: true}, nil }

func (list Schedules) decide(d *decision) error {
	d.version = new(d.stored.Version(roster.Schedules))
	for i := range list {
		s := &list[i]
		d.entry(patternRule+s.Name, func() roster.Outcome {
			refusal := d.checkCycle(s)
			if refusal == nil {
				refusal = checkNewLabels(scheduleLabels, *s, maps.Values(d.stored.Schedules))
			}
			if refusal == nil {
				refusal = d.spareOldDays(s.EffectiveFrom)
			}
			return set(d.next.Schedules, DayKey{Name: s.Name, Date: s.EffectiveFrom}, *s, false, refusal)
		})
	}
	return nil
}

// Settings imports versions of the settings.
type Settings []attendance.Settings

func (list Settings) needs() (Needs, error) {
	n := Needs{Past: true, Documents: []DocumentKey{{Name: AllowancesDocument}}}
	for i := range list {
		n.AbsenceKinds = n.AbsenceKinds || listsKinds(&list[i])
	}
	return n, nil
}

// decide lets only an owner or an operator change self_approval in a company that has an owner. For anyone else, each
// imported version must have the same value as the stored version in effect on its date, so that they can neither
// schedule a change of the setting nor bring a scheduled one forward.
func (list Settings) decide(d *decision) error {
	d.version = new(d.stored.Version(roster.Settings))
	for i := range list {
		s := &list[i]
		if !d.By.Governs() && d.hasOwner() && s.SelfApproval != d.stored.settingsOn(s.EffectiveFrom).SelfApproval {
			return refuse(punch.Forbidden, "self_approval", "only an owner may change self_approval; send its current value")
		}
		d.entry(settingsSubject(s.EffectiveFrom), func() roster.Outcome {
			whole := settings.WithWorkplace(*s, inOrder(d.next.Settings, cmp.Compare))
			refusal := d.checkWorkplace(&whole)
			if refusal == nil {
				refusal = checkNewLabels(settingsLabels, whole, maps.Values(d.stored.Settings))
			}
			if refusal == nil {
				refusal = d.checkKinds(&whole)
			}
			if refusal == nil {
				refusal = d.checkKeepsBank(&whole, list[i+1:])
			}
			if refusal == nil {
				refusal = d.spareOldDays(s.EffectiveFrom)
			}
			return set(d.next.Settings, s.EffectiveFrom, whole, false, refusal)
		})
	}
	d.warnOfLaterVersions(list)
	return d.followBank()
}

// Version returns what If-Match is compared with in an import of schedules, or else of settings.
func (f *Facts) Version(kind roster.Kind) string {
	if kind == roster.Schedules {
		return etag.Version(inOrder(f.Schedules, DayKey.compare))
	}
	return etag.Version(f.versions())
}

// Rules imports the holidays, schedules and settings that a function drafts from the stored rules. The function runs
// under the company's lock, so the rules cannot change in between. It may be called more than once.
type Rules func(stored *attendance.RuleSet) (settings.Draft, error)

func (Rules) needs() (Needs, error) {
	return Needs{Schedules: true, Holidays: true, Past: true, Documents: []DocumentKey{{Name: AllowancesDocument}}}, nil
}

func (draft Rules) decide(d *decision) error {
	if len(d.barred) > 0 {
		return ErrOwnPay // the parts of a draft belong together, so the rest must not be applied alone
	}
	c, err := draft(new(d.stored.ruleSet()))
	if err != nil {
		return err
	}
	if err := Holidays(c.Holidays).decide(d); err != nil {
		return err
	}
	if err := Schedules(c.Schedules).decide(d); err != nil {
		return err
	}
	if err := Settings(c.Settings).decide(d); err != nil {
		return err
	}
	// The imports above have each set a version, but Rules does not support If-Match.
	d.version = nil
	return nil
}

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
