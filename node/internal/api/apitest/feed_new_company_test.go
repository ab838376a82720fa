package apitest

import (
	"slices"
	"testing"
)

func TestANewCompanysFeedBeginsWithTheCompany(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.given(`POST /v1/roster/employees [{"employee":"new","name":"New"},{"employee":"past","name":"Past"},` +
		`{"employee":"hired","name":"Hired","active_from":"<-20>"}]`)
	s.importFile(timecards, "Employee ID,Date,In,Out\npast,<-10>,08:00,16:00")
	datesOf := func(employee string) []string {
		return s.column(`SELECT work_date::text FROM days WHERE company_id = $1 AND employee_id = '` + employee + `' ORDER BY 1`)
	}
	s.until("the days are folded", func() bool {
		return s.rowsOf("pending") == 0 && slices.Contains(datesOf("past"), s.DateIn(-9)) && len(datesOf("hired")) == 21
	})
	if got := datesOf("new"); !slices.Equal(got, []string{s.DateIn(0)}) {
		t.Errorf("someone without a past has days on %v, want only today", got)
	}

	// Whoever asks for earlier dates gets everybody's days, also after the notes of an earlier settlement.
	totals := func(from, to int) {
		Call[object](s, s.Token, "GET /v1/payroll/totals?fresh=1&from="+s.DateIn(from)+"&to="+s.DateIn(to), nil, 200)
	}
	totals(-2, -1)
	totals(-5, -1)
	s.given(`POST /v1/roster/employees [{"employee":"later","name":"Later"}]`)
	s.until("the new person is folded", func() bool { return s.rowsOf("pending") == 0 })
	totals(-5, -1)
	for _, employee := range []string{"new", "later"} {
		if got := datesOf(employee); len(got) != 6 {
			t.Errorf("after the totals of five dates, %s has days on %v, want those and today", employee, got)
		}
	}
}
