package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

// newSaturday has a crew that has worked an unplanned day in a company that requires approval, and a manager who has done so too.
func newSaturday(t *testing.T, crew int) plant {
	t.Helper()
	s := newPlant(t, newShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{"zone": zone, "outside_shift": object{}})
	api[object](s.shop, s.TokenOf("operator", "root"), "PUT /v1/company", object{"sign_off": true}, 200)
	var people, punches []object
	for i := range crew {
		id := fmt.Sprint("worker", i)
		people = append(people, object{"employee": id, "name": fmt.Sprint("Worker ", i), "team": []string{"Press", "Paint"}[i%2]})
		punches = append(punches, s.shiftOf(id, 5)...)
	}
	s.Post("/v1/roster/employees", people)
	s.PostAs(s.TokenOf("operator", "root"), "/v1/punches/batch", object{"punches": punches})
	s.settledHours("from=" + s.dateOn(5) + "&to=" + s.dateOn(5))
	return s
}

func (s plant) shiftOf(employee string, day int) (punches []object) {
	for kind, at := range map[string]time.Time{"in": s.on(day, 6, 0), "out": s.on(day, 14, 0)} {
		punches = append(punches, object{"id": idAt(at), "employee": employee, "kind": kind})
	}
	return punches
}

func TestASaturdayOf40PeopleIsApprovedInThreeClicks(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 40)
	const unpaid = "Not included: 320:00 outside the shifts, which await approval."
	p := s.open(fmt.Sprintf("/board/timesheets?from=%s&to=%s", s.dateOn(0), s.dateOn(6)), s.token)
	p.do(chromedp.EmulateViewport(1366, 768))
	p.hit("Sign off")
	p.await(fmt.Sprintf(`document.querySelector("dialog[open]").innerText.includes(%q)`, unpaid))
	p.sound()

	p.visitPayRun(s.dateOn(0))
	p.sees(unpaid)
	p.sees("40 days have time that awaits approval")
	p.await(`[` + labelled("button", "Download CSV") + `, document.querySelector(".pay-checks strong")]
		.every((e) => e.getBoundingClientRect().bottom < innerHeight)`)
	p.sound()

	p.hit("Requests")
	p.sees("40 people · 320:00")
	p.sound()
	p.hit("Decide")
	p.sound()
	p.submit("Approve 320:00")
	p.sees("No requests are waiting")
	for employee, hours := range s.settledHours("from=" + s.dateOn(5) + "&to=" + s.dateOn(5)) {
		if employee != "anna" && employee != "mia" && (hours.Total != 8*3600 || hours.Unapproved != 0) {
			t.Errorf("%s has %+v, want eight paid hours", employee, hours)
		}
	}
}

func TestABulkDecisionNamesWhatItCouldNotDecide(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 4)
	operator := s.TokenOf("operator", "root")
	s.PostAs(operator, "/v1/punches/batch", object{"punches": append(s.shiftOf("mia", 5), s.shiftOf("worker0", 6)...)})
	s.settledHours("from=" + s.dateOn(5) + "&to=" + s.dateOn(6))
	p := s.open("/board/requests", s.token)
	p.sees("Time outside the shift · 48:00")
	p.enter("Team", "Press")
	p.hit("Decide all")
	p.enter("Decision", "decline")
	p.enter("Reason", hostile)
	p.submit("Decline 24:00")

	p.sees("3 people · 24:00 Mia Novak")
	p.sees("1 is for another manager")
	p.hit("Decide")
	s.PostAs(operator, "/v1/punches/batch", object{"punches": []object{
		{"id": idAt(s.on(5, 15, 0)), "employee": "worker1", "kind": "in"}, {"id": idAt(s.on(5, 16, 0)), "employee": "worker1", "kind": "out"},
	}})
	p.hit("Approve 16:00")
	p.sees("Days decided: 1. These were not: Worker 1")
	p.sees("its punches have changed")
	p.sound()
	hours := s.settledHours("from=" + s.dateOn(5) + "&to=" + s.dateOn(6))
	got := fmt.Sprint(hours["worker0"].Total, hours["worker1"].Total, hours["worker3"].Total, hours["mia"].Total)
	if want := "0 0 28800 0"; got != want {
		t.Errorf("the paid seconds are %s, want %s", got, want)
	}
}

