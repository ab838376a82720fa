package leave

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/punch"
)

// BankFrom returns the first date that Banked needs of the person's bank.
func (a *Account) BankFrom() attendance.Date {
	from := a.Today
	for i := range a.Pending {
		if a.Pending[i].Kind == attendance.BankedOvertime {
			from = min(from, a.Pending[i].From)
		}
	}
	return from
}

// BankedUses returns all time off for overtime that is booked on the account's dates.
func (a *Account) BankedUses() (list []bank.Use) {
	for _, u := range a.uses() {
		if u.kind == attendance.BankedOvertime {
			list = append(list, bank.Use{Date: u.date, Seconds: u.seconds})
		}
	}
	return list
}

// Banked sets the person's time off against her banked overtime, whose days must end with today. The account must cover
// InLieuReach. A request is checked by going through the bank with it and without it, because hours may expire before its dates.
func (a *Account) Banked(hours *bank.Account) *InLieu {
	otherLeave := func(u use) bool { return u.kind != attendance.BankedOvertime }
	booked := slices.DeleteFunc(a.uses(), func(u use) bool { return otherLeave(u) || u.date <= a.Today })
	pending := slices.DeleteFunc(a.pendingUses(), otherLeave)
	_, horizon := InLieuReach(a.Today)
	debtWith := func(uses []use) int64 {
		var taken []bank.Use
		for _, u := range slices.Concat(booked, uses) {
			taken = append(taken, bank.Use{Date: u.date, Seconds: u.seconds})
		}
		return hours.With(taken).Statement(horizon, horizon).End.Debt
	}

	balance := hours.Statement(a.Today, a.Today).Balance
	result := &InLieu{Account: true, Balance: &balance, Booked: secondsOf(booked), Pending: secondsOf(pending)}
	result.Available = new(balance - result.Booked)
	debt := debtWith(pending)
	for i := range a.Pending {
		id := a.Pending[i].ID
		others := slices.DeleteFunc(slices.Clone(pending), func(u use) bool { return u.request == id })
		if asked := result.Pending - secondsOf(others); asked > 0 {
			result.Requests = append(result.Requests, RequestCheck{ID: id, Amount: float64(asked), Short: float64(debt - debtWith(others))})
		}
	}
	return result
}

func secondsOf(uses []use) (seconds int64) {
	for _, u := range uses {
		seconds += u.seconds
	}
	return seconds
}

// checkBanked refuses a policy that would give banked overtime a second balance.
func (p Policy) checkBanked() error {
	const kind = attendance.BankedOvertime
	_, inLieu := p.InLieu[kind]
	limited := slices.ContainsFunc(p.Allowances, func(a Allowance) bool { return a.Kind == kind && a.Days != nil })
	if inLieu || limited || slices.ContainsFunc(p.Rules, func(r Rule) bool { return r.Kind == kind }) {
		return punch.InvalidField("kind", "%s is taken from banked overtime, so it has no allowance and takes nothing from flexitime; "+
			"add hours with a manual entry", kind)
	}
	return nil
}

// OfferBanked adds time off for overtime to the kinds that people can request.
func (p *Policy) OfferBanked() {
	if p.index(attendance.BankedOvertime) < 0 {
		p.Allowances = append(slices.Clone(p.Allowances), Allowance{Kind: attendance.BankedOvertime})
	}
}
