package rosterfile_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// memory is a Store that keeps entries by their key and does not compare them. The tests of node/internal/store do.
type memory struct {
	employees   map[string]roster.Employee
	badges      []roster.Badge
	assignments []roster.Assignment
	holidays    []roster.Holiday
	absences    []roster.Absence
	calls       int
	fail        error
}

func (m *memory) Apply(_ context.Context, r *change.Request, c change.Change) (*change.Plan, error) {
	if r.DryRun {
		m = &memory{employees: maps.Clone(m.employees)}
	}
	refused := make(map[int]error)
	switch list := c.(type) {
	case change.ImportAnswers:
		return new(change.Plan), nil
	case change.Employees:
		for i, e := range list {
			if _, known := m.employees[e.ID]; !known && e.Name == "" {
				refused[i] = punch.InvalidField("name", "a new person needs one")
				continue
			}
			m.employees[e.ID] = e
		}
	case change.Badges:
		m.badges = append(m.badges, list...)
	case change.Assignments:
		m.assignments = append(m.assignments, list...)
	case change.Holidays:
		m.holidays = append(m.holidays, list...)
	case change.Absences:
		m.absences = append(m.absences, list...)
	case change.SettingsFile:
		c = list.Settings
	case change.SchedulesFile:
		c = list.Schedules
	}
	m.calls++
	if m.fail != nil {
		return nil, m.fail
	}
	outcomes := slices.Repeat([]roster.Outcome{{State: roster.Created}}, reflect.ValueOf(c).Len())
	for i, err := range refused {
		outcomes[i] = roster.Outcome{Err: err}
	}
	return &change.Plan{Outcomes: outcomes}, nil
}

// RosterNames knows every name, so that no entry is in doubt.
func (*memory) RosterNames(_ context.Context, _ string, _ roster.Kind, among ...string) ([]string, error) {
	return slices.Clone(among), nil
}

func (*memory) Everyone(context.Context, string) (*names.Index, error) { return new(names.Index), nil }

func (*memory) LeaveKinds(context.Context, string) ([]string, error) {
	return []string{"leave", "sick", "parental", "事假"}, nil
}

func (*memory) UsedKinds(context.Context, string) ([]string, error) { return nil, nil }

func (*memory) ImportAnswers(context.Context, string) ([]table.Answer, error) { return nil, nil }

func (*memory) WithLastDay(context.Context, string) ([]string, error) { return nil, nil }

func (*memory) LeaveDays(context.Context, string, []ledger.Stretch) ([]ledger.Count, error) {
	return nil, nil
}

func (*memory) TakenIDs(context.Context, string, []string) (badges, erased []string, err error) {
	return nil, nil, nil
}

func (*memory) HeldRows(context.Context, string) ([]held.Row, error) { return nil, nil }

func (*memory) SaveHeldRows(context.Context, access.Actor, string, []held.Row, []held.Row) error {
	return nil
}

func (m *memory) Settings(context.Context, string) ([]attendance.Settings, error) {
	later := attendance.DefaultSettings("Asia/Tokyo")
	later.EffectiveFrom, _ = attendance.ParseDate("2026-07-01")
	return []attendance.Settings{attendance.DefaultSettings("Europe/Berlin"), later}, nil
}

func (m *memory) PINHashes(_ context.Context, _ string, ids []string) (map[string]string, error) {
	hashes := make(map[string]string)
	for _, id := range ids {
		if e, ok := m.employees[id]; ok {
			hashes[id] = e.PINHash.Value
		}
	}
	return hashes, nil
}

func mustImport(t *testing.T) (*memory, rosterfile.Import) {
	t.Helper()
	m := &memory{employees: make(map[string]roster.Employee)}
	in, err := rosterfile.Begin(t.Context(), m, change.Request{Company: "acme"}, time.Date(2026, 6, 15, 23, 0, 0, 0, time.UTC))
	if err != nil || in.Zone.String() != "Europe/Berlin" || in.Change.Today.String() != "2026-06-16" {
		t.Fatalf("%+v, %v: it is the next day in Berlin", in, err)
	}
	return m, in
}

