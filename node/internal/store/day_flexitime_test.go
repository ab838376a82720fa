package store

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

func TestABalanceSurvivesClosingAndRetention(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.office().change.Company // nine hours every day
		date, at := workday()
		must := func(_ any, err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		open := func(from attendance.Date) string {
			s.exec(`UPDATE employees SET flexitime_from = $2, flexitime_seconds = 360000, changed_at = now() WHERE company_id = $1`, company, from.Time())
			mark, err := s.ExportMark(s.ctx, string(foldHome), feed.ExportQuery{Company: company, What: "totals"})
			must(mark, err)
			return mark
		}
		read := func(d attendance.Date) ledger.FlexitimeBalance {
			must(nil, fold.Settlement{Home: foldHome, Company: company, From: d, To: d, Balances: true}.Run(s.ctx, Present{s.DB}))
			list, err := s.FlexitimeBalances(s.ctx, string(foldHome), ledger.FlexitimeQuery{Company: company, Date: d, Limit: 9})
			must(list, err)
			return list[0]
		}
		want := func(when string, d attendance.Date, hours int64) {
			t.Helper()
			if b := read(d); b.Seconds == nil {
				t.Errorf("%s: no balance in %+v", when, b)
			} else if *b.Seconds != hours*3600 || b.Uncounted != 0 {
				t.Errorf("%s: %d s in %+v, want %d h", when, *b.Seconds, b, hours)
			}
		}
		if before := open(date); open(date-2) == before {
			t.Error("an export keeps its ETag after the opening balance has changed")
		}
		want("dates without rows", date, 100-3*9)
		must(s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date - 2, To: date, Closed: true}))
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		want("after late punches", date+2, 100-5*9+8)
		want("the closed period", date, 100-3*9)
		if b := read(date + 60); b.Uncounted == 0 {
			t.Errorf("today counts before it is over: %+v", b)
		}

		open(date - 4) // two more dates, which the retention must fold before it removes them
		must(nil, s.SetRetention(s.ctx, anOperator, company, 24))
		for range 2 {
			must(s.ApplyRetention(s.ctx, anOperator, company, date+735, false))
			want("after retention", date+9, 100-14*9+8)
		}
		open(date - 4)
		must(s.ApplyRetention(s.ctx, anOperator, company, date+736, false))
		if b := read(date + 9); b.Seconds != nil {
			t.Errorf("an opening date among removed days gives %d s, want no balance", *b.Seconds)
		}
	})
}
