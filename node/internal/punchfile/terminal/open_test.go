package terminal

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/punchclock/punchclock/node/internal/table"
)

// openAll returns a file's punches, and an outline of each line or the file's error.
func openAll(t *testing.T, text, columns string, mapped map[string]string) (punches []Punch, outline string) {
	t.Helper()
	cfg := Config{Company: "acme", Source: "T", Zone: time.UTC, Repeated: RepeatedRefuse, Columns: strings.Fields(columns)}
	r, err := Open(t.Context(), fileOf(text), cfg, table.Options{Map: mapped})
	if err != nil {
		return nil, err.Error()
	}
	var lines []string
	for {
		p, err := r.Next()
		if _, refused := errors.AsType[*Refusal](err); refused {
			lines = append(lines, err.Error())
			continue
		} else if err != nil {
			break
		}
		punches, lines = append(punches, p), append(lines, fmt.Sprint(p.Employee, " ", p.Kind, " ", p.At.Format("Jan 2 15:04")))
	}
	if r.table != nil && r.table.Has("out") { // a row has several punches
		return punches, strings.Join(lines, "; ")
	}
	if len(lines) != r.Lines() || (r.Report() != nil && len(lines) != r.Report().Rows) {
		t.Fatalf("%q: %d outcomes for %d lines; report %v", text, len(lines), r.Lines(), r.Report())
	}
	return punches, strings.Join(lines, "; ")
}

const (
	agl      = "No\tTMNo\tEnNo\tName\tGMNo\tMode\tDateTime\n1\t1\t7\tAnna\t1\t1\t2026/03/04 08:00:00\n"
	aglWords = "No\tEnNo\tMode\tIn/Out\tDateTime\n1\t007\tFP\tDutyOff\t2026-03-04 08:00:00\n"
	glg      = "No\tMchn\tEnNo\t\tName\t\tMode\tIOMd\tDateTime\t\r\n01\t1\t007\t  \t002\t001\t2026/03/04  08:00:00\r\n"
)

var exports = map[string]string{
	agl: "@@T@7 auto Mar 4 08:00", aglWords: "@@T@007 out Mar 4 08:00", glg: "@@T@007 out Mar 4 08:00",

	"Transactions\nID,Employee ID,Date,Time,Punch State\n1,7,2026-03-04,00:00,CHECK IN": "7 in Mar 4 00:00",
	"Person ID,Time,Attendance Status\n'007,11/30/2026 4:00 PM,None":                    "@@T@007 auto Nov 30 16:00",
	"AC-No.,Time,State\n7,01/12/2026 12:00,Out\n7,30/11/2026 16:00,C/Out":               "@@T@7 break_start Dec 1 12:00; @@T@7 out Nov 30 16:00",
	"Personalnummer;Datum;Uhrzeit;Buchung\n7;30.11.2026;8:00;pausenende":                "7 break_end Nov 30 08:00",
	"N\xfamero de empleado;Fecha y hora;Tipo\n7;30/11/2026 08:00;SALIDA":                "7 out Nov 30 08:00",
	"employee,date,time\nanna,2026-03-03,2026-03-04 02:00":                              "anna auto Mar 4 02:00",
	"employee\ttime\tkind\nanna\t2026-03-04 08:00\tin":                                  "anna in Mar 4 08:00",
	"7\t2026-03-04 08:00:00":                       "@@T@7 auto Mar 4 08:00",
	"user\ttime\tstate\n7\t2026-03-04 08:00:00\t0": "@@T@7 in Mar 4 08:00",
}

