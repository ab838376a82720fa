package node_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// awaitSource waits until a source is stored with a number of waiting punches.
func (f *firm) awaitSource(name string, waiting int) {
	f.t.Helper()
	eventually(f.t, fmt.Sprintf("%s holds %d punches", name, waiting), func() bool {
		return f.w.count(f.t, `SELECT count(*) FROM sources WHERE company_id = $1 AND source = $2 AND waiting = $3`, f.id, name, waiting) == 1
	})
}

func TestASourceIsBoundToItsReporter(t *testing.T) {
	f := newFirm(t)
	gateway, other := f.link(auth.Kiosk, "gateway"), f.link(auth.Kiosk, "other")
	// A manager's import must not take the terminal from the gateway that is installed later.
	f.want(201, f.link(auth.Manager, "boss"), "POST /v1/punches", clockIn("ben", "gate-1", time.Now()), "0; until=2026-03-01T08:00:00Z")
	f.awaitSource("gate-1", 0)
	for _, name := range []string{"gate-1", "gate-2"} {
		f.want(204, gateway, "POST /v1/sources/"+name+"/contact", nil, "40; oldest=2026-03-02T08:00:00Z")
	}
	f.awaitSource("gate-1", 40)
	f.awaitSource("gate-2", 40)
	for _, stranger := range []string{other, f.link(auth.Manager, "gateway")} {
		f.want(204, stranger, "POST /v1/sources/gate-1/contact", nil)
		f.want(201, stranger, "POST /v1/punches", clockIn("anna", "gate-1", time.Now()), "0")
	}
	for _, later := range []string{"a", "b"} { // after two more rounds of writes, the reports above have been handled
		f.want(204, other, "POST /v1/sources/"+later+"/contact", nil)
		f.awaitSource(later, 0)
	}
	f.awaitSource("gate-1", 40)

	f.run("source", "assign", f.id, "gate-1", "spare")
	f.want(204, f.link(auth.Kiosk, "spare"), "POST /v1/sources/gate-1/contact", nil)
	f.awaitSource("gate-1", 0)
	f.want(204, other, "POST /v1/sources/gate-1/contact", nil, "7; oldest=2026-03-03T08:00:00Z") // the gate with a new token
	f.awaitSource("gate-1", 7)
	f.run("source", "retire", f.id, "gate-2", "--discard-waiting")
	if list := f.run("source", "list", f.id); !strings.Contains(list, "spare") || strings.Contains(list, "gate-2") {
		t.Errorf("want gate-1 with spare, and no gate-2:\n%s", list)
	}
	if n := f.w.count(t, `SELECT count(*) FROM audit WHERE company_id = $1 AND action LIKE 'source %'`, f.id); n != 2 {
		t.Errorf("the audit log has %d entries about sources, want 2", n)
	}
}

func TestNobodyApprovesTheirOwnDay(t *testing.T) {
	f := newFirm(t)
	tina, yes := f.link(auth.Manager, "tina"), body{"decision": "accepted"}
	ask := func(token string) (decide string) {
		t.Helper()
		got := f.want(201, token, "POST /v1/corrections", noteOn("tina"))
		if got["decision"] != "requested" {
			t.Fatalf("her own correction is %v, want a request", got)
		}
		return fmt.Sprintf("POST /v1/corrections/%s/decision", got["id"])
	}
	alias := f.enrol(tina, "manager", "boss")
	first, second, third := ask(f.link(auth.Employee, "tina")), ask(tina), ask(alias)
	f.want(403, tina, first, yes)
	f.want(403, alias, first, yes)
	f.want(201, f.link(auth.Manager, "boss"), first, yes)
	f.want(201, tina, second, body{"decision": "refused", "reason": "withdrawn"})

	f.want(200, f.link(auth.Operator, "root"), "POST /v1/roster/settings?rebuild=1", body{"zone": "Europe/Berlin", "self_approval": true})
	f.want(201, tina, third, yes)
	if got := f.want(201, tina, "POST /v1/corrections", noteOn("tina")); got["decision"] != "accepted" {
		t.Errorf("with self_approval her correction is %v, want it accepted", got)
	}
}

func TestAManagerCannotBorrowANameOrOutliveHerRevocation(t *testing.T) {
	f := newFirm(t)
	mia, boss := f.link(auth.Manager, "mia"), f.link(auth.Manager, "boss")
	alias, anna, door := f.enrol(mia, "manager", "boss"), f.enrol(mia, "employee", "anna"), f.enrol(mia, "kiosk", "door")
	aliasAgain := f.enrol(alias, "manager", "boss")
	unused := f.want(201, alias, "POST /v1/codes", body{"role": "kiosk", "subject": "spare"})
	for _, token := range []string{alias, aliasAgain} {
		if got := f.want(201, token, "POST /v1/corrections", noteOn("anna")); got["author"] != "boss (via mia)" {
			t.Fatalf("the author is %q, want it to name mia", got["author"])
		}
	}
	f.want(403, alias, "POST /v1/codes", body{"role": "manager", "subject": "third"})

	ended := f.want(200, boss, "DELETE /v1/sessions/all/mia", nil)
	if got := fmt.Sprint(ended["enrolled"]); got != "[map[role:employee subject:anna] map[role:kiosk subject:door]]" {
		t.Errorf("still signed in: %s, want anna and door", got)
	}
	// The node has not heard of the revocation yet.
	f.want(401, mia, "POST /v1/codes", body{"role": "manager", "subject": "mia"})
	f.awaitSignedOut(mia, alias, aliasAgain)
	f.want(404, "", "POST /v1/session", body{"code": unused["code"], "token": "pcs_" + strings.Repeat("A", 43)})
	for _, token := range []string{boss, anna, door} {
		f.want(201, token, "POST /v1/punches", clockIn("anna", "door", time.Now()))
	}
	f.run("enrol", "revoke", f.id, "mia", "--enrolled")
	f.awaitSignedOut(anna, door)
}

