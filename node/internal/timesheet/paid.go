package timesheet

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// FirstOpen returns the date that follows every closed period, or the beginning of an earlier period that is still open.
func FirstOpen(periods []payperiod.Period) attendance.Date {
	first := attendance.MinDate + 1
	for _, p := range periods {
		if p.Closed {
			first = max(first, p.To+1)
		}
	}
	for _, p := range periods {
		if !p.Closed {
			first = min(first, p.From)
		}
	}
	return first
}

// PaidFrom returns the earliest date whose hours are likely to be paid in a range. Late changes to a closed period are paid as
// adjustments on the open date that follows it, so a range that has such a date depends on the whole period.
func PaidFrom(from, to attendance.Date, periods []payperiod.Period) attendance.Date {
	earliest := from
	for _, p := range periods {
		if p.Closed && from <= p.To+1 && p.To+1 <= to {
			earliest = min(earliest, fold.PaidFrom(p.To+1, periods))
		}
	}
	return earliest
}
