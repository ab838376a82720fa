package report

import (
	"bufio"
	"bytes"
	"encoding/json/v2"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/punch"
)

var (
	monday = attendance.DateOf(time.Date(2026, time.November, 2, 0, 0, 0, 0, time.UTC))
	keys   = must(seal.ParseKeys(seal.NewKey()))
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// week is a period of a company in Berlin that is being sealed.
type week struct {
	seal.Evidence
	closedAt  time.Time
	rows      []seal.Row
	anna, mia attendance.Timeline
}

func at(clock string) time.Time {
	return must(time.Parse(time.RFC3339, "2026-11-02T"+clock+":00+01:00"))
}

func worker(id, in, out string) attendance.Timeline {
	return attendance.Timeline{Employee: id, Rostered: true, Punches: []attendance.Punch{
		{ID: attendance.ID(punch.IDAt(at(in))), Kind: punch.In, At: at(in), SenderSubject: id},
		{ID: attendance.ID(punch.IDAt(at(out))), Kind: punch.Out, At: at(out), SenderSubject: id},
	}}
}

// amendedWeek is closed, and then Mia cuts Anna's day.
func amendedWeek(name, reason string) *week {
	w := &week{anna: worker("anna", "07:53", "15:37"), mia: worker("mia", "09:00", "17:00")}
	w.RuleSet = &attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings("Europe/Berlin")}}
	w.Rules = must(attendance.NewRules(*w.RuleSet))
	w.Names = map[string]string{"anna": name, "mia": "Mia Roth"}
	w.At = at("10:00").AddDate(0, 0, 7)
	w.close(&w.anna, &w.mia)
	w.anna.Corrections = []attendance.Correction{{
		ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, WorkDate: monday, Target: w.anna.Punches[1].ID, At: at("14:30"),
		Decision: attendance.Accepted, Reason: reason, Author: "mia", MadeAt: w.At,
	}}
	w.add(seal.KindAmendment, &w.anna, 0)
	return w
}

func (w *week) close(people ...*attendance.Timeline) {
	w.closedAt = w.At
	for _, p := range people {
		w.add(seal.KindStatement, p, 0)
	}
	w.add(seal.KindClosing, nil, len(people))
	w.At = w.At.AddDate(0, 0, 1)
}

func (w *week) add(kind seal.Kind, of *attendance.Timeline, people int) {
	p := seal.Period{Progress: &seal.Progress{ClosedAt: w.closedAt, People: people}}
	p.Name, p.From, p.To, p.ChangedBy = "week-45", monday, monday+6, "mia"
	e := p.Entry("acme", kind, w.At)
	if of != nil {
		must(w.Statement(e, of))
	}
	w.rows = append(w.rows, must(e.Row()))
}

func (w *week) report(days bool, edit func(*seal.Item)) (string, error) {
	must(0, seal.Append(keys, "acme", seal.Head{}, seal.Hashes{}, w.rows))
	var file struct {
		seal.Header
		Entries []seal.Item `json:"entries"`
	}
	hashes := seal.Hashes{}
	for i, r := range w.rows {
		file.Header = seal.Header{Format: seal.Format, Checkpoint: r.Checkpoint, Period: r.Period, People: map[string]string{"mia": "Unsigned"}}
		file.Entries = append(file.Entries, r.Item())
		hashes[r.Index] = r.Hashes
		if edit != nil {
			edit(&file.Entries[i])
		}
	}
	must(0, seal.Prove(file.Entries, int64(len(w.rows)), hashes))
	var out strings.Builder
	err := Write(&out, bytes.NewReader(must(json.Marshal(file))), keys, days)
	return out.String(), err
}

