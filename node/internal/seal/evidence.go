package seal

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// Evidence is what the database holds about some people and dates, read at one moment.
type Evidence struct {
	At      time.Time // by the database's clock
	RuleSet *attendance.RuleSet
	Rules   *attendance.Rules
	// RulesChanged has the time at which each rule was saved, by its RuleName.
	RulesChanged map[string]time.Time
	People       []attendance.Timeline
	Names        map[string]string // of these people and the authors of their corrections
	Decisions    map[attendance.ID]*correction.Decision
	// Badges gives the id under which a punch or a void is stored, for those that are stored under a badge rather than
	// under the person's own id.
	Badges   map[Owned]string
	KeptFrom attendance.Date // retention may have removed the records of earlier dates
	// Run is read for the statements of a closing that covers pay, and for a check.
	Run payable.Run
	// Only a check of the seals reads Paid, which is by employee, Adjusted, Periods and FirstClosed.
	Adjusted []board.Person // with the adjustments that the period pays
	Paid     map[string]Paid
	Periods  []payperiod.Period
	// FirstClosed has the earliest closing that the tree knows of each period, by the period's name.
	FirstClosed map[string]time.Time
}

// Owned identifies a person's punch or correction.
type Owned struct {
	Employee string
	ID       attendance.ID
}

// RuleName names a version of the settings, a version of a schedule, or a holiday.
func RuleName(table, name string, date attendance.Date) string {
	switch table {
	case "settings":
		return "the settings from " + date.String()
	case "schedules":
		return "the schedule " + name + " from " + date.String()
	default:
		return "the holiday on " + date.String() + " in the calendar " + name
	}
}

// A statement includes the plans and rules from rulesBack days before its period to rulesForward days after it. A fold
// reads up to 26 days before a period and 16 after it, so both have a few days to spare.
const (
	rulesBack    = 35
	rulesForward = 21
)

// Statement fills in an entry whose period is set. It reports whether the person was employed, punched or is paid in the period.
func (v *Evidence) Statement(e *LogEntry, t *attendance.Timeline) (active bool, err error) {
	s, punches := v.inputs(t, e.From, e.To)
	e.Statement = s
	e.SealedAt = v.At
	h := e.hider()
	h.hideKinds(s.Plan.Absences)
	s.Name = h.hide(Name, v.Names[t.Employee])
	rules := v.Rules
	if s.Rules.hideListedKinds(e.kindReferences()) {
		if rules, err = s.Rules.compile(); err != nil {
			return false, err
		}
	}
	// The fold comes before the punches are copied into the statement, so that a flood does not need memory for both at once.
	days, err := e.foldWithHiddenKinds(rules, punches)
	s.Punches = make([]Punch, len(punches))
	for i := range punches {
		s.Punches[i] = v.punch(t.Employee, punches[i])
	}
	slices.SortFunc(s.Punches, func(a, b Punch) int { return cmp.Or(a.At.Compare(b.At), bytes.Compare(a.ID[:], b.ID[:])) })
	for i := range s.Punches {
		p := &s.Punches[i]
		p.SenderSubject = h.hide(Person, p.SenderSubject)
		p.Badge = h.hide(Badge, p.Badge)
	}
	for i := range s.Corrections {
		c := &s.Corrections[i]
		c.Author = h.hide(Person, c.Author)
		c.DecidedBy = h.hide(Person, c.DecidedBy)
		c.Reason = h.hide(Reason, c.Reason)
		c.DecisionReason = h.hide(Reason, c.DecisionReason)
	}
	s.Rules = s.Rules.withSites(s.ownSites())
	s.Days = DaysOf(days)
	s.Totals = hoursOf(days)
	if pay := payOf(new(v.Run.People[t.Employee])); e.CoversPay && !pay.isEmpty() {
		s.Pay = h.hidePay(pay)
	}
	employed := t.Rostered && slices.ContainsFunc(days, func(d attendance.Day) bool { return d.Status != attendance.NotEmployed })
	return employed || len(s.Days) > 0 || s.Pay != nil, err
}

