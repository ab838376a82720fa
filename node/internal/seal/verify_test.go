package seal

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/mod/sumdb/tlog"
	"golang.org/x/text/encoding/unicode"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestAFileVerifiesHoweverItWasSaved(t *testing.T) {
	k := newKeys(t)
	text := logOf(k, closing(cafe(3))).file().text()
	indented := jsontext.Value(slices.Clone(text))
	must(0, indented.Format(jsontext.Multiline(true), jsontext.ReorderRawObjects(true), jsontext.EscapeForHTML(true)))
	for name, saved := range map[string][]byte{
		"as it is": text, "sorted and indented": indented, "with a byte order mark": append([]byte("\ufeff"), text...),
		"on Windows":    append(bytes.ReplaceAll(indented, []byte("\n"), []byte("\r\n")), "\r\n"...),
		"by PowerShell": must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(text)),
	} {
		if n, err := verdict(saved, k); n != 3 || err != nil {
			t.Errorf("%s: %d statements verify, want 3: %v", name, n, err)
		}
	}
}

func TestAnAlteredFileIsRefused(t *testing.T) {
	k := newKeys(t)
	l := logOf(k, closing(cafe(3)))
	for want, alter := range map[string]func(*file){
		"not what was signed":           func(f *file) { f.Entries[1].Text = strings.Replace(f.Entries[1].Text, "T16:00", "T15:00", 1) },
		"such as a name or a reason":    func(f *file) { f.Entries[1].Disclosures[0].Value = "leave of absence" },
		"lacks entry 1":                 func(f *file) { f.Entries = slices.Delete(f.Entries, 1, 2) },
		"lacks entry 0":                 func(f *file) { f.Entries = f.Entries[1:] },
		"entry of its closing":          func(f *file) { f.Entries = f.Entries[:2] },
		"repeated or out of order":      func(f *file) { f.Entries[1] = f.Entries[0] },
		"missing without an erasure":    func(f *file) { f.Entries[1].WithholdAll(); f.Entries[1].Absent = Missing },
		"another period or person":      func(f *file) { f.Employee, f.Entries = "person0", f.Entries[1:2] },
		"no statement of its person":    func(f *file) { f.Employee, f.Entries = "person0", nil },
		"altered after it was signed":   func(f *file) { f.Checkpoint = strings.Replace(f.Checkpoint, "\n4\n", "\n3\n", 1) },
		"signed by another key":         func(f *file) { *f = *logOf(newKeys(t), closing(cafe(3))).file() },
		`format "punchclock-seal/2"`:    func(f *file) { f.Format = "punchclock-seal/2" },
		"1 MiB for other members":       func(f *file) { f.Period = strings.Repeat("x", 2<<20) },
		"the limits are 32 MiB for an ": func(f *file) { f.Entries[0].Text = strings.Repeat("x", MaxEntry+1) },
	} {
		f := l.file()
		alter(f)
		if _, err := verdict(f.text(), k); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	text := l.file().text()
	for want, broken := range map[string][]byte{"cut short": text[:len(text)/2], "no sealed file": append(slices.Clone(text), text...), "one JSON object": []byte("name,hours\n")} {
		if _, err := verdict(broken, k); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestAReopeningDoesNotStandInForAClosing(t *testing.T) {
	k, p := newKeys(t), week(2)
	p.Progress.SealedAt = sealed
	f := logOf(k, append(closing(cafe(2)), p.Entry("cafe", KindReopening, sealed))).file()
	f.Entries = slices.Delete(f.Entries, 1, 3)
	if _, err := verdict(f.text(), k); err == nil || !strings.Contains(err.Error(), "entry of its closing") {
		t.Errorf("a file without a person and its closing: got %v", err)
	}
}

type endless struct{ read int }

func (e *endless) Read(p []byte) (int, error) {
	e.read += len(p)
	return copy(p, bytes.Repeat([]byte("x"), len(p))), nil
}

func TestAnEndlessEntryIsRefusedAtItsLimit(t *testing.T) {
	k, rest := newKeys(t), &endless{}
	text := logOf(k, closing(cafe(1))).file().text()
	begin := bytes.NewReader(text[:bytes.Index(text, []byte(`"text":"`))+8])
	if _, _, err := Verify(io.MultiReader(begin, rest), k, func(Result) {}); !errors.Is(err, errTooLarge) || rest.read > maxItem+maxMember {
		t.Errorf("got %v after %d bytes, want a refusal after %d", err, rest.read, maxItem)
	}
}

// The holder of the key can sign anything, but the hours must follow from the inputs.
func TestSignedHoursAreRecomputed(t *testing.T) {
	k := newKeys(t)
	for _, c := range []struct {
		want    string
		skipped bool
		alter   func(*Statement)
	}{
		{"the hours of 2026-03-24 do not follow", false, func(s *Statement) { s.Days[1].Hours.Worked -= 60 }},
		{"the hours of 2026-03-26 do not follow", false, func(s *Statement) { s.Rules.Schedules[0].Overtime.WeeklyAfterMinutes = 40 * 60 }},
		{"the totals are not the sum", false, func(s *Statement) { s.Totals.Overtime = 0 }},
		{"fold version 99", true, func(s *Statement) { s.FoldVersion = 99 }},
		{"corrected calculation differs on 2026-03-24 (+60 minutes worked). The other", true, func(s *Statement) {
			s.FoldVersion = 3
			s.Days[1].Hours.Worked -= 3600
		}},
		{"the totals are not the sum", false, func(s *Statement) { s.FoldVersion, s.Totals.Overtime = 3, 0 }},
		{`time zone table "2031a"`, true, func(s *Statement) { s.ZoneVersion, s.Days = "2031a", s.Days[1:] }},
		{"cannot use their rules", true, func(s *Statement) { s.Rules.Settings[0].Pairing = "by-moonlight" }},
	} {
		entries := closing(cafe(1))
		c.alter(entries[0].Statement)
		_, err := verdict(logOf(k, entries).file().text(), k)
		if err == nil || !strings.Contains(err.Error(), c.want) || errors.Is(err, ErrNotRecomputed) != c.skipped {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
	text := must(closing(cafe(1))[0].Row())
	newer := strings.Replace(text.Item().Text, `"plan":{`, `"plan":{"moon":true,`, 1)
	if _, err := verdict(signed(k, newer), k); !errors.Is(err, ErrNotRecomputed) {
		t.Errorf("a member of a newer release: got %v, want %v", err, ErrNotRecomputed)
	}
}

// signed returns a person's file with any text as its only entry.
func signed(k *Keys, text string) []byte {
	text = strings.ToValidUTF8(text, "?")
	checkpoint := must(k.sign(Checkpoint{"cafe", 1, tlog.RecordHash([]byte(text))}))
	return (&file{Header{Format: Format, Checkpoint: checkpoint, Period: "w13", Employee: "person0"}, []Item{{Text: text}}}).text()
}

func TestAStatementTellsNothingOfOthersAndCanWithhold(t *testing.T) {
	k, v := newKeys(t), cafe(3)
	v.People[1].Corrections = append(v.People[1].Corrections, attendance.Correction{ // of everyone at a door that person1 never used
		ID: attendance.ID{1}, Op: attendance.OpShift, WorkDate: monday, Source: "back", From: monday.Time(), Until: sealed, BySeconds: 60,
		Decision: attendance.Accepted, Reason: "person0 noticed it", MadeAt: sealed,
	})
	entries := closing(v)
	f := logOf(k, entries).file()
	f.Employee, f.Entries = "person1", f.Entries[1:2]
	if found := regexp.MustCompile(`person[02]|<[02]>`).Find(f.text()); found != nil {
		t.Errorf("the file of person1 has %q", found)
	}
	f.Entries[0].Withhold(Name, Person, Reason, AbsenceKind)
	if found := regexp.MustCompile(`Núria|the-boss|dentist|sick|leave`).Find(f.text()); found != nil {
		t.Errorf("a file without disclosures has %q", found)
	}
	if n, err := verdict(f.text(), k); n != 1 || err != nil {
		t.Errorf("a file without disclosures: %d statements verify: %v", n, err)
	}
	if again := closing(v)[1]; must(again.Row()).Hashes[0] == must(entries[1].Row()).Hashes[0] || slices.Contains(again.Hidden, entries[1].Hidden[0]) {
		t.Error("equal content has equal hashes, so a guess could be confirmed")
	}
	// Leave wins the contested date, as it does with the kinds in the clear.
	s, t1 := entries[1].Statement, v.People[1]
	t1.From, t1.To = monday, monday+6
	for i, want := range attendance.Sum(attendance.Fold(t1, v.Rules, sealed)).AbsenceTotals {
		if kind, _ := entries[1].Reveal(s.Totals.Absences[i].Kind); kind != want.Kind || s.Totals.Absences[i].Seconds != want.Seconds {
			t.Errorf("the statement has %s %+v, want %+v", kind, s.Totals.Absences[i], want)
		}
	}
}

// FuzzVerify signs its input as an entry, so that it reaches the fold, and also reads it as a file.
func FuzzVerify(f *testing.F) {
	k := newKeys(f)
	l := logOf(k, closing(cafe(1)))
	f.Add(string(l.file().text()))
	entry := l.rows[0].Item().Text
	f.Add(entry)
	values := regexp.MustCompile(`:("[^"]*"|-?\d+|true)`).FindAllStringIndex(entry, -1)
	odd := []string{
		`0`, `-1`, `1440`, `9223372036854775807`, `-9223372036854775808`, `""`, `null`, `[]`, `"#999"`, `"0001-01-01T00:00:00Z"`, `"9999-12-31T23:59:59Z"`,
		`"1970-01-01"`, `"2026-03-29"`, `"shift"`, `"void"`, `"minutes"`, `"rest"`, `"auto"`, `"split"`, `"Pacific/Kiritimati"`, `"24:00"`,
	}
	dice := rand.New(rand.NewPCG(48, 0))
	for range 500 {
		at := values[dice.IntN(len(values))]
		f.Add(entry[:at[0]+1] + odd[dice.IntN(len(odd))] + entry[at[1]:])
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, _ = verdict(signed(k, text), k) // it may be right or wrong, but must not panic or hang
		_, _, _ = Verify(strings.NewReader(text), k, func(r Result) {
			if r.Err == nil && r.Entry != nil && !slices.ContainsFunc(l.rows, func(row Row) bool { return strings.Contains(row.Item().Text, r.Entry.Salt) }) {
				t.Errorf("entry %d verifies, and was never sealed", r.Index)
			}
		})
	})
}
