package payroll

import (
	"encoding/json/v2"
	"fmt"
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
	run *Export
	// leadIn has each person's work in the part of the first workweek that lies before the run.
	leadIn map[string][]credit
}

func (l *Layout) needsOverForty() bool {
	return l != nil && slices.ContainsFunc(slices.Concat(l.Columns, l.PayCodes), func(f Field) bool { return f.Field == hoursOver40 })
}

func (r *Export) newOverForty() (*overForty, error) {
	o := &overForty{run: r, leadIn: make(map[string][]credit)}
	span := board.Span{From: r.weekOf(r.From), To: r.From - 1, Limit: pageDays / 7}
	for more := span.From < r.From; more; {
		var page []board.Person
		var err error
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
	read := map[attendance.Date]bool{r.weekOf(r.From): true}
	for i := range paid {
		week := r.weekOf(paid[i].WorkDate)
		if read[week] || week > r.From {
			continue
		}
		read[week] = true
		earlier, err := o.readWeek(p.Employee, week)
		if err != nil {
			return 0, err
		}
		credits = append(credits, earlier...)
	}
	return r.excessPaidBy(r.To, credits) - r.excessPaidBy(r.From-1, credits), nil
}

func (o *overForty) readWeek(employee string, first attendance.Date) ([]credit, error) {
	last := first + 6
	for o.run.weekOf(last) != first {
		last--
	}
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

// excessPaidBy adds up the work beyond 40 hours in each workweek, as payroll knew it on a date.
func (r *Export) excessPaidBy(date attendance.Date, credits []credit) (excess int64) {
	weeks := make(map[attendance.Date]int64)
	for _, c := range credits {
		if c.paidOn <= date {
			weeks[r.weekOf(c.workDate)] += c.seconds
		}
	}
	for _, worked := range weeks {
		excess += max(worked-fortyHours, 0)
	}
	return excess
}

// weekOf returns the latest date up to d on which a workweek begins under that date's settings.
func (r *Export) weekOf(d attendance.Date) attendance.Date {
	for first := d; ; first-- {
		begins := r.Settings[0].WeekStart
		for i := range r.Settings {
			if r.Settings[i].EffectiveFrom <= first {
				begins = r.Settings[i].WeekStart
			}
		}
		if first.Weekday() == time.Weekday(begins) {
			// After a change of the week's first day, more than seven days can pass until the first new week begins.
			return first + (d-first)/7*7
		}
	}
}
