package e2e_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// fixClockOut accepts the first suggested clock-out in the open day dialog.
func (p *tab) fixClockOut() {
	p.Helper()
	p.click("#presets button:first-child:not(:last-child)")
	p.await(`!document.getElementById("presets")`)
}

// explains waits until the open explanation arrives at a worked time.
func (p *tab) explains(worked string) {
	p.Helper()
	p.await(fmt.Sprintf(`document.querySelector(".why-sum dl > :last-child dd")?.textContent === %q`, worked))
}

// dayShows waits for a text in the open explanation.
func (p *tab) dayShows(text string) {
	p.Helper()
	p.await(fmt.Sprintf(`document.querySelector(".why")?.innerText.replace(/\s+/g, " ").includes(%q)`, text))
}

func (p *tab) closeDay() {
	p.Helper()
	p.click("dialog:has(.why) button")
	p.await(`!document.querySelector(".why")`)
}

// forgetfulShop has a day shift with pay rules. Three days ago anna came at 09:12, took a short break and never clocked out.
func forgetfulShop(t *testing.T, open opener) (s *shop, date string) {
	t.Helper()
	s = open(t, "anna", "ben", "mia")
	date = s.At(-72, 0).Format(time.DateOnly)
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "Anna Berg", "team": "Bar"}, {"employee": "mia", "name": "Mia Novak"}})
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "early", "effective_from": date, "cycle_start": date, "cycle": []object{{"start": "09:00", "end": "18:00"}},
		"grace": object{"late_minutes": 5}, "rounding": object{"minutes": 15, "mode": "nearest"},
		"breaks":         []object{{"after_minutes": 360, "minutes": 30, "deduct": true}},
		"overtime_tiers": []object{{"basis": "day", "after_minutes": 480, "multiplier": 1.5}},
	})
	for id, name := range map[string]string{"door": "Front door", "yard": "Yard"} {
		api[object](s, s.token, "PUT /v1/source-names/"+id, object{"name": name}, 204)
	}
	s.PostAs(s.TokenOf("kiosk", "door"), "/v1/punches/batch", object{"punches": []newPunch{
		{idAt(s.At(9-72, 12)), "anna", "in", "door"},
		{idAt(s.At(13-72, 0)), "anna", "break_start", "door"},
		{idAt(s.At(13-72, 20)), "anna", "break_end", "door"},
	}})
	wait(t, "the missing clock-out", func() bool { return s.missingOuts(s.token) == 1 })
	return s, date
}

func (s *shop) missingOuts(token string) int {
	s.t.Helper()
	return len(api[struct{ Days []timesheet.MissingOut }](s, token, "GET /v1/missing-clock-outs?fresh=1", nil, 200).Days)
}

func TestADaySaysWhyItsPatternDoesNotApply(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	past := s.DateIn(-3)
	for name, from := range map[string]string{"early": past, "other": past, "future": s.DateIn(3)} {
		s.Post("/v1/roster/schedules?rebuild=1", object{
			"schedule": name, "effective_from": from, "cycle_start": from, "cycle": []object{{"start": "09:00", "end": "17:00"}},
		})
	}
	s.Post("/v1/roster/assignments?rebuild=1&answer=schedule_begins=keep", []object{
		{"employee": "anna", "schedule": "future", "from": past},
		{"employee": "ben", "schedule": "early", "from": past, "roster": "one"},
		{"employee": "ben", "schedule": "other", "from": past, "roster": "two"},
	})
	p := s.board()
	for employee, want := range map[string]string{"anna": "does not apply on this date", "ben": "Two work patterns"} {
		p.click(`[data-employee="` + employee + `"]`)
		p.dayShows(want)
		p.closeDay()
	}
}

