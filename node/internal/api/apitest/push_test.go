package apitest

import (
	"bytes"
	"crypto/ecdh"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// browser is a subscription together with its push service.
type browser struct {
	*Shop
	key      *ecdh.PrivateKey
	endpoint string
	status   *atomic.Int64
	received chan response
}

var base64URL = base64.RawURLEncoding.EncodeToString

const pushAuth = "BTBZMqHH6r4Tts7J_aSIgg"

func (s *Shop) subscribe(token string) browser {
	s.T.Helper()
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	s.must(err)
	b := browser{Shop: s, key: key, status: new(atomic.Int64), received: make(chan response, 100)}
	b.status.Store(201)
	b.endpoint = s.Env.ReceiveWebhooks(s.T, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		w.WriteHeader(int(b.status.Load()))
		b.received <- response{header: r.Header, body: body}
	})) + "/send/abc"
	Call[object](s, token, "POST /v1/me/push/devices", b.subscription(), 204)
	return b
}

func (b browser) subscription() object {
	return object{"endpoint": b.endpoint, "language": "en", "keys": object{"p256dh": base64URL(b.key.PublicKey().Bytes()), "auth": pushAuth}}
}

func (b browser) next() response {
	b.T.Helper()
	select {
	case got := <-b.received:
		return got
	case <-time.After(time.Minute):
		b.T.Fatal("no push message has arrived")
		return response{}
	}
}

// wants decrypts the next message with the package http_ece, which the RFC's author has written.
func (b browser) wants(parts ...string) {
	b.T.Helper()
	got := b.next()
	cmd := exec.CommandContext(b.T.Context(), "node", "--input-type=commonjs", "-e", `
		const key = require("crypto").createECDH("prime256v1");
		key.setPrivateKey(Buffer.from(process.argv[1], "hex"));
		process.stdout.write(require("http_ece").decrypt(require("fs").readFileSync(0), { version: "aes128gcm", privateKey: key, authSecret: process.argv[2] }));`,
		fmt.Sprintf("%x", b.key.Bytes()), pushAuth)
	cmd.Dir = webFolder()
	cmd.Stdin = bytes.NewReader(got.body)
	text, err := cmd.CombinedOutput()
	for _, part := range parts {
		if err != nil || !strings.Contains(string(text), part) {
			b.T.Errorf("the message is %s (%v), want %s in it", text, err, part)
		}
	}
}

func webFolder() string { return filepath.Join(filepath.Dir(contractFile()), "../web") }

func (s *Shop) devicesOf(token string) int {
	s.T.Helper()
	return len(Call[struct{ Devices []string }](s, token, "GET /v1/me/push", nil, 200).Devices)
}

// shiftAround gives people a shift that begins and ends so many minutes from now.
func (s *Shop) shiftAround(from, to int, people ...string) {
	s.T.Helper()
	clock := func(minutes int) string {
		return time.Now().In(s.Now.Location()).Add(time.Duration(minutes) * time.Minute).Format("15:04")
	}
	var changes []object
	for _, id := range people {
		changes = append(changes, object{"employee": id, "date": s.DateIn(0), "shift": object{"start": clock(from), "end": clock(to)}})
	}
	s.Post("/v1/shifts?rebuild=1", object{"changes": changes})
}

