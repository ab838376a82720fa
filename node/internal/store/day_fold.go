package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/tally"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/region"
)

// The methods in this file are the store of node/internal/fold. A fold locks the company's row in timesheets, reads its
// inputs, and writes days, adjustments and changes, all in one transaction. Changes to the company's records take the
// same lock, so they and the company's folds wait for each other, but punches do not wait. "Why newer inputs win" in
// node/internal/fold/DESIGN.md shows why this is correct.

const (
	// saveDaysSQL stores the start of the transaction as folded_at, because the fold has seen every punch that was
	// committed before that time.
	saveDaysSQL = `INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version,
			zone_version, punches, digest, rules, folded_at, fold_again_at, document,
			figures_revision, figures_flags, late_seconds, overtime_seconds)
		SELECT $1::text::crdb_internal_region, u.company_id, u.work_date, u.employee_id, u.revision, u.seq, u.status, u.fold_version,
			u.zone_version, u.punches, u.digest, u.rules, now(), u.fold_again_at, u.document,
			u.figures_revision, u.figures_flags, u.late_seconds, u.overtime_seconds
		FROM unnest($2::text[], $3::date[], $4::text[], $5::int8[], $6::int8[], $7::text[], $8::int8[],
			$9::text[], $10::int8[], $11::text[], $12::text[], $13::timestamptz[], $14::text[],
			$15::int8[], $16::int4[], $17::int4[], $18::int4[])
			AS u (company_id, work_date, employee_id, revision, seq, status, fold_version,
			zone_version, punches, digest, rules, fold_again_at, document,
			figures_revision, figures_flags, late_seconds, overtime_seconds)
		ON CONFLICT (crdb_region, company_id, work_date, employee_id) DO UPDATE SET revision = excluded.revision,
			seq = excluded.seq, status = excluded.status, fold_version = excluded.fold_version, zone_version = excluded.zone_version,
			punches = excluded.punches, digest = excluded.digest, rules = excluded.rules, folded_at = excluded.folded_at,
			fold_again_at = excluded.fold_again_at, document = excluded.document, figures_revision = excluded.figures_revision,
			figures_flags = excluded.figures_flags, late_seconds = excluded.late_seconds, overtime_seconds = excluded.overtime_seconds`
	touchDaysSQL = `UPDATE days SET fold_again_at = u.fold_again_at, fold_version = u.fold_version,
			zone_version = u.zone_version, punches = u.punches, digest = u.digest, rules = u.rules
		FROM unnest($2::text[], $3::date[], $4::text[], $5::timestamptz[], $6::int8[], $7::text[], $8::int8[], $9::text[], $10::text[])
			AS u (company_id, work_date, employee_id, fold_again_at, fold_version, zone_version, punches, digest, rules)
		WHERE days.crdb_region = $1::text::crdb_internal_region AND days.company_id = u.company_id
			AND days.work_date = u.work_date AND days.employee_id = u.employee_id`
	saveAdjustmentsSQL = `INSERT INTO adjustments (crdb_region, company_id, period, employee_id, work_date, seq, document, booked_on, made_at)
		SELECT $1::text::crdb_internal_region, u.company_id, u.period, u.employee_id, u.work_date, u.seq, u.document, u.booked_on,
			statement_timestamp()
		FROM unnest($2::text[], $3::text[], $4::text[], $5::date[], $6::int8[], $7::text[], $8::date[])
			AS u (company_id, period, employee_id, work_date, seq, document, booked_on)`
)

// Fold implements fold.Store. The inputs are read after the lock, in the same transaction, so a fold of older inputs
// cannot replace one of newer inputs.
func (db *DB) Fold(
	ctx context.Context, home region.Name, work []fold.Work, known fold.RulesVersions,
	do func([]fold.Sheet) []fold.Outcome,
) (skipped []string, err error) {
	companies := make([]string, len(work))
	for i := range work {
		companies[i] = work[i].Company
	}
	slices.Sort(companies)
	err = db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		skipped = nil
		locks, err := db.lockSheets(ctx, tx, home, companies)
		if err != nil {
			return err
		}
		here := make([]fold.Work, 0, len(work))
		for i := range work {
			if _, ok := locks[work[i].Company]; ok {
				here = append(here, work[i])
			} else {
				skipped = append(skipped, work[i].Company)
			}
		}
		if len(here) == 0 {
			return nil
		}
		epochs := make(map[string]int64, len(locks))
		for c, lock := range locks {
			epochs[c] = lock.epoch
		}
		load := loadAll(known)
		load.pendingOfBanks = true
		sheets, err := db.loadSheets(ctx, pipelineOf(tx), home, here, epochs, load)
		if err != nil {
			return err
		}
		outcomes := do(sheets)
		for i := range outcomes {
			if len(outcomes[i].Changes) == 0 {
				continue
			}
			if err := db.settleWithdrawn(ctx, homeView(tx, home, outcomes[i].Company), outcomes[i].Changes); err != nil {
				return err
			}
		}
		db.queueOutcomes(pipelineOf(tx), home, locks, sheets, outcomes)
		return nil
	})
	return skipped, db.narrowLocked(ctx, home, err)
}

