package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// setClock stops the page's clock. The page must be offline, or it would correct the time by the server's.
func (p *tab) setClock(at time.Time) {
	p.Helper()
	js[bool](p, fmt.Sprintf("Date.now = () => %d, true", at.UnixMilli()))
}

func (p *tab) reloadOffline() {
	p.Helper()
	p.await("navigator.serviceWorker.controller")
	p.offline(true)
	p.do(chromedp.Reload())
}

// seesShifts looks at the first of the upcoming shifts, and returns to the clock.
func (p *tab) seesShifts(first string) {
	p.Helper()
	p.hit("Shifts")
	p.sees("Upcoming shifts " + first)
	p.hit("Clock")
}

func TestPhoneIsNotClockedInAfterAForgottenClockOut(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	s.Punch(s.token, "felix", "in", s.At(1-24, 0))
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.comesTo("#notes", "You didn't clock out yesterday.")
	p.sees("Clock in You're not clocked in")
	p.await(`!document.getElementById("status").dataset.state`)
}

func TestPhoneShowsAWorkingDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	s.Post("/v1/roster/employees", object{"employee": "felix", "name": "Felix Brandt", "flexitime_balance": "2:30", "flexitime_from": s.DateIn(0)})
	s.Post("/v1/roster/absences", object{"employee": "felix", "date": s.DateIn(1), "kind": "leave", "part": "first_half"})
	s.Punch(s.token, "felix", "in", s.At(1-24, 0)) // counts until the end of that shift
	s.Punch(s.token, "felix", "in", s.At(1, 0))
	s.Punch(s.token, "felix", "out", s.At(3, 0))
	week := func(today int) int {
		if s.now.Weekday() == time.Monday {
			return today
		}
		return today + 1
	}
	s.addKiosk()
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.comesTo("#notes", "You didn't clock out yesterday.")
	p.comesTo("#hours", fmt.Sprintf("Today2:00This week%d:00Flexitime+2:30", week(2)))
	p.shows("company", "Shop")
	p.seesShifts("Tomorrow 1:30 AM – 2:00 AM")
	p.toggle("days")
	p.hit("Missing clock-out")
	p.sound()
	p.hit("Clock")
	p.hit("Missed a punch?")
	p.enter("Reason", " ")
	p.hit("Send request")
	p.sees("Enter a short reason.")
	p.hit("Clock")
	p.hit("Add clock-out")
	p.enter("Reason", hostile)
	p.hit("Send request")
	p.sees("2:00 AM Pending approval")
	p.await(`!document.querySelector("#notes button")`)
	p.sound()

	p.reloadOffline()
	p.seesShifts("Tomorrow")
	p.setClock(s.At(5, 0))
	p.press("Clock in")
	p.setClock(s.At(6, 10))
	p.sees(fmt.Sprintf("Today 3:10 This week %d:10", week(3)))
	p.hit("Start break")
	p.setClock(s.At(6, 40))
	p.press("End break")
	p.setClock(s.At(7, 0))
	p.sees("Today 3:30")
	js[bool](p, "Date.now = () => new Date().getTime(), true")
	p.offline(false)
	p.shows("status", "Break ended at 6:40 AM")
	p.do(chromedp.EmulateViewport(390, 760))
	p.await(`((last) => last.offsetTop + last.offsetHeight)(document.getElementById("code")) <= document.getElementById("tabs").offsetTop`) // one screen
	p.toggle("days")
	p.await(`parseInt(document.querySelector("#sheet tbody td:last-child").textContent) >= 5`) // includes the running session
	p.hit("Clock")
	p.choose("#language", "de")
	p.sees("Pause beendet um 06:40")
	p.sound()
}

func TestPhoneUpdatesAnOpenTimesheet(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.seesShifts("Tomorrow")
	p.toggle("days")
	p.sees("Total")
	p.hit("Clock")
	p.offline(true)
	p.press("Clock in")
	p.hit("Hours")
	p.sees("Couldn't load this")
	p.offline(false)
	p.await(`document.querySelector("#sheet .time")`)
}

// Punches that have waited on a phone or a kiosk can be recorded after later ones.
func TestPhoneUpdatesAnOpenTimesheetForAnEarlierPunch(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	s.Punch(s.token, "felix", "out", s.At(3, 0))
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.comesTo("#punches", "Out")
	p.toggle("days")
	p.comesTo("#sheet", "3:00")
	s.Punch(s.token, "felix", "in", s.At(1, 0))
	p.comesTo("#sheet tfoot", "Total2:00")
}

func TestPhoneForgetsShiftsAndKioskCodeWhenRefused(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.seesShifts("Tomorrow")
	p.await(`document.getElementById("code").hidden`)
	s.addKiosk()
	p.open(s.URL())
	p.toggle("code")
	p.await(`!document.querySelector("#drawn").hidden`)
	js[bool](p, `window.fetch = async () => Response.json({code: "unauthenticated"}, {status: 401}), dispatchEvent(new Event("online"))`)
	p.sees("Please sign in")
	js[bool](p, `document.querySelector("#code").dispatchEvent(new Event("toggle"))`) // redraws without waiting for the next code
	p.await(`["upcoming", "hours", "drawn"].every((id) => document.getElementById(id).hidden)`)
}

func TestPhoneCountsANightShiftAcrossMidnight(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.sees("Today 0:00 This week 0:00")
	p.reloadOffline()
	sunday := 24 * (7 - int(s.now.Weekday())) // so that the week ends during the shift, too
	p.setClock(s.At(sunday+22, 0))
	p.press("Clock in")
	p.setClock(s.At(sunday+26, 15))
	p.sees("Today 4:15 This week 4:15")
	p.setClock(s.At(sunday+40, 0)) // by now the clock-out has been forgotten
	p.sees("Today 0:00 This week 0:00")
}
