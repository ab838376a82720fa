package store

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// rosterOf imports into a company as the operator's role does.
type rosterOf struct {
	*testStore
	db     *DB
	change roster.Change
	// answers are given to the doubts of imports.
	answers []string
}

func (s *testStore) rosterOf(company string) *rosterOf {
	s.tb.Helper()
	db := s.mustOpenWith(testConfig(s.server.URLAs(OperatorRole, s.server.Name, "us-east")), testDeps())
	return &rosterOf{testStore: s, db: db, change: roster.Change{Company: company, Today: mustDate(s.tb, "2026-06-15")}}
}

// answering returns a copy whose imports give these answers, such as "badge_overlap=keep".
func (r *rosterOf) answering(answers ...string) *rosterOf {
	with := *r
	with.answers = answers
	return &with
}

func mustDate(tb testing.TB, s string) attendance.Date {
	tb.Helper()
	d, err := attendance.ParseDate(s)
	if err != nil {
		tb.Fatal(err)
	}
	return d
}

func (r *rosterOf) importIn(loc *time.Location) rosterfile.Import {
	return rosterfile.Import{Store: r.db, Change: r.change, Request: &change.Request{By: anOperator}, Zone: loc}
}

// imports imports a file, and wants the numbers of its lines that were created, changed, unchanged and refused.
func (r *rosterOf) imports(kind roster.Kind, file string, created, changed, unchanged, refused int) rosterfile.Result {
	r.tb.Helper()
	loc, err := zone.Load("Europe/Berlin")
	if err != nil {
		r.tb.Fatal(err)
	}
	got, err := r.importIn(loc).File(r.ctx, kind, strings.NewReader(file), rosterfile.FileOptions{Answers: r.answers})
	if err != nil || got.Created != created || got.Changed != changed || got.Unchanged != unchanged || len(got.Refused) != refused {
		r.tb.Fatalf("%s: %s, %v, %v; want %d created, %d changed, %d unchanged, %d refused", kind, &got, got.Refused, err, created, changed,
			unchanged, refused)
	}
	return got
}

// wantPending checks what must be folded again, and forgets it.
func (r *rosterOf) wantPending(want ...string) {
	r.tb.Helper()
	list, err := queryStrings(r.ctx, r.admin, `SELECT employee_id || ' ' || from_date::text || ' ' || to_date::text FROM pending
		WHERE company_id = $1 ORDER BY 1`, r.change.Company)
	if err != nil {
		r.tb.Fatal(err)
	}
	slices.Sort(want)
	slices.Sort(list)
	if !slices.Equal(list, want) {
		r.tb.Errorf("these dates must be folded again: %q, want %q", list, want)
	}
	r.exec(`DELETE FROM pending WHERE company_id = $1`, r.change.Company)
}

