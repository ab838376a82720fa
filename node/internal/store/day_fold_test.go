package store

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const foldHome = region.Name("us-east")

// record commits a punch at a time and returns it as the batcher reports it.
func (s *testStore) record(company, employee string, kind punch.Kind, at time.Time) (punch.Item, punch.Outcome) {
	s.tb.Helper()
	item := s.item(company, string(foldHome), employee)
	item.Punch.Kind, item.Punch.At = kind, at
	if time.Since(at).Abs() > 20*time.Hour { // an id lies within a day of its time
		item.Punch.ID = punch.IDAt(at)
	}
	outcomes := s.Writer(string(foldHome)).Write(s.ctx, []punch.Item{item})
	if outcomes[0].Err != nil {
		s.tb.Fatal(outcomes[0].Err)
	}
	return item, outcomes[0]
}

// rebuild folds all employees of a company for the dates, and returns how many days it wrote.
func (s *testStore) rebuild(company string, from, to attendance.Date) fold.Progress {
	s.tb.Helper()
	p, err := fold.Rebuild{
		Home: foldHome, Company: company, From: from, To: to, Chunk: 10, Clock: time.Now,
	}.Run(s.ctx, Present{s.DB})
	if err != nil {
		s.tb.Fatal(err)
	}
	return p
}

// storedDay reads a day with its number of changes.
func (s *testStore) storedDay(company, employee string, date attendance.Date) (day attendance.Day, revision int) {
	s.tb.Helper()
	var document string
	err := s.admin.QueryRow(s.ctx, `SELECT document, revision FROM days WHERE company_id = $1 AND employee_id = $2 AND work_date = $3`,
		company, employee, date.Time()).Scan(plain{&document}, &revision)
	if err != nil {
		s.tb.Fatalf("day of %s on %s: %v", employee, date, err)
	}
	if err := json.Unmarshal([]byte(document), &day); err != nil {
		s.tb.Fatal(err)
	}
	return day, revision
}

// checkChanges checks that the numbers of a company's changes have no gap, and returns the last one.
func (s *testStore) checkChanges(company string) int {
	s.tb.Helper()
	n := s.count(`SELECT count(*) FROM changes WHERE company_id = $1`, company)
	last := s.count(`SELECT coalesce(max(seq), 0) FROM changes WHERE company_id = $1`, company)
	next := s.count(`SELECT next_seq FROM timesheets WHERE company_id = $1`, company)
	if n != last || next != last+1 {
		s.tb.Fatalf("%d changes up to number %d, next is %d: want no gap", n, last, next)
	}
	return n
}

// workday is a Monday some weeks ago: no time of it can still change anything.
func workday() (date attendance.Date, at func(string) time.Time) {
	date = attendance.DateOf(time.Now().UTC()) - 40
	for date.Weekday() != time.Monday {
		date--
	}
	return date, func(clock string) time.Time {
		t, err := time.Parse(time.DateTime, date.String()+" "+clock+":00")
		if err != nil {
			panic(err)
		}
		return t
	}
}

func TestPunchesBecomeDays(t *testing.T) {
	longtest.Keep(t, "it is the main path of folding")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		if p := s.rebuild(company, date-1, date+1); p.Days != 1 || p.Employees != 1 {
			t.Fatalf("rebuilt %+v, want one day of one employee", p)
		}
		day, revision := s.storedDay(company, "anna", date)
		if day.Totals.Worked != 8*3600 || day.Status != attendance.Present || revision != 1 {
			t.Fatalf("the day is %+v with revision %d, want 8 hours", day, revision)
		}
		if p := s.rebuild(company, date-1, date+1); p.Days != 0 {
			t.Fatalf("%d days were written again although nothing has changed", p.Days)
		}
		s.record(company, "anna", punch.In, at("17:00"))
		s.record(company, "anna", punch.Out, at("18:00"))
		s.rebuild(company, date, date)
		if day, revision = s.storedDay(company, "anna", date); day.Totals.Worked != 9*3600 || revision != 2 {
			t.Fatalf("worked %d s with revision %d, want 9 hours and 2", day.Totals.Worked, revision)
		}
		if n := s.checkChanges(company); n != 2 {
			t.Errorf("%d changes, want 2", n)
		}
		history, _, err := s.DayHistory(s.ctx, foldHome, company, "anna", date, 0)
		if err != nil || len(history) != 2 || history[0].Seq != 1 || history[1].Kind != fold.ChangeDay {
			t.Errorf("history %+v, %v; want two versions of the day", history, err)
		}
	})
}

