package store

import (
	"maps"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// TestRetentionRemovesWhatItCounts lets a year pass. What a dry run counts goes, and the colleague's latest days stay.
func TestRetentionRemovesWhatItCounts(t *testing.T) {
	longtest.Keep(t, "it is the main path of retention")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		l := s.leaver()
		today := attendance.DateOf(time.Now().UTC())
		s.record(l.company, "ben", punch.In, time.Now().Add(-time.Hour))
		s.rebuild(l.company, today-1, today)
		if r, err := s.ApplyRetention(s.ctx, anOperator, l.company, today+400, false); err != nil || r.Months != 0 || len(r.Removed) != 0 {
			t.Fatalf("a company without a retention lost %+v, %v", r, err)
		}
		if err := s.SetRetention(s.ctx, anOperator, l.company, 13); err != nil {
			t.Fatal(err)
		}
		open := payperiod.Period{Name: "p0", From: l.date - 10, To: l.date - 1, ChangedBy: "boss"}
		if _, err := s.SetPeriod(s.ctx, foldHome, l.company, open); err != nil {
			t.Fatal(err)
		}
		if r, err := s.ApplyRetention(s.ctx, anOperator, l.company, today+400, false); err != nil || r.KeptFrom != open.From || r.Removed["days"] != 0 {
			t.Errorf("an open period lost %+v, %v", r, err)
		}
		open.Closed = true
		if _, err := s.SetPeriod(s.ctx, foldHome, l.company, open); err != nil {
			t.Fatal(err)
		}
		// All rows were recorded now, but the dates of the leaver are weeks ago.
		s.exec(`UPDATE punches SET recorded_at = punched_at WHERE company_id = $1`, l.company)
		s.exec(`UPDATE changes SET changed_at = changed_at - interval '100 days' WHERE company_id = $1 AND seq < 5`, l.company)
		later := attendance.DateOf(today.Time().AddDate(0, 13, -5))
		plan, err := s.ApplyRetention(s.ctx, anOperator, l.company, later, true)
		if err != nil || plan.Removed["punches"] != 6 || plan.Removed["changes"] != 4 || plan.Removed["employees"] != 1 {
			t.Fatalf("a dry run counts %+v, %v", plan, err)
		}
		if n := s.count(`SELECT count(*) FROM punches WHERE company_id = $1`, l.company); n != 7 {
			t.Fatalf("a dry run left %d punches, want 7", n)
		}
		done, err := s.ApplyRetention(s.ctx, anOperator, l.company, later, false)
		if err != nil || done.KeptFrom != plan.KeptFrom || done.Removed["punches"] != 6 || done.Removed["days"] != plan.Removed["days"] {
			t.Fatalf("removed %+v, %v; the dry run counted %+v", done, err, plan)
		}
		again, err := s.ApplyRetention(s.ctx, anOperator, l.company, later, false)
		maps.DeleteFunc(again.Removed, func(_ string, n int) bool { return n == 0 })
		if err != nil || len(again.Removed) != 0 {
			t.Errorf("a second run removed %+v, %v", again, err)
		}
		// A device sends an old punch. Its day does not come back, but a terminal that is in 1970 is seen, and not removed.
		s.record(l.company, "ben", punch.In, l.at("09:00"))
		terminal := s.item(l.company, string(foldHome), "ben")
		terminal.Punch.At, terminal.Punch.NeedsReview = time.Unix(8*3600, 0), true
		terminal.Punch.ID = punch.IDAt(terminal.Punch.At)
		if out := s.Writer(string(foldHome)).Write(s.ctx, []punch.Item{terminal}); out[0].Err != nil {
			t.Fatal(out[0].Err)
		}
		for _, first := range []attendance.Date{l.date - 1, attendance.MinDate} {
			if p := s.rebuild(l.company, first, min(first+30, done.KeptFrom-1)); p.Adjustments != 0 || (p.Days == 1) != (first == attendance.MinDate) {
				t.Errorf("a rebuild after the retention from %s on wrote %+v", first, p)
			}
		}
		if r, err := s.ApplyRetention(s.ctx, anOperator, l.company, later, false); err != nil || r.Removed["punches"]+r.Removed["days"] != 0 {
			t.Errorf("the retention removed %+v of yesterday, %v", r, err)
		}
		if n := s.count(`SELECT count(*) FROM days WHERE company_id = $1 AND work_date >= $2`, l.company, done.KeptFrom.Time()); n == 0 {
			t.Error("the latest days have gone as well")
		}
		// A consumer that begins anew gets all that is left.
		list, err := s.Changes(s.ctx, string(foldHome), l.company, 0, 1000)
		next := s.count(`SELECT next_seq FROM timesheets WHERE company_id = $1`, l.company)
		if err != nil || len(list) == 0 || list[0].Kind != string(fold.ChangeRetention) || list[0].Seq != 4 || list[len(list)-1].Seq != int64(next-1) {
			t.Errorf("the changes from 0 on are %+v, %v; want 4 to %d", list, err, next-1)
		}
	})
}

func TestEmptyDaysAfterADepartureKeepNobody(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		s.rosterOf(company).imports("employees", "employee;name\nlea;Lea\nben;Ben\n", 2, 0, 0, 0)
		s.record(company, "ben", punch.In, at("08:00"))
		s.rebuild(company, date, date+2)
		s.exec(`UPDATE employees SET active_to = $2 WHERE company_id = $1`, company, (date - 800).Time())
		s.rebuild(company, date, date+2)
		if err := s.SetRetention(s.ctx, anOperator, company, 13); err != nil {
			t.Fatal(err)
		}
		for _, dry := range []bool{true, false} {
			if r, err := s.ApplyRetention(s.ctx, anOperator, company, date+3, dry); err != nil || r.Removed["employees"] != 1 || r.Removed["days"] != 3 {
				t.Errorf("dry %t: removed %v (%v), want lea and her three days; ben has punched", dry, r.Removed, err)
			}
		}
	})
}
