package store

import (
	"context"
	"encoding/json/v2"
	"maps"
	"slices"
	"time"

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
func (db *DB) settleWithdrawn(ctx context.Context, v *companyView, changes map[string]bank.Changes) error {
	// Only a company with the newest rules has changes. That proves that the version has risen, even if this node has yet to read it.
	v.deployed = upgrade.Newest
	records, err := db.settledBy(ctx, v, changes, (*bank.Account).Settle)
	if err != nil {
		return err
	}
	return v.saveSettled(records)
}

type settledRecords = []change.Delta[fold.DayKey, bank.Settled]

// settledBy collects what settle returns for each account that the changes can unsettle. It gets the account with all the
// time off that is booked.
func (db *DB) settledBy[C interface{ Unsettling() []attendance.Date }](
	ctx context.Context, v *companyView, changes map[string]C, settle func(*bank.Account, C) []bank.Settled,
) (records settledRecords, _ error) {
	q := bank.Query{Company: v.company, From: attendance.MaxDate, To: attendance.MaxDate, Today: dateOf(time.Now()), Limit: bank.PageSize}
	for _, employee := range slices.Sorted(maps.Keys(changes)) {
		if dates := changes[employee].Unsettling(); len(dates) > 0 {
			q.Only = append(q.Only, employee)
			q.From = min(q.From, dates[0])
		}
	}
	for q.Only = range slices.Chunk(q.Only, q.Limit) {
		accounts, err := db.bookedBanks(ctx, v, q)
		if err != nil {
			return nil, err
		}
		for _, a := range accounts {
			for _, s := range settle(a, changes[a.Employee]) {
				records = append(records, change.Delta[fold.DayKey, bank.Settled]{Key: fold.DayKey{Employee: a.Employee, Date: s.WorkDate}, New: &s})
			}
		}
	}
	return records, nil
}

func (v *companyView) saveSettled(records settledRecords) error {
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

// queueVersions reads the stored days and the adjustments of the dates in which settled hours can lie. They may have lost all that the
// statements for the bank look for.
func (r *bankRead) queueVersions(v *companyView) {
	var employees []string
	var dates []time.Time
	for _, id := range r.employees {
		for _, s := range r.byID[id].Settled {
			for _, date := range s.Dates() {
				employees = append(employees, id)
				dates = append(dates, date.Time())
			}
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