func TestExportsNeedNoOptions(t *testing.T) {
	for text, want := range exports {
		if _, got := openAll(t, text, "", nil); got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
}

func TestAmbiguousExportsAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		"Employee ID,time\n7.0,2026-03-04 08:00":             "decimals",
		"user,date,time\n7,2026-03-04,":                      "line 2: time:",
		"user,time\n1.2E+11,2026-03-04 08:00":                "exponent",
		"employee,time,In/Out\n7,2026-03-04 08:00,1":         "--map 'kind=#3'",
		"employee,time,kind\n7,2026-03-04 08:00,Pause":       `line 2: kind: "Pause"`,
		"Employee ID\tUser ID\tTime\n7\t8\t2026-03-04 08:00": "who punched",
		"No\tDateTime\tEnNo\n1\t2026-03-04 08:00\t0":         "--format=csv",
	} {
		if punches, got := openAll(t, text, "", nil); len(punches) > 0 || !strings.Contains(got, want) {
			t.Errorf("%q: %s, want a refusal with %s", text, got, want)
		}
	}
}

func TestMapSettlesColumns(t *testing.T) {
	_, got := openAll(t, "Employee ID,Chip,When,Key\n7,8,2026-03-04 08:00,1", "", map[string]string{"user": "Chip", "time": "When", "kind": "#4"})
	if want := "@@T@8 out Mar 4 08:00"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestHeaderAndColumnsGiveTheSamePunches(t *testing.T) {
	for text, columns := range map[string]string{
		agl: "skip skip user skip skip verify time", aglWords: "skip user verify state time", glg: "skip skip user skip verify state time",
	} {
		byHeader, want := openAll(t, text, "", nil)
		if byColumns, got := openAll(t, text, columns, nil); got != want || !slices.Equal(byHeader, byColumns) {
			t.Errorf("%q: %s %+v by columns, want %+v", text, got, byColumns, byHeader)
		}
	}
}

// The table reader normalises cells, which must not change the ids that earlier releases derived from their text.
func TestReleasedCSVKeepsItsIDs(t *testing.T) {
	for _, at := range []string{
		"2026-03-04 00:00", "2026/03/04  8:00:01", "2026/03-04T08:00", "2026-03-04 08:00:00.1234567", "2026-03-04 08:00:00,5", "2026-03-04T08:00:00.25+05:30",
	} {
		line := `012E45;"` + at + "\";OUT;#N/A\n"
		punches, got := openAll(t, "employee;time;kind;note\n"+line+line, "", nil)
		e := Event{Company: "acme", Source: "T", User: "012E45", State: "out", Counter: 1}
		if err := e.SetTime(at); err != nil || len(punches) != 2 || punches[1].ID != e.ID() || punches[1].Note != "#N/A" {
			t.Errorf("%s: %s %+v, %v; want the id %s", at, got, punches, err, e.ID())
		}
	}
}

func TestWorkbook(t *testing.T) {
	book := excelize.NewFile()
	err := errors.Join(book.SetSheetRow("Sheet1", "A2", &[]any{"Employee ID", "Date", "Time", "Punch State"}),
		book.SetSheetRow("Sheet1", "A3", &[]any{7, time.Date(2026, 3, 4, 0, 0, 0, 0, time.UTC), 485 * time.Minute, "Check In"}))
	file, written := book.WriteToBuffer()
	if err := errors.Join(err, written, book.Close()); err != nil {
		t.Fatal(err)
	}
	want, _ := openAll(t, "employee,time,kind\n7,2026-03-04 08:05,in", "", nil)
	if punches, got := openAll(t, file.String(), "", nil); len(punches) != 1 || punches[0].ID != want[0].ID {
		t.Errorf("%s %+v, want the id of %+v", got, punches, want)
	}
}

func FuzzOpen(f *testing.F) {
	for text := range exports {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		punches, got := openAll(t, text, "", nil)
		if !slices.IsSortedFunc(punches, func(a, b Punch) int { return a.Line - b.Line }) || strings.ContainsRune(got, '\x1b') {
			t.Fatalf("%q: %q, want lines in order and no escape character", text, got)
		}
	})
}

func fileOf(text string) *io.SectionReader {
	return io.NewSectionReader(strings.NewReader(text), 0, int64(len(text)))
}
