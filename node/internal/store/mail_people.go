package store

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"encoding/json/v2"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/punch"
)

const namedPeople = `e.employee_id = ANY ($4::text[])`

// addressee is a person whose site and zone are still to be worked out.
type addressee struct {
	*notify.Contact
	whereabouts
}

// addressees returns people without their sites and zones, by id.
func addressees(ctx context.Context, v *companyView, where string, employees []string) (map[string]*notify.Contact, error) {
	list, err := readAddressees(ctx, v, where, employees)
	people := make(map[string]*notify.Contact, len(list))
	for _, p := range list {
		people[p.ID] = p.Contact
	}
	return people, err
}

func readAddressees(ctx context.Context, v *companyView, where string, employees []string) ([]addressee, error) {
	return v.collect(ctx, scanAddressee, `SELECT e.employee_id, e.name, e.team, coalesce(e.email, ''), coalesce(e.roles, ''),
		coalesce(e.managed_team, ''), e.active_to, coalesce(e.employment_gaps, ''), `+whereaboutsColumns+`,
		coalesce((SELECT d.document FROM employee_documents AS d WHERE HERE(d) AND d.employee_id = e.employee_id AND d.name = $5), '{}')
		FROM employees AS e WHERE HERE(e) AND (`+where+`)`, employees, mailDocument)
}

func scanAddressee(row pgx.CollectableRow) (addressee, error) {
	p := addressee{Contact: new(notify.Contact)}
	var roles, managed, gaps, preference string
	var last *time.Time
	if err := row.Scan(&p.ID, &p.Name, &p.Team, &p.Email, &roles, &managed, &last, &gaps, &p.zone, &p.postings, &preference); err != nil {
		return p, err
	}
	periods, err := employment.Parse(time.Time{}, valueOf(last), gaps)
	if err != nil {
		return p, err
	}
	now := time.Now()
	end := periods.EndAt(now)
	p.Left = !end.IsZero() && !end.After(now)
	p.Grant = access.Parse(roles, managed)
	return p, json.Unmarshal([]byte(preference), &p.Preference)
}

// Addressees implements notify.Store.
func (db *DB) Addressees(ctx context.Context, home, company string, employees []string) (map[string]*notify.Contact, error) {
	var list []addressee
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		list, err = readAddressees(ctx, v.last(), namedPeople+` OR e.roles LIKE '%manager%'`, employees)
		return err
	})
	people := make(map[string]*notify.Contact, len(list))
	l := db.locator(ctx, home, company, board.Look{Fresh: true})
	for _, p := range list {
		p.Member = l.member(p.Team, p.whereabouts, time.Now())
		people[p.ID] = p.Contact
	}
	return people, cmp.Or(err, l.err)
}

// Subscriber returns the person whose link has the key, or NotFound.
func (db *DB) Subscriber(ctx context.Context, home, company, employee, key string) (p *notify.Contact, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		people, err := addressees(ctx, v.last(), namedPeople, []string{employee})
		p = people[employee]
		return err
	})
	if err == nil && (p == nil || p.Secret == "" || !hmac.Equal([]byte(key), []byte(p.LinkKey()))) {
		return nil, punch.Errorf(punch.NotFound, "the link is not valid")
	}
	return p, err
}

// MailSecret implements notify.Store.
func (db *DB) MailSecret(ctx context.Context, company, employee string) (secret string, err error) {
	err = db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		if _, err := grantOf(ctx, v, employee); err != nil { // the employee may have been erased meanwhile
			return err
		}
		p := notify.Preference{Secret: rand.Text()}
		if err := v.employeeDocument(ctx, employee, mailDocument, &p); err != nil {
			return err
		}
		secret = p.Secret
		return v.putEmployeeDocument(ctx, access.Node, employee, mailDocument, p)
	})
	return secret, err
}

// SetMailPreference stores what a person has chosen.
func (db *DB) SetMailPreference(ctx context.Context, by access.Actor, company, employee string, p notify.Preference) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		if _, err := grantOf(ctx, v, employee); err != nil { // the employee may have been erased meanwhile
			return err
		}
		return v.putEmployeeDocument(ctx, by, employee, mailDocument, p)
	})
}
