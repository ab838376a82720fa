package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
)

func TestAnOwnerSeesThatAManagerImportedHerOwnHours(t *testing.T) {
	t.Parallel()
	w := newUntidyWeek(t)
	var punches []object
	for _, employee := range []string{"mia", "anna"} {
		punches = append(punches, object{"id": idAt(w.on(4, 8)), "employee": employee, "kind": "in"},
			object{"id": idAt(w.on(4, 16)), "employee": employee, "kind": "out"})
	}
	w.Post("/v1/punches/batch", object{"punches": punches})

	p := w.tab(t)
	p.do(chromedp.EmulateViewport(1280, 800))
	p.accept(w.URL() + "/board/payrun#code=" + w.OwnerCode("pat"))
	p.openPayRun(w.dateOn(0))
	p.sees("someone may have raised their own pay")
	p.sees("Imported 2 of their own punches")
	p.sound()
	p.closePayRun("Close anyway")
	p.sees("Closed by Pat Lang")
	p.sees("Imported 2 of their own punches")
	p.sound()

	p.open(w.URL() + "/board/history?kind=punches")
	p.sees("Imported punches")
	p.hit("Show details")
	p.await(`document.querySelector("dialog[open] li")?.textContent.includes("Mia Torres")`)
}