// hideKinds replaces the kinds of absence with references. It must run before any other value is hidden.
//
// When two kinds fall on one date, the fold prefers the first in byte order, so the references must then sort in the same
// order as the kinds. Otherwise the references are numbered by date, because alphabetical order would hint at which kind is
// "sick".
func (h hider) hideKinds(list []Absence) {
	var kinds []string
	contested := false
	for i, a := range list {
		kinds = append(kinds, a.Kind)
		contested = contested || (i > 0 && list[i-1].Date == a.Date && list[i-1].Kind != a.Kind)
	}
	if contested {
		slices.Sort(kinds)
	}
	for _, kind := range kinds {
		h.hide(AbsenceKind, kind)
	}
	for i := range list {
		list[i].Kind = h.hide(AbsenceKind, list[i].Kind)
	}
}

// inputs returns what the fold of some dates reads: a statement without punches and with nothing hidden yet, and its punches.
func (v *Evidence) inputs(t *attendance.Timeline, from, to attendance.Date) (*Statement, []attendance.Punch) {
	s := &Statement{Employee: t.Employee, FoldVersion: attendance.FoldVersion, ZoneVersion: zone.Version(), Plan: planOf(t, from, to)}
	s.Since, s.Until = v.Rules.Window(from, to)
	s.Rules = v.rulesOf(s.Plan.Assignments, from, to)
	wanted := relevant(t, s.Since, s.Until)
	unwanted := func(p attendance.Punch) bool { return !wanted[p.ID] }
	punches := t.Punches
	if slices.ContainsFunc(punches, unwanted) {
		punches = slices.DeleteFunc(slices.Clone(punches), unwanted)
	}
	for i := range t.Corrections {
		if c := &t.Corrections[i]; wanted[c.ID] {
			s.Corrections = append(s.Corrections, v.Correction(t.Employee, c))
		}
	}
	slices.SortFunc(s.Corrections, func(a, b Correction) int { return cmp.Or(a.MadeAt.Compare(b.MadeAt), bytes.Compare(a.ID[:], b.ID[:])) })
	return s, punches
}

// punch converts a punch for a statement. It drops the phone's location and the sender's teams, which affect no hours and
// which an inspector must not see.
func (v *Evidence) punch(employee string, p attendance.Punch) Punch {
	p.At = p.At.UTC()
	p.ReceivedAt = p.ReceivedAt.UTC()
	p.Place = punch.Place{}
	p.SenderTeams = ""
	return Punch{p, v.Badges[Owned{employee, p.ID}]}
}

// Correction converts a correction for a statement, and adds who decided it and why, if it was decided.
func (v *Evidence) Correction(employee string, c *attendance.Correction) Correction {
	d := cmp.Or(v.Decisions[c.ID], &correction.Decision{})
	return Correction{*c, d.Author, d.Reason, v.Badges[Owned{employee, c.ID}] != ""}
}

// relevant returns the ids of the punches and corrections in a window of time, and of everything that is linked to them,
// directly or indirectly, through a correction's target. The links matter because a correction can move a punch dated 1970
// into the window, and another correction can cancel the first.
func relevant(t *attendance.Timeline, since, until time.Time) map[attendance.ID]bool {
	ids := make(map[attendance.ID]bool, len(t.Punches))
	spans := attendance.PunchSpans(since, until, t.Corrections)
	for i := range t.Punches {
		if p := &t.Punches[i]; slices.ContainsFunc(spans, func(s attendance.Span) bool { return !p.At.Before(s.From) && p.At.Before(s.Until) }) {
			ids[p.ID] = true
		}
	}
	for i := range t.Corrections {
		e := correction.Entry{Correction: t.Corrections[i]}
		if e.Op == attendance.OpShift && !slices.ContainsFunc(t.Punches, func(p attendance.Punch) bool { return sitesource.From(p.Source, e.Source) }) {
			continue // it shifts the punches of a source that this person did not use
		}
		if first, last := e.Dates(); first <= attendance.DateOf(until) && last >= attendance.DateOf(since) {
			ids[e.ID] = true
		}
	}
	for grown := true; grown; {
		grown = false
		for i := range t.Corrections {
			if c := &t.Corrections[i]; c.Target != (attendance.ID{}) && ids[c.ID] != ids[c.Target] {
				ids[c.ID] = true
				ids[c.Target] = true
				grown = true
			}
		}
	}
	return ids
}

