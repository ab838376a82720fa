package terminal

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

func mustZone(tb testing.TB, name string) *time.Location {
	tb.Helper()
	loc, err := zone.Load(name)
	if err != nil {
		tb.Fatal(err)
	}
	return loc
}

func berlin(tb testing.TB) Config {
	return Config{Format: ATTLOG, Company: "acme", Source: "CJ9H194460043", Zone: mustZone(tb, "Europe/Berlin"), Repeated: RepeatedRefuse}
}

func readerOf(tb testing.TB, text string, cfg Config) (*Reader, error) {
	if cfg.Format == CSV {
		return Open(tb.Context(), fileOf(text), cfg, table.Options{})
	}
	return NewReader(strings.NewReader(text), cfg)
}

// mustRead returns the punches and the refusals of a file. Together they are the lines of the file.
func mustRead(tb testing.TB, text string, cfg Config) (punches []Punch, refused []*Refusal) {
	tb.Helper()
	r, err := readerOf(tb, text, cfg)
	if err != nil {
		tb.Fatal(err)
	}
	for {
		p, err := r.Next()
		var refusal *Refusal
		switch {
		case errors.Is(err, io.EOF):
			if len(punches)+len(refused) != r.Lines() {
				tb.Fatalf("%d punches and %d refusals are not the %d lines read", len(punches), len(refused), r.Lines())
			}
			return punches, refused
		case errors.As(err, &refusal):
			refused = append(refused, refusal)
		case err != nil:
			tb.Fatalf("%q: %v", text, err)
		default:
			punches = append(punches, p)
		}
	}
}

