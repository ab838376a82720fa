package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestAShopEntersFiveRatesAndSeesWhatItsWeekCosts(t *testing.T) {
	longtest.Land(t, "it is the journey of costs")
	t.Parallel()
	s := newShop(t)
	monday := 8 - int(s.now.Weekday())
	staff := []string{"Anna Weber", "Ben Okafor", "Carla Ruiz", "Deniz Kaya", "Emma Lind"}
	for _, name := range staff {
		s.Post("/v1/roster/employees", object{"employee": strings.ToLower(strings.Fields(name)[0]), "name": name, "team": "bar"})
	}
	s.Post("/v1/roster/employees", object{"employee": "olga", "name": "Olga Marx"})
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true, "country": "DE"}, 200)
	p := s.openAsOwner()
	p.hit("People")
	p.await(`document.querySelector(".staff") && !document.querySelector("nav [href='/board/costs']")`)
	p.hit("Wage rates")
	for i, rate := range []string{"14,50", "15", "16", "13", "700"} {
		p.enter("Rate of "+staff[i], rate)
	}
	p.do(chromedp.EmulateViewport(360, 760))
	p.await(`innerWidth === 360 && [...document.querySelectorAll(".rates button")].every((e) => e.getBoundingClientRect().right <= innerWidth)`)
	p.do(chromedp.EmulateViewport(1280, 800))
	p.enter("Search", "Emma")
	p.sees("Typed, but not saved yet")
	p.hit("Save rates")
	p.sees("Emma Lind: €700.00 an hour")
	p.sound()
	p.hit("Cancel")
	p.enter("What the rate of Emma Lind", "week")
	p.sound()
	p.hit("Save rates")
	p.sees("€700.00 a week")
	p.enter("Search", "")
	p.sees("€14.50 an hour")

	p.open(s.URL() + "/board/rota?week=" + s.DateIn(monday))
	for i, name := range staff {
		p.planShift(name, s.DateIn(monday+i), "09:00", "13:00")
	}
	const week = "€934.00" // 4 × (14.50 + 15 + 16 + 13) + 700
	p.sees("Planned cost of this week: " + week)
	p.sees("1 person without a rate")
	p.sound()
	p.hit("Open the report")
	p.sees("Planned " + week)
	p.sees("bar " + week)
	p.sound()
	if file := string(p.download("Download CSV")); !strings.Contains(file, "anna,Anna Weber,bar,,,58.00,0.00,EUR") {
		t.Errorf("the download is %q, want Anna's four hours", file)
	}

	p.hit("Wage rates")
	p.hit("Details of Anna Weber")
	p.enter("Rate", "20")
	p.hit("Add rate")
	p.sees("€20.00 an hour · from")
	p.sound()
	p.hit("Close")
	p.hit("Options")
	p.enter("Standby", "10")
	p.sound()
	p.hit("Save")
	p.await(noOpenDialog)
	p.hit("Import")
	p.dropFile("Name;Stundenlohn\nBen Okafor;17,50 €\n")
	p.answer("From when does the new one apply?", "From today")
	p.sees("Planned cost from today on: +€10.00")
	p.sound()

	p.open(s.URL() + "/board/history?kind=wages")
	p.sees("14.50 an hour")
	p.sound()

	run := api[struct{ Runs []struct{ From, To string } }](s, s.token, "GET /v1/pay-runs?limit=1&date="+s.DateIn(0), nil, 200).Runs[0]
	report := api[struct{ Total struct{ Actual string } }](s, s.TokenOf("payroll", "pat"), "GET /v1/costs?from="+run.From+"&to="+run.To, nil, 200)
	p.open(s.URL() + "/board/payrun/" + run.From)
	p.await(`document.body.innerText.replaceAll(",", "").includes("Estimated gross wages: €` + report.Total.Actual + `")`)
	p.click(".export-options summary")
	p.enter("People to export", "except")
	p.hit("bar")
	p.sees("Estimated gross wages: €0.00")
	p.hit("Open the report")
	p.sees("Everyone except bar")
	p.sees("Planned €0.00")
	p.sound()
	p.hit("Show everyone")
	p.sees("bar €")

	closing := object{"from": s.DateIn(-11), "to": s.DateIn(-5), "closed": true, "accept_incomplete": true}
	api[object](s, s.token, "PUT /v1/periods/week", closing, 200)
	p.hit("Wage rates")
	p.hit("Details of Carla Ruiz")
	p.hit("Remove")
	p.hit("Yes, remove it")
	p.sees("This changes the cost of a closed pay run")
	p.sound()
	p.hit("Change that cost")
	p.await(`!document.body.innerText.includes("€16.00 an hour")`)
}
