package httpapi

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/region"
)

// rawPunch is a request as devices send it.
func rawPunch(token, body string, headers ...string) string {
	return "POST /v1/punches HTTP/1.1\r\nHost: clock.example\r\n" + strings.Join(append(headers, ""), "\r\n") +
		fmt.Sprintf("Authorization: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", token, len(body), body)
}

// TestTheDoorAnswersAsTheHandlerDoes compares the two answers of a full node.
func TestTheDoorAnswersAsTheHandlerDoes(t *testing.T) {
	h := newHarness(t, func(_ *Config, deps *Deps) { deps.Gate = &fullGate{wait: 7 * time.Second} })
	token := h.as(t, auth.Employee, "anna")
	want := h.send(t, request{method: "POST", path: "/v1/punches", authorization: token, body: `{ }`})
	raw, verdict := h.AtDoor([]byte(rawPunch(token, `{}`)))
	if verdict != admission.Refused {
		t.Fatalf("the verdict of a full node is %d", verdict)
	}
	got, err := http.ReadResponse(bufio.NewReader(bytes.NewReader(raw)), nil)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(got.Body)
	if err != nil {
		t.Fatal(err)
	}
	_ = got.Body.Close()
	want.header.Del("Date")
	if got.StatusCode != want.status || !reflect.DeepEqual(got.Header, want.header) || string(body) != string(want.body) {
		t.Errorf("the door answers\n%d %v\n%s\nand the handler\n%d %v\n%s", got.StatusCode, got.Header, body, want.status, want.header, want.body)
	}
	counts := h.counts(t, "punchclock.http.requests")
	if n := counts["http.request.method=POST,http.route=/v1/punches,outcome=overloaded"]; n != 2 {
		t.Errorf("%d refusals are counted, want 2", n)
	}
}

// TestTheDoorAsksTheQueue holds that a punch whose home is full is refused before any work begins for it. Only the home in
// the node's own region makes the node overloaded.
func TestTheDoorAsksTheQueue(t *testing.T) {
	gate, err := admission.New(admission.Config{MaxWait: time.Second, Round: 100}, admission.Deps{Idle: func() {}})
	if err != nil {
		t.Fatal(err)
	}
	var full region.Name
	h := newHarness(t, func(_ *Config, deps *Deps) {
		deps.Gate, deps.Full = gate, func(company string) (region.Name, bool) { return full, full != "" && company == "acme" }
	})
	for _, c := range []struct {
		full    region.Name
		verdict admission.Verdict
		counted uint64
	}{{"", admission.Admitted, 0}, {"elsewhere", admission.Refused, 0}, {h.cfg.Region, admission.Refused, 1}} {
		full = c.full
		_, verdict := h.AtDoor([]byte(rawPunch(h.as(t, auth.Employee, "anna"), string(full))))
		if counted := gate.State().Counts[admission.Interactive].Refused; verdict != c.verdict || counted != c.counted {
			t.Errorf("verdict %d, and the gate counts %d refusals; want %+v", verdict, counted, c)
		}
	}
}

