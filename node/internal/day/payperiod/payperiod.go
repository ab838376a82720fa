// Package payperiod has the record of a pay period, which folds, balances and pay runs all read. Package payroll decides when a
// period may close.
package payperiod

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// Period is a span of dates that payroll closes as a whole.
type Period struct {
	Name      string          `json:"period"`
	From      attendance.Date `json:"from"`
	To        attendance.Date `json:"to"`
	Closed    bool            `json:"closed"`
	ChangedBy string          `json:"changed_by"`
	ChangedAt time.Time       `json:"changed_at"`
}

// Validate names the field that is wrong.
func (p *Period) Validate() error {
	switch {
	case p.Name == "" || len(p.Name) > 64:
		return punch.InvalidField("period", "must have 1 to 64 bytes, has %d", len(p.Name))
	case p.From < attendance.MinDate || p.To > attendance.MaxDate || p.From > p.To:
		return punch.InvalidField("from", "must be a date that is not after to; is %s, and to is %s", p.From, p.To)
	case p.To-p.From >= Longest:
		return punch.InvalidField("to", "must lie within %d days of from", Longest)
	}
	return nil
}

// AllClosed reports whether all these dates lie in closed periods, whose hours no fold changes.
func AllClosed(periods []Period, from, to attendance.Date) bool {
	for from <= to {
		i := slices.IndexFunc(periods, func(p Period) bool { return p.Closed && p.From <= from && from <= p.To })
		if i < 0 {
			return false
		}
		from = periods[i].To + 1
	}
	return true
}

// Longest is a year with a day to spare. A longer span is a mistake in typing.
const Longest attendance.Date = 367
