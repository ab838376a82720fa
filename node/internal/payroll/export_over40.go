package payroll

import (
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// Form W-2 reports only the overtime that federal law requires, which is the work beyond 40 hours in a workweek, whatever the
// company's own rules pay. The export derives it from the stored days, so that it is also known for runs that are closed.
//
// A run gets the amount by which the excess of each week has grown during it. So a week that spans two runs is counted once,
// and a late correction counts in the run that pays its adjustment.

const (
	hoursOver40 = "hours_over_40"
	fortyHours  = 40 * summary.Unit
)

// credit is the rounded work of a day or of an adjustment.
type credit struct {
	workDate, paidOn attendance.Date
	seconds          int64
}

// overForty calculates hoursOver40 for the people of one export.
type overForty struct {
	run   *Export
	rules *attendance.Rules // without schedules and holidays
	// leadIn has each person's work before the run, as far as it affects the first workweek.
	leadIn map[string][]credit
}

func (l *Layout) needsOverForty() bool {
	return l != nil && slices.ContainsFunc(slices.Concat(l.Columns, l.PayCodes), func(f Field) bool { return f.Field == hoursOver40 })
}

func (r *Export) newOverForty() (*overForty, error) {
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: r.Settings, Upgrades: r.Upgrades})
	if err != nil {
		return nil, err
	}
	o := &overForty{run: r, rules: rules, leadIn: make(map[string][]credit)}
	span := board.Span{From: o.firstOf(r.From), To: r.From - 1, Limit: pageDays / 14}
	for more := span.From < r.From; more; {
		var page []board.Person
		if page, more, err = r.Read(span); err != nil {
			return nil, err
		}
		for i := range page {
			if o.leadIn[page[i].Employee], err = creditsOf(&page[i], span.From, span.To); err != nil {
				return nil, err
			}
			span.After = page[i].Employee
		}
	}
	return o, nil
}

// of returns a person's amount. paid are the adjustments that the run pays.
func (o *overForty) of(p *board.Person, paid []fold.Adjustment) (int64, error) {
	r := o.run
	credits, err := creditsOf(p, r.From, r.To)
	if err != nil {
		return 0, err
	}
	credits = append(credits, o.leadIn[p.Employee]...)
	adjusted := make([]attendance.Date, len(paid))
	for i := range paid {
		adjusted[i] = paid[i].WorkDate
	}
	slices.Sort(adjusted)
	unread := attendance.MinDate
	leadIn := o.firstOf(r.From)
	for _, d := range adjusted {
		first := max(o.firstOf(d), unread)
		last := d
		for last < leadIn && o.firstOf(last+1) <= d {
			last++
		}
		last = min(last, leadIn-1)
		if first > last {
			continue
		}
		earlier, err := o.read(p.Employee, first, last)
		if err != nil {
			return 0, err
		}
		credits = append(credits, earlier...)
		unread = last + 1
	}
	return o.excessPaidBy(r.To, credits) - o.excessPaidBy(r.From-1, credits), nil
}

func (o *overForty) read(employee string, first, last attendance.Date) ([]credit, error) {
	people, _, err := o.run.Read(board.Span{Employee: employee, From: first, To: last, Limit: 1})
	if err != nil || len(people) == 0 {
		return nil, err
	}
	return creditsOf(&people[0], first, last)
}

// creditsOf returns a person's days, and the adjustments of the work dates from and to.
func creditsOf(p *board.Person, from, to attendance.Date) (credits []credit, err error) {
	for i := range p.Days {
		d := &p.Days[i]
		credits = append(credits, credit{d.Date, d.Date, summary.OfDay(&d.Day).WorkedRounded})
	}
	for _, row := range p.Adjustments {
		if row.WorkDate < from || row.WorkDate > to {
			continue
		}
		var a fold.Adjustment
		if err := json.Unmarshal(row.Document, &a); err != nil {
			return nil, fmt.Errorf("the adjustment of %s cannot be read: %w", row.WorkDate, err)
		}
		credits = append(credits, credit{a.WorkDate, a.BookedOn, a.WorkedRounded})
	}
	return credits, nil
}

// excessPaidBy adds up the work beyond 40 hours in each workweek, as payroll knew it on a date. Like the fold, it gives each date
// the hours by which its week passes the limit on that date.
func (o *overForty) excessPaidBy(date attendance.Date, credits []credit) (excess int64) {
	days := make(map[attendance.Date]int64)
	for _, c := range credits {
		if c.paidOn <= date {
			days[c.workDate] += c.seconds
		}
	}
	weeks := make(workweeks)
	cutWeeks := make(workweeks)
	for _, d := range slices.Sorted(maps.Keys(days)) {
		old, latest := o.rules.WeeksOf(d)
		beyond := weeks.add(old, days[d])
		if latest != old {
			weeks.add(latest, days[d]-beyond)
		}
		inCutWeek := cutWeeks.add(o.cutWeekOf(d), days[d])
		if o.rules.VersionOn(d) < 6 {
			beyond = inCutWeek
		}
		excess += beyond
	}
	return excess
}

// workweeks has the work of each week, by its first date.
type workweeks map[attendance.Date]int64

// add adds work to a week, and returns how much of it lies beyond 40 hours.
func (w workweeks) add(first attendance.Date, seconds int64) int64 {
	before := max(w[first]-fortyHours, 0)
	w[first] += seconds
	return max(w[first]-fortyHours, 0) - before
}

// firstOf returns the first date whose work affects the excess of d.
func (o *overForty) firstOf(d attendance.Date) attendance.Date {
	_, latest := o.rules.WeeksOf(d)
	old, _ := o.rules.WeeksOf(latest)
	return min(old, o.cutWeekOf(d))
}

// cutWeekOf returns the first date of the week of d as release 0.7 has it, whose last old week ends where the first new one begins.
// Dates before the rules version 6 keep those weeks, so that closed runs export what they did.
func (o *overForty) cutWeekOf(d attendance.Date) attendance.Date {
	company := board.Company{Settings: o.run.Settings}
	for first := d; ; first-- {
		if first.Weekday() == time.Weekday(company.On(first).WeekStart) {
			// After a change of the week's first day, more than seven days can pass until the first new week begins.
			return first + (d-first)/7*7
		}
	}
}
