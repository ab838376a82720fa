package e2e_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// pick chooses an option of the field with a name, whatever the language of its label.
func (p *tab) pick(name, value string) {
	p.Helper()
	p.await(fmt.Sprintf(`((e, value) => e && Object.assign(e, { value }).value === value &&
		e.dispatchEvent(new Event("change", { bubbles: true })))(document.querySelector(%q), %q)`, `[name="`+name+`"]`, value))
}

// answerTheGuide answers the questions of the guide's second step, which must have no answers yet.
func (p *tab) answerTheGuide(lunch, minutes string) {
	p.Helper()
	for _, answer := range [][2]string{{"pay_period.rhythm", "monthly"}, {"deduct_lunch", lunch}, {"approve_overtime", minutes}} {
		p.await(fmt.Sprintf(`document.querySelector(%q)?.validity.valueMissing`, `[name="`+answer[0]+`"]`))
		p.pick(answer[0], answer[1])
	}
}

// answerQuestions has a company that a test has set up confirm its rules, so that its checklist can be clean.
func (s *shop) answerQuestions() {
	s.t.Helper()
	api[object](s, s.token, "PUT /v1/company", object{"preset": "keep", "deduct_lunch": false, "approve_overtime": false}, 200)
}

// presetPlace is where a preset applies, with the answers that an owner there gives.
type presetPlace struct {
	preset, zone, place string
	lunch, minutes      string
}

var presetPlaces = []presetPlace{
	{"us-federal", "America/New_York", "US-NY", "paid", "paid"},
	{"california", "America/Los_Angeles", "US-CA", "paid", "paid"},
	{"germany", "Europe/Berlin", "DE-BE", "deducted", "paid"},
	{"china", "Asia/Shanghai", "CN", "deducted", "approved"},
}

// followGuide answers what the guide asks, and otherwise takes what it offers.
func (m presetPlace) followGuide(c *octoberCompany) {
	p := c.manager
	p.enter("Company name", "Defaults")
	p.enter("Time zone", m.zone)
	p.hit("Next")
	p.enter("Country", m.place[:2])
	if len(m.place) > 2 {
		p.await(`document.querySelector("[name=state]")?.validity.valueMissing`)
		p.enter("Which state are you in?", m.place)
	}
	preset, err := settings.FindPreset(m.preset)
	c.must(err)
	p.sees(preset.LeavesOut[0])
	p.answerTheGuide(m.lunch, m.minutes)
	p.hit("Next")
	p.hit("Finish setup")
	p.sees("You’re ready")
}

// answers returns the owner's answers as a program sends them.
func (m presetPlace) answers() object {
	answers := object{"deduct_lunch": m.lunch == "deducted", "approve_overtime": m.minutes == "approved"}
	if m.lunch == "deducted" {
		answers["usual_lunch"] = object{"start": "12:00", "end": "13:00"}
	}
	return answers
}

func TestGuideAPIAndCommandPayAlike(t *testing.T) {
	longtest.Land(t, "it holds a preset to one set of rules")
	t.Parallel()
	if len(presetPlaces) != len(settings.Presets())-1 {
		t.Errorf("%d presets are tried, want all but the one without rules", len(presetPlaces))
	}
	for seed, m := range presetPlaces {
		t.Run(m.preset, func(t *testing.T) {
			t.Parallel()
			guided := newOctoberCompany(t, "guided"+strconv.Itoa(seed), m.zone, "en-US")
			m.followGuide(guided)
			programmed := guided.neighbour("api", m.zone)
			apitest.Call[object](programmed, programmed.Token, "PUT /v1/company", object{"country": m.place}, 200)
			commanded := guided.neighbour("command", m.zone)
			m.runCommands(commanded)

			// Each month from October to February has holidays in all of these places, and some of them lie in the year before.
			random := rand.New(rand.NewPCG(uint64(seed), 110))
			first := time.Date(time.Now().Year(), time.Now().Month()-2, 1, 0, 0, 0, 0, guided.zone)
			for wanted := []time.Month{time.October, time.December, time.January}[random.IntN(3)]; first.Month() != wanted; {
				first = first.AddDate(0, -1, 0)
			}
			punches := randomMonth(random, first)

			want := payMonth(guided.Shop, first, punches)
			if !strings.Contains(want, "holiday_hours") || strings.Count(want, "\n") != 3 {
				t.Fatalf("the export does not have two people:\n%s", want)
			}
			for name, s := range map[string]*apitest.Shop{"API": programmed, "command": commanded} {
				apitest.Call[object](s, s.Token, "PUT /v1/company", m.answers(), 200)
				if got := payMonth(s, first, punches); got != want {
					t.Errorf("the company that was set up by %s pays\n%s\nand the guide's pays\n%s", name, got, want)
				}
			}
		})
	}
}

// neighbour creates another company of the same deployment.
func (c *octoberCompany) neighbour(suffix, zone string) *apitest.Shop {
	s := &apitest.Shop{T: c.t, Env: c.Env, Company: c.company + suffix}
	s.Create("Defaults", zone)
	s.Token = s.TokenOf("manager", "mia")
	return s
}

