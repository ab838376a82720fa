package api

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
)

func TestManagersCorrectAndEmployeesAsk(t *testing.T) {
	s := newStaffedShop(t)
	h := s.serve(t)
	forgotten := correctionBody(idAt(0), `"employee":"anna","op":"add","kind":"out","at":"2026-02-28T17:05"`)
	post := func(authorization, body string) response {
		return h.send(t, request{method: "POST", path: "/v1/corrections", body: body, authorization: authorization})
	}
	boss, anna := h.as(t, auth.Manager, "boss"), h.as(t, auth.Employee, "anna")
	first := post(boss, forgotten)
	entry := mustDecode[correction.Entry](t, first.body)
	if first.status != 201 || entry.Decision != attendance.Accepted || entry.Author != "boss" || entry.WorkDate.String() != "2026-02-28" ||
		!entry.At.Equal(time.Date(2026, 2, 28, 16, 5, 0, 0, time.UTC)) {
		t.Errorf("a manager's correction: %d %s", first.status, first.body)
	}
	if again := post(boss, forgotten); again.status != 200 {
		t.Errorf("the same again: %d %s, want 200", again.status, again.body)
	}
	if other := post(boss, strings.Replace(forgotten, `"why"`, `"other"`, 1)); other.status != 409 {
		t.Errorf("another content under the id: %d %s, want 409", other.status, other.body)
	}
	request1 := idAt(time.Second)
	asked := post(anna, correctionBody(request1, `"employee":"anna","op":"void","target":"`+idAt(0)+`","work_date":"2026-02-28"`))
	if got := mustDecode[correction.Entry](t, asked.body); asked.status != 201 || got.Decision != attendance.Requested || got.Author != "anna" {
		t.Errorf("an employee's correction: %d %s", asked.status, asked.body)
	}
	for _, tt := range []struct{ authorization, body string }{
		{anna, correctionBody(idAt(0), `"employee":"ben","op":"note","work_date":"2026-02-28"`)},
		{anna, correctionBody(idAt(0), `"op":"shift","source":"gate","from":"2026-02-28T08:00","until":"2026-02-28T12:00","by_seconds":-7200`)},
		{h.as(t, auth.Kiosk, "gate"), forgotten},
		{h.as(t, auth.Payroll, "pay"), forgotten},
		{h.teamManager(t, "body"), forgotten},
		{h.teamManager(t, "body"), correctionBody(idAt(0), `"op":"shift","source":"gate","from":"2026-02-28T08:00","until":"2026-02-28T12:00","by_seconds":-7200`)},
	} {
		if got := post(tt.authorization, tt.body); got.status != 403 {
			t.Errorf("%s was answered %d %s, want 403", tt.body, got.status, got.body)
		}
	}
	shift := post(boss, correctionBody(idAt(0), `"op":"shift","source":"gate","from":"2026-02-28T08:00","until":"2026-02-28T12:00","by_seconds":-7200`))
	if got := mustDecode[correction.Entry](t, shift.body); shift.status != 201 || got.Employee != "" || got.BySeconds != -7200 {
		t.Errorf("a shift of a source: %d %s", shift.status, shift.body)
	}
	me := mustDecode[struct {
		wireDays
		Totals   wireTotals         `json:"totals"`
		Requests []correction.Entry `json:"requests"`
		Latest   []attendance.Stamp `json:"latest_punches"`
	}](t, h.send(t, request{method: "GET", path: "/v1/me", authorization: anna}).body)
	if len(me.Requests) != 2 || me.Requests[1].Decision != attendance.Requested {
		t.Errorf("anna sees the corrections %+v", me.Requests)
	}
	h.decideInTeams(t, s, request1)
	// The correction and its replay, the request, the shift, the decision and its replay.
	yes, open, no := attendance.Accepted, attendance.Requested, attendance.Refused
	if want := []attendance.Decision{yes, yes, open, yes, no, no}; !slices.Equal(s.told, want) {
		t.Errorf("the folder was told of %v, want %v", s.told, want)
	}
}

// decideInTeams lets the wrong manager, then the right manager decide a request.
func (h *harness) decideInTeams(t *testing.T, s *shop, id string) {
	t.Helper()
	post := func(authorization, body string) response {
		return h.send(t, request{method: "POST", path: "/v1/corrections/" + id + "/decision", body: body, authorization: authorization})
	}
	body, paint := h.teamManager(t, "body"), h.teamManager(t, "paint")
	waiting := func(authorization string) int {
		got := h.send(t, request{method: "GET", path: "/v1/corrections?waiting=1", authorization: authorization})
		return len(mustDecode[struct {
			Corrections []wireListedCorrection `json:"corrections"`
			More        bool                   `json:"more"`
		}](t, got.body).Corrections)
	}
	if n, m := waiting(body), waiting(paint); n != 0 || m != 1 {
		t.Errorf("%d and %d requests wait for the teams body and paint, want 0 and 1", n, m)
	}
	for _, tt := range []struct {
		what, authorization, body string
		status                    int
	}{
		{"another team", body, `{"decision":"accepted"}`, 403},
		{"a refusal without a reason", paint, `{"decision":"refused"}`, 400},
		{"a refusal", paint, `{"decision":"refused","reason":"was there"}`, 201},
		{"the same again", paint, `{"decision":"refused","reason":"was there"}`, 200},
		{"another decision", paint, `{"decision":"accepted"}`, 409},
	} {
		if got := post(tt.authorization, tt.body); got.status != tt.status {
			t.Errorf("%s: %d %s, want %d", tt.what, got.status, got.body, tt.status)
		}
	}
	if n := waiting(paint); n != 0 {
		t.Errorf("%d requests wait after the decision", n)
	}
	actors := s.texts(`SELECT actor || ' ' || role FROM audit WHERE company_id = $1 AND action IN ('correction', 'decision') ORDER BY done_at`)
	if want := []string{"boss manager", "anna employee", "boss manager", "chief manager"}; !slices.Equal(actors, want) {
		t.Errorf("the audit log has the actors %q, want %q", actors, want)
	}
}

