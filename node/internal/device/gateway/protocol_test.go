package gateway_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/device/gateway"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	upload = "/t/" + secret + "/iclock/cdata?SN=" + serial + "&table=ATTLOG&Stamp=9999"
	form   = "application/x-www-form-urlencoded"
)

// TestFirmwareVariantsAreOnePunch sends one event in every way in which firmware does. Each must be the punch that an
// import of the terminal's file makes.
func TestFirmwareVariantsAreOnePunch(t *testing.T) {
	const line = "7\t2026-11-28 08:51:00\t0\t1\t0"
	escaped := url.QueryEscape(line + "\r\n")
	for name, v := range map[string]struct{ method, target, contentType, body string }{
		"plain":                       {"POST", upload, "text/plain", line + "\n"},
		"CR LF":                       {"POST", upload, "text/plain", line + "\r\n"},
		"no line end":                 {"POST", upload, "", line},
		"reserved columns":            {"POST", upload, "", line + "\t\t\t0\t0\t\n"},
		"temperature and mask":        {"POST", upload, "", line + "\t0\t0\t1\t36.2\t36.2\n"},
		"spaces instead of tabs":      {"POST", upload, "", strings.ReplaceAll(line, "\t", " ") + "\n"},
		"padded user":                 {"POST", upload, "", "        " + line + "\n"},
		"no work code and no verify":  {"POST", upload, "", "7\t2026-11-28 08:51:00\t0\n"},
		"state with a zero":           {"POST", upload, "", "7\t2026-11-28 08:51:00\t00\t1\n"},
		"slashes in the date":         {"POST", upload, "", "7\t2026/11/28 08:51:00\t0\t1\n"},
		"plain, called a form":        {"POST", upload, form, line + "\n"},
		"a form":                      {"POST", upload, form, "SN=" + serial + "&table=ATTLOG&data=" + escaped},
		"a form, called plain":        {"POST", upload, "text/plain", "data=" + escaped},
		"in the query":                {"GET", upload + "&data=" + escaped, "", ""},
		"in the query of a POST":      {"POST", upload + "&data=" + escaped, "", ""},
		".aspx":                       {"POST", strings.Replace(upload, "cdata", "cdata.aspx", 1), "", line + "\n"},
		"two slashes":                 {"POST", strings.Replace(upload, "/iclock", "//iclock", 1), "", line + "\n"},
		"table in lower case":         {"POST", strings.Replace(upload, "ATTLOG", "attlog", 1), "", line + "\n"},
		"no table":                    {"POST", strings.Replace(upload, "&table=ATTLOG", "", 1), "", line + "\n"},
		"fields in lower case":        {"POST", strings.Replace(upload, "SN=", "sn=", 1), "", line + "\n"},
		"stamp 0":                     {"POST", strings.Replace(upload, "9999", "0", 1), "", line + "\n"},
		"an empty line and a NUL end": {"POST", upload, "", "\n" + line + "\n\x00\x00"},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := config(t.TempDir())
			g := mustGateway(t, cfg)
			for range 2 { // the second one is a replay
				if w := ask(g, v.method, v.target, v.contentType, v.body); w.Code != http.StatusOK || w.Body.String() != "OK: 1" {
					t.Errorf("%s %s with %q: %d %q, want OK: 1", v.method, v.target, v.body, w.Code, w.Body)
				}
			}
			list, err := mustOutbox(t, cfg).List(t.Context())
			want := mustImport(t, line)[0]
			if err != nil || len(list) != 1 || list[0].ID != want.ID || !list[0].At.Equal(want.At) || list[0].Kind != punch.In {
				t.Errorf("the outbox has %+v, %v; want %+v alone", list, err, want)
			}
		})
	}
}

// cutBody is a body as net/http reads it when the connection ends too early: it says so once.
type cutBody struct {
	*strings.Reader
	said bool
}

func (b *cutBody) Read(p []byte) (int, error) {
	n, err := b.Reader.Read(p)
	if errors.Is(err, io.EOF) && !b.said {
		b.said, err = true, io.ErrUnexpectedEOF
	}
	return n, err
}

