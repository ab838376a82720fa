package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// A company passes from one deployment to another in these steps. Each is safe to repeat.
//
//  1. leave: the old database loses the company's fence. Then no node there writes or reads its rows. Every punch is
//     refused with 503, and devices keep it.
//  2. The new database gets the company without a fence, and all of its rows. No reader sees them.
//  3. Both databases count the rows, and the punches of each day.
//  4. handOver: the old database notes that the company has gone. This transaction and that of Return change the same row,
//     so only one of them succeeds.
//  5. openFence: nodes of the new deployment take punches. A punch that was acknowledged before the first step has its row
//     there, so a retry gets its receipt.
//
// A killed run leaves the company closed on both sides, and never open on both. Each run raises the epoch in the first step,
// and its copy has that epoch plus copyAhead. So only the latest run can hand over, and only its copy can be written and
// opened. node/internal/cluster/rehome/testdata/homes.pml is a model of these steps, and must change with them.

// These are the suspension reasons that record the state of an adoption. The old database has adopting during the copy
// and handedOver afterwards, and the copy has arriving. The copy needs a reason of its own so that a command in which the
// two databases are swapped cannot mistake the copy for the original. Copies made by release 0.3 have adopting too.
const (
	adopting   = "moves to another deployment"
	arriving   = "arrives from another deployment"
	handedOver = "has moved to another deployment"
)

// copyAhead keeps a copy's epoch and version above those in the old database, even after Return has raised them there, so
// that a node that is moved from one deployment to the other does not trust a stale route.
const copyAhead = 2

// Adopted is what Adopt has found and copied.
type Adopted struct {
	Punches int  // in the new database
	Rows    int  // in all other tables
	Earlier bool // an earlier run has already copied the company
}

// Adopt takes over a company from another deployment, with its home in the given region. The old database keeps the rows,
// and refuses the company's punches until Return. Adopt needs the rights of the migrator on both databases, whose schemas
// must have one version. After an interruption call it again.
func (db *DB) Adopt(ctx context.Context, old *DB, id string, home region.Name) (Adopted, error) {
	company, err := old.Company(ctx, id)
	if err != nil {
		return Adopted{}, err
	}
	db.stepDone(ctx, id, "read_old", "")
	if open, err := db.open(ctx, id); err != nil || open {
		if open && company.Reason != adopting && company.Reason != handedOver {
			err = punch.Errorf(punch.Conflict, "both deployments have a company %s: give one of them another id", id)
		}
		return Adopted{Earlier: open}, err
	}
	db.stepDone(ctx, id, "read_new", "")
	if company.Reason == handedOver { // a run was interrupted before its last step
		return Adopted{Earlier: true}, db.openCopy(ctx, company)
	}
	regions, err := db.Regions(ctx)
	if err != nil {
		return Adopted{}, err
	}
	if err := errors.Join(old.checkTables(ctx), db.checkTables(ctx), db.checkAdoptable(ctx, old)); err != nil {
		return Adopted{}, err
	}
	company.HomeRegion = string(home)
	// Validate before the company is closed, so that invalid input does not interrupt its punches.
	// The name is copied as it is, even with control characters that an earlier release accepted.
	checked := company
	checked.Name = usertext.Line(company.Name)
	if err := checked.Validate(regions); err != nil {
		return Adopted{}, err
	}
	if company, err = old.leaveFor(ctx, db, id); err != nil {
		return Adopted{}, fmt.Errorf("close company %s in the old deployment: %w", id, err)
	}
	db.stepDone(ctx, id, "leave", "")
	company.HomeRegion = string(home)
	if err := db.receive(ctx, company); err != nil {
		return Adopted{}, fmt.Errorf("make company %s: %w", id, err)
	}
	db.stepDone(ctx, id, "receive", "")
	copied, err := db.copyCompany(ctx, old, company)
	if err != nil {
		return copied, fmt.Errorf("copy company %s: %w", id, err)
	}
	if err := old.handOver(ctx, company); err != nil {
		return copied, err
	}
	db.stepDone(ctx, id, "hand_over", "")
	if err := db.openCopy(ctx, company); err != nil {
		return copied, err
	}
	db.stepDone(ctx, id, "open_copy", "")
	return copied, nil
}

