package seal

import (
	"cmp"
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// Statement is the record of one person's pay period. It holds every input of the fold and the resulting hours, so that a
// verifier can recompute the hours from the statement alone. A field marked as hidden holds a reference into
// LogEntry.Hidden instead of its value.
type Statement struct {
	Employee    string `json:"employee"`
	Name        string `json:"name,omitempty"` // hidden
	FoldVersion int    `json:"fold_version"`
	ZoneVersion string `json:"zone_version"`
	// The statement has every punch from Since to before Until. That is more than the period, because weekly overtime
	// looks back and a night shift ends later.
	Since       time.Time    `json:"since"`
	Until       time.Time    `json:"until"`
	Punches     []Punch      `json:"punches"`
	Corrections []Correction `json:"corrections"`
	Plan        Plan         `json:"plan"`
	Rules       Rules        `json:"rules"`
	Days        []Day        `json:"days"`
	Totals      Hours        `json:"totals"`
	Pay         *Pay         `json:"pay,omitzero"` // in the statement of a closing that covers pay, unless the run pays nothing
}

// Punch is a punch with the badge under which it is stored, if that is not the person's own id.
type Punch struct {
	attendance.Punch
	Badge string `json:"badge,omitempty"` // hidden
}

// Correction is a correction, or a requested correction together with the decision about it. For a decided request, MadeAt
// is the time of the decision.
type Correction struct {
	attendance.Correction
	DecidedBy      string `json:"decided_by,omitempty"`
	DecisionReason string `json:"decision_reason,omitempty"`
	Inherited      bool   `json:"inherited,omitzero"` // a void that was filed under a badge of the person
}

// Plan is what the person was to work.
type Plan struct {
	Zone        string                  `json:"zone,omitempty"` // the person's own
	Rostered    bool                    `json:"rostered"`
	Employments []attendance.Employment `json:"employments"`
	Assignments []attendance.Assignment `json:"assignments,omitempty"`
	Postings    []attendance.Posting    `json:"postings,omitempty"`
	Shifts      []Shift                 `json:"shifts,omitempty"`
	Absences    []Absence               `json:"absences,omitempty"`
}

// Shift is an attendance.DatedShift.
type Shift struct {
	Date  attendance.Date   `json:"date"`
	Shift *attendance.Shift `json:"shift"`
}

// Absence is an attendance.Absence with all its members.
type Absence struct {
	Date     attendance.Date `json:"date"`
	Kind     string          `json:"kind"` // hidden
	Part     attendance.Part `json:"part"`
	Minutes  int             `json:"minutes,omitzero"`
	Standard int             `json:"standard,omitzero"`
}

// Rules are the versions that apply to the person near the period.
type Rules struct {
	Settings  []attendance.Settings `json:"settings"`
	Schedules []attendance.Schedule `json:"schedules,omitempty"`
	Holidays  []attendance.Holiday  `json:"holidays,omitempty"`
	Upgrades  []attendance.Upgrade  `json:"upgrades,omitempty"`
	ChangedAt time.Time             `json:"changed_at,omitzero"` // when the latest of them was saved
	// BankedKind is the reference that stands for time off for overtime. It is set only if work has covered some of that time off.
	BankedKind string `json:"banked_kind,omitempty"`
}

func (r *Rules) compile() (*attendance.Rules, error) {
	return attendance.NewRules(attendance.RuleSet{Settings: r.Settings, Schedules: r.Schedules, Holidays: r.Holidays, Upgrades: r.Upgrades})
}

// Day is a date with work, a target or an absence.
type Day struct {
	Date     attendance.Date `json:"date"`
	Sites    []string        `json:"sites,omitempty"`
	Sessions []Session       `json:"sessions,omitempty"`
	Hours    Hours           `json:"hours"`
}

// Session is the time from an in to its out, in the time zone of its date.
type Session struct {
	Start time.Time               `json:"start"`
	End   time.Time               `json:"end"`
	State attendance.SessionState `json:"state"`
}

// Hours are the totals of a day or a period, in seconds. Those that are zero are left out.
type Hours struct {
	Worked         int64                     `json:"worked,omitzero"`
	Rounded        int64                     `json:"worked_rounded,omitzero"`
	Target         int64                     `json:"target,omitzero"`
	Break          int64                     `json:"break,omitzero"`
	AutomaticBreak int64                     `json:"automatic_break,omitzero"`
	Late           int64                     `json:"late,omitzero"`
	Early          int64                     `json:"early,omitzero"`
	Overtime       int64                     `json:"overtime,omitzero"` // daily and weekly, from the rounded time
	Holiday        int64                     `json:"holiday,omitzero"`
	HolidayWorked  int64                     `json:"holiday_worked,omitzero"`
	Unapproved     int64                     `json:"unapproved,omitzero"`
	Declined       int64                     `json:"declined,omitzero"`
	Standby        int64                     `json:"standby,omitzero"`
	OvertimeRates  []attendance.OvertimeRate `json:"overtime_rates,omitempty"`
	Premiums       []attendance.Amount       `json:"premiums,omitempty"`
	Absences       []attendance.AbsenceTotal `json:"absences,omitempty"`
	Shares         []attendance.Share        `json:"shares,omitempty"`
	Unrequested    int64                     `json:"unrequested,omitzero"`
	Banked         []attendance.Banked       `json:"banked,omitempty"`
}

func hoursOf(days []attendance.Day) Hours {
	return hoursOfSummary(new(summary.Of(days...)))
}

func hoursOfSummary(p *summary.Summary) Hours {
	return Hours{
		Worked: p.Worked, Rounded: p.WorkedRounded, Target: p.Target, Break: p.Break, AutomaticBreak: p.AutomaticBreak, Late: p.Late, Early: p.Early,
		Overtime: p.Overtime(), Holiday: p.Holiday, HolidayWorked: p.HolidayWorked,
		Unapproved: p.Unapproved, Declined: p.Declined, Standby: p.Standby,
		OvertimeRates: p.OvertimeRates, Premiums: p.Premiums, Absences: p.AbsenceTotals, Shares: p.Shares,
		Unrequested: p.Unrequested, Banked: p.Banking,
	}
}

// DaysOf returns folded days as a statement has them.
func DaysOf(days []attendance.Day) (list []Day) {
	for i := range days {
		d := &days[i]
		if d.Totals == (attendance.Totals{}) && len(d.Sessions)+len(d.AbsenceTotals)+d.Inputs.Punches == 0 {
			continue
		}
		day := Day{Date: d.Date, Hours: hoursOf(days[i : i+1])}
		at := func(site string) {
			if site != "" && !slices.Contains(day.Sites, site) {
				day.Sites = append(day.Sites, site)
			}
		}
		at(d.Site)
		for _, s := range d.Sessions {
			day.Sessions = append(day.Sessions, Session{s.Start, s.End, s.State})
			at(s.Site)
		}
		list = append(list, day)
	}
	return list
}

// fold derives the days from the statement and its punches alone, as they were at its sealing. It uses the
// statement's own time zone table if this process knows it.
func (e *LogEntry) fold(rules *attendance.Rules, punches []attendance.Punch) (_ []attendance.Day, err error) {
	s := e.Statement
	t := attendance.Timeline{
		Company: e.Company, Employee: s.Employee, From: e.From, To: e.To, Punches: punches, Rostered: s.Plan.Rostered,
		Employments: s.Plan.Employments, Assignments: s.Plan.Assignments, Postings: s.Plan.Postings, BankedKind: s.Rules.BankedKind,
	}
	zones := zone.Of(s.ZoneVersion)
	if zones != zone.Current() {
		if rules, err = rules.WithZones(zones.Load); err != nil {
			return nil, err
		}
	}
	if s.Plan.Zone != "" {
		t.Location, err = zones.Load(s.Plan.Zone)
	}
	for i := range s.Corrections {
		t.Corrections = append(t.Corrections, s.Corrections[i].Correction)
	}
	for _, shift := range s.Plan.Shifts {
		t.Shifts = append(t.Shifts, attendance.DatedShift(shift))
		if err == nil {
			err = attendance.DatedShift(shift).Validate()
		}
	}
	for _, a := range s.Plan.Absences {
		t.Absences = append(t.Absences, attendance.Absence(a))
	}
	if err != nil {
		return nil, err
	}
	return attendance.Fold(t, rules, e.SealedAt), nil
}

// ErrNotRecomputed means that this release cannot derive a statement's hours. They may well be right.
var ErrNotRecomputed = errors.New("the hours were not recomputed")

// These limit the statements that are recomputed. The fold compares some lists pairwise, which takes quadratic time, and a
// file may come from anyone.
const (
	maxPunches = 100_000
	maxListed  = 5000 // corrections, and each list of the plan
	maxDates   = 367
)

// recompute derives the hours from the sealed inputs, and names the first that differ from the sealed ones.
func (e *LogEntry) recompute() error {
	s := e.Statement
	p := &e.Statement.Plan
	switch {
	case s.FoldVersion > attendance.FoldVersion:
		return fmt.Errorf("%w: they were derived by fold version %d and this release has version %d; verify with the release that sealed them",
			ErrNotRecomputed, s.FoldVersion, attendance.FoldVersion)
	case len(s.Punches) > maxPunches ||
		max(len(s.Corrections), len(p.Employments), len(p.Assignments), len(p.Postings), len(p.Shifts), len(p.Absences)) > maxListed:
		return fmt.Errorf("%w: the limits are %d punches, and %d corrections or parts of the plan", ErrNotRecomputed, maxPunches, maxListed)
	}
	rules, err := s.Rules.compile()
	var days []attendance.Day
	if err == nil {
		punches := make([]attendance.Punch, len(s.Punches))
		for i := range s.Punches {
			punches[i] = s.Punches[i].Punch
		}
		days, err = e.fold(rules, punches)
	}
	if err != nil {
		return fmt.Errorf("%w: this release cannot use their rules: %w", ErrNotRecomputed, err)
	}
	err = otherHours(s, DaysOf(days), hoursOf(days))
	if err != nil && s.ZoneVersion != zone.Of(s.ZoneVersion).Version {
		return fmt.Errorf("%w: they need the time zone table %.20q, and with this release's table %s %w", ErrNotRecomputed, s.ZoneVersion, zone.Version(), err)
	}
	if s.FoldVersion < attendance.FoldVersion {
		return cmp.Or(correctedDays(s, DaysOf(days)), err)
	}
	return err
}

func otherHours(s *Statement, days []Day, totals Hours) error {
	for i := range max(len(days), len(s.Days)) {
		sealed := Day{Date: attendance.MaxDate}
		derived := Day{Date: attendance.MaxDate}
		if i < len(s.Days) {
			sealed = s.Days[i]
		}
		if i < len(days) {
			derived = days[i]
		}
		if !same(sealed, derived) {
			return fmt.Errorf("the hours of %s do not follow from the sealed punches and rules", min(sealed.Date, derived.Date))
		}
	}
	if !same(s.Totals, totals) {
		return errors.New("the totals are not the sum of the days")
	}
	return nil
}

// same reports whether two values have the same JSON. In that form, two times for the same instant and offset are equal
// even if their locations differ.
func same[T any](a, b T) bool {
	x, err := json.Marshal(a)
	y, other := json.Marshal(b)
	return err == nil && other == nil && string(x) == string(y)
}
