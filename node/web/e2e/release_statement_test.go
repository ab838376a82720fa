package e2e_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

var sealFixtures = flag.String("seal-fixtures", "", "write a phone's copy of a statement and its public key into this folder, for node/internal/seal")

// keptStatement is Cleo's phone, on which the page of a release has verified and kept her statement.
type keptStatement struct {
	cleo person
	day  time.Time // the only date of the period
	key  string    // the public key
	file []byte    // as the release's page has offered it for download
}

const bothPunches = "All 2 punches from this phone are in your"

// keepStatement lets the running release seal a day of work, and lets its page check the statement.
func (w *world) keepStatement(t *testing.T) *keptStatement {
	// The phone drops a receipt that is over two weeks old once a statement has it, so that only the copy is left.
	k := &keptStatement{cleo: w.person("cleo"), day: time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -19)}
	k.cleo.manager(t, "POST", "/v1/roster/employees", map[string]string{"employee": "cleo", "name": "Cléo Marsh"}, new(any))

	phone := w.device(t, "witness", k.cleo.link(t, "eu-west"))
	phone.connect(true)
	phone.shows("punch", "Clock in")
	k.punch(phone, "in", 8)
	k.punch(phone, "out", 16)
	k.setClosed(t, true)

	phone.toggle("days")
	phone.sees(bothPunches)
	phone.hit("View statement")
	k.file = phone.download("Download")
	phone.shutDown(0)

	key, err := w.Run(t.Context(), "seal-key", "show", w.SealKeyFile())
	if err != nil {
		t.Fatal(err)
	}
	k.key = key
	return k
}

// punch lets the outbox send a press of the past, and waits until it has archived the receipt.
func (k *keptStatement) punch(phone *tab, kind string, hour int) {
	phone.Helper()
	at := k.day.Add(time.Duration(hour) * time.Hour)
	js[bool](phone, fmt.Sprintf(`new Promise((done) => indexedDB.open("punchclock").onsuccess = (e) => {
		const tx = e.target.result.transaction("punches", "readwrite");
		tx.oncomplete = () => done(true);
		tx.objectStore("punches").add({ id: %q, company: %q, employee: "cleo", kind: %q, at: %d, order: %[4]d, state: "waiting" });
	})`, idAt(at), k.cleo.company, kind, at.UnixMilli()))
	wait(phone.T, "an archived receipt", func() bool {
		return js[bool](phone, `dispatchEvent(new Event("restored")), `+kept("punches", "getAll()")+`.then((all) => all.every((p) => p.state === "archived"))`)
	})
}

// setClosed reopens the period, or closes it and waits for its seal.
func (k *keptStatement) setClosed(t *testing.T, closed bool) {
	t.Helper()
	date := k.day.Format(time.DateOnly)
	period := map[string]any{"from": date, "to": date, "closed": closed, "accept_incomplete": closed}
	k.cleo.manager(t, "PUT", "/v1/periods/past", period, new(any))
	if !closed {
		return
	}
	wait(t, "the seal", func() bool {
		var seal struct {
			State string `json:"state"`
		}
		k.cleo.manager(t, "GET", "/v1/periods/past/seal", nil, &seal)
		return seal.State == "sealed"
	})
}

// withoutSeals answers the page as a node does whose company has no tree.
const withoutSeals = `{
	const ask = fetch;
	window.fetch = async (url, options) =>
		String(url).includes("/statements/") ? Response.json({ code: "not_found", final: true }, { status: 404 }) : ask(url, options);
	true;
}`

// verifyToday opens the phone after the upgrade. Today's page must know the copy without asking, must hand it out as
// evidence, and must accept a tree that today's node has extended.
func (k *keptStatement) verifyToday(t *testing.T) {
	phone := k.cleo.device(t, "witness", k.cleo.node("eu-west").PublicURL)
	phone.update()
	phone.toggle("days")
	phone.sees(bothPunches)
	phone.sees("Last checked on")

	// A page that had lost the release's checkpoint would trust whatever it sees next, and would raise no alarm.
	phone.reopenDays(withoutSeals)
	phone.sees("have been replaced or removed")
	evidence := phone.download("Download evidence")
	if string(evidence) != string(k.file) {
		t.Errorf("the release's page has kept\n%s\nand today's page hands out\n%s", k.file, evidence)
	}
	k.wantVerified(t, evidence)
	k.writeFixtures(t)

	k.setClosed(t, false)
	k.setClosed(t, true)
	phone.reopenDays("true")
	phone.sees(bothPunches)
	if text := js[string](phone, `document.getElementById("records").innerText`); strings.Contains(text, "Last checked on") {
		t.Errorf("today's page has not verified the extended tree. It says:\n%s", text)
	}
	phone.hit("View statement")
	phone.sees("Reopened on")
	k.wantVerified(t, phone.download("Download"))
	phone.shutDown(0)
}

// reopenDays loads the page again, runs a script in it, and opens the timesheet while the API can be reached.
func (p *tab) reopenDays(script string) {
	p.Helper()
	p.do(chromedp.Reload())
	js[bool](p, script)
	p.connect(true)
	p.toggle("days")
}

// wantVerified gives a download to today's command, with the key that the release has made.
func (k *keptStatement) wantVerified(t *testing.T, download []byte) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "statement.json")
	if err := os.WriteFile(file, download, 0o600); err != nil {
		t.Fatal(err)
	}
	const want = "Cléo Marsh (cleo): worked 8:00"
	said, err := k.cleo.Run(t.Context(), "verify", file, "--key="+k.key)
	if err != nil || !strings.Contains(said, want) {
		t.Errorf("punchclock verify says %q (%v), want %q of\n%s", said, err, want, download)
	}
}

// writeFixtures keeps what the release's page has handed out, if the flag asks for it.
func (k *keptStatement) writeFixtures(t *testing.T) {
	t.Helper()
	if *sealFixtures == "" {
		return
	}
	for name, content := range map[string][]byte{"phone.json": k.file, "phone.pub": []byte(k.key + "\n")} {
		if err := os.WriteFile(filepath.Join(*sealFixtures, name), content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
