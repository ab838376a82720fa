package e2e_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/zitadel/oidc/v3/example/server/exampleop"
	"github.com/zitadel/oidc/v3/example/server/storage"
	"github.com/zitadel/oidc/v3/pkg/op"
)

// fullTokens puts the e-mail address into ID tokens.
type fullTokens struct{ *storage.Storage }

type fullClient struct{ op.Client }

func (fullClient) IDTokenUserinfoClaimsAssertion() bool { return true }

func (s fullTokens) GetClientByClientID(ctx context.Context, id string) (op.Client, error) {
	client, err := s.Storage.GetClientByClientID(ctx, id)
	return fullClient{client}, err
}

func TestSignInAtAProviderThatDemandsASecret(t *testing.T) {
	t.Parallel()
	s, addr := newShop(t, "nadia"), freeAddr(t)
	s.Post("/v1/roster/employees", []object{{"employee": "nadia", "name": "NADIA", "email": "Nadia@example.com"}})
	api[object](s, "", "GET /v1/providers/work", nil, http.StatusNotFound)

	server := httptest.NewUnstartedServer(nil)
	page, issuer := "http://"+addr, "http://"+server.Listener.Addr().String()
	clients := map[string]*storage.Client{}
	for _, id := range []string{"work", "other"} {
		clients[id] = storage.WebClient(id, "right", page+"/sign-in/"+id)
	}
	known := people{storage.User{ID: "auth0|5f7c", Username: "nadia@example.com", Password: "secret", Email: "nadia@example.com", EmailVerified: true}}
	handler := exampleop.SetupServer(issuer, fullTokens{storage.NewStorageWithClients(known, clients)}, slog.New(slog.DiscardHandler), false)
	var up atomic.Bool
	server.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !up.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		handler.ServeHTTP(w, r)
	})
	server.Start()
	t.Cleanup(server.Close)
	file := t.TempDir() + "/secret"
	setSecret := func(secret string) {
		if err := os.WriteFile(file, []byte(secret), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	setSecret("wrong")
	s.mustNodeWith(t, addr, fmt.Sprintf(`--identity-providers=
work: {issuer: %[1]q, client-id: work, client-secret-file: %[2]q, company: %[3]s, label: "Work <img src=x>",
  scope: openid email offline_access, roles-claim: email, roles: {nadia@example.com: manager}}
other: {issuer: %[1]q, client-id: other, client-secret-file: %[2]q, company: eu-west-co01, unlisted: true}`, issuer, file, s.company))

	// The node has started, and the page loads, while the provider is down.
	p := s.tab(t)
	p.open(page)
	p.hit("Sign in with")
	p.sees("Account sign-in isn't available")
	p.sound()
	up.Store(true)
	signIn := func(path string) {
		t.Helper()
		p.open(page + path)
		p.signInAtIssuer()
	}
	signIn("/")
	p.sees("Account sign-in isn't available") // the secret is wrong
	setSecret("right")

	// She is not in the other company's roster.
	signIn("/sign-in/other")
	p.sees("This account doesn't have access")

	// A response that arrives at another provider's redirect URI is not redeemed. Redeeming it would report the outage.
	p.click("#sign-in .main")
	p.await(`document.getElementById("password")`)
	up.Store(false)
	p.open(page)
	p.open(page + "/sign-in/work?code=c&via=other&state=" + js[string](p, `JSON.parse(localStorage.getItem("punchclock.login")).state`))
	p.sees("We couldn't sign you in")
	up.Store(true)

	signIn("/board")
	p.await(`location.pathname.startsWith("/board") && document.getElementById("sign-out")`)
	p.open(page)
	p.press("Clock in")
	p.shows("status", "Clocked in at ")

	// The node renews a token that has stopped working.
	p.await(`document.getElementById("punch").getAttribute("aria-disabled") === "false"`)
	js[bool](p, `{
		const session = JSON.parse(localStorage.getItem("punchclock.session"));
		localStorage.setItem("punchclock.session", JSON.stringify({ ...session, token: session.token.replace(/[^.]+$/, "AAAA") }));
	} true`)
	p.do(chromedp.Reload())
	p.press("Clock out")
	p.shows("status", "Clocked out at ")
	if got := api[struct{ Punches []object }](s, s.token, "GET /v1/employees/nadia/punches", nil, http.StatusOK); len(got.Punches) != 2 {
		t.Errorf("nadia has the punches %v, want two", got.Punches)
	}

	// Once she has left, a new sign-in says so.
	operator := s.TokenOf("operator", "root")
	api[object](s, operator, "PUT /v1/employees/nadia?rebuild=1", object{"employment": []object{{"last_day": s.DateIn(-2)}}}, http.StatusNoContent)
	p.await(`(fetch("/v1/me", { headers: { Authorization: "Bearer " + JSON.parse(localStorage.getItem("punchclock.session")).token } })
		.then((r) => window.refused ||= r.status === 403), window.refused)`)
	js[bool](p, `localStorage.clear(), true`)
	signIn("/")
	p.sees("Your employment has ended")
}
