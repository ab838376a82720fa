package rosterfile_test

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"regexp"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// heapCap is a third of what an upload may take, because the tests' files have a quarter of the largest size.
const heapCap = 100 << 20

// upload imports holidays within the API's default limits. It fails, and cancels the import, when the heap has grown by
// more than heapCap.
func upload(t *testing.T, file string) error {
	t.Helper()
	_, in := mustImport(t)
	in.MaxEntries = 10_000
	heap := func() int64 {
		sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		metrics.Read(sample)
		return int64(sample[0].Value.Uint64())
	}
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	runtime.GC()
	before, done := heap(), make(chan error, 1)
	go func() {
		var err error
		if strings.HasPrefix(file, "[") {
			_, err = in.JSON(t.Context(), roster.Holidays, []byte(file))
		} else {
			opts := rosterfile.FileOptions{Calendar: "all", MaxBytes: 1 << 20, MaxRows: in.MaxEntries}
			_, err = in.File(t.Context(), roster.Holidays, strings.NewReader(file), opts)
		}
		done <- err
	}()
	for tick := time.Tick(time.Millisecond); ; {
		select {
		case err := <-done:
			return err
		case <-tick:
			if grown := heap() - before; grown > heapCap {
				t.Fatalf("a file of %d bytes has taken %d MiB, want at most %d", len(file), grown>>20, heapCap>>20)
			}
		}
	}
}

const (
	sharedCell = `<c t="s"><v>0</v></c>`
	oneEvent   = "BEGIN:VEVENT\nUID:a\nSUMMARY:Day\nDTSTART:20261225\nEND:VEVENT\n"
	relation   = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	namespaces = ` xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="` + relation + `">`
	relations  = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="a" Type="` + relation
)

var bookParts = map[string]string{
	"_rels/.rels":                relations + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
	"xl/_rels/workbook.xml.rels": relations + `/worksheet" Target="worksheets/sheet1.xml"/></Relationships>`,
	"xl/workbook.xml":            `<workbook` + namespaces + `<sheets><sheet name="Days" sheetId="1" r:id="a"/></sheets></workbook>`,
	"xl/sharedStrings.xml":       `<sst` + namespaces + `<si><r><t>Day_x0020_off</t></r></si><si><t>date</t></si></sst>`,
	"xl/styles.xml": `<styleSheet` + namespaces + `<numFmts><numFmt numFmtId="164" formatCode="\A-000"/></numFmts>` +
		`<cellXfs><xf/><xf numFmtId="14"/><xf numFmtId="164"/></cellXfs></styleSheet>`,
	"xl/worksheets/sheet1.xml": `<worksheet` + namespaces + `<sheetData><row r="1"><c r="A1" t="s"><v>1</v></c><c t="inlineStr"><is><t>name</t></is></c></row>` +
		`<row><c s="1"><v>46381</v></c>` + sharedCell + `<c s="2"><v>7</v></c></row></sheetData></worksheet>`,
}

// book returns a workbook with one holiday, after change has seen each part.
func book(change func(string) string, emptyParts int) string {
	var b strings.Builder // writing to it cannot fail
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(bookParts)) {
		part, _ := w.Create(name)
		_, _ = io.WriteString(part, change(bookParts[name]))
	}
	for i := range emptyParts {
		_, _ = w.CreateRaw(&zip.FileHeader{Name: fmt.Sprint(i)})
	}
	_ = w.Close()
	return b.String()
}

func calendarOf(events string) string { return "BEGIN:VCALENDAR\n" + events + "END:VCALENDAR\n" }

func TestFilesThatExpandAreRefusedByALimit(t *testing.T) {
	times := strings.Repeat
	with := func(pairs ...string) string { return book(strings.NewReplacer(pairs...).Replace, 0) }
	event := func(lines string) string { return strings.Replace(oneEvent, "END:", lines+"\nEND:", 1) }
	if err := upload(t, with()); err != nil {
		t.Fatalf("the unchanged workbook: %v", err)
	}
	for _, c := range []struct{ name, file, limit string }{
		{"long text", with("off<", times("x", 4<<20)+"<", sharedCell, times(sharedCell, 100)), "1 MiB in one text"},
		{"long runs", with("<r>", times("<r><t>"+times("x", 1<<16)+"</t></r>", 20)+"<r>"), "1 MiB in one text"},
		{"shared text", with("off<", times("x", 32_000)+"<", sharedCell, times(sharedCell, 16_000)), "16 MiB of text"},
		{"distant cells", with("<row>", times(`<row><c r="XFD2"><v>1</v></c></row>`, 3000)+"<row>"), "16 MiB of text"},
		{"empty runs", with("<is>", "<is>"+times("<r/>", 1e6)), "100000 pieces of formatting"},
		{"styles", with("<xf/>", times("<xf/>", 1e6)), "65536 styles"},
		{"cells", with(sharedCell, times("<c/>", 20_000)), "16384 columns"},
		{"sheets", with("<sheets>", "<sheets>"+times("<sheet/>", 500_000)), "200 sheets"},
		{"depth", with("<xf/>", times("<a>", 1e6)), "100 levels"},
		{"attributes", with("<row>", "<row"+times(` a=""`, 1e5)+">"), "256 attributes"},
		{"parts", book(strings.Clone, 10_000), "10000 parts"},
		{"long override", calendarOf(times(oneEvent, 90) + event("RECURRENCE-ID:"+times("20270101,", 55_000))), "1024 bytes"},
		{"overrides", calendarOf(times(oneEvent, 900) + times(event("RECURRENCE-ID:20270101"), 900)), "100000 exceptions"},
		{"lines", calendarOf(times(event(times("x\n", 9000)), 57)), "500000 lines"},
		{"tiny values", "[" + times("0,", 2e6) + "0]", "10000 entries"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if err := upload(t, c.file); punch.CodeOf(err) != punch.TooLarge || !strings.Contains(err.Error(), c.limit) {
				t.Errorf("%v, want too_large with %q", err, c.limit)
			}
		})
	}
}

