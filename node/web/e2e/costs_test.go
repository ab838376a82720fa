package e2e_test

import (
	"strings"
	"testing"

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
	p.enter("What the rate of Emma Lind", "week")
	p.sound()
	p.hit("Save rates")
	p.sees("€700.00 a week")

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
	p.dropFile("Name;Stundenlohn;gültig ab\nBen Okafor;17,50 €;" + s.DateIn(monday) + "\n")
	p.sees("Planned cost from today on: +€10.00")
	p.sound()

	p.open(s.URL() + "/board/history?kind=wages")
	p.sees("14.50 an hour")
	p.sound()

	run := api[struct{ Runs []struct{ From, To string } }](s, s.token, "GET /v1/pay-runs?limit=1&date="+s.DateIn(0), nil, 200).Runs[0]
	report := api[struct{ Total struct{ Actual string } }](s, s.TokenOf("payroll", "pat"), "GET /v1/costs?from="+run.From+"&to="+run.To, nil, 200)
	p.open(s.URL() + "/board/payrun/" + run.From)
	p.await(`document.body.innerText.replaceAll(",", "").includes("Estimated gross wages: €` + report.Total.Actual + `")`)
}