// AdoptTombstone copies the row that an erased company has left in another deployment. The signed links of its people may be
// valid here too, and would open a new company that took its id. It is safe to repeat.
func (db *DB) AdoptTombstone(ctx context.Context, erased Company, home region.Name) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		switch here, err := oneCompany(ctx, tx, erased.ID); {
		case punch.CodeOf(err) == punch.UnknownCompany:
		case err != nil, here.states(time.Now()).Has(state.Erased):
			return err
		default:
			return punch.Errorf(punch.Conflict, "company %s was erased in the old deployment, but the new one has a company with that id, "+
				"which the erased company's links would open: remove them from the new nodes' --token-jwks with `punchclock link revoke`", erased.ID)
		}
		_, err := tx.Exec(ctx, insertCopySQL, erased.ID, erased.Name, string(home), erased.Epoch+copyAhead, erased.Version+copyAhead,
			erased.TimeZone, erased.CreatedAt, state.ErasedReason, 0)
		return err
	})
}

// stepDone logs a step under its name in node/internal/cluster/rehome/testdata/homes.pml. The tests stop a run at these lines.
func (db *DB) stepDone(ctx context.Context, company, step, table string) {
	db.log.DebugContext(ctx, "migrate-from has finished a step", "company", company, "step", step, "table", table)
}

// Return opens a company in the old deployment again, if the new one has not taken it over.
func (db *DB) Return(ctx context.Context, old *DB, id string) error {
	switch open, err := db.open(ctx, id); {
	case err != nil:
		return err
	case open:
		return punch.Errorf(punch.Conflict, "company %s is in use in the new deployment, which has punches that the old one lacks", id)
	}
	db.stepDone(ctx, id, "check_new", "")
	left, err := old.openFence(ctx, id, adopting, checkSource)
	if err != nil {
		return err
	}
	db.stepDone(ctx, id, "reopen", "")
	if err := db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return dropCopy(ctx, tx, left, arriving, adopting) }); err != nil {
		return err
	}
	db.stepDone(ctx, id, "drop_copy", "")
	return nil
}

// checkSource refuses a company whose row in the old database is not the original: the company has been handed over
// already, or the row belongs to an unfinished copy.
func checkSource(c Company) error {
	switch c.Reason {
	case handedOver:
		return errHandedOver(c.ID)
	case arriving:
		return punch.Errorf(punch.Conflict, "the database of --from-url has only an unfinished copy of company %s: "+
			"name the database that it came from", c.ID)
	}
	return nil
}

func errHandedOver(id string) error {
	return punch.Errorf(punch.Conflict, "company %s was handed over already: to finish, run migrate-from without --give-up, "+
		"and with the database that got its rows", id)
}

// dropCopy deletes the company's row if it is suspended for one of the given reasons. It keeps a row that a later run has
// created, which has a higher epoch.
func dropCopy(ctx context.Context, tx pgx.Tx, left Company, reasons ...string) error {
	_, err := tx.Exec(ctx, `DELETE FROM companies WHERE company_id = $1 AND suspension_reason = ANY ($2::text[]) AND epoch <= $3`,
		left.ID, reasons, left.Epoch+copyAhead)
	return err
}

const hasFenceSQL = `SELECT EXISTS (SELECT 1 FROM homes WHERE company_id = $1)`

// open reports whether a company has its fence.
func (db *DB) open(ctx context.Context, id string) (open bool, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, hasFenceSQL, id).Scan(&open)
	})
	return open, err
}

// leaveFor calls leave, and fails if target turns out to be this same database under another URL. After an interrupted
// run the company's row alone cannot tell the two apart, so the original would be mistaken for a stale copy and emptied.
// The check relies on leave raising the epoch, which also shows in target if the databases are the same.
func (db *DB) leaveFor(ctx context.Context, target *DB, id string) (Company, error) {
	before, err := target.Company(ctx, id)
	if punch.CodeOf(err) == punch.UnknownCompany {
		return db.leave(ctx, id)
	}
	if err != nil {
		return Company{}, err
	}
	if before.states(time.Now()).Has(state.Erased) {
		return Company{}, errIDErased(id)
	}
	left, err := db.leave(ctx, id)
	if err != nil {
		return left, err
	}
	after, err := target.Company(ctx, id)
	switch {
	case punch.CodeOf(err) == punch.UnknownCompany: // --give-up has dropped a copy
		return left, nil
	case err == nil && after.Epoch != before.Epoch && before.Reason != arriving && after.Reason != arriving:
		return left, punch.Errorf(punch.Conflict, "company %s has changed in the new database too: "+
			"check that --from-url and --database-url name different databases", id)
	}
	return left, err
}

