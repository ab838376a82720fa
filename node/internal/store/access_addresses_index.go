package store

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/region"
)

// These bound one read and one write of IndexAddresses.
const (
	companiesPerIndex = 200
	addressesPerIndex = 2000
)

// IndexAddresses implements signin.Store. It copies the digests of recently changed e-mail addresses into the GLOBAL
// table credentials, where a sign-in can find a person's companies by her address alone.
//
// It runs in the background and not as part of a roster change, because a write to a GLOBAL table would slow down every
// such change. The price is that a new address can be found only after the next run.
func (db *DB) IndexAddresses(ctx context.Context, home string, since time.Time, owns func(string) bool) error {
	changed, err := db.pollTimes(ctx, home, `SELECT company_id, max(changed_at) FROM employees WHERE `+acrossHome+`
		AND changed_at > $2 AND email > '' GROUP BY 1`, home, since)
	if err != nil {
		return err
	}
	for page := range slices.Chunk(slices.Sorted(maps.Keys(changed)), companiesPerIndex) {
		page = slices.DeleteFunc(page, func(company string) bool { return !owns(company) })
		switch {
		case len(page) == 0:
		case since.IsZero():
			err = db.indexAllAddresses(ctx, home, page, changed)
		default:
			err = db.copyAddresses(ctx, home, page, since)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// pollTimes runs a poll whose rows are a company and a time.
func (db *DB) pollTimes(ctx context.Context, home, sql string, args ...any) (times map[string]time.Time, err error) {
	err = db.poll(ctx, readLane(home), func(ctx context.Context, q querier) error {
		times = make(map[string]time.Time)
		var company string
		var at time.Time
		return eachRow(ctx, q, sql, args, []any{&company, &at}, func() error {
			times[company] = at
			return nil
		})
	})
	return times, err
}

// indexAllAddresses copies all addresses of the companies, and notes in timesheets.addresses_until up to which time each
// company's index is complete. It skips the companies whose people have not changed since their note, because every node
// asks for all addresses when it starts.
func (db *DB) indexAllAddresses(ctx context.Context, home string, companies []string, changed map[string]time.Time) error {
	noted, err := db.pollTimes(ctx, home, `SELECT company_id, addresses_until FROM timesheets
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[]) AND addresses_until IS NOT NULL`, home, companies)
	if err != nil {
		return err
	}
	companies = slices.DeleteFunc(companies, func(company string) bool { return noted[company].After(changed[company]) })
	if len(companies) == 0 {
		return nil
	}
	// A company that is moving here gets no note, because some of its people may be missing from the copy. The note's time
	// comes from the database, because a node whose clock is fast would hide later changes for good.
	settled, err := db.pollTimes(ctx, home, `SELECT company_id, now() FROM homes
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[]) AND moving_from IS NULL`, home, companies)
	if err != nil {
		return err
	}
	if err := db.copyAddresses(ctx, home, companies, time.Time{}); err != nil || len(settled) == 0 {
		return err
	}

	companies = slices.Sorted(maps.Keys(settled))
	until := settled[companies[0]].Add(-lateCommit)
	err = db.transaction(fairshare.Impatient(ctx), backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		locks, err := db.lockSheets(ctx, tx, region.Name(home), companies)
		if err != nil {
			return err
		}
		return execLater(ctx, tx, `UPDATE timesheets SET addresses_until = $3
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[])`, home, slices.Collect(maps.Keys(locks)), until)
	})
	if fairshare.IsLocked(err) {
		return nil // A missing note only costs the next node another copy.
	}
	return err
}

// copyAddresses indexes the addresses of the companies' people who have changed since a time.
func (db *DB) copyAddresses(ctx context.Context, home string, companies []string, since time.Time) error {
	var digest, company, subject []string
	err := db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		digest = nil
		company = nil
		subject = nil
		rows, _ := q.Query(ctx, `SELECT email, company_id, employee_id FROM employees WHERE crdb_region = $1::text::crdb_internal_region
			AND company_id = ANY ($2::text[]) AND changed_at > $3 AND email > '' ORDER BY company_id, employee_id`, home, companies, since)
		var e, c, s string
		_, err := pgx.ForEachRow(rows, []any{&e, &c, &s}, func() error {
			digest = append(digest, signin.AddressDigest(e))
			company = append(company, c)
			subject = append(subject, s)
			return nil
		})
		return err
	})
	for from := 0; err == nil && from < len(digest); from += addressesPerIndex {
		to := min(from+addressesPerIndex, len(digest))
		err = db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
			return execLater(ctx, tx, `INSERT INTO credentials (digest, company_id, subject, kind)
				SELECT u.digest, u.company_id, u.subject, 'address' FROM unnest($1::text[], $2::text[], $3::text[]) AS u (digest, company_id, subject)
				ON CONFLICT (digest, company_id, subject) DO NOTHING`, digest[from:to], company[from:to], subject[from:to])
		})
	}
	return err
}