func wantRefused(t *testing.T, r rosterfile.Result, err error, want ...string) {
	t.Helper()
	if err != nil || len(r.Refused) != len(want) || r.Created+r.Changed+r.Unchanged+len(r.Refused) != r.Read {
		t.Fatalf("%s, %v, %v; want %d refused lines", &r, r.Refused, err, len(want))
	}
	for i, w := range want {
		if !strings.Contains(r.Refused[i].Error(), w) {
			t.Errorf("refused: %v, want %q", r.Refused[i], w)
		}
	}
}

func TestEveryLineOfEmployeesIsAccountedFor(t *testing.T) {
	m, in := mustImport(t)
	r, err := in.File(t.Context(), roster.Employees, strings.NewReader("\uFEFFsep=;\r\nemployee;name;zone;active_from;active_to;pin;\r\n"+
		"anna;Anna Berg;;2026-03-01;2026-05-31;0042;\r\n"+
		"ben;Ben;Asia/Tokyo;2026-03-01;;;\r\n"+
		";;;;;;\r\n"+
		"@@T1@7;Terminal;;;;;\r\n"+
		"cleo;;;;;;\r\n"+
		"dora;\"Dora;;;;;\r\n"+
		"emil;Emil;Mars/Base;;;;\r\n"+
		"finn;Finn;;2026-05-02;2026-05-01;;\r\n"+
		"gina;Gina;;soon;;;\r\n"+
		"hans;Hans;;;;12;\r\n"+
		"anna;Anna;;;;;\r\n"+
		"ida;Ida;;2026-03-01T12:00:00+01:00;;;"), rosterfile.FileOptions{})
	wantRefused(t, r, err, "line 6: invalid: employee: must not begin with @@", "line 7: invalid: name", "line 8: the quote is not closed",
		"line 9: invalid: zone", "line 10: invalid: active_to", "line 11: invalid: active_from", "line 12: invalid: pin", "line 13: the same entry is in line 3")
	if r.Created != 3 || r.Read != 11 || m.calls != 1 {
		t.Errorf("%s in %d calls", &r, m.calls)
	}
	for id, want := range map[string][2]string{
		"anna": {"2026-02-28T23:00:00Z", "2026-05-31T22:00:00Z"}, // the last day is a whole day, in summer time
		"ben":  {"2026-02-28T15:00:00Z", "0001-01-01T00:00:00Z"},
		"ida":  {"2026-03-01T11:00:00Z", "0001-01-01T00:00:00Z"},
	} {
		e := m.employees[id]
		got := [2]string{e.ActiveFrom.Value.Format(time.RFC3339), e.ActiveTo.Value.Format(time.RFC3339)}
		if got != want || e.Team.Set || !e.Zone.Set {
			t.Errorf("%s: %v, %+v; want %v", id, got, e, want)
		}
	}
	hash := m.employees["anna"].PINHash
	if !hash.Set || !roster.CheckPIN(hash.Value, "0042") || roster.CheckPIN(hash.Value, "42") || m.employees["ben"].PINHash.Set {
		t.Errorf("PINs: %+v, %+v", hash, m.employees["ben"].PINHash)
	}
	if _, err := in.File(t.Context(), roster.Employees, strings.NewReader("employee,name,pin\nanna,Anna Berg,0042\n"), rosterfile.FileOptions{}); err != nil || m.employees["anna"].PINHash != hash {
		t.Errorf("the same PIN has another hash: %+v, %v", m.employees["anna"].PINHash, err)
	}
}

