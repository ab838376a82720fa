package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// employee puts an employee into the roster.
func (s *testStore) employee(company, home, employee, name, team string) {
	s.tb.Helper()
	s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, team, changed_at)
		VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, now())`, home, company, employee, name, team)
}

// day stores a day with a status.
func (s *testStore) day(company, home, employee string, date attendance.Date, status attendance.Status) {
	s.tb.Helper()
	text, err := json.Marshal(attendance.Day{
		Company: company, Employee: employee, Date: date, Zone: "Europe/Berlin", Status: status, Totals: attendance.Totals{Worked: 3600},
	})
	if err != nil {
		s.tb.Fatal(err)
	}
	s.exec(`INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version, zone_version, punches, digest,
			rules, folded_at, document)
		VALUES ($1::text::crdb_internal_region, $2, $3, $4, 2, 1, $5, 1, '', 0, '', '', now(), $6)`,
		home, company, date.Time(), employee, string(status), string(text))
}

// TestBoardOfADate reads a date of seven employees: five in the roster, of whom one has no day and one has left, and one
// who has punched and is not in the roster.
func TestBoardOfADate(t *testing.T) {
	longtest.Keep(t, "it is the main path of the board")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("eu-west")
		other := s.company("eu-west")
		date := attendance.DateOf(time.Date(2026, 11, 27, 0, 0, 0, 0, time.UTC))
		for i, status := range []attendance.Status{attendance.Present, attendance.Late, attendance.Present, ""} {
			id := fmt.Sprintf("e-%d", i)
			s.employee(company, "eu-west", id, fmt.Sprintf("Person %d", i), []string{"paint", "body"}[i%2])
			if status != "" {
				s.day(company, "eu-west", id, date, status)
			}
		}
		s.employee(company, "eu-west", "left", "Gone", "paint")
		s.exec(`UPDATE employees SET active_to = '2026-11-20' WHERE company_id = $1 AND employee_id = 'left'`, company)
		s.day(company, "eu-west", "stranger", date, attendance.Working)
		s.day(company, "eu-west", "e-0", date-1, attendance.Absent)
		s.employee(other, "eu-west", "e-0", "Other", "paint")

		look := board.Look{Fresh: true}
		{
			for name, tt := range map[string]struct {
				change func(*board.Query)
				want   []string
			}{
				"all":     {func(*board.Query) {}, []string{"e-0", "e-1", "e-2", "e-3", "stranger"}},
				"team":    {func(q *board.Query) { q.Among.Teams = []string{"paint"} }, []string{"e-0", "e-2"}},
				"status":  {func(q *board.Query) { q.Status = attendance.Present }, []string{"e-0", "e-2"}},
				"both":    {func(q *board.Query) { q.Status, q.Among.Teams = attendance.Present, []string{"body"} }, nil},
				"name":    {func(q *board.Query) { q.Search = "pERSON 1" }, []string{"e-1"}},
				"id":      {func(q *board.Query) { q.Search = "E-3" }, []string{"e-3"}},
				"unknown": {func(q *board.Query) { q.Unknown = true }, []string{"stranger"}},
				"any id":  {func(q *board.Query) { q.Search = "R" }, []string{"e-0", "e-1", "e-2", "e-3", "stranger"}},
				"at work": {func(q *board.Query) { q.Search, q.Status = "str", "working" }, []string{"stranger"}},
				"none":    {func(q *board.Query) { q.Search = "%" }, nil},
			} {
				for _, limit := range []int{1, 2, 100} {
					q := board.Query{Company: company, Date: date, Limit: limit}
					tt.change(&q)
					var ids []string
					for {
						page, age, err := s.Board(s.ctx, "eu-west", q, look)
						if err != nil {
							t.Fatalf("%s: %v", name, err)
						}
						if age != 0 {
							t.Errorf("%s: a fresh board is %s old", name, age)
						}
						for _, r := range page.Rows {
							ids = append(ids, r.Employee)
							known := r.Employee != "stranger"
							if r.Rostered != known || (r.Day == nil) != (r.Employee == "e-3") || (r.Day != nil && (r.Day.Employee != r.Employee || r.Revision != 2)) {
								t.Errorf("%s: the row of %s is %+v", name, r.Employee, r)
							}
						}
						if !page.More {
							break
						}
						q.After = ids[len(ids)-1]
					}
					if !slices.Equal(ids, tt.want) {
						t.Errorf("%s in pages of %d: %v, want %v", name, limit, ids, tt.want)
					}
				}
			}
			counts, _, err := s.Counts(s.ctx, "eu-west", board.Query{Company: company, Date: date}, look)
			if err != nil || counts.NotFolded != 1 || len(counts.ByStatus) != 3 || counts.ByStatus[attendance.Present] != 2 ||
				counts.ByStatus[attendance.Late] != 1 || counts.ByStatus[attendance.Working] != 1 {
				t.Errorf("the counts are %+v, %v", counts, err)
			}
			counts, _, err = s.Counts(s.ctx, "eu-west", board.Query{Company: company, Among: board.Selection{Teams: []string{"body"}}, Date: date}, look)
			if err != nil || counts.NotFolded != 1 || len(counts.ByStatus) != 1 || counts.ByStatus[attendance.Late] != 1 {
				t.Errorf("the counts of a team are %+v, %v", counts, err)
			}
		}
		if _, _, err := s.Board(s.ctx, "us-east", board.Query{Company: company, Date: date, Limit: 1}, board.Look{}); punch.CodeOf(err) != punch.NotHome {
			t.Errorf("the board at another region: %v, want NotHome", err)
		}
		page, age, err := s.Board(s.ctx, "eu-west", board.Query{Company: company, Date: date, Limit: 100}, board.Look{})
		if err != nil || age < 0 || age > time.Minute {
			t.Errorf("a board from followers: %d rows, %s old, %v", len(page.Rows), age, err)
		}
	})
}

// TestPeopleWithTheirDays reads a timesheet, also of a company that is moving: some rows are at the old home.
func TestPeopleWithTheirDays(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("eu-west")
		date := attendance.DateOf(time.Date(2026, 11, 27, 0, 0, 0, 0, time.UTC))
		for i, id := range []string{"a", "b", "c"} {
			s.employee(company, []string{"eu-west", "us-east"}[i%2], id, "Person "+id, "paint")
			s.day(company, "eu-west", id, date, attendance.Present)
			s.day(company, "us-east", id, date+1, attendance.Present)
		}
		s.day(company, "eu-west", "stranger", date, attendance.Present)
		s.exec(`INSERT INTO adjustments (crdb_region, company_id, period, employee_id, work_date, seq, document, made_at)
			VALUES ('eu-west', $1, 'p1', 'a', $2, 1, '{"x":1}', now())`, company, date.Time())
		s.exec(`UPDATE homes SET moving_from = 'us-east' WHERE company_id = $1`, company)
		span := board.Span{Company: company, From: date, To: date + 1, Limit: 2}
		look := board.Look{Fresh: true}
		{
			var got []string
			for {
				people, more, _, err := s.People(s.ctx, "eu-west", span, look)
				if err != nil {
					t.Fatal(err)
				}
				for _, p := range people {
					got = append(got, fmt.Sprintf("%s %q %d %d", p.Employee, p.Name, len(p.Days), len(p.Adjustments)))
					span.After = p.Employee
				}
				if !more {
					break
				}
			}
			want := []string{`a "Person a" 2 1`, `b "Person b" 2 0`, `c "Person c" 2 0`, `stranger "" 1 0`}
			if !slices.Equal(got, want) {
				t.Errorf("the people are %q, want %q", got, want)
			}
			one, more, _, err := s.People(s.ctx, "eu-west", board.Span{Company: company, Employee: "b", From: date, To: date + 1, Limit: 1}, look)
			if err != nil || more || len(one) != 1 || len(one[0].Days) != 2 || one[0].Days[0].Date != date || one[0].Days[1].Revision != 2 {
				t.Errorf("one employee: %+v, %t, %v", one, more, err)
			}
			team, _, _, err := s.People(s.ctx, "eu-west", board.Span{Company: company, Among: board.Selection{Teams: []string{"paint"}}, From: date, To: date, Limit: 10}, look)
			if err != nil || len(team) != 3 {
				t.Errorf("a team: %+v, %v", team, err)
			}
		}
		for _, q := range []board.Query{{Among: board.Selection{Teams: []string{"paint"}}}, {Status: attendance.Present}, {Search: "b"}, {}} {
			q.Company, q.Date, q.Limit = company, date, 10
			page, _, err := s.Board(s.ctx, "eu-west", q, look)
			i := slices.IndexFunc(page.Rows, func(r board.Row) bool { return r.Employee == "b" })
			if err != nil || i < 0 || page.Rows[i].Day == nil || !page.Rows[i].Rostered {
				t.Errorf("the board %+v has %+v, %v; want b with the day at the other home", q, page.Rows, err)
			}
			if counts, _, err := s.Counts(s.ctx, "eu-west", q, look); err != nil || counts.NotFolded != 0 || counts.ByStatus[attendance.Present] < 3 {
				t.Errorf("the counts of %+v are %+v, %v; want three at work", q, counts, err)
			}
		}
		if m, known, err := s.Member(s.ctx, "eu-west", company, "b"); err != nil || !known || m.Team != "paint" {
			t.Errorf("member b is %+v, %t, %v", m, known, err)
		}
		if _, known, err := s.Member(s.ctx, "eu-west", company, "stranger"); err != nil || known {
			t.Errorf("the roster knows a stranger: %v", err)
		}
	})
}

// TestContactsOfSources holds that the later report counts, that a contact never goes back, and that the fence is obeyed.
func TestContactsOfSources(t *testing.T) {
	longtest.Keep(t, "it is the main path of sources")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, elsewhere, moving := s.company("eu-west"), s.company("us-east"), s.company("eu-west")
		s.exec(`UPDATE homes SET moving_from = 'us-east' WHERE company_id = $1`, moving)
		base := time.Date(2026, 11, 27, 9, 0, 0, 0, time.UTC)
		at := func(minutes int) time.Time { return base.Add(time.Duration(minutes) * time.Minute) }
		offset := 1500 * time.Millisecond
		save := func(list ...board.Contact) []int {
			t.Helper()
			saved, err := s.SaveContacts(s.ctx, "eu-west", list)
			if err != nil {
				t.Fatal(err)
			}
			slices.Sort(saved)
			return saved
		}
		if saved := save(
			board.Contact{Company: elsewhere, Source: "gate", LastContact: at(0)},
			board.Contact{Company: company, Source: "gate", LastContact: at(0)},
			board.Contact{Company: moving, Source: "gate", LastContact: at(0)},
			board.Contact{Company: company, Source: "kiosk", LastContact: at(1), ReportedAt: at(1), Waiting: 12, Oldest: at(-9), ClockOffset: &offset},
		); !slices.Equal(saved, []int{1, 3}) {
			t.Errorf("saved are %v, want the two of the company that is here", saved)
		}
		want := func(what string, source board.Source) {
			t.Helper()
			rules, _, err := s.CompanyRules(s.ctx, "eu-west", company, board.Look{Fresh: true})
			if err != nil {
				t.Fatal(err)
			}
			i := slices.IndexFunc(rules.Sources, func(o board.Source) bool { return o.Name == source.Name })
			got := rules.Sources[i]
			if len(rules.Sources) != 2 || !got.LastContact.Equal(source.LastContact) || !got.ReportedAt.Equal(source.ReportedAt) ||
				got.Waiting != source.Waiting || !got.Oldest.Equal(source.Oldest) || got.ClockOffset == nil || *got.ClockOffset != offset {
				t.Errorf("%s: the source is %+v, want %+v", what, got, source)
			}
			var until time.Time
			if err := s.admin.QueryRow(s.ctx, `SELECT complete_until FROM sources WHERE company_id = $1 AND source = $2`, company, source.Name).
				Scan(&until); err != nil || !until.Equal(source.CompleteUntil()) {
				t.Errorf("%s: stored as complete until %s, want %s (%v)", what, until, source.CompleteUntil(), err)
			}
			if rules.Settings[0].Zone != "Europe/Berlin" || len(rules.Settings) != 1 {
				t.Errorf("the settings of a company that has none are %+v", rules.Settings)
			}
		}
		want("reported", board.Source{Name: "kiosk", LastContact: at(1), ReportedAt: at(1), Waiting: 12, Oldest: at(-9)})
		save(board.Contact{Company: company, Source: "kiosk", LastContact: at(3)})
		want("a contact without a report", board.Source{Name: "kiosk", LastContact: at(3), ReportedAt: at(1), Waiting: 12, Oldest: at(-9)})
		save(board.Contact{Company: company, Source: "kiosk", LastContact: at(2), ReportedAt: at(2), Waiting: 3, Oldest: at(-4)})
		want("a report that another node brings late", board.Source{Name: "kiosk", LastContact: at(3), ReportedAt: at(2), Waiting: 3, Oldest: at(-4)})
		save(board.Contact{Company: company, Source: "kiosk", LastContact: at(1), ReportedAt: at(1), Waiting: 99, Oldest: at(-60)})
		want("an older report", board.Source{Name: "kiosk", LastContact: at(3), ReportedAt: at(2), Waiting: 3, Oldest: at(-4)})
		save(board.Contact{Company: company, Source: "kiosk", LastContact: at(5), ReportedAt: at(5)})
		want("an empty outbox", board.Source{Name: "kiosk", LastContact: at(5), ReportedAt: at(5)})

		save(board.Contact{Company: company, Source: "kiosk", LastContact: at(6), ReportedAt: at(6), Waiting: 1, Oldest: at(6)})
		holding, idle, err := s.SilentSources(context.Background(), "eu-west", at(7))
		if err != nil || holding < 1 || idle < 1 {
			t.Errorf("silent are %d that hold punches and %d idle ones, %v; want at least kiosk and gate", holding, idle, err)
		}
	})
}

func TestLateIsFoundUnderAnotherStatus(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, look := s.office().change.Company, board.Look{Fresh: true}
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00")) // in UTC, and without an out
		s.record(company, "ben", punch.In, at("08:00"))  // has no shift
		s.rebuild(company, date, date)
		for team, want := range map[string]int{"": 1, "paint": 1, "body": 0} {
			q := board.Query{Company: company, Among: board.Selection{}.Filtered(team, ""), Date: date, Late: true, Limit: 9}
			if page, _, err := s.Board(s.ctx, string(foldHome), q, look); err != nil || len(page.Rows) != want {
				t.Errorf("late in team %q are %+v, %v; want %d", team, page.Rows, err, want)
			}
			c, _, err := s.Counts(s.ctx, string(foldHome), q, look)
			if err != nil || c.Late != want || c.ByStatus[attendance.Late] != 0 {
				t.Errorf("team %q counts %+v, %v; want %d late, none by status", team, c, err, want)
			}
		}
	})
}

// TestLateIsReadFromTheParsedDay stores days as another release may encode them. Only a positive total means late.
func TestLateIsReadFromTheParsedDay(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, look := s.company("eu-west"), board.Look{Fresh: true}
		date, _ := workday()
		for employee, document := range map[string]string{
			"late":    `{"totals":{"late_seconds":60}}`,
			"on-time": `{"totals":{"late_seconds":0}}`,
			"omitted": `{"totals":{"worked_seconds":3600}}`,
			"spaced":  `{"totals": {"late_seconds": 0}}`,
		} {
			s.employee(company, "eu-west", employee, employee, "paint")
			s.day(company, "eu-west", employee, date, attendance.Working)
			s.exec(`UPDATE days SET document = $3 WHERE company_id = $1 AND employee_id = $2`, company, employee, document)
		}
		for _, team := range []string{"", "paint"} {
			q := board.Query{Company: company, Among: board.Selection{}.Filtered(team, ""), Date: date, Late: true, Limit: 9}
			if page, _, err := s.Board(s.ctx, "eu-west", q, look); err != nil || len(page.Rows) != 1 || page.Rows[0].Employee != "late" {
				t.Errorf("late in team %q are %+v, %v; want only the employee late", team, page.Rows, err)
			}
			if c, _, err := s.Counts(s.ctx, "eu-west", q, look); err != nil || c.Late != 1 {
				t.Errorf("team %q counts %d late, %v; want 1", team, c.Late, err)
			}
		}
	})
}
