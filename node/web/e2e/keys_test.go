package e2e_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// copySecret reads the secret that a dialog shows once, and closes the dialog.
func (p *tab) copySecret() string {
	p.sees("shown only once")
	secret := js[string](p, `document.querySelector("dialog code").textContent`)
	p.hit("Close")
	return secret
}

// startExample runs the example program of the guide to API keys, and returns its output.
func startExample(t *testing.T, environment ...string) *bufio.Reader {
	program := filepath.Join(t.TempDir(), "example")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, "../../../docs/integrating/example").CombinedOutput(); err != nil {
		t.Fatalf("building the example: %v\n%s", err, out)
	}
	cmd := exec.CommandContext(t.Context(), program)
	cmd.Env = append(os.Environ(), environment...)
	cmd.Stderr = t.Output()
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	return bufio.NewReader(out)
}

func TestTheExampleProgramRunsOnAKeyFromTheBrowser(t *testing.T) {
	longtest.Land(t, "it is the journey of API keys")
	t.Parallel()
	// Only a node in this process has the fake dialer, so the world lends just its browser.
	browser := mustWorld(t)
	s := newAPIShop(t, "olga")
	s.world = browser
	var program atomic.Pointer[url.URL]
	address := s.Env.ReceiveWebhooks(t, &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(program.Load()) }})

	p := s.openAsOwner()
	p.hit("Settings")
	p.hit("Advanced")
	p.hit("API keys")
	p.hit("New key")
	p.enter("Name of the program", "HR system")
	p.hit("Create key")
	p.sees("Choose at least one")
	for _, scope := range []string{"Read hours", "Manage people", "Manage shifts"} {
		p.hit(scope)
	}
	p.sound()
	p.hit("Create key")
	key := p.copySecret()
	p.sees("Never used")
	p.hit("Webhooks")
	p.hit("New webhook")
	p.enter("Name", "hr")
	p.enter("Address", address)
	p.hit("Daily hours") // unticks it, because days change before the program listens
	p.hit("Save")

	out := startExample(t, "URL="+s.URL(), "KEY="+key, "WEBHOOK_SECRET="+p.copySecret(), "PORT=0")
	var host string
	if _, err := fmt.Fscanf(out, "waiting for a webhook at %s\n", &host); err != nil {
		t.Fatalf("the example did not get as far as waiting: %v", err)
	}
	program.Store(&url.URL{Scheme: "http", Host: host})
	s.WorkedHours("e17", 5, 7)
	apitest.Call[object](s.Shop, s.Token, "PUT /v1/periods/week", object{"from": s.DateIn(-9), "to": s.DateIn(-3), "closed": true, "accept_incomplete": true}, 200)
	p.seesOnRefresh("Pay periods · Delivered")
	hours, _ := io.ReadAll(out)
	if _, nora, _ := strings.Cut(string(hours), "Nora Lind"); !strings.Contains(nora, ",7.00,") {
		t.Errorf("the example printed\n%s\nwant Nora's 7 hours", hours)
	}

	p.hit("History")
	p.sees("By HR system (API key)")
	p.sees("Omar Said · Shifts")
}

func TestOwnersAreAskedAboutWhatAFormerOwnerLeftBehind(t *testing.T) {
	t.Parallel()
	browser := mustWorld(t)
	s := newAPIShop(t, "olga", "otto")
	s.world = browser
	otto := s.SessionOf(s.OwnerCode("otto"))
	apitest.Call[object](s.Shop, otto, "POST /v1/api-keys", object{"name": "Wages", "scopes": []string{"read_hours"}}, 201)
	hook := object{"webhook": "wages", "url": s.Env.ReceiveWebhooks(t, http.NotFoundHandler()), "kinds": []string{"period"}}
	apitest.Call[object](s.Shop, otto, "POST /v1/webhooks", hook, 201)
	s.Grant(s.SessionOf(s.OwnerCode("olga")), "otto", "employee", "", 200)

	p := s.openAsOwner()
	p.hit("Today")
	p.hit("Review API keys")
	p.sees("OTTO is no longer an owner")
	p.sound()
	p.hit("Keep API key · Wages")
	p.sees("Kept by OLGA")
	p.hit("Today")
	p.hit("Review webhooks")
	p.hit("Keep wages")
	p.sees("Set up by OLGA")

	p.hit("Access")
	p.sees("Made by OTTO on a signed-in device")
	p.sound()
	js[bool](p, `window.confirm = () => true, true`)
	p.hit("End OTTO · Device")
	s.Holds(otto)
}