// TestWhatIsUnusualPassesTheDoor holds that the door judges nothing that net/http might read in another way.
func TestWhatIsUnusualPassesTheDoor(t *testing.T) {
	h := newHarness(t, func(_ *Config, deps *Deps) { deps.Gate = &fullGate{wait: time.Second} })
	const token = "Bearer a.b.c"
	whole := rawPunch(token, `{}`)
	for name, request := range map[string]string{
		"another route":      strings.Replace(whole, "punches", "punches/batch", 1),
		"another method":     strings.Replace(whole, "POST", "GET", 1),
		"HTTP/1.0":           strings.Replace(whole, "1.1", "1.0", 1),
		"no token":           strings.Replace(whole, "Authorization", "X-Other", 1),
		"half of a head":     whole[:80],
		"half of a body":     whole[:len(whole)-1],
		"two requests":       whole + whole,
		"two lengths":        rawPunch(token, `{}`, "Content-Length: 2"),
		"two tokens":         rawPunch(token, `{}`, "Authorization: Bearer x"),
		"chunks":             rawPunch(token, `{}`, "Transfer-Encoding: chunked"),
		"a space in a name":  rawPunch(token, `{}`, "Transfer-Encoding : chunked"),
		"a folded line":      rawPunch(token, `{}`, "X-A: b", " c: d"),
		"a bare line feed":   rawPunch(token, `{}`, "X-A: b\nX-B: c"),
		"a browser":          rawPunch(token, `{}`, "Origin: https://clock.example"),
		"an end":             rawPunch(token, `{}`, "Connection: close"),
		"an expectation":     rawPunch(token, `{}`, "Expect: 100-continue"),
		"a length of words":  strings.Replace(whole, "Length: 2", "Length: two", 1),
		"a negative length":  strings.Replace(whole, "Length: 2", "Length: -2", 1),
		"a line without one": rawPunch(token, `{}`, "nothing"),
		"nothing":            "",
	} {
		if answer, verdict := h.AtDoor([]byte(request)); verdict != admission.Pass {
			t.Errorf("%s: verdict %d, %s", name, verdict, answer)
		}
	}
	if _, verdict := h.AtDoor([]byte(rawPunch(token, `{}`, "Connection: keep-alive"))); verdict != admission.Refused {
		t.Errorf("the usual form: verdict %d", verdict)
	}
	h.draining.Store(true)
	if _, verdict := h.AtDoor([]byte(whole)); verdict != admission.Pass {
		t.Errorf("a node that drains: verdict %d; its answers end their connections", verdict)
	}
	open := newHarness(t, func(_ *Config, deps *Deps) { deps.Gate = admission.Open{} })
	if _, verdict := open.AtDoor([]byte(whole)); verdict != admission.Admitted {
		t.Errorf("a node with room: verdict %d", verdict)
	}
}

// FuzzPlainPunch holds that net/http reads what the door judges as the same single request.
func FuzzPlainPunch(f *testing.F) {
	f.Add([]byte(rawPunch("Bearer a.b.c", `{}`)))
	f.Add([]byte(rawPunch("Bearer a.b.c", `{}`, "X-A: b", "x-b:c")))
	f.Fuzz(func(t *testing.T, request []byte) {
		token, judged, ok := plainPunch(request)
		if !ok {
			return
		}
		rest := bufio.NewReader(bytes.NewReader(request))
		r, err := http.ReadRequest(rest)
		if err != nil {
			t.Skip("net/http refuses it with 400, the door with 503")
		}
		body, err := io.ReadAll(r.Body)
		if err != nil || r.Method != http.MethodPost || r.URL.Path != punchesPath || bearer(r) != token || !bytes.Equal(body, judged) {
			t.Errorf("%s %s, token %q, body %q, %v; the door read token %q", r.Method, r.URL, bearer(r), body, err, token)
		}
		if left, _ := io.ReadAll(rest); len(left) > 0 {
			t.Errorf("net/http leaves %q", left)
		}
	})
}

// BenchmarkRefusal measures the two ways of a refusal. BenchmarkRecordPunch is what a punch costs in this package.
func BenchmarkRefusal(b *testing.B) {
	h := newHarness(b, func(_ *Config, deps *Deps) { deps.Gate = &fullGate{wait: time.Second} })
	raw := []byte(rawPunch(h.as(b, auth.Kiosk, "gate"), benchPunch))
	b.ReportAllocs()
	buffer := make([]byte, len(raw), 4096)
	for i := uint64(0); b.Loop(); i++ {
		copy(buffer, raw)
		binary.BigEndian.PutUint64(buffer[len(raw)-8:], i) // the same request again would be held
		if _, verdict := h.AtDoor(buffer); verdict != admission.Refused {
			b.Fatal("not refused")
		}
	}
}