// changedPeriod is the response to a change of a period.
type changedPeriod struct {
	wirePeriod
	Seal string `json:"seal"`
}

func TestPeriodsAreClosedWhenTheyAreComplete(t *testing.T) {
	s := newStaffedShop(t)
	h := s.serve(t)
	put := func(role auth.Role, body string) response {
		return h.send(t, request{method: "PUT", path: "/v1/periods/2026-02", body: body, authorization: h.as(t, role, "pay")})
	}
	const february = `"from":"2026-02-01","to":"2026-02-28"`
	s.hear(holding("kiosk-7", now.Add(-24*time.Hour))) // kiosk-7 holds a punch of the period
	if got := put(auth.Payroll, `{`+february+`}`); got.status != 200 {
		t.Errorf("a new period: %d %s", got.status, got.body)
	}
	got := put(auth.Payroll, `{`+february+`,"closed":true}`)
	if p := got.problem(t); got.status != 400 || p.Field != "closed" || !strings.Contains(p.Detail, "kiosk-7 is outstanding") {
		t.Errorf("closing an incomplete period: %d %+v", got.status, p)
	}
	if got := put(auth.Payroll, `{`+february+`,"closed":true,"accept_incomplete":true}`); got.status != 200 || !mustDecode[changedPeriod](t, got.body).Closed {
		t.Errorf("closing it nevertheless: %d %s", got.status, got.body)
	}
	if got := put(auth.Manager, `{`+february+`}`); got.status != 200 || mustDecode[changedPeriod](t, got.body).Closed {
		t.Errorf("opening it again: %d %s", got.status, got.body)
	}
	s.hear(board.Contact{Source: "kiosk-7", LastContact: now.Add(-2 * time.Minute)})
	if got := put(auth.Payroll, `{`+february+`,"closed":true}`); got.status != 200 || !mustDecode[changedPeriod](t, got.body).Complete {
		t.Errorf("closing a complete period: %d %s", got.status, got.body)
	}
	for body, field := range map[string]string{`{"from":"2026-02-28","to":"2026-02-01"}`: "from", `{"from":"yesterday","to":"2026-02-01"}`: "from", `{"from":"2020-02-01","to":"2026-02-01"}`: "to"} {
		if got := put(auth.Payroll, body); got.status != 400 || got.problem(t).Field != field {
			t.Errorf("%s: %d %s", body, got.status, got.body)
		}
	}
	if got := put(auth.Employee, `{`+february+`}`); got.status != 403 {
		t.Errorf("an employee closes a period: %d", got.status)
	}
	list := h.get(t, "/v1/periods", auth.Payroll, "pay")
	if answer := mustDecode[struct {
		Periods []wirePeriod `json:"periods"`
	}](t, list.body); len(answer.Periods) != 1 || answer.Periods[0].Name != "2026-02" {
		t.Errorf("the periods are %s", list.body)
	}
}

func TestUncheckedDaysAreNeverCalledComplete(t *testing.T) {
	s := newStaffedShop(t)
	s.exec(`DELETE FROM sources WHERE company_id = $1`)
	h := s.serve(t, func(_ *Config, d *Deps) {
		d.Settle = func(context.Context, fold.Settlement, time.Duration) fold.Settled {
			return fold.Settled{After: "ben"}
		}
	})

	const period = `{"from":"2026-02-01","to":"2026-02-27","closed":true`
	for _, c := range []struct {
		method, path, body string
		status             int
		want               string
	}{
		{"GET", "/v1/totals?from=2026-02-01&to=2026-02-27", "", 200, `"unchecked":"employees after ben"`},
		{"GET", "/v1/totals?from=2026-02-01&to=2026-02-27", "", 200, `"complete":false`},
		{"PUT", "/v1/periods/p", period + `}`, 503, "employees after ben"},
		{"PUT", "/v1/periods/p", period + `,"accept_incomplete":true}`, 200, `"complete":false`},
	} {
		got := h.send(t, request{method: c.method, path: c.path, body: c.body, authorization: h.as(t, auth.Payroll, "pay")})
		if got.status != c.status || !strings.Contains(string(got.body), c.want) {
			t.Errorf("%s %s %s: %d %s, want %d with %s", c.method, c.path, c.body, got.status, got.body, c.status, c.want)
		}
	}
}
