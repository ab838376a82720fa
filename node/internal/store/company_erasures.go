package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"slices"
	"time"
	"uuid"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// An erasure deletes an employee's personal data but keeps the totals, which payroll still needs, under a pseudonym. It
// has three stages. foldLast brings the totals up to date. beginErasure then deletes the rows of the small tables and
// writes tombstones to the table erasures, in one transaction; from then on folds ignore the employee's punches, even if
// a device resends them. finishErasures works through the large tables in batches. A tombstone holds the pseudonym only
// until that work is done, so that an interrupted erasure can resume.
//
// Only the migrator's role has the privileges for the statements in this file. Decision 26 in docs/decisions.md gives the
// reasons for the design.

// Rows counts rows by their table.
type Rows map[string]int

func (r Rows) add(other Rows) {
	for table, n := range other {
		r[table] += n
	}
}

// erasureBatch limits the rows that one transaction changes, because the company's folds wait for that transaction.
// Punches do not wait for it.
const erasureBatch = 500

// EraseEmployee removes what the company knows about an employee up to now. Days, adjustments, payouts and changes keep their
// totals under a pseudonym. It refuses, and lists the amounts, if the employee is still owed something and confirmOwed is not set.
// An erasure that was interrupted goes on when it is called again, or with the next retention.
func (db *DB) EraseEmployee(ctx context.Context, by access.Actor, company, employee, reason string, confirmOwed bool) (Rows, error) {
	if err := db.permit(ctx, company, state.Delete); err != nil {
		return nil, err
	}
	unfinished, err := db.tombstones(ctx, company, false)
	if err != nil {
		return nil, err
	}
	done, err := db.finishErasures(ctx, company)
	if err != nil || slices.ContainsFunc(unfinished, func(t tombstone) bool { return t.id == employee }) {
		return done, err
	}
	if err := db.foldLast(ctx, company, employee); err != nil {
		return done, err
	}
	request := erasureRequest{by: by, employee: employee, reason: reason, confirmOwed: confirmOwed}
	if request.unused, err = db.settleLast(ctx, company, employee); err != nil {
		return done, err
	}
	if err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, lock sheetLock) (err error) {
		done, err = db.beginErasure(ctx, v, lock, &request)
		return err
	}); err != nil {
		return nil, err
	}
	more, err := db.finishErasures(ctx, company)
	done.add(more)
	return done, err
}

// foldLast folds the dates on which an employee has punches or corrections, if these have changed since the last fold.
// The erasure is about to delete them, so they would otherwise never reach the totals.
func (db *DB) foldLast(ctx context.Context, company, employee string) error {
	var home region.Name
	ids := []string{employee}
	var days []time.Time
	if err := db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) (err error) {
		home = region.Name(v.home)
		days, err = v.collect(ctx, pgx.RowTo[time.Time], `SELECT t.work_date FROM corrections AS t WHERE HERE(t) AND t.employee_id = $4`, employee)
		if err != nil {
			return err
		}
		return eachPunchedAs(ctx, v, employee, time.Now(), func(p *punchedAs, in []time.Time) error {
			if !slices.Contains(ids, p.id) {
				ids = append(ids, p.id)
			}
			list, err := v.collect(ctx, pgx.RowTo[time.Time], `SELECT DISTINCT t.day FROM punches AS t WHERE HERE(t) AND `+punchesAs,
				in, p.id, p.Since, p.Until)
			days = append(days, list...)
			return err
		})
	}); err != nil {
		return err
	}
	for slices.SortFunc(days, time.Time.Compare); len(days) > 0; {
		// Fold up to four weeks of dates at a time.
		first := dateOf(days[0])
		n := 1
		for n < len(days) && dateOf(days[n])-first < 28 {
			n++
		}
		work := fold.Work{Company: company}
		for _, id := range ids {
			span := fold.Span{Employee: id, From: max(first-1, attendance.MinDate), To: min(dateOf(days[n-1])+1, attendance.MaxDate)}
			work.Spans = append(work.Spans, span)
		}
		if err := fold.FoldStale(ctx, Present{db}, home, work); err != nil {
			return err
		}
		days = days[n:]
	}
	return nil
}

type erasureRequest struct {
	by               access.Actor
	employee, reason string
	unused           payable.Lines // the person's balances
	confirmOwed      bool
}

