package e2e_test

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

const standingInVenice = `navigator.geolocation.getCurrentPosition = (found) => found({coords: {latitude: 33.985047, longitude: -118.469483, accuracy: 20}})`

func TestSitesAndJobsAreSetUpInThePages(t *testing.T) {
	longtest.Land(t, "it is the journey of sites and jobs")
	t.Parallel()
	s := newShop(t, "ann")
	api[object](s, s.token, "PUT /v1/source-names/door", object{"name": "Front door"}, 204)
	p := s.open("/board/settings/sites", s.token, standingInVenice)
	p.hit("Add site")
	p.enter("Name", "Venice Beach")
	p.enter("Where people clock in", "near")
	p.enter("Map link", "https://www.openstreetmap.org/#map=18/33.99/-118.47")
	p.await(labelled("input", "Longitude") + `.value === "-118.47"`)
	p.enter("Map link", "https://uri.amap.com/marker?position=121.49,31.24")
	p.await(`document.querySelector("input:invalid")?.validationMessage.includes("several hundred metres off")`)
	p.hit("Use my position")
	p.sees("Accurate to about 20 m")
	p.hit("Front door")
	p.hit("Own pay rules")
	p.enter("Start from a preset", "california")
	p.sound()
	p.hit("Add")
	p.await(noOpenDialog)
	p.hit("Add site")
	p.enter("Name", hostile)
	p.hit("Add")
	p.await(noOpenDialog)
	p.sees("Near the site · 1 kiosk · Own pay rules")
	p.sound()
	p.hit("Holidays Venice Beach")
	p.sees("follows the company’s holidays")
	p.hit("Add by country")
	p.enter("Country or region", "FR")
	p.hit("Add")
	p.await(`!!document.querySelector(".holiday-list li")`)

	p.hit("Kiosks, sites and jobs")
	p.hit("Jobs")
	for _, name := range []string{"Bar", "Serving"} {
		p.hit("Add job")
		p.enter("Name", name)
		p.sound()
		p.hit("Add")
		p.await(noOpenDialog)
		p.sees(name)
	}
	p.hit("Edit Bar")
	p.enter("Pay code", "B1")
	p.hit("Violet")
	p.hit("Save")
	p.sees("Pay code B1")

	all := apitest.Stored[attendance.Settings](s.Shop, "settings")
	last := all[len(all)-1]
	site, job := last.Workplace.Site("venice-beach"), last.Workplace.Job("bar")
	if site.Area.Latitude != 33.98505 || len(site.Pay.OvertimeTiers) != 5 || site.Kiosks[0] != "door" || site.Calendar != "FR" || last.Calendar != "" || job.Color != 5 {
		t.Errorf("stored the site %+v and the job %+v", site, job)
	}
}

func TestPeopleAndPatternsGetSitesAndJobs(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann")
	api[object](s, s.token, "PUT /v1/company", object{"workplace": object{
		"sites": []object{{"site": "soho", "name": "Soho", "preset": "germany"}, {"site": "venice", "name": "Venice"}},
		"jobs":  []object{{"job": "bar", "name": "Bar"}, {"job": "serving", "name": "Serving"}},
	}}, 200)
	planned := apitest.Stored[attendance.Settings](s.Shop, "settings")[0]
	planned.EffectiveFrom, _ = attendance.ParseDate(s.DateIn(30))
	planned.Workplace.Sites[1].PayCode = "later"
	s.Post("/v1/roster/settings", planned)

	p := s.open("/board/people", s.token)
	p.hit("Add person")
	p.enter("Name", "Zoe")
	p.enter("Site", "soho")
	p.hit("Bar")
	p.hit("Serving")
	p.enter("Usual job", "serving")
	p.sound()
	p.hit("Add")
	p.sees("Soho · Serving and Bar")
	p.hit("Change")
	p.enter("Site", "venice")
	p.enter("Applies from", s.DateIn(7))
	p.hit("Save")
	p.sees("Venice · Serving and Bar")
	p.sound()
	p.hit("Undo")
	p.await(`!document.querySelector("main").innerText.split("History")[0].includes("Venice ·")`) // the history keeps the move

	p.open(s.URL() + "/board/settings/patterns")
	p.hit("Edit early")
	p.enter("Job, Monday", "bar")
	p.enter("Site, Monday", "venice")
	p.sound()
	p.hit("Save")
	p.await(noOpenDialog)
	if monday := apitest.Stored[attendance.Schedule](s.Shop, "schedules")[1].Cycle[0]; monday.Job != "bar" || monday.Site != "venice" {
		t.Errorf("Monday is %+v", monday)
	}

	p.hit("Kiosks, sites and jobs")
	p.hit("Sites")
	p.hit("Edit Soho")
	p.hit("Own pay rules")
	p.hit("Retired")
	p.hit("Save")
	p.await(noOpenDialog)
	all := apitest.Stored[attendance.Settings](s.Shop, "settings")
	if sites := all[len(all)-1].Workplace.Sites; !sites[0].Retired || sites[0].Pay != nil || sites[1].PayCode != "later" || all[0].Workplace.Sites[0].Pay == nil {
		t.Errorf("want the edit in the planned version beside its own, and not in the first: %+v", sites)
	}
}