func TestOtherFiles(t *testing.T) {
	m, in := mustImport(t)
	r, err := in.File(t.Context(), roster.Badges, strings.NewReader("badge,employee,from,to,remove\n@@T1@7,anna,,2026-05-31,\n@@T1@7,ben,2026-06-01,,no\n"+
		"04:A1,ben,,,\nx,@@T1@7,,,\ny,ben,,,perhaps\n"), rosterfile.FileOptions{})
	wantRefused(t, r, err, "line 4: invalid: badge", "line 5: invalid: employee", "line 6: invalid: remove")
	if len(m.badges) != 2 || !m.badges[0].To.Equal(m.badges[1].From) || !m.badges[0].From.Equal(attendance.MinDate.Time()) {
		t.Errorf("%+v: the second must begin when the first ends", m.badges)
	}
	r, err = in.File(t.Context(), roster.Assignments, strings.NewReader("employee,schedule,from,roster\nanna,office,2026-06-01,\nanna,shop,2026-06-01,planner\n"+
		"anna,shop,2026-06-01,\nben,,2026-07-01,\nben,office,32.7.2026,\n"), rosterfile.FileOptions{})
	wantRefused(t, r, err, "line 4: the same entry is in line 2", "line 6: from")
	if len(m.assignments) != 3 || m.assignments[2].Schedule != "" {
		t.Errorf("%+v", m.assignments)
	}
	r, err = in.File(t.Context(), roster.Holidays, strings.NewReader("date|calendar|name|part\n2026-12-24|de|Heiligabend|second_half\n2026-12-25|de|Weihnachten|\n"+
		"2026-12-26|de||\n2026-12-26|de|x|third\n"), rosterfile.FileOptions{})
	wantRefused(t, r, err, "line 4: invalid: name", "line 5: invalid: part")
	if m.holidays[0].Part != attendance.SecondHalf || m.holidays[1].Part != attendance.Full {
		t.Errorf("%+v", m.holidays)
	}
	r, err = in.File(t.Context(), roster.Absences, strings.NewReader("employee,date,kind,id\nanna,2026-06-01,sick,1\nanna,2026-06-01,sick,1\nanna,2026-06-01,leave,2\n"), rosterfile.FileOptions{})
	wantRefused(t, r, err, "line 3: the same entry is in line 2")
}

// TestEntriesInJSON holds that the members of an entry are the columns of a table.
func TestEntriesInJSON(t *testing.T) {
	m, in := mustImport(t)
	r, err := in.JSON(t.Context(), roster.Employees, []byte(`[{"employee":"anna","name":" Anna ","pin":"0042","team":""},{"employee":"ben","name":"Ben"},
		{"employee":"cleo","name":"Cleo","wage":"1"},{"employee":"dora"},{"employee":"emil","name":7},null,{"employee":"finn","name":"F\u0000"},
		{"employee":"anna","name":"A"}]`))
	wantRefused(t, r, err, "entry 3: invalid: wage: is not a member", "entry 4: invalid: name", "entry 5: invalid: an entry must be",
		"entry 6: invalid: an entry must be", "entry 7: invalid: name", "entry 8: the same entry is in entry 1")
	anna, ben := m.employees["anna"], m.employees["ben"]
	if anna.Name != "Anna" || !anna.Team.Set || !roster.CheckPIN(anna.PINHash.Value, "0042") || ben.Team.Set || ben.PINHash.Set {
		t.Errorf("%+v, %+v", anna, ben)
	}
	r, err = in.JSON(t.Context(), roster.Schedules, []byte(`{"schedule":"office","cycle":7}`))
	wantRefused(t, r, err, "entry 1: invalid: cycle")
	if r, err = in.JSON(t.Context(), roster.Settings, []byte(`{"zone":"Europe/Berlin"}`)); err != nil || r.Created != 1 {
		t.Errorf("%s, %v", &r, err)
	}
	for text, code := range map[string]punch.Code{`[{"employee":`: punch.Invalid, `[{"a":"","a":""}]`: punch.Invalid} {
		if _, err := in.JSON(t.Context(), roster.Badges, []byte(text)); punch.CodeOf(err) != code {
			t.Errorf("%s: %v, want %s", text, err, code)
		}
	}
	if _, err := in.File(t.Context(), roster.Settings, strings.NewReader("zone\nUTC"), rosterfile.FileOptions{}); punch.CodeOf(err) != punch.UnsupportedMedia {
		t.Errorf("settings as a table: %v", err)
	}
}