func TestOfTwoBrowsersOnlyTheFirstDecides(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 20)
	first, second := s.open("/board/requests", s.token), s.open("/board/requests", s.TokenOf("manager", "max"))
	dayPage := s.open(fmt.Sprintf("/board/timesheets?from=%[1]s&to=%[1]s&date=%[1]s&employee=worker0", s.dateOn(5)), s.token)
	dayPage.sees("Approve a part")
	first.hit("Decide")
	second.hit("Decide")
	second.enter("Decision", "decline")
	second.enter("Reason", "Nobody asked")
	first.submit("Approve 160:00")
	second.hit("Decline 160:00")
	second.sees("Days decided: 0. These were not:")
	second.sees("Another manager has decided it")
	dayPage.hit("Approve")
	dayPage.sees("Another manager has decided it")
	if got := api[struct{ Corrections []object }](s.shop, s.token, "GET /v1/corrections", nil, 200).Corrections; len(got) != 20 {
		t.Errorf("%d decisions are stored, want one for each of 20 days", len(got))
	}
}

func TestTheInboxLeavesADoubtfulDayUnticked(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 2)
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "plant", "effective_from": s.dateOn(0), "cycle_start": s.dateOn(0), "cycle": []object{{"start": "14:00", "end": "22:00"}},
	})
	s.badge(s.on(4, 13, 55), s.on(5, 5, 0), s.on(5, 13, 54), s.on(5, 22, 2))
	s.settledHours("from=" + s.dateOn(4) + "&to=" + s.dateOn(5))
	p := s.open("/board/requests", s.token)
	p.sees("has a missing or doubtful punch")
	p.hit("Decide all")
	p.sees("5:00 AM – 1:54 PM")
	p.sees("Approve 16:00")
	p.sound()
	p.hit("Untick all")
	p.sees("Approve 0:00")
	p.hit("Tick all without a warning")
	p.submit("Approve 16:00")
}

func TestEveryScreenSaysThatTheSameTimeWaits(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 60) // more than a page of timesheets
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{"zone": zone, "outside_shift": object{"flag_from_minutes": 15}})
	s.badge(s.on(2, 5, 53), s.on(2, 14, 0))
	s.settledHours("from=" + s.dateOn(0) + "&to=" + s.dateOn(6))
	const waiting = "Not included: 480:00"
	p := s.open(fmt.Sprintf("/board/timesheets?from=%s&to=%s", s.dateOn(0), s.dateOn(6)), s.token)
	p.sees(waiting)
	p.hit("Sign off")
	p.await(fmt.Sprintf(`document.querySelector("dialog[open]").innerText.includes(%q)`, waiting))
	p.visitPayRun(s.dateOn(0))
	p.sees(waiting)
	p.sees("adds up to 0:07")
	p.hit("Requests")
	p.sees("Time outside the shift · 480:00")
}

func TestTheTimesheetCountsItsOwnPageWhileTheSumOfWaitingTimeFails(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 3)
	const failingSum = `{
		const send = fetch;
		window.fetch = async (url, init) =>
			String(url).includes("/v1/waiting-time/sum") ? Response.json({ code: "internal" }, { status: 500 }) : send(url, init);
	}`
	p := s.open(fmt.Sprintf("/board/timesheets?from=%[1]s&to=%[1]s&date=%[1]s&employee=worker0", s.dateOn(5)), s.token, failingSum)
	p.hit("Approve")
	p.explains("8:00")
	p.closeDay()
	s.settledHours("from=" + s.dateOn(5) + "&to=" + s.dateOn(5))
	p.enter("Search", "Worker 1")
	p.sees("Not included on this page: 8:00")
	p.hit("Requests")
	p.hit("Decide")
	p.submit("Approve 16:00")
	p.sees("No requests are waiting")
}

