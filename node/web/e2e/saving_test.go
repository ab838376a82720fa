package e2e_test

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

// brokenHop leaves the page one endpoint, which responds to the next `failures` changes as a node does whose peer has died.
const brokenHop = `{
	const [ask, plan] = [fetch, setTimeout];
	window.setTimeout = (run, ms) => plan(run, ms === 1000 ? 0 : ms);
	window.fetch = async (url, init) => {
		if (!url.startsWith(location.origin)) throw new TypeError("Failed to fetch");
		if (init.method !== "PUT" || window.failures-- <= 0) return ask(url, init);
		return Response.json({ code: "unavailable" }, { status: 503, headers: { "Retry-After": "1" } });
	};
}`

func TestASaveIsRepeatedAfterAShortRetryAfter(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/settings", s.token, brokenHop)
	p.enter("Company name", "Corner Cafe")
	js[int](p, `window.failures = 5`)
	p.hit("Save")
	p.sees("Can’t reach Punchclock")
	if tries := 5 - js[int](p, `failures`); tries != 3 {
		t.Fatalf("the page gave up after %d tries, want 3", tries)
	}
	p.hit("Save")
	p.sees("Saved")
	if got := api[object](s, s.token, "GET /v1/company?fresh=1", nil, 200)["name"]; got != "Corner Cafe" {
		t.Errorf("the company is named %q after two failures and a success", got)
	}
}

// overtaken submits a form, and lets a colleague save while that request is under way, so that only If-Match can notice.
func (p *tab) overtaken(button string, colleague func()) {
	p.Helper()
	js[bool](p, `{
		const ask = fetch;
		window.release = undefined;
		window.fetch = async (url, init) => {
			if (["PUT", "POST"].includes(init.method)) await new Promise((done) => { window.release = done; window.fetch = ask; });
			return ask(url, init);
		};
	} true`)
	p.hit(button)
	p.await(`window.release`)
	colleague()
	js[bool](p, `release(), true`)
}

func (s *shop) colleague(line string, body object, status int) func() {
	return func() { api[object](s, s.token, line, body, status) }
}

func (s *shop) has(path, member, want string) {
	s.t.Helper()
	if got := fmt.Sprint(api[object](s, s.token, "GET "+path, nil, 200)[member]); got != want {
		s.t.Errorf("%s has the %s %s, want %s", path, member, got, want)
	}
}

func TestSettingsKeepAColleaguesSave(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	pattern := func(tuesday string) func() {
		day := object{"start": "08:00", "end": "16:00"}
		return s.colleague("POST /v1/roster/schedules", object{"schedule": "bar", "effective_from": s.DateIn(0), "cycle_start": "2024-01-01",
			"cycle": []object{day, {"start": "08:00", "end": tuesday}, day, nil, nil, nil, nil}}, 200)
	}
	pattern("16:00")()
	p := s.open("/board/settings", s.token)
	p.enter("Company name", "Corner Cafe")
	p.hit("Managers can edit")
	p.overtaken("Save", s.colleague("PUT /v1/company", object{"pay_period": object{"rhythm": "weekly"}}, 200))
	p.sees("Pay period: Monthly → Weekly")
	p.hit("Save")
	p.sees("Corner Cafe")
	s.has("/v1/company?fresh=1", "pay_period", "map[rhythm:weekly]")

	p.enter("Company name", "Harbour Cafe")
	p.overtaken("Save changes", s.colleague("PUT /v1/company", object{"week_start": "sunday"}, 200))
	p.sees("Week starts on: Monday → Sunday")
	p.hit("Save changes")
	p.await(`!document.querySelector("form [role=alert], [aria-disabled=true]")`)
	p.hit("Save") // her own save in the other form has changed the company's ETag
	p.sees("Harbour Cafe")
	s.has("/v1/company?fresh=1", "week_start", "sunday")

	p.hit("Work patterns")
	p.hit("Edit bar")
	p.enter("End on Wednesday", "18:00")
	p.overtaken("Save", pattern("12:00"))
	p.sees("Tuesday · End: 16:00 → 12:00")
	p.await(`document.querySelector("dialog [role=alert]").getBoundingClientRect().bottom < innerHeight`)
	p.await(`!document.body.innerText.includes("imported details")`)
	p.saves("Save")
	if week := apitest.Stored[attendance.Schedule](s.Shop, "schedules")[0].Cycle; week[2].End != 12*60 || week[3].End != 18*60 {
		t.Errorf("Tuesday is %+v and Wednesday %+v, want both edits", week[2], week[3])
	}

	p.hit("Holidays and leave")
	p.hit("Leave")
	p.click(".list li:nth-child(2) button")
	p.enter("Days per year", "10")
	s.colleague("PUT /v1/leave-allowances", object{"allowances": []object{{"kind": "leave", "days": 28}, {"kind": "sick"}}}, 204)()
	p.comesTo(".list", "28 days") // a refresh behind the dialog
	p.hit("Save")
	p.sees("→ 28")
	p.saves("Save")
	s.has("/v1/leave-allowances", "allowances", "[map[days:28 kind:leave] map[days:10 kind:sick]]")
}