// leaving is a caller that leaves when it has been asked for so many times.
type leaving struct {
	context.Context
	patience int
}

func (l *leaving) Err() error {
	if l.patience--; l.patience < 0 {
		return context.Canceled
	}
	return nil
}

func TestAnImportEndsWheneverItsCallerLeaves(t *testing.T) {
	for name, file := range map[string]string{
		"workbook": book(strings.Clone, 0), "CSV": "date,name\n2026-12-25,Day", "iCalendar": calendarOf(oneEvent), "JSON": `[{},{}]`,
	} {
		for patience, left := 0, true; left; patience++ {
			_, in := mustImport(t)
			ctx := &leaving{t.Context(), patience}
			var err error
			if name == "JSON" {
				_, err = in.JSON(ctx, roster.Holidays, []byte(file))
			} else {
				_, err = in.File(ctx, roster.Holidays, strings.NewReader(file), rosterfile.FileOptions{Calendar: "all"})
			}
			if left = patience == 0 || ctx.patience < 0; left != errors.Is(err, context.Canceled) {
				t.Fatalf("%s, whose caller leaves at step %d: %v, want it cancelled: %t", name, patience, err, left)
			}
		}
	}
}

// fuzzExpansion repeats random pieces of a valid file up to half a megabyte each. Mutating bytes, as the readers' own fuzz
// tests do, never arrives at such files. The patterns cut pieces that tend to keep the file valid.
func fuzzExpansion(f *testing.F, build func(expand func(string) string) string, patterns ...string) {
	for seed := range uint64(25) {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, seed uint64) {
		random := rand.New(rand.NewPCG(seed, 0))
		file := build(func(text string) string {
			counts := make(map[[2]int]int)
			for range 3 {
				if found := regexp.MustCompile(patterns[random.IntN(len(patterns))]).FindAllStringIndex(text, -1); found != nil {
					piece := [2]int(found[random.IntN(len(found))])
					counts[piece] = (1 << 19 >> random.IntN(12)) / (piece[1] - piece[0])
				}
			}
			backward := func(a, b [2]int) int { return slices.Compare(b[:], a[:]) }
			original := text
			for _, piece := range slices.SortedFunc(maps.Keys(counts), backward) {
				text = text[:piece[0]] + strings.Repeat(original[piece[0]:piece[1]], counts[piece]) + text[piece[0]:]
			}
			return text
		})
		if err := upload(t, file); err != nil && (!punch.CodeOf(err).Final() || len(err.Error()) > 64<<10) {
			t.Errorf("seed %d: %.200v, want success or a short and final refusal", seed, err)
		}
	})
}

func FuzzWorkbookExpansion(f *testing.F) {
	fuzzExpansion(f, func(expand func(string) string) string { return book(expand, 0) },
		`<(xf|numFmt) [^>]*/>`, `<c [st].*?</c>`, sharedCell, `<row>.*?</row>`, `<si>.*?</si>`, `<r>.*?</r>`, `Day|_x0020_`, `000|463`, ` [st]="\w+"|<is>`)
}

func FuzzCSVExpansion(f *testing.F) {
	fuzzExpansion(f, func(expand func(string) string) string {
		return expand("Days \uFDFA\ndate;name;x\n25.12.2026;\"A \"\"b\"\"\nc\";=\"1\"\r\n\n01/02/27;\xe9;\n")
	}, `(?s).`, `.*\n`, `[^;\n]*;`, `"[^"]*"`)
}

func FuzzICalendarExpansion(f *testing.F) {
	fuzzExpansion(f, func(expand func(string) string) string {
		return calendarOf(expand(oneEvent + "BEGIN:VEVENT\nUID:a\nSUMMARY:A\n b\nDTSTART:20260501\nDURATION:P2D\nRRULE:FREQ=YEARLY;COUNT=9\n" +
			"RDATE:20270502,20270602\nEXDATE:20280501,20290501\nEND:VEVENT\n" +
			"BEGIN:VEVENT\nUID:a\nSUMMARY:B\nRECURRENCE-ID;VALUE=DATE:20270501,20300501\nDTSTART:20270503\nEND:VEVENT\n"))
	}, `(?s)BEGIN.*?END:VEVENT\n`, `.*\n`, `\d+,`, `Day|;\w+=\w+`, `.`)
}
