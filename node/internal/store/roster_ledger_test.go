package store

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

func TestLedgersSurviveRetention(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company, home := s.office().change.Company, string(foldHome) // nine hours every day
		date, at := workday()
		year := date.Time().Year()
		must := func(_ any, err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		s.exec(`INSERT INTO company_documents VALUES ('us-east', $1, 'leave_allowances', $2)`, company,
			fmt.Sprintf(`{"allowances":[{"kind":"leave"}],"rules":[{"kind":"leave","from_year":%d,"days":20,"carry_over":{}}]}`, year))
		s.exec(`INSERT INTO employee_documents VALUES ('us-east', $1, 'anna', 'entry:1', $2), ('us-east', $1, 'anna', 'entry:2', $3)`, company,
			fmt.Sprintf(`{"type":"payout","date":"%s","kind":"leave","days":15}`, date), fmt.Sprintf(`{"type":"payout","date":"%s","hours":2}`, date+1))
		s.exec(`UPDATE employees SET flexitime_from = $2, flexitime_seconds = 0 WHERE company_id = $1`, company, (date + 1).Time())
		must(s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date, To: date, Closed: true}))
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		want := func(when string) {
			t.Helper()
			must(nil, fold.Settlement{Home: foldHome, Company: company, From: date + 4, To: date + 4, Balances: true}.Run(s.ctx, Present{s.DB}))
			list, err := s.FlexitimeBalances(s.ctx, home, ledger.FlexitimeQuery{Company: company, Date: date + 4, Limit: 1})
			must(list, err)
			next := board.Span{Company: company, Employee: "anna", From: leave.NewYear(year + 1), To: leave.NewYear(year+2) - 1}
			a, err := s.DB.LeaveLedger(s.ctx, home, next, next.To)
			must(a, err)
			hours, days := *list[0].Seconds/3600, *a.Balances()[0].Remaining
			if hours != 8-2-5*9 || (days != 25 && a.Closing.Year <= year) {
				t.Errorf("%s: %d h of flexitime and %v days of leave, want -39 and 25", when, hours, days)
			}
		}
		want("at first")
		must(nil, s.SetRetention(s.ctx, anOperator, company, 48))
		for _, keptFrom := range []attendance.Date{date + 1, date + 3} {
			today := attendance.DateOf(keptFrom.Time().AddDate(4, 0, 0))
			must(nil, s.carryBalances(s.ctx, company, today))
			want("after an interrupted retention")
			const subtotals = `SELECT count(*) FROM employee_documents AS t WHERE company_id = $1 AND (` + isSubtotal + ` OR ` + isPayList + `)`
			cached := s.count(subtotals, company)
			r, err := s.ApplyRetention(s.ctx, anOperator, company, today, false)
			must(r, err)
			if expired := cached - s.count(subtotals, company); r.Removed["employee_documents"] != 1+expired {
				t.Errorf("removed %v, want one entry and %d subtotals or lists", r.Removed, expired)
			}
			want("after retention")
		}
	})
}

func TestRetentionClosesALeaveYearFromApril(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.office().change.Company
		s.exec(`INSERT INTO company_documents VALUES ('us-east', $1, 'leave_allowances', $2)`, company,
			`{"allowances":[{"kind":"leave"}],"year_starts":4,"rules":[{"kind":"leave","from_year":2020,"days":20,"carry_over":{}}]}`)
		s.exec(`INSERT INTO employee_documents VALUES ('us-east', $1, 'anna', 'entry:1', $2)`, company,
			`{"type":"opening","date":"2021-03-31","kind":"leave","days":7}`)
		if err := s.closeLeave(s.ctx, string(foldHome), company, leave.NewYear(2021)+31); err != nil {
			t.Fatal(err)
		}
		span := board.Span{Company: company, Employee: "anna", To: leave.NewYear(2022)}
		a, err := s.DB.LeaveLedger(s.ctx, string(foldHome), span, span.To)
		if err != nil {
			t.Fatal(err)
		}
		if days := *a.Balances()[0].Remaining; a.Closing.Year != 2020 || days != 27 {
			t.Errorf("closed %d, and the next year has %v days, want 2020 and 27", a.Closing.Year, days)
		}
	})
}
