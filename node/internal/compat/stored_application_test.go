package compat

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// These subjects need the roster of storeAttendance. Their dates lie in the future, so that they change none of its days.

func storeRota(s *site) func() {
	night, free := date(lastDay.AddDate(0, 0, 10)), date(lastDay.AddDate(0, 0, 11))
	s.call(s.manager, "POST", "/v1/shifts", fmt.Sprintf(`{"changes":[
		{"employee":"anna","date":%q,"shift":{"start":"21:15","end":"05:45"}},{"employee":"anna","date":%q,"off":true}]}`, night, free))
	s.watchGet(s.manager, "/v1/shifts?fresh=1&from="+night+"&to="+free, "21:15")
	calendar := s.member(s.call(s.tokens["employee"], "PUT", "/v1/me/calendar", `{"key":"`+strings.Repeat("a", 64)+`"}`), "path")
	return func() {
		s.shows("", calendar, "1500Z") // only the night shift starts at a quarter past
		s.call(s.manager, "POST", "/v1/shifts", fmt.Sprintf(`{"changes":[{"employee":"anna","date":%q,"shift":{"start":"21:20","end":"05:45"}}]}`, night))
		s.shows("", calendar, "2000Z")
	}
}

// storeLeave stores the allowances of the company and of one person, and a request of two days in each state.
func storeLeave(s *site) func() {
	anna, year := s.tokens["employee"], time.Now().Year()+1
	s.call(s.manager, "PUT", "/v1/leave-allowances", `{"allowances":[{"kind":"leave","days":24}]}`)
	s.call(s.manager, "PUT", "/v1/employees/anna/leave-allowances", `{"allowances":[{"kind":"leave","days":27.5}]}`)
	decide := func(id, state string) {
		s.call(s.manager, "POST", "/v1/employees/anna/leave-requests/"+id+"/decision", fmt.Sprintf(`{"state":%q,"reason":"as agreed"}`, state))
	}
	ids := map[string]string{}
	for i, state := range []string{"pending", "approved", "declined", "cancelled"} {
		ids[state] = newID()
		from := time.Date(year, time.March, 1+2*i, 0, 0, 0, 0, time.UTC)
		s.call(anna, "POST", "/v1/leave-requests", fmt.Sprintf(`{"id":%q,"employee":"anna","kind":"leave","from":%q,"to":%q,"note":%q}`,
			ids[state], date(from), date(from.AddDate(0, 0, 1)), note))
		if state != "pending" {
			decide(ids[state], state)
		}
		s.watchGet(s.manager, "/v1/leave-requests?state="+state, ids[state])
	}
	balances := "/v1/employees/anna/leave-balances?year=" + strconv.Itoa(year)
	s.watchGet(s.manager, "/v1/leave-allowances", "24")
	s.watchGet(anna, balances, `"remaining":25.5`)
	return func() {
		decide(ids["approved"], "cancelled") // must find the absences that the release made for the request
		s.shows(anna, balances, `"remaining":27.5`)
		decide(ids["pending"], "approved")
		s.shows(anna, balances, `"remaining":25.5`)
	}
}

// storeRoles stores a team's manager with a device that is signed in, and an invitation for a second device.
func storeRoles(s *site) func() {
	operator := s.link("operator", "olga")
	s.awaitLink(operator)
	s.call(operator, "PUT", "/v1/employees/ben/roles", `{"roles":["manager"],"team":"kitchen"}`)
	invite := func() (code string) {
		_, list, _ := strings.Cut(s.call(operator, "POST", "/v1/invitations", `{"employees":["ben"]}`), "[")
		return s.member(list[:strings.LastIndex(list, "]")], "code")
	}
	redeem := func(code, letter string) (token string) {
		token = sessionToken(letter)
		s.call("", "POST", "/v1/session", fmt.Sprintf(`{"code":%q,"token":%q}`, code, token))
		return token
	}
	phone, unused := redeem(invite(), "e"), invite()
	s.watchGet(operator, "/v1/employees/ben/roles", "kitchen")
	s.watchGet(phone, "/v1/session", "manager")
	return func() {
		for _, device := range []string{phone, redeem(unused, "f")} {
			s.shows(device, "/v1/employees/anna/leave-balances", "leave")
			s.refuses(http.StatusForbidden, device, "GET", "/v1/employees/carla/leave-balances", "") // not in the team
		}
	}
}

// storeLayouts stores an export layout, and the other documents of a company.
func storeLayouts(s *site) func() {
	const layout = `{"name":"Löhne","separator":";","decimal_mark":",","columns":[{"field":"employee","label":"Nr."},{"field":"name","label":"Wer"}]}`
	payroll := s.tokens["payroll"]
	export := "/v1/payroll/export?layout=wages&accept_incomplete=1&from=" + date(closedDay) + "&to=" + date(closedDay)
	s.call(payroll, "PUT", "/v1/payroll/layouts/wages", layout)
	s.call(s.manager, "PUT", "/v1/company", `{"name":"Café Nord","pay_period":{"rhythm":"weekly"},"setup_done":true}`)
	s.call(s.manager, "PUT", "/v1/source-names/gate-1", `{"name":"Tür B"}`)
	s.watchGet(payroll, "/v1/payroll/layouts", "Löhne")
	s.watch("GET "+export, "ben;Ben O’Connor", func() string { return s.exportLayout(payroll, export) })
	s.watchGet(s.manager, "/v1/company?fresh=1", "Café Nord")
	s.watchGet(s.manager, "/v1/source-names", "Tür B")
	return func() {
		// All layouts share one document, so saving another rewrites the release's.
		s.call(payroll, "PUT", "/v1/payroll/layouts/other", strings.NewReplacer(";", `\t`, "Löhne", "Other").Replace(layout))
		if got := s.exportLayout(payroll, export); !strings.Contains(got, "ben;Ben O’Connor") {
			s.Errorf("GET %s lacks Ben:\n%s", export, got)
		}
	}
}
