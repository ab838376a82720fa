package apitest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

func TestNoImportGivesARowToAnIDBesideAnothersName(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", []object{
		{"employee": "11", "name": "Kim Roth"}, {"employee": "12", "name": "Lea Sand"}, {"employee": "13", "name": "Kim"},
	})
	s.Post("/v1/roster/schedules", object{"schedule": "late", "effective_from": s.DateIn(3), "cycle_start": s.DateIn(3), "cycle": []any{nil}})
	for route, rest := range map[string][2]string{
		"roster/absences":       {"Type,Date", "sick," + s.DateIn(3)},
		"roster/badges":         {"Card", "c7"},
		"roster/assignments":    {"Schedule,From", "late," + s.DateIn(3)},
		"shifts/import":         {"Date,Shift", s.DateIn(4) + ",10-18"},
		"leave-balances/import": {"Allowance,Balance,As of", "20,2," + s.DateIn(0)},
		"punch-files":           {"Date,In,Out", s.DateIn(-3) + ",10:00,18:00"},
	} {
		for _, c := range []struct{ name, query, want string }{
			{"Lea Sand", "", "[{{contradiction}}]"},
			{"Lea Sand", "?ignore=Name", "[]"},
			{"ROTH, Kim", "", "[]"},
			{"Kim", "", "[]"},
			{"Kim Meier", "", "[]"},
		} {
			file := fmt.Appendf(nil, "Employee ID,Name,%s\n11,%q,%s", rest[0], c.name, rest[1])
			got := Call[struct {
				Refused []struct{ Fault struct{ Code string } }
			}](s, s.Token, "POST /v1/"+route+c.query, file, 200)
			if fmt.Sprint(got.Refused) != c.want {
				t.Errorf("%s%s with %q refuses %v, want %s", route, c.query, file, got.Refused, c.want)
			}
		}
	}
}

func TestDoubtfulRowsCanStillBeUndone(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	file := fmt.Appendf(nil, "Employee ID,Name,Date,In,Out\nanna,Ben,%s,8:00,11:00\nanna,Anna,%s,11:00,2:00", s.DateIn(-5), s.DateIn(-4))
	for query, want := range map[string]int{"": 2, "?mode=undo": 0} {
		if got := Call[struct{ Refused []object }](s, s.Token, "POST /v1/punch-files"+query, file, 200); len(got.Refused) != want {
			t.Errorf("with %q the refusals are %v, want %d", query, got.Refused, want)
		}
	}
}

func TestAnAbsenceThatMayNotBeInForceIsRefused(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ header, first, second, query, want string }{
		{"Status", "Approved", "", "", "{1 0 0 [{unexplained?}] [] }"},
		{"Status", "Approved", "", "?means=Status:%3Dimport", "{2 0 0 [] [] }"},
		{"Status", "Rejected", "", "", "{1 0 0 [] [] }"},
		{"Date withdrawn", "", "2026-03-02", "", "{1 0 0 [{Date withdrawn}] [] }"},
		{"Date withdrawn", "", "1900-01-01", "", "{2 0 0 [] [] }"},
		{"Approved or rejected on", "", "2026-03-02", "", "{1 0 0 [{unused_column?}] [] }"},
		{"Approved or rejected on", "", "2026-03-02", "?ignore=%234", "{2 0 0 [] [] }"},
	} {
		s := newShop(t, "anna")
		file := fmt.Appendf(nil, "employee,kind,date,%s\nanna,leave,%s,%s\nanna,leave,%s,%s", c.header, s.DateIn(3), c.first, s.DateIn(4), c.second)
		s.wantImport(s.Token, "roster/absences"+c.query, file, c.want)
	}
}

func TestAFilesNamesForTypesOfLeaveAreMatched(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave"},{"kind":"unpaid"}]}`)
	file := "employee,kind,date\n"
	for i, kind := range []string{"UNPAID LEAVE", "Vacation", "vacation", "Holiday"} {
		file += "anna," + kind + "," + s.NextMarch(i+1) + "\n"
	}
	s.wantImport(s.Token, "roster/absences?dry_run=1", []byte(file), "{3 0 0 [{unexplained?}] [{kind}] }")
	s.wantImport(s.Token, "roster/absences?means=kind:Holiday%3Dnew_type", []byte(file), "{4 0 0 [] [{kind} {kind}] }")
	const want = "[{unpaid} {leave} {vacation} {Holiday}]"
	if got := fmt.Sprint(Stored[struct{ Kind string }](s, "absences")); got != want {
		t.Errorf("the kinds are %s, want %s", got, want)
	}
}

