package apitest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// newWageShop pays Ben 10 an hour. He has worked eight hours three days ago, and is planned for five in two days, and for one
// on every other date.
func newWageShop(t *testing.T) *Shop {
	t.Helper()
	s := newOwnedShop(t)
	s.enterWork("ben", -3, 8)
	s.given(
		`PUT /v1/company {"country":"DE","preset":"keep","holidays":false}`, `PUT /v1/employees/ben {"team":"bar"}`,
		`POST /v1/shifts {"changes":[{"employee":"ben","date":"<2>","shift":{"start":"09:00","end":"14:00"}}]}`,
	)
	s.wantView(shown("/v1/company?fresh=1", "costs"), "none")
	s.given(`POST /v1/wages {"changes":[{"employee":"ben","hourly":10}]}`)
	return s
}

func (s *Shop) costs(token, query string) wages.Report {
	s.T.Helper()
	return Call[wages.Report](s, token, s.expand("GET /v1/costs?fresh=1&from=<-7>&to=<7>"+query, ""), nil, 200)
}

func (s *Shop) wantCosts(token, query, want string) {
	s.T.Helper()
	r := s.costs(token, query)
	if got := fmt.Sprint(r.Currency, " ", r.Total, " ", len(r.WithoutRate)); got != want {
		s.T.Errorf("with %q, the planned and the actual cost and the people without a rate are %s, want %s", query, got, want)
	}
}

func TestCostsFollowRatesAndDrafts(t *testing.T) {
	longtest.Keep(t, "it is the main path of costs")
	t.Parallel()
	s := newWageShop(t)
	s.wantView(shown("/v1/company?fresh=1", "costs"), "true")
	s.wantCosts(s.Token, "", "EUR {190.00 80.00} 3")
	s.given(
		`PUT /v1/shifts/options {"drafts":true}`, `POST /v1/wages {"changes":[{"employee":"ben","from":"<0>","hourly":"12.5"}]}`,
		`POST /v1/shifts?draft=1 {"changes":[{"employee":"ben","date":"<3>","shift":{"start":"09:00","end":"11:00"}}]}`,
	)
	s.wantCosts(s.Token, "&team=bar", "EUR {220.00 80.00} 0")
	s.wantCosts(s.Token, "&only=planned&drafts=1", "EUR {232.50 0.00} 3")
	s.wantCosts(s.Token, "&only=actual&teams=bar", "EUR {0.00 80.00} 0")
	s.wantCosts(s.Token, "&only=actual&teams=bar&except=1", "EUR {0.00 0.00} 3")
	file := s.send(s.Token, s.expand("GET /v1/costs?format=csv&from=<-7>&to=<7>&team=bar", ""), nil, nil).body
	if rows := s.records(file); len(rows) != 1 || rows[0]["planned"] != "220.00" || rows[0]["actual"] != "80.00" {
		t.Errorf("the download is %q, want Ben's row", file)
	}

	s.given(`POST /v1/wages {"changes":[{"employee":"ben","remove":true},{"employee":"ben","from":"<0>","remove":true}]}`)
	s.wantView(shown("/v1/company?fresh=1", "costs"), "none")
	got := Call[struct {
		Employees []struct{ History []wages.Change }
	}](s, s.Token, "GET /v1/wages?employee=ben", nil, 200)
	if history := got.Employees[0].History; len(history) != 4 || history[3].By != "olga" || history[3].Old.Hourly.String() != "12.50" {
		t.Errorf("the history is %+v, want two rates that Olga has set and removed", history)
	}
}

func TestWhoSetsRatesAndSeesCosts(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	manager, lead, payroll := s.promote("mia"), s.TeamManager("tom", "bar"), s.TokenOf("payroll", "pat")
	key := s.newKey(s.Token, "manage_wages")
	rate := func(members string) string {
		return `POST /v1/wages {"changes":[{"employee":"max","hourly":15},{` + members + `}]}`
	}
	const allow, own = `PUT /v1/wages/options {"managers_see_costs":true}`, `"employee":"olga","hourly":99`
	for _, c := range [][3]string{
		{s.Token, rate(own), "403 self_approval"}, {key, rate(own), "403 self_approval"}, {payroll, allow, "403 managers_see_costs"},
		{key, allow, "403 managers_see_costs"}, {manager, rate(`"employee":"ben","hourly":1`), "403"}, {payroll, rate(`"employee":"eve","hourly":1`), "404"},
		{payroll, rate(`"employee":"ben","salary":1`), "400 per"}, {payroll, rate(`"employee":"ben","job":"x","hourly":1`), "400 job"},
		{payroll, rate(`"employee":"ben","hourly":-1`), "400 hourly"}, {payroll, `PUT /v1/wages/options {"currency":"euro"}`, "400 currency"},
		{payroll, rate(`"employee":"ben"`), "400 hourly"},
		{payroll, `PUT /v1/wages/options {"supplements":{"tips":{"percent":"1"}}}`, "400 supplements"},
	} {
		s.wantFormVerdict(c[0], c[1], c[2])
	}
	s.wantCosts(payroll, "", "EUR {190.00 80.00} 3") // no refused change has given Max his rate
	for _, token := range []string{manager, lead} {
		Call[object](s, token, s.expand("GET /v1/costs?from=<0>&to=<0>", ""), nil, 403)
	}
	s.given(allow)
	s.wantCosts(lead, "", "EUR {190.00 80.00} 0")
	s.wantCosts(manager, "", "EUR {190.00 80.00} 3")
	Call[object](s, manager, "GET /v1/wages", nil, 403)

	imported := func(token, query, file string) string {
		got := Call[object](s, token, s.expand("POST /v1/wages/import"+query, ""), []byte(file), 200)
		return fmt.Sprint(got["created"], got["unchanged"], len(got["refused"].([]any)))
	}
	const file = "Name;Stundenlohn\nMAX;14,50 €\nOLGA;30 €\nBEN;11 €\n"
	for _, c := range [][3]string{{s.Token, "", "1 0 2"}, {payroll, "", "1 1 1"}, {payroll, "?date=<1>", "3 0 0"}, {key, "?date=<1>", "0 3 0"}} {
		if got := imported(c[0], c[1], file); got != c[2] {
			t.Errorf("the import with %q has created, left and refused %s, want %s", c[1], got, c[2])
		}
	}
	s.given(`PUT /v1/company {"self_approval":true}`, rate(own))
}

