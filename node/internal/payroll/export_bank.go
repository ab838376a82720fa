package payroll

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/punch"
)

// Banked overtime that is paid out is added to the columns of overtime, so that a layout which was saved before the company had
// a bank pays it. bankPaidOut says how much of those columns it is.
const bankPaidOut = "banked_paid_out_hours"

var bankAmounts = []string{summary.BankedHours, summary.TimeOffEarned, bankPaidOut}

func amountsOfPayout(p *bank.Payout) map[string]int64 {
	all := summary.AmountsOfShare(attendance.Share{Overtime: true, Multiplier: p.Of.Multiplier, RoundedSeconds: p.Seconds})
	delete(all, summary.WorkedHours) // they were worked in an earlier run
	all[bankPaidOut] = p.Seconds
	return all
}

// checkBank refuses a layout from which payroll would pay all worked hours, if some of those are banked or if earlier ones are
// paid out. A layout that has regular_hours or banked_hours is taken to tell them apart.
func (l *Layout) checkBank(amounts amountSet) error {
	uses := func(fields ...string) bool {
		return slices.ContainsFunc(fields, func(field string) bool { return has(l.Columns, field) || has(l.PayCodes, field) })
	}
	paysAllWork := uses(summary.WorkedHours, summary.UnroundedHours, hoursOver40) && !uses(summary.RegularHours, summary.BankedHours)
	if paysAllWork && (amounts[summary.BankedHours] || amounts[bankPaidOut]) {
		return &punch.Error{Code: punch.Conflict, Field: "layout", Message: "has only worked hours, which include the overtime that was banked " +
			"and lack what is paid out; use regular_hours and overtime_hours, or add banked_hours and banked_paid_out_hours"}
	}
	return nil
}
