package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// witness is Anna's phone, which has the receipts of two days in a period that ended over two weeks ago.
type witness struct {
	*tab
	s   *shop
	ids []string // of her four punches
}

func newWitness(s *shop, scripts ...string) *witness {
	s.t.Helper()
	w := &witness{tab: s.open("/", s.TokenOf("employee", "anna"), scripts...), s: s}
	w.do(chromedp.EmulateViewport(390, 760))
	w.shows("punch", "Clock in")
	// The second day has a shift that ends after the period.
	for i, hour := range []int{-19*24 + 8, -19*24 + 16, -18*24 + 12, -17 * 24} {
		w.ids = append(w.ids, w.punch([]string{"in", "out"}[i%2], s.At(hour, 0)))
	}
	// Otherwise a missing punch would count as one that arrived during the sealing.
	w.edit(`store.openCursor().onsuccess = ({ target: { result: c } }) => c &&
		(c.update({ ...c.value, receipt: { ...c.value.receipt, recorded_at: new Date(Date.now() - 3600000).toISOString() } }), c.continue())`)
	return w
}

func (w *witness) edit(script string) {
	w.Helper()
	js[bool](w.tab, `new Promise((done) => indexedDB.open("punchclock").onsuccess = (e) => {
		const tx = e.target.result.transaction("punches", "readwrite"), store = tx.objectStore("punches");
		tx.oncomplete = () => done(true);`+script+`})`)
}

// punch lets the outbox send a press of the past, and waits until it has archived the receipt.
func (w *witness) punch(kind string, at time.Time) string {
	w.Helper()
	id := idAt(at)
	w.edit(fmt.Sprintf(`store.add({ id: %q, company: %q, employee: "anna", kind: %q, at: %d, order: %[4]d, state: "waiting" })`,
		id, w.s.company, kind, at.UnixMilli()))
	wait(w.T, "an archived receipt", func() bool {
		return js[bool](w.tab, `dispatchEvent(new Event("restored")), `+kept("punches", "getAll()")+`.then((all) => all.every((p) => p.state === "archived"))`)
	})
	return id
}

func (w *witness) wantReceipts(want int) {
	w.Helper()
	if got := js[int](w.tab, kept("punches", "count()")); got != want {
		w.Errorf("the phone has %d receipts, want %d", got, want)
	}
}

// look opens the timesheet anew, and waits for texts.
func (w *witness) look(texts ...string) {
	w.Helper()
	w.do(chromedp.Reload())
	w.toggle("days")
	for _, text := range texts {
		w.sees(text)
	}
}

func (w *witness) wantAlarm(want bool) {
	w.Helper()
	text := js[string](w.tab, `document.getElementById("records").innerText`)
	if got := js[bool](w.tab, `!!document.querySelector(".record-alarm")`); got != want || (want && strings.Contains(text, "punches from this phone")) {
		w.Errorf("alarm is %t, want %t. The page says:\n%s", got, want, text)
	}
}

// verifies gives a download to the command, with the key that the nodes have.
func (w *witness) verifies(button string) {
	w.Helper()
	file := filepath.Join(w.TempDir(), "statement.json")
	if err := os.WriteFile(file, w.download(button), 0o600); err != nil {
		w.Fatal(err)
	}
	if said := w.s.Shop.Run("verify", file, "--key="+w.s.SealKeyFile()); !strings.Contains(said, "Verified") {
		w.Errorf("punchclock verify says %q of %q", said, button)
	}
}

type sealStatus struct {
	State       string
	Keys        []string
	Amendments  int
	Unconfirmed int
}

func (w *witness) status() sealStatus {
	w.Helper()
	return api[sealStatus](w.s, w.s.token, "GET /v1/periods/past/seal", nil, 200)
}

func (w *witness) setClosed(closed bool) {
	w.Helper()
	api[object](w.s, w.s.token, "PUT /v1/periods/past", object{"from": w.s.DateIn(-20), "to": w.s.DateIn(-18), "closed": closed, "accept_incomplete": closed}, 200)
	if closed {
		wait(w.T, "the seal", func() bool { return w.status().State == "sealed" })
	}
}

// tamper acts as a database administrator. $1 is the company.
func (w *witness) tamper(sql string, args ...any) {
	w.Helper()
	if done, err := w.s.db.Exec(w.Context(), sql, append([]any{w.s.company}, args...)...); err != nil || done.RowsAffected() == 0 {
		w.Fatalf("%s changed %d rows: %v", sql, done.RowsAffected(), err)
	}
}

func (w *witness) dropSeals() {
	w.Helper()
	w.tamper(`WITH gone AS (DELETE FROM seals WHERE company_id = $1) UPDATE periods SET seal = NULL WHERE company_id = $1`)
}

