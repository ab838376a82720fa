package store

import (
	"cmp"
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/state"
)

// HoldersOf implements signin.Store. If too many companies have the address, it returns those that have had it longest, so
// that nobody can hide a person's employer by entering her address in other companies.
func (db *DB) HoldersOf(ctx context.Context, address string) (list []signin.Holders, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		rows, _ := pool.Query(ctx, `SELECT a.company_id, a.subjects, c.suspended AND coalesce(c.suspended_until > now(), true), c.suspension_reason
			FROM (SELECT company_id, array_agg(subject) AS subjects FROM credentials WHERE digest = $1 GROUP BY company_id ORDER BY min(made_at) LIMIT $2) AS a
			JOIN companies AS c ON c.company_id = a.company_id ORDER BY 1`, address, signin.MaxCompanies)
		list, err = pgx.CollectRows(rows, scanHolders)
		return err
	})
	return list, err
}

func scanHolders(row pgx.CollectableRow) (h signin.Holders, err error) {
	var suspended bool
	var reason string
	err = row.Scan(&h.Company, &h.Employees, &suspended, &reason)
	h.Suspended = !state.Set{}.With(state.OfSuspension(reason), suspended).May(state.Mail)
	return h, err
}

// CheckAddress implements signin.Store. If nobody in the company has the address any longer, it resets the age of the
// index entry, so that HoldersOf drops this company first. Former employers would otherwise crowd out new ones.
func (db *DB) CheckAddress(ctx context.Context, h signin.Holders, address string) error {
	var facts signin.Facts
	err := db.readCurrent(ctx, h.Company, func(ctx context.Context, v *companyView) (err error) {
		facts, err = readSignInFacts(ctx, v, h.Employees...)
		return err
	})
	if err != nil {
		return err
	}
	facts, refusal := facts.ForAddress(address)
	if len(facts.People) > 0 {
		return refusal
	}
	err = db.transaction(ctx, signInLane(askingForMail), func(ctx context.Context, tx pgx.Tx) error {
		return execLater(ctx, tx, `UPDATE credentials SET made_at = now() WHERE digest = $1 AND company_id = $2`, address, h.Company)
	})
	return cmp.Or(err, refusal)
}

// OfferToAddress implements signin.Store.
func (db *DB) OfferToAddress(ctx context.Context, h signin.Holders, address, code string, arrival signin.Arrival) (signin.Ticket, error) {
	decide := func(ctx context.Context, v *companyView) (*signin.Facts, signin.Session, error) {
		facts, err := readSignInFacts(ctx, v, h.Employees...)
		if err == nil {
			facts, err = facts.ForAddress(address)
		}
		return &facts, facts.SessionByAddress(), err
	}
	return db.offer(ctx, enteringMailCode, h.Company, code, arrival, decide)
}

const confirmAddressesSQL = `UPDATE employees AS e SET confirmed_email = e.email WHERE HERE(e) AND e.employee_id = ANY ($4::text[])`

// confirmAddresses marks the e-mail addresses that a plan changes as confirmed, if an owner or an operator has entered them.
func (v *companyView) confirmAddresses(by access.Actor, p *change.Plan) {
	var entered []string
	for _, c := range p.People {
		old := cmp.Or(c.Old, new(change.StoredPerson)).Email
		next := cmp.Or(c.New, new(change.StoredPerson)).Email
		if next != old && by.Governs() {
			entered = append(entered, c.Key)
		}
	}
	if entered != nil {
		v.queue(confirmAddressesSQL, entered)
	}
}