func TestCorrectionsFoldTheirDates(t *testing.T) {
	longtest.Keep(t, "it is the main path of corrections")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		in, _ := s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		s.rebuild(company, date, date)
		c := attendance.Correction{
			ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, WorkDate: date, Target: attendance.ID(in.Punch.ID), At: at("07:00"),
			Decision: attendance.Requested, Reason: "the gate was closed", Author: "anna",
		}
		entry, replayed, err := s.AddCorrection(s.ctx, foldHome, company, "anna", c)
		if err != nil || replayed || entry.MadeAt.IsZero() {
			t.Fatalf("added %+v, replayed %t: %v", entry, replayed, err)
		}
		if _, replayed, err = s.AddCorrection(s.ctx, foldHome, company, "anna", c); err != nil || !replayed {
			t.Errorf("the same request again: replayed %t, %v; want a replay", replayed, err)
		}
		other := c
		other.At = at("06:00")
		if _, _, err = s.AddCorrection(s.ctx, foldHome, company, "anna", other); punch.CodeOf(err) != punch.Conflict {
			t.Errorf("another correction with the id: %v, want conflict", err)
		}
		if n := s.count(`SELECT count(*) FROM pending WHERE company_id = $1`, company); n != 0 {
			t.Errorf("%d rows pending for a request, want none", n)
		}
		waiting, err := s.Corrections(s.ctx, foldHome, company, correction.Query{From: date, To: date, Waiting: true, Limit: 10})
		if err != nil || len(waiting) != 1 {
			t.Fatalf("waiting %+v, %v; want the request", waiting, err)
		}
		d := correction.Decision{Correction: c.ID, Decision: attendance.Accepted, Reason: "true", Author: "meg"}
		if entry, _, err = s.DecideCorrection(s.ctx, foldHome, company, d); err != nil || entry.Decision != attendance.Accepted {
			t.Fatalf("decided %+v, %v", entry, err)
		}
		if _, replayed, err = s.DecideCorrection(s.ctx, foldHome, company, d); err != nil || !replayed {
			t.Errorf("the same decision again: replayed %t, %v; want a replay", replayed, err)
		}
		d.Decision = attendance.Refused
		if _, _, err = s.DecideCorrection(s.ctx, foldHome, company, d); punch.CodeOf(err) != punch.Conflict {
			t.Errorf("another decision: %v, want conflict", err)
		}
		pending, err := s.Pending(s.ctx, foldHome, []string{company}, 10)
		if err != nil || len(pending) != 1 || pending[0].From > date || pending[0].To < date {
			t.Fatalf("pending %+v, %v; want the date of the correction", pending, err)
		}
		s.rebuild(company, date, date)
		if err := s.Done(s.ctx, foldHome, pending[:1]); err != nil {
			t.Fatal(err)
		}
		if day, _ := s.storedDay(company, "anna", date); day.Totals.Worked != 9*3600 {
			t.Errorf("worked %d s after the correction, want 9 hours", day.Totals.Worked)
		}
		if n := s.checkChanges(company); n != 4 { // day, request, decision, day
			t.Errorf("%d changes, want 4", n)
		}
		if n := s.count(`SELECT count(*) FROM pending WHERE company_id = $1`, company); n != 0 {
			t.Errorf("%d rows pending after the fold, want none", n)
		}
	})
}

