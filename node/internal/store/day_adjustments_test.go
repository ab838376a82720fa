package store

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func TestAnAdjustmentExistsOnlyWhereATotalDiffers(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		r := s.office()
		company := r.change.Company
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		r.imports("absences", fmt.Sprintf("employee,date,kind,id\nanna,%s,leave,1\nanna,%s,leave,2\n", date+1, date+2), 2, 0, 0, 0)
		s.rebuild(company, date, date+2)
		// One day of leave is as fold version 1 stored it, and the last date was closed without a row.
		s.unpack(company)
		s.exec(`UPDATE days SET fold_version = 1, document = regexp_replace(regexp_replace(document,
			'"absence_totals":\[[^]]*\],', ''), '"fold_version":\d+', '"fold_version":1') WHERE company_id = $1 AND work_date = $2`,
			company, (date + 1).Time())
		if _, err := s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date, To: date + 3, Closed: true}); err != nil {
			t.Fatal(err)
		}

		settings := attendance.DefaultSettings("")
		closed, _ := s.storedDay(company, "anna", date)
		settings.Zone, settings.Calendar, r.change.Rebuild = closed.Zone, "berlin", true
		if _, err := r.db.SaveSettings(s.ctx, r.change, []attendance.Settings{settings}); err != nil {
			t.Fatal(err)
		}
		if p := s.rebuild(company, date, date+2); p.Adjustments != 0 {
			t.Errorf("an upgrade and a calendar without holidays made %d adjustments", p.Adjustments)
		}
		if n := s.count(`SELECT count(*) FROM days WHERE company_id = $1 AND rules = $2`, company, closed.Inputs.Rules); n != 0 {
			t.Error("the row keeps the digest of the old rules, so every sweep would fold it again")
		}

		r.imports("absences", fmt.Sprintf("employee,date,kind,id\nanna,%s,sick,1\nanna,%s,sick,2\nanna,%s,sick,3\n", date+1, date+2, date+3), 1, 2, 0, 0)
		s.rebuild(company, date, date+3)
		list, err := s.adjustments(foldHome, company, date+4, date+4)
		var got []attendance.AbsenceTotal
		for i := range list {
			got = attendance.AddAbsences(got, list[i].AbsenceTotals)
		}
		want := []attendance.AbsenceTotal{{Kind: "leave", Seconds: -2 * 9 * 3600, Days: -2}, {Kind: "sick", Seconds: 3 * 9 * 3600, Days: 3}}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("late sick notes adjust by %+v, want %+v: %v", got, want, err)
		}
	})
}

func TestAnOldAbsenceOfANewEmployeeAdjustsAClosedPeriod(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		r := s.rosterOf(s.company(string(foldHome)))
		company, date := r.change.Company, attendance.DateOf(time.Now().UTC())-80
		if _, err := s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date - 3, To: date + 3, Closed: true}); err != nil {
			t.Fatal(err)
		}
		r.imports("employees", "employee,name\nben,Ben\n", 1, 0, 0, 0)
		r.imports("absences", fmt.Sprintf("employee,date,kind\nben,%s,sick\n", date), 1, 0, 0, 0)
		defer s.folder(company).Close(s.ctx) //nolint:errcheck // it returns no error
		await(t, "the roster is folded", func() bool { return s.count(`SELECT count(*) FROM pending WHERE company_id = $1`, company) == 0 })
		if n := s.count(`SELECT count(*) FROM adjustments WHERE company_id = $1`, company); n != 1 {
			t.Errorf("%d adjustments, want one for the sick day", n)
		}
	})
}

// adjustments returns those that are booked between two dates.
func (s *testStore) adjustments(home region.Name, company string, from, to attendance.Date) ([]payroll.ExplainedAdjustment, error) {
	span := board.Span{
		From: from, To: to,
		Company: company,
		Limit:   100,
	}
	return s.PayRunChanges(s.ctx, string(home), span, 0)
}
