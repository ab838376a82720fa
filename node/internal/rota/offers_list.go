package rota

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Limits of one read.
const (
	// OwnAhead is how many days ahead employees see their own shifts.
	OwnAhead = 27
	// MaxColleagues bounds the colleagues whose shifts are compared with an employee's, to show who works at the same time.
	MaxColleagues = 200
	// MaxListed bounds the offers that Open returns, and with them the people whose rota must be loaded.
	MaxListed = 100
)

// Offers holds offers and claims from a date on, and the rota of the people whom they concern.
type Offers struct {
	Page
	Documents []OwnedDocument // in the order of their dates
	From      attendance.Date
	Sharing   bool // the company lets staff see each other's shifts, and offer and claim shifts
}

// OpenOffer is an offer with its pending claim, if any.
type OpenOffer struct {
	Offer, Claim *OwnedDocument
}

// Open returns up to MaxListed open offers whose shifts have not begun and for which keep returns true. Offers with a
// pending claim come first.
func (o *Offers) Open(now time.Time, keep func(OpenOffer) bool) (list []OpenOffer) {
	claims := make(map[OfferRef]*OwnedDocument)
	for i := range o.Documents {
		if doc := &o.Documents[i]; doc.Kind == ClaimKind && doc.State == Pending {
			claims[OfferRef{doc.Date, doc.ID}] = doc
		}
	}
	var unclaimed []OpenOffer
	for i := range o.Documents {
		doc := &o.Documents[i]
		switch open := (OpenOffer{doc, claims[OfferRef{doc.Date, doc.ID}]}); {
		case doc.Kind != OfferKind || doc.State != Open || !doc.At.After(now) || !keep(open):
		case open.Claim != nil:
			list = append(list, open)
		default:
			unclaimed = append(unclaimed, open)
		}
	}
	list = append(list, unclaimed...)
	return list[:min(len(list), MaxListed)]
}

// OpenFor returns the open offers that a person has made or claimed, and the unclaimed offers that suit that person.
func (o *Offers) OpenFor(me *OwnedDocument, now time.Time) []OpenOffer {
	return o.Open(now, func(open OpenOffer) bool {
		switch {
		case open.Offer.Employee == me.Employee:
			return true
		case open.Claim != nil:
			return open.Claim.Employee == me.Employee
		}
		return open.Offer.Suits(me.EmployeeTeam, me.Postings)
	})
}

func (o *Offers) member(id string) *Member {
	if i := slices.IndexFunc(o.Members, func(p Member) bool { return p.Employee == id }); i >= 0 {
		return &o.Members[i]
	}
	return new(Member)
}

func (o *Offers) stands(offer *OwnedDocument, rules *attendance.Rules) bool {
	if offer.Employee == "" {
		return true
	}
	_, err := o.member(offer.Employee).Without(&offer.Document, rules)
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

func show(doc *OwnedDocument) ShownOffer {
	return ShownOffer{ID: doc.ID, Date: doc.Date, Zone: doc.Zone, Shift: doc.Shift, Team: doc.Team, Name: cmp.Or(doc.Name, doc.Employee)}
}

// ForManager lists those of the given offers that have not lapsed. Each claim comes with the warnings that approving it
// would cause.
func (o *Offers) ForManager(offers []OpenOffer) (list []ShownOffer, err error) {
	var rules *attendance.Rules
	if len(o.Members) > 0 {
		if rules, err = attendance.NewRules(o.Rules); err != nil {
			return nil, err
		}
	}
	for _, open := range offers {
		if !o.stands(open.Offer, rules) {
			continue
		}
		shown := show(open.Offer)
		shown.Employee = open.Offer.Employee
		if open.Claim != nil {
			shown.Claim = o.judge(open, rules)
		}
		list = append(list, shown)
	}
	return list, nil
}

func (o *Offers) judge(open OpenOffer, rules *attendance.Rules) *ShownClaim {
	claim := &ShownClaim{State: Pending, Employee: open.Claim.Employee, Name: open.Claim.Name}
	claimant := o.member(open.Claim.Employee)
	date := open.Offer.Date
	shift, err := claimant.With(&open.Offer.Document, rules)
	if claim.Unfit = err != nil; claim.Unfit {
		return claim
	}
	days := claimant.planning(date, shift, false).between(date-week, date+week, rules)
	claim.Warnings = warnings(&days[week-1], &days[week], &days[week+1], false)
	claim.Warnings = append(claim.Warnings, o.exceeded(claimant.Limits, &days[week], o.weekUntil(days, date, date+week))...)
	return claim
}
