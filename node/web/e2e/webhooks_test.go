package e2e_test

import (
	"io"
	"net/http"
	"testing"

	standard "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestAnOwnerAddsTestsAndRemovesAWebhook(t *testing.T) {
	longtest.Land(t, "it is the journey of webhooks")
	t.Parallel()
	// Only a node in this process has the fake dialer, so the world lends just its browser.
	browser := mustWorld(t)
	s := newAPIShop(t, "olga")
	s.world = browser
	verifiers := make(chan *standard.Webhook, 1)
	address := s.Env.ReceiveWebhooks(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		select {
		case verifier := <-verifiers:
			if verifier.Verify(body, r.Header) == nil {
				return
			}
		default:
		}
		w.WriteHeader(http.StatusUnauthorized)
	}))

	p := s.openAsOwner()
	p.hit("Settings")
	p.hit("Advanced")
	p.hit("Webhooks")
	p.hit("New webhook")
	p.enter("Name", "payroll")
	p.enter("Address", address)
	p.hit("Daily hours")
	p.sound()
	p.hit("Save")
	p.sees("shown only once")
	verifier, err := standard.NewWebhook(js[string](p, `document.querySelector("dialog code").textContent`))
	if err != nil {
		t.Fatal(err)
	}
	verifiers <- verifier
	p.hit("Close")
	p.sees("OLGA")

	p.hit("Send test payroll")
	p.sees("Test · Delivered · HTTP 200")
	p.sound()

	p.hit("Edit payroll")
	p.enter("Address", address+"/new")
	p.hit("Pay periods")
	p.hit("Save")
	p.sees(address + "/new")
	p.sees("Changes after closing · What a closed run pays · Erased people")

	js[bool](p, `window.confirm = () => true, true`)
	p.hit("Remove payroll")
	p.sees("No webhooks.")
}
