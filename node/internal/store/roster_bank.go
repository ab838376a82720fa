package store

import (
	"context"
	"encoding/json/v2"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// These are among a person's documents. A closed run's record of payouts is named by the run's first date, settled hours by their work
// date, and what an erasure has kept by the date on which it is paid.
const (
	bankOpening  = "bank:opening"
	bankPaid     = "bank:paid:"
	bankSettled  = "bank:settled:"
	bankKept     = "bank:kept:"
	bankSubtotal = "subtotal:bank"
	isBank       = `t.name LIKE 'bank:%'`
	isBankPaid   = `t.name LIKE '` + bankPaid + `%'`
	isBankKept   = `t.name LIKE '` + bankKept + `%'`
)

const (
	nextSeqSQL         = `SELECT t.next_seq FROM timesheets AS t WHERE HERE(t)`
	inBank             = ` AND t.document LIKE '%` + bank.Marker + `%'`
	bankDaysSQL        = daysOfAccountsSQL + inBank
	bankAdjustmentsSQL = `SELECT t.employee_id, t.work_date, t.document FROM adjustments AS t WHERE HERE(t) AND ` + ofEmployee + inBank + ` ORDER BY t.seq`
	bankDocumentsSQL   = `SELECT t.employee_id, t.name, t.document FROM employee_documents AS t
		WHERE HERE(t) AND ` + ofEmployee + ` AND (` + isBank + ` OR t.name = '` + bankSubtotal + `') ORDER BY t.employee_id, t.name`
)

// bankRead reads a page of accounts of banked overtime. It first reads the people, then all but their days, then whether their
// subtotals still hold, and then the days that follow those.
type bankRead struct {
	bank.Query
	periods []payperiod.Period
	closed  []ledger.Dates
	nextSeq int64

	accounts  []*bank.Account
	employees []string
	byID      map[string]*bankAccount
}

type bankAccount struct {
	bank.Account
	subtotal *bank.Subtotal // nil unless it holds
}

// BankAccounts returns a page of accounts of banked overtime. It is empty if the company has no bank.
func (db *DB) BankAccounts(ctx context.Context, home string, q bank.Query) ([]*bank.Account, error) {
	var r *bankRead
	_, err := db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		r, err = db.readBanks(ctx, v, q)
		return err
	})
	if err != nil {
		return nil, err
	}
	renewed, err := r.renewed()
	if err != nil {
		return nil, err
	}
	db.saveSubtotals(ctx, home, q.Company, bankSubtotal, renewed)
	return r.accounts, nil
}

func (db *DB) readBanks(ctx context.Context, v *companyView, q bank.Query) (*bankRead, error) {
	r := &bankRead{Query: q, byID: make(map[string]*bankAccount)}
	db.planForArguments(v)
	if err := r.readPeople(ctx, v); err != nil || len(r.accounts) == 0 {
		return r, err
	}
	r.queueRecords(v)
	if err := v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	r.queueVersions(v)
	if err := v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	if err := r.checkSubtotals(ctx, v); err != nil {
		return nil, err
	}
	r.queueDays(v)
	return r, v.tx.Flush(ctx)
}

func (r *bankRead) readPeople(ctx context.Context, v *companyView) error {
	var stored storedSettings
	v.readSettings(v.queue(settingsSQL), func(s *storedSettings) { stored = *s })
	v.queuePeriods(&r.periods)
	if v.from == v.home { // the feed of a moving company is in two regions, and cannot vouch for a subtotal
		each(v.queue(nextSeqSQL), pgx.RowTo[int64], func(seq *int64) { r.nextSeq = *seq })
	}
	sql := `SELECT ` + staffColumns + ` FROM employees AS e WHERE HERE(e) AND e.employee_id > $4`
	args := []any{r.After, r.Limit}
	if r.Only != nil {
		sql += ` AND e.employee_id = ANY ($6::text[])`
		args = append(args, r.Only)
	}
	sql += among(&args, r.Among)
	list, err := v.collect(ctx, scanStaff, sql+` ORDER BY e.employee_id LIMIT $5`, args...)
	if err != nil || !bank.Exists(stored.versions) {
		return err
	}

	r.closed = bank.ClosedDates(r.periods)
	for i := range list {
		p := &list[i]
		a := &bankAccount{Employee: p.ID, Name: p.Name, Team: p.Team, Closed: r.closed}
		if err := a.SetHolder(p, stored.versions, stored.record.Rules, r.Today); err != nil {
			return err
		}
		r.byID[p.ID] = a
		r.accounts = append(r.accounts, &a.Account)
		r.employees = append(r.employees, p.ID)
	}
	return nil
}

