package e2e_test

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/serviceworker"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// stubbedPush stands in for the browser's push service, which a test cannot reach.
const stubbedPush = `
	const made = (key) => ({
		endpoint: "https://push.invalid/1", options: { applicationServerKey: new Uint8Array(key).buffer },
		unsubscribe: async () => delete localStorage.key_,
		toJSON: () => ({ endpoint: "https://push.invalid/1", keys: { auth: "BTBZMqHH6r4Tts7J_aSIgg",
			p256dh: "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4" } }),
	});
	PushManager.prototype.subscribe = async (options) => made(JSON.parse(localStorage.key_ = JSON.stringify([...options.applicationServerKey])));
	PushManager.prototype.getSubscription = async () => (localStorage.key_ ? made(JSON.parse(localStorage.key_)) : null);`

func TestAReminderAppearsAndOpensItsScreen(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	// The headless shell has no notifications, so this test needs the whole browser.
	whole, stop, err := newBrowser(t.TempDir(), chromedp.ExecPath(wholeChromium()), chromedp.Flag("disable-features", "NativeNotifications,SystemNotifications"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	p := newTab(whole, t)
	call(p, cdpbrowser.SetPermission, cdpbrowser.SetPermissionParams{
		Permission: &cdpbrowser.PermissionDescriptor{Name: "notifications"}, Setting: cdpbrowser.PermissionSettingGranted, Origin: s.URL(),
	})
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: stubbedPush})
	s.Post("/v1/shifts?rebuild=1", object{"changes": []object{{"employee": "ana", "date": s.DateIn(0), "shift": object{"start": "08:00", "end": "17:00"}}}})
	ana := s.TokenOf("employee", "ana")
	p.open(s.URL() + "/#token=" + ana)
	p.sees("Your shift: 8:00")
	p.await(`navigator.serviceWorker.controller`)
	p.hit("Shifts")
	p.hit("Turn on reminders")
	p.sees("Reminders are on for this device")

	call(p, serviceworker.Enable, cdp.Empty{})
	targets, err := chromedp.Targets(whole)
	i := slices.IndexFunc(targets, func(one *target.Info) bool { return strings.HasSuffix(one.URL, "/sw.js") })
	if err != nil || i < 0 {
		t.Fatalf("the worker is not among %v (%v)", targets, err)
	}
	worker, _ := chromedp.NewContext(whole, chromedp.WithTargetID(targets[i].TargetID)) // it ends with the browser
	// Chromium forgets a notification if it is asked for the list between storing and displaying it. So the page asks only
	// after the worker has reported that one is displayed.
	_, err = chromedp.Run(worker, chromedp.Evaluate[bool](`{
		const show = registration.showNotification.bind(registration);
		registration.showNotification = (...all) => show(...all).then(() => new BroadcastChannel("shown").postMessage(""));
		true }`))
	if err != nil {
		t.Fatal(err)
	}
	js[bool](p, `(window.shown = new BroadcastChannel("shown")).onmessage = async () => {
		const all = await (await navigator.serviceWorker.ready).getNotifications();
		window.bodies = all.map((n) => n.body).sort().join("|");
	}, true`)
	deliver := func(message, want string) {
		t.Helper()
		// A fresh profile numbers its first registration 0.
		call(p, serviceworker.DeliverPushMessage, serviceworker.DeliverPushMessageParams{Origin: s.URL(), RegistrationID: "0", Data: message})
		p.await(`window.bodies === "` + want + `"`)
	}
	reminder := func(expires time.Duration) string {
		return fmt.Sprintf(`{"text":"Clock in","tag":"punch","path":"/","company":%q,"employee":"ana","expires":%d,"unsent":"Unsent","late":"Late"}`,
			s.Company, time.Now().Add(expires).UnixMilli())
	}
	deliver(reminder(time.Hour), "Clock in")
	deliver(reminder(-time.Hour), "Late") // it replaces its predecessor
	deliver("not JSON", "|Late")
	p.hit("Clock")
	p.offline(true)
	p.press("Clock in")
	p.await(`document.getElementById("status").dataset.state === "waiting"`)
	p.sees("You may leave at 5:00")
	deliver(reminder(time.Hour), "|Unsent")
	p.offline(false)
	p.await(`document.getElementById("status").dataset.state === "recorded"`)
	deliver(`{"text":"News","tag":"leave","path":"/?tab=leave"}`, "|News|Unsent")

	// DevTools cannot tap a notification, so the worker gets the event of a tap.
	_, err = chromedp.Run(worker, chromedp.Evaluate[bool](`(registration.getNotifications({ tag: "leave" }).then(([notification]) =>
		dispatchEvent(new NotificationEvent("notificationclick", { notification }))), true)`))
	if err != nil {
		t.Fatal(err)
	}
	p.await(`document.getElementById("tab-leave").ariaCurrent === "page" && !location.search`)
	if got := api[struct{ Punches []object }](s, ana, "GET /v1/employees/ana/punches", nil, 200); len(got.Punches) != 1 {
		t.Errorf("after the tap Ana has the punches %v, want only her own", got.Punches)
	}
	p.hit("Shifts")
	p.hit("Turn off reminders")
	p.hit("Turn on reminders")
	p.sees("Reminders are on for this device")
	signedOut := time.Now()
	js[bool](p, `document.getElementById("sign-out").click(), true`)
	p.await(`document.querySelector("dialog[open]")`)
	p.hit("Sign out")
	p.await(`!localStorage.key_`)
	for len(api[struct{ Devices []string }](s, ana, "GET /v1/me/push", nil, 200).Devices) > 0 {
		if p.ctx.Err() != nil || time.Since(signedOut) > patience {
			t.Fatal("the subscription of a link outlives the sign-out")
		}
	}
}

// wholeChromium avoids Debian's script, because killing that would leave the browser running.
func wholeChromium() string {
	if path, err := exec.LookPath("/usr/lib/chromium/chromium"); err == nil {
		return path
	}
	return "chromium"
}

func TestAnIPhoneIsToldToInstallThePage(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	p := s.open("/", s.TokenOf("employee", "ana"), `delete window.PushManager;
		Object.defineProperties(navigator, { standalone: { value: false }, maxTouchPoints: { value: 5 } });`)
	p.hit("Shifts")
	p.sees("Add to Home Screen")
	p.sound()
}
