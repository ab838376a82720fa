package e2e_test

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// openPayRun goes to the run that begins on a date.
func (p *tab) openPayRun(from string) {
	p.Helper()
	p.hit("Pay runs")
	p.click(fmt.Sprintf(`.pay-runs a[href$=%q]`, from))
}

// visitPayRun goes to the run of a date by its address, because the list leaves out runs before the first hours.
func (p *tab) visitPayRun(date string) {
	p.Helper()
	js[bool](p, fmt.Sprintf(`history.pushState(null, "", %q), dispatchEvent(new Event("popstate"))`, "/board/payrun/"+date))
}

// seesOnRefresh waits for a text that depends on a fold or on a device's report.
func (p *tab) seesOnRefresh(text string) {
	p.Helper()
	p.refreshUntil("refresh", func() { p.sees(text) })
}

// closePayRun confirms with "Close pay run", which needs a clean checklist, or with "Close anyway".
func (p *tab) closePayRun(confirm string) {
	p.Helper()
	p.hit("Close pay run")
	p.await(`document.querySelector("dialog[open]")`)
	p.hit(confirm)
	p.sees("Hours are locked")
}

func TestPayRunsFitAroundStoredPeriods(t *testing.T) {
	t.Parallel()
	s := newAPIShop(t, "anna")
	api[object](s, s.token, "PUT /v1/periods/2024-01", object{"from": "2024-02-10", "to": "2024-02-20"}, 200)
	type page struct {
		Runs []struct{ Period, From, To string }
	}
	lead := s.TeamManager("lea", "bar")
	got := fmt.Sprint(api[page](s, lead, "GET /v1/pay-runs?date=2024-02-25&limit=4", nil, 200).Runs)
	const want = "[{2024-02-21 2024-02-21 2024-02-29} {2024-01 2024-02-10 2024-02-20} " +
		"{2024-02-01 2024-02-01 2024-02-09} {2024-01-run2 2024-01-01 2024-01-31}]"
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	for _, path := range []string{"/checklist", "/adjustments"} {
		api[object](s, s.token, "GET /v1/pay-runs"+path, nil, 200)
		api[object](s, s.token, "GET /v1/pay-runs"+path+"?date=2199-12-31", nil, 200)
		api[object](s, lead, "GET /v1/pay-runs"+path, nil, 403)
	}
	api[object](s, s.TokenOf("employee", "anna"), "GET /v1/pay-runs", nil, 403)
	for _, bad := range []string{"?limit=101", "/checklist?date=2024-02-30", "/adjustments?cursor=YWJj"} {
		api[object](s, s.token, "GET /v1/pay-runs"+bad, nil, 400)
	}
}

// untidyWeek is a shop whose weekly run has ended with something of each kind on its checklist.
type untidyWeek struct {
	*shop
	kiosk, owner string
}

func (w untidyWeek) on(day, hour int) time.Time { return w.At((day-10)*24+hour, 0) }
func (w untidyWeek) dateOn(day int) string      { return w.on(day, 0).Format(time.DateOnly) }

