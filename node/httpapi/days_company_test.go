package httpapi

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/days"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// sheets keeps attendance in memory: the real folded days of some employees.
type sheets struct {
	mu      sync.Mutex
	rules   board.Company
	people  []board.Person // in the order of their ids
	fail    func() error
	looks   []board.Look
	counted int

	contacts contacts
	decided
}

// AtHome implements Homes.
func (s *sheets) AtHome(_ context.Context, _ string, read func(string) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.fail != nil {
		if err := s.fail(); err != nil {
			return err
		}
	}
	return read("eu-west")
}

func (s *sheets) CompanyRules(_ context.Context, _, _ string, look board.Look) (board.Company, time.Duration, error) {
	s.looks = append(s.looks, look)
	return s.rules, s.age(look), nil
}

func (s *sheets) age(look board.Look) time.Duration {
	if look.Fresh {
		return 0
	}
	return 4800 * time.Millisecond
}

func (s *sheets) inScope(p *board.Person, of board.Scope) bool {
	return (of.Team == "" || p.Team == of.Team) && (of.Employee == "" || p.Employee == of.Employee)
}

func dayOf(p *board.Person, d attendance.Date) *board.StoredDay {
	for i := range p.Days {
		if p.Days[i].Date == d {
			return &p.Days[i]
		}
	}
	return nil
}

func (s *sheets) Board(_ context.Context, _ string, q board.Query, look board.Look) (page board.Page, age time.Duration, err error) {
	for i := range s.people {
		p := &s.people[i]
		row := board.Row{Employee: p.Employee, Name: p.Name, Team: p.Team, Rostered: p.Name != ""}
		if d := dayOf(p, q.Date); d != nil {
			row.Day, row.Revision = &d.Day, d.Revision
		}
		if !s.inScope(p, q.Scope) || p.Employee <= q.After || (q.Status != "" && (row.Day == nil || row.Day.Status != q.Status)) ||
			(q.Late && (row.Day == nil || row.Day.Totals.Late == 0)) || (q.Unknown && row.Rostered) ||
			!strings.Contains(strings.ToLower(p.Name+p.Employee), strings.ToLower(q.Search)) {
			continue
		}
		if page.More = len(page.Rows) == q.Limit; page.More {
			break
		}
		page.Rows = append(page.Rows, row)
	}
	return page, s.age(look), nil
}

func (s *sheets) Counts(_ context.Context, _ string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	s.counted++
	c := board.Counts{ByStatus: map[attendance.Status]int{}}
	for i := range s.people {
		if d := dayOf(&s.people[i], q.Date); !s.inScope(&s.people[i], q.Scope) {
			continue
		} else if d == nil {
			c.NotFolded++
		} else {
			c.ByStatus[d.Status]++
		}
	}
	return c, s.age(look), nil
}

func (s *sheets) People(_ context.Context, _ string, q board.Span, look board.Look) (list []board.Person, more bool, age time.Duration, err error) {
	for i := range s.people {
		if !s.inScope(&s.people[i], q.Scope) || s.people[i].Employee <= q.After {
			continue
		}
		if more = len(list) == q.Limit; more {
			break
		}
		p := s.people[i]
		p.Days = slices.DeleteFunc(slices.Clone(p.Days), func(d board.StoredDay) bool { return d.Date < q.From || d.Date > q.To })
		list = append(list, p)
	}
	if len(list) == 0 && q.Employee != "" {
		list = []board.Person{{Employee: q.Employee}}
	}
	return list, more, s.age(look), nil
}

func (s *sheets) Member(_ context.Context, _, _, employee string) (board.Member, bool, error) {
	for i := range s.people {
		if s.people[i].Employee == employee {
			return board.Member{Team: s.people[i].Team}, true, nil
		}
	}
	return board.Member{}, false, nil
}

