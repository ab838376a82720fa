package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// costsBetween returns the planned and the actual cost of the team bar, and what they leave out.
func (s *Shop) costsBetween(from, to int) string {
	s.T.Helper()
	got := Call[struct {
		Total       struct{ Planned, Actual string }
		WithoutRate []struct {
			Employee string
			LeftOut  []string `json:"left_out"`
		} `json:"without_rate"`
	}](s, s.Token, fmt.Sprintf("GET /v1/costs?fresh=1&team=bar&from=%s&to=%s", s.DateIn(from), s.DateIn(to)), nil, 200)
	return fmt.Sprint(got.Total.Planned, " ", got.Total.Actual, " ", got.WithoutRate)
}

func (s *Shop) wantCostsBetween(from, to int, want string) {
	s.T.Helper()
	if got := s.costsBetween(from, to); got != want {
		s.T.Errorf("from %s to %s, the planned and the actual cost are %s, want %s", s.DateIn(from), s.DateIn(to), got, want)
	}
}

// newSalaryShop pays Sam 700 a week for eight hours from Monday to Friday. It returns a Monday that is three to four weeks ago.
func newSalaryShop(t *testing.T) (s *Shop, monday int) {
	t.Helper()
	s = newOwnedShop(t)
	today, err := time.Parse(time.DateOnly, s.DateIn(0))
	s.must(err)
	monday = -21 - (int(today.Weekday())+6)%7
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	start := s.DateIn(monday - 7)
	s.store("settings", object{
		"effective_from": start, "zone": zone, "week_start": "monday", "time_off": object{"unpaid": []string{"unpaid"}},
		"pay": object{"overtime_tiers": []object{{"basis": "day", "after_minutes": 480, "multiplier": 2}}},
	})
	shift := object{"start": "08:00", "end": "16:00"}
	s.store("schedules", object{"schedule": "office", "effective_from": start, "cycle_start": start, "cycle": []any{shift, shift, shift, shift, shift, nil, nil}})
	s.store("employees", object{"employee": "sam", "name": "Sam", "team": "bar", "active_from": start})
	s.store("assignments", object{"employee": "sam", "schedule": "office", "from": start})
	s.given(`POST /v1/wages {"changes":[{"employee":"sam","salary":700,"per":"week"}]}`)
	return s, monday
}

// store adds an entry to the roster, also for old dates.
func (s *Shop) store(kind string, entry object) {
	s.T.Helper()
	if got := Call[struct{ Refused []object }](s, s.Token, "POST /v1/roster/"+kind+"?rebuild=1", entry, 200); len(got.Refused) > 0 {
		s.T.Fatalf("%v is refused: %v", entry, got.Refused)
	}
}

func (s *Shop) unpaidLeave(from, to int) (list []object) {
	for day := from; day <= to; day++ {
		list = append(list, object{"employee": "sam", "date": s.DateIn(day), "kind": "unpaid", "part": "full"})
	}
	return list
}

func TestUnpaidLeaveLowersASalary(t *testing.T) {
	t.Parallel()
	s, monday := newSalaryShop(t)
	// take enters leave, after it has checked the preview's figures for open and closed runs.
	take := func(from, to int, want string) {
		t.Helper()
		const line = "POST /v1/roster/absences?rebuild=1"
		cost := Call[struct {
			Impact struct{ Cost struct{ Past, Closed string } }
		}](s, s.Token, line+"&impact=1", s.unpaidLeave(from, to), 200).Impact.Cost
		if got := cost.Past + " " + cost.Closed; got != want {
			t.Errorf("the preview of leave from %s to %s has %s, want %s", s.DateIn(from), s.DateIn(to), got, want)
		}
		Call[object](s, s.Token, line, s.unpaidLeave(from, to), 200)
		s.send(s.Token, s.expand("GET /v1/export/totals?from=<-35>&to=<0>", ""), nil, nil) // it waits for the folds
	}
	take(monday, monday+4, "-700.00 0.00")
	s.wantCostsBetween(monday, monday+6, "0.00 0.00 []")
	s.wantCostsBetween(monday+5, monday+6, "0.00 0.00 []")

	next := monday + 7
	take(next+1, next+1, "-140.00 0.00")
	s.wantCostsBetween(next, next+4, "400.00 400.00 []")
	s.wantCostsBetween(next+5, next+6, "160.00 160.00 []")

	s.closeDays("first", monday, next+6, true)
	take(next+2, next+2, "0.00 -140.00")
	s.wantCostsBetween(next, next+6, "420.00 560.00 []")
	s.wantCostsBetween(next+7, next+13, "700.00 560.00 []")
}

