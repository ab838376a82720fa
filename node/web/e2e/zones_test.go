package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// travel moves the device to a time zone.
func (p *tab) travel(zone string) {
	p.Helper()
	call(p, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: zone})
	p.do(chromedp.Reload())
}

func TestAForgottenClockOutInASecondZone(t *testing.T) {
	t.Parallel()
	const zone = "America/Phoenix" // its clocks never change
	in := time.Now().In(time.FixedZone("", -7*3600)).Truncate(time.Hour).Add(-11 * time.Hour)
	end, date := in.Add(7*time.Hour), in.Format(time.DateOnly)
	s := newShop(t, "ben")
	api[any](s, s.token, "PUT /v1/company", object{"zone": "America/New_York"}, 200)
	m := s.open("/board/people", s.token)
	m.hit("Add person")
	m.enter("Name", "Ana")
	m.unfold("More details")
	m.enter("Time zone", zone)
	m.enter("First day", date)
	m.hit("Add")
	m.sees("Time zone " + zone)
	s.Post("/v1/shifts?rebuild=1", object{"changes": []object{
		{"employee": "ana", "date": date, "shift": object{"start": in.Format("15:04"), "end": end.Format("15:04")}},
	}})
	s.Punch(s.token, "ana", "in", in)

	p := s.open("/", s.TokenOf("employee", "ana"))
	p.sees("Mountain Standard Time")
	p.await(`document.querySelector("#calendar:not([hidden])")`) // the shifts have arrived
	p.travel(zone)
	p.reloadOffline()
	p.sees("at " + in.Format("3:04 PM"))
	p.await(`!document.body.innerText.includes("Mountain")`)
	p.press("Clock out")
	p.sees("Did you work until")
	p.offline(false)
	p.do(chromedp.Reload())
	p.shows("status", "Clocked out") // without an answer
	p.hit("I forgot")
	p.sound()
	p.hit("Send request")
	p.sees(end.Format("3:04 PM") + " Pending approval")
	p.await(`!document.querySelector("#notes button")`)

	m.hit("Requests")
	m.sees(end.Format("3:04 PM") + " MST")
	m.hit("Approve")
	m.await(`!document.querySelector(".inbox li")`)
	file := js[string](m, fmt.Sprintf(`fetch("/v1/payroll/export?format=csv&from=%s&to=%[1]s",
		{ headers: { Authorization: "Bearer %s" } }).then((r) => r.text())`, date, s.token))
	if !strings.Contains(file, "ana,Ana,,7.00,0.00,") {
		t.Errorf("want 7 hours for Ana in the export:\n%s", file)
	}
	m.open(s.URL() + "/board?date=" + date)
	m.sees(end.Format("3:04 PM") + " MST")
	m.click(`[data-employee="ana"]`)
	m.sees("Mountain Standard Time")
	m.open(s.URL() + "/board/rota")
	m.sees("h MST")

	k := s.open("/kiosk", s.TokenOf("kiosk", "door"))
	k.shows("date", "Eastern")
	k.travel(zone)
	k.sees("Ana")
	k.await(`document.querySelector("#time").textContent === new Date().toLocaleTimeString("en-US", { timeStyle: "short" })`)

	m.open(s.URL() + "/board/people?person=ana")
	m.hit("Edit")
	m.enter("Time zone", "")
	m.sees("Saving recalculates")
	m.hit("Save")
	m.await(`document.querySelector(".profile dl").textContent.includes("Same as company (America/New York)")`)
}

func TestPhoneTakesYesForALongDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ben")
	s.Punch(s.token, "ana", "in", s.now.Add(-14*time.Hour))
	p := s.open("/", s.TokenOf("employee", "ana"))
	p.press("Clock out")
	p.hit("I worked until then")
	p.do(chromedp.Reload())
	p.shows("status", "Clocked out")
	p.await(`!document.querySelector("#notes button")`)
}