// newSheets has three employees of two teams around the test's clock, Sunday 2026-03-01 09:00 in Berlin. Anna has worked
// on Friday and is in, ben is absent from a shift, and carl has no folded day.
func newSheets(tb testing.TB) *sheets {
	tb.Helper()
	settings := attendance.DefaultSettings("Europe/Berlin")
	schedule := attendance.Schedule{
		Name: "office", EffectiveFrom: attendance.MinDate, CycleStart: attendance.MinDate,
		Cycle: []*attendance.Shift{{Start: 8 * 60, End: 17 * 60}}, Rounding: &attendance.Rounding{Minutes: 15, Mode: attendance.RoundDown},
	}
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{settings}, Schedules: []attendance.Schedule{schedule}})
	if err != nil {
		tb.Fatal(err)
	}
	s := &sheets{rules: board.Company{Settings: []attendance.Settings{settings}, Sources: []board.Source{
		{Name: "gate", LastContact: now.Add(-time.Minute)},
		{Name: "kiosk-7", LastContact: now.Add(-2 * time.Minute), ReportedAt: now.Add(-2 * time.Minute), Waiting: 12, Oldest: now.Add(-20 * time.Minute)},
	}}}
	today := attendance.DateOf(now)
	fold := func(employee string, from attendance.Date, sources []attendance.Source, punches ...attendance.Punch) (list []board.StoredDay) {
		for _, d := range attendance.Fold(attendance.Timeline{
			Company: "acme", Employee: employee, From: from, To: today, Punches: punches, Sources: sources,
			Assignments: []attendance.Assignment{{From: attendance.MinDate, Schedule: "office"}},
		}, rules, now) {
			list = append(list, board.StoredDay{Day: d, Revision: 1})
		}
		return list
	}
	at := func(kind punch.Kind, ago time.Duration) attendance.Punch {
		return attendance.Punch{ID: attendance.ID(punch.IDAt(now.Add(-ago))), Kind: kind, At: now.Add(-ago), Source: "gate"}
	}
	reported := []attendance.Source{{Name: "gate", CompleteUntil: now}}
	s.people = []board.Person{
		{Employee: "anna", Name: "Anna Schmidt", Team: "paint", Days: fold("anna", today-2, reported,
			at(punch.In, 49*time.Hour), at(punch.Out, 41*time.Hour-7*time.Minute), at(punch.In, 70*time.Minute))},
		{Employee: "ben", Name: "Ben Okafor", Team: "body", Days: fold("ben", today, reported)},
		{Employee: "carl", Name: "Carl Lund", Team: "paint"},
	}
	s.teams = map[string]string{"anna": "paint", "ben": "body", "carl": "paint"}
	return s
}

// withSheets gives the API attendance in memory.
func withSheets(s *sheets) func(*Config, *Deps) {
	return func(_ *Config, d *Deps) {
		d.Homes, d.Attendance, d.Timesheet, d.Contacts = s, s, &s.decided, &s.contacts
		d.Feed, d.Exports, d.Roster = feedOf{s}, &rowsOf{}, &rosterOf{sheets: s}
		d.Corrected = func(_ region.Name, _ string, e *timesheet.Entry) { s.told = append(s.told, e.Decision) }
	}
}

func TestBoard(t *testing.T) {
	s := newSheets(t)
	h := newHarness(t, withSheets(s))
	got := h.get(t, "/v1/days", auth.Manager, "boss")
	if got.status != 200 {
		t.Fatalf("answered %d %s", got.status, got.body)
	}
	b := mustDecode[wireBoard](t, got.body)
	if b.Date.String() != "2026-03-01" || b.Zone != "Europe/Berlin" || b.Total != 3 || b.NotFolded != 1 ||
		b.Counts[attendance.Working] != 1 || b.Counts[attendance.Absent] != 1 || len(b.Employees) != 3 {
		t.Errorf("the board is %s", got.body)
	}
	if b.CompleteUntil != "2026-03-01T08:40:00+01:00" || b.ApartUntil != "2026-03-01T08:59:00+01:00" || len(b.Outstanding) != 1 ||
		b.Outstanding[0].Source != "kiosk-7" || b.Outstanding[0].Waiting != 12 || b.Complete {
		t.Errorf("completeness is %+v", b.wireComplete)
	}
	if anna := b.Employees[0]; anna.Status != attendance.Working || anna.Since != "2026-03-01T07:50:00+01:00" || anna.Until != "" || !anna.Folded ||
		anna.Shift != "2026-03-01T08:00:00+01:00" {
		t.Errorf("anna is %+v", anna)
	}
	if carl := b.Employees[2]; carl.Status != attendance.NotKnownYet || carl.Folded || carl.Name != "Carl Lund" {
		t.Errorf("carl is %+v; nothing is known of a day that is not folded", carl)
	}
	if got.header.Get("Age") != "5" || got.header.Get("Etag") == "" || got.header.Get("Cache-Control") != "private, no-cache" {
		t.Errorf("the headers are %v", got.header)
	}
}

