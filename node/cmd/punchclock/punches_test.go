package main

import (
	"bytes"
	"errors"
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/client/clienttest"
	"github.com/punchclock/punchclock/node/punch"
)

// mustImport imports a text and returns its report. A status of 0 wants no error.
func (d *device) mustImport(endpoints []string, source, text string, status int) string {
	d.t.Helper()
	name := filepath.Join(d.t.TempDir(), "attlog.dat")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		d.t.Fatal(err)
	}
	file, err := os.Open(name)
	if err != nil {
		d.t.Fatal(err)
	}
	cmd := importPunchesCommand{
		Endpoint: endpoints, TokenFile: d.token, Company: clienttest.Company, Source: source, Zone: "Europe/Berlin",
		Format: "auto", Repeated: "refuse", Each: true, File: file,
	}
	var out bytes.Buffer
	got := 0
	if err := cmd.Run(d.t.Context(), &out); err != nil {
		got = exitFailure
		if exit, ok := errors.AsType[*client.ExitError](err); ok {
			got = exit.Status
		}
		if got != status {
			d.t.Fatalf("exit status %d, want %d: %v\n%s", got, status, err, &out)
		}
	}
	if got != status {
		d.t.Fatalf("exit status %d, want %d\n%s", got, status, &out)
	}
	return out.String()
}

func attlogLines(n, from int) string {
	var b strings.Builder
	for i := from; i < from+n; i++ {
		at := time.Date(2026, 9, 1, 6, 0, 37*i, 0, time.UTC)
		fmt.Fprintf(&b, "%d\t%s\t%d\t1\t0\t0\r\n", i%40, at.Format(time.DateTime), i%2)
	}
	return b.String()
}

func TestImportAccountsForEachLine(t *testing.T) {
	d := mustTerminal(t)
	text := attlogLines(1200, 0) + "no line of a terminal\r\n" + "7\t2026-10-25 02:30:00\t1\t1\r\n" + "7\t2063-01-01 08:00:00\t0\t1\r\n"
	report := d.mustImport(d.up[:1], "gate", text, exitFailure)
	want := regexp.MustCompile(`(?s)line 1201: refused: .*line 1202: refused: the zone has this local time twice.*line 1203: refused: .*ahead`)
	if !strings.Contains(report, "1203 lines read: 1200 recorded, 0 replayed, 3 refused") || !want.MatchString(report) {
		t.Fatal(report[max(0, len(report)-2000):])
	}
	again := d.mustImport(d.up, "gate", text, exitFailure)
	if !strings.Contains(again, "1203 lines read: 0 recorded, 1200 replayed, 3 refused") {
		t.Errorf("the same file again: %s", again[max(0, len(again)-500):])
	}
	overlap := d.mustImport(d.up, "gate", attlogLines(400, 1000), 0)
	if !strings.Contains(overlap, "400 lines read: 200 recorded, 200 replayed, 0 refused") {
		t.Errorf("a file that overlaps: %s", overlap[max(0, len(overlap)-500):])
	}
	other := d.mustImport(d.up, "gate-2", attlogLines(10, 0), 0)
	if !strings.Contains(other, "10 lines read: 10 recorded, 0 replayed, 0 refused") {
		t.Errorf("under another source: %s", other)
	}
}

func TestImportDetectsATable(t *testing.T) {
	d := mustTerminal(t)
	report := d.mustImport(d.up, "gate", "Report\nAC-No.;Name;Time;State\n7;Anna;30.09.2026 08:00;C/In\n7;Anna;;C/Out\n", exitFailure)
	for _, want := range []string{"line 1 skipped", `ignored columns: "Name"`, "@@gate@7 in 2026-09-30T06:00:00Z", "2 lines read: 1 recorded, 0 replayed, 1 refused"} {
		if !strings.Contains(report, want) {
			t.Errorf("the report lacks %q:\n%s", want, report)
		}
	}
}

// TestImportGoesOnAfterAnOutage runs the import against a service that refuses, and then again.
func TestImportGoesOnAfterAnOutage(t *testing.T) {
	d := mustTerminal(t)
	d.service.Set(clienttest.Trouble{Refusal: punch.Errorf(punch.Suspended, "an operator has suspended the company")})
	d.mustImport(d.up, "gate", attlogLines(20, 0), client.ExitKept)
	d.service.Set(clienttest.Trouble{})
	if report := d.mustImport(d.up, "gate", attlogLines(20, 0), 0); !strings.Contains(report, "20 lines read: 20 recorded, 0 replayed, 0 refused") {
		t.Error(report)
	}
}

func TestDerivedIDIsPrinted(t *testing.T) {
	var out bytes.Buffer
	cmd := deriveCommand{Derive: true, Company: "acme", Source: "CJ9H194460043", User: "00012", At: "2026-11-28T08:51:00", State: "0"}
	if err := cmd.Run(&out); err != nil || out.String() != "01a22159-c120-7ec3-8dc4-ed2aa1be2803\n" {
		t.Errorf("%q, %v; want the id of the API contract", out.String(), err)
	}
	for field, change := range map[string]func(*deriveCommand){
		"company": func(c *deriveCommand) { c.Company = "" }, "--at": func(c *deriveCommand) { c.At = "yesterday" }, "state": func(c *deriveCommand) { c.State = "" },
	} {
		bad := cmd
		change(&bad)
		if err := bad.Run(&out); err == nil || !strings.Contains(err.Error(), field) {
			t.Errorf("%v, want an error that names %s", err, field)
		}
	}
	cmd.Derive = false
	if cmd.Validate() == nil {
		t.Error("fields of an event without --derive were accepted")
	}
}

func TestImportIsCompleteUntilItsNewestPunch(t *testing.T) {
	d := mustTerminal(t)
	node, err := url.Parse(d.up[0])
	if err != nil {
		t.Fatal(err)
	}
	headers := make(chan string, 100)
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		if r.In.URL.Path == "/v1/punches/batch" {
			headers <- r.In.Header.Get(punch.WaitingHeader)
		}
		r.SetURL(node)
		r.Out.Close = true
	}})
	defer proxy.Close()
	d.mustImport([]string{proxy.URL}, "gate", "7\t2026-09-03 12:00:00\t1\t1\r\n"+attlogLines(2*client.MaxBatch-1, 0), 0)
	for _, count := range []string{"1;", "0;"} {
		if got := <-headers; !strings.HasPrefix(got, count) || !strings.Contains(got, "until=2026-09-03T10:00:00Z") {
			t.Errorf("a batch reports %q, want %s until the newest punch", got, count)
		}
	}
}