// beginErasure deletes the employee's rows from the small tables and writes the tombstones, in one transaction. From then
// on no fold reads a punch or writes a day of the employee.
func (db *DB) beginErasure(ctx context.Context, v *companyView, lock sheetLock, r *erasureRequest) (Rows, error) {
	employee := r.employee
	now, last, err := checkErasure(ctx, v, employee)
	if err != nil {
		return nil, err
	}
	if !r.confirmOwed {
		if err := checkDelivered(ctx, v, (last + 2).Time(), now); err != nil {
			return nil, err
		}
	}
	pay, err := db.readErasedPay(ctx, v, employee)
	if err != nil {
		return nil, err
	}
	owed := payable.Owed{Unpaid: pay.unpaid.Erased().Sums(), Balances: r.unused}
	if !owed.IsEmpty() && !r.confirmOwed {
		return nil, &punch.Error{Code: punch.Conflict, Field: "confirm-owed", Message: "nothing was erased, because the employee is still owed " +
			owed.String() + "; pay that and close its runs first, or add --confirm-owed"}
	}
	pseudonym := "erased-" + uuid.NewV4().String()[:18]
	if err := pay.keep(v, pseudonym); err != nil {
		return nil, err
	}
	ids, err := idsOf(ctx, v, employee, now)
	if err != nil {
		return nil, err
	}
	if len(ids) == 0 || ids[0].id != employee { // another employee has always held the id as a badge
		ids = append(ids, punchedAs{id: employee})
	}
	all := changed{locks: map[string]sheetLock{v.company: lock}}
	document, err := json.Marshal(map[string]any{"employee": employee, "before": last + 1}, json.Deterministic(true))
	if err != nil {
		return nil, err
	}
	seq := all.add(v.company, fold.Change{Kind: fold.ChangeErasure, Employee: employee, Document: string(document)})
	all.queue(v.tx, region.Name(v.home))
	if err := entomb(ctx, v, ids, employee, pseudonym, last+1, seq); err != nil {
		return nil, err
	}
	if err := forgetAccounts(ctx, v, employee); err != nil {
		return nil, err
	}
	done, err := removeRows(ctx, v, employee)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(struct {
		Reason string       `json:"reason"`
		Owed   payable.Owed `json:"confirmed_owed,omitzero"`
	}{r.reason, owed})
	if err != nil {
		return nil, err
	}
	return done, writeAudit(ctx, r.by, v.tx, v.home, v.company, audited{action: string(fold.ChangeErasure), subject: "(erased)", document: string(text)})
}

// removeRows deletes the employees' rows from the tables that are small enough for one transaction, such as the roster,
// corrections and queued refolds. It also empties their history and sealed statements, and removes their sign-ins.
func removeRows(ctx context.Context, v *companyView, employees ...string) (done Rows, err error) {
	done = Rows{}
	// Go backwards, because decisions are found through their corrections and must be deleted first.
	for _, t := range slices.Backward(companyTables) {
		if t.erased == removed {
			if done[t.name], err = v.exec(ctx, `DELETE FROM `+t.name+` AS t WHERE HERE(t) AND `+t.person, employees); err != nil {
				return nil, fmt.Errorf("table %s: %w", t.name, err)
			}
		}
	}
	// The employees' history holds copies of these rows, and its entries may be too recent for retention to remove them.
	if _, err := v.exec(ctx, `UPDATE audit AS t SET document = '{}' WHERE HERE(t) AND (t.kind <> '' OR t.listing = '`+string(history.Wages)+`')
		AND `+auditSubject, employees); err != nil {
		return nil, err
	}
	if done["seals"], err = v.removeStatements(ctx, seal.Erased, ofEmployee, employees); err != nil {
		return nil, err
	}
	if err := forgetWebhookMakers(ctx, v, employees); err != nil {
		return nil, err
	}
	if err := forgetRateSetters(ctx, v, employees); err != nil {
		return nil, err
	}
	done["sessions"], err = forgetSessions(ctx, v, employees)
	return done, err
}

// checkDelivered refuses an erasure while a device may hold punches from before a time, because they would never be paid.
func checkDelivered(ctx context.Context, v *companyView, before, now time.Time) error {
	var rules board.Company
	v.queueCompanyRules(&rules)
	if err := v.tx.Flush(ctx); err != nil {
		return err
	}
	if holders := board.MayHold(rules.Sources, before, now); len(holders) > 0 {
		return &punch.Error{Code: punch.Conflict, Field: "confirm-owed", Message: fmt.Sprintf("nothing was erased, because the devices %q may "+
			"still hold punches of the employee; let them deliver or retire them, or add --confirm-owed", holders)}
	}
	return nil
}

