package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// Nobody can claim a shift or press a button in the past. So the fortnight gets its punches through the API, and its
// covered shift by a swap, while the claim, the press at home and the no-show happen now.
func TestARestaurantGroupClosesAFortnight(t *testing.T) {
	t.Parallel()
	r := newRestaurants(t)
	r.setUp()
	r.openSites()
	r.hire()
	work := r.workdays()
	r.plan(work)
	r.claim()

	held := work[slices.IndexFunc(work, func(w workday) bool { return w.event == "held" })]
	r.fallAsleep(held)
	for _, w := range work {
		if w.event != "held" {
			r.send(w)
		}
	}
	soho, venice := r.expectNow("soho", "felix", "ben"), r.expectNow("venice", "dee")
	r.switchOn("soho").sees("Felix")
	r.clockInFromHome()

	p := r.manager
	r.goTo("?site=soho&date=" + soho)
	p.comesTo(rowOf("ben"), "Absent")
	p.comesTo(rowOf("felix"), "Off site")
	p.click(`[data-employee="felix"]`)
	p.sees("5 km from the site")
	p.sees("Switched to Serving")
	r.goTo("?site=venice&date=" + venice)
	p.comesTo(rowOf("dee"), "Venice door")
	p.comesTo(rowOf("dee")+" .state", "Not clocked in")
	p.sound()

	r.goTo("/payrun")
	p.openPayRun(r.date(0))
	p.seesOnRefresh("Venice door: 2 punches to send")
	p.sees("1 device may still hold punches")
	r.send(held)
	r.switchOn("venice")
	p.seesOnRefresh("No kiosk or time clock is holding punches")
	p.seesOnRefresh("1 day has a punch that was not confirmed at the site")
	p.sound()
	p.closePayRun("Close anyway")
	r.export()

	r.goTo("?site=venice&date=" + venice)
	p.comesTo(rowOf("dee")+" .state", "Absent")
}

func (r *restaurants) setUp() {
	p := r.manager
	p.enter("Company name", "Two Coasts")
	p.enter("Time zone", restaurantZones["soho"])
	p.hit("Next")
	p.enter("Country", "US")
	p.enter("Which state are you in?", "US-NY")
	p.answerTheGuide("paid", "paid")
	p.enter("Do you open on public holidays?", "open")
	p.await(`document.querySelector("[name=preset]").value === "us-federal"`)
	p.hit("Next")
	p.hit("Finish setup")
	p.sees("You’re ready")

	r.chooseFortnight()
	r.goTo("/settings/company")
	p.enter("Pay period", "fortnightly")
	p.enter("First day of a pay period", r.date(0))
	p.hit("Save")
	p.shows("toast", "Saved")
}

func (r *restaurants) openSites() {
	p := r.manager
	for _, name := range []string{"Soho door", "Venice door"} {
		r.goTo("/settings/devices")
		p.hit("Add kiosk")
		p.enter("Name", name)
		p.hit("Add")
		p.await(`document.getElementById("kiosk-code")`)
	}
	r.goTo("/settings/sites")
	p.standAt(40.7233, -74.003)
	p.hit("Add site")
	p.enter("Name", "Soho")
	p.enter("Where people clock in", "near")
	p.hit("Use my position")
	p.sees("Accurate to about 20 m")
	p.hit("Soho door")
	p.submit("Add")
	p.sees("Near the site · 1 kiosk")
	p.hit("Add site")
	p.enter("Name", "Venice")
	p.enter("Time zone", restaurantZones["venice"])
	p.enter("Where people clock in", "kiosk")
	p.hit("Venice door")
	p.hit("Own pay rules")
	p.enter("Start from a preset", "california")
	p.submit("Add")
	p.hit("Jobs")
	for _, name := range []string{"Serving", "Bar", "Kitchen"} {
		p.hit("Add job")
		p.enter("Name", name)
		p.submit("Add")
		p.sees(name)
	}
}

func (r *restaurants) hire() {
	p := r.manager
	for _, who := range [][]string{
		{"Felix", "soho", "Serving", "Bar"}, {"Ben", "soho", "Bar"}, {"Cy", "venice", "Kitchen", "Bar"}, {"Dee", "venice", "Serving"},
	} {
		r.goTo("/people")
		p.hit("Add person")
		p.enter("Name", who[0])
		p.enter("Site", who[1])
		for _, job := range who[2:] {
			p.hit(job)
		}
		p.unfold("More details")
		p.enter("First day", r.date(0))
		p.submit("Add")
		p.sees(" · " + strings.Join(who[2:], " and "))
	}
}

