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
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// This file writes the two records that banked overtime has: what a closed run has paid out, and what retention has carried
// forward.

// BankPayouts returns what the query's dates pay out of all its accounts until today, by employee.
func (db *DB) BankPayouts(ctx context.Context, home string, q bank.Query) (map[string][]bank.Payout, error) {
	all := make(map[string][]bank.Payout)
	q.OnlyPayouts = true
	q.To = min(q.To, q.Today) // later days are not stored yet, and time off may still use the hours
	q.Limit = bank.PageSize
	for {
		page, err := db.BankAccounts(ctx, home, q)
		if err != nil {
			return nil, err
		}
		for _, a := range page {
			q.After = a.Employee
			if payouts := a.Statement(q.From, q.To).Payouts; len(payouts) > 0 {
				all[a.Employee] = payouts
			}
		}
		if len(page) < q.Limit {
			return all, nil
		}
	}
}

// bankingToday returns the company's home and date, and whether it banks overtime. It looks at the stored text first, because a
// period can be closed even if this node cannot read the settings.
func (db *DB) bankingToday(ctx context.Context, company string) (home string, today attendance.Date, banks bool, err error) {
	var co board.Company
	err = db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) error {
		home = v.home
		q := v.last().queue(`SELECT ` + settingsColumns + ` FROM settings AS s WHERE HERE(s)
			AND EXISTS (SELECT 1 FROM settings AS t WHERE HERE(t) AND strpos(t.document, '"overtime_bank":') > 0) ORDER BY s.effective_from`)
		v.readSettings(q, func(s *storedSettings) { co.Settings = s.versions })
		return v.tx.Flush(ctx)
	})
	if err != nil || len(co.Settings) == 0 {
		return home, 0, false, err
	}
	now := time.Now()
	current := co.On(dateOf(now))
	loc, err := zone.Load(current.Zone)
	if err != nil {
		return home, 0, false, err
	}
	return home, board.Today(now, current, loc), true, nil
}

// withBankPayouts adds to the closing of a period what that period pays out. It reads before the company's lock is taken, because
// a large company needs seconds. If a day changes meanwhile, the next run pays the difference, as after any late correction.
func (db *DB) withBankPayouts(ctx context.Context, company string, c change.Change) (change.Change, error) {
	period, isPeriod := c.(change.Period)
	if !isPeriod || !period.Closed {
		return c, nil
	}
	home, today, banks, err := db.bankingToday(ctx, company)
	if err != nil || !banks {
		return c, err
	}
	period.BankPayouts, err = db.BankPayouts(ctx, home, bank.Query{Company: company, From: period.From, To: period.To, Today: today})
	return period, err
}

// writeBankPayouts stores the record of a closing, or deletes it when the period is reopened.
func (v *companyView) writeBankPayouts(p *change.PeriodResult) error {
	name := bankPaid + p.From.String()
	if p.Reopened {
		v.queue(`DELETE FROM employee_documents AS t WHERE HERE(t) AND t.name = $4`, name)
	}
	documents := make(map[string]any)
	for employee, payouts := range p.BankPayouts {
		documents[employee] = bank.Paid{From: p.From, Payouts: payouts}
	}
	return v.queueDocumentsOfEmployees(name, documents)
}

// queueDocumentsOfEmployees stores a document for each of some employees, unless they have been erased.
func (v *companyView) queueDocumentsOfEmployees(name string, byEmployee map[string]any) error {
	if len(byEmployee) == 0 {
		return nil
	}
	employees := slices.Sorted(maps.Keys(byEmployee))
	documents := make([]string, len(employees))
	for i, employee := range employees {
		text, err := json.Marshal(byEmployee[employee], json.Deterministic(true))
		if err != nil {
			return err
		}
		documents[i] = string(text)
	}
	v.queue(saveSubtotalsSQL, employees, documents, name, upgrade.PreviousRules)
	return nil
}

// carryBanks stores the state of every account at the first date that retention keeps. It can be interrupted and repeated.
func (db *DB) carryBanks(ctx context.Context, company string, keptFrom attendance.Date) error {
	_, today, banks, err := db.bankingToday(ctx, company)
	q := bank.Query{Company: company, From: keptFrom, To: keptFrom - 1, Today: today, Limit: carriedAtOnce}
	for more := banks; more && err == nil; {
		var page []*bank.Account
		err = db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
			r, err := db.readBanks(ctx, v, q)
			if err != nil {
				return err
			}
			page = r.accounts
			openings := make(map[string]any)
			for _, a := range page {
				if a.Opening.From < keptFrom {
					openings[a.Employee] = a.Statement(keptFrom, keptFrom-1).End
				}
			}
			return v.queueDocumentsOfEmployees(bankOpening, openings)
		})
		if more = len(page) == q.Limit; more {
			q.After = page[len(page)-1].Employee
		}
	}
	return err
}

// loadBank reads the bank from which a payout is taken, and the time off that is booked against it.
func (l *factLoader) loadBank(ctx context.Context, n *change.NeedsBalance) error {
	from, to := leave.InLieuReach(n.Today)
	account, err := l.db.leaveAccount(ctx, l.v, board.Span{Company: l.v.company, Employee: n.Employee, From: from, To: to}, false)
	if err != nil {
		return err
	}
	account.Today = n.Today
	q := bank.Query{Company: l.v.company, Only: []string{n.Employee}, Limit: 1, From: min(n.From, account.BankFrom()), To: n.Today, Today: n.Today}
	r, err := l.db.readBanks(ctx, l.v, q)
	if err != nil {
		return err
	}
	l.Balance = &change.Balance{Leave: account, Bank: r.accounts[0]}
	return nil
}

// loadPaidOut finds the latest work whose banked overtime a closed run has paid out.
func (l *factLoader) loadPaidOut(ctx context.Context) error {
	until := attendance.Date(-1)
	l.PaidOutUntil = &until
	var document string
	records := l.v.queue(`SELECT t.document FROM employee_documents AS t WHERE HERE(t) AND t.name LIKE '` + bankPaid + `%'`)
	forEach(records, []any{&document}, func() error {
		var paid bank.Paid
		err := decodeRule(document, "employee_documents", l.v.company, &paid)
		for i := range paid.Payouts {
			until = max(until, paid.Payouts[i].Of.Date)
		}
		return err
	})
	return l.v.tx.Flush(ctx)
}
