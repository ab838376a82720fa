package e2e_test

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/zitadel/oidc/v3/example/server/exampleop"
	"github.com/zitadel/oidc/v3/example/server/storage"
	"github.com/zitadel/oidc/v3/pkg/oidc"
	"github.com/zitadel/oidc/v3/pkg/op"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// accounts are the people whom the issuer knows. Each has a subject that is no employee id.
type accounts struct{ *storage.Storage }

// SetUserinfoFromRequest implements op.CanSetUserinfoFromRequest. It adds what the nodes need.
func (a accounts) SetUserinfoFromRequest(ctx context.Context, info *oidc.UserInfo, request op.IDTokenRequest, scopes []string) error {
	for name, value := range map[string]string{"company": "eu-west-co01", "role": "employee", "number": "nadia"} {
		info.AppendClaims(name, value)
	}
	return a.Storage.SetUserinfoFromRequest(ctx, info, request, scopes)
}

type people struct{ user storage.User }

func (p people) GetUserByID(string) *storage.User       { return &p.user }
func (p people) GetUserByUsername(string) *storage.User { return &p.user }
func (people) ExampleClientID() string                  { return storage.ServiceUserID }

// mustIssuer starts an OpenID provider. The page is its public client.
func mustIssuer(t *testing.T, page string) string {
	t.Helper()
	server := httptest.NewUnstartedServer(nil)
	issuer := "http://" + server.Listener.Addr().String()
	clients := map[string]*storage.Client{"pages": storage.NativeClient("pages", page+"/")}
	known := people{storage.User{ID: "auth0|5f7c", Username: "nadia@example.com", Password: "secret"}}
	server.Config.Handler = exampleop.SetupServer(issuer, accounts{storage.NewStorageWithClients(known, clients)}, slog.New(slog.DiscardHandler), false)
	server.Start()
	t.Cleanup(server.Close)
	return issuer
}

func freeAddr(t *testing.T) string {
	t.Helper()
	addrs, err := cluster.FreeAddrs(1)
	if err != nil {
		t.Fatal(err)
	}
	return addrs[0]
}

// mustNodeOf starts a node that takes the tokens of an issuer. It shares the database of the others.
func (w *world) mustNodeOf(t *testing.T, addr, issuer string) {
	t.Helper()
	w.mustNodeWith(t, addr, "--token-jwks="+issuer+"/keys", "--token-issuer="+issuer, "--token-audience=pages", "--token-employee-claim=number",
		"--sign-in-client-id=pages", "--sign-in-authorize-url="+issuer+"/auth", "--sign-in-token-url="+issuer+"/oauth/token", "--sign-in-scope=openid offline_access")
}

func (w *world) mustNodeWith(t *testing.T, addr string, flags ...string) {
	t.Helper()
	cmd := exec.Command(w.Binary, "node", "--alone", "--development", "--fold=false", "--region=us-east", "--name=openid",
		"--database-url="+w.DatabaseURL("us-east"), "--public-addr="+addr, "--public-url=http://"+addr, "--ops-addr="+freeAddr(t), "--gossip-addr="+freeAddr(t),
		"--peer-addr="+freeAddr(t), "--drain-delay=0s")
	cmd.Args = append(cmd.Args, flags...)
	var log strings.Builder
	cmd.Stdout, cmd.Stderr = &log, &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM) // it may have ended
		err := <-ended
		if t.Failed() {
			t.Logf("the node of the issuer: %v\n%s", err, log.String())
		}
	})
	for deadline := time.Now().Add(patience); ; time.Sleep(20 * time.Millisecond) {
		resp, err := http.Get("http://" + addr + "/readyz")
		if err == nil {
			_, _ = io.Copy(io.Discard, resp.Body)
			_ = resp.Body.Close()
			if resp.StatusCode == http.StatusOK {
				return
			}
		}
		if time.Now().After(deadline) {
			t.Fatalf("the node of the issuer is not ready: %v", err)
		}
	}
}

// signInAtIssuer goes from the page to the issuer, and comes back.
func (p *tab) signInAtIssuer() {
	p.Helper()
	p.await(`document.querySelector("#sign-in .main")`)
	p.do(chromedp.Click(chromedp.CSS("#sign-in .main")))
	p.await(`document.getElementById("password")`)
	p.await(`(username.value = "nadia@example.com", password.value = "secret", document.forms[0].submit(), true)`)
}

func TestSignInAtAnIssuer(t *testing.T) {
	longtest.Land(t, "it is the journey of signing in at an identity provider")
	t.Parallel()
	w := mustWorld(t)
	addr := freeAddr(t)
	page := "http://" + addr
	w.mustNodeOf(t, addr, mustIssuer(t, page))
	nadia, p := w.person("nadia"), w.tab(t)
	p.open(page)
	p.shows("sign-in", "Use your work account")
	p.signInAtIssuer()
	p.shows("who", "nadia")
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	if url := js[string](p, "location.href"); url != page+"/" {
		t.Errorf("the answer of the issuer stays in the address bar: %s", url)
	}

	// The token has ended, and the issuer gives a new one without the person.
	broken := func(more string) {
		t.Helper()
		p.await(`document.getElementById("punch").getAttribute("aria-disabled") === "false"`) // a later press is another punch
		js[bool](p, `{
			const session = JSON.parse(localStorage.getItem("punchclock.session"));
			session.token = session.token.replace(/[^.]+$/, "AAAA");
			`+more+`
			localStorage.setItem("punchclock.session", JSON.stringify(session));
		} true`)
		p.do(chromedp.Reload())
	}
	broken("")
	p.press("Clock out")
	p.shows("status", "Clocked out at ")

	// The issuer refuses a new one. The punch waits while the person is at the issuer.
	broken(`session.refresh = "revoked";`)
	p.shows("sign-in", "Your session has expired")
	p.press("Clock in")
	p.shows("status", "Saved on this device")
	p.want(nadia, "in out")
	p.signInAtIssuer()
	p.await(`document.querySelectorAll("#punches .recorded").length === 3`) // the first status is that of an older punch
	p.shows("status", "Clocked in at ")
	p.want(nadia, "in out in")
}
