package store

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// Folds record no settled hours until a company has the newest rules. The upgrade then finds those hours in the adjustments and the
// feed, and until then no run may pay them again.

const (
	// upgradeBeganSQL finds when the database got the first migration after those of release 0.7.
	upgradeBeganSQL = `SELECT max(tstamp)::timestamptz FROM goose_db_version WHERE version_id = 40 AND is_applied`

	adjustmentsMadeSQL = `SELECT t.employee_id, t.seq, t.made_at, t.document FROM adjustments AS t WHERE HERE(t) AND ` + ofEmployee

	// dayVersionsSQL reads all versions of the days that have changed since $5, and of those from the date $6 on.
	dayVersionsSQL = `SELECT t.employee_id, t.seq, t.changed_at, t.document FROM changes AS t
		WHERE HERE(t) AND ` + ofEmployee + ` AND t.kind = 'day' AND (t.employee_id, t.work_date) IN (
			SELECT c.employee_id, c.work_date FROM changes AS c
			WHERE HERE(c) AND c.employee_id = ANY ($4::text[]) AND (c.changed_at >= $5 OR c.work_date >= $6))
		ORDER BY t.seq`
)

// unrecorded says which of a company's stored changes can have hours to settle: those that were made since the upgrade began, and
// those that are certain to be unpaid. Any other change of an open date may have been paid, because many companies never close a run.
type unrecorded struct {
	began     time.Time
	unpaid    attendance.Date // the first date that no run has paid
	periods   []payperiod.Period
	employees []string // those who use the bank
}

// readUnrecorded gets the plan of the company's upgrade. It finds no employees if that has no hours to settle.
func readUnrecorded(ctx context.Context, v *companyView, plan *change.Plan) (u unrecorded, err error) {
	if plan.Upgrades == nil || !plan.Banking.Unsettled {
		return u, nil
	}
	u.unpaid = plan.Upgrades.NewestRulesFrom()
	v.queuePeriods(&u.periods)
	each(v.tx.Queue(upgradeBeganSQL), pgx.RowTo[time.Time], func(began *time.Time) { u.began = *began })
	u.employees, err = v.collect(ctx, pgx.RowTo[string], bankUsersSQL(``))
	slices.Sort(u.employees)
	return u, err
}

// foreseeUnrecorded is readUnrecorded for an upgrade that would be made now.
func (db *DB) foreseeUnrecorded(ctx context.Context, v *companyView) (unrecorded, error) {
	request := &change.Request{Company: v.company, By: access.Operator("upgrade")}
	needs, err := request.Needs(change.Upgrade{})
	if err != nil {
		return unrecorded{}, err
	}
	plan, err := db.decide(ctx, v, request, &needs, change.Upgrade{})
	if err != nil {
		return unrecorded{}, err
	}
	return readUnrecorded(ctx, v, plan)
}

// settleStored records the settled hours that folds have missed. It is part of the company's upgrade.
func (db *DB) settleStored(ctx context.Context, v *companyView, plan *change.Plan) error {
	u, err := readUnrecorded(ctx, v, plan)
	if err != nil {
		return err
	}
	for page := range slices.Chunk(u.employees, bank.PageSize) {
		records, _, err := db.missedRecords(ctx, v, &u, page)
		if err != nil {
			return err
		}
		if err := v.saveSettled(records); err != nil {
			return err
		}
	}
	return nil
}

// CheckPaidOnce is for a company with a bank that has yet to get the newest rules. It refuses dates that would pay used hours again.
func (db *DB) CheckPaidOnce(ctx context.Context, home, company string, from, to attendance.Date) error {
	return db.checkPaidOnce(from, to, func(read viewRead) error {
		_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, read)
		return err
	})
}

type viewRead = func(context.Context, *companyView) error

// checkPaidOnce passes each of its reads to run, because one read cannot last long enough for a large company.
func (db *DB) checkPaidOnce(from, to attendance.Date, run func(viewRead) error) error {
	var u unrecorded
	if err := run(func(ctx context.Context, v *companyView) (err error) {
		u, err = db.foreseeUnrecorded(ctx, v)
		return err
	}); err != nil {
		return err
	}
	inRange := func(date attendance.Date) bool { return from <= date && date <= to }
	for page := range slices.Chunk(u.employees, bank.PageSize) {
		var records settledRecords
		var histories map[string]bank.History
		if err := run(func(ctx context.Context, v *companyView) (err error) {
			records, histories, err = db.missedRecords(ctx, v, &u, page)
			return err
		}); err != nil {
			return err
		}
		for _, r := range records {
			if histories[r.Key.Employee].Pays(*r.New, inRange) {
				return upgrade.Withheld(fmt.Sprintf("the run would pay banked overtime again that %s has already taken or been paid for %s; "+
					"it is corrected", r.Key.Employee, r.Key.Date))
			}
		}
	}
	return nil
}

// missedRecords returns the records that a page of employees lacks, and the histories from which they follow. It reads the versions of
// days only for those in debt. The others have further hours that cover their time off, so none is compensated twice.
func (db *DB) missedRecords(ctx context.Context, v *companyView, u *unrecorded, page []string) (settledRecords, map[string]bank.History, error) {
	debtors, err := db.bankDebtors(ctx, v, page)
	if err != nil {
		return nil, nil, err
	}
	histories := make(map[string]bank.History)
	u.queueAdjustments(v, page, histories)
	u.queueDayVersions(v, debtors, histories)
	if err := v.tx.Flush(ctx); err != nil {
		return nil, nil, err
	}
	for history := range maps.Values(histories) {
		slices.SortFunc(history, func(x, y bank.Stored) int { return cmp.Compare(x.Seq, y.Seq) })
	}
	records, err := db.settledBy(ctx, v, histories, (*bank.Account).SettleStored)
	return records, histories, err
}

func (u *unrecorded) queueAdjustments(v *companyView, employees []string, histories map[string]bank.History) {
	var employee, document string
	var s bank.Stored
	forEach(v.queue(adjustmentsMadeSQL, employees), []any{&employee, &s.Seq, &s.At, &document}, func() error {
		var a fold.Adjustment
		if err := json.Unmarshal([]byte(document), &a); err != nil {
			return unknownDocument("adjustments", v.company, err)
		}
		if !s.At.Before(u.began) || !isClosed(u.periods, a.BookedOn) {
			s.Change = bank.Adjusted(&a.Day, new(timesheet.OfAdjustment(&a)))
			s.Date = a.WorkDate
			s.PaidOn = a.BookedOn
			histories[employee] = append(histories[employee], s)
		}
		return nil
	})
}

func (u *unrecorded) queueDayVersions(v *companyView, employees []string, histories map[string]bank.History) {
	latest := make(map[fold.DayKey]*attendance.Day)
	var employee, document string
	var s bank.Stored
	forEach(v.queue(dayVersionsSQL, employees, u.began, u.unpaid.Time()), []any{&employee, &s.Seq, &s.At, &document}, func() error {
		day := new(attendance.Day)
		if err := decodeDay(day, document); err != nil {
			return unknownDocument("changes", v.company, err)
		}
		key := fold.DayKey{Employee: employee, Date: day.Date}
		if !s.At.Before(u.began) || day.Date >= u.unpaid {
			s.Change = bank.ChangeOf(cmp.Or(latest[key], new(attendance.Day)), day)
			s.Date = day.Date
			s.PaidOn = day.Date
			histories[employee] = append(histories[employee], s)
		}
		latest[key] = day
		return nil
	})
}