func TestMinutesThatFlagNoDayAreListedOnRequest(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{"zone": zone, "outside_shift": object{"flag_from_minutes": 30}})
	s.badge(s.on(6, 5, 50), s.on(6, 14, 0), s.on(7, 5, 55), s.on(7, 14, 0))
	api[object](s.shop, s.token, "PUT /v1/periods/one", object{"from": s.dateOn(0), "to": s.dateOn(6), "closed": true, "accept_incomplete": true}, 200)
	p := s.open("/board/requests", s.token)
	p.sees("No requests are waiting")
	p.visitPayRun(s.dateOn(7))
	p.sees("a little late adds up to 0:05")
	p.await(`!document.body.innerText.includes("Not included")`)
	p.hit("Show them")
	p.sees("Time outside the shift · 0:05")
}

func TestTheInboxReachesBackToTheFirstOpenRun(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 1)
	const longAgo = -130
	s.PostAs(s.TokenOf("operator", "root"), "/v1/punches/batch", object{"punches": s.shiftOf("worker0", longAgo)})
	s.settledHours("from=" + s.dateOn(longAgo) + "&to=" + s.dateOn(longAgo))
	s.open("/board/requests", s.TeamManager("tom", "Press")).sees("Time outside the shift · 16:00")
}

func TestAPayRunOffersSignOffAndNamesWaitingTimeWhenItCloses(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 2)
	p := s.open("/board/payrun/"+s.dateOn(0), s.token)
	const waiting = `document.querySelector("dialog[open]")?.innerText.includes("Not included: 16:00")`
	p.hit("Close pay run")
	p.await(waiting)
	p.hit("Cancel")
	p.hit("Sign off")
	p.await(waiting)
}

func TestARefusedSignOffStaysOnScreenWhenTheChecklistChanges(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 2)
	p := s.open("/board/payrun/"+s.dateOn(0), s.token)
	p.hit("Sign off")
	p.await(`document.querySelector("dialog[open]")`)
	unsigned := js[int](p, `Number(document.body.innerText.match(/(\d+) people are not signed off/)[1])`)

	s.Post("/v1/roster/employees", []object{{"employee": "newcomer", "name": "Newcomer"}})
	s.PostAs(s.TokenOf("operator", "root"), "/v1/punches/batch", object{"punches": append(s.shiftOf("worker0", 4), s.shiftOf("newcomer", 4)...)})
	s.settledHours("from=" + s.dateOn(4) + "&to=" + s.dateOn(4))
	p.hit("Sign off")
	p.await(fmt.Sprintf(`document.body.innerText.includes("%d people are not signed off")`, unsigned+1))
	p.sees("Some of these hours have just changed")
}

func TestAFailedSignOffStaysOnScreenWhenItsListFailsToo(t *testing.T) {
	t.Parallel()
	s := newSaturday(t, 2)
	p := s.open("/board/payrun/"+s.dateOn(0), s.token)
	p.hit("Sign off")
	p.await(`document.querySelector("dialog[open]")`)

	js[bool](p, `{
		const send = fetch;
		const failure = () => Response.json({ code: "internal", detail: "The node failed." }, { status: 500 });
		window.fetch = async (url, init) => (String(url).includes("/sign-offs") ? failure() : send(url, init));
	} true`)
	p.hit("Sign off")
	p.sees("Sign-offs have not been checked against the latest hours yet")
	p.await(`document.querySelector("dialog[open] [role=alert]")`)
}

func TestTheChecklistNamesAYearWithoutHolidays(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	api[object](s.shop, s.token, "POST /v1/company/holidays", object{"country": "FR", "year": s.now.Year() + 1}, 200)
	p := s.open("/board/payrun/"+s.dateOn(0), s.token)
	p.sees("has no holidays in " + s.dateOn(0)[:4])
}

func TestLastYearsHolidaysCanBeAddedByCountry(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	lastYear := fmt.Sprint(s.now.Year() - 1)
	p := s.open("/board/settings", s.token)
	p.hit("Holidays")
	p.hit("Add by country")
	p.enter("Country or region", "DE")
	p.await(labelled("input", "Also add the holidays of "+lastYear) + "?.checked") // as for any first list
	p.savePast("Add", "Save and recalculate")
	if first := apitest.Stored[struct{ Date string }](s.Shop, "holidays")[0].Date; first != lastYear+"-01-01" {
		t.Errorf("the first holiday is %s, want last New Year's Day", first)
	}
}
