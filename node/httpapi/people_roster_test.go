package httpapi

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/files/rosterfile"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
)

// rosterOf is the roster of the people in memory. It stores no other entries than employees.
type rosterOf struct {
	rosterfile.Store
	sheets *sheets
	saved  []roster.Employee
	change roster.Change
	actor  board.Actor
	asked  roster.Query
	pins   map[string]string // hashes by employee
}

func (r *rosterOf) Settings(ctx context.Context, company string) (list []attendance.Settings, err error) {
	return r.sheets.rules.Settings, r.sheets.AtHome(ctx, company, func(string) error { return nil })
}

func (r *rosterOf) PINHashes(ctx context.Context, company string, _ []string) (map[string]string, error) {
	return r.pins, r.sheets.AtHome(ctx, company, func(string) error { return nil })
}

func (r *rosterOf) RosterPeople(_ context.Context, _ string, q roster.PeopleQuery, look board.Look) (list []roster.Person, age time.Duration, err error) {
	if q.Employee != "" {
		return []roster.Person{{Employee: q.Employee}}, 0, nil
	}
	for _, p := range r.sheets.people {
		if p.Employee > q.After && len(list) < q.Limit {
			list = append(list, roster.Person{Employee: p.Employee, Name: p.Name, Badges: []string{"04-" + p.Employee}, PIN: r.pins[p.Employee] != ""})
		}
	}
	return list, r.sheets.age(look), nil
}

func (r *rosterOf) SaveEmployees(ctx context.Context, c roster.Change, list []roster.Employee) ([]roster.Outcome, error) {
	r.saved, r.change, r.actor = append(r.saved, list...), c, board.ActorOf(ctx)
	outcomes := make([]roster.Outcome, len(list))
	for i := range outcomes {
		outcomes[i].State = roster.Created
	}
	return outcomes, nil
}

func (r *rosterOf) RosterPage(_ context.Context, _ string, q roster.Query, look board.Look) (page roster.Page, age time.Duration, err error) {
	r.asked = q
	page.Entries = []jsontext.Value{}
	for i, p := range r.sheets.people {
		if (len(q.After) > 0 && p.Employee <= q.After[0]) || (q.Team != "" && p.Team != q.Team) {
			continue
		}
		text, err := json.Marshal(map[string]string{"employee": p.Employee, "name": p.Name, "team": p.Team}, json.Deterministic(true))
		if err != nil {
			return page, 0, err
		}
		if page.Entries = append(page.Entries, text); len(page.Entries) == q.Limit && i < len(r.sheets.people)-1 {
			page.Next = []string{p.Employee}
			break
		}
	}
	return page, r.sheets.age(look), nil
}

func withPeople(r *rosterOf) func(*Config, *Deps) {
	return func(_ *Config, d *Deps) { d.Roster = r }
}

func TestTheRosterIsChangedAsFilesChangeIt(t *testing.T) {
	s := newSheets(t)
	r := &rosterOf{sheets: s}
	h := newHarness(t, withSheets(s), withPeople(r))
	csv := http.Header{"Content-Type": {"text/csv; charset=utf-8"}}
	post := request{method: "POST", path: "/v1/roster/employees", authorization: h.as(t, auth.Manager, "boss"), header: csv,
		body: "employee;name;pin\r\ndora;Dora;0042\r\nemil;;\r\n"}
	got := h.send(t, post)
	want := `{"read":2,"created":1,"changed":0,"unchanged":0,"refused":[{"number":3,"code":"invalid","field":"name","detail":"must not be empty"}],"file":{`
	if got.status != http.StatusOK || !strings.HasPrefix(string(got.body), want) {
		t.Fatalf("answered %d %s, want %s", got.status, got.body, want)
	}
	if len(r.saved) != 1 || !roster.CheckPIN(r.saved[0].PINHash.Value, "0042") || r.change.Rebuild || r.change.Today.String() != "2026-03-01" ||
		r.actor != (board.Actor{Name: "boss", Role: "manager"}) {
		t.Errorf("saved %+v by %+v with %+v", r.saved, r.actor, r.change)
	}
	post.header, post.path, post.body = nil, post.path+"?rebuild=1", `[{"employee":"finn","name":"Finn"},{"employee":"gina","name":"Gina"}]`
	if got := h.send(t, post); got.status != http.StatusOK || len(r.saved) != 3 || !r.change.Rebuild {
		t.Errorf("answered %d %s; saved %+v", got.status, got.body, r.saved)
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
		if got := h.send(t, c.request); got.status != c.status || len(r.saved) != 3 {
			t.Errorf("%s: answered %d %s, want %d; saved %+v", name, got.status, got.body, c.status, r.saved)
		}
	}
	for range maxRosterChanges {
		h.importing <- struct{}{}
	}
	if got := h.send(t, post); got.status != http.StatusOK {
		t.Errorf("a small change while others import: %d %s, want 200", got.status, got.body)
	}
	post.body += strings.Repeat(" ", smallRosterBody)
	if got := h.send(t, post); got.status != http.StatusServiceUnavailable || got.problem(t).Code != punch.Overloaded {
		t.Errorf("a large change while others import: %d %s", got.status, got.body)
	}
}

func TestTheRosterIsReadInPages(t *testing.T) {
	s := newSheets(t)
	r := &rosterOf{sheets: s}
	h := newHarness(t, withSheets(s), withPeople(r))
	type answer struct {
		Entries []map[string]string `json:"entries"`
		Next    string              `json:"next"`
	}
	var names []string
	for path := "/v1/roster/employees?limit=1"; ; {
		got := h.get(t, path, auth.Payroll, "pay")
		a := mustDecode[answer](t, got.body)
		names = append(names, a.Entries[0]["employee"])
		if got.header.Get("Age") != "5" || got.header.Get("Etag") == "" {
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
	for path, want := range map[string]roster.Query{
		"absences?employee=anna": {Kind: roster.Absences, Team: "paint", Employee: "anna"}, "holidays": {Kind: roster.Holidays}, "settings": {Kind: roster.Settings},
	} {
		got := h.send(t, request{method: "GET", path: "/v1/roster/" + path, authorization: team})
		if got.status != http.StatusOK || r.asked.Kind != want.Kind || r.asked.Team != want.Team || r.asked.Employee != want.Employee {
			t.Errorf("%s for the manager of a team: %d, asked %+v, want %+v", path, got.status, r.asked, want)
		}
	}
	for path, status := range map[string]int{"employees?team=body": 403, "holidays?employee=anna": 400, "employees?cursor=YQ": 400, "wages": 404} {
		if got := h.send(t, request{method: "GET", path: "/v1/roster/" + path, authorization: team}); got.status != status {
			t.Errorf("%s: answered %d %s, want %d", path, got.status, got.body, status)
		}
	}
}
