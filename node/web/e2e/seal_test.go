package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// newSealShop is a shop whose last weekly run has ended. Six days ago Anna worked in Soho and Ben in Venice.
func newSealShop(t *testing.T) *shop {
	t.Helper()
	s := newShop(t)
	settings := api[struct{ Entries []object }](s, s.token, "GET /v1/roster/settings", nil, 200).Entries[0]
	settings["workplace"] = object{"sites": []object{{"site": "soho", "name": "Soho"}, {"site": "venice", "name": "Venice"}}}
	s.Post("/v1/roster/settings?rebuild=1", settings)
	s.Post("/v1/roster/employees?rebuild=1", []object{
		{"employee": "anna", "name": "Anna Berg", "site": "soho"}, {"employee": "ben", "name": "Ben Okafor", "site": "venice"},
		{"employee": "mia", "name": "Mia Torres"}, {"employee": "olga", "name": "Olga Novak"},
	})
	api[object](s, s.token, "PUT /v1/company", object{"pay_period": object{"rhythm": "weekly", "anchor": s.DateIn(-4)}}, 200)
	s.WorkedHours("anna", 6, 8)
	s.WorkedHours("ben", 6, 5)
	return s
}

// openAsOwner signs Olga in as the owner.
func (s *shop) openAsOwner() *tab {
	s.t.Helper()
	p := s.tab(s.t)
	p.do(chromedp.EmulateViewport(1280, 800))
	p.accept(s.URL() + "/board#code=" + s.OwnerCode("olga"))
	return p
}

// closeRun closes the last run as the period "week", and waits for its seal.
func (s *shop) closeRun() {
	s.t.Helper()
	period := fmt.Sprintf(`{"from":%q,"to":%q,"closed":true,"accept_incomplete":true}`, s.DateIn(-11), s.DateIn(-5))
	state := s.State()
	if err := state.Call(s.t.Context(), s.token, "PUT", "/v1/periods/week", period, &object{}); err != nil {
		s.t.Fatal(err)
	}
	wait(s.t, "the seal", func() bool {
		return api[object](s, s.token, "GET /v1/periods/week/seal", nil, 200)["state"] == "sealed"
	})
}

// verify checks a downloaded file with the key that the page shows, and returns what the command printed.
func (s *shop) verify(p *tab, file []byte) string {
	s.t.Helper()
	path := filepath.Join(s.t.TempDir(), "sealed.json")
	if err := os.WriteFile(path, file, 0o600); err != nil {
		s.t.Fatal(err)
	}
	return s.Run("verify", path, "--key="+js[string](p, `document.querySelector(".copy code").textContent`))
}

func TestAClosedRunIsSealedAndItsFilesVerify(t *testing.T) {
	longtest.Land(t, "it is the journey of a run's seal")
	t.Parallel()
	s := newSealShop(t)
	p := s.open("/board/payrun/"+s.DateIn(-6), s.TokenOf("payroll", "pat"))
	p.seesOnRefresh("No missing clock-ins")
	p.hit("Close pay run")
	p.click("dialog[open] .primary")
	p.sees("Sealed on")
	p.sees("Worked hours 13:00")
	p.await(`!document.body.innerText.includes("punchclock verify")`)
	p.hit("How to check this seal")
	p.sees("punchclock verify")
	if out := s.verify(p, p.download("Download sealed file")); !strings.Contains(out, "Anna Berg") || !strings.Contains(out, "Ben Okafor") {
		t.Errorf("the run's file must have Anna and Ben:\n%s", out)
	}

	anna := s.TokenOf("employee", "anna")
	own := api[struct{ Periods []object }](s, anna, "GET /v1/me/statements", nil, 200).Periods[0]
	api[object](s, anna, fmt.Sprintf("PUT /v1/me/statements/%s/confirmation", own["period"]), object{"entry": own["entry"]}, 200)
	p.seesOnRefresh("Confirmed by employees: 1 of")
	p.sees("Not yet confirmed: Ben Okafor")
	p.sound()
	p.hit("One person’s file")
	if out := s.verify(p, p.download("Ben Okafor")); strings.Contains(out, "Anna") || !strings.Contains(out, "Ben Okafor") {
		t.Errorf("Ben's file must have only him:\n%s", out)
	}
	p.sound()
	p.hit("Close")
	p.hit("Reopen")
	p.sees("the reopening is added to it")
}

// The shared cluster has a key and seals at once, so the page is given the responses of a node that does not.
func TestARunSaysWhyItHasNoSeal(t *testing.T) {
	t.Parallel()
	const pretend = `{
		const ask = fetch;
		window.seal = { state: "unsealed", keys: [] };
		window.fetch = async (url, options) => {
			const response = await ask(url, options);
			if (!url.endsWith("/seal")) return response;
			return Response.json({ ...await response.json(), ...seal });
		};
	}`
	s := newSealShop(t)
	api[object](s, s.token, "PUT /v1/periods/week", object{"from": s.DateIn(-11), "to": s.DateIn(-5)}, 200)
	if _, err := s.db.Exec(t.Context(), `UPDATE periods SET state = 'closed' WHERE company_id = $1`, s.company); err != nil { // as 0.3 did
		t.Fatal(err)
	}
	p := s.open("/board/payrun/"+s.DateIn(-6), s.token, pretend)
	p.sees("Not sealed · The server has no key")
	js[bool](p, `seal = {}, dispatchEvent(new Event("refresh"))`)
	p.hit("Seal now")
	p.sees("Sealed on")
	js[bool](p, `seal = { state: "sealing", failing: true }, dispatchEvent(new Event("refresh"))`)
	p.sees("Sealing has failed")
}

func TestADisputeReachesTheInboxTheDayAndTheHistory(t *testing.T) {
	t.Parallel()
	s := newSealShop(t)
	s.closeRun()
	anna := s.TokenOf("employee", "anna")
	own := api[struct{ Periods []object }](s, anna, "GET /v1/me/statements", nil, 200).Periods[0]
	api[object](s, anna, "PUT /v1/me/statements/week/confirmation", object{"entry": own["entry"]}, 200)
	api[object](s, s.token, "GET /v1/periods/week/statements", nil, 200)
	s.PostAs(anna, "/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "anna", "op": "note", "source": "dispute", "work_date": s.DateIn(-6), "reason": hostile,
	})
	p := s.openAsOwner()
	p.hit("Requests")
	p.sees("Anna Berg Disputes a sealed day")
	p.sees("Accepting changes no hours")
	p.sound()
	p.hit("View day")
	p.sees("Dispute of this day")
	p.hit("Review")
	p.hit("Accept dispute")
	p.sees("No requests are waiting")
	p.open(s.URL() + "/board/history")
	for _, text := range []string{
		"Anna Berg · Day disputed", "Decision on a dispute", "Dispute accepted",
		"Anna Berg · Sealed statement confirmed Pay period week", "Export Sealed file · ",
	} {
		p.sees(text)
	}
	p.sound()
}
