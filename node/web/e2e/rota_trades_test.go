package e2e_test

import (
	"testing"
)

func TestAWeekIsPublishedAndAShiftChangesHands(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	monday := 8 - int(s.now.Weekday()) + 7
	on := func(n int) string { return s.DateIn(monday + n) }
	api[object](s, s.token, "PUT /v1/company", object{"workplace": object{
		"sites": []object{{"site": "soho", "name": "Soho"}, {"site": "venice", "name": "Venice", "zone": "Asia/Kolkata"}},
		"jobs":  []object{{"job": "bar", "name": "Bar"}, {"job": "cook", "name": "Cook <img src=x>"}},
	}}, 200)
	for id, who := range map[string][3]string{
		"anna": {"Anna Weber", "Front", "bar"}, "ben": {"Ben Okafor", "Front", "bar"}, "kim1": {"Kim Lee", "Kitchen", "cook"}, "kim2": {"Kim Lee", "Kitchen", "cook"},
	} {
		api[object](s, s.token, "PUT /v1/employees/"+id+"?create=1", object{"name": who[0], "team": who[1], "site": "soho", "jobs": who[2:]}, 204)
	}
	const anna, ben, kim = "Anna Weber", "Ben Okafor", "Kim Lee (kim1)"
	p := s.open("/board/rota?week="+on(0), s.token)
	p.hit("Options")
	p.hit("Plan in drafts")
	p.hit("Staff see")
	p.hit("Personal limits")
	p.sound()
	p.hit("Save")
	p.hit("Limits for " + ben)
	p.enter("Hours per day", "6")
	p.sound()
	p.hit("Save")
	p.shiftShows(anna, on(0), "Day off")
	p.planShift(anna, on(0), "09:00", "17:15")
	p.planShift(kim, on(0), "11:00", "19:30")
	p.openShift(anna, on(2))
	p.enter("Site", "venice")
	p.enter("Job", "cook")
	p.sees("Times are in GMT+5:30")
	p.sound()
	p.hit("Save")
	p.shiftShows(anna, on(2), "Venice · GMT+5:30")
	p.openShift(anna, on(2))
	p.hit("Swap")
	p.enter("Swap with", "kim2")
	p.hit("Swap")
	p.shiftShows("Kim Lee (kim2)", on(2), "Venice")
	p.hit("Post an open shift")
	p.enter("Job", "bar")
	p.sound()
	p.hit("Save")
	p.await(`!document.querySelector("dialog[open]") && document.querySelector(".rota-shift:not([data-date])")`)
	p.sees("3 drafts are not published")
	p.sound()

	phone := s.open("/", s.TokenOf("employee", "anna"))
	phone.await(`document.querySelector("#rota:not([hidden])")`)
	if js[bool](phone, `performance.getEntriesByType("resource").some(({ name }) => name.includes("rota"))`) {
		t.Error("the phone asked for the rota before it was opened")
	}
	phone.toggle("rota")
	phone.sees("No shifts in the next four weeks")
	p.hit("Publish")
	p.sees("people are told")
	p.hit("Publish")
	p.await(`!document.querySelector(".draft, dialog[open]")`)
	phone.open(s.URL() + "/")
	phone.await(`document.getElementById("tab-shifts").title.includes("changed")`)
	phone.hit("Shifts")
	phone.hit("Rota: your shifts have changed")
	phone.sees("Was: Day off")
	phone.sees("With Kim Lee")
	phone.hit("Offer")
	phone.sees("On offer")
	phone.sound()

	colleague := s.open("/", s.TokenOf("employee", "ben"))
	colleague.toggle("rota")
	colleague.sees("Offered by " + anna)
	colleague.await(`((e) => e && (e.click(), true))(document.querySelector("#rota [aria-label^=Claim][aria-label*=':15']"))`)
	colleague.sees("Waiting for a manager")
	colleague.sound()
	p.open(s.URL() + "/board/requests")
	p.sees("2:15 h over the daily limit")
	p.comesTo(".inbox-count", "1")
	p.sound()
	p.hit("Approve")
	p.await(`!document.querySelector(".inbox-count")`)
	p.open(s.URL() + "/board/rota?week=" + on(0))
	p.shiftShows(ben, on(0), "over the daily limit")
	p.shiftShows(anna, on(0), "Day off")
}