// queueRecords reads all but the days. These rows are few, even after years.
func (r *bankRead) queueRecords(v *companyView) {
	v.queueBalanceEntries(r.employees, func(e *ledger.Listed) {
		a := r.byID[e.Employee]
		a.Entries = append(a.Entries, e.Entry)
	})
	var employee, name, document string
	var date time.Time
	forEach(v.queue(bankAdjustmentsSQL, r.employees), []any{&employee, &date, plain{&document}}, func() error {
		return r.byID[employee].AddAdjustment(dateOf(date), []byte(document))
	})
	forEach(v.queue(bankDocumentsSQL, r.employees), []any{&employee, &name, &document}, func() error {
		a := r.byID[employee]
		switch name {
		case bankSubtotal:
			if subtotal := new(bank.Subtotal); json.Unmarshal([]byte(document), subtotal) == nil { // otherwise it is computed again
				a.subtotal = subtotal
			}
			return nil
		case bankOpening:
			return decodeRule(document, "employee_documents", v.company, &a.Opening)
		}
		if strings.HasPrefix(name, bankSettled) {
			a.Settled = append(a.Settled, bank.Settled{})
			return decodeRule(document, "employee_documents", v.company, &a.Settled[len(a.Settled)-1])
		}
		var paid bank.Paid
		err := decodeRule(document, "employee_documents", v.company, &paid)
		a.Paid = append(a.Paid, paid.Payouts...)
		a.PaidOffsets = append(a.PaidOffsets, paid.Offsets...)
		return err
	})
}

// checkSubtotals drops the subtotals that no longer hold, and those that come too late for the query.
func (r *bankRead) checkSubtotals(ctx context.Context, v *companyView) error {
	var employees []string
	firstSeq := r.nextSeq
	var latest attendance.Date
	for _, id := range r.employees {
		a := r.byID[id]
		if a.subtotal == nil {
			continue
		}
		basis, err := a.Basis(a.subtotal.From, r.periods)
		if err != nil {
			return err
		}
		if r.nextSeq == 0 || a.subtotal.Basis != basis || a.subtotal.From > r.From {
			a.subtotal = nil
			continue
		}
		employees = append(employees, id)
		firstSeq = min(firstSeq, a.subtotal.Seq)
		latest = max(latest, a.subtotal.From)
	}
	var employee string
	var date time.Time
	var seq int64
	for _, open := range bank.OpenBefore(latest, r.closed) {
		forEach(v.queue(changedDatesSQL, employees, firstSeq, open.From.Time(), open.To.Time()), []any{&employee, &date, &seq}, func() error {
			if a := r.byID[employee]; a.subtotal != nil && seq >= a.subtotal.Seq && dateOf(date) < a.subtotal.From {
				a.subtotal = nil
			}
			return nil
		})
	}
	return v.tx.Flush(ctx)
}

// queueDays gives each account its start, and reads the days from there on. Accounts with the same start share a statement.
func (r *bankRead) queueDays(v *companyView) {
	byStart := make(map[attendance.Date][]string)
	for _, id := range r.employees {
		a := r.byID[id]
		a.Start = a.Opening
		if a.subtotal != nil {
			a.Start = a.subtotal.State
		}
		byStart[a.Start.From] = append(byStart[a.Start.From], id)
	}
	var employee, document string
	var date time.Time
	for _, start := range slices.Sorted(maps.Keys(byStart)) {
		forEach(v.queue(bankDaysSQL, byStart[start], start.Time(), r.To.Time()), []any{&employee, &date, plain{&document}}, func() error {
			return r.byID[employee].AddDay(dateOf(date), []byte(document))
		})
	}
}

// renewed returns the subtotals that are worth storing, by employee.
func (r *bankRead) renewed() (map[string]any, error) {
	date := bank.SubtotalDate(r.Today)
	documents := make(map[string]any)
	if r.nextSeq == 0 || r.From < date || r.To < date {
		return documents, nil
	}
	for id, a := range r.byID {
		if a.Start.From >= date {
			continue
		}
		subtotal, err := a.Subtotal(date, r.periods)
		if err != nil {
			return nil, err
		}
		subtotal.Seq = r.nextSeq
		documents[id] = subtotal
	}
	return documents, nil
}
