package api

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// employees returns the ids on the roster.
func (s *shop) employees() []string {
	s.tb.Helper()
	return s.texts(`SELECT employee_id FROM employees WHERE company_id = $1 ORDER BY 1`)
}

func TestTheRosterIsChangedAsFilesChangeIt(t *testing.T) {
	s := newShop(t)
	h := s.serve(t)
	csv := http.Header{"Content-Type": {"text/csv; charset=utf-8"}}
	post := request{method: "POST", path: "/v1/roster/employees", authorization: h.as(t, auth.Manager, "boss"), header: csv,
		body: "employee;name;pin\r\ndora;Dora;0042\r\nemil;;\r\n"}
	got := h.send(t, post)
	want := `{"read":2,"created":1,"changed":0,"unchanged":0,"refused":[{"number":3,"code":"invalid","field":"name","detail":"must not be empty"}],"file":{`
	if got.status != http.StatusOK || !strings.HasPrefix(string(got.body), want) {
		t.Fatalf("answered %d %s, want %s", got.status, got.body, want)
	}
	hashes := s.texts(`SELECT pin_hash FROM employees WHERE company_id = $1`)
	if len(hashes) != 1 || !roster.CheckPIN(hashes[0], "0042") {
		t.Errorf("the stored PINs are %q, want the hash of dora's", hashes)
	}
	actors := s.texts(`SELECT DISTINCT actor || ' ' || role FROM audit WHERE company_id = $1 AND action <> 'company'`)
	if !slices.Contains(actors, "boss manager") {
		t.Errorf("the audit log has the actors %q, want the caller", actors)
	}
	post.header, post.path, post.body = nil, post.path+"?rebuild=1", `[{"employee":"finn","name":"Finn"},{"employee":"gina","name":"Gina"}]`
	if got := h.send(t, post); got.status != http.StatusOK || len(s.employees()) != 3 {
		t.Errorf("answered %d %s; saved %+v", got.status, got.body, s.employees())
	}
	many := "employee,name\n" + strings.Repeat("x,X\n", maxRosterEntries+1)
	for name, c := range map[string]struct {
		request
		status int
	}{
		"too many entries":     {request{path: "/v1/roster/employees", body: many, header: csv}, 413},
		"no header":            {request{path: "/v1/roster/employees", body: "anna;Anna\n", header: csv}, 400},
		"a table of settings":  {request{path: "/v1/roster/settings", body: "zone\nUTC\n", header: csv}, 415},
		"an unknown kind":      {request{path: "/v1/roster/wages", body: "{}"}, 404},
		"an unknown parameter": {request{path: "/v1/roster/employees?force=1", body: "{}"}, 400},
	} {
		c.method, c.authorization = "POST", post.authorization
		if got := h.send(t, c.request); got.status != c.status || len(s.employees()) != 3 {
			t.Errorf("%s: answered %d %s, want %d; saved %+v", name, got.status, got.body, c.status, s.employees())
		}
	}
	for range largeChangeQuota.perNode {
		_, err := (&call{api: h.API, limits: &ofFile}).take(largeChangeQuota)
		s.must(err)
	}
	if got := h.send(t, post); got.status != http.StatusOK {
		t.Errorf("a small change while others import: %d %s, want 200", got.status, got.body)
	}
	post.body += strings.Repeat(" ", smallRosterBody)
	if got := h.send(t, post); got.status != http.StatusServiceUnavailable || got.problem(t).Code != punch.Overloaded {
		t.Errorf("a large change while others import: %d %s", got.status, got.body)
	}
}

func TestPastDaysChangeOnlyWithRebuild(t *testing.T) {
	h := newStaffedShop(t).serve(t)
	for _, c := range []struct{ query, want string }{{"", `"code":"conflict"`}, {"?rebuild=1", `"created":1`}} {
		got := h.send(t, request{
			method: "POST", path: "/v1/roster/settings" + c.query, authorization: h.as(t, auth.Manager, "boss"),
			body: `{"zone":"UTC","effective_from":"2026-02-28"}`,
		})
		if !strings.Contains(string(got.body), c.want) {
			t.Errorf("settings from yesterday with %q: %d %s, want %s", c.query, got.status, got.body, c.want)
		}
	}
}

func TestTheRosterIsReadInPages(t *testing.T) {
	s := newStaffedShop(t)
	h := s.serve(t)
	type answer struct {
		Entries []map[string]any `json:"entries"`
		Next    string           `json:"next"`
	}
	var names []string
	for path := "/v1/roster/employees?limit=1"; ; {
		got := h.get(t, path, auth.Payroll, "pay")
		a := mustDecode[answer](t, got.body)
		names = append(names, a.Entries[0]["employee"].(string))
		if got.header.Get("Age") == "" || got.header.Get("Etag") == "" {
			t.Errorf("headers %v, want an Age and an ETag", got.header)
		}
		if a.Next == "" {
			break
		}
		path = "/v1/roster/employees?limit=1&cursor=" + a.Next
	}
	if strings.Join(names, " ") != "anna ben carl" {
		t.Errorf("the pages have %q", names)
	}
	team := h.teamManager(t, "paint")
	boss := h.as(t, auth.Manager, "boss")
	for kind, body := range map[string]string{
		"absences": `[{"employee":"anna","date":"2026-03-02","kind":"leave"},{"employee":"ben","date":"2026-03-02","kind":"leave"},` +
			`{"employee":"carl","date":"2026-03-02","kind":"leave"}]`,
		"holidays": `{"calendar":"berlin","date":"2026-12-25","name":"Christmas"}`,
		"settings": `{"zone":"Europe/Berlin"}`,
	} {
		h.send(t, request{method: "POST", path: "/v1/roster/" + kind + "?rebuild=1", authorization: boss, body: body})
	}
	for path, want := range map[string]int{"absences": 2, "absences?employee=anna": 1, "absences?employee=ben": 0, "holidays": 1, "settings": 1} {
		got := h.send(t, request{method: "GET", path: "/v1/roster/" + path, authorization: team})
		if got.status != http.StatusOK || len(mustDecode[answer](t, got.body).Entries) != want {
			t.Errorf("%s for the manager of a team: %d %s, want %d entries", path, got.status, got.body, want)
		}
	}
	for path, status := range map[string]int{"employees?team=body": 403, "holidays?employee=anna": 400, "employees?cursor=YQ": 400, "wages": 404} {
		if got := h.send(t, request{method: "GET", path: "/v1/roster/" + path, authorization: team}); got.status != status {
			t.Errorf("%s: answered %d %s, want %d", path, got.status, got.body, status)
		}
	}
}
