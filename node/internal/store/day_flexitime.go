package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/region"
)

const (
	// balanceDays bounds the days that one transaction adds up, so that years of history stay within its timeout.
	balanceDays = 8000
	// balanceAccounts is how many accounts fit into balanceDays if each needs the days of one month.
	balanceAccounts = balanceDays / 31
	// carriedAtOnce is how many accounts a retention carries forward while it holds the lock of the company's folds.
	carriedAtOnce = 20
	// carriedDocument holds the opening date that retention last gave a person's account. Until retention has recorded
	// its new first date, only this document distinguishes such an opening balance from one that a user entered.
	carriedDocument = "flexitime_carried"
)

// FlexitimeAccounts returns accounts at their opening values.
func (db *DB) FlexitimeAccounts(ctx context.Context, home string, q ledger.FlexitimeQuery) (list []ledger.FlexitimeBalance, err error) {
	_, err = db.readCompany(ctx, home, q.Company, flexitimeLook(q), func(ctx context.Context, v *companyView) error {
		list, err = v.last().accounts(ctx, q)
		return err
	})
	return list, err
}

// FlexitimeBalances returns accounts at the end of q.Date.
func (db *DB) FlexitimeBalances(ctx context.Context, home string, q ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error) {
	list, err := db.FlexitimeAccounts(ctx, home, q)
	if err != nil {
		return nil, err
	}
	for done := 0; done < len(list); {
		r := newFlexitimeRead(q.Date, list[done:min(done+balanceAccounts, len(list))])
		if err := db.readFlexitime(ctx, home, q.Company, flexitimeLook(q), r); err != nil {
			return nil, err
		}
		for _, sum := range r.sums {
			list[done] = sum.FlexitimeBalance
			done++
		}
	}
	return list, nil
}

// FlexitimeLedger adds up the flexitime account that opened describes, and returns it with its lines.
func (db *DB) FlexitimeLedger(ctx context.Context, home string, q ledger.FlexitimeQuery, opened ledger.FlexitimeBalance) (*ledger.FlexitimeAccount, error) {
	r := newFlexitimeRead(q.Date, []ledger.FlexitimeBalance{opened})
	if err := db.readFlexitime(ctx, home, q.Company, flexitimeLook(q), r); err != nil {
		return nil, err
	}
	return &r.sums[0].FlexitimeAccount, nil
}

func flexitimeLook(q ledger.FlexitimeQuery) board.Look {
	return board.Look{Fresh: true, Nearby: !q.Primary}
}

// VisitBalance is a flexitime balance from stored days.
type VisitBalance struct {
	Seconds *int64 `json:"balance_seconds,omitzero"`
	// Unsettled says that a past date has not been folded yet. The balance is then available only from a read that folds
	// the missing days first.
	Unsettled bool `json:"unsettled,omitzero"`
}

// VisitBalance adds up the stored days of a flexitime account until today.
func (db *DB) VisitBalance(ctx context.Context, home string, q VisitQuery, today attendance.Date) (*VisitBalance, error) {
	r := newOwnFlexitimeRead(q.Employee, today)
	r.planOnce = db.Engine != CockroachDB
	if err := db.readFlexitime(ctx, home, q.Company, q.Look, r); err != nil {
		return nil, err
	}
	if len(r.sums) == 0 || r.sums[0].Seconds == nil {
		return new(VisitBalance), nil
	}
	return &VisitBalance{Seconds: r.sums[0].Seconds, Unsettled: r.sums[0].LacksDay(today - 1)}, nil
}

// These are conditions on the flexitime account of the employee e. accountRemoved holds if erasure or retention has
// removed some of its days, and accountCarried holds if retention computed its opening balance.
const (
	accountRemoved = `EXISTS (SELECT 1 FROM erasures AS x WHERE HERE(x) AND x.employee_id IN ('', e.employee_id) AND x.kept_from > e.flexitime_from)`
	accountCarried = `EXISTS (SELECT 1 FROM erasures AS x WHERE HERE(x) AND x.employee_id = '' AND x.kept_from = e.flexitime_from)
			OR EXISTS (SELECT 1 FROM employee_documents AS t WHERE HERE(t) AND t.employee_id = e.employee_id
				AND t.name = '` + carriedDocument + `' AND ` + entryDate + ` = e.flexitime_from)`
)