func TestRosterImports(t *testing.T) {
	longtest.Keep(t, "it is the main path of the roster's files")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east"))
		const people = "employee;name;team;active_from;pin\nanna;Anna;kitchen;2026-03-01;1234\nben;Ben;;;\n"
		r.imports("employees", people, 2, 0, 0, 0)
		r.wantPending("anna 1970-01-01 2199-12-31", "ben 1970-01-01 2199-12-31")
		r.imports("employees", people, 0, 0, 2, 0)
		r.imports("employees", "employee,name\nanna,Anna B.\nben,Ben\n", 0, 1, 1, 0) // other columns stay
		r.wantPending()                                                              // a name reaches no day
		r.imports("employees", "employee,name,zone\nanna,Anna B.,Asia/Tokyo\n", 0, 1, 0, 0)
		r.wantPending("anna 1970-01-01 2199-12-31")
		var name, team, zone string
		var from time.Time
		var hash string
		if err := s.admin.QueryRow(s.ctx, `SELECT name, team, zone, active_from, pin_hash FROM employees WHERE company_id = $1 AND employee_id = 'anna'`,
			r.change.Company).Scan(&name, &team, &zone, &from, &hash); err != nil {
			t.Fatal(err)
		}
		if name != "Anna B." || team != "kitchen" || zone != "Asia/Tokyo" || from.UTC().Format(time.RFC3339) != "2026-02-28T15:00:00Z" ||
			!roster.CheckPIN(hash, "1234") || roster.CheckPIN(hash, "1235") {
			t.Errorf("%s, %s, %s, %s, %s", name, team, zone, from, hash)
		}

		r.imports("badges", "badge,employee,from,to\n@@T1@7,anna,,2026-05-31\n@@T1@7,ben,2026-06-01,\n", 2, 0, 0, 0)
		r.wantPending("@@T1@7 1970-01-01 2199-12-31", "anna 1970-01-01 2199-12-31", "ben 2026-05-30 2199-12-31")
		r.imports("badges", "badge,employee,from,to,remove\n@@T1@7,ben,2026-06-01,,yes\n@@T9@7,ben,2026-06-01,,yes\n", 0, 1, 1, 0)
		if n := s.count(`SELECT count(*) FROM badges WHERE company_id = $1`, r.change.Company); n != 1 {
			t.Errorf("%d badges are left, want 1", n)
		}
		r.wantPending("@@T1@7 2026-05-30 2199-12-31", "ben 2026-05-30 2199-12-31")

		r.imports("holidays", "calendar,date,name\nde,2026-12-25,Weihnachten\nde,2026-12-24,Heiligabend\n", 2, 0, 0, 0)
		r.imports("holidays", "calendar,date,name,part\nde,2026-12-24,Heiligabend,second_half\n", 0, 1, 0, 0)
		r.wantPending(" 2026-11-27 2027-01-15") // rates by the calendar reach three weeks further
		r.imports("absences", "employee,date,kind\nanna,2026-06-01,sick\nben,2026-06-02,leave\n", 2, 0, 0, 0)
		r.imports("absences", "employee,date,kind,remove\nanna,2026-06-01,sick,yes\n", 0, 1, 0, 0)
		r.wantPending("anna 2026-05-26 2026-06-01", "ben 2026-05-27 2026-06-02")
	})
}

