package compat

import (
	"fmt"
	"strings"
	"time"
)

// storeChinasPreset sets up a company as the API of the last release did, without rates by the calendar. Its sixth day lies in the
// running pay period, so the upgrade must make it overtime although nobody does anything.
func storeChinasPreset(s *site) func() {
	first := closedDay.AddDate(0, 0, -3)
	sixth := first.AddDate(0, 0, 5)
	c := s.newTenant("china")
	s.call(c.token, "PUT", "/v1/company", fmt.Sprintf(`{"preset":"china","week_start":%q,"pay_period":{"rhythm":"fortnightly","anchor":%q}}`,
		strings.ToLower(first.Weekday().String()), date(first)))
	c.put("employees", "employee,name\nwei,Wei Zhang\n")
	for i := range 6 {
		c.punch("wei", first.AddDate(0, 0, i), 9, 18)
	}
	overtime := func() any {
		rows, _ := parse(c.totals(first, sixth)).([]any)
		return rows[0].(map[string]any)["overtime_seconds"]
	}
	if got := overtime(); got != "0" {
		s.Errorf("the release pays %v seconds of overtime, so this test proves nothing", got)
	}
	return func() {
		s.await("the overtime of the sixth day", func() bool { return overtime() == fmt.Sprint((8 * time.Hour).Seconds()) })
		s.shows(c.token, "/v1/payroll/export?format=csv&from="+date(first)+"&to="+date(sixth), "overtime_hours:2")
	}
}
