package store

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// A person's frozen list is among her documents, named by the first date of its run.
const (
	payPrefix = "pay:"
	isPayList = `t.name LIKE '` + payPrefix + `%'`
	// isPayout selects the payouts of leave and flexitime. Those of banked overtime depend on the hours that they use.
	isPayout = isEntry + ` AND ` + entryJSON + `->>'type' = 'payout' AND strpos(t.document, '"kind":"` + attendance.BankedOvertime + `"') = 0`
)

// RunQuery selects the people and the dates of a payable.Run.
type RunQuery struct {
	Company  string
	Among    board.Selection
	Only     []string // nil for all employees
	From, To attendance.Date
	// Today is the company's date if it has a bank, and zero otherwise. A payout of a later date is left out, because time off may
	// still use its hours.
	Today attendance.Date
}

// Run returns what some dates pay beside their days and adjustments. The caller must have settled the days that this depends on.
func (db *DB) Run(ctx context.Context, home string, q RunQuery) (run *payable.Run, err error) {
	var periods []payperiod.Period
	if _, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		run = db.queueRecorded(v, q)
		if run.HasBank {
			v.queuePeriods(&periods)
		}
		return nil
	}); err != nil {
		return nil, err
	}
	return run, addOpenDates(run, q, periods, func(page bank.Query) ([]*bank.Account, error) { return db.BankAccounts(ctx, home, page) })
}

// GridEntriesAndRun is GridEntries and Run in one round trip, for a company without a bank.
func (db *DB) GridEntriesAndRun(
	ctx context.Context, home string, q *timesheet.GridQuery, look board.Look, paid RunQuery,
) (list []timesheet.GridPosition, run *payable.Run, err error) {
	list, err = db.gridEntriesAnd(ctx, home, q, look, func(v *companyView) { run = db.queueRecorded(v, paid) })
	return list, run, err
}

// lockedRun is Run for a transaction that holds the company's lock. It sets q.Today unless that is set already.
func (db *DB) lockedRun(ctx context.Context, v *companyView, q RunQuery) (*payable.Run, error) {
	var periods []payperiod.Period
	run := db.queueRecorded(v, q)
	v.queuePeriods(&periods)
	today, err := v.bankingToday(ctx)
	if err != nil {
		return nil, err
	}
	if today == 0 || q.Today == 0 {
		q.Today = today
	}
	return run, addOpenDates(run, q, periods, func(page bank.Query) ([]*bank.Account, error) {
		r, err := db.readBanks(ctx, v, page)
		if err != nil {
			return nil, err
		}
		return r.accounts, nil
	})
}

// queueRecorded reads all of a run that is stored: payouts of leave and flexitime, what closed runs have recorded of banked overtime,
// what erasures have kept of it, and the frozen lists.
func (db *DB) queueRecorded(v *companyView, q RunQuery) *payable.Run {
	run := &payable.Run{HasBank: q.Today != 0, People: make(map[string]payable.Beside)}
	// A record of the bank has the first date of its run, which may lie before the dates.
	args := []any{q.From.Time(), q.To.Time(), (q.From - payperiod.Longest).Time(), payPrefix + q.From.String()}
	var people string
	if q.Only != nil {
		people = ` AND t.employee_id = ANY ($8::text[])`
		args = append(args, q.Only)
	}
	people += among(&args, q.Among)
	// Each kind of document has an index of its own, which a condition with OR could not use.
	of := func(kind string) string {
		return `SELECT t.employee_id, t.name, ` + ruleText("t") + ` FROM employee_documents AS t` + db.joinEmployeeUnhinted("t.employee_id") + `
			WHERE HERE(t) AND ` + kind + people
	}
	sql := of(isPayList+` AND t.name = $7`) + ` UNION ALL ` + of(isPayout+` AND `+entryDate+` BETWEEN $4 AND $5`) + ` UNION ALL ` +
		of(isBank+` AND (`+isBankPaid+` OR `+isBankKept+`) AND `+entryDate+` BETWEEN $6 AND $5`) + ` ORDER BY 1, 2`

	var employee, name, document string
	forEach(v.queue(sql, args...), []any{&employee, &name, &document}, func() (err error) {
		own := run.People[employee]
		switch {
		case strings.HasPrefix(name, payPrefix):
			var record payable.Record
			err = decodeRule(document, "employee_documents", v.company, &record)
			if record.To == q.To {
				own.Frozen = &record
			}
		case strings.HasPrefix(name, entryPrefix):
			var payout ledger.Entry
			err = decodeRule(document, "employee_documents", v.company, &payout)
			payout.Reason = "" // it would take most of the memory
			own.Payouts = append(own.Payouts, payout)
		default:
			var paid bank.Paid
			err = decodeRule(document, "employee_documents", v.company, &paid)
			paid.Keep(func(date attendance.Date) bool { return q.From <= date && date <= q.To })
			own.Bank = append(own.Bank, paid.Payouts...)
			own.Offsets = append(own.Offsets, paid.Offsets...)
			own.Kept = own.Kept || strings.HasPrefix(name, bankKept)
		}
		run.People[employee] = own
		return err
	})
	return run
}

// addOpenDates adds what the accounts of banked overtime pay on the dates of a run that no closed period contains.
func addOpenDates(run *payable.Run, q RunQuery, periods []payperiod.Period, accounts func(bank.Query) ([]*bank.Account, error)) error {
	closed := bank.ClosedDates(periods)
	page := bank.Query{
		Company: q.Company, Among: q.Among, Only: q.Only, Limit: bank.PageSize,
		From: bank.FirstOpen(q.From, closed), To: min(q.To, q.Today), Today: q.Today,
	}
	for more := q.Today != 0 && page.From <= q.To; more; {
		list, err := accounts(page)
		if err != nil {
			return err
		}
		for _, a := range list {
			page.After = a.Employee
			open := bank.Paid{Payouts: a.Statement(page.From, page.To).Payouts, Offsets: a.Offsets(page.From, q.To)}
			open.Keep(func(date attendance.Date) bool { return !isClosed(periods, date) })
			if open.IsEmpty() {
				continue
			}
			own := run.People[a.Employee]
			own.Bank = append(own.Bank, open.Payouts...)
			slices.SortStableFunc(own.Bank, func(x, y bank.Payout) int { return int(x.Date - y.Date) })
			own.Offsets = append(own.Offsets, open.Offsets...)
			run.People[a.Employee] = own
		}
		more = len(list) == page.Limit
	}
	return nil
}

// firstRecordSQL finds the first date with a punch or a day, or from $4 on with a correction that may be waiting for its fold.
const firstRecordSQL = `SELECT f.day FROM ((SELECT t.day FROM punches AS t WHERE HERE(t) ORDER BY t.day LIMIT 1)
	UNION ALL (SELECT t.work_date FROM days AS t WHERE HERE(t) ORDER BY t.work_date LIMIT 1)
	UNION ALL (SELECT t.work_date FROM corrections AS t WHERE HERE(t) AND t.work_date >= $4
		AND t.employee_id IN (SELECT p.employee_id FROM pending AS p WHERE HERE(p)))) AS f ORDER BY f.day LIMIT 1`

// FirstRecord returns the first date from which a company can have hours, but none before notBefore. It is MaxDate if there is none.
func (db *DB) FirstRecord(ctx context.Context, home, company string, notBefore attendance.Date) (first attendance.Date, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		first = attendance.MaxDate
		each(v.queue(firstRecordSQL, notBefore.Time()), pgx.RowTo[time.Time], func(day *time.Time) { first = max(dateOf(*day)-1, notBefore) })
		return nil
	})
	return first, err
}
