package bank

import (
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// Concerns reports whether a change of a date can alter the account.
func (a *Account) Concerns(date attendance.Date, c *Change) bool {
	if c.After.SamePay(&c.Before) {
		return !c.sameStarts()
	}
	isSettled := slices.ContainsFunc(a.Settled, func(s Settled) bool { return slices.Contains(s.Dates(), date) })
	otherWork := c.After.WorkedRounded != c.Before.WorkedRounded || c.After.Regular() != c.Before.Regular()
	return isSettled || otherWork || c.Before.TimeOffTaken() != c.After.TimeOffTaken() || len(c.Before.Banking)+len(c.After.Banking) > 0
}

// Changed returns a copy of the account as it will be when a fold has stored some changes, with the hours that this fold will settle.
func (a *Account) Changed(changes Changes) *Account {
	var uses []Use
	for date, c := range changes {
		uses = append(uses, Use{date, c.After.TimeOffTaken() - c.Before.TimeOffTaken()})
	}
	next := a.With(uses)
	next.Settled = a.replaced(next.Settle(changes))
	next.versions = make(map[attendance.Date][]version)
	maps.Copy(next.versions, a.versions)
	for date, c := range changes {
		next.days = append(next.days, movement{date: date, banked: summary.SubtractBanked(c.After.Banking, c.Before.Banking)})
		next.versions[date] = append(slices.Clone(a.versions[date]), version{FirstOpen(date, a.Closed), c.After})
	}
	return next
}
