package rota

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// OfferAhead is how many days ahead a shift can be offered.
const OfferAhead = maxDates - 1

// OfferRef names an offer. The caller chooses the id, so that a retry makes no second offer.
type OfferRef struct {
	Date attendance.Date
	ID   string
}

var offerID = regexp.MustCompile(`^[0-9a-z-]{1,40}$`)

// Validate checks the id and the date.
func (r OfferRef) Validate() error {
	if !offerID.MatchString(r.ID) {
		return punch.InvalidField("id", "must have 1 to 40 lower-case letters, digits or hyphens")
	}
	if r.Date < attendance.MinDate+2*week || r.Date > attendance.MaxDate-2*week {
		return punch.InvalidField("date", "is out of range: %s", r.Date)
	}
	return nil
}

func conflict(field, message string) error {
	return &punch.Error{Code: punch.Conflict, Field: field, Message: message}
}

// ErrLapsed is the error for claiming a shift that is no longer on offer, or for approving such a claim.
var ErrLapsed = conflict("offer", "this offer has ended: it was withdrawn, or its shift has changed or begun")

// Offer returns a new offer of the member's shift that begins at start on ref.Date.
func (m *Member) Offer(ref OfferRef, start attendance.Clock, rules *attendance.Rules) (Document, error) {
	day := m.on(ref.Date, rules)
	blocks := m.blocks(day)
	i := slices.IndexFunc(blocks, func(s attendance.Shift) bool { return s.Start == start })
	if i < 0 || m.absentOn(day.WorkDate) {
		return Document{}, conflict("start", "no shift of yours starts at "+start.String()+" on "+ref.Date.String()+", or that day has time off")
	}
	offer := NewOffer(ref, &blocks[i], occupied(day).From.Location())
	// Without a site or a job, only the team indicates who could do the work.
	if offer.Shift.Site == "" && offer.Shift.Job == "" {
		offer.Team = m.Team
	}
	return offer, nil
}

// NewOffer returns an open offer of a shift whose clock times are in the zone loc.
func NewOffer(ref OfferRef, shift *attendance.Shift, loc *time.Location) Document {
	return Document{Kind: OfferKind, Date: ref.Date, ID: ref.ID, Shift: Unpaired(shift), At: Instant(ref.Date, shift.Start, loc).UTC(), Zone: loc.String(), State: Open}
}

// Without returns the shifts that the member keeps on the date if someone takes her offer, or ErrLapsed if she no longer
// has the offered shift. Time off on that date also ends the offer, because the absence is paid for the hours of the shift
// that it replaces.
func (m *Member) Without(offer *Document, rules *attendance.Rules) (*attendance.Shift, error) {
	day := m.on(offer.Date, rules)
	i := slices.IndexFunc(m.blocks(day), func(s attendance.Shift) bool { return sameShifts(&s, offer.Shift) })
	if i < 0 || m.absentOn(day.WorkDate) {
		return nil, ErrLapsed
	}
	return chain(slices.Delete(standing(day), i, i+1)), nil
}

// Suits reports whether an offer is meant for someone with this team and these postings.
func (doc *Document) Suits(team string, postings []attendance.Posting) bool {
	posting := attendance.PostingOn(postings, doc.Date)
	return (doc.Team == "" || doc.Team == team) && (doc.Shift.Site == "" || doc.Shift.Site == posting.Site) &&
		(doc.Shift.Job == "" || slices.Contains(posting.Jobs, doc.Shift.Job))
}

// With returns the member's shifts of the date if she takes an offer, or why she cannot.
func (m *Member) With(offer *Document, rules *attendance.Rules) (*attendance.Shift, error) {
	unfit := func(why string) (*attendance.Shift, error) {
		return nil, conflict("employee", m.Employee+" cannot take this shift: "+why)
	}
	if !offer.Suits(m.Team, m.Postings) {
		return unfit("it is for another site, job or team")
	}
	old := m.on(offer.Date, rules)
	list := append(standing(old), *offer.Shift)
	slices.SortFunc(list, func(a, b attendance.Shift) int { return cmp.Compare(a.Start, b.Start) })
	shift := chain(list)
	if (attendance.DatedShift{Shift: shift}).Validate() != nil {
		return unfit("it does not fit with the other shifts of the date")
	}
	days := m.planning(offer.Date, shift, false).between(offer.Date-1, offer.Date+1, rules)
	day := &days[1]
	inZone := func(d *attendance.RosterDay) bool {
		start := occupied(d).From
		return start.IsZero() || Instant(d.Date, offer.Shift.Start, start.Location()).Equal(offer.At)
	}
	switch {
	case m.absentOn(day.WorkDate) || m.absentOn(old.WorkDate):
		return unfit("the date has time off")
	case !m.Rostered || !day.Employed || remaining(day, offer.Shift).From.IsZero():
		return unfit("the date is outside the employment")
	case !inZone(day) || !inZone(old):
		return unfit("the date is worked in another time zone")
	case slices.ContainsFunc(warnings(&days[0], day, &days[2], false), func(w Warning) bool { return w.Kind == "overlap" }):
		return unfit("it overlaps another shift")
	}
	return shift, nil
}
