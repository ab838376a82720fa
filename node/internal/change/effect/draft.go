// Package effect shows what a change would do to people's hours, shifts and leave balances before it is stored. It folds a
// copy of their records with and without the change, and holds no lock meanwhile. It stores nothing, and does not decide
// whether the change is allowed.
package effect

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// MaxPeople is how many people a preview covers.
const MaxPeople = 1000

// week is how far weekly targets and overtime spread the effect of a change.
const week = 7

// Draft collects what is not stored yet: the plans of a dry run, or the punches and corrections of a file. It keeps only what
// concerns the first MaxPeople people, so that its size does not grow with a file. The zero value is empty.
type Draft struct {
	rules    settings.Draft
	everyone dates // those that the rules can alter
	people   map[string]*edits
	badges   []change.Delta[change.BadgeKey, change.Holding]
	punches  map[string][]attendance.Punch // by the id that they carry, which may be a badge
	cut      bool                          // something was left out, because it concerns a further person
}

// edits is what a draft changes for one person.
type edits struct {
	dates       dates
	record      *change.StoredPerson
	assignments []change.Delta[change.DayKey, string]
	shifts      map[attendance.Date]**attendance.Shift // nil where the work pattern applies again
	absences    []change.Delta[change.DayKey, attendance.Absence]
	entries     []change.Delta[change.EntryKey, ledger.Entry]
	allowances  []byte
	rates       *wages.Rates
	corrections []attendance.Correction
	// leaveDates are the dates on which the person's leave balances may change.
	leaveDates dates
	// newLimits are the dates on which an employment would newly begin or end. They are compared however far ahead they lie.
	newLimits []attendance.Date
}

// of returns the edits of a person. For a person beyond the limit it returns edits that nobody reads.
func (d *Draft) of(employee string) *edits {
	if e := d.people[employee]; e != nil {
		return e
	}
	e := &edits{shifts: make(map[attendance.Date]**attendance.Shift)}
	if d.people == nil {
		d.people = make(map[string]*edits)
	}
	if len(d.people) < MaxPeople {
		d.people[employee] = e
	} else {
		d.cut = true
	}
	return e
}

// beginsBefore reports whether the draft is meant for a date before the given one. The first week of its dates is left out, because
// it is compared only in case a weekly rule reaches back.
func (d *Draft) beginsBefore(date attendance.Date) bool {
	begins := func(all dates) bool { return len(all) > 0 && all[0].from+week < date }
	for _, e := range d.people {
		if begins(e.dates) {
			return true
		}
	}
	return d.cut || begins(d.everyone)
}

// AddPlan adds the plan of a dry run. Drafts of shifts count as if they were published.
func (d *Draft) AddPlan(p *change.Plan) {
	d.addRules(p)
	d.addRefolds(p)
	for _, c := range p.People {
		d.of(c.Key).setRecord(c.Old, c.New)
	}
	for _, c := range p.Badges {
		if d.people[c.Key.Badge] != nil {
			d.badges = append(d.badges, c)
		}
	}
	for _, c := range p.Assignments {
		e := d.of(c.Key.Employee)
		e.assignments = append(e.assignments, c)
	}
	d.addShifts(p)
	d.addLeave(p)
	d.addWages(p)
}

func (e *edits) setRecord(old, next *change.StoredPerson) {
	e.record = next
	for _, limit := range limitsOf(next) {
		if old == nil || !slices.ContainsFunc(limitsOf(old), limit.Equal) {
			e.newLimits = append(e.newLimits, dateOfLimit(limit))
		}
	}
	if old == nil || slices.Equal(old.Periods, next.Periods) {
		return
	}
	for _, period := range slices.Concat(old.Periods, next.Periods) {
		if !period.To.IsZero() {
			last := attendance.DateOf(period.To.UTC()) - 1
			e.leaveDates.include(last, last)
		}
	}
}

func (d *Draft) addRules(p *change.Plan) {
	for _, c := range p.Settings {
		d.rules.Settings = append(d.rules.Settings, *c.New)
	}
	for _, c := range p.Schedules {
		d.rules.Schedules = append(d.rules.Schedules, *c.New)
	}
	if span := p.Refold[""]; len(p.Settings)+len(p.Schedules) > 0 && span.To != 0 {
		d.everyone.include(span.From-week, attendance.MaxDate)
	}
	for _, c := range p.Holidays {
		d.rules.Holidays = append(d.rules.Holidays, roster.Holiday{Holiday: *cmp.Or(c.New, c.Old), Remove: c.New == nil})
		d.everyone.include(c.Key.Date-week, c.Key.Date+week)
	}
}

