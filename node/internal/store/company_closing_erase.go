package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// A company's erasure first deletes its fence. From then on no node reads or writes its rows. The rows are then deleted in
// batches, which need no lock and no stored position. The row in companies stays as the tombstone, so that the id is never
// used again, and devices keep their punches.

// companyBatch limits the rows that one statement of a company's erasure deletes.
const companyBatch = 2000

func errIDErased(company string) error {
	return punch.Errorf(punch.Conflict, "the id %s belonged to a company that was erased, and is never used again; choose another", company)
}

// EraseCompany deletes a closed company's rows, and needs the migrator's role. It reports each batch of rows to progress,
// and continues where an interrupted call has stopped. It goes through the tables again even for a finished erasure, because
// a restore by release 0.6 gives every company a few rows.
func (db *DB) EraseCompany(ctx context.Context, by access.Actor, company string, progress func(table string, rows int)) error {
	if err := db.checkTables(ctx); err != nil {
		return err
	}
	if err := usertext.CheckLine("by", by.Logged.Name, maxSwitchText); err != nil {
		return err
	}
	c, err := db.Company(ctx, company)
	if err != nil {
		return err
	}
	if !c.states(time.Now()).Has(state.Erased) {
		if err := db.beginCompanyErasure(ctx, by, &c); err != nil {
			return err
		}
	}
	regions, err := db.Regions(ctx)
	if err != nil {
		return err
	}
	// Access goes first, so that nobody stays signed in while the large tables are emptied.
	for _, t := range globalTables {
		if err := db.deleteAll(ctx, t.name, progress, db.deleteGlobalSQL(t), company); err != nil {
			return err
		}
	}
	for _, t := range companyTables {
		for _, name := range regions {
			if err := db.deleteAll(ctx, t.name, progress, expandHere(db.deleteBatchSQL(t, `true`, `$4`), name, name), name, name, company); err != nil {
				return err
			}
		}
	}
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `UPDATE companies SET suspension_reason = $2, version = version + 1 WHERE company_id = $1 AND suspension_reason = $3`,
			company, state.ErasedReason, state.ErasingReason)
		return err
	})
}

// beginCompanyErasure checks that a company may be erased, and turns its row into the tombstone. The checks take too long
// for one transaction. They hold as long as the company's version stays the same, because a closed company gets no punches.
func (db *DB) beginCompanyErasure(ctx context.Context, by access.Actor, c *Company) error {
	report, err := db.States(ctx, c.ID)
	if err != nil {
		return err
	}
	if err := report.CheckErasure(time.Now()); err != nil {
		return err
	}
	if err := db.checkNoPunchSince(ctx, c.ID, report.ClosedAt); err != nil {
		return err
	}
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		m, err := lockCompany(ctx, tx, c.ID)
		if err != nil {
			return err
		}
		now, err := oneCompany(ctx, tx, c.ID)
		if err != nil || now.states(time.Now()).Has(state.Erased) {
			return err
		}
		if now.Version != c.Version {
			return punch.Errorf(punch.Conflict, "the company has changed while it was being checked, and nothing was erased")
		}
		if err := db.deleteFence(ctx, tx, m); err != nil {
			return err
		}
		return execOne(ctx, tx, `UPDATE companies SET name = '(erased)', time_zone = 'UTC', rate_limit = NULL, suspension_reason = $2,
			switched_at = now(), switched_by = $3, epoch = epoch + 1, version = version + 1 WHERE company_id = $1`,
			c.ID, state.ErasingReason, by.Logged.Name)
	})
}

// checkNoPunchSince refuses a company that has been in use since its closing. No index has the time of recording, and a late
// punch can have any date, so it reads all punches, a week of them at a time.
func (db *DB) checkNoPunchSince(ctx context.Context, company string, closed time.Time) error {
	for from := (time.Time{}); ; {
		var days []time.Time
		var late []int
		err := db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) (err error) {
			days, err = v.collect(ctx, pgx.RowTo[time.Time], `SELECT t.day FROM punches AS t WHERE HERE(t) AND t.day >= $4 ORDER BY t.day LIMIT 1`, from)
			if err != nil || len(days) == 0 {
				return err
			}
			late, err = v.collect(ctx, pgx.RowTo[int], `SELECT count(*) FROM punches AS t WHERE HERE(t) AND t.day BETWEEN $4 AND $5
				AND t.recorded_at > $6`, days[0], days[0].AddDate(0, 0, 6), closed)
			return err
		})
		if err != nil || len(days) == 0 {
			return err
		}
		if late[0] > 0 {
			return punch.Errorf(punch.Conflict, "the company has recorded punches since its closing at %s; if it is still leaving, "+
				"reopen it and close it again", closed.Format(time.RFC3339))
		}
		from = days[0].AddDate(0, 0, 7)
	}
}

// deleteBatchSQL returns the statement that deletes up to limit of a company's rows t that meet a condition. PostgreSQL's
// DELETE has no LIMIT, so a subquery selects the batch. A region is one partition there, so a ctid identifies one row.
func (db *DB) deleteBatchSQL(t companyTable, condition, limit string) string {
	from := t.name + ` AS t WHERE HERE(t) AND ` + condition
	order := strings.Join(t.keyOf("company_id"), ", ")
	return db.dialect(`DELETE FROM `+from+` ORDER BY `+order+` LIMIT `+limit,
		`DELETE FROM `+t.name+` AS t WHERE HERE(t) AND t.ctid = ANY (ARRAY(SELECT t.ctid FROM `+from+` LIMIT `+limit+`))`)
}

// deleteGlobalSQL is deleteBatchSQL for the rows of the company $1 in a table without regions.
func (db *DB) deleteGlobalSQL(t companyTable) string {
	from := t.name + ` AS t WHERE t.company_id = $1`
	return db.dialect(`DELETE FROM `+from+` LIMIT $2`,
		`DELETE FROM `+t.name+` AS t WHERE t.ctid = ANY (ARRAY(SELECT t.ctid FROM `+from+` LIMIT $2))`)
}

// deleteAll repeats a statement, whose last parameter is its limit, until it finds no row. A short batch does not prove that,
// because another erasure may have deleted some of its rows.
func (db *DB) deleteAll(ctx context.Context, table string, progress func(string, int), sql string, args ...any) error {
	args = append(args, companyBatch)
	for {
		var deleted int
		err := db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
			tag, err := tx.Exec(ctx, sql, args...)
			deleted = int(tag.RowsAffected())
			return err
		})
		if err != nil {
			return fmt.Errorf("table %s: %w", table, err)
		}
		if deleted == 0 {
			return nil
		}
		progress(table, deleted)
	}
}
