package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// This file has what a change does for the people whose banked hours it can re-rate after they have used them.

// bankUsers are the people in some refolds who have time off, an entry or a payout in the bank, and the dates that those refolds can
// change.
type bankUsers struct {
	employees []string
	From, To  attendance.Date
}

// bankUsersSQL finds such people among those who meet a further condition.
func bankUsersSQL(condition string) string {
	return `SELECT t.employee_id FROM absences AS t WHERE HERE(t)` + condition + ` AND t.kind = '` + attendance.BankedOvertime + `'
		UNION SELECT t.employee_id FROM employee_documents AS t WHERE HERE(t)` + condition + `
			AND (` + isBankPaid + ` OR (` + isEntry + ` AND t.document LIKE '%` + attendance.BankedOvertime + `%'))`
}

func (v *companyView) bankUsersOf(ctx context.Context, refolds []fold.Span) (users bankUsers, err error) {
	if len(refolds) == 0 {
		return users, nil
	}
	users = bankUsers{From: attendance.MaxDate}
	var employees []string
	for _, span := range refolds {
		employees = append(employees, span.Employee)
		users.From = min(users.From, span.From-bank.WeekReach)
		users.To = max(users.To, span.To+bank.WeekReach)
	}
	if slices.Contains(employees, "") {
		users.employees, err = v.collect(ctx, pgx.RowTo[string], bankUsersSQL(``))
	} else {
		users.employees, err = v.collect(ctx, pgx.RowTo[string], bankUsersSQL(` AND `+ofEmployee), employees)
	}
	slices.Sort(users.employees)
	return users, err
}

// foldFirst brings the open dates of days.Only up to date, and folds their queued changes. Otherwise a change could reach a day before the
// hours that it had banked were ever stored, and so before they could be settled.
func (db *DB) foldFirst(ctx context.Context, r *change.Request, days fold.Settlement) error {
	if len(days.Only) == 0 {
		return nil
	}
	return db.withHome(ctx, r.Company, func(home region.Name) error {
		today := dateOf(time.Now())
		first, err := db.FirstRecord(ctx, string(home), r.Company, today-bank.Reach)
		if err != nil {
			return err
		}
		days := fold.Settlement{Home: home, Company: r.Company, Only: days.Only, From: today, To: today, Since: first, Resumes: days.Resumes}
		if r.Settle == nil {
			return days.Run(ctx, Present{db})
		}
		if r.Settle(days) {
			return nil
		}
		who := days.Only[0]
		if others := len(days.Only) - 1; others > 0 {
			who += fmt.Sprintf(" and %d more", others)
		}
		return punch.Retryable(punch.Unavailable, time.Second,
			"the change depends on the banked overtime of "+who+", whose days could not be brought up to date yet; try again", nil)
	})
}

// foldBankUsers is foldFirst before a change that can re-rate the people's hours. If that fails, it insists only on those in debt,
// whose time off may have used hours that no day has stored yet. So a node that sheds its background work still corrects the others.
func (db *DB) foldBankUsers(ctx context.Context, r *change.Request, employees []string) error {
	if db.foldFirst(ctx, r, fold.Settlement{Only: employees}) == nil {
		return nil
	}
	set, err := db.RuleSet(ctx, r.Company)
	if err != nil {
		return err
	}
	if _, broken := attendance.NewRules(*set); broken != nil {
		return nil //nolint:nilerr // such rules bank no hours, and the change may be their repair
	}
	debtors, err := db.selectBankUsers(db.readsOf(ctx, r.Company), employees, board.Selection{}, (*bank.Account).MayLackHours)
	if err != nil {
		return err
	}
	return db.foldFirst(ctx, r, fold.Settlement{Only: debtors, Resumes: true})
}

// reads runs each of the reads of some work, because a single one cannot last long enough for a large company.
type reads func(read func(context.Context, *companyView) error) error

func (db *DB) readsOf(ctx context.Context, company string) reads {
	return func(read func(context.Context, *companyView) error) error { return db.readCurrent(ctx, company, read) }
}

// selectBankUsers returns the employees whose accounts, with all time off that is booked, meet a condition.
func (db *DB) selectBankUsers(
	run reads, employees []string, among board.Selection, meets func(*bank.Account) bool,
) (selected []string, _ error) {
	today := dateOf(time.Now())
	q := bank.Query{Among: among, From: today, To: attendance.MaxDate, Today: today, Limit: bank.PageSize}
	for q.Only = range slices.Chunk(employees, q.Limit) {
		var accounts []*bank.Account
		if err := run(func(ctx context.Context, v *companyView) (err error) {
			q.Company = v.company
			accounts, err = db.bookedBanks(ctx, v, q)
			return err
		}); err != nil {
			return nil, err
		}
		for _, a := range accounts {
			if meets(a) {
				selected = append(selected, a.Employee)
			}
		}
	}
	return selected, nil
}

// checkUsedHours is for a company that records no settled hours yet. It folds the users' days in memory after a plan has been written,
// and refuses that plan if they would pay or bank used hours again.
func (db *DB) checkUsedHours(ctx context.Context, v *companyView, users bankUsers) error {
	now := time.Now()
	q := bank.Query{Company: v.company, From: max(users.From, attendance.MinDate), To: attendance.MaxDate, Today: dateOf(now), Limit: bank.PageSize}
	for q.Only = range slices.Chunk(users.employees, q.Limit) {
		accounts, err := db.bookedBanks(ctx, v, q)
		if err != nil {
			return err
		}
		var spans []fold.Span
		for _, a := range accounts {
			first, last := a.UsedDates()
			first = max(first, users.From)
			last = min(last, users.To)
			if first <= last {
				spans = append(spans, fold.Span{Employee: a.Employee, From: first - bank.WeekReach, To: last + bank.WeekReach})
			}
		}
		if len(spans) == 0 {
			continue
		}
		sheet, err := db.loadUnlocked(ctx, v, spans)
		if err != nil {
			return err
		}
		changes, err := sheet.BankChanges(now)
		if err != nil {
			return err
		}
		for _, a := range accounts {
			for _, s := range a.Settle(changes[a.Employee]) {
				if o := s.Offset(changes[a.Employee]); len(o.Shares)+len(o.Banked) > 0 {
					return upgrade.Withheld(fmt.Sprintf("the change would pay or bank overtime again that %s has already taken or been paid for %s; "+
						"it can be made", a.Employee, s.WorkDate))
				}
			}
		}
	}
	return nil
}
