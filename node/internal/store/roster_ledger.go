package store

import (
	"context"
	"encoding/json/v2"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Each payout, manual entry and opening balance is one of a person's documents, named by its id.
const (
	entryPrefix = "entry:"
	isEntry     = `t.name LIKE '` + entryPrefix + `%'`
	entryDate   = `(` + entryJSON + `->>'date')::date`
	// entryJSON is for reading a document's date or type. Release 0.4 could store an escaped NUL in the team of an open
	// shift, which PostgreSQL refuses in jsonb, so that escape becomes the one for a space.
	entryJSON = `replace(t.document, 'u0000', 'u0020')::jsonb`

	closingDocument = "leave_closing"
)

func (v *companyView) scanBalanceEntry(row pgx.CollectableRow) (e ledger.Listed, err error) {
	var document string
	if err := row.Scan(&e.Employee, &e.Name, &document); err != nil {
		return e, err
	}
	err = decodeRule(document, "employee_documents", v.company, &e.Entry)
	return e, err
}

func (v *companyView) queueBalanceEntries(employees []string, take func(*ledger.Listed)) {
	sql := `SELECT t.employee_id, '', ` + ruleText("t") + ` FROM employee_documents AS t WHERE HERE(t) AND ` + ofEmployee + ` AND ` + isEntry
	each(v.queue(sql, employees), v.scanBalanceEntry, take)
}

// putBalanceEntry stores an entry, or removes it if e is nil. It also updates the employee's changed_at, so that exports
// get a new ETag.
func (v *companyView) putBalanceEntry(key change.EntryKey, e *ledger.Entry) error {
	v.queue(`UPDATE employees AS t SET changed_at = statement_timestamp() WHERE HERE(t) AND t.employee_id = $4`, key.Employee)
	name := entryPrefix + key.ID.String()
	if e != nil {
		return v.queuePutEmployeeDocument(key.Employee, name, e)
	}
	v.queue(`DELETE FROM employee_documents AS t WHERE HERE(t) AND t.employee_id = $4 AND t.name = $5`, key.Employee, name)
	return nil
}

func (v *companyView) queueKeptFrom(date *attendance.Date) {
	each(v.queue(`SELECT e.kept_from FROM erasures AS e WHERE HERE(e) AND e.employee_id = ''`), pgx.RowTo[time.Time], func(t *time.Time) { *date = dateOf(*t) })
}

// PayoutQuery selects payouts in the order of their employees and ids.
type PayoutQuery struct {
	board.Span
	AfterEmployee, AfterID string
	Limit                  int
}

// Payouts leaves out banked overtime, whose payouts depend on the hours that they use.
func (db *DB) Payouts(ctx context.Context, home string, q PayoutQuery) (list []ledger.Listed, err error) {
	args := []any{q.From.Time(), q.To.Time(), q.AfterEmployee, entryPrefix + q.AfterID, q.Limit}
	sql := `SELECT t.employee_id, coalesce(e.name, ''), ` + ruleText("t") + ` FROM employee_documents AS t` + db.joinEmployeeUnhinted("t.employee_id") + `
		WHERE HERE(t) AND ` + isPayout + ` AND ` + entryDate + ` BETWEEN $4 AND $5
			AND (t.employee_id, t.name) > ($6::text, $7::text)` + among(&args, q.Among) + `
		ORDER BY t.employee_id, t.name LIMIT $8`
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		list, err = v.last().collect(ctx, v.scanBalanceEntry, sql, args...)
		return err
	})
	return list, err
}

// LeaveLedgers is LeaveLedger for several people and without subtotals. It returns their accounts in the same order. How
// much must be read depends on the rules, so it reads a second time if they have carry-over, accrual by hours worked, or a
// year that does not start in January.
func (db *DB) LeaveLedgers(ctx context.Context, home string, q leave.LedgerQuery) ([]*leave.Account, error) {
	reads := make([]leaveRead, len(q.Employees))
	for i, employee := range q.Employees {
		reads[i].Span = calendarYear(employee, q.Date)
	}
	accounts, err := db.readLeave(ctx, home, q.Company, reads)
	if err != nil {
		return nil, err
	}

	var wider []leaveRead
	var places []int
	for i, a := range accounts {
		a.Today = q.Today
		a.Year = a.Company.YearStarts.YearOf(q.Date)
		if needed := neededBy(a, q.Employees[i]); !reads[i].covers(needed) {
			wider = append(wider, needed)
			places = append(places, i)
		}
	}
	if len(wider) == 0 {
		return accounts, nil
	}
	again, err := db.readLeave(ctx, home, q.Company, wider)
	if err != nil {
		return nil, err
	}
	for i, a := range again {
		a.Today = q.Today
		accounts[places[i]] = a
	}
	return accounts, nil
}

func calendarYear(employee string, date attendance.Date) fold.Span {
	year := date.Time().Year()
	return fold.Span{Employee: employee, From: leave.NewYear(year), To: leave.NewYear(year+1) - 1}
}

// neededBy returns what must be read for the balances of an account's year.
func neededBy(a *leave.Account, employee string) leaveRead {
	from, worked := a.Reach()
	last := min(a.Company.YearStarts.Last(a.Year), attendance.MaxDate)
	return leaveRead{fold.Span{Employee: employee, From: from, To: last}, worked}
}

