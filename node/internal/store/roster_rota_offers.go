package store

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/rota"
)

// offersReach is the last date of an offer, counted from yesterday's work date. Between midnight and the day boundary, that
// date lies two days before the calendar date from which OfferAhead counts.
const offersReach = rota.OfferAhead + 2

// readOffers reads a company's offers, and then the rota of the people that concerned returns. queue may add statements to
// the first round trip.
func (db *DB) readOffers(
	ctx context.Context, home, company string, from attendance.Date,
	queue func(*companyView, *rota.Offers), concerned func(context.Context, *rota.Offers) ([]board.Person, error),
) (m *rota.Offers, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		m = &rota.Offers{From: from}
		if err := v.refuseIfMoving(time.Minute); err != nil {
			return err
		}
		var options settings.Profile
		v.queueDocument(change.ProfileDocument, &options)
		db.queueOffers(v, from, from+offersReach, func(e *rota.OwnedDocument) { m.Documents = append(m.Documents, *e) })
		queue(v, m)
		if err := v.tx.Flush(ctx); err != nil {
			return err
		}
		if m.Sharing = options.Rota.Sharing; !m.Sharing {
			m.Documents = slices.DeleteFunc(m.Documents, func(e rota.OwnedDocument) bool { return e.Kind != rota.NewsKind })
		}
		people, err := concerned(ctx, m)
		if err != nil || len(people) == 0 {
			return err
		}
		m.Page, err = db.planOf(ctx, v.last(), people, from, from+offersReach, options.Rota.Limits)
		return err
	})
	return m, err
}

// withPeopleOfOffers adds to a list the people who have made or claimed the offers, unless they are in it already.
func withPeopleOfOffers(people []board.Person, offers []rota.OpenOffer) []board.Person {
	for _, o := range offers {
		for _, e := range []*rota.OwnedDocument{o.Offer, o.Claim} {
			if e != nil && e.Employee != "" && !slices.ContainsFunc(people, func(p board.Person) bool { return p.Employee == e.Employee }) {
				people = append(people, board.Person{Employee: e.Employee, Name: e.Name, Team: e.EmployeeTeam})
			}
		}
	}
	return people
}

// Offers reads the offers from a date on, lets choose select among them, and then reads the people whom the selected offers
// concern.
func (db *DB) Offers(
	ctx context.Context, home, company string, from attendance.Date, choose func(*rota.Offers) []rota.OpenOffer,
) (m *rota.Offers, offers []rota.OpenOffer, err error) {
	concerned := func(_ context.Context, m *rota.Offers) ([]board.Person, error) {
		offers = choose(m)
		return withPeopleOfOffers(nil, offers), nil
	}
	m, err = db.readOffers(ctx, home, company, from, func(*companyView, *rota.Offers) {}, concerned)
	return m, offers, err
}

// OwnRota is like Offers for the offers that are open to one employee. It also reads her news and her colleagues.
func (db *DB) OwnRota(
	ctx context.Context, home string, s board.Scope, from attendance.Date, now time.Time,
) (m *rota.Offers, offers []rota.OpenOffer, err error) {
	var me *colleagueSearch
	queue := func(v *companyView, m *rota.Offers) {
		own := rota.Extent{Employees: []string{s.Employee}, From: from, To: from + offersReach}
		v.queueRotaDocumentsOf(own, rota.NewsKind, func(e *rota.OwnedDocument) { m.Documents = append(m.Documents, *e) })
		me = v.queueColleagueSearch(s.Employee, daySpan{from, from + 1 + rota.OwnAhead})
	}
	m, err = db.readOffers(ctx, home, s.Company, from, queue, func(ctx context.Context, m *rota.Offers) (people []board.Person, err error) {
		offers = nil
		if me.Employee == "" {
			return nil, nil
		}
		people = []board.Person{me.Person}
		if m.Sharing {
			if people, err = me.withColleagues(ctx); err != nil {
				return nil, err
			}
		}
		postings, err := employment.ParsePostings(me.postings)
		offers = m.OpenFor(&rota.OwnedDocument{Employee: s.Employee, EmployeeTeam: me.Team, Postings: postings}, now)
		return withPeopleOfOffers(people, offers), err
	})
	return m, offers, err
}