func TestPhonesAreRemindedAndTold(t *testing.T) {
	t.Parallel()
	if _, err := os.Stat(filepath.Join(webFolder(), "node_modules/http_ece")); err != nil {
		t.Skip("the package http_ece is missing: run scripts/lint-web once")
	}
	s := newShop(t, "ana", "ben", "cy", "olga")
	owner := s.SessionOf(s.OwnerCode("olga"))
	ana, ben, cy := s.SessionOf(s.Invitation(owner, "ana")), s.TokenOf("employee", "ben"), s.TokenOf("employee", "cy")
	s.Punch(ben, "ben", "in", time.Now().Add(-time.Hour))
	s.Punch(cy, "cy", "in", time.Now().Add(-20*time.Minute))
	s.shiftAround(-20, 120, "ana", "cy")
	s.shiftAround(-60, -10, "ben")
	anas, bens, cys, olgas := s.subscribe(ana), s.subscribe(ben), s.subscribe(cy), s.subscribe(owner)
	anas.wants("forget to clock in", `"path":"/"`, `"employee":"ana"`, `"unsent":"A punch`)
	bens.wants("to clock out")

	id := IDAt(time.Now())
	s.PostAs(ana, "/v1/leave-requests", object{"id": id, "employee": "ana", "kind": "leave", "from": s.NextMarch(2), "to": s.NextMarch(2)})
	olgas.wants(`{"text":"Requests are waiting for you","tag":"` + s.Company + ` requests","path":"/board/requests"}`)
	s.PostAs(owner, "/v1/employees/ana/leave-requests/"+id+"/decision", object{"state": "declined", "reason": "Busy"})
	anas.wants(`{"text":"There is news about your request","tag":"` + s.Company + ` leave","path":"/?tab=leave"}`)

	// Ana's session ends, and Ben's push service has forgotten him.
	Call[object](s, ana, "DELETE /v1/session", nil, 204)
	bens.status.Store(410)
	shift := object{"start": "10:00", "end": "18:00"}
	s.Post("/v1/shifts", object{"changes": []object{
		{"employee": "ana", "date": s.DateIn(3), "shift": shift}, {"employee": "ben", "date": s.DateIn(3), "shift": shift},
		{"employee": "cy", "date": s.DateIn(3), "shift": shift}, {"employee": "cy", "date": s.DateIn(4), "shift": shift},
	}})
	cys.wants("Your shifts have changed", "tab=shifts")
	hookShop{Shop: s}.until("0", func() any { return s.devicesOf(ben) })
	file := s.fileWith("employee,date,start_time,end_time\ncy," + s.DateIn(5) + ",10:00,18:00\n")
	s.Run("rota", "import", file, "--company="+s.Company, "--database-url="+s.Env.OperatorURL(home))
	cys.wants("Your shifts have changed")
	if len(anas.received)+len(cys.received)+len(olgas.received) > 0 {
		t.Errorf("Ana, Cy and Olga got %d, %d and %d further messages", len(anas.received), len(cys.received), len(olgas.received))
	}
	for name, text := range s.unzip(s.send(owner, "GET /v1/company/export", nil, nil).body) {
		if strings.Contains(text, pushAuth) || strings.Contains(text, "/send/abc") {
			t.Errorf("%s of the company's export has a subscription", name)
		}
	}
}

func TestSubscriptionsAreCheckedAndLimited(t *testing.T) {
	longtest.Keep(t, "it is the main path of push messages")
	t.Parallel()
	s := newShop(t, "ana", "olga")
	ana := s.TokenOf("employee", "ana")
	first := s.subscribe(ana)
	for field, value := range map[string]any{
		"endpoint": "https://10.0.0.1/send", "keys": object{"p256dh": "AAAA", "auth": pushAuth}, "language": "tlh",
	} {
		wrong := first.subscription()
		wrong[field] = value
		if got := Call[object](s, ana, "POST /v1/me/push/devices", wrong, 400); got["field"] != field {
			t.Errorf("a wrong %s gives %v", field, got)
		}
	}
	Call[object](s, s.TokenOf("employee", "nobody"), "POST /v1/me/push/devices", first.subscription(), 404)

	private := first
	private.endpoint = s.Env.ReceiveWebhooksAt(t, "10.0.0.1", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("a node has connected to a private address")
	}))
	Call[object](s, ana, "POST /v1/me/push/devices", private.subscription(), 204)
	s.shiftAround(-20, 120, "ana")
	for first.next().header.Get("Urgency") != "high" { // the change of the shift may come first
		continue
	}

	for range 6 {
		s.subscribe(ana)
	}
	if n := s.devicesOf(ana); n != 5 {
		t.Errorf("Ana has %d devices, want 5", n)
	}
	Call[object](s, s.SessionOf(s.OwnerCode("olga")), "DELETE /v1/sessions/employee/ana", nil, 200)
	if choice, err := s.Env.Store.PushChoice(t.Context(), home, s.Company, "ana"); err != nil || len(choice.Devices) > 0 {
		t.Errorf("after she was signed out everywhere, Ana has %d devices (%v)", len(choice.Devices), err)
	}
}

