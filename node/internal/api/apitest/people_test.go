package apitest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestPeopleAreListedByNameWithinTheCallersReach(t *testing.T) {
	longtest.Keep(t, "it is the main path of the list of people")
	t.Parallel()
	s := newShop(t, "z")
	s.Post("/v1/roster/employees", []object{
		{"employee": "a", "name": "Kim", "team": "bar"}, {"employee": "b", "name": "Kim", "team": "yard", "email": "k@example.com"},
		{"employee": "c", "name": "De Vries", "active_from": "2190-01-01"}, {"employee": "d", "name": "Abe", "active_to": "2001-01-01"},
	})
	lead := s.TeamManager("a", "bar")
	payroll := s.TokenOf("payroll", "pat")
	for _, c := range [][3]string{
		{payroll, "", "cabz"}, {s.Token, "state=all", "dcabz"}, {s.Token, "state=left", "d"}, {s.Token, "team=yard", "b"},
		{s.Token, "search=VRIE", "c"}, {s.Token, "search=K@ex", "b"}, {s.Token, "search=%25", ""}, {lead, "", "a"},
	} {
		var got strings.Builder
		for cursor, more := "", true; more; more = cursor != "" {
			page := Call[object](s, c[0], "GET /v1/employees?fresh=1&limit=2&cursor="+cursor+"&"+c[1], nil, 200)
			for _, e := range page["employees"].([]any) {
				got.WriteString(e.(object)["employee"].(string))
			}
			cursor, _ = page["next"].(string)
		}
		if got.String() != c[2] {
			t.Errorf("%q lists %q, want %q", c[1], &got, c[2])
		}
	}
	for token, want := range map[string]string{s.Token: "[bar yard]", lead: "[bar]"} {
		if got := fmt.Sprint(Call[object](s, token, "GET /v1/teams?fresh=1", nil, 200)["teams"]); got != want {
			t.Errorf("teams %s, want %s", got, want)
		}
	}
	for _, query := range []string{"state=gone", "cursor=!", "search=%ff", "limit=501"} {
		Call[object](s, s.Token, "GET /v1/employees?"+query, nil, 400)
	}
	Call[object](s, lead, "GET /v1/employees/b?fresh=1", nil, 404)
	outsiders := []string{s.TokenOf("employee", "a"), s.TokenOf("kiosk", "door")}
	for _, token := range outsiders {
		for _, path := range []string{"teams", "employees", "employees/a"} {
			Call[object](s, token, "GET /v1/"+path, nil, 403)
		}
	}
	for _, token := range append(outsiders, lead, payroll) {
		for _, line := range []string{"PUT /v1/employees/a", "PUT /v1/employees/a/badges/1", "DELETE /v1/employees/a/badges/1"} {
			Call[object](s, token, line, nil, 403)
		}
	}
}

func TestAnEditNeverTakesWhatBelongsToSomeoneElse(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ben")
	for _, c := range []struct {
		path   string
		body   object
		status int
		field  any
	}{
		{"anna", object{"name": "Anna"}, 404, nil},
		{"anna?create=1", object{}, 400, "name"},
		{"anna?create=1", object{"name": "Anna", "pin": "4716", "email": "A@example.com"}, 204, nil},
		{"anna?create=1", object{"name": "Another Anna"}, 409, "employee"},
		{"anna", object{"pin": "12"}, 400, "pin"},
		{"anna", object{"employment": []object{}}, 400, "employment"},
		{"ben", object{"email": "a@example.com"}, 409, "email"},
		{"anna/badges/ben", object{"transfer": true}, 409, "badge"},
		{"nobody/badges/7", object{}, 404, nil},
		{"ben/badges/7", object{"earlier": true}, 204, nil},
		{"7?create=1", object{"name": "Seven"}, 409, "badge"},
		{"anna/badges/7", object{}, 409, "transfer"},
		{"anna/badges/7", object{"transfer": true, "earlier": true}, 409, "earlier"},
		{"anna/badges/7", object{"transfer": true}, 204, nil},
	} {
		for range 2 { // a retry gets the same response
			if got := Call[object](s, s.Token, "PUT /v1/employees/"+c.path, c.body, c.status); got["field"] != c.field {
				t.Errorf("%s %v: got %v, want the field %v", c.path, c.body, got, c.field)
			}
		}
	}
	Call[object](s, s.Token, "DELETE /v1/employees/ben/badges/7", nil, 204)
	if anna := Call[object](s, s.Token, "GET /v1/employees/anna?fresh=1", nil, 200); anna["name"] != "Anna" || fmt.Sprint(anna["badges"]) != "[7]" {
		t.Errorf("got %v, want Anna with badge 7", anna)
	}
	held := Call[map[string][]object](s, s.Token, "GET /v1/roster/badges?fresh=1", nil, 200)["entries"]
	if len(held) != 2 || held[0]["employee"] != "ben" || held[0]["to"] != held[1]["from"] {
		t.Errorf("holdings %v, want Ben's until Anna's begins", held)
	}
}
