package store

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// decisions is all that people have decided about a company, as the reads return it.
type decisions struct {
	corrections, waiting, ofTeam []correction.Entry
	history                      []fold.Change
	periods                      []payperiod.Period
	adjustments                  []payroll.ExplainedAdjustment
}

// readDecisions returns the error of each read by its name.
func (s *testStore) readDecisions(home region.Name, company string, date attendance.Date) (d decisions, errs map[string]error) {
	errs = make(map[string]error)
	q := correction.Query{From: date, To: date, Limit: 10}
	d.corrections, errs["corrections"] = s.Corrections(s.ctx, home, company, q)
	q.Waiting = true
	d.waiting, errs["waiting"] = s.Corrections(s.ctx, home, company, q)
	q.Waiting, q.Among.Teams = false, []string{"paint"}
	d.ofTeam, errs["of a team"] = s.Corrections(s.ctx, home, company, q)
	d.history, _, errs["history"] = s.DayHistory(s.ctx, home, company, "anna", date, 0)
	d.periods, errs["periods"] = s.Periods(s.ctx, home, company)
	d.adjustments, errs["adjustments"] = s.adjustments(home, company, date, date+10)
	return d, errs
}

// TestDecisionsAreReadWhileTheCompanyMoves carries one row at a time, so that a correction and its decision are in
// different regions for a while. Every read finds all rows at each moment, and a stale route is NotHome instead of empty.
func TestDecisionsAreReadWhileTheCompanyMoves(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		cfg := testConfig(s.server.URL(string(foldHome)))
		cfg.MoveConnections = 1
		s.DB = s.mustOpenWith(cfg, testDeps())
		company := s.company(string(foldHome))
		date, _ := workday()
		s.employee(company, string(foldHome), "anna", "Anna", "paint")
		s.employee(company, string(foldHome), "ben", "Ben", "body")
		var ids []attendance.ID
		for _, employee := range []string{"ben", "anna", "anna"} {
			c := attendance.Correction{
				ID: attendance.ID(punch.NewID()), Op: attendance.OpNote, WorkDate: date, Decision: attendance.Requested, Reason: "why", Author: employee,
			}
			if _, _, err := s.AddCorrection(s.ctx, foldHome, company, employee, c); err != nil {
				t.Fatal(err)
			}
			ids = append(ids, c.ID)
		}
		decision := correction.Decision{Correction: ids[1], Decision: attendance.Accepted, Author: "meg"}
		if _, _, err := s.DecideCorrection(s.ctx, foldHome, company, decision); err != nil {
			t.Fatal(err)
		}
		if _, err := s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p1", From: date, To: date + 6, ChangedBy: "pat"}); err != nil {
			t.Fatal(err)
		}
		s.exec(`INSERT INTO adjustments (crdb_region, company_id, period, employee_id, work_date, seq, document, made_at)
			VALUES ($1::text::crdb_internal_region, $2, 'p1', 'anna', $3, 1, $4, now())`,
			string(foldHome), company, (date - 1).Time(), fmt.Sprintf(`{"employee":"anna","work_date":"%s","booked_on":"%s"}`, date-1, date))
		want, errs := s.readDecisions(foldHome, company, date)
		decided := func(e correction.Entry) bool { return e.ID == ids[1] && e.Decided != nil }
		if len(want.corrections) != 3 || len(want.waiting) != 2 || len(want.ofTeam) != 2 || !slices.ContainsFunc(want.corrections, decided) ||
			len(want.history) != 3 || len(want.periods) != 1 || len(want.adjustments) != 1 {
			t.Fatalf("before the move: %+v, %v", want, errs)
		}
		s.moveReading(t, company, ids, date, want)
	})
}

func (s *testStore) moveReading(t *testing.T, company string, ids []attendance.ID, date attendance.Date, want decisions) {
	t.Helper()
	m, err := s.Flip(s.ctx, anOperator, company, "eu-west")
	if err != nil {
		t.Fatal(err)
	}
	for carried := 0; ; carried++ {
		got, errs := s.readDecisions("eu-west", company, date)
		for name, err := range errs {
			if err != nil {
				t.Errorf("%s after %d rows: %v", name, carried, err)
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("after %d rows were carried:\n%+v\nwant\n%+v", carried, got, want)
		}
		if carried == 0 {
			_, errs := s.readDecisions(foldHome, company, date)
			for name, err := range errs {
				if punch.CodeOf(err) != punch.NotHome {
					t.Errorf("%s at the old home: %v, want NotHome", name, err)
				}
			}
			waiting := correction.Decision{Correction: ids[2], Decision: attendance.Accepted, Author: "meg"}
			if _, _, err := s.DecideCorrection(s.ctx, "eu-west", company, waiting); punch.CodeOf(err) != punch.Unavailable {
				t.Errorf("a decision during the move: %v, want Unavailable", err)
			}
		}
		n, err := s.CarryAttendance(s.ctx, m, 1)
		if err != nil {
			t.Fatal(err)
		}
		if n == 0 {
			break
		}
	}
	if done, err := s.Finish(s.ctx, m); !done || err != nil {
		t.Fatalf("the move is finished: %t, %v", done, err)
	}
	if got, errs := s.readDecisions("eu-west", company, date); !reflect.DeepEqual(got, want) {
		t.Errorf("after the move: %+v, %v", got, errs)
	}
}
