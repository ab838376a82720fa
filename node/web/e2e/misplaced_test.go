package e2e_test

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

// newMisplacedShop is in Vancouver, where Ana's timecard and Ben's terminal were imported with an outdated table. It also returns
// the address of their pay run.
func newMisplacedShop(t *testing.T, w *world, kit *testkit.Deployment) (s *shop, run string) {
	t.Helper()
	winter, month := apitest.NewWinterShop(t, kit, "America/Vancouver", "ana", "ben")
	s = &shop{w, winter, t, winter.Company, winter.Token, winter.Now}
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true}, 200)
	api[object](s, s.token, "PUT /v1/source-names/door", object{"name": "Front door"}, 204)
	morning := month.AddDate(0, 0, 13).Add(8 * time.Hour)
	for day := range 3 {
		s.ImportShift("timecards", "ana", morning.AddDate(0, 0, day), apitest.OutdatedVancouver)
	}
	s.ImportShift("door", "ben", morning, apitest.OutdatedVancouver)
	return s, "/board/payrun/" + month.Format(time.DateOnly)
}

func TestManagerMovesAndConfirmsMisplacedPunches(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	s, run := newMisplacedShop(t, w, w.kit(t))
	p := s.open(run, s.token)
	p.sees("8 punches were imported with outdated time zone rules")
	p.sees("Front door · 2 punches")
	p.sees("counts at 9:00 AM, recorded as 8:00 AM")
	p.sound()

	p.hit("Close pay run")
	p.await(`document.querySelector("dialog[open]")?.textContent.includes("8 punches were imported")`)
	p.hit("Cancel")

	p.click(".pay-misplaced button:last-child")
	p.sees("Choose this if the clock of Front door still followed the old law")
	p.sound()
	p.click("dialog[open] [type=submit]")
	p.sees("6 punches were imported with outdated time zone rules")

	p.hit("Move to the recorded times")
	p.click("dialog[open] [type=submit]")
	p.sees("6 punches done")
	p.await(`!document.body.innerText.includes("outdated time zone rules")`)

	type correction struct{ Employee, Op string }
	stored := make(map[correction]int)
	for _, c := range api[struct{ Corrections []correction }](s, s.token, "GET /v1/corrections?from="+run[len("/board/payrun/"):], nil, 200).Corrections {
		stored[c]++
	}
	if len(stored) != 2 || stored[correction{"ana", "retime"}] != 6 || stored[correction{"ben", "note"}] != 2 {
		t.Errorf("the corrections are %v, want six moves for Ana and two notes for Ben", stored)
	}
}

func TestMisplacedPunchesAreOnlyListedUntilTheUpgradeIsFinal(t *testing.T) {
	t.Parallel()
	s, run := newMisplacedShop(t, mustWorld(t), apitest.StartUpgrading(t))
	p := s.open(run, s.token)
	p.sees("8 punches were imported with outdated time zone rules")
	p.sees("Open each day and correct the times of its punches.")
	if js[bool](p, `/Move to the recorded times|Keep them as they are/.test(document.body.innerText)`) {
		t.Error("the page offers a decision that the API refuses")
	}
	p.hit("BEN")
	p.await(`document.querySelector("dialog[open]")?.textContent.includes("BEN")`)
}
