package settings

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// Preset is a set of rules for breaks, lunches and overtime, and of legal limits.
type Preset struct {
	Name      string              `json:"preset"`
	Title     string              `json:"title"`
	Place     string              `json:"place,omitempty"` // the country or state whose companies get it by default
	Follows   []string            `json:"follows"`
	LeavesOut []string            `json:"leaves_out"`
	Pay       attendance.PayRules `json:"pay"`
	Limits    attendance.Limits   `json:"limits"`
	// DeductLunch says whether a lunch that was not punched is deducted. If it is nil, the company's choice stays.
	DeductLunch *bool `json:"deduct_lunch,omitzero"`
	// UsualLunch goes with DeductLunch, for a company that has no usual lunch of its own.
	UsualLunch *attendance.Lunch `json:"usual_lunch,omitzero"`
	// RatesByCalendar says that the preset needs that setting. Other presets leave it as it is.
	RatesByCalendar bool `json:"rates_by_calendar,omitzero"`
	// OvertimeBank is the time off in place of pay that the law allows. A company chooses it separately, so Apply does not set it.
	OvertimeBank *attendance.OvertimeBank `json:"overtime_bank,omitzero"`
	// BankWarning says why a company under this law should not bank overtime, or no more than OvertimeBank does.
	BankWarning string `json:"overtime_bank_warning,omitempty"`
}

const hour = 60 // minutes

// Presets returns every preset. The caller may change the result.
func Presets() []Preset {
	none := Preset{Name: "none", Title: "No rules", LeavesOut: []string{"all required breaks, overtime and legal limits"}}
	return []Preset{usFederal(), california(), germany(), china(), none}
}

// ExceedsBank reports whether pay rules bank overtime that the preset warns against.
func (p *Preset) ExceedsBank(pay *attendance.PayRules) bool {
	if p.BankWarning == "" || pay == nil || pay.OvertimeBank == nil {
		return false
	}
	bank := pay.OvertimeBank
	return bank.WorkingDays != nil || bank.Holidays != nil || (bank.RestDays != nil && p.OvertimeBank == nil)
}

// FindPreset returns the preset with a name, in any case.
func FindPreset(name string) (Preset, error) {
	var names []string
	for _, p := range Presets() {
		if strings.EqualFold(p.Name, name) {
			return p, nil
		}
		names = append(names, p.Name)
	}
	return Preset{}, punch.InvalidField("preset", "must be one of %s, is %.64q", strings.Join(names, ", "), name)
}

// presetOf returns the preset of a state, or else that of its country.
func presetOf(place string) (preset Preset, found bool) {
	all := Presets()
	for _, code := range []string{place, countryOf(place)} {
		if i := slices.IndexFunc(all, func(p Preset) bool { return p.Place == code }); i >= 0 && code != "" {
			return all[i], true
		}
	}
	return Preset{}, false
}

// Apply returns s with the preset's breaks, lunches, overtime and limits. Every other pay rule, such as rounding and premiums,
// is the company's own choice under each of these laws, so it is kept.
func (p Preset) Apply(s attendance.Settings) attendance.Settings {
	s.Pay = p.applyToPay(s.Pay)
	s.Limits = p.Limits
	s.RatesByCalendar = s.RatesByCalendar || p.RatesByCalendar
	if p.DeductLunch != nil {
		s.DeductLunch = *p.DeductLunch
		s.UsualLunch = cmp.Or(s.UsualLunch, p.UsualLunch)
		if !s.DeductLunch {
			s.UsualLunch = nil
		}
	}
	return s
}

// ApplyToSite returns a site whose people are paid as they would be if their company had the preset. Where that gives the company's
// rule for lunch, the site goes on following the company.
func (p Preset) ApplyToSite(site attendance.Site, company *attendance.Settings) attendance.Site {
	rules := p.Apply(attendance.Settings{Pay: site.Pay, DeductLunch: company.DeductLunch, UsualLunch: company.UsualLunch})
	// Pay must not be nil, because that would make the site inherit the company's pay rules.
	site.Pay = cmp.Or(rules.Pay, new(attendance.PayRules))
	site.Limits = &rules.Limits
	site.DeductLunch = nil
	site.UsualLunch = nil
	if rules.DeductLunch != company.DeductLunch || rules.UsualLunch != company.UsualLunch {
		site.DeductLunch = &rules.DeductLunch
		site.UsualLunch = rules.UsualLunch
	}
	return site
}

func (p Preset) applyToPay(own *attendance.PayRules) *attendance.PayRules {
	pay := *cmp.Or(own, &attendance.PayRules{})
	pay.Breaks = p.Pay.Breaks
	pay.BreakRules = p.Pay.BreakRules
	pay.Overtime = p.Pay.Overtime
	pay.OvertimeTiers = p.Pay.OvertimeTiers
	if reflect.ValueOf(pay).IsZero() {
		return nil
	}
	return &pay
}

// isFollowedBy reports whether settings have the preset's breaks and overtime unchanged.
func (p Preset) isFollowedBy(s *attendance.Settings) bool {
	return reflect.DeepEqual(p.applyToPay(s.Pay), s.Pay)
}

const federalBankWarning = "29 U.S.C. § 207(o) allows time off in place of overtime pay only at public agencies, at 1.5 hours or more for each hour. " +
	"A private employer must pay the overtime of non-exempt employees."