// inEffect returns, in date order, the versions that are in effect at any time from rulesBack days before from to
// rulesForward days after to.
func inEffect[T any](versions []T, from, to attendance.Date, begins func(T) attendance.Date) (list []T) {
	first := attendance.MinDate
	for _, v := range versions {
		if begins(v) <= from-rulesBack {
			first = max(first, begins(v))
		}
	}
	for _, v := range versions {
		if first <= begins(v) && begins(v) <= to+rulesForward {
			list = append(list, v)
		}
	}
	slices.SortStableFunc(list, func(a, b T) int { return cmp.Compare(begins(a), begins(b)) })
	return list
}

func planOf(t *attendance.Timeline, from, to attendance.Date) Plan {
	p := Plan{
		Rostered: t.Rostered, Employments: t.Employments,
		Assignments: inEffect(t.Assignments, from, to, func(a attendance.Assignment) attendance.Date { return a.From }),
		Postings:    inEffect(t.Postings, from, to, func(p attendance.Posting) attendance.Date { return p.From }),
	}
	if len(p.Employments) == 0 {
		p.Employments = []attendance.Employment{t.Employment}
	}
	if t.Location != nil {
		p.Zone = t.Location.String()
	}
	for _, s := range t.Shifts {
		p.Shifts = append(p.Shifts, Shift(s))
	}
	for _, a := range t.Absences {
		p.Absences = append(p.Absences, Absence(a))
	}
	slices.SortFunc(p.Shifts, func(a, b Shift) int { return cmp.Compare(a.Date, b.Date) })
	slices.SortFunc(p.Absences, func(a, b Absence) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Part, b.Part), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Minutes, b.Minutes))
	})
	return p
}

// rulesOf returns the rules that a statement needs. It includes only the schedules in assignments, because the names and
// times of other schedules would reveal something about colleagues.
func (v *Evidence) rulesOf(assignments []attendance.Assignment, from, to attendance.Date) Rules {
	all := v.RuleSet
	r := Rules{Settings: inEffect(all.Settings, from, to, func(s attendance.Settings) attendance.Date { return s.EffectiveFrom })}
	if len(r.Settings) == 0 { // the first version also applies before its date
		r.Settings = all.Settings[:1]
	}
	var names []string
	for _, a := range assignments {
		names = append(names, a.Schedule)
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		var versions []attendance.Schedule
		for i := range all.Schedules {
			if all.Schedules[i].Name == name {
				versions = append(versions, all.Schedules[i])
			}
		}
		r.Schedules = append(r.Schedules, inEffect(versions, from, to, func(s attendance.Schedule) attendance.Date { return s.EffectiveFrom })...)
	}
	for _, h := range all.Holidays {
		if from-rulesBack <= h.Date && h.Date <= to+rulesForward {
			r.Holidays = append(r.Holidays, h)
		}
	}
	// An upgrade from a later date changes none of these days, so the statement stays as it was sealed before that upgrade.
	for _, u := range all.Upgrades {
		if u.From <= to {
			r.Upgrades = append(r.Upgrades, u)
		}
	}
	for _, rule := range r.named() {
		if at := v.RulesChanged[rule.name]; at.After(r.ChangedAt) {
			r.ChangedAt = at.UTC()
		}
	}
	return r
}

// named is a rule or a part of a plan, with the first date that it affects.
type named struct {
	name  string
	date  attendance.Date
	value any
}

func (r *Rules) named() (list []named) {
	for i := range r.Settings {
		s := &r.Settings[i]
		list = append(list, named{RuleName("settings", "", s.EffectiveFrom), s.EffectiveFrom, s})
	}
	for i := range r.Schedules {
		s := &r.Schedules[i]
		list = append(list, named{RuleName("schedules", s.Name, s.EffectiveFrom), s.EffectiveFrom, s})
	}
	for i := range r.Holidays {
		h := &r.Holidays[i]
		list = append(list, named{RuleName("calendars", h.Calendar, h.Date), h.Date, h})
	}
	return list
}
