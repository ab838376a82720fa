package e2e_test

import (
	"crypto/rand"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

const noOpenDialog = `!document.querySelector("dialog[open]")`

func TestSettingsKeepWhatFormsDoNotShow(t *testing.T) {
	longtest.Land(t, "it is the journey of the forms of rules")
	t.Parallel()
	s := newShop(t, "ann")
	s.WorkedHours("ann", 2, 9)
	future := apitest.Stored[object](s.Shop, "settings")[0]
	future["effective_from"], future["pay"] = s.DateIn(30), object{"premiums": []object{{"premium": "holiday", "holidays": true}}}
	s.Post("/v1/roster/settings", future)
	shift := object{"start": "08:00", "end": "16:00", "lunch": object{"start": "12:00", "end": "12:30"}}
	for name, cycle := range map[string][]object{"kitchen": {shift}, "rotation": {shift, shift, nil}} {
		s.Post("/v1/roster/schedules", object{"schedule": name, "effective_from": s.DateIn(0), "cycle_start": s.DateIn(3), "cycle": cycle, "day_boundary": "03:00"})
	}

	p := s.open("/board/settings/rules", s.token)
	p.enter("Start from a preset", "california")
	p.unfold("Rounding")
	p.enter("Daily total", "15")
	p.unfold("Breaks")
	p.unfold("Lunches and short breaks")
	p.hit("Deduct a planned lunch")
	p.unfold("Holidays and time off")
	p.enter("Standard day", "7.5")
	p.enter("Applies from", s.DateIn(-10))
	p.sound()
	p.picture("settings-rules")
	p.hit("Save changes")
	p.sees("This changes 1 past day for 1 person.")
	p.sound()
	if got := apitest.Stored[object](s.Shop, "settings"); len(got) != 2 {
		t.Fatalf("saved before the confirmation: %v", got)
	}
	p.hit("Save and recalculate")
	p.await(noOpenDialog)
	got := apitest.Stored[attendance.Settings](s.Shop, "settings")
	if len(got) != 3 || got[0].Pay != nil || got[1].Pay.Rounding.Minutes != 15 || len(got[2].Pay.OvertimeTiers) != 5 || len(got[2].Pay.Premiums) != 1 {
		t.Errorf("want the edit in the last two of three versions, and the premium kept: %+v", got)
	}
	s.has("/v1/company?fresh=1", "standard_day_minutes", "450")

	p.hit("Work patterns")
	p.hit("Edit kitchen")
	p.enter("End on Tuesday", "18:00")
	p.hit("Sun")
	p.hit("Add shift on Monday")
	p.enter("Shift 2: Start on Monday", "18:00")
	p.enter("Shift 2: End on Monday", "21:00")
	p.hit("No lunch on Monday")
	p.sees("Lunch is deducted")
	p.sound()
	p.hit("Save")
	p.hit("Edit rotation")
	p.enter("Grace for arriving late", "5")
	p.hit("Save")
	p.hit("Add work pattern")
	p.enter("Name", "kitchen")
	p.hit("Save")
	p.sees("already in use")
	p.enter("Name", hostile)
	p.hit("Save")
	p.sees("Use only letters")
	p.enter("Name", "weekdays")
	p.hit("Save")
	p.sees("weekdays")
	p.sound()
	p.open(s.URL() + "/board/people?person=ann")
	p.hit("Assign")
	p.enter("Work pattern", "")
	p.hit("Save")
	p.sees("pays 7:30 h a day")
	p.hit("Add standard day")
	p.enter("Name", "young")
	p.enter("Standard day", "4")
	p.hit("Save")
	p.sees("standard day of 4:00 h")
	all := apitest.Stored[attendance.Schedule](s.Shop, "schedules")
	if k := all[1]; len(k.Cycle) != 7 || k.Cycle[1].End != 18*60 || k.Cycle[1].Lunch == nil || k.Cycle[6] != nil || k.DayBoundary == nil {
		t.Errorf("want a longer Tuesday, a free Sunday and the rest kept: %+v", k)
	}
	if m := all[1].Cycle[0]; m.Lunch != nil || m.Next == nil || m.Next.End != 21*60 {
		t.Errorf("want a Monday with a second shift and no lunch: %+v", m)
	}
	if r := all[2]; len(r.Cycle) != 3 || r.CycleStart.String() != s.DateIn(3) || r.Grace.LateMinutes != 5 {
		t.Errorf("want the same rotation with a grace period: %+v", r)
	}
}

func TestSettingsOfCompanyHolidaysAndKiosks(t *testing.T) {
	longtest.Land(t, "it is the journey of the settings")
	t.Parallel()
	s := newShop(t)
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true}, 200)
	p := s.open("/board/settings", s.token)
	p.hit("Managers can edit")
	p.hit("Save changes")
	p.sees("Saved")
	p.enter("Pay period", "fortnightly")
	p.enter("Company name", "Café "+hostile)
	p.hit("Save")
	p.sees("Café " + hostile)
	p.sound()
	if got := apitest.Stored[attendance.Settings](s.Shop, "settings"); !got[len(got)-1].SelfApproval {
		t.Errorf("self-approval is off: %+v", got)
	}

	p.hit("Holidays")
	p.hit("Add by country")
	p.enter("Country or region", "DE-BE")
	p.sees("These holidays are unconfirmed")
	p.hit("Add")
	p.hit("Remove Karfreitag")
	p.await(`!document.body.textContent.includes("Karfreitag")`)
	p.hit("Add holiday")
	p.enter("Name", "Fête "+hostile)
	p.enter("Date", s.now.Format("2006")+"-07-15")
	p.hit("Add")
	p.sees("Fête " + hostile)
	p.sound()

	p.hit("Add by country")
	p.enter("Country or region", "US")
	p.enter("When a holiday has a substitute day, count", "actual")
	p.hit("Add")
	p.sees("Juneteenth")
	for _, h := range apitest.Stored[struct{ Name string }](s.Shop, "holidays") {
		if strings.Contains(h.Name, "observed") {
			t.Errorf("%s was added, want actual dates only", h.Name)
		}
	}

	p.hit("Kiosks")
	p.hit("Add kiosk")
	p.enter("Name", "Front door")
	p.hit("Add")
	p.sees("Works once")
	p.sound()
	token := "pcs_" + (rand.Text() + rand.Text())[:42] + "A"
	api[object](s, "", "POST /v1/session", object{"code": js[string](p, `document.getElementById("kiosk-code").textContent`), "token": token}, 200)
	api[object](s, token, "POST /v1/sources/front-door/contact", nil, 204)
	p.hit("Close")
	p.sees("Front door Paired")
	js[bool](p, `window.confirm = () => true; true`)
	p.seesOnRefresh("Last contact") // contacts are written in batches
	p.sound()
	p.hit("Edit Front door")
	p.hit("Disconnect")
	p.sees("Front door Last contact")
}