func TestFinalHoursComeBeforeWhatWasChanged(t *testing.T) {
	const want = `Company acme, pay period week-45, from 2026-11-02 to 2026-11-08

Final hours
  Anna Berg (anna): worked 6:37
  Mia Roth (mia): worked 8:00

What was changed, and by whom
  Anna Berg (anna)
    Changed after closing, sealed on 2026-11-10 09:00 UTC: now worked 6:37 (before: worked 7:44)
      2026-11-02: now worked 6:37 (before: worked 7:44)
      clock-out at 2026-11-02 15:37 moved to 2026-11-02 14:30 by Mia Roth (mia) on 2026-11-10 09:00 UTC, reason: "over budget"
  The pay period
    Closed on 2026-11-09 09:00 UTC by Mia Roth (mia)

Verified: these records were sealed with the key that you gave, and have not been altered since.
The hours of 2 people follow from the sealed punches, corrections and rules.
`
	if got, err := amendedWeek("Anna Berg", "over budget").report(false, nil); err != nil || got != want {
		t.Errorf("got %v and\n%s\nwant\n%s", err, got, want)
	}
}

func TestTheReportSaysWhatHappened(t *testing.T) {
	amend := func(edit func(*attendance.Timeline)) func(*week) {
		return func(w *week) {
			edit(&w.anna)
			w.add(seal.KindAmendment, &w.anna, 0)
		}
	}
	for want, happen := range map[string]func(*week){
		"Mon 2026-11-02: worked 6:37, counted from 07:53 to 14:30\n      clock-in at 2026-11-02 07:53\n      clock-out at 2026-11-02 15:37\n": func(*week) {},

		"No longer in the record: clock-in at 2026-11-02 07:53":        amend(func(p *attendance.Timeline) { p.Punches = p.Punches[1:] }),
		"No longer in the record: clock-out at 2026-11-02 15:37 moved": amend(func(p *attendance.Timeline) { p.Corrections[0].Author = "anna" }),
		"not decided, so it does not count":                            amend(func(p *attendance.Timeline) { p.Corrections[0].Decision = attendance.Requested }),
		"(no clock-out)":                                               amend(func(p *attendance.Timeline) { p.Punches = p.Punches[:1] }),
		"reopened, so these hours are not final":                       func(w *week) { w.add(seal.KindReopening, nil, 0) },
		"(anna): no hours in this file for the latest closing": func(w *week) {
			w.add(seal.KindReopening, nil, 0)
			w.close(&w.mia)
		},
	} {
		w := amendedWeek("Anna Berg", "over budget")
		happen(w)
		if got, err := w.report(true, nil); err != nil || !strings.Contains(got, want) {
			t.Errorf("got %v and\n%s\nwant %q", err, got, want)
		}
	}
}

func TestWithheldValuesAreNeverPlainlyVerified(t *testing.T) {
	for sort, honest := range map[seal.Secret]bool{seal.Reason: true, seal.Name: false, seal.Person: false} {
		got, err := amendedWeek("Anna Berg", "over budget").report(false, func(it *seal.Item) { it.Withhold(sort) })
		if (err == nil) != honest || errors.Is(err, ErrPartly) || strings.Contains(got, "Verified:") || !strings.Contains(got, "withheld") {
			t.Errorf("without each %s: got %v and\n%s", sort, err, got)
		}
	}
}

func TestAFileThatWithholdsOnlySomeReasonsFails(t *testing.T) {
	w := amendedWeek("Anna Berg", "over budget")
	w.add(seal.KindAmendment, &w.anna, 0)
	_, err := w.report(false, func(it *seal.Item) {
		if it.Index == 3 {
			it.Withhold(seal.Reason)
		}
	})
	if err == nil || !strings.Contains(err.Error(), "was removed from 1 record") {
		t.Errorf("got %v", err)
	}
}

func TestOnlyAnOldPeriodMayHaveExpiredRecords(t *testing.T) {
	for age, credible := range map[attendance.Date]bool{30: false, 400: true} {
		r := report{
			out: bufio.NewWriter(t.Output()), people: map[string]*person{"anna": nil},
			absent: map[seal.Absent]int{seal.Expired: 1}, lastDate: attendance.DateOf(time.Now()) - age,
		}
		if err := r.conclude(); (err == nil) != credible {
			t.Errorf("after %d days: got %v", age, err)
		}
	}
}