func TestAPreviewPredictsTheCost(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	s.enterWork("ben", -6, 7)
	s.closeDays("first", -7, -5, true)
	manager := s.promote("mia")
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	for _, c := range []struct{ route, body, want string }{
		{
			"roster/settings?rebuild=1", fmt.Sprintf(`{"zone":%q,"pay":{"overtime_tiers":[{"basis":"day","after_minutes":240,"multiplier":1.5}]}}`, zone),
			"20.00 15.00 5.00",
		},
		{"shifts/import?rebuild=1", "Name,<4>\nBEN,09:00-12:00\n", "0.00 0.00 20.00"},
		{"wages/import?date=<-7>", "Name,Hourly\nBEN,12\n", "20.00 17.00 127.00"},
	} {
		line := s.expand("POST /v1/"+c.route, "")
		var body any = []byte(s.expand(c.body, ""))
		if strings.HasPrefix(c.body, "{") {
			line, body = s.request(line + " " + c.body)
		}
		if got := s.send(manager, line+"&impact=1", body, nil); strings.Contains(string(got.body), `"cost"`) {
			t.Errorf("%s shows a manager the cost: %s", line, got.body)
		}
		impact := Call[struct {
			Impact struct {
				Until string `json:"checked_to"`
				Cost  struct{ Past, Closed, Ahead wages.Amount }
			}
		}](s, s.Token, line+"&impact=1", body, 200).Impact
		report := func() wages.Costs {
			ahead := Call[wages.Report](s, s.Token, "GET /v1/costs?only=planned&from="+s.DateIn(0)+"&to="+impact.Until, nil, 200)
			return wages.Costs{Planned: ahead.Total.Planned, Actual: s.costs(s.Token, "").Total.Actual}
		}
		before, cost := report(), impact.Cost
		Call[object](s, s.Token, line, body, 200)
		after := report()
		got := fmt.Sprint(cost.Past, cost.Closed, cost.Ahead)
		if got != c.want || after.Actual-before.Actual != cost.Past+cost.Closed || after.Planned-before.Planned != cost.Ahead {
			t.Errorf("%s predicts %s, want %s, and takes the report from %v to %v", line, got, c.want, before, after)
		}
	}
}

func TestAFileOfPeopleWithWagesSetsNoRate(t *testing.T) {
	t.Parallel()
	s := newOwnedShop(t)
	Call[object](s, s.Token, "POST /v1/roster/employees", []byte("employee,name,Hourly rate\neve,Eve,14.50\n"), 200)
	s.wantView(shown("/v1/company?fresh=1", "costs"), "none")
}

func TestRatesLeaveWithTheCompanyAndAreErasedWithAPerson(t *testing.T) {
	t.Parallel()
	s := newWageShop(t)
	s.Grant(s.Token, "max", "payroll", "", 200)
	s.wantFormVerdict(s.SessionOf(s.Invitation(s.Token, "max")), `POST /v1/wages {"changes":[{"employee":"mia","hourly":"7531.86","confirm_amount":true}]}`, "ok")
	s.given(`POST /v1/wages {"changes":[{"employee":"max","hourly":"8642.97","confirm_amount":true}]}`)
	exported := func() string { return string(s.unpacked(s.send(s.Token, "GET /v1/company/export", nil, nil).body)) }
	if all := exported(); strings.Count(all, "8642.97") < 2 {
		t.Error("the company's export lacks Max's rate, or its history")
	}
	s.given("employees employee,active_to max,<-2>")
	db, err := s.Env.OpenAsSuperuser(t.Context(), home)
	s.must(err)
	defer db.Close()
	_, err = db.EraseEmployee(t.Context(), access.Operator("test"), s.Company, "max", "asked for it", true)
	s.must(err)
	if all := exported(); strings.Contains(all, "8642.97") || !strings.Contains(all, "7531.86") {
		t.Error("after Max's erasure, the export must have Mia's rate, but neither his rate nor its history")
	}
}
