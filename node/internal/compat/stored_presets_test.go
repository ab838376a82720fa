package compat

import (
	"fmt"
	"strings"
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
	overtime := func() string {
		rows, _ := parse(c.totals(first, sixth)).([]any)
		return fmt.Sprint(rows[0].(map[string]any)["overtime_rate_seconds"])
	}
	if got := overtime(); got != "" {
		s.Errorf("the release pays the overtime %q, so this test proves nothing", got)
	}
	return func() {
		if got, want := overtime(), "2=28800"; got != want {
			s.Errorf("after the upgrade, a week of six days has the overtime %q, want %q", got, want)
		}
	}
}
