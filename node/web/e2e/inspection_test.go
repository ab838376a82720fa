package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// inspect opens a link in a browser whose zone is not the shop's, and shows the month of a date.
func (s *shop) inspect(link, date string) *tab {
	s.t.Helper()
	p := s.tab(s.t)
	call(p, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: "Asia/Kathmandu"})
	p.open(link)
	p.sees("Link expires")
	js[bool](p, fmt.Sprintf(`((o) => !o || (o.selected = true, o.parentNode.dispatchEvent(new Event("change"))))
		(document.querySelector('option[value^="%s"]'))`, date[:8]))
	return p
}

// addPrivateRecords gives Anna a sick day, a note and corrections, each with a reason that has the word "migraine".
func (s *shop) addPrivateRecords() {
	s.t.Helper()
	s.Post("/v1/roster/absences?rebuild=1", object{"employee": "anna", "kind": "sick", "from": s.DateIn(-7), "to": s.DateIn(-7)})
	s.Punch(s.token, "anna", "in", s.At(-8*24+9, 0))
	out := s.Punch(s.token, "anna", "out", s.At(-8*24+15, 0))
	correct := func(token string, c object) string {
		id := idAt(time.Now())
		c["id"], c["employee"], c["work_date"], c["reason"] = id, "anna", s.DateIn(-8), "migraine"
		s.PostAs(token, "/v1/corrections", c)
		return id
	}
	correct(s.token, object{"op": "retime", "target": out, "at": s.At(-8*24+15, 30)})
	correct(s.token, object{"op": "note"})
	correct(s.token, object{"op": "add", "kind": "break_start", "at": s.At(-8*24+12, 0)})
	correct(s.token, object{"op": "add", "kind": "break_end", "at": s.At(-8*24+12, 20)})
	asked := correct(s.TokenOf("employee", "anna"), object{"op": "add", "kind": "in", "at": s.At(-8*24+7, 0)})
	s.Post("/v1/corrections/"+asked+"/decision", object{"decision": "refused", "reason": "no migraine"})
}

func TestAnInspectorReadsOneSiteUntilTheLinkEnds(t *testing.T) {
	longtest.Keep(t, "it is the journey of the inspector's page")
	t.Parallel()
	s := newSealShop(t)
	s.addPrivateRecords()
	s.closeRun()
	owner := s.openAsOwner()
	owner.hit("Settings")
	owner.hit("Advanced")
	owner.hit("Inspection")
	owner.hit("New link")
	owner.enter("Who is it for?", hostile)
	owner.enter("From", s.DateIn(-70))
	owner.hit("Soho")
	owner.hit("Include sealed files")
	owner.sound()
	owner.hit("Create link")
	owner.sees("shown only once")
	link := js[string](owner, `document.querySelector("dialog code").textContent`)
	owner.hit("Close")

	p := s.inspect(link, s.DateIn(-8))
	for _, text := range []string{
		hostile, "Sites Soho", "Anna Berg", "9:00 AM – 3:30 PM 12:00 PM – 12:20 PM 6:10", "Out 3:00 PM changed to Out 3:30 PM By Mia Torres",
		"Declined Added: In 7:00 AM Requested by Anna Berg, declined by Mia Torres", "The data is complete",
	} {
		p.sees(text)
	}
	p.sound()
	file := p.download("Download sealed file")
	shown := js[string](p, "document.body.innerText") + string(file) + s.verify(p, file)
	p.checkFile(string(file), js[string](p, `document.body.innerText.match(/punchclock\+\S+/)[0]`))
	for _, text := range []string{"The seal is valid", "records are withheld", "Anna Berg (anna)", "that the file withholds"} {
		p.sees(text)
	}
	for _, private := range []string{"migraine", "sick", "Sick", "Okafor"} {
		if i := strings.Index(shown, private); i >= 0 {
			t.Errorf("the inspector is shown %q: %.300s", private, shown[max(0, i-150):])
		}
	}
	p.choose("#language", "ar")
	p.await(`document.dir === "rtl"`)
	p.checkSchemes("the inspector's page in Arabic")
	p.choose("#language", "en")

	owner.seesOnRefresh("Sealed file downloaded")
	owner.sees("Times viewed")
	owner.sound()
	js[bool](owner, `window.confirm = () => true, true`)
	owner.hit("End")
	owner.sees("No active links")
	p.hit("Download sealed file")
	p.sees("This link is wrong, has expired or was ended")
	p.do(chromedp.Navigate(s.URL() + "/inspect"))
	p.sees("open the whole link")
	p.sound()
	owner.open(s.URL() + "/board/history?kind=inspection")
	owner.sees("Link opened By the inspector")

	manager := s.open("/board/settings/inspection", s.token)
	manager.await(`document.querySelector(".settings .empty:not([aria-busy])") && !document.querySelector("a[href$=inspection]")`)
}

func TestAnInspectorPagesThroughALargeCompany(t *testing.T) {
	t.Parallel()
	s := newSealShop(t)
	owner := s.SessionOf(s.OwnerCode("olga"))
	var people, punches []object
	for i := range 110 {
		id := fmt.Sprintf("p%03d", i)
		people = append(people, object{"employee": id, "name": "Person " + id, "site": "soho"})
		if i%50 == 5 { // one on each of the API's pages
			punches = append(punches, object{"id": idAt(s.At(-6*24+8, 0)), "employee": id, "kind": "in"})
		}
	}
	s.Post("/v1/roster/employees?rebuild=1", people)
	s.Post("/v1/punches/batch", object{"punches": punches})
	grant := object{"label": "Audit", "from": s.DateIn(-6), "to": s.DateIn(-6), "days": 1}
	p := s.inspect(s.URL()+api[struct{ Path string }](s, owner, "POST /v1/inspections", grant, 201).Path, s.DateIn(-6))
	p.sees("Person p005")
	p.hit("Show more people")
	p.sees("Person p055")
	js[bool](p, `window.print = () => { window.printed = document.body.innerText }, true`)
	p.hit("Print")
	p.await(`window.printed?.includes("Person p105") && !printed.includes("may go on")`)
}
