package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/leave"
)

// laterPlans is how many days into a leave year a shift, an absence or a holiday can still change what leave has cost in
// the year before. It exceeds the dates that loadAll reads after a span.
const laterPlans = 31

// leaveRecordsSQL reads the leave subtotal of the employee $4, and the versions of the records before the date $5 in the
// manner of rulesVersion. A ledger entry changes the version of its employee. Unless $6 is set, the statement returns nothing
// for a person without a subtotal, so that a company without carry-over does not pay for the versions.
var leaveRecordsSQL = func() string {
	const (
		own     = ` AND t.employee_id = $4`
		earlier = ` AND t.date < $5`
		stored  = `FROM employee_documents AS t WHERE HERE(t)` + own + ` AND t.name = '` + leaveSubtotal + `'`
	)
	return `SELECT coalesce((SELECT t.document ` + stored + `), ''), h.epoch, ` +
		editsSQL("settings", ``) + `, ` + editsSQL("schedules", ``) + `, ` + editsSQL("calendars", earlier) + `, ` +
		editsSQL("employees", own) + `, ` + editsSQL("assignments", own) + `, ` +
		editsSQL("absences", own+earlier) + `, ` + editsSQL("shifts", own+earlier) + `
		FROM homes AS h WHERE HERE(h) AND ($6::bool OR EXISTS (SELECT 1 ` + stored + `))`
}()

// hoursVersionSQL changes with each day and adjustment of the employee $4 before the date $5.
const hoursVersionSQL = `SELECT sum(t.seq) FROM changes AS t WHERE HERE(t) AND t.employee_id = $4 AND t.work_date < $5`

// ledgerRead is a read of one person's leave, together with what is needed to check or renew the subtotal.
type ledgerRead struct {
	leaveRead
	yearStart attendance.Date // of the current leave year
	renews    bool            // the versions are read even if no subtotal is stored

	account *leave.Account
	stored  leave.Subtotal
	records string // the versions of the records before yearStart
}

// LeaveLedger reads all that the balances of the span's employee depend on, for the leave year that contains s.To. A stored
// subtotal may stand in for the years before the current one, so the account is not fit for edits of those years. What must
// be read depends on the rules and on the subtotal, so it first guesses that the calendar year is enough, and reads again
// until it has all that the account turns out to need.
func (db *DB) LeaveLedger(ctx context.Context, home string, s board.Span, today attendance.Date) (*leave.Account, error) {
	r := &ledgerRead{Span: calendarYear(s.Employee, s.To), yearStart: leave.NewYear(today.Time().Year())}
	for {
		if err := db.readLedger(ctx, home, s.Company, r); err != nil {
			return nil, err
		}
		a := r.account
		a.Today = today
		a.Year = a.Company.YearStarts.YearOf(s.To)
		needed := neededBy(a, s.Employee)
		if !a.TakesSubtotal() {
			if r.covers(needed) {
				return a, nil
			}
			r.leaveRead = needed
			continue
		}
		account, err := db.useSubtotal(ctx, home, s.Company, r, needed)
		if account != nil || err != nil {
			return account, err
		}
	}
}

// useSubtotal returns the account if the read has either a subtotal that holds, or all earlier years, from which it then
// renews the subtotal. Otherwise it returns nil, and sets what r has to read next. whole is the read of all years.
func (db *DB) useSubtotal(ctx context.Context, home, company string, r *ledgerRead, whole leaveRead) (*leave.Account, error) {
	a := r.account
	recent := whole
	recent.From = a.CurrentYear()
	if r.yearStart != a.CurrentYear() || !r.covers(recent) {
		r.yearStart = a.CurrentYear()
		r.leaveRead = recent
		if r.stored.Basis == "" {
			r.leaveRead = whole
			r.renews = true
		}
		return nil, nil //nolint:nilnil // the caller reads again
	}
	if resumed, err := a.Resumed(r.stored, r.records); resumed != nil || err != nil {
		return resumed, err
	}
	if !r.renews || !r.covers(whole) {
		r.leaveRead = whole
		r.renews = true
		return nil, nil //nolint:nilnil // the caller reads again
	}
	if a.Company.YearStarts.First(a.Year) == r.yearStart {
		subtotal, err := a.Subtotal(r.records)
		if err != nil {
			return nil, err
		}
		db.saveSubtotals(ctx, home, company, leaveSubtotal, map[string]any{r.Employee: subtotal})
	}
	return a, nil
}

func (db *DB) readLedger(ctx context.Context, home, company string, r *ledgerRead) error {
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		if err := v.refuseIfMoving(time.Minute); err != nil {
			return err
		}
		r.queueRecords(v)
		accounts, err := db.leaveAccounts(ctx, v.last(), []leaveRead{r.leaveRead})
		if err == nil {
			r.account = accounts[0]
		}
		return err
	})
	return err
}

func (r *ledgerRead) queueRecords(v *companyView) {
	r.stored = leave.Subtotal{}
	r.records = ""
	var document string
	var epoch int64
	var versions [7]pgtype.Text
	targets := []any{&document, &epoch}
	for i := range versions {
		targets = append(targets, &versions[i])
	}
	forEach(v.queue(leaveRecordsSQL, r.Employee, (r.yearStart+laterPlans).Time(), r.renews), targets, func() error {
		if json.Unmarshal([]byte(document), &r.stored) != nil {
			r.stored = leave.Subtotal{} // a subtotal that cannot be read is computed again
		}
		r.records = fmt.Sprint(epoch, versions)
		return nil
	})
	if r.worked {
		var hours pgtype.Text
		forEach(v.queue(hoursVersionSQL, r.Employee, r.yearStart.Time()), []any{&hours}, func() error {
			r.records += hours.String
			return nil
		})
	}
}
