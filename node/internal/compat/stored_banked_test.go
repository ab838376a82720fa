package compat

import (
	"fmt"
	"strings"
	"time"
)

// storeBankedOvertime stores the rules of version 5, a request for overtime, hours in the bank, and a seal of their days.
func storeBankedOvertime(s *site) func() {
	first := closedDay.AddDate(0, 0, -4)
	requestedDay := first.AddDate(0, 0, 1)
	pairedDay := first.AddDate(0, 0, 2)
	last := first.AddDate(0, 0, 3)

	c := s.newTenant("banked")
	c.put("settings", fmt.Sprintf(`{"zone":"UTC","effective_from":%q,"rates_by_calendar":true,
		"outside_shift":{"standard_day":true,"overtime_requests":true,"only_requested":true},
		"pay":{"overtime_tiers":[{"basis":"day","after_minutes":240,"multiplier":2},{"basis":"standard_week","after_minutes":2400,"multiplier":2}],
		"overtime_bank":{"months":6,"working_days":{"ratio":1.5},"rest_days":{"ratio":1.5}}}}`, date(first)))
	c.put("employees", "employee,name\nbo,Bo Lind\n")
	s.call(c.token, "POST", "/v1/shifts?rebuild=1", fmt.Sprintf(`{"changes":[
		{"employee":"bo","date":%q,"shift":{"start":"08:00","end":"14:00"}},
		{"employee":"bo","date":%q,"shift":{"start":"08:00","end":"12:00"}},
		{"employee":"bo","date":%q,"shift":{"start":"08:00","end":"12:00"}}]}`, date(first), date(requestedDay), date(last)))
	s.call(c.token, "POST", "/v1/shifts?rebuild=1", fmt.Sprintf(
		`{"changes":[{"employee":"bo","date":%q,"shift":{"start":"08:00","end":"12:00","instead_of":%q}}]}`, date(pairedDay), date(last)))
	c.punch("bo", first, 8, 14)
	c.punch("bo", requestedDay, 8, 14)
	s.call(c.token, "POST", "/v1/corrections", fmt.Sprintf(
		`{"id":%q,"employee":"bo","op":"note","source":"requested-overtime","work_date":%q,"from":%q,"until":%q,"reason":%q}`,
		newID(), date(requestedDay), wholeHour(requestedDay, 12), wholeHour(requestedDay, 13), note))
	c.wantWorked("bo", requestedDay, 5*time.Hour)
	c.totals(first, last)

	const period = "/v1/periods/banked"
	dates := fmt.Sprintf(`"from":%q,"to":%q`, date(first), date(last))
	seal := func() (file string) {
		s.call(c.token, "PUT", period, `{`+dates+`,"closed":true,"accept_incomplete":true}`)
		s.await("the seal of "+period, func() bool { return strings.Contains(s.call(c.token, "GET", period+"/seal", ""), `"state":"sealed"`) })
		file = s.call(c.token, "GET", period+"/statements", "")
		s.verifyWithBoth(file)
		return file
	}
	s.writeFixtures("banked", seal())
	s.call(c.token, "PUT", period, `{`+dates+`,"closed":false}`)
	c.totals(first, last)

	span := "from=" + date(first) + "&to=" + date(last)
	account := "/v1/overtime-bank?employee=bo&" + span
	s.watchGet(c.token, "/v1/roster/settings?fresh=1", `"only_requested":true`)
	s.watchGet(c.token, "/v1/shifts?fresh=1&employee=bo&"+span, `"instead_of"`)
	s.watchGet(c.token, "/v1/corrections?"+span, "requested-overtime")
	s.watchGet(c.token, account, `"balance_seconds":16200`) // three hours of overtime, at 1.5 each
	return func() {
		before := c.totals(first, last)
		s.run("attendance", "rebuild", c.id, "--from="+date(first), "--to="+date(last), s.database())
		s.same("the totals with banked overtime after a rebuild", before, c.totals(first, last))
		s.shows(c.token, account, `"balance_seconds":16200`)
		seal()
	}
}