// TestHalfALineIsNoLine cuts a long upload behind the first character of a line.
func TestHalfALineIsNoLine(t *testing.T) {
	cfg := config(t.TempDir())
	text := strings.Repeat("7\t2026-11-28 08:51:00\t0\t1\r", 300) + "7"
	w := httptest.NewRecorder()
	mustGateway(t, cfg).ServeHTTP(w, httptest.NewRequest(http.MethodPost, upload, &cutBody{Reader: strings.NewReader(text)}))
	aside, err := mustOutbox(t, cfg).Aside(t.Context())
	if w.Code != http.StatusServiceUnavailable || len(aside) > 0 || err != nil {
		t.Errorf("%d %q, %q are aside, %v; want no acknowledgement and no line", w.Code, w.Body, aside, err)
	}
}

func TestStatesAreKinds(t *testing.T) {
	cfg := config(t.TempDir())
	g := mustGateway(t, cfg)
	var lines strings.Builder
	for i, state := range []string{"0", "1", "2", "3", "4", "5", "255", "", "99"} {
		fmt.Fprintf(&lines, "7\t2026-11-28 08:%02d:00\t%s\t1\n", i, state)
	}
	if w := ask(g, "POST", upload, "", lines.String()+"7\t2026-11-28 09:00:00"); w.Body.String() != "OK: 10" {
		t.Fatalf("%d %q", w.Code, w.Body)
	}
	list, err := mustOutbox(t, cfg).List(t.Context())
	var kinds []punch.Kind
	for _, e := range list {
		kinds = append(kinds, e.Kind)
	}
	want := []punch.Kind{"in", "out", "break_start", "break_end", "in", "out", "auto", "auto", "auto", "auto"}
	if err != nil || !slices.Equal(kinds, want) {
		t.Errorf("%q, %v; want %q", kinds, err, want)
	}
}

// TestOtherTablesAreAcknowledgedAndDropped must hold, or they would block the punches behind them.
func TestOtherTablesAreAcknowledgedAndDropped(t *testing.T) {
	cfg := config(t.TempDir())
	g := mustGateway(t, cfg)
	base := "/t/" + secret + "/iclock/"
	for _, v := range []struct{ method, target, body, want string }{
		{"POST", "cdata?table=OPERLOG&OpStamp=7&SN=", "OPLOG 4\t0\t2026-11-28 08:00:00\t0\t0\t0\t0\nUSER PIN=7\tName=Ann\tPasswd=1234\n", "OK: 2"},
		{"POST", "cdata?OpStamp=7&SN=", "OPLOG 4\t0\t2026-11-28 08:00:00\t0\t0\t0\t0", "OK: 1"},
		{"POST", "cdata?table=ATTPHOTO&SN=", "PIN=1.jpg\x00" + strings.Repeat("\xff", 100_000), "OK: 1"},
		{"POST", "cdata?table=options&SN=", "FingerFunOn=1,FaceFunOn=1", "OK: 1"},
		{"POST", "cdata?table=BIODATA&SN=", "", "OK: 1"},
		{"POST", "fdata?table=ATTPHOTO&SN=", "photo", "OK"},
		{"GET", "ping?SN=", "", "OK"},
		{"POST", "devicecmd?SN=", "ID=1&Return=0&CMD=CHECK", "OK"},
	} {
		if w := ask(g, v.method, base+v.target+serial, "", v.body); w.Code != http.StatusOK || w.Body.String() != v.want {
			t.Errorf("%s %s: %d %q, want %q", v.method, v.target, w.Code, w.Body, v.want)
		}
	}
	if w := ask(g, "GET", base+"registry?SN="+serial, "", ""); w.Code != http.StatusNotFound {
		t.Errorf("an unknown action: %d", w.Code)
	}
	if w := ask(g, "POST", base+"cdata?table=rtlog&SN="+serial, "", "time=2026-11-28 08:00:00\tpin=7\tevent=0\n"); w.Code != http.StatusServiceUnavailable {
		t.Errorf("punches of firmware for access control: %d %q, want no acknowledgement", w.Code, w.Body)
	}
	waiting, _, err := mustOutbox(t, cfg).Len(t.Context())
	if err != nil || waiting != 0 {
		t.Errorf("%d punches wait, %v", waiting, err)
	}
}

