package apitest

import (
	"fmt"
	"strings"
	"testing"
)

func TestTwoFilesByTeamPayEverybodyOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cyd")
	s.given(`PUT /v1/employees/ana {"team":"bar"}`, `PUT /v1/employees/ben {"team":"bar"}`, `PUT /v1/employees/cyd {"team":"shop"}`)
	want := func(query, want string) {
		t.Helper()
		got := s.send(s.Token, s.expand("GET /v1/payroll/export?format=csv&fresh=1&from=<-3>&to=<-1>"+query, ""), nil, nil)
		said := string(got.body)
		if got.status == 200 {
			var paid []string
			for _, row := range s.records(got.body) {
				paid = append(paid, row["employee"])
			}
			said = fmt.Sprint(paid)
		}
		if !strings.Contains(fmt.Sprint(got.status, " ", said), want) {
			t.Errorf("the export with %q gives %d %s, want %s", query, got.status, said, want)
		}
	}
	want("", "200 [ana ben cyd]")
	s.given(`PUT /v1/employees/cyd {"team":"kitchen"}`) // no file has depended on teams yet
	want("&teams=bar", "200 [ana ben]")

	s.given(`PUT /v1/employees/ben {"team":"shop"}`, `PUT /v1/employees/ben {"team":"kitchen"}`)
	want("&teams=kitchen", "(ben)")
	want("&teams=bar&except=1", `"field":"moved"`)
	want("&teams=kitchen&moved=earlier", "200 [cyd]")
	want("&teams=kitchen&moved=current", "200 [ben cyd]")
	want("&teams=bar&teams=kitchen", "200 [ana ben cyd]")

	s.given(`PUT /v1/employees/ana {"team":"kitchen"}`)
	want("&teams=bar&moved=earlier", "200 [ana ben]") // although nobody is left in it
}

func TestALayoutWithoutIDsRefusesNamesakes(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	const columns = `{"field":"last_name","label":"Last"},{"field":"first_name","label":"First"},{"field":"regular_hours","label":"Hours"}`
	s.given(
		`PUT /v1/employees/ana {"name":"Sam Lee"}`, `PUT /v1/employees/ben {"name":"Lee, Sam"}`,
		`PUT /v1/payroll/layouts/names {"name":"Names","separator":",","decimal_mark":".","columns":[`+columns+`]}`,
		`PUT /v1/payroll/layouts/ids {"name":"IDs","separator":",","decimal_mark":".","columns":[{"field":"employee","label":"ID"},`+columns+`]}`,
	)
	export := func(layout string) response {
		return s.send(s.Token, s.expand("GET /v1/payroll/export?fresh=1&accept_incomplete=1&from=<-3>&to=<-1>&layout="+layout, ""), nil, nil)
	}
	if got := export("names"); got.status != 409 || !strings.Contains(string(got.body), "the same name (ana, ben)") {
		t.Errorf("the layout without ids gives %d %s, want a conflict that names both", got.status, got.body)
	}
	if got := export("ids"); got.status != 200 {
		t.Errorf("the layout with ids gives %d %s", got.status, got.body)
	}
}
