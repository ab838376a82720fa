package feed

import (
	"context"
	"strings"
	"testing"
)

func mustExport(t *testing.T, store ExportStore, what, format string) string {
	t.Helper()
	e := &Export{What: what, Format: format, store: store}
	e.atHome = func(_ context.Context, _ string, do func(string) error) error { return do("eu-west") }
	var out strings.Builder
	if err := e.Write(t.Context(), &out, func() error { return nil }); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestNotesStayTextInCSV(t *testing.T) {
	for note, want := range map[string]string{
		"a\rb":       "\"a\rb\"",
		"a\nb":       "\"a\nb\"",
		"a\r\nb":     "\"a\r\nb\"",
		`a,"b"`:      `"a,""b"""`,
		"a=1;b=-2":   "a=1;b=-2",
		"-60":        "-60",
		"=1+1":       "'=1+1",
		"late;=1+1;": "late;'=1+1;",
		"=1;;@x;+1":  "'=1;;'@x;'+1",
		"a\t-1+1":    "a\t'-1+1",
		"a\n=1+1;":   "\"a\n'=1+1;\"",
		`a;"=1+1`:    `"a;""'=1+1"`,
	} {
		got := mustExport(t, &pages{rows: []PunchRow{{Source: "gate", Note: note}}, left: 1}, "punches", "csv")
		if _, row, _ := strings.Cut(got, ",gate,"); !strings.HasPrefix(row, want+",false,") || !strings.Contains(row, "\r\n#end,") {
			t.Errorf("the note %q is exported as %.40q, want %q and CRLF after the row", note, row, want)
		}
	}
}