// TestRulesDoNotReachOldDays imports rules from dates before today, before and after the first day with a punch.
func TestRulesDoNotReachOldDays(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east")).answering("unknown_schedule=keep")
		r.imports("assignments", "employee,schedule,from\nanna,office,2026-01-01\n", 1, 0, 0, 0) // no day can change
		const day = `INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version, zone_version, punches,
			digest, rules, folded_at, document) VALUES ('us-east', $1, '2026-06-01', 'anna', 1, 1, 'off', 1, '', 0, '', '', now(), '{}')`
		s.exec(day, r.change.Company) // each employee gets such days soon after the import
		r.imports("assignments", "employee,schedule,from\nben,office,2026-01-01\n", 1, 0, 0, 0)
		s.exec(`INSERT INTO punches (crdb_region, company_id, day, employee_id, punch_id, kind, punched_at, received_at, recorded_at, zone, utc_offset,
			entry_region, late, review, fingerprint) VALUES ('us-east', $1, '2026-06-01', 'anna', gen_random_uuid(), 'in', now(), now(), now(), 'UTC', 0,
			'us-east', false, false, decode(md5(''), 'hex'))`, r.change.Company)
		got := r.imports("assignments", "employee;schedule;from\nanna;late;2026-01-01\nanna;late;2026-06-14\nanna;late;2026-06-15\n", 1, 0, 0, 2)
		if punch.CodeOf(got.Refused[0].Err) != punch.Conflict || got.Refused[1].Number != 3 || !strings.Contains(got.Refused[0].Error(), "--rebuild") {
			t.Errorf("refused: %v", got.Refused)
		}
		r.imports("assignments", "employee;schedule;from\nanna;office;2026-01-01\n", 0, 0, 1, 0)
		r.wantPending("anna 2025-12-11 2199-12-31", "ben 2025-12-11 2199-12-31") // three weeks early, under rates by the calendar

		schedule := attendance.Schedule{Name: "office", EffectiveFrom: mustDate(t, "2026-06-14"), CycleStart: mustDate(t, "2026-01-05"),
			Cycle: []*attendance.Shift{{Start: 8 * 60, End: 17 * 60}}}
		later := schedule
		later.EffectiveFrom++
		save := func(want ...string) {
			t.Helper()
			outcomes, err := r.db.SaveSchedules(s.ctx, r.change, []attendance.Schedule{schedule, later})
			if err != nil {
				t.Fatal(err)
			}
			for i, o := range outcomes {
				if state := [...]string{"unchanged", "created", "changed"}[o.State]; (o.Err == nil && state != want[i]) || (o.Err != nil && want[i] != "refused") {
					t.Errorf("version %d: %s, %v; want %s", i, state, o.Err, want[i])
				}
			}
		}
		save("refused", "created")
		r.wantPending(" 2026-05-25 2199-12-31")
		r.change.Rebuild = true
		save("created", "unchanged")
		r.wantPending(" 2026-05-24 2199-12-31")
		r.change.Rebuild = false
		r.change.Today += 2
		save("unchanged", "unchanged")
		later.Cycle = nil
		schedule.Grace.LateMinutes = 5
		save("refused", "refused") // a version that is in force does not change

		settings, err := r.db.Settings(s.ctx, r.change.Company)
		if err != nil || len(settings) != 1 || settings[0] != newCompanysSettings() {
			t.Fatalf("%+v, %v", settings, err)
		}
		if o, err := r.db.SaveSettings(s.ctx, r.change, settings); err != nil || punch.CodeOf(o[0].Err) != punch.Conflict {
			t.Errorf("settings for old days: %+v, %v", o, err)
		}
		mine := settings[0]
		mine.EffectiveFrom, mine.Pairing = r.change.Today+1, attendance.Alternating
		if o, err := r.db.SaveSettings(s.ctx, r.change, []attendance.Settings{mine}); err != nil || o[0].Err != nil || o[0].State != roster.Created {
			t.Errorf("%+v, %v", o, err)
		}
		if settings, err = r.db.Settings(s.ctx, r.change.Company); err != nil || len(settings) != 2 || settings[1] != mine {
			t.Errorf("%+v, %v", settings, err)
		}
	})
}

// pages reads all entries of a kind, one to a page.
func (r *rosterOf) pages(home string, q roster.Query) (entries []string) {
	r.tb.Helper()
	q.Company, q.Limit = r.change.Company, 1
	for {
		page, _, err := r.RosterPage(r.ctx, home, q, board.Look{Fresh: true})
		if err != nil {
			r.tb.Fatalf("%+v: %v", q, err)
		}
		for _, e := range page.Entries {
			entries = append(entries, string(e))
		}
		if q.After = page.Next; len(page.Next) == 0 {
			return entries
		}
	}
}