func TestProfilesAndLayoutsKeepAColleaguesSave(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "anna")
	const anna = "/v1/employees/anna"
	p := s.tab(t)
	p.accept(s.URL() + "/board/people?person=anna#code=" + s.OwnerCode("olga"))
	p.hit("Edit")
	p.enter("Team", "bar")
	p.overtaken("Save", s.colleague("PUT "+anna, object{"name": hostile}, 204))
	p.sees("Name: ANNA → " + hostile)
	p.saves("Save")
	s.has(anna+"?fresh=1", "name", hostile)
	s.has(anna+"?fresh=1", "team", "bar")

	p.hit("Set balance")
	p.enter("Opening flexitime", "2:00")
	s.colleague("PUT "+anna, object{"name": "Anna Berg"}, 204)()
	p.saves("Save")
	s.has(anna+"?fresh=1", "name", "Anna Berg")

	p.hit("End employment")
	p.overtaken("Save", s.colleague("PUT "+anna, object{"employment": []object{{"first_day": "2020-02-03"}}}, 204))
	p.sees("→ From Feb 3, 2020")
	p.saves("Save")
	s.has(anna+"?fresh=1", "employment", "[map[first_day:2020-02-03 last_day:"+s.DateIn(0)+"]]")

	p.hit("Set allowances")
	p.enter("Sick leave", "5")
	p.overtaken("Save", s.colleague("PUT "+anna+"/leave-allowances", object{"allowances": []object{{"kind": "leave", "days": 30}}}, 204))
	p.sees("Annual leave: Company default → 30")
	p.saves("Save")
	s.has(anna+"/leave-allowances", "allowances", "[map[days:30 kind:leave] map[days:5 kind:sick]]")

	s.token = s.SessionOf(s.OwnerCode("olga"))
	p.hit("Change role")
	p.enter("Role", "manager")
	p.overtaken("Save", s.colleague("PUT "+anna+"/roles", object{"roles": []string{"payroll"}}, 200))
	p.sees("Role: Employee → Employee · Payroll")
	p.saves("Save")
	s.has(anna+"/roles", "roles", "[employee manager payroll]")

	layout := func(columns ...object) func() {
		return s.colleague("PUT /v1/payroll/layouts/x", object{"name": "Bureau", "separator": ",", "decimal_mark": ".", "columns": columns}, 200)
	}
	id := object{"field": "employee", "label": "ID"}
	layout(id)()
	p.hit("More")
	p.openPayRun(s.now.Format("2006-01") + "-01")
	p.hit("Edit Bureau")
	p.enter("Header 1", "Number")
	p.overtaken("Save", layout(id, object{"field": "team", "label": "Area"}))
	p.sees("Column 2: None → Team (Area)")
	p.saves("Save")
	s.has("/v1/payroll/layouts", "layouts", "map[x:map[columns:[map[field:employee label:Number] map[field:team label:Area]] decimal_mark:. name:Bureau separator:,]]")
}

// failingOrigin fails the page's own origin, and notes whether another endpoint gets a conditional write.
const failingOrigin = `{
	const ask = fetch;
	window.fetch = async (url, init) => {
		if (url.startsWith(location.origin)) throw new TypeError("Failed to fetch");
		window.conditional ||= Boolean(init.headers["If-Match"]);
		return ask(url, init);
	};
} true`

func TestFormsSaveThroughAnotherEndpoint(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	const path = "/v1/employees/anna/leave-allowances"
	p := s.open("/board/people?person=anna", s.token)
	p.await(`localStorage.getItem("punchclock.endpoints")`)
	p.hit("Edit")
	// A node that has just started may not have listed its peer.
	js[bool](p, fmt.Sprintf(`localStorage.setItem("punchclock.endpoints", '[%q]'), true`, s.node("us-east").PublicURL))
	js[bool](p, failingOrigin)
	p.enter("Team", "bar")
	p.saves("Save")
	p.await("window.conditional")
	p.hit("Set allowances")
	p.enter("Sick leave", "5")
	s.colleague("PUT "+path, object{"allowances": []object{{"kind": "leave", "days": 30}}}, 204)()
	p.hit("Save")
	p.sees("Annual leave: Company default → 30")
	p.saves("Save")
	s.has(path, "allowances", "[map[days:30 kind:leave] map[days:5 kind:sick]]")
}
