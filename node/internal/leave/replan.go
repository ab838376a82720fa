package leave

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// Replan is a change of one person's shifts on the dates of an approved request.
type Replan struct {
	Before, After Calendar // both cover exactly the dates of the request
	// From is the first date whose absence may change.
	From attendance.Date
}

// replannedWeek is what has happened to the dates of a request within one week.
type replannedWeek struct {
	gained, lost bool // a date has got its first shift, or lost the shift that alone made it count
	counts       bool // some date still has a shift or a standard day
}

// Follow returns the absences of a request with the Standard that they need under the new shifts.
//
// The standard days of someone without a pattern are a guess at the dates that they would have worked. Once a week of
// the request gains a shift, the rota replaces that guess, and only shifts count. If the week then loses all of them, the
// guess returns. Removing a shift that was there at the approval changes nothing, because that is how a manager hands it
// to a colleague, and the person keeps the paid day that they asked for.
func (p Replan) Follow(in *Input, absences []attendance.Absence) []attendance.Absence {
	had := p.Before.shiftDates()
	has := p.After.shiftDates()
	standard := make(map[attendance.Date]int)
	for _, a := range absences {
		standard[a.Date] = a.Standard
	}
	weeks := make(map[attendance.Date]replannedWeek)
	for date := in.From; date <= in.To; date++ {
		week := weeks[p.After.weekOf(date)]
		week.gained = week.gained || (has[date] && !had[date])
		week.lost = week.lost || (had[date] && !has[date] && standard[date] < 0)
		week.counts = week.counts || has[date] || (standard[date] > 0 && date >= p.From)
		weeks[p.After.weekOf(date)] = week
	}

	approvedNow := p.After.Absences(in)
	patternless := p.After.patternless(in)
	absences = slices.Clone(absences)
	for i, a := range absences {
		switch week := weeks[p.After.weekOf(a.Date)]; {
		case a.Date < p.From || !patternless[a.Date]:
		case week.gained && has[a.Date]:
			absences[i].Standard = -1
		case week.gained, week.lost && !week.counts:
			absences[i].Standard = approvedNow[a.Date-in.From].Standard
		}
	}
	return absences
}

// weekOf returns a key that the dates of one week share. A fold reads back from the start of its week, so the key follows
// the fold's own weeks. Two weeks that overlap, because their first day has changed, count as one.
func (c Calendar) weekOf(date attendance.Date) attendance.Date {
	start, _ := c.rules.Window(date, date)
	return attendance.DateOf(start)
}

// shiftDates returns the work dates that have a shift other than standby.
func (c Calendar) shiftDates() map[attendance.Date]bool {
	dates := make(map[attendance.Date]bool)
	c.line.From-- // a night shift can count on the date on which it ends
	for _, day := range attendance.RosterOf(c.line, c.rules) {
		for s := day.Shift; s != nil; s = s.Next {
			dates[day.WorkDate] = dates[day.WorkDate] || !s.Standby
		}
	}
	return dates
}

// patternless returns the dates of a request on which Standard makes a difference while the rota has no shift.
func (c Calendar) patternless(in *Input) map[attendance.Date]bool {
	c.line.Shifts = nil
	absences := in.Absences()
	for i := range absences {
		absences[i].Standard = 1
	}
	patterned := c.shiftDates()
	dates := make(map[attendance.Date]bool)
	for date, totals := range c.credit(absences) {
		dates[date] = len(totals) > 0 && !patterned[date]
	}
	return dates
}