func TestCostsNameOvertimeBesideASalary(t *testing.T) {
	t.Parallel()
	s, monday := newSalaryShop(t)
	s.enterWork("sam", monday+14, 10)
	s.wantCostsBetween(monday+14, monday+20, "700.00 700.00 [{sam [overtime]}]")

	file := s.send(s.Token, s.expand("GET /v1/costs?format=csv&fresh=1&team=bar&from=<-14>&to=<1>", ""), nil, nil)
	until := file.header.Get("Punchclock-Complete-Until")
	if until == "" || file.header.Get("Punchclock-Outstanding") != "0" {
		t.Errorf("the download has the headers %v, want its completeness", file.header)
	}
	row := s.records(file.body)[0]
	if row["without_rate"] != "true" || row["left_out"] != "overtime" || row["complete"] != "false" || row["complete_until"] != until {
		t.Errorf("the download is %q, want it to lack Sam's overtime, and to be complete only until %s", file.body, until)
	}

	s.given(`POST /v1/wages {"changes":[{"employee":"sam","salary":700,"per":"week","hourly":20}]}`)
	s.wantCostsBetween(monday+14, monday+20, "700.00 780.00 []")
}

func TestCostsPriceOrNamePayoutsOfBalances(t *testing.T) {
	t.Parallel()
	s, monday := newSalaryShop(t)
	pay := func(day int, entry object) {
		t.Helper()
		entry["id"], entry["type"], entry["date"] = IDAt(s.At(0, 0)), "payout", s.DateIn(day)
		s.Post("/v1/employees/sam/balance-entries?overdraw=1", entry)
	}
	Call[object](s, s.Token, "PUT /v1/leave-allowances", object{"allowances": []object{{"kind": "vacation", "days": 30}}}, 204)
	pay(monday, object{"kind": "vacation", "hours": 3})
	s.wantCostsBetween(monday, monday, "100.00 100.00 [{sam [payouts]}]")

	s.given(`POST /v1/wages {"changes":[{"employee":"sam","salary":700,"per":"week","hourly":20}]}`)
	s.wantCostsBetween(monday, monday, "100.00 160.00 []")
	pay(monday+1, object{"kind": "vacation", "days": 2})
	s.wantCostsBetween(monday, monday+1, "200.00 260.00 [{sam [payouts]}]")
}

func TestALargeCompanyGetsTheCostsOfAYear(t *testing.T) {
	longtest.Skip(t, "it prices a year of 430 people")
	t.Parallel()
	s := newOwnedShop(t)
	const people = 430
	var staff, rates strings.Builder
	for i := range people {
		fmt.Fprintf(&staff, "p%d,Person %[1]d,bar\n", i)
		fmt.Fprintf(&rates, "p%d,7,week\n", i)
	}
	Call[object](s, s.Token, "POST /v1/roster/employees", []byte("employee,name,team\n"+staff.String()), 200)
	Call[object](s, s.Token, "POST /v1/wages/import?answer=unusual_rate=keep", []byte("employee,salary,per\n"+rates.String()), 200)
	const year = "GET /v1/costs?from=<0>&to=<364>"
	for _, query := range []string{"", "&teams=bar"} {
		got := Call[struct{ Total struct{ Planned string } }](s, s.Token, s.expand(year+query, ""), nil, 200)
		if want := fmt.Sprint(people*365, ".00"); got.Total.Planned != want {
			t.Errorf("with %q, the plan costs %s, want %s", query, got.Total.Planned, want)
		}
	}
	if rows := s.records(s.send(s.Token, s.expand(year+"&teams=bar&format=csv", ""), nil, nil).body); len(rows) != people {
		t.Errorf("the download has %d rows, want %d", len(rows), people)
	}
}