// checkErasure returns the database's time and the last date on which the employee has a day or an adjustment. It refuses
// an unknown employee, which is likely to be a typing mistake. It also refuses one who is still employed, because that
// person's next punches would belong to nobody.
func checkErasure(ctx context.Context, v *companyView, employee string) (now time.Time, last attendance.Date, err error) {
	var employed, known bool
	var date time.Time
	rows, err := v.query(ctx, `SELECT statement_timestamp(),
		EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.employee_id = $4 AND coalesce(e.active_to > statement_timestamp(), true)),
		EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.employee_id = $4)
			OR EXISTS (SELECT 1 FROM days AS d WHERE HERE(d) AND d.employee_id = $4)
			OR EXISTS (SELECT 1 FROM badges AS b WHERE HERE(b) AND b.employee_id = $4),
		greatest('1970-01-01'::date, (SELECT max(d.work_date) FROM days AS d WHERE HERE(d) AND d.employee_id = $4),
			(SELECT max(a.work_date) FROM adjustments AS a WHERE HERE(a) AND a.employee_id = $4))`, employee)
	if err == nil {
		_, err = pgx.ForEachRow(rows, []any{&now, &employed, &known, &date}, func() error { return nil })
	}
	switch {
	case err != nil:
	case employed:
		err = punch.Errorf(punch.Conflict, "the employee still works for company %s: import the end of the employment first, as active_to", v.company)
	case !known:
		err = punch.Errorf(punch.NotFound, "company %s has no such employee", v.company)
	}
	return now, dateOf(date), err
}

const entombSQL = `INSERT INTO erasures (crdb_region, company_id, employee_id, since, until, kept_from, seq, pseudonym)
	VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, $7, $8)
	ON CONFLICT (crdb_region, company_id, employee_id, since) DO UPDATE SET until = greatest(erasures.until, excluded.until),
		kept_from = greatest(erasures.kept_from, excluded.kept_from), seq = excluded.seq, pseudonym = excluded.pseudonym`

// entomb writes a tombstone for each id under which the employee has punched. It writes another for the pseudonym, which
// keeps folds from changing the days that are stored under it.
func entomb(ctx context.Context, v *companyView, ids []punchedAs, employee, pseudonym string, keptFrom attendance.Date, seq int64) error {
	now := time.Now()
	var b pgx.Batch
	// The pseudonym's tombstone spans no time, because no punch has this id.
	b.Queue(entombSQL, v.home, v.company, pseudonym, now, now, (attendance.MaxDate + 1).Time(), 0, "")
	for _, p := range ids {
		from := keptFrom
		name := pseudonym
		// A badge has or will have another holder, so its tombstone protects no dates and its id is not replaced.
		if p.id != employee {
			from = attendance.MinDate
			name = p.id
		}
		b.Queue(entombSQL, v.home, v.company, p.id, p.Since, p.Until, from.Time(), seq, name)
	}
	return v.tx.SendBatch(ctx, &b).Close()
}

// tombstone is a row of the table erasures. Its pseudonym is empty once all rows under its id have been dealt with.
type tombstone struct {
	punchedAs
	seq       int64
	pseudonym string
}

// tombstones returns the unfinished tombstones of a company, and with all set also the finished ones that cover punches.
// Badges come before the employee's own id, which must be finished last because EraseEmployee recognises an interrupted
// erasure by that id.
func (db *DB) tombstones(ctx context.Context, company string, all bool) (list []tombstone, err error) {
	err = db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		list, err = v.collect(ctx, func(row pgx.CollectableRow) (t tombstone, err error) {
			return t, row.Scan(&t.id, &t.Since, &t.Until, &t.seq, &t.pseudonym)
		}, `SELECT e.employee_id, e.since, e.until, e.seq, e.pseudonym FROM erasures AS e
			WHERE HERE(e) AND (e.pseudonym <> '' OR $4 AND e.until > e.since)
			ORDER BY e.pseudonym <> e.employee_id, e.employee_id, e.since`, all)
		return err
	})
	return list, err
}

// finishErasures completes all unfinished erasures of a company. Each step is idempotent.
func (db *DB) finishErasures(ctx context.Context, company string) (Rows, error) {
	done := Rows{}
	list, err := db.tombstones(ctx, company, false)
	for i := 0; err == nil && i < len(list); i++ {
		t := &list[i]
		var n int
		n, err = db.removePunches(ctx, company, &t.punchedAs)
		done["punches"] += n
		for _, table := range companyTables {
			if err == nil && table.erased == renamed && (t.id != t.pseudonym || table.name == "changes") {
				n, err = db.rename(ctx, company, table.name, t)
				done[table.name] += n
			}
		}
		if err == nil {
			err = db.finish(ctx, company, t)
		}
	}
	if err == nil {
		err = db.withCompanyLock(ctx, backgroundLane, company, forgetLeftovers)
	}
	return done, err
}