func (m presetPlace) runCommands(s *apitest.Shop) {
	where := []string{"--company=" + s.Company, "--database-url=" + s.Env.OperatorURL("eu-west")}
	s.Run(append([]string{"preset", "apply", m.preset}, where...)...)
	list := m.place
	if strings.HasPrefix(list, "US-") {
		list = "US"
	}
	for year := time.Now().Year() - 1; year <= time.Now().Year(); year++ {
		s.Run(append([]string{"holiday", "add-country", list, strconv.Itoa(year)}, where...)...)
	}
}

// randomMonth returns the punches of Ann and Bob, who work most days of a month, weekends and holidays too, and sometimes take a pause.
func randomMonth(random *rand.Rand, first time.Time) (punches []object) {
	minutes := func(least, most int) time.Duration { return time.Duration(least+random.IntN(most-least)) * time.Minute }
	for date := first; date.Month() == first.Month(); date = date.AddDate(0, 0, 1) {
		for _, employee := range []string{"ann", "bob"} {
			if random.IntN(6) == 0 {
				continue
			}
			times := []time.Time{date.Add(minutes(8*60, 9*60+10)), date.Add(minutes(15*60, 22*60))}
			if random.IntN(2) == 0 {
				pause := date.Add(minutes(11*60+30, 13*60))
				times = []time.Time{times[0], pause, pause.Add(minutes(10, 70)), times[1]}
			}
			for i, at := range times {
				punches = append(punches, object{"id": idAt(at), "employee": employee, "kind": []string{"in", "out"}[i%2], "at": at})
			}
		}
	}
	return punches
}

// payMonth gives Ann a pattern with a lunch, records the punches, and returns the month's export.
func payMonth(s *apitest.Shop, first time.Time, punches []object) string {
	s.T.Helper()
	from := first.Format(time.DateOnly)
	monday := first.AddDate(0, 0, 1-int(first.Weekday())-7).Format(time.DateOnly)
	day := object{"start": "09:00", "end": "18:00", "lunch": object{"start": "12:00", "end": "13:00"}}
	s.Post("/v1/roster/employees?rebuild=1", []object{{"employee": "ann", "name": "Ann"}, {"employee": "bob", "name": "Bob"}})
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "office", "effective_from": monday, "cycle_start": monday, "cycle": []object{day, day, day, day, day, nil, nil},
	})
	s.Post("/v1/roster/assignments?rebuild=1", object{"employee": "ann", "schedule": "office", "from": from})
	s.Post("/v1/punches/batch", object{"punches": punches})

	s.Now = first // the export's dates count from it
	office := &shop{Shop: s, t: s.T, company: s.Company, token: s.Token}
	return string(office.payFile(0, first.AddDate(0, 1, -1).Day()-1, "format=csv&fresh=1"))
}

func TestTheGuideKeepsRulesThatWereImported(t *testing.T) {
	t.Parallel()
	c := newOctoberCompany(t, "own", "Europe/Berlin", "en-US")
	tiers := []object{{"basis": "day", "after_minutes": 480, "multiplier": 1.25}}
	c.Post("/v1/roster/settings", object{"zone": "Europe/Berlin", "pay": object{"overtime_tiers": tiers}})
	c.goTo("/setup/rules")
	p := c.manager
	p.enter("Country", "DE")
	p.enter("Which state are you in?", "DE-BE")
	p.answerTheGuide("paid", "paid")
	p.hit("Next")
	p.sees("Finish setup")
	versions := apitest.Stored[attendance.Settings](c.Shop, "settings")
	if pay := versions[len(versions)-1].Pay; len(pay.OvertimeTiers) != 1 || len(pay.Breaks) > 0 {
		t.Errorf("the guide has left %+v, want the imported rules", pay)
	}
}

func TestTheChecklistAsksWhatAProgramHasLeftOpen(t *testing.T) {
	longtest.Land(t, "it is the journey of the checklist's questions")
	t.Parallel()
	s := newShop(t, "ann")
	api[object](s, s.token, "PUT /v1/company", object{"country": "US", "holidays": false}, 200)
	api[object](s, s.token, "POST /v1/company/holidays", object{"country": "US", "year": s.now.Year() - 1}, 200)

	p := s.open("/board/payrun/"+s.DateIn(0), s.token)
	p.sees("3 questions about pay are open")
	p.hit("Answer")
	p.await(`document.querySelectorAll("dialog select:invalid").length === 3`)
	p.enter("Which state are you in?", "US-CA")
	p.enter("Is lunch deducted", "deducted")
	p.enter("Are the minutes around a shift paid", "paid")
	p.sound()
	p.savePast("Save", "Save and recalculate")
	p.await(`!document.body.innerText.includes("about pay")`)
	versions := apitest.Stored[attendance.Settings](s.Shop, "settings")
	if last := versions[len(versions)-1]; !last.DeductLunch || last.UsualLunch == nil || len(last.Pay.Breaks) == 0 {
		t.Errorf("the answers have stored %+v, want California's rules and both lunches", last)
	}

	p = s.open("/board/payrun/"+s.DateIn(0), s.token) // savePast would take the first save's toast for its own
	p.sees(fmt.Sprintf("has no holidays in %d", s.now.Year()))
	p.savePast("Add the holidays", "Save and recalculate")
	p.await(`!document.body.innerText.includes("has no holidays")`)
}