func TestOneActionEndsEveryLinkCodeAndSession(t *testing.T) {
	f := newFirm(t)
	boss, root := f.link(auth.Manager, "boss"), f.link(auth.Operator, "root")
	payroll := []string{f.enrol(root, "payroll", "ben"), f.link(auth.Payroll, "ben")}
	f.want(403, boss, "DELETE /v1/sessions/payroll/ben", nil)
	var tokens []string
	for _, name := range []string{"ben", "carla", "dora"} {
		tokens = append(tokens, f.link(auth.Employee, name), f.link(auth.Manager, name), f.enrol(boss, "employee", name))
	}
	f.want(200, boss, "DELETE /v1/sessions/all/ben", nil)
	fresh := f.link(auth.Employee, "ben")
	f.run("link", "revoke", f.id, "carla", "--token-jwks", filepath.Join(t.TempDir(), "links.json"))
	f.run("enrol", "revoke", f.id, "dora")
	f.awaitSignedOut(tokens...)
	for _, token := range append(payroll, fresh) {
		f.want(200, token, "GET /v1/regions", nil)
	}
	f.want(200, root, "DELETE /v1/sessions/all/ben", nil)
	f.awaitSignedOut(payroll...)
}

func TestLeaversAndErasedPeopleLoseAccess(t *testing.T) {
	f := newFirm(t)
	now := time.Now()
	desk := f.enrol(f.link(auth.Operator, "root"), "manager", "lea") // a leaver would get no new session
	for name, days := range map[string]int{"lea": -5, "anna": 5} {
		f.want(200, f.link(auth.Operator, "root"), "POST /v1/roster/employees?rebuild=1",
			body{"employee": name, "name": name, "active_to": now.AddDate(0, 0, days).Format(time.DateOnly)})
	}
	eventually(t, "a follower has both last days", func() bool {
		limits, err := f.w.store.AccessLimits(longtest.Context(t), "us-east", f.id)
		ends := limits.Ends
		return err == nil && len(ends) == 2
	})
	phone := f.link(auth.Employee, "lea")
	f.want(403, phone, "GET /v1/me", nil)
	f.want(403, desk, "GET /v1/days", nil)
	f.want(403, phone, "POST /v1/punches", clockIn("lea", "phone", now))
	f.want(401, desk, "POST /v1/punches", clockIn("anna", "phone", now))
	f.want(201, phone, "POST /v1/punches", clockIn("lea", "phone", now.AddDate(0, 0, -6)))
	f.want(201, f.link(auth.Kiosk, "door"), "POST /v1/punches", clockIn("lea", "door", now))
	f.want(200, f.link(auth.Employee, "anna"), "GET /v1/me", nil)

	if _, err := f.w.store.EraseEmployee(longtest.Context(t), access.Operator("test"), f.id, "lea", "request", true); err != nil {
		t.Fatal(err)
	}
	f.awaitSignedOut(phone, desk)
	// The tombstone also keeps out new tokens, and people whom an earlier release erased.
	eventually(t, "the ends of employments are anna's, and 1970 for lea", func() bool {
		limits, err := f.w.store.AccessLimits(longtest.Context(t), "us-east", f.id)
		ends := limits.Ends
		return err == nil && len(ends) == 2 && ends["lea"].Unix() == 0
	})
}

func TestLinkCreateWarnsOfAnUnknownEmployee(t *testing.T) {
	f := newFirm(t)
	f.want(200, f.link(auth.Manager, "boss"), "POST /v1/roster/employees", body{"employee": "anna", "name": "Anna"})
	out := f.run("link", "create", f.id, "anna", "annna", "--token-jwks", filepath.Join(t.TempDir(), "links.json"))
	if strings.Count(out, "warning") != 1 || !strings.Contains(out, `did you mean "anna"`) || !strings.Contains(out, "annna\t") {
		t.Errorf("want both links and one warning that suggests anna:\n%s", out)
	}
}

func TestOneEmployeeCannotHideTheRequestsOfOthers(t *testing.T) {
	f := newFirm(t)
	anna, boss := f.link(auth.Employee, "anna"), f.link(auth.Manager, "boss")
	var sent, listed []any
	var last body
	for range 100 {
		last = noteOn("anna")
		sent = append(sent, f.want(201, anna, "POST /v1/corrections", last)["id"])
	}
	f.want(409, anna, "POST /v1/corrections", noteOn("anna"))
	f.want(200, anna, "POST /v1/corrections", last)
	sent = append(sent, f.want(201, f.link(auth.Employee, "ben"), "POST /v1/corrections", noteOn("ben"))["id"])
	for cursor, more := "", true; more; {
		page := f.want(200, boss, "GET /v1/corrections?waiting=1&limit=40&cursor="+cursor, nil)
		for _, c := range page["corrections"].([]any) {
			listed = append(listed, c.(map[string]any)["id"])
		}
		// Deciding the request that the cursor points to must not move the next page.
		f.want(201, boss, fmt.Sprintf("POST /v1/corrections/%s/decision", listed[len(listed)-1]), body{"decision": "accepted"})
		cursor, more = page["next"].(string)
	}
	if !slices.Equal(listed, sent) {
		t.Errorf("the pages list %v, want %v", listed, sent)
	}
	f.want(201, anna, "POST /v1/corrections", noteOn("anna"))
	f.want(400, boss, fmt.Sprintf("GET /v1/corrections?cursor=%s", noteOn("")["id"]), nil)
}