// leave deletes the company's fence, suspends the company and returns it. It waits for the punches that have already
// passed the fence.
func (db *DB) leave(ctx context.Context, id string) (c Company, err error) {
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		m, err := lockCompany(ctx, tx, id)
		if err != nil {
			return err
		}
		if c, err = oneCompany(ctx, tx, id); err != nil {
			return err
		}
		fenced := c.Reason != adopting
		if !fenced { // an operator may have given the same reason for a suspension
			if err := tx.QueryRow(ctx, hasFenceSQL, id).Scan(&fenced); err != nil {
				return err
			}
		}
		switch err := checkSource(c); {
		case err != nil:
			return err
		case m.Carrying():
			return punch.Errorf(punch.Conflict, "company %s is moving to %s: finish that first", id, m.Home)
		case !fenced: // an earlier run has removed the fence
		case c.Suspended:
			return punch.Errorf(punch.Conflict, "company %s is suspended (%s): resume it first", id, c.Reason)
		default:
			if err := db.deleteFence(ctx, tx, m); err != nil {
				return err
			}
		}
		return tx.QueryRow(ctx, `UPDATE companies SET suspended = true, suspended_until = NULL, suspension_reason = $2,
			epoch = epoch + 1, version = version + 1 WHERE company_id = $1 RETURNING epoch, version`, id, adopting).Scan(&c.Epoch, &c.Version)
	})
	return c, err
}

// handOver closes a company for good, unless Return or another run has raised its epoch since leave.
func (db *DB) handOver(ctx context.Context, left Company) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, `UPDATE companies SET suspension_reason = $3 WHERE company_id = $1 AND epoch = $2`, left.ID, left.Epoch, handedOver)
		if err == nil && tag.RowsAffected() == 0 {
			return errOvertaken(left.ID)
		}
		return err
	})
}

func errOvertaken(id string) error {
	return punch.Errorf(punch.Conflict, "company %s was not handed over: --give-up or another migrate-from ran during the copy", id)
}

// openCopy opens the copy to which a company was handed over.
func (db *DB) openCopy(ctx context.Context, left Company) error {
	_, err := db.openFence(ctx, left.ID, arriving, func(c Company) error {
		if c.Reason == handedOver || c.Reason == adopting || (c.Reason == arriving && c.Epoch != left.Epoch+copyAhead) {
			return errHandedOver(c.ID)
		}
		return nil
	})
	if punch.CodeOf(err) == punch.UnknownCompany {
		return errHandedOver(left.ID)
	}
	return err
}

// openFence creates a company's fence and ends its suspension, provided that check accepts the company's locked row and
// that it is suspended for the given reason. It returns the row as it was before the change.
func (db *DB) openFence(ctx context.Context, id, reason string, check func(Company) error) (c Company, err error) {
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if _, err := lockCompany(ctx, tx, id); err != nil {
			return err
		}
		if c, err = oneCompany(ctx, tx, id); err != nil {
			return err
		}
		if err := check(c); err != nil || c.Reason != reason { // with any other reason the fence exists already
			return err
		}
		if reason == arriving {
			if err := markAdoptedCompany(ctx, tx, c); err != nil {
				return err
			}
		}
		if err := execOne(ctx, tx, `UPDATE companies SET suspended = false, suspension_reason = '', epoch = epoch + 1, version = version + 1
			WHERE company_id = $1`, id); err != nil {
			return err
		}
		return execOne(ctx, tx, `INSERT INTO homes (crdb_region, company_id, epoch)
			SELECT home_region, company_id, epoch FROM companies WHERE company_id = $1`, id)
	})
	return c, err
}

const insertCopySQL = `INSERT INTO companies
	(company_id, name, home_region, epoch, version, time_zone, created_at, suspended, suspension_reason, rate_limit)
	VALUES ($1, $2, $3::text::crdb_internal_region, $4, $5, $6, $7, true, $8, nullif($9::int8, 0))`

// receive creates the company in the new database, suspended and without a fence. It replaces the copy of an earlier run,
// which may have another home, and the row that the company left behind if it is moving back.
func (db *DB) receive(ctx context.Context, c Company) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if err := dropCopy(ctx, tx, c, arriving, adopting, handedOver); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertCopySQL,
			c.ID, c.Name, c.HomeRegion, c.Epoch+copyAhead, c.Version+copyAhead, c.TimeZone, c.CreatedAt, arriving, c.RateLimit)
		return err
	})
}