func (d *Draft) addShifts(p *change.Plan) {
	for _, c := range p.Shifts {
		d.of(c.Key.Employee).shifts[c.Key.Date] = c.New
	}
	for _, c := range p.Rota {
		if c.New == nil || c.New.Kind != rota.DraftKind {
			continue
		}
		e := d.of(c.Key.Employee)
		e.dates.include(c.New.Date-week, c.New.Date+week)
		e.shifts[c.New.Date] = nil
		if !c.New.Reset {
			e.shifts[c.New.Date] = &c.New.Shift
		}
	}
}

func (d *Draft) addLeave(p *change.Plan) {
	for _, c := range p.Absences {
		e := d.of(c.Key.Employee)
		e.absences = append(e.absences, c)
		e.leaveDates.include(c.Key.Date, c.Key.Date)
	}
	for _, c := range p.Entries {
		e := d.of(c.Key.Employee)
		e.entries = append(e.entries, c)
		date := cmp.Or(c.New, c.Old).Date
		e.leaveDates.include(date, date+1) // a balance on a year's last day is carried into the next year
	}
	for _, c := range p.Documents {
		if c.Key.Name == change.AllowancesDocument && c.Key.Employee != "" {
			d.of(c.Key.Employee).allowances = *c.New
		}
	}
}

// AddPunch adds a punch under the id that it carries. A punch that is stored already changes nothing.
func (d *Draft) AddPunch(carrier string, p attendance.Punch) {
	d.of(carrier).includePunch(&p)
	if d.people[carrier] == nil {
		return
	}
	if d.punches == nil {
		d.punches = make(map[string][]attendance.Punch)
	}
	d.punches[carrier] = append(d.punches[carrier], p)
}

func (e *edits) includePunch(p *attendance.Punch) {
	const reach = 2 // how many dates before its own a punch can end a session
	date := attendance.DateOf(p.At.UTC())
	e.dates.include(date-reach, date+week)
}

// AddCorrection adds a correction of an employee's days.
func (d *Draft) AddCorrection(employee string, c attendance.Correction) {
	e := d.of(employee)
	e.corrections = append(e.corrections, c)
	e.dates.include(c.WorkDate-1, c.WorkDate+week)
}

// edit returns a timeline with the edits, apart from the punches.
func (e *edits) edit(t attendance.Timeline) attendance.Timeline {
	if p := e.record; p != nil {
		t.Rostered = true
		t.Employment = attendance.Employment{}
		t.Employments = p.Periods
		t.Postings = p.Postings
		t.Location = nil
		if p.Zone != "" {
			t.Location, _ = zone.Load(p.Zone) // the change has checked the name
		}
	}
	t.Assignments = replaced(t.Assignments, e.assignments, func(key change.DayKey, schedule string) attendance.Assignment {
		return attendance.Assignment{From: key.Date, Schedule: schedule}
	})
	t.Absences = replaced(t.Absences, e.absences, func(_ change.DayKey, a attendance.Absence) attendance.Absence { return a })
	t.Shifts = slices.DeleteFunc(slices.Clone(t.Shifts), func(s attendance.DatedShift) bool {
		_, edited := e.shifts[s.Date]
		return edited
	})
	for date, shift := range e.shifts {
		if shift != nil {
			t.Shifts = append(t.Shifts, attendance.DatedShift{Date: date, Shift: *shift})
		}
	}
	t.Corrections = slices.Concat(t.Corrections, e.corrections)
	return t
}

// replaced returns a copy of a list without the old values of some records, and with their new ones.
func replaced[K, V any, T comparable](list []T, deltas []change.Delta[K, V], item func(K, V) T) []T {
	list = slices.Clone(list)
	for _, c := range deltas {
		if c.Old == nil {
			continue
		}
		if i := slices.Index(list, item(c.Key, *c.Old)); i >= 0 {
			list = slices.Delete(list, i, i+1)
		}
	}
	for _, c := range deltas {
		if c.New != nil {
			list = append(list, item(c.Key, *c.New))
		}
	}
	return list
}
