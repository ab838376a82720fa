package apitest

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func balanceEntry(employee, members string) string {
	return `POST /v1/employees/` + employee + `/balance-entries {"id":"<id>",` + members + `}`
}

func leavePolicy(members string) string {
	return `PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":20},{"kind":"sick"}]` + members + `}`
}

func leaveRule(year int, members string) string {
	return leavePolicy(fmt.Sprintf(`,"rules":[{"kind":"leave","from_year":%d,%s}]`, year, members))
}

func bensFlexitime(date string) view {
	return shown("/v1/flexitime?fresh=1&employee=ben&date="+date, "employees.0.balance_seconds")
}

const (
	bensOpening = "employees employee,name,flexitime_balance,flexitime_from ben,BEN,"
	closeOneDay = `PUT /v1/periods/p {"from":"<-5>","to":"<-5>","closed":true,"accept_incomplete":true}`
)

func TestAnAdjustmentReachesALaterOpeningBalance(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	s.given(bensOpening+"20,<-5>", closeOneDay, bensOpening+"2,<-4>", timeOff("ben", "sick", "<-5>", "<-4>", "full"))
	s.wantView(bensFlexitime("<-4>"), "10800")
}

func TestPayoutsAndTimeOffInLieuUseFlexitime(t *testing.T) {
	longtest.Keep(t, "it is the main path of flexitime")
	t.Parallel()
	s := newFarShop(t)
	exportTag := func() string {
		return s.send(s.Token, s.expand("GET /v1/export/totals?fresh=1&from=<-5>&to=<-4>", ""), nil, nil).header.Get("ETag")
	}
	s.given(bensOpening+"10,<-6>", timeOff("ben", "lieu", "<-6>", "<-4>", "full"))
	s.wantView(bensFlexitime("<-4>"), "36000")
	id := IDAt(s.Now)
	payout := `POST /v1/employees/ben/balance-entries {"id":"` + id + `","type":"payout","date":"<-5>","hours":`
	removal := "DELETE /v1/employees/ben/balance-entries/" + id
	for _, step := range []string{leavePolicy(`,"in_lieu":{"lieu":"<-5>"}`), payout + "1}"} {
		before := exportTag()
		if s.given(step); exportTag() == before {
			t.Errorf("an export keeps its ETag after %s", step)
		}
	}
	Call[any](s, s.Token, removal, nil, 204)
	s.given(payout+"3}", closeOneDay, payout+"3}", leavePolicy(""), balanceEntry("ben", `"type":"manual","date":"<-4>","hours":0.5,"reason":"Travel"`))
	s.wantView(bensFlexitime("<-4>"), "19800")
	s.given(timeOff("ben", "sick", "<-5>", "<-5>", "full"))
	s.wantView(bensFlexitime("<-4>&statement=1"), "23400")
	s.wantView(bensFlexitime("<-5>"), "21600")

	Call[any](s, s.Token, removal, nil, 409)
	for form, want := range map[string]string{
		payout + "4}": "409 id", leavePolicy(`,"in_lieu":{}`): "409 in_lieu",
		balanceEntry("ben", `"type":"payout","date":"<-5>","hours":1`):             "409 date",
		balanceEntry("max", `"type":"payout","date":"<0>","hours":1`):              "400 date",
		balanceEntry("ben", `"type":"payout","date":"<0>","hours":-1`):             "400 hours",
		balanceEntry("ben", `"type":"payout","date":"<0>","days":1`):               "400 hours",
		balanceEntry("ben", `"type":"manual","date":"<0>","hours":1`):              "400 reason",
		balanceEntry("ben", `"type":"payout","date":"<0>","days":1,"kind":"sick"`): "400 kind",
		leaveRule(2026, `"days":1,"hours":1`):                                      "400 hours",
		leaveRule(2026, `"days":1,"accrual":"worked"`):                             "400 percent",
		leaveRule(2026, `"days":1,"carry_over":{"expires":"02-29"}`):               "400 expires",
	} {
		s.wantVerdict(s.try(s.Token, byForm, change{form: form}), want)
	}

	s.given(balanceEntry("max", `"type":"payout","date":"<-4>","days":2,"kind":"leave"`), balanceEntry("max", `"type":"payout","date":"<-3>","days":1,"kind":"leave"`))
	const payouts = "/v1/payouts?from=<-5>&to=<-4>&limit=1"
	s.wantView(shown(payouts, "payouts.0.name", "payouts.0.hours"), "BEN 3")
	s.wantView(shown(payouts+"&cursor="+shown(payouts, "next")(s), "payouts.0.days", "next"), "2 none")
	s.wantView(shown("/v1/history?fresh=1&employee=ben&kind=balance_entries", "entries.0.changes.0.new.reason"), "Travel")
	Call[any](s, s.TokenOf("employee", "ben"), s.expand("GET "+payouts, ""), nil, 403)
	s.Token = s.TeamManager("lea", "kitchen")
	s.wantView(shown(payouts, "payouts"), "[]")
}

func TestLeaveIsCarriedOverAndEarned(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	left := func(year int) view {
		return shown(fmt.Sprint("/v1/employees/ben/leave-balances?year=", year), "balances.0.statement.remaining")
	}
	year := s.Now.Year()
	s.given(leaveRule(year, `"days":6,"carry_over":{}`), leavePolicy(""), timeOff("ben", "leave", "<0>", "<0>", "full"))
	for i, want := range []string{"20", "5", "11", "6"} {
		s.wantView(left(year-1+i), want)
	}

	year = s.Now.AddDate(0, 0, -5).Year()
	s.given(leaveRule(year, `"hours":100,"accrual":"worked","percent":12.5`), timeOff("ben", "sick", "<0>", "<0>", "full"))
	s.WorkedHours("ben", 5, 4)
	s.wantView(paid("ben", "worked_hours"), "4.00")
	s.wantView(left(year), "0.5")
}
