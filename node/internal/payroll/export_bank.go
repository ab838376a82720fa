package payroll

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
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
