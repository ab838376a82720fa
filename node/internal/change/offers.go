package change

import (
	"cmp"
	"reflect"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// These limit the offers of one date, because every claim loads all of them. Offers that have ended still count towards
// the limit of their author, so that nobody can fill the table by offering and withdrawing repeatedly.
const (
	maxOpenOffers = 200 // offers that are still open, by all authors together
	maxOwnOffers  = 20  // offers by one employee
	maxOpenShifts = 400 // offers of unassigned shifts, which managers post
	maxTeamName   = 200 // bytes
)

// MayPlanOffer reports whether the actor may plan the shifts of the person who made an offer. For an unassigned shift, it
// reports whether the actor may plan for the offer's team or site.
func MayPlanOffer(by access.Actor, offer *rota.OwnedDocument) bool {
	if offer.Employee == "" {
		return by.Reaches(rights.MakeCorrection, "", board.Member{Team: offer.Team, Site: offer.Shift.Site})
	}
	return by.Reaches(rights.MakeCorrection, offer.Employee, people.MemberOn(offer.EmployeeTeam, offer.Postings, offer.Date))
}

func offerNeeds(ref rota.OfferRef, people ...string) (Needs, error) {
	n := needsOf(rota.Extent{Employees: people, From: ref.Date - 1, To: ref.Date + 1})
	n.Offer = ref
	n.Profile = true
	for _, id := range people {
		if !punch.ValidEmployee(id) {
			return n, punch.InvalidField("employee", punch.EmployeeRule)
		}
	}
	return n, ref.Validate()
}

// Offer returns a loaded offer, or nil.
func (f *Facts) Offer(ref rota.OfferRef) *rota.OwnedDocument {
	for key := range f.Rota {
		if key.Kind == rota.OfferKind && key.Date == ref.Date && key.ID == ref.ID {
			owner := f.People[key.Employee]
			return &rota.OwnedDocument{Document: f.Rota[key], Employee: key.Employee, EmployeeTeam: owner.Team, Postings: owner.Postings}
		}
	}
	return nil
}

func (d *decision) findOffer(ref rota.OfferRef) (*rota.OwnedDocument, error) {
	if offer := d.stored.Offer(ref); offer != nil {
		return offer, nil
	}
	return nil, punch.Errorf(punch.NotFound, "there is no offer %s on %s", ref.ID, ref.Date)
}

func (d *decision) checkSharing() error {
	if !d.stored.Profile.Rota.Sharing {
		return refuse(punch.Conflict, "sharing", "the company does not let people offer or claim shifts; a manager can turn that on in the rota's options")
	}
	return nil
}

// ShiftOffer offers one of an employee's own shifts to her colleagues. Start selects the shift among those of the date.
type ShiftOffer struct {
	rota.OfferRef
	Employee string
	Start    attendance.Clock
}

func (o ShiftOffer) needs() (Needs, error) { return offerNeeds(o.OfferRef, o.Employee) }

func (o ShiftOffer) decide(d *decision) error {
	if err := d.checkSharing(); err != nil {
		return err
	}
	if err := d.checkReach(o.Employee); err != nil {
		return err
	}
	rules, err := d.rules()
	if err != nil {
		return err
	}

	if old := d.stored.Offer(o.OfferRef); old != nil && old.Employee == o.Employee && old.Shift.Start == o.Start {
		return nil
	}
	offer, err := d.stored.member(o.Employee, o.Date, o.Date).Offer(o.OfferRef, o.Start, rules)
	if err != nil {
		return err
	}
	for key := range d.stored.Rota {
		if e := d.stored.Rota[key]; key.Employee == o.Employee && key.Kind == rota.OfferKind && e.State == rota.Open && reflect.DeepEqual(e.Shift, offer.Shift) {
			return nil // she has already offered this shift under another id, as from a second device
		}
	}
	return d.addOffer(o.Employee, &offer, maxOwnOffers)
}

// OpenShift offers a shift that is assigned to nobody.
type OpenShift struct {
	rota.OfferRef
	Shift *attendance.Shift
	Team  string
}

func (o OpenShift) needs() (Needs, error) {
	n, err := offerNeeds(o.OfferRef)
	switch {
	case o.Shift.Next != nil:
		return n, punch.InvalidField("shift.next", "an open shift is one shift; post the next one separately")
	case o.Shift.Start == 0 && o.Shift.End == 0:
		return n, punch.InvalidField("shift", "needs a start and an end; a whole day is 00:00 to 24:00")
	case err != nil:
		return n, err
	}
	if err := usertext.CheckLine("team", o.Team, maxTeamName); err != nil {
		return n, err
	}
	return n, attendance.DatedShift{Shift: o.Shift}.Validate()
}

func (o OpenShift) decide(d *decision) error {
	if err := d.checkSharing(); err != nil {
		return err
	}
	settings := d.stored.settingsOn(o.Date)
	if err := new(rota.Member).CheckPosts(o.Date, o.Shift, settings); err != nil {
		return err
	}
	loc, err := zone.Load(settings.At(o.Shift.Site).Zone)
	if err != nil {
		return err
	}

	offer := rota.NewOffer(o.OfferRef, o.Shift, loc)
	offer.Team = o.Team
	if !MayPlanOffer(d.By, &rota.OwnedDocument{Document: offer}) {
		return refuse(punch.Forbidden, "team", "an open shift must be for a team or site that this caller plans")
	}
	if old := d.stored.Offer(o.OfferRef); old != nil && old.Employee == "" && old.Team == o.Team && same(old.Shift, o.Shift) {
		return nil
	}
	return d.addOffer("", &offer, maxOpenShifts)
}

// addOffer stores a new offer by an employee, who is empty for an unassigned shift. most is the limit on that author's
// offers on one date.
func (d *decision) addOffer(employee string, offer *rota.Document, most int) error {
	open := 0
	own := 0
	for key := range d.stored.Rota {
		if d.stored.Rota[key].State == rota.Open {
			open++
		}
		if key.Kind == rota.OfferKind && key.Employee == employee {
			own++
		}
	}
	switch {
	case d.stored.Offer(rota.OfferRef{Date: offer.Date, ID: offer.ID}) != nil:
		return refuse(punch.Conflict, "id", "another offer has the id %s", offer.ID)
	case !offer.At.After(d.stored.Now) || offer.Date > d.today+rota.OfferAhead:
		return punch.InvalidField("date", "choose a future shift within %d days; this one is on %s", rota.OfferAhead, offer.Date)
	}

	d.next.Rota[offer.Key(employee)] = *offer
	if err := limit("open offers on one date", maxOpenOffers, open, open+1); err != nil {
		return err
	}
	return limit("offers by one author on one date", most, own, own+1)
}

// OfferWithdrawal ends an offer. The offer stays stored as withdrawn, so that a late retry of the request that made it
// does not open it again.
type OfferWithdrawal struct{ rota.OfferRef }

func (w OfferWithdrawal) needs() (Needs, error) { return offerNeeds(w.OfferRef) }

func (w OfferWithdrawal) decide(d *decision) error {
	offer, err := d.findOffer(w.OfferRef)
	switch {
	case err != nil:
		return err
	case !MayPlanOffer(d.By, offer) && (offer.Employee == "" || offer.Employee != d.By.Employee):
		return punch.Errorf(punch.Forbidden, "only the person who offered a shift, or a manager of it, may withdraw it")
	case offer.State == rota.Approved:
		return refuse(punch.Conflict, "offer", "a colleague has this shift now; change it in the rota")
	}
	offer.State = rota.Withdrawn
	d.next.Rota[offer.Key(offer.Employee)] = offer.Document
	return nil
}

// ShiftClaim asks for an offered shift, or withdraws that request. An offer has at most one pending claim. If two claims
// arrive together, the one that gets the company's lock first wins.
type ShiftClaim struct {
	rota.OfferRef
	Employee string
	Withdraw bool
}

func (c ShiftClaim) needs() (Needs, error) { return offerNeeds(c.OfferRef, c.Employee) }

func (c ShiftClaim) decide(d *decision) error {
	if err := d.checkReach(c.Employee); err != nil {
		return err
	}
	offer, err := d.findOffer(c.OfferRef)
	if err != nil {
		return err
	}

	claim := rota.Document{Kind: rota.ClaimKind, Date: c.Date, ID: c.ID, Shift: offer.Shift, State: rota.Pending}
	key := claim.Key(c.Employee)
	switch state := d.stored.Rota[key].State; {
	case state == rota.Approved && c.Withdraw, state == rota.Declined && !c.Withdraw:
		return refuse(punch.Conflict, "state", "a manager has %s this claim", state)
	case state == rota.Pending && c.Withdraw:
		delete(d.next.Rota, key)
		return nil
	case state != "" || c.Withdraw:
		return nil
	}
	for other := range d.stored.Rota {
		if state := d.stored.Rota[other].State; other.Kind == rota.ClaimKind && other.ID == c.ID && state != rota.Declined {
			return refuse(punch.Conflict, "claim", "a colleague has claimed this shift first")
		}
	}
	// This only checks that the shift could be handed over. No shift changes until a manager approves the claim.
	if _, err := d.handOver(offer, c.Employee); err != nil {
		return err
	}
	d.next.Rota[key] = claim
	d.notify(c.Employee, rota.ClaimedNotice, &offer.Document)
	return nil
}

// handOver returns the edit of the rota that gives an offered shift to a claimant, or an error if that is not possible.
// It does not apply the edit.
func (d *decision) handOver(offer *rota.OwnedDocument, claimant string) (*rota.DateChanges, error) {
	if err := d.checkSharing(); err != nil {
		return nil, err
	}
	rules, err := d.rules()
	switch {
	case err != nil:
		return nil, err
	case offer.State != rota.Open || !offer.At.After(d.stored.Now):
		return nil, rota.ErrLapsed
	case offer.Employee == claimant:
		return nil, refuse(punch.Conflict, "employee", "this is your own shift; withdraw the offer instead")
	}

	edit := new(rota.DateChanges)
	if offer.Employee != "" {
		kept, err := d.stored.member(offer.Employee, offer.Date, offer.Date).Without(&offer.Document, rules)
		if err != nil {
			return nil, err
		}
		edit.List = append(edit.List, rota.DateChange{Employee: offer.Employee, Date: offer.Date, Shift: kept, Off: kept == nil})
	}
	shift, err := d.stored.member(claimant, offer.Date, offer.Date).With(&offer.Document, rules)
	edit.List = append(edit.List, rota.DateChange{Employee: claimant, Date: offer.Date, Shift: shift})
	return edit, err
}

// ClaimDecision approves or declines the claim of an employee. A declined offer is open to the others again.
type ClaimDecision struct {
	rota.OfferRef `json:"-"`
	Employee      string     `json:"employee"`
	State         rota.State `json:"state"`
}

func (c ClaimDecision) needs() (Needs, error) {
	if c.State != rota.Approved && c.State != rota.Declined {
		return Needs{}, punch.InvalidField("state", "must be approved or declined")
	}
	return offerNeeds(c.OfferRef, c.Employee)
}

func (c ClaimDecision) decide(d *decision) error {
	if err := d.checkReach(c.Employee); err != nil {
		return err
	}
	offer, err := d.findOffer(c.OfferRef)
	if err != nil {
		return err
	}

	key := rota.Key{Employee: c.Employee, Kind: rota.ClaimKind, Date: c.Date, ID: c.ID}
	claim := d.stored.Rota[key]
	switch {
	case !MayPlanOffer(d.By, offer):
		return punch.Errorf(punch.Forbidden, "this shift is planned by another manager")
	case claim.State == c.State:
		return nil
	case claim.State != rota.Pending:
		return refuse(punch.Conflict, "state", "the claim of %s is %s", c.Employee, cmp.Or(claim.State, rota.Withdrawn))
	}
	claim.State = c.State
	d.next.Rota[key] = claim
	if c.State == rota.Declined {
		d.notify(c.Employee, rota.DeclinedNotice, &offer.Document)
		return nil
	}
	return d.approve(offer, c.Employee)
}

// approve gives an offered shift to the claimant, and marks the offer as approved.
func (d *decision) approve(offer *rota.OwnedDocument, claimant string) error {
	edit, err := d.handOver(offer, claimant)
	if err != nil {
		return err
	}
	rules, _ := d.rules() // handOver has checked the error
	for _, c := range edit.List {
		m := d.stored.member(c.Employee, c.Date, c.Date)
		// Publishing an existing draft of this date would undo the handover.
		if d.stored.Profile.Rota.Drafts && len(m.Drafts) > 0 {
			return refuse(punch.Conflict, "draft", "%s has a draft on %s; publish or discard it first", c.Employee, c.Date)
		}
		// Rebuild allows a past date. The shift has not begun, but at a site far to the west its date may already be
		// yesterday in the company's zone.
		if err := d.announce(m, edit, rules, &rota.Planner{Rebuild: true}); err != nil {
			return err
		}
	}
	offer.State = rota.Approved
	d.next.Rota[offer.Key(offer.Employee)] = offer.Document
	return nil
}