// TestBoardInPages follows next with every filter, and compares with the whole board.
func TestBoardInPages(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)))
	for query, want := range map[string][]string{
		"": {"anna", "ben", "carl"}, "team=paint": {"anna", "carl"}, "status=absent": {"ben"}, "search=OKA": {"ben"}, "search=a": {"anna", "ben", "carl"},
		"status=working&team=body": {}, "team=none": {}, "late=1": {}, "unknown=1": {},
	} {
		var ids []string
		for cursor := ""; ; {
			got := mustDecode[wireBoard](t, h.get(t, "/v1/days?limit=1&"+query+cursor, auth.Payroll, "pay").body)
			for _, row := range got.Employees {
				ids = append(ids, row.Employee)
			}
			if got.Next == "" {
				break
			}
			cursor = "&cursor=" + got.Next
		}
		if !slices.Equal(ids, want) && len(ids)+len(want) > 0 {
			t.Errorf("%q: the pages hold %v, want %v", query, ids, want)
		}
	}
}

func TestAnAnswerIsLeftOutForACallerThatHasIt(t *testing.T) {
	s := newSheets(t)
	h := newHarness(t, withSheets(s))
	token := h.as(t, auth.Employee, "anna")
	first := h.send(t, request{method: "GET", path: "/v1/me?fresh=1", authorization: token})
	tag := first.header.Get("Etag")
	for _, given := range []string{tag, "W/" + tag, `"other", ` + tag, "*"} {
		got := h.send(t, request{method: "GET", path: "/v1/me", authorization: token, header: map[string][]string{"If-None-Match": {given}}})
		if got.status != 304 || len(got.body) != 0 || got.header.Get("Etag") != tag || got.header.Get("Age") != "5" {
			t.Errorf("If-None-Match %s: %d %q with %v, want 304", given, got.status, got.body, got.header)
		}
	}
	s.people[0].Days[0].Revision++
	got := h.send(t, request{method: "GET", path: "/v1/me", authorization: token, header: map[string][]string{"If-None-Match": {tag}}})
	if got.status != 200 || got.header.Get("Etag") == tag {
		t.Errorf("after a change: %d with %s, want 200 with another tag", got.status, got.header.Get("Etag"))
	}
}

// timesheetAnswer is the answer of GET /v1/totals.
type timesheetAnswer struct {
	From string `json:"from"`
	To   string `json:"to"`
	Zone string `json:"zone"`
	wireComplete
	Employees []wireTotals `json:"employees"`
	Next      string       `json:"next"`
}

func TestDaysAndTotals(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)))
	days := mustDecode[wireDays](t, h.get(t, "/v1/employees/anna/days?from=2026-02-26&to=2026-03-02", auth.Manager, "boss").body)
	if len(days.Days) != 3 || len(days.NotFolded) != 2 || days.NotFolded[0].String() != "2026-02-26" || days.NotFolded[1].String() != "2026-03-02" {
		t.Errorf("the days are %+v", days)
	}
	got := h.get(t, "/v1/totals?from=2026-02-27&to=2026-03-01", auth.Payroll, "pay")
	sheet := mustDecode[timesheetAnswer](t, got.body)
	anna := sheet.Employees[0]
	if anna.Worked != 8*3600+7*60 || anna.WorkedRounded != 8*3600 || anna.Days != 3 || anna.Provisional != 1 || len(sheet.Employees) != 3 {
		t.Errorf("the totals are %s", got.body)
	}
	if carl := sheet.Employees[2]; carl.Days != 0 || carl.NotFolded != 3 {
		t.Errorf("the totals of carl are %+v; missing days must show", carl)
	}
	own := h.get(t, "/v1/totals", auth.Employee, "ben")
	if list := mustDecode[timesheetAnswer](t, own.body).Employees; len(list) != 1 || list[0].Employee != "ben" {
		t.Errorf("an employee's totals are %s, want its own", own.body)
	}
}

// teamManager returns an Authorization header of the manager of a team.
func (h *harness) teamManager(tb testing.TB, team string) string {
	tb.Helper()
	token, err := h.key.Sign(auth.Claims{
		Company: "acme", Subject: "chief", Role: auth.Manager, Team: team, Issuer: testIssuer, Audience: testAudience, TTL: time.Hour,
	}, now)
	if err != nil {
		tb.Fatal(err)
	}
	return "Bearer " + token
}