const (
	allThree    = "All 3 punches from this phone are in your"
	removePunch = `DELETE FROM punches WHERE company_id = $1 AND punch_id = $2`
)

func TestPhoneVerifiesItsStatement(t *testing.T) {
	longtest.Land(t, "it is the journey of the phone's statements")
	t.Parallel()
	s := newShop(t, "anna", "ben", "cem")
	w := newWitness(s)
	s.Post("/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "anna", "op": "retime", "target": w.ids[1], "work_date": s.DateIn(-19),
		"at": s.At(-19*24+17, 0), "reason": hostile,
	})
	w.setClosed(true)
	if js[bool](w.tab, `performance.getEntriesByType("resource").some(({ name }) => /statements|assets\/record/.test(name))`) {
		t.Error("the page has fetched records before the timesheet was opened")
	}
	w.wantReceipts(4)
	w.look(allThree)
	w.wantReceipts(1) // the last clock-out waits for its own period
	w.sound()
	w.hit("View statement")
	w.hit("Signing key")
	for _, text := range []string{"8:00 AM – 5:00 PM", "12:00 PM – 12:00 AM", "Total 21:00", "mia: " + hostile, w.status().Keys[0]} {
		w.sees(text)
	}
	w.verifies("Download")
	w.hit("Confirm")
	w.sees("You confirmed this on")
	if got := w.status().Unconfirmed; got != 2 {
		t.Errorf("%d people have not confirmed, want Anna's two colleagues", got)
	}
	w.hit("Dispute a day")
	w.enter("Day", s.DateIn(-20))
	w.enter("Reason", "I was here")
	w.sound()
	w.hit("Send request")
	w.sees("Sent to your manager")
	type request struct{ Op, Source, Reason, Decision string }
	list := api[struct{ Corrections []request }](s, s.token, "GET /v1/corrections?from="+s.DateIn(-20)+"&to="+s.DateIn(-20), nil, 200)
	if want := (request{"note", "dispute", "I was here", "requested"}); len(list.Corrections) != 1 || list.Corrections[0] != want {
		t.Errorf("the manager has the requests %+v, want %+v", list.Corrections, want)
	}
	w.hit("Close")
	w.look(allThree) // without their receipts
	w.choose("#language", "ar")
	w.hit("عرض الكشف")
	w.sees("مفتاح التوقيع")
	w.sound()
	w.hit("إغلاق")
	w.choose("#language", "en")

	w.hitInMenu("Sign out")
	w.await(`document.querySelector("dialog[open]")`)
	w.hit("Sign out")
	w.await(`!document.querySelector("dialog") && document.getElementById("why").textContent`) // after the reload
	if got := js[[]string](w.tab, kept("lists", "getAllKeys()")); len(got) != 1 || got[0] != "seals "+s.company {
		t.Errorf("after the sign-out the phone has %q, want only the company's checkpoint", got)
	}
	w.wantReceipts(0)
}

func TestPhoneNamesPunchesRemovedBeforeClosing(t *testing.T) {
	t.Parallel()
	w := newWitness(newShop(t, "anna"))
	w.tamper(removePunch, w.ids[3])
	w.setClosed(true)
	w.look("Missing from the record: Out, " + w.s.At(-17*24, 0).Format("Jan 2, 2006, 3:04 PM"))
	w.wantAlarm(true)
	w.sound()

	// The receipt of this one is gone, but the earlier statement has it.
	w.setClosed(false)
	w.tamper(removePunch, w.ids[1])
	w.setClosed(true)
	w.look("In an earlier version, but missing now: Out, " + w.s.At(-19*24+16, 0).Format("Jan 2, 2006, 3:04 PM"))
	w.verifies("Download evidence")
	w.hit("View statement")
	w.sees("Reopened on")
}

func TestPhoneMissesItsStatement(t *testing.T) {
	t.Parallel()
	w := newWitness(newShop(t, "ben"))
	w.tamper(`DELETE FROM punches WHERE company_id = $1`)
	w.setClosed(true)
	w.look("sealed without a statement for you", "Missing from the record: In")
	w.wantReceipts(4)
}

func TestPhoneNamesAReplacedTree(t *testing.T) {
	t.Parallel()
	w := newWitness(newShop(t, "anna", "ben"))
	w.setClosed(true)
	w.look(allThree)
	w.dropSeals()
	w.tamper(`UPDATE punches SET kind = 'break_start' WHERE company_id = $1 AND punch_id = $2`, w.ids[1])
	w.setClosed(true)
	for range 2 { // the alarm must not replace what the phone remembers
		w.look("have been replaced or removed", "Altered: Out, ", "is in the record as Break start")
	}
	w.wantAlarm(true)
	w.sound()
	w.hit("Acknowledge and start over")
	w.await(`!document.body.innerText.includes("replaced or removed")`)
	w.look("Altered: Out, ")
	w.verifies("Download evidence")
}