func usFederal() Preset {
	return Preset{
		Name: "us-federal", Place: "US", Title: "United States (federal)", DeductLunch: new(false), BankWarning: federalBankWarning,
		Follows: []string{
			"29 CFR 778.101 and 778.104: time and a half after 40 hours in a workweek",
			"29 CFR 785.18: rest breaks of up to 20 minutes are paid",
		},
		LeavesOut: []string{
			"state law, exempt employees and minors",
			"the work periods of hospitals, police and fire services",
			"cutting a night shift where the workweek ends",
		},
		Pay: attendance.PayRules{
			BreakRules:    &attendance.BreakRules{PaidUpToMinutes: 20},
			OvertimeTiers: []attendance.OvertimeTier{{Basis: attendance.PerWeek, AfterMinutes: 40 * hour, Multiplier: 1.5}},
		},
	}
}

func california() Preset {
	return Preset{
		Name: "california", Place: "US-CA", Title: "California", DeductLunch: new(false),
		BankWarning: federalBankWarning + " Labor Code § 204.3 does not lift that, and itself needs a written agreement and a limit of 240 hours.",
		Follows: []string{
			"Labor Code § 510: time and a half after 8 hours a day, after 40 a week and on the seventh day; " +
				"double time after 12 hours a day and after 8 on the seventh day",
			"Labor Code § 512: a day of over 5 hours needs 30 minutes of meal break, and one of over 10 hours needs 60",
			"Wage Orders § 11: a meal of under 30 minutes counts as work",
			"29 CFR 785.18: rest breaks of up to 20 minutes are paid",
		},
		LeavesOut: []string{
			"the extra hour of pay for a missed break, meal waivers, the timing and number of meal breaks, and missed rest breaks",
			"alternative workweeks, collective agreements, exempt employees and minors",
			"cutting a night shift where the workday ends",
		},
		Pay: attendance.PayRules{
			Breaks:     []attendance.Break{{AfterMinutes: 5 * hour, Minutes: 30}, {AfterMinutes: 10 * hour, Minutes: 60}},
			BreakRules: &attendance.BreakRules{PaidUpToMinutes: 29, MinimumMinutes: 30},
			OvertimeTiers: []attendance.OvertimeTier{
				{Basis: attendance.PerDay, AfterMinutes: 8 * hour, Multiplier: 1.5},
				{Basis: attendance.PerDay, AfterMinutes: 12 * hour, Multiplier: 2},
				{Basis: attendance.PerWeek, AfterMinutes: 40 * hour, Multiplier: 1.5},
				{Basis: attendance.SeventhDay, Multiplier: 1.5},
				{Basis: attendance.SeventhDay, AfterMinutes: 8 * hour, Multiplier: 2},
			},
		},
	}
}

func germany() Preset {
	return Preset{
		Name: "germany", Place: "DE", Title: "Germany", DeductLunch: new(false),
		Follows: []string{
			"ArbZG § 3: more than 10 hours a day or 48 a week is marked",
			"ArbZG § 4: breaks of 30 minutes after 6 hours and 45 after 9, in parts of at least 15, and at most 6 hours without one",
			"ArbZG § 5: less than 11 hours of rest is marked",
		},
		LeavesOut: []string{
			"deducting a break that was not recorded: the day is marked instead",
			"averaging over six months, night and Sunday work, collective agreements and minors",
			"overtime pay, which contracts decide",
		},
		Pay: attendance.PayRules{
			Breaks:     []attendance.Break{{AfterMinutes: 6 * hour, Minutes: 30}, {AfterMinutes: 9 * hour, Minutes: 45}},
			BreakRules: &attendance.BreakRules{MinimumMinutes: 15, LongestStretchMinutes: 6 * hour},
		},
		Limits: attendance.Limits{RestMinutes: 11 * hour, DayMinutes: 10 * hour, WeekMinutes: 48 * hour},
	}
}

func china() Preset {
	return Preset{
		Name: "china", Place: "CN", Title: "China", DeductLunch: new(true), UsualLunch: &attendance.Lunch{Start: 12 * hour, End: 13 * hour},
		Follows: []string{
			"Labour Law articles 36 and 44: 1.5 times after 8 hours on a working day, twice on a rest day, and three times on a statutory holiday",
			"State Council Decree 174, article 3: work beyond 40 hours a week falls on a rest day, and is paid twice",
			"Lunch is not working time, so it is deducted even if it is not punched (12:00 to 13:00 on a day without a shift)",
			"Labour Law article 41: more than 3 hours of overtime on a day of 8 hours is marked",
		},
		LeavesOut: []string{
			"time off in place of the pay for a rest day, unless the company turns on time off for overtime or pairs the two days in the rota",
			"the limit of 36 hours of overtime a month",
			"comprehensive and irregular working hours, local rules and minors",
		},
		Pay: attendance.PayRules{
			OvertimeTiers: []attendance.OvertimeTier{
				{Basis: attendance.PerDay, AfterMinutes: 8 * hour, Multiplier: 1.5},
				{Basis: attendance.OnRestDays, Multiplier: 2},
				{Basis: attendance.OnHolidays, Multiplier: 3},
				{Basis: attendance.PerStandardWeek, AfterMinutes: 40 * hour, Multiplier: 2},
			},
		},
		OvertimeBank:    &attendance.OvertimeBank{Months: 6, RestDays: &attendance.BankRule{Ratio: 1}},
		BankWarning:     "Labour Law article 44 allows time off in place of pay only for a rest day. Overtime on a working day or on a statutory holiday must be paid.",
		RatesByCalendar: true,
		Limits:          attendance.Limits{DayMinutes: 11 * hour},
	}
}
