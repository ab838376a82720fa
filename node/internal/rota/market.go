package rota

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Limits of one read.
const (
	// OwnAhead is how many days of her own shifts a person sees.
	OwnAhead = 27
	// MaxColleagues bounds the people whose shifts are compared with hers.
	MaxColleagues = 200
	// MaxListed bounds the offers whose people are loaded.
	MaxListed = 100
)

// Market holds offers and claims from a date on, and the rota of the people whom they concern.
type Market struct {
	Page
	Entries []Listed // in the order of their dates
	From    attendance.Date
	Sharing bool // the company lets staff see and trade shifts
}

// Trade is an offer with its pending claim, if any.
type Trade struct {
	Offer, Claim *Listed
}

// Trades returns the first open offers that keep accepts and that have not begun, those with a claim first.
func (m *Market) Trades(now time.Time, keep func(Trade) bool) (list []Trade) {
	claims := make(map[OfferRef]*Listed)
	for i := range m.Entries {
		if e := &m.Entries[i]; e.Kind == ClaimKind && e.State == Pending {
			claims[OfferRef{e.Date, e.ID}] = e
		}
	}
	var unclaimed []Trade
	for i := range m.Entries {
		e := &m.Entries[i]
		switch t := (Trade{e, claims[OfferRef{e.Date, e.ID}]}); {
		case e.Kind != OfferKind || e.State != Open || !e.At.After(now) || !keep(t):
		case t.Claim != nil:
			list = append(list, t)
		default:
			unclaimed = append(unclaimed, t)
		}
	}
	list = append(list, unclaimed...)
	return list[:min(len(list), MaxListed)]
}

// TradesOf returns the trades that a person has a part in, or could have.
func (m *Market) TradesOf(me *Listed, now time.Time) []Trade {
	return m.Trades(now, func(t Trade) bool {
		switch {
		case t.Offer.Employee == me.Employee:
			return true
		case t.Claim != nil:
			return t.Claim.Employee == me.Employee
		}
		return t.Offer.Suits(me.EmployeeTeam, me.Postings)
	})
}

func (m *Market) member(id string) *Member {
	if i := slices.IndexFunc(m.Members, func(p Member) bool { return p.Employee == id }); i >= 0 {
		return &m.Members[i]
	}
	return new(Member)
}

func (m *Market) stands(offer *Listed, rules *attendance.Rules) bool {
	if offer.Employee == "" {
		return true
	}
	_, err := m.member(offer.Employee).Without(&offer.Entry, rules)
	return err == nil
}

// ShownOffer is an offer as the API lists it.
type ShownOffer struct {
	ID       string            `json:"id"`
	Date     attendance.Date   `json:"date"`
	Zone     string            `json:"zone"`
	Shift    *attendance.Shift `json:"shift"`
	Team     string            `json:"team,omitempty"`
	Employee string            `json:"employee,omitempty"` // only for managers
	Name     string            `json:"name,omitempty"`
	Claim    *ShownClaim       `json:"claim,omitzero"`
}

// ShownClaim is a claim. An employee sees only the state of her own.
type ShownClaim struct {
	State    State     `json:"state"`
	Employee string    `json:"employee,omitempty"`
	Name     string    `json:"name,omitempty"`
	Unfit    bool      `json:"unfit,omitzero"` // the claimant can no longer take the shift
	Warnings []Warning `json:"warnings,omitempty"`
}

func show(e *Listed) ShownOffer {
	return ShownOffer{ID: e.ID, Date: e.Date, Zone: e.Zone, Shift: e.Shift, Team: e.Team, Name: cmp.Or(e.Name, e.Employee)}
}

// ForManager lists the trades that have not lapsed, with what an approval would warn about.
func (m *Market) ForManager(trades []Trade) (list []ShownOffer, err error) {
	var rules *attendance.Rules
	if len(m.Members) > 0 {
		if rules, err = attendance.NewRules(m.Rules); err != nil {
			return nil, err
		}
	}
	for _, t := range trades {
		if !m.stands(t.Offer, rules) {
			continue
		}
		shown := show(t.Offer)
		if shown.Employee = t.Offer.Employee; t.Claim != nil {
			shown.Claim = m.judge(t, rules)
		}
		list = append(list, shown)
	}
	return list, nil
}

func (m *Market) judge(t Trade, rules *attendance.Rules) *ShownClaim {
	claim := &ShownClaim{State: Pending, Employee: t.Claim.Employee, Name: t.Claim.Name}
	claimant, date := m.member(t.Claim.Employee), t.Offer.Date
	shift, err := claimant.With(&t.Offer.Entry, rules)
	if claim.Unfit = err != nil; claim.Unfit {
		return claim
	}
	days := claimant.planning(date, shift, false).between(date-week, date+week, rules)
	claim.Warnings = warnings(&days[week-1], &days[week], &days[week+1], false)
	if l := claimant.Limits; l != nil {
		claim.Warnings = append(claim.Warnings, l.exceeded(&days[week], weekUntil(days, date, date+week, settingsOn(m.Rules.Settings, date)))...)
	}
	return claim
}