func newUntidyWeek(t *testing.T) untidyWeek {
	t.Helper()
	s := newShop(t, "anna", "ben")
	w := untidyWeek{shop: s}
	s.Post("/v1/roster/employees", []object{
		{"employee": "anna", "name": "Anna Berg"}, {"employee": "ben", "name": "Ben Okafor"}, {"employee": "mia", "name": "Mia Torres"},
		{"employee": "pat", "name": "Pat Lang"}, {"employee": "olga", "name": "Olga Novak"},
	})
	w.owner = s.SessionOf(s.OwnerCode("olga"))
	s.Grant(w.owner, "pat", "payroll", "", 200)
	api[object](s, s.token, "PUT /v1/company", object{"pay_period": object{"rhythm": "weekly", "anchor": w.dateOn(0)}}, 200)
	s.Punch(s.token, "anna", "in", w.on(1, 1))
	s.Punch(s.token, "ben", "out", w.on(2, 7))
	ben := s.TokenOf("employee", "ben")
	for _, day := range []int{4, 8} { // the second belongs to the next run
		s.PostAs(ben, "/v1/corrections", object{"id": idAt(time.Now()), "employee": "ben", "op": "add", "kind": "in", "at": w.on(day, 1), "reason": "x"})
		s.PostAs(ben, "/v1/leave-requests", object{
			"id": idAt(time.Now()), "employee": "ben", "kind": "leave", "from": w.dateOn(day + 2), "to": w.dateOn(day + 3),
		})
	}
	api[object](s, s.token, "PUT /v1/source-names/door", object{"name": "Front door"}, 204)
	w.kiosk = s.SessionOf(api[struct{ Code string }](s, s.token, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code)
	return w
}

func TestClerkClosesAPayRunAndFindsAdjustmentsInTheNext(t *testing.T) {
	longtest.Land(t, "it is the journey of the pay run")
	t.Parallel()
	w := newUntidyWeek(t)
	clerk := w.TokenOf("payroll", "pat")
	p := w.tab(t)
	p.do(chromedp.EmulateViewport(1280, 800))
	p.accept(w.node("eu-west").PublicURL + "/board/payrun#code=" + w.Invitation(w.owner, "pat"))
	p.sees("In progress")
	js[int](p, fmt.Sprintf(`fetch("/v1/sources/door/contact", { method: "POST", headers: {
		Authorization: "Bearer %s", "Punchclock-Waiting": "1; oldest=%s" } }).then((r) => r.status)`, w.kiosk, w.on(2, 1).UTC().Format(time.RFC3339)))
	p.sound()
	p.openPayRun(w.dateOn(0))
	for _, text := range []string{"Front door: 1 punch to send", "2 days are missing a clock-in or clock-out", "1 correction request", "1 leave request"} {
		p.seesOnRefresh(text)
	}
	api[object](w.shop, clerk, "GET /v1/pay-runs/checklist?date="+w.dateOn(3), nil, 200)
	p.sound()
	p.picture("payrun")
	p.hit("Anna Berg")
	p.await(`document.querySelector("dialog[open]")?.textContent.includes("Anna Berg")`)
	js[bool](p, `history.back(), true`)

	p.closePayRun("Close anyway")
	p.sees("Closed by Pat Lang")
	p.hit("Reopen")
	p.sees("If you have already paid it")
	p.sound()
	p.hit("Reopen")
	p.closePayRun("Close anyway")

	out := idAt(time.Now())
	w.Post("/v1/corrections", object{"id": out, "employee": "anna", "op": "add", "kind": "out", "at": w.on(1, 5), "reason": "Forgot to clock out"})
	p.seesOnRefresh("can’t be reopened")
	p.hit("Go to the next run")
	p.sees("Correction by Mia Torres Forgot to clock out Worked +3:00") // the closed run paid until the end of the shift
	w.PostAs(w.kiosk, "/v1/punches", object{"id": idAt(w.on(2, 1)), "employee": "ben", "kind": "in", "source": "door"})
	p.seesOnRefresh("A punch arrived after closing (Front door) Worked +6:00")
	p.picture("payrun-adjustments")
	if file := p.download("Download CSV"); !regexp.MustCompile(`Anna Berg,.*,3\.00,`).Match(file) {
		t.Errorf("the next run's file lacks Anna's 3 hours:\n%s", file)
	}
	w.Post("/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "anna", "op": "void", "target": out, "work_date": w.dateOn(1), "reason": hostile,
	})
	p.seesOnRefresh("Worked −3:00")
	p.sound()

	type page struct {
		Adjustments []struct{ Causes []struct{ Reason string } }
		Next        string
	}
	line := "GET /v1/pay-runs/adjustments?limit=2&date=" + w.dateOn(7)
	last := api[page](w.shop, clerk, line+"&cursor="+api[page](w.shop, clerk, line, nil, 200).Next, nil, 200)
	if got, want := fmt.Sprint(last), "{[{[{"+hostile+"}]}] }"; got != want {
		t.Errorf("the last page must have the second adjustment of a day with only its own cause: got %s, want %s", got, want)
	}
}