func TestTheHandshakeHasTheOffsetOfTheZone(t *testing.T) {
	winter, summer := time.Date(2026, 1, 15, 12, 0, 0, 0, time.UTC), time.Date(2026, 7, 15, 12, 0, 0, 0, time.UTC)
	for _, v := range []struct {
		zone string
		at   time.Time
		want string
	}{
		{"Europe/Berlin", winter, "1"}, {"Europe/Berlin", summer, "2"}, {"UTC", winter, "0"}, {"America/New_York", winter, "-5"},
		{"Asia/Kolkata", winter, "330"}, {"Asia/Kathmandu", winter, "345"}, {"America/St_Johns", winter, "-210"},
		{"Australia/Lord_Howe", winter, "11"}, {"Australia/Lord_Howe", summer, "630"}, {"Pacific/Kiritimati", winter, "840"},
	} {
		cfg := config(t.TempDir())
		cfg.Terminals[serial] = gateway.Terminal{Zone: v.zone, Secret: secret, Options: map[string]string{"Delay": "10", "SupportPing": "1"}}
		g := mustGateway(t, cfg, func(d *gateway.Deps) { d.Clock = func() time.Time { return v.at } })
		text := ask(g, "GET", "/t/"+secret+"/iclock/cdata?SN="+serial+"&options=all&pushver=2.4.1", "", "").Body.String()
		for _, line := range []string{"GET OPTION FROM: " + serial, "TimeZone=" + v.want, "ATTLOGStamp=None", "Delay=10", "SupportPing=1", "Realtime=1"} {
			if !slices.Contains(strings.Split(text, "\n"), line) {
				t.Errorf("%s at %s: no line %q in\n%s", v.zone, v.at, line, text)
			}
		}
	}
}

// TestATerminalReadsItsOptionsAgainWhenClocksChange follows a terminal over the end of summer time.
func TestATerminalReadsItsOptionsAgainWhenClocksChange(t *testing.T) {
	now := time.Date(2026, 10, 25, 0, 0, 0, 0, time.UTC)
	g := mustGateway(t, config(t.TempDir()), func(d *gateway.Deps) { d.Clock = func() time.Time { return now } })
	for i, step := range []struct {
		action string
		after  time.Duration
		want   string
	}{
		{"getrequest", 0, "C:1:CHECK"}, // the gateway has just started
		{"getrequest", time.Minute, "OK"},
		{"cdata", 0, "GET OPTION"},
		{"getrequest", 50 * time.Minute, "OK"},
		{"getrequest", 10 * time.Minute, "C:1:CHECK"}, // 01:01 UTC
		{"getrequest", time.Minute, "OK"},
		{"getrequest", time.Hour, "C:1:CHECK"}, // the firmware has not read them
		{"cdata", 0, "GET OPTION"},
		{"getrequest", 2 * time.Hour, "OK"},
	} {
		now = now.Add(step.after)
		if got := ask(g, "GET", "/t/"+secret+"/iclock/"+step.action+"?SN="+serial, "", "").Body.String(); !strings.HasPrefix(got, step.want) {
			t.Errorf("step %d, %s at %s: %q, want %q", i, step.action, now, got, step.want)
		}
	}
}