// TestAttendanceOfOthers asks for each reach: own, team and company.
func TestAttendanceOfOthers(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)))
	paint := h.teamManager(t, "paint")
	for _, tt := range []struct {
		path, authorization string
		status              int
	}{
		{"/v1/employees/anna/days", h.as(t, auth.Employee, "anna"), 200},
		{"/v1/employees/ben/days", h.as(t, auth.Employee, "anna"), 403},
		{"/v1/employees/ben/days", h.as(t, auth.Kiosk, "gate"), 403},
		{"/v1/employees/anna/days", paint, 200},
		{"/v1/employees/ben/days", paint, 403},
		{"/v1/employees/unknown/days", paint, 403},
		{"/v1/employees/anna/punches", paint, 200},
		{"/v1/employees/ben/punches", paint, 403},
		{"/v1/days", paint, 200},
		{"/v1/days?team=paint", paint, 200},
		{"/v1/days?team=body", paint, 403},
		{"/v1/days", h.as(t, auth.Employee, "anna"), 403},
		{"/v1/days", h.as(t, auth.Kiosk, "gate"), 403},
		{"/v1/me", h.as(t, auth.Manager, "boss"), 403},
		{"/v1/employees/ben/days", h.as(t, auth.Payroll, "pay"), 200},
	} {
		if got := h.send(t, request{method: "GET", path: tt.path, authorization: tt.authorization}); got.status != tt.status {
			t.Errorf("%s was answered %d %s, want %d", tt.path, got.status, got.body, tt.status)
		}
	}
	b := mustDecode[wireBoard](t, h.send(t, request{method: "GET", path: "/v1/days", authorization: paint}).body)
	if b.Total != 2 || len(b.Employees) != 2 || b.Employees[1].Employee != "carl" {
		t.Errorf("the board of a team is %+v", b)
	}
}

func TestBadQueriesAboutAttendance(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)))
	for path, field := range map[string]string{
		"/v1/days?date=today":                                    "date",
		"/v1/days?status=asleep":                                 "status",
		"/v1/days?limit=501":                                     "limit",
		"/v1/days?limit=0":                                       "limit",
		"/v1/days?cursor=!":                                      "cursor",
		"/v1/days?fresh=yes":                                     "fresh",
		"/v1/days?from=2026-03-01":                               "from",
		"/v1/days?team=a&team=b":                                 "team",
		"/v1/days?search=" + strings.Repeat("x", 201):            "search",
		"/v1/totals?from=2026-03-02&to=2026-03-01":               "from",
		"/v1/totals?from=2026-01-01&to=2026-03-04":               "to",
		"/v1/employees/anna/days?to=2026-13-01":                  "to",
		"/v1/employees/a%20b/days":                               "employee",
		"/v1/sources?date=1":                                     "date",
		"/v1/days?date=2026-03-01;status=late":                   "",
		"/v1/totals?from=2026-03-01&to=2026-03-01&employee=anna": "employee",
	} {
		got := h.get(t, path, auth.Manager, "boss")
		if p := got.problem(t); got.status != 400 || p.Field != field {
			t.Errorf("%.80s was answered %d %+v, want 400 for %q", path, got.status, p, field)
		}
	}
}

// TestBoardsShareTheirCounts holds that pages and screens of one company cost one aggregate, and that fresh asks again but
// for a degraded node.
func TestBoardsShareTheirCounts(t *testing.T) {
	s := newSheets(t)
	degraded := level{}
	h := newHarness(t, withSheets(s), func(_ *Config, d *Deps) { d.Levels = &degraded })
	h.cacheCounts(days.CountCacheConfig{Keep: time.Hour}) // a machine under load takes longer than the default
	for range 3 {
		h.get(t, "/v1/days?limit=1", auth.Manager, "boss")
	}
	if s.counted != 1 {
		t.Errorf("three pages were counted %d times", s.counted)
	}
	h.get(t, "/v1/days?fresh=1", auth.Manager, "boss")
	if s.counted != 2 || !s.looks[len(s.looks)-1].Fresh {
		t.Errorf("a fresh board was counted %d times, looks %+v", s.counted-1, s.looks)
	}
	degraded.number = 1
	if got := h.get(t, "/v1/days?fresh=1", auth.Manager, "boss"); s.counted != 2 || s.looks[len(s.looks)-1].Fresh || got.header.Get("Age") == "0" {
		t.Errorf("at level 1 boards come from followers: counted %d times, age %s", s.counted-1, got.header.Get("Age"))
	}
}

func TestSources(t *testing.T) {
	h := newHarness(t, withSheets(newSheets(t)))
	got := h.get(t, "/v1/sources", auth.Manager, "boss")
	answer := mustDecode[struct {
		Date string `json:"date"`
		Zone string `json:"zone"`
		wireComplete
		Sources []wireSource `json:"sources"`
	}](t, got.body)
	if len(answer.Sources) != 2 || answer.Sources[0].Source != "gate" || answer.Outstanding[0].Source != "kiosk-7" || answer.Sources[1].Oldest != "2026-03-01T08:40:00+01:00" {
		t.Errorf("the sources are %s", got.body)
	}
}
