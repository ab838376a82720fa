package store

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// A plan reaches at least planAhead days ahead. Its dates move on every planStep days, which changes its version.
const (
	planAhead = 28
	planStep  = 14
)

// planDates returns the first and the last date of an employee's plan. The plan starts early enough to include last
// night's shift in any zone. A hash of the employee staggers the days on which the dates advance, so that there is no
// morning on which every phone needs a new plan.
func planDates(q VisitQuery) (from, to attendance.Date) {
	today := dateOf(q.Now.UTC())
	start := today - (today+attendance.Date(crc32.ChecksumIEEE([]byte(q.Company+q.Employee))%planStep))%planStep
	return start - 2, start + planStep + planAhead
}

// plannedDates returns the dates of the shifts and absences on which an employee's plan depends.
func plannedDates(q VisitQuery) daySpan {
	reach := loadAll(nil)
	from, to := planDates(q)
	return daySpan{from - reach.back - change.ShiftReach, to + reach.forward + change.ShiftReach}
}

// planInputs are the rows on which a plan depends. They are sorted and limited to the plan's own dates, so that its version
// does not depend on the other visits that were read with it.
type planInputs struct {
	assignments []visitAssignment
	shifts      []datedDocument
	absences    []attendance.Absence
}

func (r *ownVisit) planInputs() planInputs {
	p := r.person
	assignments := sortedBy(p.assignments, func(a, b visitAssignment) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.roster, b.roster))
	})
	shifts := sortedBy(p.shifts, func(a, b datedDocument) int { return cmp.Compare(a.date, b.date) })
	absences := sortedBy(p.absences, func(a, b attendance.Absence) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Part, b.Part),
			cmp.Compare(a.Minutes, b.Minutes), cmp.Compare(a.Standard, b.Standard))
	})
	dates := plannedDates(r.VisitQuery)
	return planInputs{
		assignments: assignments,
		shifts:      slices.DeleteFunc(shifts, func(s datedDocument) bool { return !dates.has(s.date) }),
		absences:    slices.DeleteFunc(absences, func(a attendance.Absence) bool { return !dates.has(a.Date) }),
	}
}

func (r *ownVisit) planVersion(in planInputs, to attendance.Date) string {
	p := r.person
	text := fmt.Appendln(nil, r.rules.Version, int(to), attendance.FoldVersion, zone.Version(),
		p.rostered, p.zone, p.from.Unix(), p.to.Unix(), p.gaps, p.postings)
	for _, a := range in.assignments {
		text = fmt.Appendln(text, "assignment", int(a.From), a.Schedule)
	}
	for _, s := range in.shifts {
		text = fmt.Appendln(text, "shift", int(s.date), s.document)
	}
	for _, a := range in.absences {
		text = fmt.Appendln(text, "absence", int(a.Date), a.Kind, a.Part, a.Minutes, a.Standard)
	}
	return shortDigest(text)
}

func (r *ownVisit) plan(in planInputs, from, to attendance.Date) (list []PlannedDay, err error) {
	p := r.person
	t := attendance.Timeline{
		Company: r.Company, Employee: r.Employee, From: from, To: to, Location: knownZone(p.zone), Rostered: p.rostered,
		Employment: attendance.Employment{From: p.from, To: p.to}, Postings: r.postings, Absences: in.absences,
	}
	if p.gaps != "" {
		if t.Employments, err = employment.Parse(p.from, p.to, p.gaps); err != nil {
			return nil, err
		}
	}
	for _, a := range in.assignments {
		t.Assignments = append(t.Assignments, a.Assignment)
	}
	for _, s := range in.shifts {
		shift, err := parseShift(s.document, r.Company)
		if err != nil {
			return nil, err
		}
		t.Shifts = append(t.Shifts, attendance.DatedShift{Date: s.date, Shift: shift})
	}
	plans := attendance.RosterOf(t, r.rules.Rules)
	for i, d := range attendance.Fold(t, r.rules.Rules, r.Now) {
		work := plans[i].Shift
		for work != nil && work.Standby {
			work = work.Next
		}
		list = append(list, PlannedDay{Date: d.Date, Zone: d.Zone, Shifts: d.Shifts, Standby: d.Standby, Flexible: work != nil && work.Flexible})
	}
	return list, nil
}
