package e2e_test

import (
	"fmt"
	"log/slog"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/cdproto/webauthn"
	"github.com/chromedp/chromedp"
	"github.com/zitadel/oidc/v3/example/server/exampleop"
	idp "github.com/zitadel/oidc/v3/example/server/storage"

	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/mailbox"
)

// namedWorld sends mail, and has a host name for each region, because passkeys do not work at IP addresses. Chromium resolves
// every name below localhost to loopback.
type namedWorld struct {
	*world
	box     *mailbox.Server
	origins map[string]string // by region
}

func newNamedWorld(t *testing.T) namedWorld {
	w := namedWorld{box: mailbox.New(t, "starttls"), origins: map[string]string{}}
	proxies := map[string]*httptest.Server{}
	for _, region := range regions {
		proxy := httptest.NewUnstartedServer(nil)
		t.Cleanup(proxy.Close)
		proxies[region] = proxy
		w.origins[region] = strings.Replace(proxy.Listener.Addr().String(), "127.0.0.1", "http://"+region+".clock.localhost", 1)
	}
	password := t.TempDir() + "/password"
	if err := os.WriteFile(password, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	w.world = ownWorld(t, "--passkey-domain=clock.localhost", "--public-origins="+w.origins["eu-west"]+","+w.origins["us-east"],
		"--mail-server="+w.box.Addr, "--mail-ca-file="+w.box.CAFile, "--mail-interval=1s",
		"--mail-from=clock@cafe.example", "--mail-user=clock", "--mail-password-file="+password)
	for region, proxy := range proxies {
		proxy.Config.Handler = httputil.NewSingleHostReverseProxy(mustURL(t, w.node(region).PublicURL))
		proxy.Start()
	}
	return w
}

// remindedOwner signs olga in as the owner, and follows the reminder to her account.
func (s *shop) remindedOwner(origin string) *tab {
	s.t.Helper()
	api[object](s, s.token, "PUT /v1/company", object{"name": "Café <img src=x>", "setup_done": true}, 200)
	p := s.tab(s.t)
	p.open(origin + "/board")
	p.use(s.OwnerCode("olga"))
	p.sees("Print recovery codes")
	p.hit("Go to account")
	return p
}

// wipe opens the sign-in form in a browser that has lost its storage.
func (p *tab) wipe(origin string) {
	p.Helper()
	p.open("about:blank")
	call(p, storage.ClearDataForOrigin, storage.ClearDataForOriginParams{Origin: origin, StorageTypes: "all"})
	p.open(origin + "/board")
}

// backAsOwner accepts the offer, and looks for what only owners see.
func (p *tab) backAsOwner() {
	p.Helper()
	p.hit("Sign in to Café <img src=x> as OLGA")
	p.hit("More")
	p.hit("Your account")
	p.sees("Recovery codes")
}

func TestOwnerGetsBackByRecoveryCode(t *testing.T) {
	longtest.Land(t, "it is the journey of the account")
	t.Parallel()
	s := newShop(t, "olga")
	p := s.remindedOwner(s.URL())
	p.hit("Create recovery codes")
	p.sees("they won't be shown again")
	p.sound()
	code := js[string](p, `document.querySelector(".account code").textContent`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	if sheet := js[string](p, "document.body.innerText"); !strings.Contains(sheet, code) || strings.Contains(sheet, "Today") {
		t.Errorf("the printed sheet must have the code %s, and not the page behind the dialog:\n%s", code, sheet)
	}
	p.scheme("light")
	try := func() {
		p.wipe(s.node("us-east").PublicURL)
		p.hit("Use a recovery code")
		p.enter("Recovery code", strings.ToLower(code))
		p.hit("Continue")
	}
	try()
	p.sees("Sign in to Café")
	p.hit("Back") // which must not spend the code
	try()
	p.backAsOwner()
	try()
	p.sees("This code is wrong, used or expired")
	p.sound()
}

func TestOwnerGetsBackInAnotherRegion(t *testing.T) {
	t.Parallel()
	w := newNamedWorld(t)
	w.byPasskey(t)
	w.byMail(t)
}

// replayAssertion makes the authenticator repeat its first response.
const replayAssertion = `{
	const get = navigator.credentials.get.bind(navigator.credentials);
	let first;
	navigator.credentials.get = (options) => first ??= get(options);
} true`

func (w namedWorld) byPasskey(t *testing.T) {
	s := newShopIn(t, w.world, "olga")
	p := s.remindedOwner(w.origins["eu-west"])
	call(p, webauthn.Enable, webauthn.EnableParams{})
	call(p, webauthn.AddVirtualAuthenticator, webauthn.AddVirtualAuthenticatorParams{Options: &webauthn.VirtualAuthenticatorOptions{
		Protocol: "ctap2", Transport: "internal", HasResidentKey: true, HasUserVerification: true, IsUserVerified: true,
		AutomaticPresenceSimulation: true, DefaultBackupEligibility: true, DefaultBackupState: true,
	}})
	add := func() {
		p.hit("Add a passkey")
		p.sees("Remove")
	}
	try := func() {
		p.wipe(w.origins["us-east"])
		js[bool](p, replayAssertion)
		p.hit("Use a passkey")
	}
	add()
	p.hit("Remove")
	p.await(`!document.querySelector("dialog").innerText.includes("Remove")`)
	try()
	p.sees("This passkey wasn't accepted")

	p.open(w.origins["eu-west"])
	p.hitInMenu("Your account")
	add()
	p.hit("Add a passkey")
	p.sees("already has your passkey")
	p.sound()
	try()
	p.hit("Back")
	p.hit("Use a passkey") // the replay
	p.sees("This passkey wasn't accepted")
	try()
	p.sees("Sign in to Café")
	js[bool](p, `{ const now = Date.now; Date.now = () => now() + 6 * 60_000; } true`) // the next person finds the offer
	p.hit("Sign in to Café <img src=x> as OLGA")
	p.sees("This code is wrong, used or expired")
	try()
	p.backAsOwner()

	api[object](s, s.TokenOf("operator", "otto"), "DELETE /v1/employees/olga/devices", nil, 200) // "Sign out everywhere"
	try()
	p.sees("This passkey wasn't accepted")
}

func (w namedWorld) byMail(t *testing.T) {
	const address = "olga@cafe.example"
	s, other := newShopIn(t, w.world, "olga"), newShopIn(t, w.world, "olga")
	for _, each := range []*shop{s, other} {
		each.Post("/v1/roster/employees", []object{{"employee": "olga", "name": "OLGA", "email": address}})
	}
	p := s.remindedOwner(w.origins["eu-west"])
	p.hit("This is my address") // a manager entered it
	p.sees("You can get a sign-in code at " + address)
	w.awaitAddresses(t, 2)
	ask := func() string {
		p.wipe(w.origins["us-east"])
		p.hit("Email me a code")
		p.enter("Email address", "Olga@cafe.example")
		p.hit("Send code")
		p.sees("a code is on its way")
		return w.mailedCode(t)
	}
	answer := func(code string) {
		p.enter("Code from the email", code)
		p.hit("Continue")
	}
	code := ask()
	p.open(w.origins["us-east"]) // the request outlives the page
	answer("00000000")
	p.sees("This code is wrong")
	p.sound()
	answer(code)
	p.sees("Sign in to Shop as OLGA")
	p.sound()
	p.backAsOwner()

	answer(ask())
	p.hit("Sign in to all of them")
	p.await(`document.getElementById("sign-out")?.hidden === false`)
	p.click("#switch")
	p.await(`["Café", "Shop"].every((name) => document.querySelector("dialog").innerText.includes(name))`)
}

// awaitAddresses waits for the background search that lets new addresses sign in.
func (w namedWorld) awaitAddresses(t *testing.T, want int) {
	t.Helper()
	for got, deadline := 0, time.Now().Add(patience); got < want; time.Sleep(50 * time.Millisecond) {
		err := w.db.QueryRow(t.Context(), `SELECT count(*) FROM credentials WHERE kind = 'address'`).Scan(&got)
		if err != nil || time.Now().After(deadline) {
			t.Fatalf("%d addresses can sign in (%v), want %d", got, err, want)
		}
	}
}

func (w namedWorld) mailedCode(t *testing.T) string {
	t.Helper()
	digits := regexp.MustCompile(`\b\d{4} ?\d{4}\b`)
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		for _, m := range w.box.Take() {
			if code := digits.FindString(m.Body); code != "" {
				return code
			}
		}
	}
	t.Fatal("no message with a code arrived")
	return ""
}

func TestSecondDeviceIsAnnouncedAndEnded(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ben")
	first, second := s.tab(t), s.tab(t)
	first.open(s.URL())
	first.use(s.Invitation(s.token, "ben"))
	first.hitInMenu("Your account")
	first.hit("Add a device")
	first.sees("Within 5 minutes")
	first.sound()
	code := js[string](first, `document.querySelector(".account code").textContent`)
	first.hit("Close")
	second.accept(s.URL() + "/#code=" + code)
	second.shows("who", "BEN")

	first.do(chromedp.Reload())
	first.toggle("days")
	first.sees("New sign-in to your account")
	first.sound()
	first.choose("#language", "ar")
	first.hit("Go to account")
	first.sees("جديد")
	first.sound()
	first.hit("تسجيل الخروج")
	second.comesTo("#why", "Your session has expired")
	first.await(`document.querySelectorAll(".account li").length === 1`)
}

func TestOwnerRequiresTheProvider(t *testing.T) {
	t.Parallel()
	const address = "nadia@example.com"
	s, addr, server := newShop(t, "nadia", "ben"), freeAddr(t), httptest.NewUnstartedServer(nil)
	s.PostAs(s.TokenOf("operator", "otto"), "/v1/roster/employees", []object{{"employee": "nadia", "name": "NADIA", "email": address}})
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true}, 200)
	byCode := s.SessionOf(s.OwnerCode("nadia"))
	page, issuer := "http://"+addr, "http://"+server.Listener.Addr().String()
	known := people{idp.User{ID: "5f7c", Username: address, Password: "secret", Email: address, EmailVerified: true}}
	clients := map[string]*idp.Client{"work": idp.NativeClient("work", page+"/sign-in/work")}
	server.Config.Handler = exampleop.SetupServer(issuer, fullTokens{idp.NewStorageWithClients(known, clients)}, slog.New(slog.DiscardHandler), false)
	server.Start()
	t.Cleanup(server.Close)
	s.mustNodeWith(t, addr, fmt.Sprintf("--identity-providers=work: {issuer: %q, client-id: work, company: %s}", issuer, s.company))
	p := s.tab(t)
	p.open(page + "/board")
	p.signInAtIssuer()
	p.hit("More")
	p.hit("Your account")
	p.hit("Require work accounts")
	p.sees("will be signed out")
	p.sound()
	p.hit("Confirm")
	p.sees("Your company requires")
	s.Holds(byCode)
	p.hit("Allow codes and passkeys")
	p.sees("People can sign in without")
	s.SessionOf(s.Invitation(s.token, "ben"))
}
