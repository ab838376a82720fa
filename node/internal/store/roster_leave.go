package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

const leaveSQL = `SELECT r.document, '' FROM leave_requests AS r WHERE HERE(r) AND `

func (v *companyView) scanLeave(row pgx.CollectableRow) (r leave.Request, err error) {
	var document string
	if err := row.Scan(&document, &r.Name); err != nil {
		return r, err
	}
	if err := json.Unmarshal([]byte(document), &r); err != nil {
		return r, unknownDocument("leave_requests", v.company, err)
	}
	return r, nil
}

// LeaveRequests lists requests with the names of their employees.
func (db *DB) LeaveRequests(ctx context.Context, home string, q leave.Query) (list []leave.Request, err error) {
	sql := `SELECT r.document, coalesce(e.name, '') FROM leave_requests AS r` + db.joinEmployeeUnhinted("r.employee_id") + ` WHERE HERE(r)`
	args := []any{q.Limit}
	filter := func(wanted bool, condition string, value any) {
		if wanted {
			args = append(args, value)
			sql += fmt.Sprintf(" AND %s $%d", condition, 3+len(args))
		}
	}
	filter(q.Employee != "", "r.employee_id =", q.Employee)
	sql += among(&args, q.Among)
	filter(q.State != "", "r.state =", string(q.State))
	filter(q.Before != attendance.ID{}, "r.request_id <", [16]byte(q.Before))
	_, err = db.readCompany(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		list, err = v.last().collect(ctx, v.scanLeave, sql+` ORDER BY r.request_id DESC LIMIT $4`, args...)
		return err
	})
	return list, err
}

// LeaveAccount reads the leave of the span's employee.
func (db *DB) LeaveAccount(ctx context.Context, home string, s board.Span) (a *leave.Account, err error) {
	accounts, err := db.readLeave(ctx, home, s.Company, []leaveRead{{Employee: s.Employee, From: s.From, To: s.To}})
	if err != nil {
		return nil, err
	}
	return accounts[0], nil
}

// leaveRead names the dates of one person's account, and says whether it needs the hours worked.
type leaveRead struct {
	fold.Span
	worked bool
}

func (db *DB) readLeave(ctx context.Context, home, company string, reads []leaveRead) (accounts []*leave.Account, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		if err := v.refuseIfMoving(time.Minute); err != nil {
			return err
		}
		accounts, err = db.leaveAccounts(ctx, v.last(), reads)
		return err
	})
	return accounts, err
}

func (db *DB) leaveAccount(ctx context.Context, v *companyView, s board.Span, worked bool) (*leave.Account, error) {
	accounts, err := db.leaveAccounts(ctx, v, []leaveRead{{fold.Span{Employee: s.Employee, From: s.From, To: s.To}, worked}})
	if err != nil {
		return nil, err
	}
	return accounts[0], nil
}

// leaveAccounts reads the accounts of different people in one round trip. They share the reads of the company's rules.
func (db *DB) leaveAccounts(ctx context.Context, v *companyView, reads []leaveRead) ([]*leave.Account, error) {
	accounts := make([]*leave.Account, len(reads))
	byEmployee := make(map[string]*leave.Account, len(reads))
	employees := make([]string, len(reads))
	spans := make([]fold.Span, len(reads))
	for i, read := range reads {
		a := new(leave.Account)
		into(&a.Pending, v.scanLeave, v.queue(leaveSQL+`r.employee_id = $4 AND r.state = 'pending'`, read.Employee))
		v.queueEmployeeDocument(read.Employee, change.AllowancesDocument, &a.Personal)
		v.queueEmployeeDocument(read.Employee, closingDocument, &a.Closing)
		if read.worked {
			a.Worked = v.queueWorked(read.Span)
		}
		accounts[i] = a
		byEmployee[read.Employee] = a
		employees[i] = read.Employee
		spans[i] = read.Span
	}
	policy := leave.DefaultPolicy()
	var keptFrom attendance.Date
	set := v.queueRules()
	v.queueDocument(change.AllowancesDocument, &policy)
	v.queueKeptFrom(&keptFrom)
	v.queueBalanceEntries(employees, func(e *ledger.Listed) {
		a := byEmployee[e.Employee]
		a.Entries = append(a.Entries, e.Entry)
	})
	rows, err := db.timelines(ctx, v, spans)
	if err != nil {
		return nil, err
	}
	rules, err := attendance.NewRules(*set)
	if err != nil {
		return nil, err
	}
	for i, a := range accounts {
		a.Company = policy
		a.KeptFrom = keptFrom
		a.Year = policy.YearStarts.YearOf(spans[i].To)
		a.SetCalendar(leave.NewCalendar(rows[i].Timeline, rules))
	}
	return accounts, nil
}

// LeaveDays returns the working days that each stretch covers.
func (db *DB) LeaveDays(ctx context.Context, company string, list []ledger.Stretch) (counts []ledger.Count, err error) {
	spans := make([]fold.Span, len(list))
	for i, s := range list {
		spans[i] = fold.Span{Employee: s.Employee, From: s.Absences[0].Date, To: s.Absences[len(s.Absences)-1].Date}
	}
	var set *attendance.RuleSet
	var rows []fold.Row
	err = db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) (err error) {
		set = v.queueRules()
		rows, err = db.timelines(ctx, v.last(), spans)
		return err
	})
	if err != nil {
		return nil, err
	}
	rules, err := attendance.NewRules(*set)
	for i := 0; err == nil && i < len(list); i++ {
		calendar := leave.NewCalendar(rows[i].Timeline, rules)
		absences := list[i].Absences
		counts = append(counts, ledger.Count{Days: calendar.Days(absences[0].Kind, absences), Hours: calendar.Hours(absences[0].Kind, absences)})
	}
	return counts, err
}

// LeavePolicy returns the company's allowances.
func (db *DB) LeavePolicy(ctx context.Context, home, company string) (leave.Policy, error) {
	p := leave.DefaultPolicy()
	_, err := db.Document(ctx, home, company, change.AllowancesDocument, board.Look{Fresh: true}, &p)
	return p, err
}
