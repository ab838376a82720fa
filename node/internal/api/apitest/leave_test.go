package apitest

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

const postLeave = "POST /v1/leave-requests"

func leaveOf(employee, from, to string) object {
	return object{"id": IDAt(time.Now()), "employee": employee, "kind": "leave", "from": from, "to": to}
}

func (s *Shop) decideLeave(token string, request object, state string, want int) {
	s.T.Helper()
	Call[object](s, token, fmt.Sprintf("POST /v1/employees/%s/leave-requests/%s/decision", request["employee"], request["id"]), object{"state": state}, want)
}

func allowanceOf(days float64) object {
	return object{"allowances": []object{{"kind": "leave", "days": days}}}
}

func TestLeaveMovesTheBalance(t *testing.T) {
	longtest.Keep(t, "it is the main path of leave")
	t.Parallel()
	s := newShop(t, "anna")
	anna := s.TokenOf("employee", "anna")
	check := func(want string) {
		t.Helper()
		b := Call[struct{ Balances []leave.Balance }](s, anna, fmt.Sprint("GET /v1/employees/anna/leave-balances?year=", s.Now.Year()+1), nil, 200).Balances[0]
		rows := Call[struct{ Entries []object }](s, s.Token, "GET /v1/roster/absences?fresh=1", nil, 200).Entries
		if got := fmt.Sprintf("%v left, %v pending, %d absences", *b.Remaining, b.Pending, len(rows)); got != want {
			t.Fatalf("got %s, want %s", got, want)
		}
	}
	Call[object](s, s.Token, "PUT /v1/leave-allowances", allowanceOf(20), 204)
	week := leaveOf("anna", s.NextMarch(1), s.NextMarch(5))
	Call[object](s, anna, postLeave, week, 201)
	Call[object](s, anna, postLeave, week, 200)
	Call[object](s, anna, postLeave, leaveOf("anna", s.NextMarch(5), s.NextMarch(6)), 409)
	check("20 left, 5 pending, 0 absences")
	entered := leaveOf("anna", s.NextMarch(5), s.NextMarch(5))
	Call[object](s, s.Token, postLeave, entered, 201)
	s.decideLeave(s.Token, week, "approved", 409)
	check("19 left, 5 pending, 1 absences")
	s.decideLeave(s.Token, entered, "cancelled", 200)
	s.decideLeave(s.Token, week, "declined", 400) // without a reason
	s.decideLeave(s.Token, week, "approved", 200)
	s.decideLeave(s.Token, week, "approved", 200)
	check("15 left, 0 pending, 5 absences")
	s.Post("/v1/roster/absences", object{"employee": "anna", "date": s.NextMarch(2), "kind": "leave", "part": "first_half"})
	Call[object](s, s.Token, "PUT /v1/employees/anna/leave-allowances", allowanceOf(3), 204)
	check("-2 left, 0 pending, 6 absences")
	s.decideLeave(anna, week, "cancelled", 200)
	s.decideLeave(s.Token, week, "approved", 409)
	check("2.5 left, 0 pending, 1 absences")

	week["to"] = s.NextMarch(6)
	Call[object](s, anna, postLeave, week, 409)
	for _, bad := range []object{
		{"id": nil}, {"id": "7"}, {"kind": "unknown"}, {"from": "soon"}, {"from": nil}, {"to": s.NextMarch(9)}, {"to": "2199-01-01"},
		{"part": "minutes"}, {"minutes": 5}, {"note": "\x00"}, {"note": strings.Repeat("x", 501)},
	} {
		body := leaveOf("anna", s.NextMarch(10), s.NextMarch(10))
		maps.Copy(body, bad)
		Call[object](s, anna, postLeave, body, 400)
	}
	for _, bad := range []object{{}, allowanceOf(-1), allowanceOf(367), {"allowances": []object{{"kind": "a"}, {"kind": "a"}}}} {
		Call[object](s, s.Token, "PUT /v1/leave-allowances", bad, 400)
	}
	Call[object](s, anna, "GET /v1/employees/anna/leave-balances?year=9999", nil, 400)
	Call[object](s, s.Token, postLeave, leaveOf("nobody", s.DateIn(0), s.DateIn(0)), 404)
}