// plan drafts and publishes the split shift and the one that Felix takes over from Ben. The API plans the others.
func (r *restaurants) plan(work []workday) {
	p := r.manager
	r.goTo("/rota?week=" + r.date(0))
	p.hit("Options")
	p.hit("Plan in drafts")
	p.hit("Staff see")
	p.submit("Save")
	r.goTo("/rota?week=" + r.date(0)) // so that no shift is saved before the page knows of drafts
	var others []object
	for _, w := range work {
		switch w.event {
		case "split":
			p.openShift("Felix", w.date)
			p.enterShift("", w.shift)
			p.hit("Add shift")
			p.enterShift("Shift 2: ", w.shift["next"].(object))
			p.hit("Save")
			p.shiftShows("Felix", w.date, "Bar")
		case "covered":
			p.openShift("Ben", w.date)
			p.enterShift("", w.shift)
			p.hit("Save")
			p.shiftShows("Ben", w.date, "Draft")
			p.openShift("Ben", w.date)
			p.hit("Swap")
			p.enter("Swap with", "felix")
			p.hit("Swap")
			p.shiftShows("Felix", w.date, "Bar")
		default:
			others = append(others, object{"employee": w.employee, "date": w.date, "shift": w.shift})
		}
	}
	p.hit("Publish")
	p.sees("people are told")
	p.hit("Publish")
	p.await(`!document.querySelector(".draft, dialog[open]")`)
	r.Post("/v1/shifts?rebuild=1", object{"changes": others})
}

func (p *tab) enterShift(prefix string, shift object) {
	p.Helper()
	for _, label := range []string{"Start", "End", "Job"} {
		p.enter(prefix+label, shift[strings.ToLower(label)].(string))
	}
}

func (r *restaurants) claim() {
	p, ahead := r.manager, r.date(28) // 5 to 11 days from now
	r.goTo("/rota?week=" + ahead)
	p.hit("Post an open shift")
	p.enter("Site", "soho")
	p.enterShift("", object{"start": "17:00", "end": "23:15", "job": "bar"})
	p.submit("Save")

	phone := r.open("/", r.TokenOf("employee", "felix"))
	phone.toggle("rota")
	phone.hit("Claim")
	phone.sees("Waiting for a manager")
	r.goTo("/requests")
	p.comesTo(".inbox-count", "1")
	p.hit("Approve")
	p.await(`!document.querySelector(".inbox-count")`)
	r.goTo("/rota?week=" + ahead)
	p.shiftShows("Felix", ahead, ":15")
}

// fallAsleep is the last report of a kiosk that could not send a day's punches. It waits until the node has stored the
// report, because a day that is folded before then knows of no kiosk to wait for, and shows a no-show as absent.
func (r *restaurants) fallAsleep(w workday) {
	source := restaurantKiosks[w.site]
	status := js[int](r.manager, fmt.Sprintf(`fetch("/v1/sources/%s/contact", { method: "POST", headers: {
		Authorization: "Bearer %s", "Punchclock-Waiting": "%d; oldest=%s" } }).then((r) => r.status)`,
		source, r.TokenOf("kiosk", source), len(w.punches), w.began.UTC().Format(time.RFC3339)))
	if status >= 300 {
		r.t.Fatalf("the report of %s got the status %d", source, status)
	}
	r.AwaitHeldPunches(source, len(w.punches))
}

func (r *restaurants) switchOn(site string) *tab {
	p := r.open("/kiosk", r.TokenOf("kiosk", restaurantKiosks[site]))
	p.shows("prompt", "scan your badge")
	return p
}

// expectNow gives people a shift that began half an hour ago, and returns its date. Around midnight that is not the
// same date in both cities, nor always the one with which Today opens.
func (r *restaurants) expectNow(site string, employees ...string) string {
	start := time.Now().Add(-30 * time.Minute).In(r.zone(site))
	date, shift := start.Format(time.DateOnly), object{"start": start.Format("15:04"), "end": start.Add(4 * time.Hour).Format("15:04")}
	for _, id := range employees {
		r.Post("/v1/shifts?rebuild=1", object{"changes": []object{{"employee": id, "date": date, "shift": shift}}})
	}
	return date
}

// clockInFromHome is a returning visit, which has two requests although it picks a job and reads the position.
func (r *restaurants) clockInFromHome() {
	phone := r.watchedPhone()
	phone.standAt(40.6783, -74.003)
	phone.reopen(0, "")
	phone.shows("place", "You're not at Soho")
	phone.hit("Bar")
	phone.press("Clock in")
	phone.shows("status", "Clocked in at")
	phone.sentAVisit()
	phone.await(`document.querySelector("#jobs [aria-pressed=true]")?.textContent === "Bar"`)
	phone.await(`document.getElementById("punch").getAttribute("aria-disabled") === "false"`)
	phone.hit("Serving")
	phone.shows("status", "Switched to Serving")
	phone.sound()
}

// export makes a layout with the columns of the calculator's file, and expects that file.
func (r *restaurants) export() {
	p, want := r.manager, strings.Fields(r.readFile("pay"))
	p.hit("New layout")
	p.enter("Name", "By job")
	p.hit("Split by site and job")
	fields := strings.Split(want[0], ",")
	for i, field := range fields {
		p.enter(fmt.Sprint("Column ", i+1), field)
		p.enter(fmt.Sprint("Header ", i+1), field)
	}
	for n := js[int](p, `document.querySelectorAll(".layout-entries select").length`); n > len(fields); n-- {
		p.hit(fmt.Sprint("Remove: Column ", n))
	}
	p.submit("Save")
	if got := strings.Fields(string(p.download("Download By job"))); !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		r.t.Errorf("the export is\n%s\nand the calculator has\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}
