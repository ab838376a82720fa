package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

func TestOnlyAPersonsOwnLatePunchesAreExceptions(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	var punches []object
	for day := range 7 {
		punches = append(punches, s.shiftOf("anna", day)...)
	}
	s.Post("/v1/punches/batch", object{"punches": punches})
	week := "from=" + s.dateOn(0) + "&to=" + s.dateOn(6)
	s.settledHours(week)
	p := s.open("/board/timesheets?"+week, s.token)
	p.sees("Some of these punches were imported afterwards.")
	p.await(`document.querySelector("[data-person=anna]") && !document.querySelector(".noted.wait, .sheet-grid .badge")`)
	p.enter("Show", "any")
	p.sees("No timesheets match.")

	s.Post("/v1/punches/batch", object{"punches": s.shiftOf("mia", 2)})
	p.seesOnRefresh("Mia Novak")
	p.await(`document.querySelector("[data-person=mia] .noted").innerText.includes("Back-dated") && !document.querySelector("[data-person=anna]")`)
	if rows := s.timesheets(s.token, week+"&filter=back_dated"); len(rows) != 2 {
		t.Errorf("the API lists %d people with back-dated punches, want both", len(rows))
	}
}

func TestANewShopSeesFewSettings(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	p := s.openAsOwner()
	presets := api[struct{ Presets []struct{ Preset string } }](s, s.token, "GET /v1/presets", nil, 200).Presets
	for _, one := range presets {
		api[object](s, s.TokenOf("operator", "root"), "PUT /v1/company", object{"preset": one.Preset}, 200)
		p.open(s.URL() + "/board/settings/rules")
		p.sees("Advanced")
		p.sees("Start from a preset")
		tabs := js[int](p, `document.querySelectorAll(".settings nav a").length`)
		fields := js[int](p, `[...document.querySelectorAll("main :is(input, select)")].filter((e) => e.checkVisibility()).length`)
		if tabs > 6 || fields > 10 {
			t.Errorf("with the preset %s there are %d tabs and %d fields, want at most 6 and 10", one.Preset, tabs, fields)
		}
	}
	p.sound()

	// A field that the browser refuses must not stay hidden.
	p.unfold("Working time warnings")
	p.enter("Longest time clocked in", "99")
	p.hit("Working time warnings")
	p.hit("Save changes")
	p.await(`document.querySelector("input:invalid").checkVisibility()`)

	p.hit("Skip to content")
	p.await(`document.activeElement.tagName === "MAIN"`)
}

func TestASoleManagerIsNotSuspectedOfRaisingHerPay(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	operator := s.TokenOf("operator", "root")
	sole := func() string {
		return api[struct {
			OwnPay struct {
				Sole string `json:"sole_manager"`
			} `json:"own_pay"`
		}](s.shop, s.token, "GET /v1/pay-runs/checklist?date="+s.dateOn(0), nil, 200).OwnPay.Sole
	}
	s.Post("/v1/punches/batch", object{"punches": s.shiftOf("mia", 2)})
	p := s.open("/board/payrun/"+s.dateOn(0), s.token)
	p.sees("Before you close")
	if got := sole(); got != "mia" || js[bool](p, `document.body.innerText.includes("their own pay")`) {
		t.Errorf("the sole manager is %q, want mia and no warning", got)
	}

	s.Grant(operator, "anna", "payroll", "", 200)
	p.seesOnRefresh("may have raised their own pay")
	s.Grant(operator, "anna", "employee", "", 200)
	if got := sole(); got != "" {
		t.Errorf("after a clerk has lost her role, the sole manager is %q, want none", got)
	}
}

// failsThirdPart lets the third part of a real import fail, once the test has set the flag.
const failsThirdPart = `{
	const real = fetch;
	window.fetch = (url, ...rest) => window.failing && /part=3&/.test(url) && !/dry_run/.test(url)
		? Promise.resolve(new Response('{"code":"forbidden","status":403,"final":true}', { status: 403, headers: { "Content-Type": "application/problem+json" } }))
		: real(url, ...rest);
}`

func TestAnImportOfPINsThatFailsSaysWhatItStored(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true}, 200)
	lines := []string{"employee,name,pin"}
	for i := range 45 {
		lines = append(lines, fmt.Sprintf("p%d,Person %[1]d,%d", i, 5000+i))
	}
	stored := func() int { return len(apitest.Stored[object](s.Shop, "employees")) }
	before := stored()
	p := s.open("/board/people", s.token, failsThirdPart)
	p.hit("Import")
	p.dropFile(strings.Join(lines, "\n"))
	js[bool](p, `window.failing = true`)
	p.hit("Import 45 rows")
	p.sees("The import stopped after the first 40 rows, which are saved.")
	if got := stored() - before; got != 40 {
		t.Errorf("%d people are stored, want 40", got)
	}
	js[bool](p, `window.failing = false`)
	p.submit("Import 45 rows")
	if got := stored() - before; got != 45 {
		t.Errorf("%d people are stored after the second try, want 45", got)
	}
}

func TestAnEmployeeSeesHerMonthWithItsLateness(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	const today = 10
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "plant", "effective_from": s.dateOn(0), "cycle_start": s.dateOn(0), "cycle": []object{{"start": "04:00", "end": "04:45"}},
	})
	s.badge(s.on(today, 4, 12), s.on(today, 4, 45))
	p := s.open("/", s.TokenOf("employee", "anna"))
	p.toggle("days")
	p.comesTo("#sheet", s.Now.Month().String()+": 0:33 worked. Late on 1 day, by 12 min.")
	p.sound()
}

func TestTheArabicClockPageHasOneKindOfDigits(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/", s.TokenOf("employee", "anna"), speaks("ar-EG"))
	p.await(`document.querySelector("#hours dd")`)
	p.offline(true)
	p.click("#punch")
	p.await(`document.getElementById("notes").innerText`)
	if text := js[string](p, `document.getElementById("panel-clock").innerText`); strings.ContainsAny(text, "0123456789") {
		t.Errorf("the page has Latin digits beside Arabic ones:\n%s", text)
	}
}
