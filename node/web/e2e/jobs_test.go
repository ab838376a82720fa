package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// fakePosition lets a test play the phone's receiver. watchers is empty while the page does not watch.
const fakePosition = `window.watchers = new Set();
	navigator.geolocation.watchPosition = (found) => (watchers.add(found), 1);
	navigator.geolocation.clearWatch = () => watchers.clear();`

// locate reports a position due north of the site soho.
func (p *tab) locate(meters, accuracy int) {
	p.Helper()
	p.await(fmt.Sprintf(`watchers.size && (watchers.forEach((found) =>
		found({ coords: { latitude: 40.7 + %d / 111195, longitude: -74, accuracy: %d } })), true)`, meters, accuracy))
}

func TestJobsAndPlacesFromPhoneAndKioskToTheDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cy")
	s.OpenSites("ana/soho/serving,bar", "ben/venice/bar,serving")
	s.Post("/v1/roster/badges", object{"badge": "4711", "employee": "ben"})
	api[any](s, s.token, "PUT /v1/source-names/door", object{"name": "Back door"}, 204)
	s.Post("/v1/shifts", object{"changes": []object{
		{"employee": "ana", "date": s.DateIn(2), "shift": object{"start": "17:00", "end": "23:00", "job": "bar"}},
	}})
	s.Punch(s.token, "ana", "in", time.Now().Add(-30*time.Minute))

	p := s.open("/", s.TokenOf("employee", "ana"), fakePosition)
	switchComesTo := func(condition string) {
		t.Helper()
		wait(t, condition, func() bool {
			return js[bool](p, kept("punches", "getAll()")+`.then(([punch]) => Boolean(`+condition+`))`)
		})
	}
	p.shows("shifts", "Bar · Soho")
	p.shows("place", "only while this page is open")
	p.shows("punch", "Clock out")
	p.await(`document.querySelector("#jobs [aria-pressed=true]")?.textContent === "Serving"`)
	p.hit("Bar")
	p.shows("status", "Switched to Bar") // without a position
	p.offline(true)
	p.locate(900, 2000)
	p.shows("place", "imprecise")
	p.locate(3000, 20)
	p.shows("place", "You're not at Soho")
	switchComesTo(`punch.place && !JSON.stringify([punch, localStorage]).includes("40.72")`)
	p.reloadOffline()
	p.await(`document.querySelector("#jobs [aria-pressed=true]")?.textContent === "Bar"`)
	p.offline(false)
	switchComesTo(`!punch.follows`)
	p.locate(40, 20)
	p.shows("place", "You're at Soho")
	p.sound()
	switchComesTo(`Date.now() - punch.at > 3000`) // or the press would repeat the switch
	p.press("Clock out")
	p.shows("status", "Clocked out")
	p.await(`(Object.defineProperty(document, "hidden", { value: true, configurable: true }),
		document.dispatchEvent(new Event("visibilitychange")), !watchers.size)`)

	p = s.open("/board", s.token)
	p.click(`[data-employee="ana"]`)
	for _, text := range []string{"Serving · Soho", "Switched to Bar", "3 km from the site", "At the site", "Not confirmed at the site"} {
		p.sees(text)
	}
	p.hit("Change job")
	p.enter("Job", "host")
	p.enter("Reason", "She was at the door")
	p.sound()
	p.hit("Save")
	p.sees("job changed to Host")
	p.await(`document.querySelector(".why-shares").textContent.includes("Host · Soho0:3")`)
	p.sound()

	chooseJobsAtTheKiosk(t, s)
}

func chooseJobsAtTheKiosk(t *testing.T, s *shop) {
	t.Helper()
	k := s.kiosk()
	k.shows("who", "Back door")
	k.shows("date", "Hawaii")
	k.badge("4711")
	k.shows("greeting", "Choose your job")
	k.offline(true)
	k.hit("Serving")
	k.shows("greeting", "Serving")
	k.badge("ana") // she walks away, and cy comes
	k.shows("greeting", "Choose your job")
	k.sound()
	k.click("#kinds [value=break_start]")
	k.badge("cy")
	k.offline(false)
	wait(t, "the kiosk's punches", func() bool {
		var got []string
		for _, id := range []string{"4711", "ana", "cy"} {
			got = append(got, person{s.world, s.company, id}.rows(t))
		}
		return strings.Join(got, "/") == "in/in in out auto/break_start"
	})
}
