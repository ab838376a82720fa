package e2e_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

// planJob gives Anna a shift at the site, from 01:00 to 09:00.
func (s *shop) planJob(day int, job string) {
	s.t.Helper()
	shift := object{"start": "01:00", "end": "09:00", "site": "soho", "job": job}
	api[object](s, s.token, "POST /v1/shifts?rebuild=1", object{"changes": []object{{"employee": "anna", "date": s.DateIn(day), "shift": shift}}}, 204)
}

// newBar is a shop whose closed run paid Anna 8 hours at the bar, which have since become serving. In the open run she
// has 9 hours at the bar, and clocked out on her phone although the site has only kiosks.
func newBar(t *testing.T, open opener) *shop {
	t.Helper()
	s := open(t, "anna")
	s.Post("/v1/roster/employees", object{"employee": "anna", "name": "Anna Berg"})
	settings := api[struct{ Entries []object }](s, s.token, "GET /v1/roster/settings", nil, 200).Entries[0]
	pay := object{"overtime_tiers": []object{{"basis": "day", "after_minutes": 480, "multiplier": 1.5}}}
	settings["workplace"] = object{
		"sites": []object{{"site": "soho", "name": "Soho", "pay_code": "S1", "pay": pay, "clock_in": "kiosk"}},
		"jobs":  []object{{"job": "bar", "name": "Bar", "pay_code": "10"}, {"job": "serving", "name": "Serving", "pay_code": "20"}},
	}
	s.Post("/v1/roster/settings?rebuild=1", settings)
	api[object](s, s.token, "PUT /v1/company", object{"pay_period": object{"rhythm": "weekly", "anchor": s.DateIn(-4)}}, 200)
	kiosk := s.TokenOf("kiosk", "door")
	for day, hours := range map[int]int{-6: 8, -3: 9} {
		s.planJob(day, "bar")
		s.Punch(kiosk, "anna", "in", s.At(24*day+1, 0))
		s.Punch(s.TokenOf("employee", "anna"), "anna", "out", s.At(24*day+1+hours, 0))
	}
	period := fmt.Sprintf(`{"from":%q,"to":%q,"closed":true,"accept_incomplete":true}`, s.DateIn(-11), s.DateIn(-5))
	state := s.Env.State()
	if err := state.Call(t.Context(), s.token, "PUT", "/v1/periods/first", period, &object{}); err != nil {
		t.Fatal(err)
	}
	s.planJob(-6, "serving")
	s.payFile(-4, 2, "format=csv&fresh=1") // waits for the folds
	return s
}

func TestAChangedJobReachesTotalsAndTheNextRun(t *testing.T) {
	t.Parallel()
	s := newBar(t, newAPIShop)
	var total attendance.Period
	line, _, _ := strings.Cut(string(s.exported("/v1/export/totals", -4, 2, "format=jsonl")), "\n")
	if err := json.Unmarshal([]byte(line), &total); err != nil {
		t.Fatal(err)
	}
	if got, want := fmt.Sprint(total.Shares), "[{soho bar true 1.5 3600 3600} {soho serving false 0 28800 28800}]"; got != want {
		t.Errorf("the export of totals has the shares %s, want %s", got, want)
	}
	for line, want := range map[string]string{
		"/adjustments": "kind:site_or_job", "/checklist": "off_site:map[count:1 ", "": "first_date:" + s.DateIn(-11),
	} {
		if got := fmt.Sprint(api[object](s, s.token, "GET /v1/pay-runs"+line, nil, 200)); !strings.Contains(got, want) {
			t.Errorf("GET /v1/pay-runs%s: want %s in %s", line, want, got)
		}
	}
}

func TestClerkExportsJobsForHerProgram(t *testing.T) {
	t.Parallel()
	s := newBar(t, newShop)
	s.Post("/v1/roster/employees", object{"employee": "sam", "name": "Sam Roth"})
	api[object](s, s.token, "PUT /v1/leave-allowances", object{"allowances": []object{{"kind": "leave", "days": 20}}}, 204)
	payout := object{"id": apitest.IDAt(s.Now), "type": "payout", "kind": "leave", "date": s.DateIn(-1), "days": 2}
	api[object](s, s.token, "POST /v1/employees/sam/balance-entries", payout, 204)
	p := s.open("/board/payrun", s.TokenOf("payroll", "pat"))
	p.await(`document.querySelectorAll(".pay-runs li").length === 2`)
	p.openPayRun(s.DateIn(-4))
	p.sees("not confirmed at the site")
	p.sees("Soho · Serving")
	save := func(name, want string, lacks ...string) {
		t.Helper()
		p.sound()
		p.hit("Save")
		p.hit("Download " + name)
		for _, amount := range lacks {
			p.sees(amount)
			p.hit("Download without them")
		}
		p.sees("Hours may be missing")
		if got := strings.ReplaceAll(string(p.download("Download anyway")), "\r\n", "|"); got != want {
			t.Errorf("%s gives\n%s, want\n%s", name, got, want)
		}
		p.await(`!document.querySelector("dialog[open]")`)
	}
	codes := func(n int) {
		for i := range n {
			p.enter(fmt.Sprint("Pay code ", i+1), fmt.Sprint(i+1))
		}
	}
	const days = "Days paid out: leave · 2 days"
	p.hit("ADP Workforce Now")
	p.enter("Text for Co Code", "XYZ")
	p.enter("Text for Batch ID", "HOURS")
	codes(4)
	js[bool](p, `HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download }, true`)
	save("ADP Workforce Now", "Co Code,Batch ID,File #,Temp Dept,Temp Cost Number,Reg Hours,O/T Hours,Hours 3 Code,Hours 3 Amount|"+
		"XYZ,HOURS,anna,10,S1,0.00,1.00,,|XYZ,HOURS,anna,20,S1,8.00,0.00,,|", days)
	p.await(`window.savedAs === "PRXYZEPI.csv"`)
	p.hit("Gusto")
	p.hit("Remove: Column 6")
	p.hit("Our employee IDs are those from Gusto")
	save("Gusto", "last_name,first_name,title,regular_hours,overtime_hours,holiday_hours,gusto_employee_id|"+
		"Berg,Anna,Bar,0.00,1.00,0.00,anna|Berg,Anna,Serving,8.00,0.00,0.00,anna|")
	p.hit("Sage Payroll (Ireland)")
	codes(6)
	save("Sage Payroll (Ireland)", "2,anna,2,10,S1,1.00,|2,anna,1,20,S1,8.00,|", days)
	p.hit("New layout")
	p.enter("Name", "Own")
	p.hit("Split by site and job")
	p.enter("Rows", "code")
	codes(7)
	p.enter("File name", "hours-{from}.txt")
	save("Own", "Employee ID,Site,Site code,Job,Job code,Pay code,Quantity|anna,Soho,S1,Bar,10,2,1.00|anna,Soho,S1,Serving,20,1,8.00|sam,,,,,7,2.00|")
	p.await(`window.savedAs === "hours-` + s.DateIn(-4) + `.txt"`)
	p.sound()
}
