package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestCompanyIsSetUpByAPI(t *testing.T) {
	longtest.Keep(t, "it is the main path of a company's settings")
	t.Parallel()
	s := newShop(t)
	want := func(text string) {
		t.Helper()
		c := Call[object](s, s.Token, "GET /v1/company?fresh=1", nil, 200)
		if got := fmt.Sprintf("%v %v %v", c["name"], c["setup_done"], c["pay_period"]); got != text {
			t.Errorf("the company is %q, want %q", got, text)
		}
	}
	want("Shop false map[rhythm:monthly]")
	s.Post("/v1/roster/employees", object{"employee": "ann", "name": "Ann"})
	want("Shop true map[rhythm:monthly]")
	for range 2 {
		Call[object](s, s.Token, "PUT /v1/company", object{
			"name": "Café", "zone": "Europe/Berlin", "preset": "germany", "self_approval": true, "setup_done": false,
			"pay_period": object{"rhythm": "fortnightly", "anchor": "2026-01-05"},
		}, 200)
	}
	Call[object](s, s.Token, "PUT /v1/company", object{"pay_period": object{"rhythm": "weekly"}}, 200)
	for field, body := range map[string]object{
		"name": {"name": " ", "zone": "UTC"}, "zone": {"name": "Other", "zone": "Mars"}, "preset": {"preset": "x"}, "country": {"country": "Germany"},
		"pay_period.rhythm": {"pay_period": object{}}, "pay_period.anchor": {"pay_period": object{"rhythm": "monthly", "anchor": "2026-01-31"}},
	} {
		if got := Call[object](s, s.Token, "PUT /v1/company", body, 400); got["field"] != field {
			t.Errorf("%v: got %v, want a refusal of %s", body, got, field)
		}
	}
	want("Café false map[rhythm:weekly]")
	if log := s.Run("audit-log", s.Company, s.database()); strings.Count(log, "document  profile") != 2 {
		t.Errorf("want two changes of the profile in the audit log:\n%s", log)
	}

	add := func(query, country string) int {
		return Call[struct{ Added int }](s, s.Token, "POST /v1/company/holidays"+query, object{"country": country}, 200).Added
	}
	if got := []int{add("?impact=1", "DE"), add("", "DE"), add("", "DE")}; !slices.Equal(got, []int{36, 36, 0}) {
		t.Errorf("a preview and two requests add %v holidays, want four years of nine, once", got)
	}
	both := Call[struct{ Added int }](s, s.Token, "POST /v1/company/holidays?impact=1", object{"country": "US", "dates": "both"}, 200).Added
	if observed := add("?impact=1", "US"); both <= observed {
		t.Errorf("both dates add %d holidays, want more than the %d observed ones", both, observed)
	}
	add("", "FR")
	Call[object](s, s.Token, "POST /v1/company/holidays", object{"country": "XX"}, 400)
	Call[object](s, s.Token, "POST /v1/company/holidays", object{"country": "FR", "dates": "all"}, 400)
	got := Stored[attendance.Settings](s, "settings")
	if len(got) != 2 || got[0].Zone != "Europe/Berlin" || got[0].Pay == nil || !got[0].SelfApproval || got[0].Calendar != "DE" || got[1].Calendar != "FR" {
		t.Errorf("want the German rules from the start, and French holidays from this year: %+v", got)
	}
}

func TestCompanyRoutesCheckRoles(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann")
	for role, read := range map[string]int{"employee": 403, "kiosk": 403, "payroll": 200} {
		token := s.TokenOf(role, "ann")
		Call[object](s, token, "GET /v1/company", nil, 200)
		for _, path := range []string{"presets", "countries", "source-names"} {
			Call[object](s, token, "GET /v1/"+path, nil, read)
		}
		for _, line := range []string{"PUT /v1/company", "POST /v1/company/holidays", "PUT /v1/source-names/a", "DELETE /v1/source-names/a"} {
			Call[object](s, token, line, object{}, 403)
		}
	}
}

func TestCompanyCountsChangedDays(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann", "bob")
	s.WorkedHours("ann", 3, 9)
	s.WorkedHours("ann", 2, 9)
	s.WorkedHours("bob", 2, 7)
	stored := Stored[object](s, "settings")[0]
	stored["pay"] = object{"overtime": object{"daily_after_minutes": 480}}
	s.AwaitFollowers()
	for from, days := range map[int]int{-30: 2, -2: 1, 0: 0} {
		stored["effective_from"] = s.DateIn(from)
		got := Call[struct{ Impact effect.Impact }](s, s.Token, "POST /v1/roster/settings?impact=1", stored, 200).Impact
		if got.Days != days || got.People != min(days, 1) || !got.Exact {
			t.Errorf("overtime from day %d: got %+v, want exactly %d days", from, got, days)
		}
	}
	Call[object](s, s.Token, "POST /v1/roster/employees?impact=1", object{"employee": "eve", "name": "Eve"}, 200)
	Call[object](s, s.Token, "GET /v1/employees/eve?fresh=1", nil, 404)
	Call[object](s, s.Token, "PUT /v1/company", object{"preset": "california"}, 200)
	got := Stored[attendance.Settings](s, "settings")
	if len(got) != 2 || got[0].Pay != nil || got[1].Pay == nil || got[1].EffectiveFrom.String() != s.DateIn(0) {
		t.Errorf("want no trace of the previews, and the preset from today: %+v", got)
	}
}

func TestJoinedHolidaysImportAgainUnchanged(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.given("holidays calendar,date,name x,<9>,A x,<9>,B")
	s.Post("/v1/roster/holidays", Stored[object](s, "holidays"))
	s.wantView(shown("/v1/roster/holidays?fresh=1", "entries.0.name"), "A / B")
}