// TestTheDerivedIDIsTheOneOfTheContract holds the test vector that openapi.yaml gives to integrators.
func TestTheDerivedIDIsTheOneOfTheContract(t *testing.T) {
	contract, err := os.ReadFile("../../api/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	e := Event{Company: "acme", Source: "CJ9H194460043", User: "00012", Time: time.Date(2026, 11, 28, 8, 51, 0, 0, time.UTC), State: "0"}
	if want := "punchclock-event-1\nacme\nCJ9H194460043\n00012\n2026-11-28T08:51:00\n0\n0"; e.text() != want {
		t.Errorf("the digested text is %q, want %q", e.text(), want)
	}
	if !strings.Contains(string(contract), e.ID().String()) {
		t.Errorf("the id of %+v is %s, which openapi.yaml does not have", e, e.ID())
	}
	e.Counter = 1
	if !strings.Contains(string(contract), e.ID().String()) {
		t.Errorf("the id of the second equal line is %s, which openapi.yaml does not have", e.ID())
	}
	if _, err := punch.ParseID(e.ID().String()); err != nil {
		t.Error(err)
	}
}

func TestAttlogVariantsAreOnePunch(t *testing.T) {
	var first Punch
	for i, text := range []string{
		"00012\t2026-11-28 08:51:00\t0\t15\t3\t0\n",
		"00012\t2026-11-28 08:51:00\t0\t15\t3\r\n",
		"00012\t2026-11-28 08:51:00\t0\t15\t3\t0\t0\t255\r\r\n",
		"   00012\t2026-11-28 08:51:00\t0\t15\t3\t0\r",
		"00012 2026-11-28 08:51:00 0 15 3 0",
		"  00012   2026-11-28  08:51:00   0  15  3",
		"00012\t2026-11-28\t08:51:00\t0\t15\t3",
		"00012\t2026/11/28 08:51:00\t00\t15\t3",
		"00012\t2026-11-28 08:51\t0\t15\t3",
		"00012\t2026-11-28T08:51:00\t0\t15\t3\x00\x00\x00\n",
		"\ufeff00012\t2026-11-28 08:51:00\t0\t15\t3\n\x1a",
	} {
		got, refused := mustRead(t, text, berlin(t))
		if len(got) != 1 || len(refused) != 0 {
			t.Errorf("%q: punches %v, refused %v; want one punch", text, got, refused)
			continue
		}
		if i == 0 {
			first = got[0]
			at := time.Date(2026, 11, 28, 7, 51, 0, 0, time.UTC)
			if !first.At.Equal(at) || first.Kind != punch.In || first.Employee != "@@CJ9H194460043@00012" || first.Source != "CJ9H194460043" ||
				first.Note != "attlog state=0 verify=15 work=3" || first.Line != 1 {
				t.Errorf("%q: %+v", text, first)
			}
		}
		if got[0] != first {
			t.Errorf("%q: %+v, want %+v", text, got[0], first)
		}
	}
}

func TestOtherColumnsOfFirmware(t *testing.T) {
	cfg := berlin(t)
	cfg.Columns = []string{"user", "time", "skip", "state", "verify"}
	got, refused := mustRead(t, "7\t2026-11-28 17:00:00\t1\t1\t4\t0\n", cfg)
	if len(refused) != 0 || got[0].Kind != punch.Out || got[0].Note != "attlog state=1 verify=4 work=" {
		t.Errorf("punches %+v, refused %v; want an out by the fourth column", got, refused)
	}
	plain, _ := mustRead(t, "7\t2026-11-28 17:00:00\t1\t4\t0\n", berlin(t))
	if plain[0].ID != got[0].ID {
		t.Error("the columns of a file must not change the id of an event")
	}
}

func TestEmptyFieldsBetweenTabsKeepTheirPlace(t *testing.T) {
	got, refused := mustRead(t, "7\t2026-11-28 17:00:00\t1\t\t9\n7\t2026-11-28 17:00:01\t\t4\n", berlin(t))
	if len(got) != 1 || got[0].Note != "attlog state=1 verify= work=9" || len(refused) != 1 || refused[0].Line != 2 {
		t.Errorf("punches %+v, refused %v; want the first line, and the second one refused for its state", got, refused)
	}
}

func TestStates(t *testing.T) {
	for state, want := range map[string]punch.Kind{
		"0": punch.In, "1": punch.Out, "2": punch.BreakStart, "3": punch.BreakEnd, "4": punch.In, "5": punch.Out, "255": punch.Auto, "8": punch.Auto,
	} {
		got, _ := mustRead(t, "7\t2026-11-28 17:00:00\t"+state+"\t1\t0\n", berlin(t))
		if len(got) != 1 || got[0].Kind != want {
			t.Errorf("state %s: %+v, want %s", state, got, want)
		}
	}
}

// TestUserNumbersAreTexts holds that 00012, 12 and 0 are three people, and that 7 on two terminals is two people.
func TestUserNumbersAreTexts(t *testing.T) {
	text := "00012\t2026-11-28 08:51:00\t0\n12\t2026-11-28 08:51:00\t0\n0\t2026-11-28 08:51:00\t0\n"
	first, _ := mustRead(t, text, berlin(t))
	other := berlin(t)
	other.Source = "gate-2"
	second, _ := mustRead(t, text, other)
	ids, employees := map[punch.ID]bool{}, map[string]bool{}
	for _, p := range slices.Concat(first, second) {
		ids[p.ID], employees[p.Employee] = true, true
	}
	if len(ids) != 6 || len(employees) != 6 {
		t.Errorf("3 users at 2 terminals have %d ids and %d employees, want 6 and 6", len(ids), len(employees))
	}
}

func TestEqualLinesAreCounted(t *testing.T) {
	line := "7\t2026-11-28 08:51:00\t0\t1\n"
	twice, _ := mustRead(t, line+line, berlin(t))
	again, _ := mustRead(t, line+"8\t2026-11-28 08:51:00\t0\t1\n"+line, berlin(t))
	if twice[0].ID == twice[1].ID {
		t.Error("two equal lines have one id")
	}
	if twice[0].ID != again[0].ID || twice[1].ID != again[2].ID {
		t.Error("a line between two equal lines changed their ids")
	}
}

func TestOverlappingFilesShareIDs(t *testing.T) {
	var lines []string
	for i := range 30 {
		lines = append(lines, fmt.Sprintf("%d\t2026-11-28 08:%02d:00\t0\t1", i%4, i))
	}
	early, _ := mustRead(t, strings.Join(lines[:20], "\n"), berlin(t))
	late, _ := mustRead(t, strings.Join(lines[10:], "\n"), berlin(t))
	known := map[punch.ID]bool{}
	for _, p := range slices.Concat(early, late) {
		known[p.ID] = true
	}
	if len(known) != len(lines) {
		t.Errorf("two files that overlap have %d ids, want %d", len(known), len(lines))
	}
}

func TestRepeatedHour(t *testing.T) {
	line := "7\t2026-10-25 02:30:00\t1\t1\n"
	for repeated, want := range map[Repeated]string{RepeatedFirst: "2026-10-25T00:30:00Z", RepeatedSecond: "2026-10-25T01:30:00Z"} {
		cfg := berlin(t)
		cfg.Repeated = repeated
		got, _ := mustRead(t, line, cfg)
		if len(got) != 1 || got[0].At.Format(time.RFC3339) != want {
			t.Errorf("%s: %+v, want %s", repeated, got, want)
		}
	}
	_, refused := mustRead(t, line, berlin(t))
	if len(refused) != 1 || !errors.Is(refused[0], ErrRepeated) ||
		!strings.Contains(refused[0].Error(), "2026-10-25T02:30:00+02:00 or 2026-10-25T02:30:00+01:00") {
		t.Errorf("refused %v, want a refusal that names both instants", refused)
	}
}

func TestSkippedHourAndOtherZones(t *testing.T) {
	for _, c := range []struct{ zone, local, want string }{
		{"Europe/Berlin", "2026-03-29 02:30:00", "2026-03-29T01:30:00Z"},       // 03:30 on a clock that was set
		{"Europe/Berlin", "2026-03-29 03:30:00", "2026-03-29T01:30:00Z"},       // the same instant, another line
		{"Australia/Lord_Howe", "2026-10-04 02:15:00", "2026-10-03T15:45:00Z"}, // half an hour is skipped
		{"Pacific/Kiritimati", "2026-11-28 00:00:00", "2026-11-27T10:00:00Z"},
		{"Pacific/Pago_Pago", "2026-11-28 23:59:59", "2026-11-29T10:59:59Z"},
		{"America/Mexico_City", "2023-07-01 08:00:00", "2023-07-01T14:00:00Z"}, // no summer time since 2022
		{"Asia/Kolkata", "1970-01-01 00:05:00", "1969-12-31T18:35:00Z"},        // a terminal that lost its clock
		{"Europe/Berlin", "2063-04-05 08:00:00", "2063-04-05T06:00:00Z"},
	} {
		cfg := berlin(t)
		cfg.Zone = mustZone(t, c.zone)
		got, refused := mustRead(t, "7\t"+c.local+"\t0\t1\n", cfg)
		if len(got) != 1 || got[0].At.UTC().Format(time.RFC3339) != c.want {
			t.Errorf("%s in %s: %+v, %v; want %s", c.local, c.zone, got, refused, c.want)
		}
	}
}

// TestAnotherZoneMeetsTheSameIDs holds that a second import under another zone is refused by the node, not doubled.
func TestAnotherZoneMeetsTheSameIDs(t *testing.T) {
	line := "7\t2026-11-28 08:51:00\t0\t1\n"
	a, _ := mustRead(t, line, berlin(t))
	cfg := berlin(t)
	cfg.Zone = mustZone(t, "Asia/Kolkata")
	b, _ := mustRead(t, line, cfg)
	if a[0].ID != b[0].ID || a[0].At.Equal(b[0].At) {
		t.Errorf("%+v and %+v, want one id and two instants", a[0], b[0])
	}
}

func TestBadLinesAreRefusedByNumber(t *testing.T) {
	text := strings.Join([]string{
		"7\t2026-11-28 08:51:00\t0\t1", "", "x y", "7\t28.11.2026 08:51\t0\t1", "7\t2026-02-30 08:51:00\t0\t1",
		"7\t2026-11-28 08:51:00\tin\t1", "ä\t2026-11-28 08:51:00\t0\t1", "7\t1969-12-31 08:51:00\t0\t1",
		strings.Repeat("7", 60) + "\t2026-11-28 08:51:00\t0", strings.Repeat("x", table.MaxRowBytes+1), "7\t2026-11-28 08:51:01\t0\xff\t1", "8\t2026-11-28 08:51:00\t0",
	}, "\n")
	got, refused := mustRead(t, text, berlin(t))
	var lines []int
	for _, r := range refused {
		lines = append(lines, r.Line)
	}
	if len(got) != 2 || got[1].Line != 12 || !slices.Equal(lines, []int{3, 4, 5, 6, 7, 8, 9, 10, 11}) {
		t.Errorf("punches %+v, refused lines %v (%v)", got, lines, refused)
	}
}

func TestCSV(t *testing.T) {
	cfg := berlin(t)
	cfg.Format = CSV
	id := "019ca868-db4d-7c3e-8a54-2f1de07b9a11"
	text := "Time;Kind;Employee;Note;ID\r\n2026-10-25T02:30:00+02:00;in;anna;\"a; \"\"b\"\"\";\r\n2026-10-25T02:30:00+01:00;OUT;anna;;\r\n" +
		"2026-10-25 02:30:00;out;anna;;\r\n2026-03-01 09:00:00;in;anna;;" + id + "\r\n2026-11-01 08:00;lunch;anna;;\r\n\r\n2026-11-01 08:00;in;@@x@7;;\r\n"
	got, refused := mustRead(t, text, cfg)
	if len(got) != 3 || got[0].Note != `a; "b"` || got[2].ID.String() != id || got[0].ID == got[1].ID || got[1].At.Sub(got[0].At) != time.Hour {
		t.Errorf("punches %+v", got)
	}
	if len(refused) != 3 || refused[0].Line != 4 || refused[1].Line != 6 || refused[2].Line != 8 {
		t.Errorf("refused %v, want lines 4, 6 and 8", refused)
	}
	users, _ := mustRead(t, "user,time,kind\n7,2026-11-28 08:51:00,in\n", cfg)
	if users[0].Employee != "@@CJ9H194460043@7" {
		t.Errorf("%+v, want the user of the terminal", users[0])
	}
	for _, header := range []string{"time,kind\n", "user,employee,time,kind\n", "Employee,Employee ID,time,kind\n", "user,user,time,kind\n"} {
		if _, err := readerOf(t, header+"x", cfg); err == nil || !strings.HasPrefix(err.Error(), "line 1: ") {
			t.Errorf("header %q: %v, want an error of line 1", header, err)
		}
	}
}

func TestUTF16(t *testing.T) {
	text := []byte{0xff, 0xfe}
	for _, u := range utf16.Encode([]rune("7\t2026-11-28 08:51:00\t0\t1\r\n")) {
		text = append(text, byte(u), byte(u>>8))
	}
	got, refused := mustRead(t, string(text), berlin(t))
	if len(got) != 1 || len(refused) != 0 {
		t.Errorf("punches %+v, refused %v", got, refused)
	}
}

func TestEmployeesOfTerminals(t *testing.T) {
	id, err := EmployeeOf("CJ9H194460043", "00012")
	if err != nil || !punch.ValidEmployee(id) || !Reserved(id) {
		t.Fatalf("%q, %v", id, err)
	}
	if source, user, ok := UserOf(id); !ok || source != "CJ9H194460043" || user != "00012" {
		t.Errorf("%s was read as %s, %s, %t", id, source, user, ok)
	}
	for _, other := range []string{"anna", "@anna", "anna@example.com", "@anna@example.com", "@@", "@@a", "@@a@", "@@@7", "@@a@b@c"} {
		if _, _, ok := UserOf(other); ok {
			t.Errorf("%s was read as the user of a terminal", other)
		}
	}
}

func TestConfigNamesTheField(t *testing.T) {
	for want, change := range map[string]func(*Config){
		"format": func(c *Config) { c.Format = "xls" }, "company": func(c *Config) { c.Company = "" }, "source": func(c *Config) { c.Source = "a b" },
		"zone": func(c *Config) { c.Zone = nil }, "repeated": func(c *Config) { c.Repeated = "" },
		"columns": func(c *Config) { c.Columns = []string{"user", "time"} },
	} {
		cfg := berlin(t)
		change(&cfg)
		if _, err := NewReader(strings.NewReader(""), cfg); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%v, want an error that names %s", err, want)
		}
	}
}

