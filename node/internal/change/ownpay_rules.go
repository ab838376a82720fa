package change

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// NeedsColleagues is the error with which Decide asks for an entry of Facts.Colleagues: what applies on a date to the
// employed people other than Employee. It is not part of Needs, because loading it reads the whole roster.
type NeedsColleagues struct {
	Employee string
	Date     attendance.Date
}

func (n *NeedsColleagues) Error() string {
	return "the colleagues of " + n.Employee + " are not loaded"
}

// Placement is what selects a person's rules on a date.
type Placement struct {
	Schedule string
	Site     string
	Shift    *attendance.Shift // planned for a single date; may be nil
}

// These prefixes make the names of rules, which are also the subjects of a batch's entries. No employee id has a colon.
const (
	patternRule  = "pattern:"
	calendarRule = "calendar:"
	siteRule     = "site:"
)

func settingsSubject(from attendance.Date) string { return "settings:" + from.String() }

// ruleEdit says that the plan changes a pattern, a calendar or a site on some dates.
type ruleEdit struct {
	rule     string
	subject  string // of the entries that make the edit
	kind     roster.Kind
	from, to attendance.Date
}

func (d *decision) ruleEdits() (edits []ruleEdit) {
	for _, c := range d.plan.Schedules {
		rule := patternRule + c.Key.Name
		edits = append(edits, ruleEdit{rule, rule, roster.Schedules, c.Key.Date, attendance.MaxDate})
	}
	for _, c := range d.plan.Holidays {
		rule := calendarRule + c.Key.Name
		edits = append(edits, ruleEdit{rule, rule, roster.Holidays, c.Key.Date, c.Key.Date})
	}
	for _, c := range d.plan.Settings {
		for _, site := range editedSites(d.stored.settingsOn(c.Key).Workplace, c.New.Workplace) {
			edits = append(edits, ruleEdit{siteRule + site, settingsSubject(c.Key), roster.Settings, c.Key, attendance.MaxDate})
		}
	}
	return edits
}

// editedSites returns the ids of the sites that differ in more than how they are displayed.
func editedSites(old, next *attendance.Workplace) (ids []string) {
	substance := func(w *attendance.Workplace, id string) attendance.Site {
		site := *cmp.Or(w.Site(id), &attendance.Site{ID: id})
		site.Name = ""
		site.Retired = false
		return site
	}
	none := new(attendance.Workplace)
	sites := slices.Concat(cmp.Or(old, none).Sites, cmp.Or(next, none).Sites)
	for i := range sites {
		if id := sites[i].ID; !slices.Contains(ids, id) && !same(substance(old, id), substance(next, id)) {
			ids = append(ids, id)
		}
	}
	return ids
}

// ruleUse says which of the stored rules apply to a person.
type ruleUse struct {
	hours     Hours
	company   board.Company
	schedules func(DayKey) *attendance.Schedule
	// dates has, for each of her rules, dates on which it applies. It samples the dates on which her rules can begin or
	// end, and those of the plan's edits.
	dates map[string][]attendance.Date
}

// ruleUseOf returns nil if the plan changes no rule, and a *NeedsHours if the person's hours are not loaded yet.
func (d *decision) ruleUseOf(id string) (*ruleUse, error) {
	if len(d.plan.Schedules)+len(d.plan.Holidays)+len(d.plan.Settings) == 0 {
		return nil, nil
	}
	hours, loaded := d.stored.Hours[id]
	if !loaded {
		span := d.plan.Refold[""]
		span.Employee = id
		return nil, &NeedsHours{Span: span}
	}

	dates := []attendance.Date{d.today}
	schedules := make(map[DayKey]attendance.Schedule)
	for i := range hours.Rules.Schedules {
		s := &hours.Rules.Schedules[i]
		schedules[DayKey{Name: s.Name, Date: s.EffectiveFrom}] = *s
		dates = append(dates, s.EffectiveFrom)
	}
	for _, edit := range d.ruleEdits() {
		dates = append(dates, edit.from)
	}
	use := &ruleUse{hours, board.Company{Settings: d.stored.versions()}, inEffect(schedules), make(map[string][]attendance.Date)}
	for i := range hours.Timelines {
		use.sample(&hours.Timelines[i], slices.Clone(dates))
	}
	return use, nil
}