// changed collects the feed's changes of one transaction, and gives each the next sequence number of its company. The
// numbers have no gaps, because they are assigned and stored under the company's lock.
type changed struct {
	locks map[string]sheetLock
	rows  []changeRow
	// tallies holds the tallies that include these changes. The stored counts of any other company become stale.
	tallies map[string]*tally.Tally
}

type changeRow struct {
	company string
	fold.Change
}

func (c *changed) add(company string, ch fold.Change) (seq int64) {
	lock := c.locks[company]
	ch.Seq = lock.nextSeq
	lock.nextSeq++
	c.locks[company] = lock
	c.rows = append(c.rows, changeRow{company, ch})
	return ch.Seq
}

// queueOutcomes queues the statements that store the results of folds: the days that have changed, adjustments, and a
// change in the feed for each. For a day whose document is unchanged it updates only the columns that describe the fold.
func (db *DB) queueOutcomes(tx *dbconn.Tx, home region.Name, locks map[string]sheetLock, sheets []fold.Sheet, outcomes []fold.Outcome) {
	all := changed{locks: locks, tallies: tallyOutcomes(locks, sheets, outcomes)}
	var days dayArrays
	var touched touchArrays
	var adjusted adjustmentArrays
	for i := range outcomes {
		o := &outcomes[i]
		for j := range o.Days {
			d := &o.Days[j]
			day, change := db.storedForms(d.Document)
			seq := all.add(o.Company, fold.Change{Kind: fold.ChangeDay, Employee: d.Employee, WorkDate: d.Date, Document: change})
			days.add(o.Company, d, seq, day)
		}
		for j := range o.Adjustments {
			a := &o.Adjustments[j]
			document := a.Document()
			seq := all.add(o.Company, fold.Change{Kind: fold.ChangeAdjustment, Employee: a.Employee, WorkDate: a.WorkDate, Document: document})
			adjusted.add(o.Company, a, seq, document)
		}
		for key, t := range o.Touched {
			touched.add(o.Company, key, t)
		}
	}
	if len(days.company) > 0 {
		tx.Queue(saveDaysSQL, days.args(home)...)
	}
	if len(adjusted.company) > 0 {
		tx.Queue(saveAdjustmentsSQL, adjusted.args(home)...)
		for _, company := range slices.Compact(slices.Clone(adjusted.company)) {
			homeView(tx, home, company).queue(sealsDueSQL)
		}
	}
	if len(touched.company) > 0 {
		tx.Queue(touchDaysSQL, string(home), touched.company, touched.date, touched.employee, touched.again, touched.version,
			touched.zone, touched.punches, touched.digest, touched.rules)
	}
	all.queue(tx, home)
}

type dayArrays struct {
	company, employee, status, zone, digest, rules, document []string
	date                                                     []time.Time
	revision, seq, version, punches                          []int64
	again                                                    []*time.Time
	figures                                                  figureArrays
}

func (a *dayArrays) add(company string, d *fold.NewDay, seq int64, document string) {
	a.company = append(a.company, company)
	a.employee = append(a.employee, d.Employee)
	a.date = append(a.date, d.Date.Time())
	a.revision = append(a.revision, d.Revision)
	a.seq = append(a.seq, seq)
	a.status = append(a.status, string(d.Status))
	a.version = append(a.version, int64(d.Inputs.FoldVersion))
	a.zone = append(a.zone, d.Inputs.ZoneVersion)
	a.punches = append(a.punches, int64(d.Inputs.Punches))
	a.digest = append(a.digest, d.Inputs.Digest)
	a.rules = append(a.rules, d.Inputs.Rules)
	a.document = append(a.document, document)
	a.again = append(a.again, optionalTime(d.FoldAgain))
	a.figures.add(d)
}

