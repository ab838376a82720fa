package change

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

// checkAccount refuses time off that would be paid but deducted from nothing, because the account that it is taken from does not exist.
// policy is the company's.
func (d *decision) checkAccount(policy *leave.Policy, employee string, a attendance.Absence) error {
	flexitime := ledger.FlexitimePolicy{InLieu: policy.InLieu}
	for _, allowance := range policy.Allowances {
		flexitime.Offered = append(flexitime.Offered, ledger.Offered{Kind: allowance.Kind})
	}
	// A company without a bank may have a type of leave of its own under that name.
	isOffered := slices.Contains(flexitime.Offered, ledger.Offered{Kind: a.Kind})
	switch {
	case len(policy.InLieu) > 0 && flexitime.Deducts(a.Kind, a.Date) && !d.hasFlexitime(employee, a.Date):
		return d.guard(noAccount, refuse(punch.Conflict, "flexitime_from", "%q is taken from flexitime, but %s has no flexitime account on %s; "+
			"start the account by that date, or choose another type of time off", a.Kind, employee, a.Date))
	case a.Kind == attendance.BankedOvertime && !isOffered && !bank.Exists(d.stored.versions()):
		return d.guard(noAccount, refuse(punch.Conflict, "kind", "%s is taken from banked overtime, but the company banks none; "+
			"its setting is pay.overtime_bank", a.Kind))
	}
	return nil
}

// hasAbsence reports whether an imported absence is stored already, so that importing it again changes nothing.
func (r *Records) hasAbsence(employee, id string, a attendance.Absence) bool {
	ids := SlotIDs[:]
	if id != "" {
		ids = []string{id}
	}
	return slices.ContainsFunc(ids, func(id string) bool {
		held := r.Absences[DayKey{employee, a.Date, id}]
		held.Standard = a.Standard
		return held == a
	})
}
