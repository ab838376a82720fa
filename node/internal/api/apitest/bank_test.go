package apitest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// newBankShop pays twice for work beyond two hours a day, and banks it one and a half to one for a month.
func newBankShop(t *testing.T) *Shop {
	t.Helper()
	s := newFarShop(t)
	s.given(s.bankRule(`{"months":1,"working_days":{"ratio":1.5},"rest_days":{"ratio":1.5}}`))
	return s
}

func (s *Shop) bankRule(rule string) string {
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	return fmt.Sprintf(`POST /v1/roster/settings?rebuild=1&answer=left_out=remove {"zone":%q,"pay":{"overtime_tiers":[{"basis":"day","after_minutes":120,"multiplier":2}],`+
		`"overtime_bank":%s}}`, zone, rule)
}

// enterWork adds a session by corrections, which unlike punches may be of any age. It returns the id of the clock-out.
func (s *Shop) enterWork(employee string, day, hours int) (out string) {
	for i, kind := range []string{"in", "out"} {
		at := s.At(8+i*hours, 0).AddDate(0, 0, day)
		out = IDAt(at)
		s.Post("/v1/corrections", object{"id": out, "employee": employee, "op": "add", "kind": kind, "at": at, "reason": "From the list"})
	}
	return out
}

func (s *Shop) closeDays(name string, from, to int, closed bool) {
	s.T.Helper()
	Call[object](s, s.Token, "PUT /v1/periods/"+name, object{"from": s.DateIn(from), "to": s.DateIn(to), "closed": closed, "accept_incomplete": closed}, 200)
}

// wantExport compares Ben's overtime at twice the rate, banked hours and payouts in the export of some days.
func (s *Shop) wantExport(when string, from, to int, want string) {
	s.T.Helper()
	got := s.send(s.Token, fmt.Sprintf("GET /v1/payroll/export?format=csv&fresh=1&from=%s&to=%s", s.DateIn(from), s.DateIn(to)), nil, nil)
	row := map[string]string{}
	for _, record := range s.records(got.body) {
		if record["employee"] == "ben" {
			row = record
		}
	}
	if got := fmt.Sprintf("overtime=%s banked=%s out=%s", row["overtime_hours:2"], row["banked_hours"], row["banked_paid_out_hours"]); got != want {
		s.T.Errorf("%s, the export from %d to %d has %s, want %s", when, from, to, got, want)
	}
}

// wantBank reads Ben's account twice, because the first read may store a subtotal that the second uses.
func (s *Shop) wantBank(when string, hours float64) {
	s.T.Helper()
	for range 2 {
		got := Call[struct {
			Employees []struct {
				Balance float64 `json:"balance_seconds"`
			}
		}](s, s.TokenOf("manager", "mia"), "GET /v1/overtime-bank?employee=ben", nil, 200)
		if len(got.Employees) != 1 || got.Employees[0].Balance != hours*3600 {
			s.T.Fatalf("%s, the account is %+v, want %v hours", when, got, hours)
		}
	}
}

func TestBankedOvertimeAcrossClosedRuns(t *testing.T) {
	longtest.Keep(t, "it is the main path of banked overtime")
	t.Parallel()
	s := newBankShop(t)
	out := s.enterWork("ben", -60, 8)
	s.given(`POST /v1/leave-requests {"id":"<id>","employee":"ben","kind":"banked_overtime","from":"<-55>","to":"<-53>"}`) // an hour each
	s.wantExport("at first", -65, -41, "overtime= banked=6.00 out=0.00")
	s.wantExport("at first", -40, -21, "overtime=4.00 banked=0.00 out=4.00")
	s.closeDays("first", -65, -41, true)
	s.closeDays("second", -40, -21, true)
	s.wantBank("after the expiry", 0)
	s.given(strings.Replace(s.bankRule(`{"months":2,"working_days":{"ratio":1.5},"rest_days":{"ratio":1.5}}`), `{"zone"`, `{"effective_from":"<-59>","zone"`, 1))

	s.Post("/v1/corrections", object{"id": IDAt(s.Now), "employee": "ben", "op": "retime", "target": out, "at": s.At(12, 0).AddDate(0, 0, -60), "reason": "Left at noon"})
	s.wantExport("after a late correction", -20, 0, "overtime= banked=-4.00 out=0.00")
	s.wantExport("after a late correction", -40, -21, "overtime=4.00 banked=0.00 out=4.00")
	s.wantBank("after a late correction", -6)
	s.closeDays("second", -40, -21, false)
	s.wantBank("after the payout was taken back", 0)

	s.enterWork("ben", -10, 8)
	s.closeDays("second", -40, -21, true)
	s.closeDays("third", -20, -5, true)
	s.wantBank("with new hours", 9)
	s.given("employees employee,active_to ben,<-8>")
	s.wantExport("after a back-dated last day", -20, -5, "overtime= banked=2.00 out=0.00") // less the correction
	s.wantExport("after a back-dated last day", -4, 0, "overtime=6.00 banked=0.00 out=6.00")
	totals := Call[object](s, s.Token, s.expand("GET /v1/payroll/totals?fresh=1&from=<-4>&to=<0>", ""), nil, 200)
	if totals["banked_paid_out_seconds"] != 6*3600.0 || totals["overtime_seconds"] != 6*3600.0 {
		t.Errorf("the pay run lacks the leaver's six hours: %v", totals)
	}
}

