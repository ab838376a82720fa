package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
)

// offered is what a list says that its caller may do, with one word such as "ana:approve,decline" for each row.
func (s *Shop) offered(token, address, list string) string {
	s.T.Helper()
	page := Call[object](s, token, s.expand("GET "+address, ""), nil, 200)
	rows := []any{page}
	if list != "" {
		rows = page[list].([]any)
	}
	var words []string
	for _, row := range rows {
		employee, _ := row.(object)["employee"].(string)
		words = append(words, employee+":"+strings.ReplaceAll(strings.Trim(fmt.Sprint(row.(object)["may"]), "[]"), " ", ","))
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

func TestListsSayWhatTheCallerMayDoWithEachRow(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "ana", "ben", "cyd", "tom")
	s.OpenSites("cyd/venice/bar")
	owner := s.SessionOf(s.OwnerCode("olga"))
	s.given(`PUT /v1/employees/ana {"team":"bar"}`, `PUT /v1/employees/tom {"team":"bar"}`)
	s.wantFormVerdict(owner, weeklySignOff, "ok")
	s.wantFormVerdict(owner, `PUT /v1/employees/tom/roles {"roles":["manager","payroll"],"teams":["bar"],"sites":["venice"]}`, "ok")
	tom, ana := s.SessionOf(s.Invitation(owner, "tom")), s.TokenOf("employee", "ana")
	ids := map[string]string{}
	for _, employee := range []string{"ana", "ben", "cyd", "tom"} {
		ids[employee] = IDAt(s.Now)
		own := s.TokenOf("employee", employee)
		s.PostAs(own, "/v1/leave-requests", object{"id": ids[employee], "employee": employee, "kind": "leave", "from": s.DateIn(0), "to": s.DateIn(0)})
		s.PostAs(own, "/v1/corrections", object{"id": IDAt(s.Now), "employee": employee, "op": "note", "work_date": s.DateIn(-1), "reason": "x"})
	}
	s.signOffPage(tom, signOffs)
	want := func(token, address, list, want string) {
		t.Helper()
		if got := s.offered(token, address, list); got != want {
			t.Errorf("%s offers %q, want %q", address, got, want)
		}
	}
	want(tom, signOffs, "employees", "ana:sign_off ben: cyd:sign_off olga: tom:")
	want(tom, "/v1/corrections", "corrections", "ana:approve,decline ben: cyd:approve,decline tom:decline")
	want(tom, "/v1/leave-requests", "requests", "ana:approve,decline,cancel ben: cyd:approve,decline,cancel tom:decline,cancel")
	want(tom, "/v1/shifts?fresh=1", "employees", "ana:correct,plan ben: cyd:correct,plan olga: tom:correct,plan")
	want(tom, "/v1/employees/ben?fresh=1", "", "ben:")
	want(tom, "/v1/employees/ben/days/<-1>/explanation", "", ":")
	want(tom, "/v1/employees/cyd/days/<-1>/explanation", "", ":correct,plan")
	want(s.TeamManager("tim", "bar"), signOffs, "employees", "ana:sign_off tom:sign_off")
	want(s.TokenOf("payroll", "pat"), "/v1/corrections", "corrections", "ana: ben: cyd: tom:")
	want(s.newKey(owner, apikey.ManageShifts), "/v1/shifts?employee=ana&fresh=1", "employees", "ana:plan")
	want(ana, "/v1/leave-requests", "requests", "ana:cancel")

	// What is offered works, and what is not offered is refused.
	page := s.signOffPage(tom, signOffs)
	s.wantFormVerdict(tom, page.signing(signOffs, "ana", "cyd"), "ok")
	s.wantFormVerdict(tom, page.signing(signOffs, "ben"), "403")
	for employee, status := range map[string]int{"ana": 200, "ben": 403, "cyd": 200, "tom": 403} {
		Call[object](s, tom, "POST /v1/employees/"+employee+"/leave-requests/"+ids[employee]+"/decision", object{"state": "approved"}, status)
	}
	want(ana, "/v1/leave-requests", "requests", "ana:") // her leave has begun
	s.wantFormVerdict(owner, `PUT /v1/company {"self_approval":true}`, "ok")
	want(tom, "/v1/leave-requests", "requests", "ana:cancel ben: cyd:cancel tom:approve,decline,cancel")
	s.wantFormVerdict(owner, fmt.Sprintf(signedWeek, true), "ok")
	want(tom, signOffs, "employees", "ana: ben: cyd: olga: tom:")
}