// faulty changes responses about statements as localStorage.fault says.
const faulty = `{
	const ask = fetch, fault = localStorage.fault;
	if (fault === "crypto") Object.defineProperty(crypto, "subtle", {});
	window.fetch = async (url, options) => {
		if (fault === "offline" && url.includes("/statements")) throw new TypeError();
		if (window.ended) return Response.json({ code: "unauthenticated" }, { status: 401 });
		if (!url.includes("/statements/")) return ask(url, options);
		if (fault === "refused") return Response.json({ code: "forbidden", final: true }, { status: 403 });
		const file = await (await ask(url, options)).json(), entry = file.entries.at(-1);
		if (fault === "text") entry.text = entry.text.replace('"worked":', '"worked":1');
		if (fault === "name") entry.disclosures[0].value = "EVE";
		if (fault === "size") file.checkpoint = file.checkpoint.replace(/\n\d+\n/, "\n99\n");
		if (fault === "proof") file.consistency.pop();
		return Response.json(file);
	};
}`

func TestPhoneTellsFaultsFromForgeries(t *testing.T) {
	t.Parallel()
	w := newWitness(newShop(t, "anna", "ben"), faulty)
	w.setClosed(true)
	w.look(allThree)
	w.punch("in", w.s.At(-20*24+9, 0))
	w.punch("out", w.s.At(-20*24+10, 0))
	wait(t, "an amendment", func() bool { return w.status().Amendments > 0 })
	for _, c := range []struct {
		fault, text string
		alarm       bool
	}{
		{"offline", "Not available now", false},
		{"refused", "Arrived after sealing: In", false},
		{"crypto", "could not verify the seal", false},
		{"text", "does not match its seal", true},
		{"name", "does not match its seal", true},
		{"size", "does not match its seal", true},
		{"proof", "have been replaced or removed", true},
		{"", "All 5 punches from this phone", false},
	} {
		js[bool](w.tab, fmt.Sprintf(`localStorage.fault = %q, true`, c.fault))
		w.look(c.text)
		w.wantAlarm(c.alarm)
	}
	w.hit("View statement")
	w.sees("Amended on")
	js[bool](w.tab, `window.ended = true`)
	w.hit("Confirm")
	w.await(`document.getElementById("days").hidden && !document.querySelector(".record")`)
}

// changeSealKeys runs commands of seal-key on a copy of the nodes' key file, which then replaces that file. The nodes read
// the file every few seconds, and would otherwise go on signing with the keys that they found between two commands.
func (s *shop) changeSealKeys(commands ...string) {
	s.t.Helper()
	keys, err := os.ReadFile(s.SealKeyFile())
	if err != nil {
		s.t.Fatal(err)
	}
	draft := s.SealKeyFile() + ".draft"
	if err := os.WriteFile(draft, keys, 0o600); err != nil {
		s.t.Fatal(err)
	}
	for _, command := range commands {
		s.Shop.Run("seal-key", command, draft)
	}
	if err := os.Rename(draft, s.SealKeyFile()); err != nil {
		s.t.Fatal(err)
	}
}

func TestPhoneFollowsKeysAndARestore(t *testing.T) {
	t.Parallel()
	s := newShopIn(t, ownWorld(t), "anna", "ben")
	w := newWitness(s)
	w.setClosed(true)
	w.look(allThree)
	rotate := func(steps ...string) string {
		t.Helper()
		want := len(w.status().Keys) + 1
		s.changeSealKeys(steps...)
		wait(t, "the new key", func() bool { return len(w.status().Keys) == want })
		w.setClosed(false)
		w.setClosed(true)
		return w.status().Keys[want-1]
	}
	second := rotate("add")
	w.look(allThree)
	w.hit("View statement")
	w.hit("Signing key")
	w.sees(second)
	third := rotate("add", "retire", "retire")
	w.look("a key that this phone does not know", third)
	w.wantAlarm(true)
	w.hit("Accept the new key")
	w.sees(allThree)

	w.dropSeals()
	s.Shop.Run("company", "incomplete", "--database-url="+s.DatabaseURL("eu-west"))
	wait(t, "the news of the restore", func() bool {
		return api[object](s, s.TokenOf("employee", "anna"), "GET /v1/me/statements", nil, 200)["restored_from"] != nil
	})
	w.look("The service says it was restored from a backup of", "was lost")
	w.hit("Acknowledge and start over")
	w.sees("Unsealed.")
	w.wantAlarm(false)
	w.verifies("Download evidence")
}
