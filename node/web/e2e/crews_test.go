package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

// addRotation creates the patterns "NAME A" to "NAME C" in Settings. They work from Monday to Friday, and change weekly
// from 06–14 to 14–22 to 22–06. In the week of monday, A is early, B late and C at night.
func (p *tab) addRotation(name, monday string) {
	p.Helper()
	p.hit("Work patterns")
	p.hit("Add rotation")
	p.enter("Name", name)
	p.enter("Applies from", monday)
	p.enter("First day of the cycle", monday)
	p.sees("Crew C begins with day 15.")
	p.saves("Save")
	p.sees(name + " C")
}

// assignTeam gives a pattern to a whole team, on the page of work patterns.
func (p *tab) assignTeam(pattern, team, from string) {
	p.Helper()
	p.hit("Assign " + pattern)
	p.enter("Team", team)
	p.enter("Applies from", from)
	p.await(`document.querySelector(".assignees input")`)
	p.saves("Assign")
}

// addPremiums enters the premiums Night, from 22:00 to 06:00, and Weekend in Settings. The caller saves the form.
func (p *tab) addPremiums(from string) {
	p.Helper()
	p.hit("Pay rules")
	p.enter("Applies from", from)
	p.unfold("Premiums")
	p.hit("Add premium")
	p.sees("Name of premium 1")
	p.hit("Add premium")
	p.sees("Name of premium 2")
}

func TestThreeCrewsRotateAndEarnPremiums(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	for employee, team := range map[string]string{"ann": "Red", "abe": "Red", "bo": "Green", "cy": "Blue"} {
		s.Post("/v1/roster/employees", object{"employee": employee, "name": employee + hostile, "team": team})
	}
	monday := -28 - (int(s.now.Weekday())+6)%7 // in days from today
	from := s.DateIn(monday)

	p := s.open("/board/settings", s.token)
	p.addPremiums(from)
	p.enter("Name of premium 2", "Night")
	p.await(`document.querySelector("input:invalid")?.validationMessage.includes("already in use")`)
	p.enter("Name of premium 2", "Weekend")
	p.hit("Add overtime rule")
	p.enter("Type", "day")
	p.enter("Starts after", "8")
	p.enter("Tolerance", "10")
	p.unfold("Pairing of punches")
	p.enter("Ignore repeats within", "0")
	p.enter("Time to fix a wrong key", "30")
	p.enter("Method", "first-last")
	p.sound()
	p.hit("Save changes")
	p.sees("Saved")
	versions := apitest.Stored[attendance.Settings](s.Shop, "settings")
	if got := versions[len(versions)-1]; got.DoubleTapSeconds != 0 || got.WrongKeySeconds != 30 {
		t.Errorf("stored %+v, want 0 s for double taps and 30 s for wrong keys", got)
	}

	p.addRotation("Plant", from)
	p.assignTeam("Plant A", "Red", from)
	p.assignTeam("Plant B", "Green", from)
	p.assignTeam("Plant C", "Blue", from)
	p.hit("Edit Plant B")
	p.sees("Also change Plant A, Plant C")
	p.enter("Applies from", s.DateIn(monday+42))
	p.enter("Start on Monday of week 1", "07:00")
	p.submit("Save")

	dayOf := func(employee string, day int) object {
		return api[object](s, s.token, "GET /v1/employees/"+employee+"/days/"+s.DateIn(monday+day)+"/explanation", nil, 200)["day"].(object)
	}
	for employee, want := range map[string]string{"ann": "[06 14 22 06]", "abe": "[06 14 22 06]", "bo": "[14 22 06 14]", "cy": "[22 06 14 22]"} {
		var hours []string
		for week := range 4 {
			start := dayOf(employee, 7*week)["shifts"].([]any)[0].(object)["start"].(string)
			hours = append(hours, start[11:13])
		}
		if fmt.Sprint(hours) != want {
			t.Errorf("on four Mondays %s starts at %v, want %s", employee, hours, want)
		}
	}
	var edited []string
	for _, v := range apitest.Stored[attendance.Schedule](s.Shop, "schedules") {
		if len(v.Cycle) == 21 && v.Cycle[0].Start == 7*60 {
			edited = append(edited, v.CycleStart.String())
		}
	}
	if want := []string{from, s.DateIn(monday - 7), s.DateIn(monday - 14)}; fmt.Sprint(edited) != fmt.Sprint(want) {
		t.Errorf("the edited cycles start on %v, want %v", edited, want)
	}

	// On a Friday night, Cy taps twice on arriving and stays five minutes longer.
	arrival := s.At(22, 0).AddDate(0, 0, monday+25)
	for _, after := range []time.Duration{0, 5 * time.Minute, 485 * time.Minute} {
		s.Punch(s.token, "cy", "auto", arrival.Add(after))
	}
	night := dayOf("cy", 25)
	const want = "[map[premium:Night seconds:28800] map[premium:Weekend seconds:21900]]"
	if fmt.Sprint(night["premiums"]) != want || night["overtime_rates"] != nil {
		t.Errorf("the night is %v, want no overtime and the premiums %s", night, want)
	}
}