func TestUnknownTerminalsAreRefusedAndNamed(t *testing.T) {
	cfg := config(t.TempDir())
	cfg.Terminals["NOPATH1"] = gateway.Terminal{Zone: "UTC", From: "192.168.1.0/24"}
	cfg.Terminals["NOPATH2"] = gateway.Terminal{Zone: "UTC", From: "10.1.1.1"}
	var log bytes.Buffer
	g := mustGateway(t, cfg, func(d *gateway.Deps) { d.Log = slog.New(slog.NewTextHandler(&log, nil)) })
	for _, v := range []struct {
		target string
		status int
		log    string
	}{
		{"/iclock/cdata?SN=NOPATH1", 200, ""},
		{"/t/" + secret + "/iclock/cdata?SN=" + serial, 200, ""},
		{"/iclock/cdata?SN=NOPATH2", 403, "address"},
		{"/iclock/cdata?SN=" + serial, 403, "secret"},
		{"/t/k4Hd82mPq2/iclock/cdata?SN=" + serial, 403, ""}, // it is logged once an hour
		{"/t/" + secret + "/iclock/cdata?SN=OTHER", 403, "terminals: {OTHER: {zone: ZONE, secret: SECRET}}"},
		{"/iclock/cdata", 403, "not in the settings"},
	} {
		log.Reset()
		w := ask(g, "GET", v.target, "", "")
		if w.Code != v.status || !strings.Contains(log.String(), v.log) || (v.log == "" && log.Len() > 0) || strings.Contains(log.String(), secret) {
			t.Errorf("%s: %d, want %d; log %q, want %q", v.target, w.Code, v.status, &log, v.log)
		}
	}
	if w := ask(g, "GET", "/status", "", ""); w.Code != http.StatusNotFound {
		t.Errorf("the status for another machine: %d", w.Code)
	}
	r, w := httptest.NewRequest(http.MethodGet, "/status", nil), httptest.NewRecorder()
	r.RemoteAddr = netip.AddrPortFrom(netip.IPv6Loopback(), 1).String()
	if g.ServeHTTP(w, r); !strings.Contains(w.Body.String(), `"refused":5`) || !strings.Contains(w.Body.String(), `"serial":"NOPATH1","last_contact":`) {
		t.Errorf("the status is %s", w.Body)
	}
}

// TestLinesWithoutAPunchAreSetAside holds that each line is a punch or is set aside, also when the memory comes twice.
func TestLinesWithoutAPunchAreSetAside(t *testing.T) {
	cfg := config(t.TempDir())
	g := mustGateway(t, cfg)
	bad := []string{"7\t2026-10-25 02:30:00\t1\t1", "7\t28.11.2026 08:51\t0\t1", "\x01\xff", "no line of a terminal"}
	body := bad[0] + "\r\n7\t2026-11-28 08:51:00\t0\t1\r\n" + strings.Join(bad[1:], "\r\n") + "\r\n7\t2026-11-28 17:00:00\t1\t1\r\n"
	for range 2 {
		if w := ask(g, "POST", upload, "", body); w.Body.String() != "OK: 6" {
			t.Fatalf("%d %q, want all 6 lines acknowledged", w.Code, w.Body)
		}
	}
	box := mustOutbox(t, cfg)
	aside, err := box.Aside(t.Context())
	waiting, _, err2 := box.Len(t.Context())
	if err != nil || err2 != nil || !slices.Equal(aside, bad) || waiting != 2 {
		t.Errorf("%q are aside and %d punches wait, %v, %v; want %q and 2", aside, waiting, err, err2, bad)
	}
	// The setting decides the hour of the first line. It is then the punch that an import with --repeated-hour makes.
	cfg.Terminals[serial] = gateway.Terminal{Zone: "Europe/Berlin", Secret: secret, RepeatedHour: "second"}
	if w := ask(mustGateway(t, cfg), "POST", upload, "", bad[0]); w.Body.String() != "OK: 1" {
		t.Fatalf("%d %q", w.Code, w.Body)
	}
	list, err := box.List(t.Context())
	if err != nil || len(list) != 3 || !list[0].At.Equal(time.Date(2026, 10, 25, 1, 30, 0, 0, time.UTC)) {
		t.Errorf("%+v, %v; want the punch of 02:30 in winter time first", list, err)
	}
	// Another zone gives the same event another instant. The punch that waits is evidence, so the line is set aside.
	cfg.Terminals[serial] = gateway.Terminal{Zone: "UTC", Secret: secret}
	if w := ask(mustGateway(t, cfg), "POST", upload, "", "7\t2026-11-28 08:51:00\t0\t1"); w.Body.String() != "OK: 1" {
		t.Fatalf("%d %q", w.Code, w.Body)
	}
	if aside, err = box.Aside(t.Context()); err != nil || len(aside) != 5 {
		t.Errorf("%q are aside, %v; want the line under the other zone too", aside, err)
	}
	if err := os.WriteFile(cfg.Folder+"/"+serial+"/aside.dat", bytes.Repeat([]byte("x\n"), 1<<19), 0o600); err != nil {
		t.Fatal(err)
	}
	if w := ask(g, "POST", upload, "", "one more"); w.Code != http.StatusServiceUnavailable {
		t.Errorf("a full file of lines: %d %q", w.Code, w.Body)
	}
}
