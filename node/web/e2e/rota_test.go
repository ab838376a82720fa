package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// shiftCell finds a cell of the rota by a person's name and a date of the week on screen.
func shiftCell(name, date string) string {
	return fmt.Sprintf(`[...document.querySelectorAll('.rota [data-date="%s"]')].find((e) => e.textContent.startsWith(%q))`, date, name+",")
}

func (p *tab) openShift(name, date string) {
	p.Helper()
	p.await(`((e) => e && (e.focus(), e.click(), true))(` + shiftCell(name, date) + `)`)
	p.await(`Boolean(document.querySelector("dialog[open]"))`)
}

func (p *tab) shiftShows(name, date, text string) {
	p.Helper()
	p.await(fmt.Sprintf(`!document.querySelector("dialog[open]") && %s?.textContent.includes(%q)`, shiftCell(name, date), text))
}

// planShift sets a shift in the week that /board/rota?week=DATE shows.
func (p *tab) planShift(name, date, start, end string) {
	p.Helper()
	p.openShift(name, date)
	p.enter("Start", start)
	p.enter("End", end)
	p.hit("Save")
	p.shiftShows(name, date, end[2:])
}

func TestRotaJourney(t *testing.T) {
	longtest.Land(t, "it is the journey of the rota")
	t.Parallel()
	s := newShop(t)
	const anna, ben, carla = "Anna Weber", "Ben Okafor", "Carla Ruiz"
	monday := 8 - int(s.now.Weekday())
	on := func(n int) string { return s.DateIn(monday + n) }
	for _, name := range []string{anna, ben, carla, "Deniz Kaya", "Emma Lind"} {
		s.Post("/v1/roster/employees", object{"employee": strings.ToLower(strings.Fields(name)[0]), "name": name, "team": "bar"})
	}
	early, late := object{"start": "07:00", "end": "15:00"}, object{"start": "14:00", "end": "22:00"}
	s.Post("/v1/roster/schedules", []object{
		{"schedule": "Opening", "effective_from": on(0), "cycle_start": on(0), "cycle": []object{early, early, early, early, early, nil, nil}},
		{"schedule": "Closing", "effective_from": on(0), "cycle_start": on(0), "cycle": []object{nil, late, late, late, late, late, nil}},
	})
	s.Post("/v1/roster/absences", object{"employee": "emma", "date": on(3), "kind": "leave", "part": "full"})
	p := s.open("/board/rota?week="+on(0), s.TeamManager("lea", "bar"))
	assign := func(pattern, shift string) {
		p.hit("Assign pattern")
		p.enter("Work pattern", pattern)
		p.sound()
		p.hit("Save")
		p.shiftShows(ben, on(1), shift)
	}
	assign("Opening", "Early 7:00")
	p.hit(ben)
	p.hit("Deniz Kaya")
	assign("Closing", "Late 2:00")
	p.hit("Select all")
	p.hit("Select all")

	p.planShift(carla, on(5), "10:00", "16:30")
	p.openShift(carla, on(0))
	p.sound()
	p.hit("Remove shift")
	p.shiftShows(carla, on(0), "Day off")
	p.openShift(anna, on(0))
	p.hit("Swap")
	p.enter("Swap with", "ben")
	p.enter("Date", on(1))
	p.sound()
	p.hit("Swap")
	p.shiftShows(anna, on(0), "Day off")
	p.shiftShows(ben, on(0), "7:00")
	p.shiftShows(anna, on(2), "Only 9:00 h rest")
	js[bool](p, `document.getElementById("toast").replaceChildren(), document.activeElement.blur(), true`)
	p.picture("rota")

	s.Post("/v1/roster/employees", object{"employee": "zed", "name": "<img src=x>", "team": "bar"})
	p.hit("Next week")
	p.hit("Copy last week")
	p.hit("Save")
	p.shiftShows(carla, on(12), ":30")
	p.sound()
	p.openShift(carla, on(7))
	p.hit("Reset to pattern")
	p.shiftShows(carla, on(7), "Early 7:00")

	phone := s.open("/", s.TokenOf("employee", "carla"))
	phone.hit("Shifts")
	phone.hit("Shifts in my calendar")
	phone.hit("Create link")
	phone.sees("Your link is on")
	phone.sound()
	path := js[string](phone, `document.querySelector("#calendar input").value.slice(location.origin.length)`)
	if want := s.At((monday+5)*24+16, 30).UTC().Format("DTEND:20060102T150405Z"); !strings.Contains(s.Calendar(path, 200), want) {
		t.Errorf("the calendar lacks %s", want)
	}
	phone.hit("Turn off link")
	phone.sees("You have no link")
	s.Calendar(path, 404)
}

func TestASplitShiftOnAHolidayReachesTheTimesheet(t *testing.T) {
	t.Parallel()
	s, date := forgetfulShop(t, newShop)
	const anna = "Anna Berg"
	settings := apitest.Stored[object](s.Shop, "settings")[0]
	settings["calendar"] = "town"
	s.Post("/v1/roster/holidays?rebuild=1", object{"calendar": "town", "date": date, "name": "Fair"})
	s.Post("/v1/roster/settings?rebuild=1", settings)
	p := s.open("/board/rota?week="+date, s.token)
	p.shiftShows(anna, date, "Day offFair")
	p.openShift(anna, date)
	p.sees("A holiday cancels")
	p.enter("End", "14:00")
	p.hit("Add shift")
	p.enter("Shift 2: Start", "13:00")
	p.enter("Shift 2: End", "19:00")
	p.hit("Save")
	p.sees("Each shift must start after")
	p.enter("Shift 2: Start", "17:00")
	p.sound()
	p.hit("Save")
	p.shiftShows(anna, date, "5:00")

	p.open(s.URL() + "/board/timesheets?employee=anna&from=" + date + "&to=" + date + "&date=" + date)
	p.sees("Missed a shift")
	p.hit("Choose a time")
	p.await(`document.querySelector("[name=at]")?.value.endsWith("T14:00")`)
	p.hit("Save")
	p.sees("counts as work on a holiday")
	p.sees("Holiday hours Worked on holidays")
	p.open(s.URL() + "/board?date=" + date)
	p.comesTo(rowOf("anna"), "Due at 5:00")
}