func TestALatePunchAfterTheClosingIsAnAdjustment(t *testing.T) {
	longtest.Keep(t, "it is the main path of closing a period")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		s.record(company, "anna", punch.Out, at("16:00"))
		s.rebuild(company, date, date)
		closed := payperiod.Period{Name: "w1", From: date, To: date + 6, Closed: true, ChangedBy: "pat"}
		if _, err := s.SetPeriod(s.ctx, foldHome, company, closed); err != nil {
			t.Fatal(err)
		}
		if _, err := s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "w2", From: date + 7, To: date + 13, ChangedBy: "pat"}); err != nil {
			t.Fatal(err)
		}
		overlap := payperiod.Period{Name: "x", From: date + 6, To: date + 8, ChangedBy: "pat"}
		if _, err := s.SetPeriod(s.ctx, foldHome, company, overlap); punch.CodeOf(err) != punch.Conflict {
			t.Errorf("a period that shares a date: %v, want conflict", err)
		}
		for _, span := range [][2]string{{"17:00", "18:00"}, {"19:00", "19:30"}} { // the second difference comes on top of the first
			s.record(company, "anna", punch.In, at(span[0]))
			s.record(company, "anna", punch.Out, at(span[1]))
			if p := s.rebuild(company, date, date); p.Adjustments != 1 || p.Days != 0 {
				t.Fatalf("rebuilt %+v, want one adjustment and no day", p)
			}
		}
		if p := s.rebuild(company, date, date); p.Adjustments != 0 {
			t.Errorf("%d adjustments although nothing has changed", p.Adjustments)
		}
		if day, revision := s.storedDay(company, "anna", date); day.Totals.Worked != 8*3600 || revision != 1 {
			t.Errorf("the closed day has %d s and revision %d, want it unchanged", day.Totals.Worked, revision)
		}
		list, err := s.adjustments(foldHome, company, date+7, date+13)
		if err != nil || len(list) != 2 || list[0].Totals.Worked != 3600 || list[1].Totals.Worked != 1800 || list[0].Period != "w2" {
			t.Fatalf("adjustments %+v, %v; want an hour and half an hour in w2", list, err)
		}
		closed.Closed = false
		if _, err := s.SetPeriod(s.ctx, foldHome, company, closed); punch.CodeOf(err) != punch.Conflict {
			t.Errorf("opening a period with adjustments: %v, want conflict", err)
		}
		s.checkChanges(company)
	})
}

func TestTwoNodesFoldOneDayAtOnce(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		const people = 12
		for i := range people {
			s.record(company, fmt.Sprint(i), punch.In, at("08:00"))
			s.record(company, fmt.Sprint(i), punch.Out, at("16:00"))
		}
		var wg sync.WaitGroup
		days := make([]int, 4)
		for n := range days {
			wg.Go(func() { days[n] = s.rebuild(company, date, date).Days })
		}
		wg.Wait()
		if sum := days[0] + days[1] + days[2] + days[3]; sum != people {
			t.Errorf("four folds wrote %v days, want %d in all: each day once", days, people)
		}
		if n := s.checkChanges(company); n != people {
			t.Errorf("%d changes, want %d", n, people)
		}
	})
}

func TestFoldsStopWhileTheCompanyMoves(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		m, err := s.Flip(s.ctx, anOperator, company, "eu-west")
		if err != nil {
			t.Fatal(err)
		}
		for _, home := range []region.Name{foldHome, "eu-west"} {
			_, err := fold.Rebuild{Home: home, Company: company, From: date, To: date, Chunk: 10, Clock: time.Now}.Run(s.ctx, Present{s.DB})
			if !errors.Is(err, fold.ErrMoving) && err != nil {
				t.Errorf("fold in %s during the move: %v", home, err)
			}
		}
		if n := s.count(`SELECT count(*) FROM days WHERE company_id = $1`, company); n != 0 {
			t.Errorf("%d days were written during the move", n)
		}
		c := attendance.Correction{
			ID: attendance.ID(punch.NewID()), Op: attendance.OpNote, WorkDate: date, Decision: attendance.Accepted, Reason: "x", Author: "meg",
		}
		if _, _, err := s.AddCorrection(s.ctx, "eu-west", company, "anna", c); punch.CodeOf(err) != punch.Unavailable {
			t.Errorf("a correction during the move: %v, want unavailable", err)
		}
		if _, _, err := s.AddCorrection(s.ctx, foldHome, company, "anna", c); punch.CodeOf(err) != punch.NotHome {
			t.Errorf("a correction at the old home: %v, want not home", err)
		}
		if _, err := s.Flip(s.ctx, anOperator, company, m.From); err != nil { // back: its rows have never left
			t.Fatal(err)
		}
		s.awaitPolls()
		if list, err := s.Companies(s.ctx, foldHome, "", 10_000); err != nil || len(list) == 0 {
			t.Errorf("companies %v, %v", list, err)
		}
	})
}

