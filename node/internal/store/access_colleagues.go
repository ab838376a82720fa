package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
)

// checkColleagues applies access.Actor.CheckColleague to the people whom a manager of teams or sites invites or signs out. It
// reads nothing for any other actor. The caller holds the company's lock, so nobody is moved or promoted before it commits.
func (db *DB) checkColleagues(ctx context.Context, v *companyView, by access.Actor, employees ...string) error {
	if !by.ManagesSome() {
		return nil
	}
	staff := db.queueColleagues(v, employees)
	sessions := newCredentialLoader(v)
	sessions.queueSessions(ofSubjects, privilegedRoles, employees)
	if err := v.tx.Flush(ctx); err != nil {
		return err
	}

	enrolled := make(map[string]bool)
	for _, s := range sessions.Sessions {
		enrolled[s.Subject] = true
	}
	members := staff.members()
	for _, id := range employees {
		colleague := access.Colleague{Member: members[id], Privileged: staff.people[id].Grant.Privileged() || enrolled[id]}
		if err := by.CheckColleague(id, colleague); err != nil {
			return err
		}
	}
	return nil
}

// colleagues are some people of the roster, with the settings that say which date it is for their sites.
type colleagues struct {
	company board.Company
	people  map[string]change.StoredPerson
}

func (db *DB) queueColleagues(v *companyView, employees []string) *colleagues {
	staff := factLoader{db: db, v: v, Facts: change.NewFacts()}
	found := &colleagues{people: staff.People}
	v.queueSettings(&found.company.Settings)
	staff.allowSorting("off")
	staff.queuePeople(employees)
	staff.allowSorting("on")
	return found
}

func (c *colleagues) members() map[string]board.Member {
	today := people.CompanyDate(&c.company, time.Now())
	members := make(map[string]board.Member, len(c.people))
	for id, p := range c.people {
		members[id] = people.MemberOn(p.Team, p.Postings, today)
	}
	return members
}

// Members returns the teams and sites of those of the people who are on the roster, without their zones.
func (db *DB) Members(ctx context.Context, home, company string, employees []string, look board.Look) (map[string]board.Member, error) {
	var staff *colleagues
	_, err := db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
		staff = db.queueColleagues(v, employees)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return staff.members(), nil
}
