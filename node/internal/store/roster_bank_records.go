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

// bankingToday returns the company's date if it banks overtime, and zero otherwise. It looks at the stored text first, because a
// period can be closed even if this node cannot read the settings.
func (v *companyView) bankingToday(ctx context.Context) (attendance.Date, error) {
	var co board.Company
	q := v.queue(`SELECT ` + settingsColumns + ` FROM settings AS s WHERE HERE(s)
		AND EXISTS (SELECT 1 FROM settings AS t WHERE HERE(t) AND strpos(t.document, '"overtime_bank":') > 0) ORDER BY s.effective_from`)
	v.readSettings(q, func(s *storedSettings) { co.Settings = s.versions })
	if err := v.tx.Flush(ctx); err != nil || len(co.Settings) == 0 {
		return 0, err
	}
	now := time.Now()
	current := co.On(dateOf(now))
	loc, err := zone.Load(current.Zone)
	if err != nil {
		return 0, err
	}
	return board.Today(now, current, loc), nil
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
	q := bank.Query{Company: company, From: keptFrom, To: keptFrom - 1, Limit: carriedAtOnce}
	err := db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) (err error) {
		q.Today, err = v.bankingToday(ctx)
		return err
	})
	for more := q.Today != 0; more && err == nil; {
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
