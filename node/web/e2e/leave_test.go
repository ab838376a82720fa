package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// requestLeave asks for the first kind of leave on the phone page.
func (p *tab) requestLeave(from, to string) {
	p.Helper()
	p.toggle("leave")
	p.enter("First day", from)
	p.enter("Last day", to)
	p.hit("Request time off")
	p.await(`!document.querySelector("#leave [name=from]").value && document.querySelector("#leave .pending")`)
}

// approveRequests opens the inbox and approves everything in it.
func (p *tab) approveRequests() {
	p.Helper()
	p.hit("Requests")
	p.await(`(document.querySelector(".inbox .primary")?.click(), document.body.innerText.includes("No requests are waiting."))`)
}

// heldBalances lists the page's reads of leave balances in `asked`, and holds them back while `held` is an open promise.
const heldBalances = `{
	const send = fetch;
	window.asked = [];
	window.fetch = async (url, init) => {
		if (String(url).includes("/leave-balances")) {
			asked.push(String(url));
			await window.held;
		}
		return send(url, init);
	};
}`

func TestThePhoneStaysInTheYearOfARequestThatWasSentDuringARead(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/", s.TokenOf("employee", "anna"), heldBalances)
	p.toggle("leave")
	p.sees("First day")
	js[bool](p, `asked = [], window.held = new Promise((resolve) => { window.release = resolve }), true`)
	p.enter("First day", s.NextMarch(1))
	p.await(`asked.length === 1`)
	p.hit("Request time off")
	p.await(`!document.querySelector("#leave [name=from]").value`)
	js[bool](p, `release(), true`)
	p.await(`asked.length === 2`)
	if got, want := js[string](p, `asked[1]`), "?year="+s.NextMarch(1)[:4]; !strings.HasSuffix(got, want) {
		t.Errorf("after the request the page has read %s, want %s", got, want)
	}
}

func TestLeaveFromThePhoneToTheInbox(t *testing.T) {
	longtest.Land(t, "it is the journey of time off and the inbox")
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "Anna Keller"}, {"employee": "ben", "name": "Ben Okafor"}})
	s.PostAs(s.TokenOf("employee", "ben"), "/v1/corrections", object{
		"id": idAt(s.now), "employee": "ben", "op": "retime", "target": s.Punch(s.token, "ben", "in", s.At(1, 20)), "at": s.At(1, 0),
		"reason": "The tablet was still starting",
	})
	m := s.open("/board/settings/leave", s.token)
	m.hit("Edit")
	m.enter("Days per year", "25")
	m.saves("Save")
	m.sees("25 days a year")
	m.hit("Add leave type")
	m.enter("Leave type", "<img src=x>")
	m.saves("Save")
	m.sees("<img src=x> No limit")

	p := s.open("/", s.TokenOf("employee", "anna"))
	p.requestLeave(s.NextMarch(1), s.NextMarch(5))
	p.sees("25 of 25 days left · 5 pending")
	m.hit("Requests")
	for _, text := range []string{"5 working days", "25 of 25 days left", "Ben Okafor Wrong time", "1:20 AM"} {
		m.sees(text)
	}
	m.sound()
	m.await(`document.querySelector(".inbox-count")?.textContent.endsWith(" 2")`)
	js[bool](m, `document.activeElement.blur(), true`)
	m.picture("requests")
	p.enter("Duration", "minutes")
	p.enter("Hours per day", "0.25")
	p.enter("Note", hostile)
	p.enter("First day", s.NextMarch(5))
	p.hit("Request time off")
	p.sees("These dates overlap other time off.")
	p.requestLeave(s.NextMarch(9), s.NextMarch(9))
	m.comesTo(".inbox", "0.25 working days")
	m.hit("Decline")
	m.enter("Reason", hostile)
	m.saves("Decline")
	m.approveRequests()
	p.comesTo("#leave-requests", "Approved")
	p.sees("Declined")
	p.sound()

	m.hit("Booked leave")
	m.hit("Anna Keller")
	m.hit("Mark sick")
	m.saves("Save")
	m.sees("Sick leave 1 day used")
	js[bool](m, `[...document.querySelectorAll(".profile li")].find((li) => li.textContent.startsWith("Sick")).querySelector("button").click(), true`)
	m.await(`document.querySelector("dialog[open]")`)
	m.saves("Remove")
	p.comesTo("#leave-requests", "Sick leaveCancelled")
	m.enter("Year", fmt.Sprint(s.now.Year()+1))
	m.sees("20 of 25 days left")
	m.hit("Set allowances")
	m.enter("Annual leave", "30")
	m.saves("Save")
	m.hit("Add time off") // sick during leave
	m.enter("First day", s.NextMarch(2))
	m.saves("Save")
	m.sees("26 of 30 days left")
	p.hit("Cancel leave")
	p.hit("Tap again")
	p.sees("Annual leave Cancelled")
	m.comesTo(".profile", "30 of 30 days left")
}

func TestPhoneForgetsThePersonButNoUnsentPunch(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.sees("FELIX")
	p.press("Clock in")
	p.shows("status", "Clocked in")
	js[bool](p, `window.fetch = async () => Response.json({code: "unauthenticated"}, {status: 401}), dispatchEvent(new Event("online"))`)
	const forgotten = `!/felix|clocked in/i.test(document.body.innerText) && !localStorage["punchclock.name"] && !localStorage["punchclock.known"]`
	p.await(forgotten + ` && document.querySelector("#latest").hidden`)
	p.press("Clock out")
	const onlyUnsent = `[...document.querySelectorAll("#punches li")].map((li) => li.className).join() === "waiting"`
	p.await(onlyUnsent)
	p.reloadOffline()
	p.await(forgotten + " && " + onlyUnsent)
	p.offline(false)
	p.shows("status", "Clocked out")
	p.want(person{s.world, s.company, "felix"}, "in out")
}

func TestAManagerChoosesWhetherSicknessInUnpaidLeaveIsPaid(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	zone := api[struct{ Zone string }](s.shop, s.token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", object{"zone": zone, "time_off": object{"unpaid": []string{"leave"}}})
	s.Post("/v1/leave-requests", object{"id": idAt(s.Now), "employee": "anna", "kind": "leave", "from": s.dateOn(1), "to": s.dateOn(2)})
	for day, choice := range map[int]string{1: "Keep them unpaid", 2: "Pay the sickness instead"} {
		p := s.openDay(day)
		p.hit("Mark sick")
		p.hit("Save")
		p.sees("The days of unpaid leave stay unpaid.")
		p.sound()
		p.hit(choice)
		p.await(`!document.body.innerText.includes("stay unpaid")`)
	}
	var got []string
	for _, a := range apitest.Stored[struct{ Date, Kind string }](s.Shop, "absences") {
		got = append(got, a.Date+" "+a.Kind)
	}
	if want := []string{s.dateOn(1) + " leave", s.dateOn(2) + " sick"}; !slices.Equal(got, want) {
		t.Errorf("the absences are %v, want %v", got, want)
	}
}
