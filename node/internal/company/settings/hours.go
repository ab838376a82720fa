package settings

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// SameHours reports whether payroll gets the same figures for two days.
func SameHours(a, b *attendance.Day) bool {
	return a.Totals == b.Totals && a.Rounding.Round(a.Totals.Worked) == b.Rounding.Round(b.Totals.Worked) &&
		slices.Equal(a.Premiums, b.Premiums) && slices.Equal(a.OvertimeRates, b.OvertimeRates) && slices.Equal(a.AbsenceTotals, b.AbsenceTotals) &&
		slices.Equal(a.Shares, b.Shares)
}
