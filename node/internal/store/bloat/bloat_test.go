package bloat

import (
	"strings"
	"testing"
)

func TestJudge(t *testing.T) {
	const healthy = "no table is bloated"
	dead := func(name string, n int64) Table { return Table{Name: name, Live: 1_000_000, Dead: n} }
	for name, c := range map[string]struct {
		tables      []Table
		note, wrong string
	}{
		"a small table between two vacuums": {[]Table{{Name: "timesheets", Live: 50, Dead: 90_000}}, healthy, ""},
		"a large table within the default":  {[]Table{dead("days", 300_000)}, healthy, ""},
		"a large table beyond it":           {[]Table{dead("days", 300_001)}, healthy, "days has 300001 dead rows and 1000000 live ones\nend what"},
		"the worst tables come first": {
			[]Table{dead("a", 400_000), dead("b", 700_000), dead("c", 500_000), dead("d", 600_000)},
			healthy, "ones; c has 500000 dead rows and 1000000 live ones; and 1 more\n",
		},
		"a full table":             {[]Table{{Name: "days", Bytes: 4 << 30, Rows: 12 << 20, Width: 248}}, healthy, ""},
		"a sparse table":           {[]Table{{Name: "days", Bytes: 4 << 30, Rows: 4 << 20, Width: 248}}, "about 3072 of the 4096 MiB of days are unused", ""},
		"a small sparse table":     {[]Table{{Name: "pending", Bytes: 200 << 20, Rows: 1, Width: 80}}, healthy, ""},
		"a table without a sample": {[]Table{{Name: "days", Bytes: 4 << 30, Rows: 4 << 20}}, healthy, ""},
	} {
		note, wrong := Statistics{Autovacuum: true, Tables: c.tables}.Judge()
		if !strings.Contains(note, c.note) || !strings.Contains(wrong, c.wrong) || (wrong == "") != (c.wrong == "") {
			t.Errorf("%s: got %q and %q, want %q and %q", name, note, wrong, c.note, c.wrong)
		}
	}
	if _, wrong := (Statistics{}).Judge(); !strings.Contains(wrong, "set autovacuum") {
		t.Errorf("without autovacuum: got %q, want the advice to switch it on", wrong)
	}
}