func fuzz(f *testing.F, format Format) {
	zone := mustZone(f, "Europe/Berlin")
	f.Fuzz(func(t *testing.T, text string) {
		cfg := Config{Format: format, Company: "acme", Source: "gate", Zone: zone, Repeated: RepeatedRefuse}
		r, err := readerOf(t, text, cfg)
		if err != nil && format == CSV {
			return // no header
		}
		if err != nil {
			t.Fatal(err)
		}
		known, lines, last := map[punch.Key]int{}, 0, 0
		for {
			p, err := r.Next()
			var refusal *Refusal
			if err != nil && !errors.As(err, &refusal) {
				break // the end
			}
			lines++
			if refusal != nil {
				p.Line = refusal.Line
			}
			if p.Line <= last {
				t.Fatalf("line %d follows line %d", p.Line, last)
			}
			last = p.Line
			if refusal != nil {
				continue
			}
			full := punch.Request{Company: "acme", Employee: p.Employee, ID: p.ID, Kind: p.Kind, At: p.At, Source: p.Source, Note: p.Note}
			if err := full.Validate(); err != nil {
				t.Fatalf("line %d of %q is sent and would be refused: %v", p.Line, text, err)
			}
			if before, twice := known[full.Key()]; twice && format == ATTLOG {
				t.Fatalf("lines %d and %d of %q have one id", before, p.Line, text)
			}
			known[full.Key()] = p.Line
		}
		if lines != r.Lines() {
			t.Fatalf("%d outcomes for %d lines of %q", lines, r.Lines(), text)
		}
	})
}