// sample notes the rules that apply on the given dates, and around each change in a timeline.
func (u *ruleUse) sample(t *attendance.Timeline, dates []attendance.Date) {
	for _, a := range t.Assignments {
		dates = append(dates, a.From-1, a.From)
	}
	for _, p := range t.Postings {
		dates = append(dates, p.From-1, p.From)
	}
	shifts := make(map[attendance.Date]*attendance.Shift)
	for _, s := range t.Shifts {
		dates = append(dates, s.Date)
		shifts[s.Date] = s.Shift
	}
	slices.Sort(dates)
	for _, date := range slices.Compact(dates) {
		var assigned attendance.Assignment
		for _, a := range t.Assignments {
			if assigned.From <= a.From && a.From <= date {
				assigned = a
			}
		}
		placement := Placement{assigned.Schedule, attendance.PostingOn(t.Postings, date).Site, shifts[date]}
		for _, rule := range u.rulesOf(placement, date) {
			u.dates[rule] = append(u.dates[rule], date)
		}
	}
}

// rulesOf returns the pattern, the sites and the calendars that a placement selects on a date.
func (u *ruleUse) rulesOf(p Placement, date attendance.Date) []string {
	schedule := cmp.Or(u.schedules(DayKey{Name: p.Schedule, Date: date + 1}), &attendance.Schedule{})
	sites := []string{p.Site}
	for _, first := range append([]*attendance.Shift{p.Shift}, schedule.Cycle...) {
		for s := first; s != nil; s = s.Next {
			if s.Site != "" && !slices.Contains(sites, s.Site) {
				sites = append(sites, s.Site)
			}
		}
	}
	rules := []string{patternRule + p.Schedule}
	company := u.company.On(date)
	for _, site := range sites {
		local := company.At(site)
		rules = append(rules, siteRule+site, calendarRule+cmp.Or(schedule.Calendar, local.Calendar))
	}
	return rules
}

// firstDate returns the first date on which an edit applies to the person.
func (u *ruleUse) firstDate(edit ruleEdit) (date attendance.Date, applies bool) {
	for _, date := range u.dates[edit.rule] {
		if edit.from <= date && date <= edit.to {
			return date, true
		}
	}
	return 0, false
}

// editsSoleRules returns the subjects of the entries that edit a rule which applies to a person and to no other employed
// person.
func (d *decision) editsSoleRules(id string) (subjects []string, err error) {
	use, err := d.ruleUseOf(id)
	if use == nil {
		return nil, err
	}
	_, rostered := d.stored.People[id]
	if !rostered && !slices.ContainsFunc(use.hours.Timelines, func(t attendance.Timeline) bool { return len(t.Assignments) > 0 }) {
		return nil, nil // no rule applies to a program, although it seems to have the company's calendar
	}
	shared := make(map[string]bool)
	for _, edit := range d.ruleEdits() {
		if _, applies := use.firstDate(edit); !applies {
			continue
		}
		if _, known := shared[edit.rule]; !known {
			if shared[edit.rule], err = d.shares(id, edit.rule, use); err != nil {
				return nil, err
			}
		}
		if !shared[edit.rule] {
			subjects = append(subjects, edit.subject)
		}
	}
	return subjects, nil
}

// shares reports whether a colleague has one of a person's rules today, or else on the nearest date on which the person
// has it. So assigning the rule to someone from a distant date does not make it a shared one.
func (d *decision) shares(id, rule string, use *ruleUse) (bool, error) {
	distance := func(date attendance.Date) attendance.Date { return max(date-d.today, d.today-date) }
	date := slices.MinFunc(use.dates[rule], func(a, b attendance.Date) int { return cmp.Compare(distance(a), distance(b)) })
	need := NeedsColleagues{id, date}
	colleagues, loaded := d.stored.Colleagues[need]
	if !loaded {
		return false, &need
	}
	if len(colleagues) == 0 {
		// A founder enters the company's holidays before she adds its staff.
		return rule == calendarRule+use.company.On(date).Calendar, nil
	}
	return slices.ContainsFunc(colleagues, func(p Placement) bool { return slices.Contains(use.rulesOf(p, date), rule) }), nil
}
