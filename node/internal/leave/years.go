package leave

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// YearStart is the month in which a company's leave years begin. Zero means January. A leave year is named after the
// calendar year in which it begins.
type YearStart int

// First returns the first date of a leave year.
func (s YearStart) First(year int) attendance.Date { return s.month(year, 0) }

// Last returns the last date of a leave year.
func (s YearStart) Last(year int) attendance.Date { return s.First(year+1) - 1 }

// YearOf returns the leave year that contains a date.
func (s YearStart) YearOf(date attendance.Date) int {
	year := date.Time().Year()
	if date < s.First(year) {
		return year - 1
	}
	return year
}

// CountsOn returns the date on which an entry changes its balance. That is the last day of the year that the entry names,
// if the entry is dated after that year.
func (s YearStart) CountsOn(e *ledger.Entry) attendance.Date {
	if e.Year == 0 {
		return e.Date
	}
	return min(e.Date, s.Last(e.Year))
}

// month returns the first date of a leave year's month, counting from 0.
func (s YearStart) month(year, n int) attendance.Date {
	month := time.Month(max(int(s), 1) + n)
	return attendance.DateOf(time.Date(year, month, 1, 0, 0, 0, 0, time.UTC))
}

// NewYear returns 1 January.
func NewYear(year int) attendance.Date { return YearStart(time.January).First(year) }
