package settings

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/holidays"
	"github.com/punchclock/punchclock/node/punch"
)

// KeepRules is given in place of a preset by a company that wants the rules which it has.
const KeepRules = "keep"

// Choices are what the guide, a request or a command says about a company's rules. A nil member changes nothing.
type Choices struct {
	Preset          *string           `json:"preset"`
	Holidays        *bool             `json:"holidays"` // false keeps a company without a calendar from getting its country's
	RatesByCalendar *bool             `json:"rates_by_calendar"`
	DeductLunch     *bool             `json:"deduct_lunch"`
	UsualLunch      *attendance.Lunch `json:"usual_lunch"` // goes with DeductLunch
	ApproveOvertime *bool             `json:"approve_overtime"`
}

// Validate names the first member that cannot be applied.
func (c *Choices) Validate() error {
	if c.UsualLunch != nil && (c.DeductLunch == nil || !*c.DeductLunch) {
		return punch.InvalidField("usual_lunch", "needs deduct_lunch to be true")
	}
	probe := attendance.DefaultSettings("UTC")
	probe.UsualLunch = c.UsualLunch
	if err := probe.Validate(); err != nil || c.Preset == nil || *c.Preset == KeepRules {
		return err
	}
	_, err := FindPreset(*c.Preset)
	return err
}

// Apply edits one version of the settings of a company with the given profile. place is the country or state that the same request
// names, or empty. The choices must be valid.
func (c *Choices) Apply(s *attendance.Settings, stored *Profile, place string) {
	if c.Preset == nil {
		followPlace(s, stored, place)
	} else if preset, err := FindPreset(*c.Preset); err == nil {
		*s = preset.Apply(*s)
	}

	s.RatesByCalendar = *cmp.Or(c.RatesByCalendar, &s.RatesByCalendar)
	if c.DeductLunch != nil {
		s.DeductLunch = *c.DeductLunch
		s.UsualLunch = cmp.Or(c.UsualLunch, s.UsualLunch)
		if !s.DeductLunch {
			s.UsualLunch = nil
		}
	}
	switch {
	case c.ApproveOvertime == nil:
	case *c.ApproveOvertime:
		s.OutsideShift = cmp.Or(s.OutsideShift, &attendance.OutsideShift{FlagFromMinutes: 30, ShortLunch: true, StandardDay: true})
	default:
		s.OutsideShift = nil
	}
}

// followPlace gives a company without rules the preset of its place. One that has the federal rules for want of a state gets the breaks
// and overtime of the state that it now names, and keeps its other answers.
func followPlace(s *attendance.Settings, stored *Profile, place string) {
	preset, found := presetOf(place)
	if !found {
		return
	}
	open := stored.OpenQuestions(s, s)
	if slices.Contains(open, RulesQuestion) {
		before := *s
		*s = preset.Apply(before)
		if before.DeductLunch || before.UsualLunch != nil || slices.Contains(stored.Confirmed, LunchQuestion) {
			s.DeductLunch = before.DeductLunch
			s.UsualLunch = before.UsualLunch
		}
	} else if slices.Contains(open, StateQuestion) && countryOf(place) == "US" && usFederal().isFollowedBy(s) {
		s.Pay = preset.applyToPay(s.Pay)
	}
}

// Confirm returns Profile.Confirmed after the choices.
func (c *Choices) Confirm(stored []Question) []Question {
	confirmed := slices.Clone(stored)
	answer := func(changesNothing bool, questions ...Question) {
		confirmed = slices.DeleteFunc(confirmed, func(q Question) bool { return slices.Contains(questions, q) })
		if changesNothing {
			confirmed = append(confirmed, questions...)
		}
	}
	if c.Preset != nil {
		answer(*c.Preset == KeepRules, RulesQuestion, StateRulesQuestion)
	}
	if c.DeductLunch != nil {
		answer(!*c.DeductLunch, LunchQuestion)
	}
	if c.ApproveOvertime != nil {
		answer(!*c.ApproveOvertime, OutsideShiftQuestion)
	}
	slices.Sort(confirmed)
	return confirmed
}

// Calendar returns a draft with the holidays of the place that the same request names, and the calendar that the company is to have in
// place of its current one. Nothing changes unless it has none yet, or only the national one of that state's country.
func (c *Choices) Calendar(set *attendance.RuleSet, current, place string, today attendance.Date) (d Draft, calendar string, err error) {
	if countryOf(place) == "US" {
		place = "US" // the states have no lists of their own
	}
	found, isKnown := holidays.Lookup(place)
	refines := current == countryOf(place) && current != place
	isDeclined := c.Holidays != nil && !*c.Holidays
	if !isKnown || isDeclined || (current != "" && !refines) {
		return d, current, nil
	}
	err = d.addDays(set, found.Code, List{Place: found, Dates: holidays.Observed, LastYear: true}, today)
	if refines {
		d.keepOwnDays(set, current, found.Code)
	}
	return d, found.Code, err
}
