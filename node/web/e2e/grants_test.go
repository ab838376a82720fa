package e2e_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestTheDialogThatRemovesAnOwnerDecidesAboutHerPrograms(t *testing.T) {
	longtest.Land(t, "it is the journey of removing an owner")
	t.Parallel()
	browser := mustWorld(t)
	s := newAPIShop(t, "olga", "otto")
	s.world = browser
	otto := s.SessionOf(s.OwnerCode("otto"))
	apitest.Call[object](s.Shop, otto, "PUT /v1/company", object{"self_approval": true}, 200)
	keys := make(map[string]string)
	for _, name := range []string{"Kept", "Ended", "Undecided"} {
		keys[name] = apitest.Call[struct{ Key string }](s.Shop, otto, "POST /v1/api-keys", object{"name": name, "scopes": []string{"read_hours"}}, 201).Key
	}
	for _, name := range []string{"kept", "ended", "undecided"} {
		hook := object{"webhook": name, "url": s.Env.ReceiveWebhooks(t, http.NotFoundHandler()), "kinds": []string{"period"}}
		apitest.Call[object](s.Shop, otto, "POST /v1/webhooks", hook, 201)
	}

	p := s.openAsOwner()
	p.open(s.URL() + "/board/people?person=otto")
	p.hit("Change role")
	p.enter("Role", "manager")
	p.sees("API key Undecided")
	p.sound()
	for label, choice := range map[string]string{"API key Kept": "keep", "API key Ended": "end", "Webhook kept": "keep", "Webhook ended": "end"} {
		p.enter(label, choice)
	}
	p.hit("Save")
	p.await(`!document.querySelector("dialog")`)

	for name, status := range map[string]int{"Kept": 200, "Ended": 401, "Undecided": 503} {
		apitest.Call[object](s.Shop, keys[name], "GET /v1/totals", nil, status)
	}
	hooks := apitest.Call[struct {
		Webhooks []struct {
			Webhook  string
			Orphaned bool
		}
	}](s.Shop, s.TokenOf("operator", "root"), "GET /v1/webhooks", nil, 200).Webhooks
	if got, want := fmt.Sprint(hooks), "[{kept false} {undecided true}]"; got != want {
		t.Errorf("the webhooks are %s, want %s", got, want)
	}

	p.hit("Today")
	p.sees("A program that a former owner connected is paused")
	p.sees("Should OLGA and OTTO each approve their own hours")
	p.sound()
	p.hit("Require a second person")
	p.await(`!document.body.innerText.includes("Self-approval is paused")`)
}
