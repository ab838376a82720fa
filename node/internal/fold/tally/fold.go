package tally

import (
	"encoding/json/v2"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// AddFold adds the difference between the days that a fold writes and those that it has read in its sheet. It reports false
// if that difference is uncertain, and the tally must then be discarded.
func (t *Tally) AddFold(sheet *fold.Sheet, days []fold.NewDay, now time.Time) bool {
	t.forgetOldDates(now)
	rows := make(map[string]*fold.Row, len(sheet.Rows))
	for i := range sheet.Rows {
		rows[sheet.Rows[i].Employee] = &sheet.Rows[i]
	}
	for i := range days {
		day := &days[i]
		if day.Date < t.From {
			continue
		}
		sum := t.Dates[day.Date]
		var certain bool
		if stored, exists := sheet.Days[fold.DayKey{Employee: day.Employee, Date: day.Date}]; exists {
			certain = sum.removeStored(stored.Document)
		} else {
			certain = sum.removeUnfolded(rows[day.Employee], day.Date)
		}
		if !certain {
			return false
		}
		sum.addDay(1, day.Status, day.Totals.Late)
		t.Dates[day.Date] = sum
	}
	return true
}

// removeStored subtracts a stored day, and reports whether it could read the day.
func (n *numbers) removeStored(document string) bool {
	var day struct {
		Status attendance.Status `json:"status"`
		Totals struct {
			Late int64 `json:"late_seconds"`
		} `json:"totals"`
	}
	if err := json.Unmarshal([]byte(document), &day); err != nil || day.Status == "" {
		return false
	}
	n.addDay(-1, day.Status, day.Totals.Late)
	return true
}

// removeUnfolded subtracts an employee who gets a first day on the date, and reports whether it is certain how the board
// has counted that employee so far. The board lists the roster's employees with a margin around their employment, whose
// exact ends depend on the time zone of the database server. So there is no certainty about someone who punches outside
// the employment.
func (n *numbers) removeUnfolded(row *fold.Row, date attendance.Date) bool {
	if row == nil {
		return false
	}
	if !row.Rostered {
		return true
	}
	begun := row.Employment.From.IsZero() || row.Employment.From.Before((date + 1).Time())
	ended := !row.Employment.To.IsZero() && !row.Employment.To.After(date.Time())
	if !begun || ended {
		return false
	}
	n.NotFolded--
	return true
}