// TestAReadRosterCanBeImportedAgain reads each kind in pages. An import of what was read changes nothing.
func TestAReadRosterCanBeImportedAgain(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		r := s.rosterOf(s.company("us-east"))
		if got := r.pages("us-east", roster.Query{Kind: roster.Settings}); len(got) != 1 || !strings.Contains(got[0], `"double_tap_seconds":60`) {
			t.Errorf("settings of a new company are %s, want the default ones", got)
		}
		r.imports(roster.Employees, "employee;name;team;active_from;pin\nanna;Anna;kitchen;2026-03-01;1234\nben;Ben;;;\n", 2, 0, 0, 0)
		r.imports(roster.Badges, "badge,employee,from,to\n@@T1@7,anna,,2026-05-31\n@@T1@7,ben,2026-06-01,\n", 2, 0, 0, 0)
		r.answering("unknown_schedule=keep").imports(roster.Assignments,
			"employee,schedule,from\nanna,office,2026-01-01\nben,,2026-01-01\n", 2, 0, 0, 0)
		r.imports(roster.Holidays, "calendar,date,name\nde,2026-12-25,Weihnachten\nde,2026-12-24,Heiligabend\n", 2, 0, 0, 0)
		r.imports(roster.Absences, "employee,date,kind\nanna,2026-06-01,sick\nben,2026-06-02,leave\n", 2, 0, 0, 0)
		in := r.importIn(time.UTC)
		if _, err := in.JSON(s.ctx, roster.Schedules, []byte(`[{"schedule":"a","effective_from":"2026-01-01","cycle_start":"2026-01-05","cycle":[null]},
			{"schedule":"b","effective_from":"2026-01-01","cycle_start":"2026-01-05","cycle":[null]}]`)); err != nil {
			t.Fatal(err)
		}
		if _, err := in.JSON(s.ctx, roster.Settings, []byte(`[{"zone":"Asia/Tokyo"},{"zone":"UTC","effective_from":"2026-07-01"}]`)); err != nil {
			t.Fatal(err)
		}
		want := `{"active_from":"2026-02-28T23:00:00Z","active_to":"","employee":"anna","name":"Anna","team":"kitchen","zone":""}`
		if got := r.pages("us-east", roster.Query{Kind: roster.Employees}); got[0] != want {
			t.Errorf("an employee is %s, want %s", got[0], want)
		}
		for _, kind := range roster.Kinds {
			entries := r.pages("us-east", roster.Query{Kind: kind})
			got, err := in.JSON(s.ctx, kind, []byte("["+strings.Join(entries, ",")+"]"))
			if err != nil || got.Read != 2 || got.Unchanged != 2 {
				t.Errorf("%s: %s, %v, %v from %s; want two entries that are as before", kind, &got, err, got.Refused, entries)
			}
			if kind == roster.Holidays || kind == roster.Schedules || kind == roster.Settings {
				continue
			}
			for _, q := range []roster.Query{{Kind: kind, Among: board.Selection{Teams: []string{"kitchen"}}}, {Kind: kind, Employee: "anna"}} {
				if got := r.pages("us-east", q); len(got) != 1 || !strings.Contains(got[0], "anna") {
					t.Errorf("%+v: %s, want those of anna", q, got)
				}
			}
		}
		for _, q := range []roster.Query{{Kind: roster.Badges, After: []string{"a"}}, {Kind: roster.Badges, After: []string{"a", "soon"}}} {
			if _, _, err := s.RosterPage(s.ctx, "us-east", q, board.Look{}); punch.CodeOf(err) != punch.Invalid {
				t.Errorf("after %q: %v, want invalid", q.After, err)
			}
		}
		if _, err := s.Flip(s.ctx, anOperator, r.change.Company, "eu-west"); err != nil {
			t.Fatal(err)
		}
		if got := r.pages("eu-west", roster.Query{Kind: roster.Employees, Among: board.Selection{Teams: []string{"kitchen"}}}); len(got) != 1 {
			t.Errorf("while the company moves: %s, want anna", got)
		}
	})
}

// TestRosterOfAMovingCompany imports while a company is moving, and after the move.
func TestRosterOfAMovingCompany(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		r := s.rosterOf(s.company("us-east"))
		m, err := s.Flip(s.ctx, anOperator, r.change.Company, "eu-west")
		if err != nil {
			t.Fatal(err)
		}
		one := []roster.Employee{{ID: "anna", Name: "Anna"}}
		out, err := r.db.SaveEmployees(s.ctx, r.change, one)
		if refused, ok := err.(*punch.Error); !ok || refused.Code != punch.Unavailable || refused.RetryAfter == 0 {
			t.Errorf("while the company moves: %v, %v", out, err)
		}
		s.mustFinish(m)
		if out, err = r.db.SaveEmployees(s.ctx, r.change, one); err != nil || out[0].State != roster.Created {
			t.Fatalf("after the move: %v, %v", out, err)
		}
		if n := s.count(`SELECT count(*) FROM employees WHERE company_id = $1 AND crdb_region = 'eu-west'`, r.change.Company); n != 1 {
			t.Errorf("%d employees at the home, want 1", n)
		}
		r.change.Company = "nobody"
		if _, err = r.db.SaveEmployees(s.ctx, r.change, one); punch.CodeOf(err) != punch.UnknownCompany {
			t.Errorf("an unknown company: %v", err)
		}
	})
}