func (a *dayArrays) args(home region.Name) []any {
	return []any{
		string(home), a.company, a.date, a.employee, a.revision, a.seq, a.status, a.version, a.zone, a.punches, a.digest, a.rules,
		a.again, a.document, a.figures.revision, a.figures.flags, a.figures.late, a.figures.overtime,
	}
}

type touchArrays struct {
	company, employee, zone, digest, rules []string
	date                                   []time.Time
	again                                  []*time.Time
	version, punches                       []int64
}

func (a *touchArrays) add(company string, key fold.DayKey, t fold.Touched) {
	a.company = append(a.company, company)
	a.employee = append(a.employee, key.Employee)
	a.date = append(a.date, key.Date.Time())
	a.again = append(a.again, optionalTime(t.FoldAgain))
	a.version = append(a.version, int64(t.FoldVersion))
	a.zone = append(a.zone, t.Inputs.ZoneVersion)
	a.punches = append(a.punches, int64(t.Inputs.Punches))
	a.digest = append(a.digest, t.Inputs.Digest)
	a.rules = append(a.rules, t.Inputs.Rules)
}

type adjustmentArrays struct {
	company, period, employee, document []string
	date, bookedOn                      []time.Time
	seq                                 []int64
}

func (a *adjustmentArrays) add(company string, x *fold.Adjustment, seq int64, document string) {
	a.company = append(a.company, company)
	a.period = append(a.period, x.Period)
	a.employee = append(a.employee, x.Employee)
	a.date = append(a.date, x.WorkDate.Time())
	a.bookedOn = append(a.bookedOn, x.BookedOn.Time())
	a.seq = append(a.seq, seq)
	a.document = append(a.document, document)
}

func (a *adjustmentArrays) args(home region.Name) []any {
	return []any{string(home), a.company, a.period, a.employee, a.date, a.seq, a.document, a.bookedOn}
}

func optionalTime(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}

func valueOf(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.UTC()
}

// Look implements fold.Store. On CockroachDB it reads from the nearest replica, so that it puts no load on the
// servers that write punches.
func (db *DB) Look(ctx context.Context, home region.Name, work fold.Work, known fold.RulesVersions) (fold.Sheet, error) {
	return db.readSheet(ctx, home, work, loadInputs(known), false)
}

// Sheet reads what a fold of one employee depends on, at this moment. It changes and locks nothing.
func (db *DB) Sheet(ctx context.Context, home region.Name, company string, span fold.Span) (fold.Sheet, error) {
	work := fold.Work{Company: company, Spans: []fold.Span{span}}
	return db.readSheet(ctx, home, work, loadAll(func(string) string { return "" }), true)
}

func (db *DB) readSheet(ctx context.Context, home region.Name, work fold.Work, load loading, fresh bool) (sheet fold.Sheet, err error) {
	load.last = true
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		return db.snapshot(ctx, pool, fresh, func(tx *dbconn.Tx) (err error) {
			sheet, err = db.loadSheet(ctx, tx, home, work, load)
			return err
		})
	})
	return sheet, err
}

// loadSheet reads one company's sheet without a lock.
func (db *DB) loadSheet(ctx context.Context, tx *dbconn.Tx, home region.Name, work fold.Work, load loading) (fold.Sheet, error) {
	epochs := make(map[string]int64)
	queueSteadyFence(tx, home, work.Company, func(epoch int64) { epochs[work.Company] = epoch })
	sheets, err := db.loadSheets(ctx, tx, home, []fold.Work{work}, epochs, load)
	if err != nil {
		return fold.Sheet{}, err
	}
	return sheets[0], nil
}

// queueSteadyFence passes a company's epoch to take. It fails the read if the company has another home or is moving, because
// statements that look at one region would then find too few rows, and take the rest for missing.
func queueSteadyFence(tx *dbconn.Tx, home region.Name, company string, take func(epoch int64)) {
	const sql = `SELECT epoch, moving_from IS NOT NULL FROM homes WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`
	tx.Queue(sql, string(home), company).QueryRow(func(row pgx.Row) error {
		var epoch int64
		var moving bool
		if err := row.Scan(&epoch, &moving); isNoRows(err) {
			return notHome(0)
		} else if err != nil {
			return err
		}
		take(epoch)
		return state.Set{}.With(state.Moving, moving).Check(state.Fold)
	})
}

// dateOf returns the date of a column of type DATE.
func dateOf(t time.Time) attendance.Date { return attendance.DateOf(t.UTC()) }