func FuzzAttlog(f *testing.F) {
	f.Add("00012\t2026-11-28 08:51:00\t0\t15\t3\t0\r\n00012\t2026-11-28 08:51:00\t0\t15\t3\t0\r\n")
	f.Add("7 2026-10-25 02:30:00 255 1\r\r\n\x00\x00")
	fuzz(f, ATTLOG)
}

func FuzzCSV(f *testing.F) {
	f.Add("employee,time,kind,note,id\nanna,2026-11-28T08:51:00+01:00,in,\"a,b\",\n")
	f.Add("user;time;kind\n7;2026-11-28 08:51;auto\n")
	fuzz(f, CSV)
}

// TestALineWithoutAStateIsReadOnRequest reads what a terminal without keys sends. In a file it is refused.
func TestALineWithoutAStateIsReadOnRequest(t *testing.T) {
	const text = "7\t2026-11-28 17:00:00\n7\t2026-11-28 18:00:00\t\t1\n"
	if got, refused := mustRead(t, text, berlin(t)); len(got) != 0 || len(refused) != 2 {
		t.Errorf("punches %+v, refused %v; want both lines refused", got, refused)
	}
	cfg := berlin(t)
	cfg.NoState = "255"
	got, refused := mustRead(t, text, cfg)
	same, _ := mustRead(t, "7\t2026-11-28 17:00:00\t255\n", berlin(t))
	if len(refused) != 0 || len(got) != 2 || got[0].Kind != punch.Auto || got[0].ID != same[0].ID {
		t.Errorf("punches %+v, refused %v; want the punches of state 255", got, refused)
	}
}