func TestExplanationRoute(t *testing.T) {
	longtest.Keep(t, "it is the main path of the explanation of a number")
	t.Parallel()
	s, date := forgetfulShop(t, newAPIShop)
	route, anna := "GET /v1/employees/anna/days/"+date+"/explanation", s.TokenOf("employee", "anna")
	cook := s.TeamManager("tom", "Kitchen")
	for _, outsider := range []string{s.TokenOf("employee", "ben"), cook} {
		api[object](s, outsider, route, nil, 403)
		if n := s.missingOuts(outsider); n != 0 {
			t.Errorf("a colleague or another team's manager sees %d missing clock-outs", n)
		}
	}
	api[object](s, s.TokenOf("kiosk", "door"), route, nil, 403)
	api[object](s, anna, "GET /v1/employees/anna/days/2026-02-30/explanation", nil, 400)
	s.Run("attendance", "rebuild", s.company, "--from="+date, "--database-url="+s.Env.OperatorURL("eu-west"))
	api[object](s, s.token, "PUT /v1/periods/one", object{"from": date, "to": date, "closed": true, "accept_incomplete": true}, 200)
	if n := s.missingOuts(s.token); n != 0 {
		t.Errorf("%d missing clock-outs of a closed period are listed", n)
	}

	id := idAt(time.Now())
	s.PostAs(anna, "/v1/corrections", object{"id": id, "employee": "anna", "op": "add", "kind": "out", "at": s.At(19-72, 0), "reason": "forgot"})
	s.Post("/v1/corrections/"+id+"/decision", object{"decision": "accepted"})
	s.AwaitFollowers() // for the names of devices
	r := api[timesheet.Explanation](s, anna, route, nil, 200)
	if r.Day.Totals.Worked != 558*60 || r.WorkedRounded != 555*60 || r.ClosedRounded == nil || *r.ClosedRounded != 495*60 {
		t.Errorf("want 9:18 rounded to 9:15, and 8:15 as closed, got %+v", r)
	}
	if got := fmt.Sprint(r.People, r.Devices, len(r.Decisions)); got != "map[anna:Anna Berg mia:Mia Novak] map[door:Front door] 1" {
		t.Errorf("want only the names involved and one decision, got %s", got)
	}
	if !slices.ContainsFunc(r.Applied, func(a attendance.Applied) bool {
		return a.Multiplier == 1.5 && a.LimitSeconds == 480*60 && a.Seconds == 78*60
	}) {
		t.Errorf("want 78 minutes at 1.5 after 8 hours, got %+v", r.Applied)
	}
	s.Post("/v1/corrections", object{"id": idAt(time.Now()), "employee": "anna", "op": "void", "target": id, "work_date": date, "reason": "mistake"})
	if r = api[timesheet.Explanation](s, anna, route, nil, 200); fmt.Sprint(r.Undone) != "["+id+"]" || r.Day.Status != attendance.MissingOuts {
		t.Errorf("after undoing %s: undone %v, status %s", id, r.Undone, r.Day.Status)
	}
}

func TestManagerFixesADayAndTheEmployeeSeesWhy(t *testing.T) {
	longtest.Land(t, "it is the journey of a day and its explanation")
	t.Parallel()
	s, date := forgetfulShop(t, newShop)
	p := s.board()
	p.comesTo("#missed", "Anna Berg")
	p.click("#missed button")
	p.dayShows("In 9:12 AM Recorded on Front door")
	p.sees("After a full shift, 6:12 PM")
	p.sound()
	p.fixClockOut()
	p.dayShows("On the clock 8:48 Unpaid breaks −0:20 Automatic break −0:10 Before rounding 8:18 Rounded to the nearest 15 min −0:03 Worked 8:15")
	p.dayShows("12 min late: due at 9:00 AM, in at 9:12 AM (grace period: 5 min).")
	p.dayShows("18 min overtime at ×1.5, for work over 8 hr a day.")
	p.picture("why")

	p.hit("Edit: In")
	p.enter("Time", date+"T09:00")
	p.enter("Reason", hostile)
	p.sound()
	p.hit("Save")
	p.explains("8:30")
	p.dayShows("Originally In 9:12 AM")
	p.hit("Remove: Out")
	p.enter("Reason", "not seen leaving")
	p.hit("Remove punch")
	p.dayShows("Until the clock-out is added, 9:00 AM to 6:00 PM counts.")
	p.hit("Undo")
	p.dayShows("Out 6:00 PM Added by Mia Novak")
	p.hit("Edit: Break start")
	p.enter("Type", "out")
	p.enter("Time", date+"T12:00")
	p.enter("Reason", "went home")
	p.hit("Save")
	p.dayShows("Originally Break start 1:00 PM")
	p.hit("Undo") // both the type and the time
	p.explains("8:30")
	p.sound()
	p.hit("Previous day")
	p.dayShows("No punches on this day.")
	p.closeDay()
	p.await(`!document.getElementById("missed")`)

	phone := s.open("/", s.TokenOf("employee", "anna"))
	phone.shows("who", "Anna")
	phone.toggle("days")
	for language, text := range map[string]string{"en": "Added by Mia Novak", "de": "Pflichtpause", "es": "pausa obligatoria", "ar": "الاستراحة الإلزامية"} {
		phone.choose("#language", language)
		phone.click(fmt.Sprintf("#sheet [value=%q]", date))
		phone.explains("8:30")
		phone.dayShows(text)
		phone.dayShows(hostile)
		if language == "ar" {
			phone.sound()
		}
		phone.closeDay()
	}
}
