package api

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/change"
)

func TestAKioskKnowsThePeople(t *testing.T) {
	s := newStaffedShop(t)
	for _, id := range []string{"anna", "ben", "carl"} {
		s.apply(change.Badges{{Badge: "04-" + id, Employee: id, From: now.AddDate(0, 0, -7).Truncate(time.Hour)}})
	}
	h := s.serve(t)
	type answer struct {
		Zone   string       `json:"zone"`
		People []wirePerson `json:"people"`
		Next   string       `json:"next"`
	}
	var found []string
	for path := "/v1/people?limit=2"; ; {
		a := mustDecode[answer](t, h.get(t, path, auth.Kiosk, "gate").body)
		for _, p := range a.People {
			found = append(found, p.Employee+" "+strings.Join(p.Badges, " "))
		}
		if a.Zone == "" {
			t.Errorf("%s names no zone", path)
		}
		if a.Next == "" {
			break
		}
		path = "/v1/people?limit=2&cursor=" + a.Next
	}
	if got := strings.Join(found, ", "); got != "anna 04-anna, ben 04-ben, carl 04-carl" {
		t.Errorf("the pages have %s", got)
	}
}

func TestWrongPINsOfAnEmployeeAreLimited(t *testing.T) {
	s := newShop(t)
	s.hireWithPIN("anna")
	h := s.serve(t)
	check := func(employee, pin string) string {
		t.Helper()
		got := h.send(t, request{method: "POST", path: "/v1/people/" + employee + "/pin", authorization: h.as(t, auth.Kiosk, "gate"), body: `{"pin":"` + pin + `"}`})
		if got.status != 200 {
			return string(got.problem(t).Code)
		}
		return string(got.body)
	}
	if got := check("anna", "4711") + check("ben", "1"); got != `{"match":true}{"match":true}` {
		t.Errorf("the right PIN, and a PIN of an employee who has none, give %s", got)
	}
	for range maxWrongPINs {
		if got := check("anna", "4712"); got != `{"match":false}` {
			t.Errorf("a wrong PIN gives %s", got)
		}
	}
	if got := check("anna", "4711"); got != "rate_limited" {
		t.Errorf("after %d wrong PINs the next one gives %s", maxWrongPINs, got)
	}
	h.wrongPINs.since = now.Add(-pinWindow)
	if got := check("anna", "4711"); got != `{"match":true}` {
		t.Errorf("a minute later the right PIN gives %s", got)
	}
}
