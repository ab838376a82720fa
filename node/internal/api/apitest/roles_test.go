package apitest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestRolesCannotBeTakenOrLost(t *testing.T) {
	longtest.Keep(t, "it is the main path of roles")
	t.Parallel()
	s := newShop(t, "olga", "mia", "pat")
	olga := s.SessionOf(s.OwnerCode("olga"))
	s.Grant(olga, "mia", "manager", "", 200)
	s.Grant(olga, "pat", "payroll", "", 200)
	mia, pat := s.SessionOf(s.Invitation(olga, "mia")), s.SessionOf(s.Invitation(olga, "pat"))
	s.Holds(pat, "payroll", "employee")
	s.Holds(s.SessionOf(s.Invitation(mia, "olga")), "employee")
	s.Holds(s.SessionOf(s.Invitation(mia, "mia")), "manager", "employee")

	s.Grant(mia, "mia", "payroll", "", 403)
	s.Grant(olga, "olga", "manager", "", 409)
	s.Grant(olga, "pat", "operator", "", 400)
	s.Grant(olga, "pat", "payroll", "bar", 400)
	s.Grant(olga, "nobody", "manager", "", 404)
	Call[object](s, mia, "DELETE /v1/employees/pat/devices", nil, 403)
	Call[object](s, mia, "DELETE /v1/sessions/employee/olga", nil, 403)
	Call[object](s, olga, "DELETE /v1/sessions/all/olga", nil, 403)
	for _, line := range []string{"GET /v1/kiosks", "GET /v1/employees/mia/devices", "DELETE /v1/employees/mia/devices", "POST /v1/invitations"} {
		Call[object](s, pat, line, nil, 403)
	}
	for n, want := range map[int]int{0: 400, access.MaxInvited: 201, access.MaxInvited + 1: 400} {
		Call[object](s, olga, "POST /v1/invitations", object{"employees": slices.Repeat([]string{"pat"}, n)}, want)
	}
	for _, change := range []struct {
		by, employee, field, value string
		refused                    int
	}{
		{mia, "olga", "email", "mia@example.com", 1},
		{mia, "pat", "active_to", "2020-01-01", 1},
		{olga, "olga", "active_to", "2020-01-01", 1},
		{olga, "pat", "email", "pat@example.com", 0},
		{mia, "pat", "team", "office", 0},
	} {
		row := object{"employee": change.employee, "name": "Name", change.field: change.value}
		if got := Call[struct{ Refused []any }](s, change.by, "POST /v1/roster/employees", []object{row}, 200); len(got.Refused) != change.refused {
			t.Errorf("%v: refused %v, want %d refusals", row, got.Refused, change.refused)
		}
	}
	if got := Call[access.Grant](s, mia, "GET /v1/employees/pat/roles", nil, 200).Stored(); got != "employee payroll" {
		t.Errorf("after an import pat has the roles %q", got)
	}
}

func TestRolesReachSignedInDevices(t *testing.T) {
	longtest.Skip(t, "it waits until the nodes learn of the change")
	t.Parallel()
	s := newShop(t, "olga", "mia", "ben")
	olga, lost := s.SessionOf(s.OwnerCode("olga")), s.SessionOf(s.OwnerCode("olga"))
	s.Grant(olga, "mia", "manager", "", 200)
	mia, ben := s.SessionOf(s.Invitation(olga, "mia")), s.SessionOf(s.Invitation(olga, "ben"))
	keptByMia := s.SessionOf(s.Invitation(mia, "ben"))
	alias := s.SessionOf(Call[struct{ Code string }](s, mia, "POST /v1/codes", object{"role": "manager", "subject": "olga"}, 201).Code)
	s.Grant(alias, "mia", "owner", "", 403)
	s.Holds(mia, "manager", "employee")

	s.Grant(olga, "ben", "manager", "bar", 200)
	lead := s.SessionOf(s.Invitation(olga, "ben"))
	for employee, token := range map[string]string{"mia": mia, "ben": lead} {
		own := object{"id": IDAt(time.Now()), "employee": employee, "op": "add", "kind": "in", "at": s.At(1, 0), "reason": "forgot"}
		Call[object](s, token, "POST /v1/corrections", own, 201)
		Call[object](s, token, fmt.Sprintf("POST /v1/corrections/%s/decision", own["id"]), object{"decision": "accepted"}, 403)
	}
	s.Grant(olga, "mia", "employee", "", 200)
	Call[object](s, olga, "DELETE /v1/employees/olga/devices", nil, 200)
	for _, ended := range []string{lost, alias, s.Token} {
		s.Holds(ended)
	}
	s.Holds(mia, "employee")
	s.Holds(ben, "manager", "employee")
	s.Holds(keptByMia, "employee")
	s.Holds(olga, "manager", "payroll", "employee", "owner")
	if got := Call[struct{ Devices []access.Device }](s, olga, "GET /v1/employees/olga/devices", nil, 200).Devices; len(got) != 1 || !got[0].Current {
		t.Errorf("olga's devices are %+v, want only this one", got)
	}
}

func TestSelfApprovalIsTheOwnersChoice(t *testing.T) {
	longtest.Keep(t, "it is the main path of the rule on own pay")
	t.Parallel()
	s := newShop(t, "olga", "mia")
	const save = "POST /v1/roster/settings?rebuild=1"
	version := func(days int, on bool) object {
		return object{"zone": "UTC", "effective_from": s.Now.AddDate(0, 0, days).Format(time.DateOnly), "self_approval": on}
	}
	for _, on := range []bool{true, false} { // there is no owner yet
		Call[object](s, s.Token, "PUT /v1/company", object{"self_approval": on}, 200)
	}
	olga := s.SessionOf(s.OwnerCode("olga"))
	Call[object](s, s.Token, "PUT /v1/company", object{"self_approval": true}, 403)
	for _, days := range []int{-9, 0, 9} {
		Call[object](s, s.Token, save, version(days, true), 403)
	}
	Call[object](s, s.Token, save+"&impact=1", version(0, true), 403)
	if got := Stored[attendance.Settings](s, "settings"); len(got) != 1 || got[0].SelfApproval {
		t.Fatalf("refused changes left the settings %+v", got)
	}

	s.PostAs(olga, "/v1/roster/settings", version(9, true))
	Call[object](s, s.Token, save, version(8, true), 403)
	Call[object](s, s.Token, save, version(9, false), 403)
	s.Post("/v1/roster/settings", []object{version(8, false), version(10, true)})
	Call[object](s, s.Token, "PUT /v1/company", object{"zone": "Europe/Berlin"}, 200)
	Call[object](s, s.TokenOf("operator", "root"), "PUT /v1/company", object{"self_approval": true}, 200)
}
