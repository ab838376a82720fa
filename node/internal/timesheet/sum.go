package timesheet

import (
	"encoding/json/v2"
	"fmt"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// Sum adds up what some dates pay one person. Add the stored days first, and then the adjustments in the order in which they were
// made.
type Sum struct {
	From, To attendance.Date
	// Days are as they were when their period was closed, except that Waiting follows the adjustments. Otherwise time that was
	// approved after the closing would seem to wait for ever.
	Days summary.Summary
	// Adjustments are the changes to earlier, closed dates that these dates pay.
	Adjustments summary.Summary

	waiting map[attendance.Date]int64
}

// AddDay adds a day.
func (s *Sum) AddDay(d *attendance.Day) {
	day := summary.OfDay(d)
	s.Days.Add(day)
	s.noteWaiting(d.Date, day.Waiting)
}

func (s *Sum) noteWaiting(date attendance.Date, seconds int64) {
	if s.waiting == nil && seconds > 0 {
		s.waiting = make(map[attendance.Date]int64)
	}
	if s.waiting != nil {
		s.waiting[date] = seconds
	}
}

// AddAdjustment adds an adjustment that changes one of the dates or is paid on one, and reports whether it is paid on one.
func (s *Sum) AddAdjustment(row board.Adjustment) (a fold.Adjustment, paid bool, err error) {
	if err := json.Unmarshal(row.Document, &a); err != nil {
		return a, false, fmt.Errorf("the adjustment of %s cannot be read: %w", row.WorkDate, err)
	}
	if s.From <= row.WorkDate && row.WorkDate <= s.To {
		waiting := summary.OfDay(&a.Day).Waiting
		s.Days.Waiting += waiting - s.waiting[row.WorkDate]
		s.noteWaiting(row.WorkDate, waiting)
	}
	paid = s.From <= a.BookedOn && a.BookedOn <= s.To
	if paid {
		s.Adjustments.Add(OfAdjustment(&a))
	}
	return a, paid, nil
}

// AddPerson adds all of a person's days and adjustments.
func (s *Sum) AddPerson(p *board.Person) error {
	for i := range p.Days {
		s.AddDay(&p.Days[i].Day)
	}
	for _, a := range p.Adjustments {
		if _, _, err := s.AddAdjustment(a); err != nil {
			return fmt.Errorf("employee %s: %w", p.Employee, err)
		}
	}
	return nil
}

// Paid returns the days together with the adjustments, as the export has them.
func (s *Sum) Paid() summary.Summary {
	all := s.Days
	all.Add(s.Adjustments)
	return all
}

// OfAdjustment returns what an adjustment adds to the pay.
func OfAdjustment(a *fold.Adjustment) summary.Summary {
	return summary.OfPay(attendance.Period{
		Totals: a.Totals.Upgraded(a.Day.Inputs.FoldVersion), WorkedRounded: a.WorkedRounded,
		Premiums: a.Premiums, AbsenceTotals: a.AbsenceTotals, OvertimeRates: a.OvertimeRates, Shares: a.Shares, Banking: a.Banked,
	})
}