// flexitimeColumns selects what scanFlexitimeAccount reads.
const flexitimeColumns = `SELECT e.employee_id, e.name, e.team, e.flexitime_from, coalesce(e.flexitime_seconds, 0), ` + accountRemoved + `, ` + accountCarried

// ownAccountSQL reads the account of the employee $4 if it has been opened by $5. It asks for a range, so that a generic plan
// uses the primary key.
const ownAccountSQL = flexitimeColumns + ` FROM (SELECT * FROM employees AS e WHERE HERE(e) AND e.employee_id >= $4
	ORDER BY e.employee_id LIMIT 1) AS e WHERE e.employee_id = $4 AND e.flexitime_from <= $5`

// scanFlexitimeAccount returns an opening balance. Its Seconds are nil if some of the account's days have been removed.
func scanFlexitimeAccount(row pgx.CollectableRow) (b ledger.FlexitimeBalance, err error) {
	var from time.Time
	var removed bool
	err = row.Scan(&b.Employee, &b.Name, &b.Team, &from, &b.Opening, &removed, &b.Carried)
	b.From = dateOf(from)
	if !removed {
		b.Seconds = new(b.Opening)
	}
	return b, err
}

func (v *companyView) accounts(ctx context.Context, q ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error) {
	sql := flexitimeColumns + ` FROM employees AS e WHERE HERE(e) AND e.flexitime_from <= $4 AND e.employee_id > $5`
	args := []any{q.Date.Time(), q.After, q.Limit}
	if q.Only != nil {
		sql += ` AND e.employee_id = ANY ($7::text[])`
		args = append(args, q.Only)
	}
	sql += among(&args, q.Among)
	return v.collect(ctx, scanFlexitimeAccount, sql+` ORDER BY 1 LIMIT $6`, args...)
}

// carryBalances adds the days that retention is about to delete to the opening balances. It runs before retention records
// its new first date, and can be interrupted and repeated.
func (db *DB) carryBalances(ctx context.Context, company string, today attendance.Date) error {
	var r Retained
	var home string
	err := db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) error {
		home = v.home
		return r.begin(ctx, v, today, true)
	})
	if err != nil || r.Months == 0 {
		return err
	}
	if err := db.closeLeave(ctx, home, company, r.KeptFrom); err != nil {
		return err
	}
	if err := db.carryBanks(ctx, company, r.KeptFrom); err != nil {
		return err
	}
	for q := (ledger.FlexitimeQuery{Company: company, Date: r.KeptFrom, Limit: carriedAtOnce, Primary: true}); ; {
		list, err := db.FlexitimeAccounts(ctx, home, q)
		if err != nil || len(list) == 0 {
			return err
		}
		page := q
		for _, b := range list {
			q.After = b.Employee
			if b.From < q.Date || !b.Carried {
				page.Only = append(page.Only, b.Employee)
			}
		}
		if page.Only == nil {
			continue
		}
		days := fold.Settlement{Home: region.Name(home), Company: company, From: q.Date - 1, To: q.Date - 1, Only: page.Only, Balances: true}
		if err := days.Run(ctx, Present{db}); err != nil {
			return err
		}
		if err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error { return v.reopenAccounts(ctx, page) }); err != nil {
			return err
		}
	}
}

// reopenAccounts makes the balances at the start of q.Date the opening balances.
func (v *companyView) reopenAccounts(ctx context.Context, q ledger.FlexitimeQuery) error {
	list, err := v.accounts(ctx, q)
	if err != nil {
		return err
	}
	r := newFlexitimeRead(q.Date-1, list)
	r.final = true
	if err := r.addUp(ctx, v); err != nil {
		return err
	}
	for _, a := range r.sums {
		if a.Seconds != nil {
			v.queue(`UPDATE employees AS t SET flexitime_from = $5, flexitime_seconds = $6, changed_at = now()
				WHERE HERE(t) AND t.employee_id = $4`, a.Employee, q.Date.Time(), *a.Seconds)
			if err := v.queuePutEmployeeDocument(a.Employee, carriedDocument, map[string]attendance.Date{"date": q.Date}); err != nil {
				return err
			}
		}
	}
	return nil
}