func TestLeaveRespectsTeamsAndSelfApproval(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "mia")
	s.Post("/v1/roster/employees", object{"employee": "anna", "name": "Anna", "team": "bar"})
	anna, bar := s.TokenOf("employee", "anna"), s.TeamManager("lea", "bar")
	annas, mias := leaveOf("anna", s.DateIn(0), s.DateIn(1)), leaveOf("mia", s.DateIn(0), s.DateIn(1))
	Call[object](s, anna, postLeave, annas, 201)
	Call[object](s, s.Token, postLeave, mias, 201)
	for token, want := range map[string]string{s.Token: "[Anna MIA]", bar: "[Anna]", anna: "[Anna]"} {
		var names []string
		for cursor, more := "", true; more; more = cursor != "" {
			page := Call[struct {
				Requests []leave.Request
				Next     string
			}](s, token, "GET /v1/leave-requests?state=pending&limit=1&cursor="+cursor, nil, 200)
			names, cursor = append(names, page.Requests[0].Name), page.Next
		}
		if slices.Sort(names); fmt.Sprint(names) != want {
			t.Errorf("pending requests of %v, want %s", names, want)
		}
	}
	for _, token := range []string{anna, bar, s.TokenOf("kiosk", "door"), s.TokenOf("payroll", "pat")} {
		Call[object](s, token, postLeave, mias, 403)
		s.decideLeave(token, mias, "cancelled", 403)
		Call[object](s, token, "PUT /v1/leave-allowances", allowanceOf(99), 403)
		Call[object](s, token, "PUT /v1/employees/anna/leave-allowances", allowanceOf(99), 403)
	}
	s.decideLeave(bar, object{"employee": "anna", "id": mias["id"]}, "approved", 404)
	s.decideLeave(s.Token, mias, "approved", 403)
	Call[object](s, s.Token, "PUT /v1/company", object{"self_approval": true}, 200)
	s.decideLeave(s.Token, mias, "approved", 200)
	s.decideLeave(anna, annas, "approved", 403)
	s.decideLeave(bar, annas, "approved", 200)
	s.decideLeave(anna, annas, "cancelled", 403) // it has begun
	s.decideLeave(bar, annas, "cancelled", 200)
}

func TestLeaveWaitsInTheSampleCafe(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.LoadCafe(2, 1)
	waiting := Call[struct{ Requests []leave.Request }](s, s.Token, "GET /v1/leave-requests?state=pending", nil, 200).Requests
	policy := Call[leave.Policy](s, s.Token, "GET /v1/leave-allowances", nil, 200)
	if len(waiting) != 1 || waiting[0].Days != 5 || *policy.Allowances[0].Days != 25 {
		t.Errorf("got %+v and %+v, want one request for 5 of 25 days", waiting, policy)
	}
}

// readsAbout returns an address for every GET route of the contract but event streams, filled in from values. A route
// that can filter by employee is listed with and without the filter.
func readsAbout(t *testing.T, values map[string]string) (list []string) {
	t.Helper()
	doc, err := openapi3.NewLoader().LoadFromFile(contractFile())
	if err != nil {
		t.Fatal(err)
	}
	for path, item := range doc.Paths.Map() {
		if item.Get == nil || strings.HasSuffix(path, "/events") {
			continue
		}
		query := url.Values{}
		for _, p := range slices.Concat(item.Parameters, item.Get.Parameters) {
			if value, known := values[p.Value.Name]; known && p.Value.In == "query" {
				query.Set(p.Value.Name, value)
			} else if known {
				path = strings.Replace(path, "{"+p.Value.Name+"}", value, 1)
			}
		}
		list = append(list, path+"?"+query.Encode())
		query.Del("employee")
		list = append(list, path+"?"+query.Encode())
	}
	return slices.Compact(list)
}

func TestLeaveKindIsHiddenFromColleaguesAndKiosks(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "Anna", "team": "bar"}, {"employee": "ben", "name": "Ben", "team": "bar"}})
	const private = "physiotherapy"
	today := s.DateIn(0)
	request := leaveOf("anna", today, today)
	request["kind"], request["note"] = private, private
	Call[object](s, s.Token, postLeave, request, 201)
	reads := readsAbout(t, map[string]string{
		"employee": "anna", "date": today, "from": today, "to": today, "fresh": "1", "kind": "absences", "what": "days", "format": "csv",
		"id": s.Punch(s.Token, "anna", "in", s.At(1, 0)),
	})
	Call[object](s, s.Token, "GET /v1/totals?fresh=1&from="+today+"&to="+today, nil, 200) // folds the day
	revealing := func(token string) (paths []string) {
		for _, path := range reads {
			if strings.Contains(string(s.send(token, "GET "+path, nil, nil).body), private) {
				paths = append(paths, path)
			}
		}
		return paths
	}
	for who, token := range map[string]string{
		"a colleague": s.TokenOf("employee", "ben"), "a kiosk": s.TokenOf("kiosk", "door"), "another team's manager": s.TeamManager("lea", "kitchen"),
	} {
		if paths := revealing(token); len(paths) > 0 {
			t.Errorf("%s reads the kind of absence at %v", who, paths)
		}
	}
	if paths := revealing(s.Token); len(paths) < 8 {
		t.Errorf("the manager finds the kind only at %v, so these reads prove too little", paths)
	}
}