func TestAListOfStandbyKeepsTheWorkingShifts(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	for _, step := range [][4]string{
		{"anna,9-17", "{0 1 0 [] [] published}", "09:00"},
		{"anna,18-23 On call", "{0 1 0 [] [] published}", "09:00 18:00"},
		{"anna,19-23 On call", "{0 1 0 [] [] published}", "09:00 19:00"},
		{"anna,16-23 On call", "{0 0 0 [{standby}] [] }", "09:00 19:00"},
		{"anna,18-23 On call\nben,OFF", "{0 1 0 [{standby?}] [] published}", "09:00 19:00"},
		{"anna,18-23 On call\nben,OFF", "{0 1 1 [] [] published}", "18:00", "?answer=standby=keep"},
	} {
		s.wantImport(s.Token, "shifts/import"+step[3], []byte("Name,"+s.DateIn(3)+"\n"+step[0]), step[1])
		rota := s.send(s.Token, "GET /v1/shifts?fresh=1&employee=anna&from="+s.DateIn(3)+"&to="+s.DateIn(3), nil, nil).body
		var starts []string
		for _, match := range regexp.MustCompile(`"start":"(\d\d:\d\d)"`).FindAllSubmatch(rota, -1) {
			starts = append(starts, string(match[1]))
		}
		if got := strings.Join(starts, " "); got != step[2] {
			t.Errorf("after %q the shifts start at %s, want %s", step[0], got, step[2])
		}
	}
}

func TestAnImportedRotaKeepsTheStartWindowOfTheSameTimes(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	s.given(`POST /v1/shifts {"changes":[{"employee":"anna","date":"<3>","shift":{"start":"09:00","end":"17:00","start_window_minutes":30}}]}`)
	window := shown("/v1/shifts?fresh=1&employee=anna&from=<3>&to=<3>", "employees.0.days.0.planned.start_window_minutes")
	for _, step := range [][2]string{{"9-17", "30"}, {"10-18", "none"}} {
		Call[any](s, s.Token, "POST /v1/shifts/import", []byte("Name,"+s.DateIn(3)+"\nanna,"+step[0]), 200)
		s.wantView(window, step[1])
	}
}

func TestAnImportAsksIfABalanceWouldDifferFromTheFile(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	year := s.Now.Year() - 1
	s.Post("/v1/roster/employees", []object{
		{"employee": "kim", "name": "Kim"}, {"employee": "lea", "name": "Lea", "active_to": fmt.Sprint(year, "-06-30")},
	})
	Call[object](s, s.Token, "PUT /v1/leave-allowances", object{"allowances": []object{{"kind": "leave"}, {"kind": "study"}}, "rules": []object{
		{"kind": "leave", "from_year": year, "days": 20, "accrual": "prorated", "carry_over": object{}},
		{"kind": "study", "from_year": year + 1, "days": 5, "carry_over": object{}},
	}}, 204)
	for row, want := range map[string]string{
		"kim,leave,20": "1 0 0 []", "kim,leave,10": "0 0 0 [{allowance?}]", "lea,leave,20": "0 0 0 [{last_day?}]", "kim,study,5": "0 0 0 [{carry_over?}]",
	} {
		route := fmt.Sprintf("leave-balances/import?dry_run=1&date=%d-02-01", year)
		s.wantImport(s.Token, route, []byte("Employee,Type,Allowance,Balance\n"+row+",4"), "{"+want+" [] }")
	}
}

func TestALengthIsComparedInItsUnit(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", []object{{"employee": "kim", "name": "Kim Roth"}})
	s.wantImport(s.Token, "roster/absences", []byte("employee,kind,date,Amount,Unit\nkim,leave,2030-03-04,2,hours\nkim,leave,2030-03-05,8,hours"), "{2 0 0 [] [] }")
	if got := fmt.Sprint(Stored[struct{ Minutes any }](s, "absences")); got != "[{120} {<nil>}]" {
		t.Errorf("the minutes are %s, want two hours and a full day", got)
	}
	// Kim has no work pattern, so every weekday counts.
	s.wantImport(s.Token, "roster/absences", []byte("employee,kind,from,to,Days\nkim,leave,2030-03-11,2030-03-15,2"), "{0 0 0 [{days?}] [] }")
	balances := "leave-balances/import?dry_run=1&date=" + s.DateIn(0)
	s.wantImport(s.Token, balances, []byte("employee,Allowance,Balance\nkim,224,144"), "{0 0 0 [{unit?}] [] }")
	s.wantImport(s.Token, balances, []byte("employee,Allowance,Balance,Unit\nkim,224,144,hours"), "{1 0 0 [] [] }")
}
