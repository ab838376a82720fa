package store

import (
	"context"
	"errors"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/region"
)

const (
	// lockSheetsSQL locks each company's row in timesheets, which serializes the company's changes. It skips companies
	// that have no fence in this region or that are moving. Rows are locked in the order of their ids, so that two folds
	// cannot deadlock.
	lockSheetsSQL = `SELECT t.company_id, t.next_seq, h.epoch, coalesce(t.tally, '')
FROM unnest($2::text[]) AS u (company_id)
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = u.company_id AND h.moving_from IS NULL
JOIN timesheets AS t
    ON t.crdb_region = $1::text::crdb_internal_region AND t.company_id = u.company_id
ORDER BY t.company_id
FOR UPDATE OF t
FOR SHARE OF h`
	// lockListedSQL is lockSheetsSQL for PostgreSQL, which would merge-join the rows of unnest with all companies of the
	// home.
	lockListedSQL = `SELECT t.company_id, t.next_seq, h.epoch, coalesce(t.tally, '') FROM homes AS h
JOIN timesheets AS t ON t.crdb_region = $1::text::crdb_internal_region AND t.company_id = h.company_id
WHERE h.crdb_region = $1::text::crdb_internal_region AND h.company_id = ANY ($2::text[]) AND h.moving_from IS NULL
ORDER BY t.company_id FOR UPDATE OF t FOR SHARE OF h`
	openSheetsSQL = `INSERT INTO timesheets (crdb_region, company_id)
SELECT h.crdb_region, h.company_id
FROM unnest($2::text[]) AS u (company_id)
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = u.company_id AND h.moving_from IS NULL
ORDER BY h.company_id
FOR SHARE OF h
ON CONFLICT (crdb_region, company_id) DO NOTHING`
)

// sheetLock is what was read when a company's row in timesheets was locked: the number of the company's next change, its
// epoch, and the tally of its board, which is empty for most companies.
type sheetLock struct {
	nextSeq int64
	epoch   int64
	tally   string
}

// lockSheets locks the rows in timesheets of the companies that are at this home and not moving, and creates the rows
// that do not exist yet. Other companies are left out of the result.
//
// On PostgreSQL it waits only a second for each lock, and then returns a fairshare.LockedError. A dead node's locks last
// for 20 s, and a transaction that waited for them would keep its slot, its connection and the locks of its other
// companies from everybody else. transaction releases all of these before it tries again. The cost is that a
// transaction which waits for more than a second loses its place in the lock's queue.
func (db *DB) lockSheets(ctx context.Context, tx pgx.Tx, home region.Name, companies []string) (map[string]sheetLock, error) {
	if db.Engine != PostgreSQL {
		return db.lockOrCreate(ctx, tx, home, companies)
	}
	if err := execLater(ctx, tx, `SET LOCAL lock_timeout = '1s'`); err != nil {
		return nil, err
	}
	locks, err := db.lockOrCreate(ctx, tx, home, companies)
	if hasState(err, lockNotAvailable) {
		return nil, &fairshare.LockedError{Companies: companies}
	}
	if err != nil {
		return nil, err
	}
	return locks, execLater(ctx, tx, `SET LOCAL lock_timeout = DEFAULT`)
}

// narrowLocked leaves only those companies in a fairshare.LockedError that are locked now, because PostgreSQL does not
// say for which row a statement has waited. It returns other errors unchanged.
func (db *DB) narrowLocked(ctx context.Context, home region.Name, failure error) error {
	suspects, ok := errors.AsType[*fairshare.LockedError](failure)
	if !ok || len(suspects.Companies) == 1 {
		return failure
	}
	var free []string
	err := db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) (err error) {
		free, err = queryStrings(ctx, pool, `SELECT company_id FROM timesheets
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[]) FOR UPDATE SKIP LOCKED`,
			string(home), suspects.Companies)
		return err
	})
	if err != nil {
		return err
	}
	isFree := func(company string) bool { return slices.Contains(free, company) }
	return &fairshare.LockedError{Companies: slices.DeleteFunc(slices.Clone(suspects.Companies), isFree)}
}

func (db *DB) lockOrCreate(ctx context.Context, tx pgx.Tx, home region.Name, companies []string) (map[string]sheetLock, error) {
	lock := db.dialect(withLookupJoins(lockSheetsSQL), lockListedSQL)
	rows, err := tx.Query(ctx, lock, string(home), companies)
	if err != nil {
		return nil, err
	}
	locks, err := scanLocks(rows)
	if err != nil || len(locks) == len(companies) {
		return locks, err
	}
	// If another transaction inserts the row first, this insert waits for it and does nothing, and the second attempt to
	// lock finds the row. Both share a round trip. They form a batch instead of being queued, because the error of a queued
	// statement would replace the error that lockSheets returns.
	var both pgx.Batch
	both.Queue(db.dialect(withLookupJoins(openSheetsSQL), openSheetsSQL), string(home), companies)
	both.Queue(lock, string(home), companies).Query(func(rows pgx.Rows) (err error) {
		locks, err = scanLocks(rows)
		return err
	})
	err = tx.SendBatch(ctx, &both).Close()
	return locks, err
}

func scanLocks(rows pgx.Rows) (map[string]sheetLock, error) {
	locks := make(map[string]sheetLock)
	var company string
	var lock sheetLock
	_, err := pgx.ForEachRow(rows, []any{&company, &lock.nextSeq, &lock.epoch, &lock.tally}, func() error {
		locks[company] = lock
		return nil
	})
	return locks, err
}

// lockSheet locks one company's row for a change. It refuses a company that is not here or that is moving.
func (db *DB) lockSheet(ctx context.Context, tx pgx.Tx, home region.Name, company string) (sheetLock, error) {
	locks, err := db.lockSheets(ctx, tx, home, []string{company})
	if err != nil {
		return sheetLock{}, err
	}
	lock, ok := locks[company]
	if !ok {
		return lock, db.explainClosed(ctx, tx, home, company)
	}
	return lock, nil
}

func (db *DB) explainClosed(ctx context.Context, tx pgx.Tx, home region.Name, company string) error {
	var moving bool
	err := tx.QueryRow(ctx, `SELECT moving_from IS NOT NULL FROM homes
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`, string(home), company).Scan(&moving)
	switch {
	case err == nil && moving:
		return state.Set{state.Moving}.Check(state.Edit)
	case err == nil, err == pgx.ErrNoRows: //nolint:errorlint // QueryRow.Scan returns it unwrapped
		return notHome(0)
	}
	return err
}
