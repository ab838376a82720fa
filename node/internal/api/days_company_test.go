package api

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/region"
)

// followerCounts counts the aggregates of boards, and says that they come from a follower unless they are fresh.
type followerCounts struct {
	timesheet.Counter
	looks []board.Look
}

func (c *followerCounts) Counts(ctx context.Context, home string, q board.Query, look board.Look) (board.Counts, time.Duration, error) {
	c.looks = append(c.looks, look)
	counts, age, err := c.Counter.Counts(ctx, home, q, look)
	if !look.Fresh {
		age = 4800 * time.Millisecond
	}
	return counts, age, err
}

func TestBoard(t *testing.T) {
	longtest.Keep(t, "it is the main path of the board")
	s := newStaffedShop(t)
	h := s.serve(t)
	h.cacheCounts(timesheet.DefaultCountCacheConfig(), &followerCounts{Counter: s.store})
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
	h := newStaffedShop(t).serve(t)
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
	s := newStaffedShop(t)
	h := s.serve(t)
	token := h.as(t, auth.Employee, "anna")
	first := h.send(t, request{method: "GET", path: "/v1/me?fresh=1", authorization: token})
	tag := first.header.Get("Etag")
	for _, given := range []string{tag, "W/" + tag, `"other", ` + tag, "*"} {
		got := h.send(t, request{method: "GET", path: "/v1/me", authorization: token, header: map[string][]string{"If-None-Match": {given}}})
		if got.status != 304 || len(got.body) != 0 || got.header.Get("Etag") != tag || got.header.Get("Age") == "" {
			t.Errorf("If-None-Match %s: %d %q with %v, want 304", given, got.status, got.body, got.header)
		}
	}
	s.exec(`UPDATE days SET revision = revision + 1 WHERE company_id = $1`)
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
	h := newStaffedShop(t).serve(t)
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
		Company: h.company, Subject: "chief", Role: auth.Manager, Team: team, Issuer: testIssuer, Audience: testAudience, TTL: time.Hour,
	}, now)
	if err != nil {
		tb.Fatal(err)
	}
	return "Bearer " + token
}

// TestAttendanceOfOthers asks for each reach: own, team and company.
func TestAttendanceOfOthers(t *testing.T) {
	h := newStaffedShop(t).serve(t)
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
	h := newStaffedShop(t).serve(t)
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
	s := newStaffedShop(t)
	s.fold(attendance.DateOf(now), attendance.DateOf(now)) // a board with a missing day would fold it and count again
	degraded := level{}
	h := s.serve(t, func(_ *Config, d *Deps) { d.Levels = &degraded })
	counted := &followerCounts{Counter: s.store}
	h.cacheCounts(timesheet.CountCacheConfig{Keep: time.Hour}, counted) // a machine under load takes longer than the default
	for range 3 {
		h.get(t, "/v1/days?limit=1", auth.Manager, "boss")
	}
	if len(counted.looks) != 1 {
		t.Errorf("three pages were counted %d times", len(counted.looks))
	}
	h.get(t, "/v1/days?fresh=1", auth.Manager, "boss")
	if len(counted.looks) != 2 || !counted.looks[1].Fresh {
		t.Errorf("a fresh board was counted %d times, looks %+v", len(counted.looks)-1, counted.looks)
	}
	degraded.number = 1
	if got := h.get(t, "/v1/days?fresh=1", auth.Manager, "boss"); len(counted.looks) != 2 || got.status != 200 {
		t.Errorf("at level 1 a fresh board got %d and was counted again: %+v", got.status, counted.looks)
	}
}

func TestSources(t *testing.T) {
	h := newStaffedShop(t).serve(t)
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

func TestReadsAskForFreshRowsOnlyOnRequestAndNotWhenDegraded(t *testing.T) {
	for _, c := range []struct {
		query          string
		level          uint8
		usual, present board.Look
	}{
		{"", 0, board.Look{}, board.Look{Fresh: true, Nearby: true}},
		{"fresh=1", 0, board.Look{Fresh: true}, board.Look{Fresh: true}},
		{"fresh=1", region.CachedBoards, board.Look{}, board.Look{Fresh: true, Nearby: true}},
	} {
		h := newHarness(t, func(_ *Config, d *Deps) { d.Levels = level{number: c.level} })
		p := (&call{r: httptest.NewRequest(http.MethodGet, "/?"+c.query, nil)}).parameters("fresh")
		if usual, present := h.freshness(p), h.presentRows(p); usual != c.usual || present != c.present {
			t.Errorf("%q at level %d reads with %+v and %+v, want %+v and %+v", c.query, c.level, usual, present, c.usual, c.present)
		}
	}
}
