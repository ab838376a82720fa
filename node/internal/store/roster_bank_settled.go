package store

import (
	"context"
	"encoding/json/v2"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// This file stores and reads the settled hours of banked overtime, which package bank explains. Every change of a day passes through
// a fold, so the fold is the one place that records them, whichever route, file, command or punch has caused the change.

// settleWithdrawn records the settled hours of the days that lose banked overtime. It must run under the company's lock, before
// those days are written.
func (db *DB) settleWithdrawn(ctx context.Context, v *companyView, changes map[string]map[attendance.Date]bank.Change) error {
	if v.deployed = db.Deployed(); len(changes) == 0 || !v.deployed.Allows(upgrade.PayLists) {
		return nil
	}
	before := make(map[string]map[attendance.Date]bank.Withdrawal)
	q := bank.Query{From: attendance.MaxDate}
	for _, employee := range slices.Sorted(maps.Keys(changes)) {
		if days := bank.Withdrawals(changes[employee]); len(days) > 0 {
			before[employee] = days
			q.Only = append(q.Only, employee)
			q.From = min(q.From, slices.Min(slices.Collect(maps.Keys(days))))
		}
	}
	return db.settleAccounts(ctx, v, q, func(a *bank.Account) []bank.Settled { return a.Settle(before[a.Employee]) })
}

// settleAdjusted records the settled hours of the adjustments that the previous release has left in the open runs from a date on.
func (db *DB) settleAdjusted(ctx context.Context, v *companyView, from attendance.Date) error {
	employees, err := v.collect(ctx, pgx.RowTo[string], `SELECT DISTINCT a.employee_id FROM adjustments AS a WHERE HERE(a) AND `+booked+`
		AND a.document LIKE '%`+bank.Marker+`%'`, from.Time(), attendance.MaxDate.Time())
	if err != nil || len(employees) == 0 {
		return err
	}
	return db.settleAccounts(ctx, v, bank.Query{Only: employees}, func(a *bank.Account) []bank.Settled { return a.SettleAdjustments(from) })
}

// settleAccounts stores what settle returns for the accounts of q.Only, which it gets with all the time off that is booked.
func (db *DB) settleAccounts(ctx context.Context, v *companyView, q bank.Query, settle func(*bank.Account) []bank.Settled) error {
	q.Company = v.company
	q.Today = dateOf(time.Now())
	q.To = attendance.MaxDate
	q.Limit = bank.PageSize
	var records []change.Delta[fold.DayKey, bank.Settled]
	for q.Only = range slices.Chunk(q.Only, q.Limit) {
		accounts, err := db.bookedBanks(ctx, v, q)
		if err != nil {
			return err
		}
		for _, a := range accounts {
			for _, s := range settle(a) {
				record := change.Delta[fold.DayKey, bank.Settled]{Key: fold.DayKey{Employee: a.Employee, Date: s.WorkDate}}
				if len(s.Hours) > 0 {
					record.New = &s
				}
				records = append(records, record)
			}
		}
	}
	return v.saveDocuments(records, func(key fold.DayKey) (string, string) { return key.Employee, bankSettled + key.Date.String() })
}

// BookedBanks implements effect.Store.
func (db *DB) BookedBanks(ctx context.Context, home string, q bank.Query) (accounts []*bank.Account, err error) {
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		accounts, err = db.bookedBanks(ctx, v, q)
		return err
	})
	return accounts, err
}

// bookedBanks reads some accounts, and makes them follow the time off as it is booked now.
func (db *DB) bookedBanks(ctx context.Context, v *companyView, q bank.Query) ([]*bank.Account, error) {
	from, to := leave.InLieuReach(q.Today)
	var reads []leaveRead
	var employee string
	var first, last time.Time
	absences := v.queue(`SELECT t.employee_id, min(t.date), max(t.date) FROM absences AS t
		WHERE HERE(t) AND `+ofEmployee+` AND t.kind = $5 AND t.date BETWEEN $6 AND $7 GROUP BY 1`, q.Only, attendance.BankedOvertime, from.Time(), to.Time())
	forEach(absences, []any{&employee, &first, &last}, func() error {
		reads = append(reads, leaveRead{Employee: employee, From: dateOf(first), To: dateOf(last)})
		return nil
	})
	r, err := db.readBanks(ctx, v, q)
	if err != nil {
		return nil, err
	}
	uses := make(map[string][]bank.Use)
	if len(reads) > 0 {
		calendars, err := db.leaveAccounts(ctx, v, reads)
		if err != nil {
			return nil, err
		}
		for i, calendar := range calendars {
			uses[reads[i].Employee] = calendar.BankedUses()
		}
	}
	for i, a := range r.accounts {
		r.accounts[i] = a.Booked(uses[a.Employee], from)
	}
	return r.accounts, nil
}

// queueVersions reads the stored days and the adjustments of the dates that have settled hours. They may have lost all that the
// statements for the bank look for.
func (r *bankRead) queueVersions(v *companyView) {
	var employees []string
	var dates []time.Time
	for _, id := range r.employees {
		for _, s := range r.byID[id].Settled {
			employees = append(employees, id)
			dates = append(dates, s.WorkDate.Time())
		}
	}
	if len(employees) == 0 {
		return
	}
	const where = ` AS t WHERE HERE(t) AND ` + ofEmployee + ` AND t.work_date = ANY ($5::date[])
		AND (t.employee_id, t.work_date) IN (SELECT u.employee_id, u.work_date FROM unnest($4::text[], $5::date[]) AS u (employee_id, work_date))`
	var employee, document string
	forEach(v.queue(`SELECT t.employee_id, t.document FROM days`+where, employees, dates), []any{&employee, &document}, func() error {
		var day attendance.Day
		err := decodeDay(&day, document)
		r.byID[employee].AddVersion(&day, day.Date)
		return err
	})
	forEach(v.queue(`SELECT t.employee_id, t.document FROM adjustments`+where+` ORDER BY t.seq`, employees, dates), []any{&employee, &document}, func() error {
		var a fold.Adjustment
		if err := json.Unmarshal([]byte(document), &a); err != nil {
			return unknownDocument("adjustments", v.company, err)
		}
		r.byID[employee].AddVersion(&a.Day, a.BookedOn)
		return nil
	})
}