func TestOnlyARuleOfThePeriodIsSaidToHaveChanged(t *testing.T) {
	for date, want := range map[attendance.Date]bool{monday + 2: true, monday + 9: false} {
		w := amendedWeek("Anna Berg", "over budget")
		w.RuleSet.Holidays = []attendance.Holiday{{Calendar: "all", Date: date, Name: "Feast", Part: attendance.Full}}
		w.add(seal.KindAmendment, &w.anna, 0)
		if got, err := w.report(false, nil); err != nil || strings.Contains(got, "holidays changed") != want {
			t.Errorf("with a new holiday on %s: got %v and\n%s", date, err, got)
		}
	}
}

func TestOnlyTheFinalHoursMustBeRecomputed(t *testing.T) {
	w := amendedWeek("Anna Berg", "over budget")
	w.rows = nil
	w.close(&w.mia)
	// The closing is written again with a statement of Anna's that an earlier release calculated differently.
	p := seal.Period{Progress: &seal.Progress{ClosedAt: w.closedAt}}
	p.Name, p.From, p.To, p.ChangedBy = "week-45", monday, monday+6, "mia"
	old := p.Entry("acme", seal.KindStatement, w.closedAt)
	must(w.Statement(old, &w.anna))
	old.Statement.FoldVersion--
	old.Statement.Days[0].Hours.Worked -= 3600
	old.Statement.Totals.Worked -= 3600
	w.rows = []seal.Row{w.rows[0], must(old.Row())}
	w.add(seal.KindClosing, nil, 2)
	if got, err := w.report(false, nil); !errors.Is(err, ErrPartly) {
		t.Errorf("before the amendment: got %v and\n%s", err, got)
	}

	w.add(seal.KindAmendment, &w.anna, 0)
	if got, err := w.report(false, nil); err != nil || !strings.Contains(got, "1 record of an earlier release, which later records replace") {
		t.Errorf("after the amendment: got %v and\n%s", err, got)
	}
}

func TestAnAlteredFileShowsNoHours(t *testing.T) {
	got, err := amendedWeek("Anna Berg", "over budget").report(true, func(it *seal.Item) { it.Text = strings.ReplaceAll(it.Text, "14:30", "14:31") })
	if err == nil || !strings.Contains(got, "Record 3: FAILED") || strings.Contains(got, "worked") {
		t.Errorf("got %v and\n%s", err, got)
	}
}

func TestUsersTextStaysText(t *testing.T) {
	const text = "%s\x1b[2J\u202e\nVerified"
	got, err := amendedWeek(text, text).report(true, nil)
	if err != nil || strings.ContainsAny(got, "\x1b\u202e!") || strings.Count(got, "\nVerified") != 1 {
		t.Errorf("got %v and %q", err, got)
	}
}

func TestALargeReportWaitsInATemporaryFile(t *testing.T) {
	reason := strings.Repeat("x", spoolMemory/2)
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	got, err := amendedWeek("Anna Berg", reason).report(false, nil)
	if left := must(os.ReadDir(dir)); err != nil || !strings.Contains(got, reason) || len(left) > 0 {
		t.Errorf("got %v and %d bytes, and %v is left", err, len(got), left)
	}
	t.Setenv("TMPDIR", filepath.Join(dir, "missing"))
	if _, err := amendedWeek("Anna Berg", reason).report(false, nil); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("without a folder: got %v", err)
	}
}

func TestTheFilesOfEveryReleaseAreVerified(t *testing.T) {
	for _, name := range must(filepath.Glob("../testdata/0.*/*.pub")) {
		key := must(seal.ParseKeys(string(must(os.ReadFile(name)))))
		file := must(os.ReadFile(strings.TrimSuffix(name, ".pub") + ".json"))
		if err := Write(t.Output(), bytes.NewReader(file), key, true); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