// removePunches deletes the punches that a tombstone covers, including those that a device has resent since the erasure.
func (db *DB) removePunches(ctx context.Context, company string, p *punchedAs) (removed int, err error) {
	var first time.Time
	if err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) (err error) {
		// The records of imports and the held rows under a badge tell when its holder worked. Those under the person's own id are gone already.
		var forgotten change.Plan
		db.queueHeldUnder(v, p, &forgotten)
		if _, err := v.exec(ctx, `DELETE FROM employee_documents AS t WHERE HERE(t) AND t.employee_id = $4 AND `+isImport, p.id); err != nil {
			return err
		}
		if err := v.writeHeld(&forgotten); err != nil {
			return err
		}
		first, err = firstPunchDay(ctx, v)
		return err
	}); err != nil {
		return 0, err
	}
	for _, days := range p.days(first) {
		var n int
		if err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) (err error) {
			n, err = v.exec(ctx, `DELETE FROM punches AS t WHERE HERE(t) AND `+punchesAs, days, p.id, p.Since, p.Until)
			return err
		}); err != nil {
			return removed, err
		}
		removed += n
	}
	return removed, nil
}

// rename replaces the employee's id with the pseudonym in one table, in batches, and strips the documents down to their
// totals. It identifies rows by seq, the number of their change, which is unique within a company in each of these
// tables. Rows of a later employee with the same id have higher numbers than the erasure, and are left alone.
func (db *DB) rename(ctx context.Context, company, table string, t *tombstone) (total int, err error) {
	kind := `t.kind`
	more := ``
	switch table {
	case "days":
		kind = `'day'`
		more = `, digest = '', rules = '', fold_again_at = NULL, figures_revision = NULL, figures_flags = NULL`
	case "adjustments":
		kind = `'adjustment'`
	}
	from := max(dateOf(t.Since)-1, attendance.MinDate)
	to := dateOf(t.Until) + 1
	if t.id != t.pseudonym {
		to = attendance.MaxDate // a leave request may be for future dates
	}
	for after := int64(0); ; {
		var seqs []int64
		err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
			seqs = nil
			var documents []string
			var seq int64
			var of, document string
			rows, err := v.query(ctx, `SELECT t.seq, `+kind+`, t.document FROM `+table+` AS t WHERE HERE(t) AND t.employee_id = $4
				AND t.work_date BETWEEN $5 AND $6 AND t.seq > $7 AND t.seq < $8 ORDER BY t.seq LIMIT $9`,
				t.id, from.Time(), to.Time(), after, t.seq, erasureBatch)
			if err != nil {
				return err
			}
			if _, err := pgx.ForEachRow(rows, []any{&seq, &of, &document}, func() error {
				packed := compact.IsPacked(document)
				if err := compact.Expand(&document); err != nil {
					return err
				}
				text, err := anonymous(fold.ChangeKind(of), document, t.pseudonym)
				if packed { // a day of an older fold version must stay JSON
					text = compact.Pack(text)
				}
				seqs = append(seqs, seq)
				documents = append(documents, text)
				return err
			}); err != nil || len(seqs) == 0 {
				return err
			}
			_, err = v.exec(ctx, `UPDATE `+table+` AS t SET employee_id = $5, document = u.document`+more+`
				FROM unnest($6::int8[], $7::text[]) AS u (seq, document) WHERE HERE(t) AND t.employee_id = $4 AND t.seq = u.seq`,
				t.id, t.pseudonym, seqs, documents)
			return err
		})
		if err != nil || len(seqs) == 0 {
			return total, err
		}
		total += len(seqs)
		after = seqs[len(seqs)-1]
	}
}

// finish removes the employee from the audit log and from webhook deliveries. It then clears the tombstone's pseudonym,
// which marks the tombstone as finished.
func (db *DB) finish(ctx context.Context, company string, t *tombstone) error {
	return db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		if t.id != t.pseudonym {
			if err := forgetEntries(ctx, v, t); err != nil {
				return err
			}
			if _, err := v.exec(ctx, `UPDATE deliveries AS t SET employee_id = $5 WHERE HERE(t) AND t.employee_id = $4 AND t.seq < $6`,
				t.id, t.pseudonym, t.seq); err != nil {
				return err
			}
		}
		_, err := v.exec(ctx, `UPDATE erasures AS t SET pseudonym = '', seq = 0 WHERE HERE(t) AND t.employee_id = $4 AND t.since = $5 AND t.seq = $6`,
			t.id, t.Since, t.seq)
		return err
	})
}
