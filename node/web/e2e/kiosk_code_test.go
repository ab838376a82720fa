package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
)

func TestKioskStartsWithACode(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	company, p := person{w, gate, ""}, w.tab(t)
	var made struct {
		Code string `json:"code"`
	}
	company.manager(t, "POST", "/v1/codes", map[string]string{"role": "kiosk", "subject": "gate-9"}, &made)
	p.open(w.node("us-east").PublicURL + "/kiosk")
	p.shows("enrol", "Set up this kiosk")
	p.do(chromedp.SendKeys(chromedp.CSS("#enrol input"), "AAAA-AAAA-AAAA\r"))
	p.shows("enrolled", "This code is invalid")
	js[bool](p, `document.querySelector("#enrol input").value = "", true`)
	p.do(chromedp.SendKeys(chromedp.CSS("#enrol input"), made.Code+"\r"))
	p.shows("who", "gate-9")
	js[bool](p, reads(`["by-code"]`)+" true")
	p.shows("greeting", "by-code") // the rest of the greeting depends on whether the list of people has come
	wait(t, "the punch", func() bool { return person{w, gate, "by-code"}.rows(t) == "auto" })
	p.do(chromedp.Reload())
	p.shows("who", "gate-9")
}
