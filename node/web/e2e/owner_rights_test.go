package e2e_test

import (
	"fmt"
	"testing"
	"time"
)

func TestOwnerRetiresADevice(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	api[object](s, olga, "PUT /v1/company", object{"setup_done": true}, 200)
	api[object](s, olga, "PUT /v1/source-names/door", object{"name": "Door " + hostile}, 204)
	kiosk := s.SessionOf(api[struct{ Code string }](s, olga, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code)
	p := s.tab(t)
	p.accept(s.node("eu-west").PublicURL + "/board/settings#code=" + s.OwnerCode("olga"))
	p.hit("Kiosks")
	js[int](p, fmt.Sprintf(`fetch("/v1/sources/door/contact", { method: "POST", headers: {
		Authorization: "Bearer %s", "Punchclock-Waiting": "3; oldest=%s" } });
		setInterval(() => dispatchEvent(new Event("refresh")), 1000)`, kiosk, s.At(1, 0).UTC().Format(time.RFC3339)))
	p.sees("3 punches to send")
	api[object](s, olga, "DELETE /v1/sources/door", nil, 409)

	p.hit("Edit Door")
	p.hit("Retire device")
	p.sees("still holds 3 punches")
	p.sound()
	p.hit("Retire anyway")
	p.await(`document.querySelector("main .empty")`)
	if got := api[struct{ Sources []any }](s, olga, "GET /v1/sources?fresh=1", nil, 200).Sources; len(got) > 0 {
		t.Errorf("totals still wait for %v", got)
	}
	api[object](s, olga, "DELETE /v1/sources/door", nil, 204)
}