// TestACrashBetweenCommitAndFold runs a folder without the punch in its queue, as after kill -9. Its sweep of old dates
// also folds a day that another release has folded.
func TestACrashBetweenCommitAndFold(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.company(string(foldHome))
		now := time.Now()
		s.record(company, "anna", punch.In, now)
		old := attendance.DateOf(now.UTC()) - 10 // further back than the first sweep of present dates
		s.record(company, "anna", punch.In, old.Time().Add(8*time.Hour))
		s.rebuild(company, old, old)
		s.unpack(company)
		s.exec(`UPDATE days SET fold_version = 0 WHERE company_id = $1`, company)
		// Follower reads are some seconds old, so the sweep may see the punch in its second pass.
		f := s.folder(company)
		defer f.Close(context.Background()) //nolint:errcheck // it returns no error
		days := `SELECT count(*) FROM days WHERE company_id = $1 AND punches = `
		await(t, "the sweep has folded the punch", func() bool { return s.count(days+`1`, company) == 1 })
		item, outcome := s.record(company, "anna", punch.Out, now.Add(time.Minute))
		f.Written([]punch.Item{item}, []punch.Outcome{outcome})
		await(t, "the queue has folded the punch", func() bool { return s.count(days+`2`, company) == 1 })
		await(t, "the day of the older release is folded again", func() bool {
			sweeps, _ := s.DB.Sweeps(s.ctx, foldHome, []string{company})
			position := sweeps[company].Refold
			return position.Finished() && position.Dates.Has(old)
		})
		if _, revision := s.storedDay(company, "anna", old); revision != 1 {
			t.Errorf("the day has revision %d although its result is the same", revision)
		}
		s.checkChanges(company)
	})
}

// folder starts a folder of some companies that sweeps often.
func (s *testStore) folder(companies ...string) *fold.Folder {
	s.tb.Helper()
	s.awaitPolls() // the sweep is told of these companies at once, whereas a node lists them as old as their other rows
	member := region.Member{Node: "n", Region: foldHome, State: region.Ready}
	cfg := fold.DefaultConfig("n", foldHome)
	cfg.RecentEvery, cfg.OldEvery, cfg.PollEvery, cfg.Share = 200*time.Millisecond, time.Second, 100*time.Millisecond, 1
	f, err := fold.New(cfg, fold.Deps{
		Store: onlyCompany{s.DB, companies}, Present: Present{s.DB},
		View:     func() *region.View { return region.NewView("n", []region.Member{member}) },
		Homes:    func() []region.Name { return []region.Name{foldHome} },
		Deployed: func() upgrade.Version { return upgrade.Previous }, // so that closed periods wait
		Level:    func() uint8 { return 0 }, Busy: func(region.Name) float64 { return 0 },
		Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(), Clock: time.Now,
	})
	if err != nil {
		s.tb.Fatal(err)
	}
	f.Start()
	return f
}

// TestMissedPunches asks for punches without a fold: of an employee, of a badge with a holder, and of a badge without one.
func TestMissedPunches(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company(string(foldHome)))
		company, now := r.change.Company, time.Now()
		today := attendance.DateOf(now.UTC())
		r.imports("badges", "badge,employee\ncard,anna\n", 1, 0, 0, 0)
		missed := func(ids ...string) {
			t.Helper()
			list, err := s.Missed(s.ctx, foldHome, []string{"another", company},
				fold.Recorded{From: today - 1, To: today + 1, After: now.Add(-time.Minute), Until: now.Add(time.Hour)}, 10)
			got := make([]string, len(list))
			for i := range list {
				got[i] = list[i].Employee
			}
			slices.Sort(got)
			if err != nil || !slices.Equal(got, ids) {
				t.Errorf("missed are %v, %v, want %v", got, err, ids)
			}
		}
		missed()
		for _, id := range []string{"ben", "card", "unknown"} {
			s.record(company, id, punch.In, now)
		}
		missed("ben", "card", "unknown")
		s.rebuild(company, today-1, today+1)
		missed()
		s.record(company, "card", punch.Out, now.Add(time.Minute))
		missed("card")
	})
}

// onlyCompany keeps the sweep away from the companies of other tests.
type onlyCompany struct {
	*DB
	companies []string
}

func (o onlyCompany) CompanyStates(ctx context.Context, home region.Name) ([]string, map[string]state.Set, error) {
	_, states, err := o.DB.CompanyStates(ctx, home)
	return o.companies, states, err
}