func TestBankedOvertimeOutlastsSubtotalsAndRetention(t *testing.T) {
	longtest.Skip(t, "it folds more than a year")
	t.Parallel()
	s := newFarShop(t)
	s.given(s.bankRule(`{"months":36,"working_days":{"ratio":1},"rest_days":{"ratio":1}}`))
	fold := func(day int) {
		s.send(s.Token, fmt.Sprintf("GET /v1/totals?fresh=1&from=%[1]s&to=%[1]s", s.DateIn(day)), nil, nil)
	}
	s.enterWork("ben", -450, 5)
	fold(-450)
	s.wantBank("at first", 3)
	s.enterWork("ben", -100, 4)
	fold(-100)
	s.wantBank("after a correction before the subtotal", 5)
	s.given(balanceEntry("ben", `"kind":"banked_overtime","type":"manual","date":"<-90>","hours":1,"multiplier":1.5,"reason":"From the old system"`))
	s.wantBank("after an entry before the subtotal", 6)

	s.Run("retention", "set", s.Company, "13", "--database-url="+s.Env.DatabaseURL(home))
	s.Run("retention", "apply", s.Company, "--database-url="+s.Env.DatabaseURL(home))
	s.wantBank("after retention", 6)
	s.given(balanceEntry("ben", `"kind":"banked_overtime","type":"payout","date":"<0>","hours":4`))
	s.wantExport("after a payout", -1, 0, "overtime=4.00 banked=0.00 out=4.00")
	s.wantBank("after a payout", 2)
}

func TestWhatBankedOvertimeRefuses(t *testing.T) {
	t.Parallel()
	s := newBankShop(t)
	s.enterWork("ben", -3, 4)
	s.wantBank("at first", 3)
	entry := func(members string) string { return balanceEntry("ben", `"kind":"banked_overtime",`+members) }
	s.given(`PUT /v1/payroll/layouts/all {"name":"All","separator":",","decimal_mark":".","columns":[{"field":"worked_hours","label":"H"}]}`)
	for request, want := range map[string]string{
		entry(`"type":"payout","date":"<0>","hours":3.5`):                "409 hours",
		entry(`"type":"payout","date":"<-4>","hours":1`):                 "409 hours",
		entry(`"type":"payout","date":"<3>","hours":1`):                  "400 date",
		entry(`"type":"manual","date":"<0>","hours":1,"reason":"Bonus"`): "400 multiplier",
		entry(`"type":"opening","date":"<0>","hours":1`):                 "400 type",
		leavePolicy(`,"in_lieu":{"banked_overtime":"2026-01-01"}`):       "400 kind",
		`POST /v1/corrections {"id":"<id>","employee":"ben","op":"note","source":"requested-overtime","reason":"Rush",` +
			`"from":"<1>T18:00","until":"<1>T20:00"}`: "409 source",
	} {
		if got := s.try(s.Token, byForm, change{request, request}); got.verdict != want {
			t.Errorf("%s: got %s (%s), want %s", request, got.verdict, got.said, want)
		}
	}
	line, body := s.request(s.bankRule("null"))
	for _, token := range []string{s.Token, s.TokenOf("operator", "sre")} {
		if got := Call[object](s, token, line, body, 200); !strings.Contains(fmt.Sprint(got["refused"]), "pay.overtime_bank") {
			t.Errorf("removing the last bank gives %v", got)
		}
	}
	got := s.send(s.Token, s.expand("GET /v1/payroll/export?layout=all&accept_incomplete=1&fresh=1&from=<-5>&to=<0>", ""), nil, nil)
	if got.status != 409 || !strings.Contains(string(got.body), "regular_hours") {
		t.Errorf("a layout that would pay the banked hours gives %d %s", got.status, got.body)
	}
}

func TestAManagerCannotFillOrPayOutHerOwnBank(t *testing.T) {
	t.Parallel()
	s := newBankShop(t)
	s.Token = s.SessionOf(s.OwnerCode("olga"))
	s.enterWork("mia", -3, 4)
	mia := s.promote("mia")
	Call[object](s, mia, "GET /v1/overtime-bank?employee=mia", nil, 200) // the statement, which has the button, folds her day
	for _, members := range []string{`"type":"payout","hours":1`, `"type":"manual","hours":1,"multiplier":2,"reason":"Bonus"`} {
		entry := balanceEntry("mia", `"kind":"banked_overtime","date":"<0>",`+members)
		s.wantFormVerdict(mia, entry, "403 self_approval")
		s.wantFormVerdict(s.Token, entry, "ok")
	}
}

func TestARequestForTimeOffIsCheckedAgainstTheHoursOnItsDates(t *testing.T) {
	t.Parallel()
	s := newBankShop(t)
	s.enterWork("ben", -20, 4)
	ben := s.TokenOf("employee", "ben")
	for _, day := range []int{3, 20} { // the hours expire between the two
		s.PostAs(ben, "/v1/leave-requests", object{
			"id": IDAt(s.Now.AddDate(0, 0, -day)), "employee": "ben", "kind": "banked_overtime", "from": s.DateIn(day), "to": s.DateIn(day),
		})
	}
	s.given("absences employee,kind,date ben,调休,<2>")
	got := string(s.send(ben, "GET /v1/employees/ben/leave-balances", nil, nil).body)
	for _, want := range []string{`"balance_seconds":10800,"booked_seconds":3600,"available_seconds":7200`, `"amount":3600,"short":0}`, `"amount":3600,"short":3600}`} {
		if !strings.Contains(got, want) {
			t.Errorf("want %s in %s", want, got)
		}
	}
}
