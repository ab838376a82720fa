package change

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/punch"
)

// ErrOwnPay refuses a change to the actor's own pay.
var ErrOwnPay error = &punch.Error{Code: punch.Forbidden, Field: "self_approval",
	Message: "this would change your own paid hours, balances or employment, or the rules, site or job that apply to you; " +
		"another manager or an owner must do it, unless an owner turns on or confirms self_approval"}

// MayApprove reports whether the actor may decide about an employee's pay without a second person. If she may not, a
// correction or a leave request waits for someone else's approval, and any other change is refused.
func MayApprove(by access.Actor, employee string, m board.Member, selfApproval bool) bool {
	return by.Reaches(rights.DecideRequest, employee, m) && (selfApproval || !by.Is(employee))
}

// member returns the team and the sites through which a manager may reach an employee.
func (d *decision) member(id string) board.Member {
	p := d.stored.People[id]
	return people.MemberOn(p.Team, p.Postings, attendance.DateOf(d.stored.Now.In(d.zone)))
}

// ownPay returns the subjects of the entries through which the plan alters the actor's own pay, unless she may approve that
// herself. What it lets pass may still be listed for the pay run (see listOwnPay).
//
// The check looks at the plan and not at the kind of change, so that it covers every route. It refuses a plan that alters
// her entitlements, gives her standby, selects her rules, site or job, or edits rules which only she has. If the
// plan touches her days in another way, these are folded with and without it and the results are compared, which costs an
// extra read of her punches (see NeedsHours).
//
// Corrections and leave requests are not checked here, because their rules call MayApprove themselves. In a company
// without an owner only the effect of changes to the rota is checked, because the roster of such a company is commonly
// kept by its only manager.
func (d *decision) ownPay() (subjects []string, err error) {
	plansShifts := d.action == rights.MakeCorrection
	editsRoster := d.action == rights.WriteRoster && d.hasOwner()
	for _, id := range d.selves() {
		if !plansShifts && !editsRoster {
			break
		}
		subjects, err = d.ownSubjects(id)
		if len(subjects) == 0 && err == nil {
			continue
		}
		if !d.mayApproveOn(d.today, id) && (!d.By.IsKey() || !d.selfApproval(id)) {
			return subjects, err
		}
	}
	if d.lacksApprovers {
		return nil, new(NeedsApprovers)
	}
	return nil, nil
}

// ownSubjects is ownPay for one of the actor's ids, without regard to self-approval.
func (d *decision) ownSubjects(id string) ([]string, error) {
	if d.altersEntitlements(id) || !d.allNewShifts(id, hasStandby) || d.regainsStandby(id) || (d.hasOwner() && d.selectsRules(id)) {
		return []string{id}, nil
	}
	if subjects, err := d.editsSoleRules(id); len(subjects) > 0 || err != nil {
		return subjects, err
	}
	return d.altersHours(id)
}

// altersEntitlements reports whether the plan changes what a person is owed apart from her worked days: her employment,
// her opening flexitime balance, her allowances, her ledger entries or her absences. An absence counts even on a day off,
// because it is paid as soon as a colleague plans a shift on that date. A personal allowance counts even if it equals the
// company's, because it stays when the company's allowance changes.
func (d *decision) altersEntitlements(id string) bool {
	old, rostered := d.stored.People[id]
	next := d.next.People[id]
	allowances := DocumentKey{id, AllowancesDocument}
	return (rostered && d.altersEmployment(old.Periods, next.Periods)) ||
		old.FlexitimeFrom != next.FlexitimeFrom || old.FlexitimeSeconds != next.FlexitimeSeconds ||
		!slices.Equal(d.stored.Documents[allowances], d.next.Documents[allowances]) ||
		slices.ContainsFunc(d.plan.Entries, func(c Delta[EntryKey, ledger.Entry]) bool { return c.Key.Employee == id }) ||
		slices.ContainsFunc(d.plan.Absences, func(c Delta[DayKey, attendance.Absence]) bool { return c.Key.Employee == id })
}

// altersEmployment reports whether the actor's periods of employment differ. An API key may bring its maker's last day
// forward, because the maker would otherwise keep her access after the HR system has reported her departure.
func (d *decision) altersEmployment(old, next employment.Periods) bool {
	oldFrom, oldTo, oldGaps := old.Stored()
	from, to, gaps := next.Stored()
	leavesEarlier := from.Equal(oldFrom) && gaps == oldGaps && !to.IsZero() && (oldTo.IsZero() || to.Before(oldTo))
	if d.By.IsKey() && leavesEarlier {
		return false
	}
	return !slices.Equal(old, next)
}

// selectsRules reports whether the plan chooses a person's work pattern, time zone, site or jobs. The date does not matter,
// because a choice that alters no day yet sets the rate of the hours that she works later.
func (d *decision) selectsRules(id string) bool {
	old := d.stored.People[id]
	next := d.next.People[id]
	if _, reposted := employment.FirstDifference(old.Postings, next.Postings); reposted || old.Zone != next.Zone {
		return true
	}
	if !d.allNewShifts(id, hasPost) {
		return true
	}
	return slices.ContainsFunc(d.plan.Assignments, func(c Delta[DayKey, string]) bool { return c.Key.Employee == id })
}