func TestTheExampleRelaysAWebhooksNoticeToAChat(t *testing.T) {
	longtest.Skip(t, "it builds a program")
	t.Parallel()
	s := newHookShop(t, shared.For(t))
	posted := make(chan string, 10)
	chat := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var message struct{ Text string }
		_ = json.NewDecoder(r.Body).Decode(&message) // an empty text fails the test
		posted <- message.Text
	}))
	defer chat.Close()
	free, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	s.must(err)
	s.must(free.Close())
	address := s.Env.ReceiveWebhooks(t, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: free.Addr().String()}))
	for _, kind := range []string{"notice.invitation", "notice.new_device", "notice.sign_in_code"} {
		Call[object](s.Shop, s.owner, "POST /v1/webhooks", object{"webhook": "chat", "url": address, "kinds": []string{kind}}, 400)
	}
	hook := object{"webhook": "chat", "url": address, "kinds": []string{"notice.clock_in_reminder"}}
	secret := Call[struct{ Secret string }](s.Shop, s.owner, "POST /v1/webhooks", hook, 201).Secret

	program := filepath.Join(t.TempDir(), "relay")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, "../../../../docs/integrating/relay").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	relay := exec.CommandContext(t.Context(), program, "-addr", free.Addr().String())
	relay.Env = append(os.Environ(), "WEBHOOK_SECRET="+secret, "CHAT_URL="+chat.URL)
	s.must(relay.Start())
	t.Cleanup(func() { _ = relay.Wait() }) // the end of the test's context kills it
	s.until("<nil>", func() any {
		conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", free.Addr().String())
		if err == nil {
			err = conn.Close()
		}
		return err
	})

	s.shiftAround(-20, 120, "ana")
	s.awaitDelivery(posted, "ANA, "+s.DateIn(0)+": Did you forget to clock in? http")
	if kinds := s.column(`SELECT DISTINCT kind FROM changes WHERE company_id = $1 AND kind LIKE 'notice%'`); len(kinds) > 0 {
		t.Errorf("the feed has %v", kinds)
	}
}

func TestRemindersAreMailedOnlyToThoseWhoAsk(t *testing.T) {
	longtest.Skip(t, "it starts a node of its own")
	t.Parallel()
	own, box := startWithMailbox(t)
	s := NewShop(t, own, "ana", "ben")
	for _, id := range []string{"ana", "ben"} {
		s.Post("/v1/roster/employees", object{"employee": id, "name": id, "email": id + "@cafe.example"})
	}
	Call[object](s, s.TokenOf("employee", "ana"), "PUT /v1/me/push", object{"mail": true}, 204)
	bens := s.subscribe(s.TokenOf("employee", "ben"))
	s.shiftAround(-20, 120, "ana", "ben")
	for bens.next().header.Get("Urgency") != "high" { // the change of the shift may come first
		continue
	}
	var reminded []string
	hookShop{Shop: s}.until("true", func() any {
		for _, m := range box.Take() {
			if strings.Contains(m.Get("Subject"), "clock in") {
				reminded = append(reminded, m.Get("To"))
			}
		}
		return len(reminded) > 0
	})
	if len(reminded) != 1 || !strings.Contains(reminded[0], "ana@") {
		t.Errorf("reminders were mailed to %v, want one to Ana", reminded)
	}
}
