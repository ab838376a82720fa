package rota

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// newsAge is how long an employee is shown a published change.
const newsAge = 14 * 24 * time.Hour

// Own is the rota as one employee sees it.
type Own struct {
	Sharing bool         `json:"sharing"`
	Changes []OwnChange  `json:"changes"`
	Shifts  []OwnShift   `json:"shifts"`
	Offers  []ShownOffer `json:"offers"` // the offers that the employee can claim or has claimed
}

// OwnChange is a published change of one date. A missing shift is a day off.
type OwnChange struct {
	Date attendance.Date   `json:"date"`
	Zone string            `json:"zone"`
	Old  *attendance.Shift `json:"old,omitzero"`
	New  *attendance.Shift `json:"new,omitzero"`
}

// OwnShift is one shift with the colleagues who work at the same time.
type OwnShift struct {
	Date     attendance.Date   `json:"date"`
	Zone     string            `json:"zone"`
	Shift    *attendance.Shift `json:"shift"`
	With     []Colleague       `json:"with"`
	MayOffer bool              `json:"may_offer,omitzero"`
	Offer    string            `json:"offer,omitempty"` // the id of the shift's open offer, if it has one
	Claimed  bool              `json:"claimed,omitzero"`

	start, end time.Time
}

// Colleague is all that one employee learns of another.
type Colleague struct {
	Name  string    `json:"name"`
	Start time.Time `json:"start"`
	End   time.Time `json:"end"`
	Job   string    `json:"job,omitempty"`
}

// ForEmployee returns the rota as one employee sees it. offers is the result of OpenFor for that employee.
func (o *Offers) ForEmployee(employee string, offers []OpenOffer, now time.Time) (Own, error) {
	own := Own{Sharing: o.Sharing}
	if len(o.Members) == 0 {
		return own, nil
	}
	rules, err := attendance.NewRules(o.Rules)
	if err != nil {
		return own, err
	}
	me := o.member(employee)
	for i := range o.Documents {
		if doc := &o.Documents[i]; doc.Kind == NewsKind && doc.Date > o.From && now.Sub(doc.At) < newsAge {
			own.Changes = append(own.Changes, OwnChange{doc.Date, doc.Zone, doc.Old, doc.Shift})
		}
	}
	own.Shifts = o.shiftsOf(me, rules, now)
	if o.Sharing {
		o.addColleagues(me, own.Shifts, rules, now)
		offers = slices.DeleteFunc(slices.Clone(offers), func(open OpenOffer) bool { return !o.stands(open.Offer, rules) })
		own.Offers = o.offersFor(me, offers, rules, now)
	}
	for _, open := range offers {
		for i := range own.Shifts {
			if s := &own.Shifts[i]; open.Offer.Employee == employee && s.Date == open.Offer.Date && sameShifts(Unpaired(s.Shift), open.Offer.Shift) {
				s.Offer = open.Offer.ID
				s.Claimed = open.Claim != nil
			}
		}
	}
	return own, nil
}

func (o *Offers) shiftsOf(p *Member, rules *attendance.Rules, now time.Time) (list []OwnShift) {
	days := p.between(o.From, o.From+1+OwnAhead, rules)
	for i := range days {
		day := &days[i]
		for _, s := range p.blocks(day) {
			if start, end := spanOf(day, &s); end.After(start) && end.After(now) {
				mayOffer := o.Sharing && start.After(now) && !p.absentOn(day.WorkDate)
				list = append(list, OwnShift{Date: day.Date, Zone: start.Location().String(), Shift: &s, MayOffer: mayOffer, start: start, end: end})
			}
		}
	}
	return list
}

// addColleagues adds to each shift in mine the colleagues who work at the same time at the same site. If either shift has
// no site, the two people must be in the same team instead. People without a team count as one team, but only where neither
// shift has a site.
func (o *Offers) addColleagues(me *Member, mine []OwnShift, rules *attendance.Rules, now time.Time) {
	for i := range o.Members {
		other := &o.Members[i]
		if other == me {
			continue
		}
		for _, theirs := range o.shiftsOf(other, rules, now) {
			for j := range mine {
				s := &mine[j]
				together := s.Shift.Site == theirs.Shift.Site
				if s.Shift.Site == "" || theirs.Shift.Site == "" {
					together = me.Team == other.Team && (together || me.Team != "")
				}
				if together && !theirs.Shift.Standby && theirs.start.Before(s.end) && s.start.Before(theirs.end) {
					s.With = append(s.With, Colleague{cmp.Or(other.Name, other.Employee), theirs.start, theirs.end, theirs.Shift.Job})
				}
			}
		}
	}
	for i := range mine {
		slices.SortFunc(mine[i].With, func(a, b Colleague) int { return cmp.Or(a.Start.Compare(b.Start), cmp.Compare(a.Name, b.Name)) })
	}
}

// offersFor returns what became of the member's claims, and the offers that she could claim.
func (o *Offers) offersFor(me *Member, offers []OpenOffer, rules *attendance.Rules, now time.Time) (list []ShownOffer) {
	claims := make(map[OfferRef]State)
	standing := make(map[*OwnedDocument]bool)
	for i := range o.Documents {
		if doc := &o.Documents[i]; doc.Kind == ClaimKind && doc.Employee == me.Employee {
			claims[OfferRef{doc.Date, doc.ID}] = doc.State
		}
	}
	for _, open := range offers {
		standing[open.Offer] = true
	}
	for i := range o.Documents {
		doc := &o.Documents[i]
		if doc.Kind != OfferKind || doc.Employee == me.Employee || !doc.At.After(now) {
			continue
		}
		shown := show(doc)
		switch state := claims[OfferRef{doc.Date, doc.ID}]; {
		case state == Pending && !standing[doc]:
			shown.Claim = &ShownClaim{State: Lapsed}
		case state != "":
			shown.Claim = &ShownClaim{State: state}
		case !standing[doc]:
			continue
		default:
			if _, err := me.With(&doc.Document, rules); err != nil {
				continue
			}
		}
		list = append(list, shown)
	}
	return list
}