func (r leaveRead) covers(needed leaveRead) bool {
	return r.From <= needed.From && needed.To <= r.To && (r.worked || !needed.worked)
}

// InLieu returns the flexitime of the scope's employee, with the time off that is booked or requested against it.
func (db *DB) InLieu(ctx context.Context, home string, s board.Scope, today attendance.Date) (hours *leave.InLieu, err error) {
	var read *flexitimeRead
	_, err = db.readCompany(ctx, home, s.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		if err := v.refuseIfMoving(time.Minute); err != nil {
			return err
		}
		hours, read, err = db.inLieu(ctx, v, s, today)
		return err
	})
	if err == nil {
		db.saveSubtotals(ctx, home, s.Company, flexitimeSubtotals, read.renewed())
	}
	return hours, err
}

func (db *DB) inLieu(ctx context.Context, v *companyView, s board.Scope, today attendance.Date) (*leave.InLieu, *flexitimeRead, error) {
	from, to := leave.InLieuReach(today)
	read := newOwnFlexitimeRead(s.Employee, to)
	if err := read.addUp(ctx, v); err != nil {
		return nil, nil, err
	}
	var flexitime *ledger.FlexitimeAccount
	if len(read.sums) > 0 {
		flexitime = &read.sums[0].FlexitimeAccount
	}
	account, err := db.leaveAccount(ctx, v, board.Span{Scope: s, From: from, To: to}, false)
	if err != nil {
		return nil, nil, err
	}
	return account.InLieu(flexitime), read, nil
}

// loadBalance reads the balance from which a payout is taken.
func (l *factLoader) loadBalance(ctx context.Context, n *change.NeedsBalance) error {
	if n.Bank {
		return l.loadBank(ctx, n)
	}
	scope := board.Scope{Company: l.v.company, Employee: n.Employee}
	if n.Flexitime {
		hours, _, err := l.db.inLieu(ctx, l.v, scope, n.Today)
		l.Balance = &change.Balance{Flexitime: hours}
		return err
	}
	account, err := l.db.leaveAccount(ctx, l.v, board.Span{Scope: scope, From: n.From, To: n.To}, n.Worked)
	if err != nil {
		return err
	}
	account.Today = n.Today
	l.Balance = &change.Balance{Leave: account}
	return nil
}

// queueWorked reads the seconds worked by date. An adjustment counts on the date that it corrects.
func (v *companyView) queueWorked(s fold.Span) map[attendance.Date]int64 {
	const columns = `SELECT t.work_date, t.document FROM `
	const where = ` AS t WHERE HERE(t) AND t.employee_id = $4 AND t.work_date BETWEEN $5 AND $6`
	worked := make(map[attendance.Date]int64)
	var date time.Time
	var document string
	q := v.queue(columns+`days`+where+` UNION ALL `+columns+`adjustments`+where, s.Employee, s.From.Time(), s.To.Time())
	forEach(q, []any{&date, plain{&document}}, func() error {
		var row struct {
			Totals attendance.Totals `json:"totals"`
		}
		if err := json.Unmarshal([]byte(document), &row); err != nil {
			return unknownDocument("days or adjustments", v.company, err)
		}
		worked[dateOf(date)] += row.Totals.Worked
		return nil
	})
	return worked
}

// closeLeave stores the remaining leave of everyone with a limited allowance, for the year from which retention is about
// to delete dates for the first time. The remainder could not be computed once those dates are gone.
func (db *DB) closeLeave(ctx context.Context, home, company string, keptFrom attendance.Date) error {
	policy, err := db.LeavePolicy(ctx, home, company)
	if err != nil {
		return err
	}
	years := policy.YearStarts
	year := years.YearOf(keptFrom - 1)
	s := board.Span{Company: company, From: years.First(year), To: years.Last(year)}
	var people []string
	err = db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) (err error) {
		people, err = v.collect(ctx, pgx.RowTo[string], `SELECT e.employee_id FROM employees AS e WHERE HERE(e)
			AND NOT EXISTS (SELECT 1 FROM erasures AS x WHERE HERE(x) AND x.employee_id = '' AND x.kept_from > $4)
			AND (EXISTS (SELECT 1 FROM company_documents AS c WHERE HERE(c) AND c.name = $5)
				OR EXISTS (SELECT 1 FROM employee_documents AS d WHERE HERE(d) AND d.employee_id = e.employee_id AND d.name = $5))`,
			s.From.Time(), change.AllowancesDocument)
		return err
	})
	if err != nil {
		return err
	}
	for _, s.Employee = range people {
		accounts, err := db.LeaveLedgers(ctx, home, leave.LedgerQuery{Company: company, Employees: []string{s.Employee}, Date: s.To, Today: s.To})
		if err != nil {
			return err
		}
		a := accounts[0]
		closing := a.Close()
		if !a.Rostered || a.Closing.Year >= year || len(closing.Left) == 0 {
			continue
		}
		err = db.withCompanyLock(ctx, backgroundLane, company, func(_ context.Context, v *companyView, _ sheetLock) error {
			return v.queuePutEmployeeDocument(s.Employee, closingDocument, closing)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