// TestABoundedImportIsWholeOrNothing holds the bounds of the API.
func TestABoundedImportIsWholeOrNothing(t *testing.T) {
	m, in := mustImport(t)
	in.MaxEntries, in.MaxPINs = 2, 1
	for text, code := range map[string]punch.Code{
		"employee,name,pin\na,A,1234\nb,B,\n": "", "employee,name\na,A\nb,B\nc,C\n": punch.TooLarge, "employee,name,pin\na,A,1234\nb,B,1234\n": punch.TooLarge,
	} {
		m.calls = 0
		if r, err := in.File(t.Context(), roster.Employees, strings.NewReader(text), rosterfile.FileOptions{}); punch.CodeOf(err) != code || (m.calls == 0) != (err != nil) {
			t.Errorf("%q: %s, %v after %d calls, want %q", text, &r, err, m.calls, code)
		}
	}
}

// TestAFailureNamesItsLines sends more lines than a transaction takes.
func TestAFailureNamesItsLines(t *testing.T) {
	m, in := mustImport(t)
	var file strings.Builder
	file.WriteString("employee,name\n")
	for i := range 1005 {
		fmt.Fprintf(&file, "e%d,E\n", i)
	}
	var told int64
	in.Progress = func(n int64) { told = n }
	if r, err := in.File(t.Context(), roster.Employees, strings.NewReader(file.String()), rosterfile.FileOptions{}); err != nil || r.Created != 1005 || m.calls != 3 || told != int64(file.Len()) {
		t.Fatalf("%s, %v, in %d calls, told %d bytes", &r, err, m.calls, told)
	}
	m.fail = errors.New("away")
	if _, err := in.File(t.Context(), roster.Employees, strings.NewReader(file.String()), rosterfile.FileOptions{}); !errors.Is(err, m.fail) || !strings.Contains(err.Error(), "line 2 to line 501") {
		t.Errorf("a database that is away: %v", err)
	}
	if _, err := in.File(t.Context(), roster.Employees, strings.NewReader("employee\n"), rosterfile.FileOptions{}); err == nil || !strings.Contains(err.Error(), "the column name is missing") {
		t.Errorf("a file without a column: %v", err)
	}
}

func TestPINs(t *testing.T) {
	for _, pin := range []string{"", "123", "12a4", "1234567890123", "١٢٣٤"} {
		if _, err := roster.HashPIN(pin); punch.CodeOf(err) != punch.Invalid {
			t.Errorf("PIN %q: %v", pin, err)
		}
	}
	hash, err := roster.HashPIN("123456")
	other, err2 := roster.HashPIN("123456")
	if err != nil || err2 != nil || hash == other || !strings.HasPrefix(hash, "$argon2id$v=19$") {
		t.Fatalf("%s, %s, %v, %v: two hashes of one PIN must differ", hash, other, err, err2)
	}
	for _, bad := range []string{"", "123456", strings.Replace(hash, "argon2id", "argon2i", 1), strings.Replace(hash, "m=19456", "m=999999999", 1),
		strings.Replace(hash, "t=2", "t=3", 1), hash[:len(hash)-4]} {
		if roster.CheckPIN(bad, "123456") {
			t.Errorf("hash %q was accepted", bad)
		}
	}
	if !roster.CheckPIN(hash, "123456") || !roster.CheckPIN(other, "123456") {
		t.Error("a hash does not accept its PIN")
	}
}

// FuzzEmployees holds the accounting for any bytes.
func FuzzEmployees(f *testing.F) {
	f.Add([]byte("employee,name\na,b\n"))
	f.Add([]byte("sep=;\nemployee;name;active_from;pin\na;\"b;2026-01-01;12\r\n\r\na;b;x;1234"))
	f.Fuzz(func(t *testing.T, file []byte) {
		m, in := mustImport(t)
		r, err := in.File(context.Background(), roster.Employees, strings.NewReader(string(file)), rosterfile.FileOptions{})
		if err != nil {
			return // the header is wrong
		}
		if r.Created != len(m.employees) || r.Read != r.Created+len(r.Refused) {
			t.Errorf("%s; the store has %d employees", &r, len(m.employees))
		}
		for _, e := range m.employees {
			if err := e.Validate(); err != nil {
				t.Errorf("kept %+v: %v", e, err)
			}
		}
	})
}
