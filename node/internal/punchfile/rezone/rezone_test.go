package rezone

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

const vancouver = "America/Vancouver"

var (
	monday = time.Date(2026, time.December, 14, 0, 0, 0, 0, time.UTC)
	now    = monday.AddDate(0, 1, 0)
)

// imported returns the punch of a local hour after the start of Monday, as a table that is some hours behind UTC imports it.
func imported(kind punch.Kind, hour, behind int) attendance.Punch {
	local := monday.Add(time.Duration(hour) * time.Hour)
	return attendance.Punch{ID: attendance.ID(punch.IDAt(local)), Kind: kind, At: local.Add(time.Duration(behind) * time.Hour), Source: "door"}
}

func find(t *testing.T, zone string, date time.Time, punches []attendance.Punch, corrections []attendance.Correction) []Misplaced {
	t.Helper()
	step := Step{Employees: []string{"ana"}, From: attendance.DateOf(date), To: attendance.DateOf(date)}
	span := step.Spans()[0]
	sheet := fold.Sheet{RuleSet: &attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings(zone)}}, Rows: make([]fold.Row, 1)}
	sheet.Rows[0].Timeline = attendance.Timeline{Employee: "ana", From: span.From, To: span.To, Punches: punches, Corrections: corrections}
	found, err := step.Find(&sheet, now)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func TestOnlyChangedZonesAndDatesHaveOutdatedOffsets(t *testing.T) {
	for _, c := range []struct{ zone, from, to, want string }{
		{vancouver, "2026-12-01", "2026-12-31", "[-8h0m0s]"},
		{vancouver, "2026-10-01", "2026-10-31", "[-8h0m0s]"}, // the last night shift ends after the clocks first differ
		{vancouver, "2028-12-31", "2028-12-31", "[-8h0m0s]"},
		{vancouver, "2025-11-01", "2026-09-30", "[]"},
		{vancouver, "2027-06-01", "2027-06-30", "[]"},
		{"Europe/Berlin", "2026-01-01", "2029-12-31", "[]"},
		{"America/Bogota", "2026-01-01", "2029-12-31", "[]"}, // the tables differ only about its past
		{"Mars/Olympus", "2026-12-01", "2026-12-31", "[]"},
	} {
		from, _ := attendance.ParseDate(c.from)
		to, _ := attendance.ParseDate(c.to)
		if got := fmt.Sprint(OutdatedOffsets([]string{c.zone}, from, to)); got != c.want {
			t.Errorf("%s from %s to %s has the outdated offsets %s, want %s", c.zone, c.from, c.to, got, c.want)
		}
	}
}

// The sieve may pick a person in vain, but none of these common cases may make it do so, or a large company would fold everybody's
// days for each checklist.
func TestTheSieveAndFindAgreeOnWhichPunchIsMisplaced(t *testing.T) {
	old := imported(punch.In, 8, 8)
	misplaced := &find(t, vancouver, monday, []attendance.Punch{old}, nil)[0]
	move := misplaced.Move(now)
	confirmation := misplaced.Confirmation(now)
	request := confirmation
	request.Decision = attendance.Requested
	note := confirmation
	note.Source = ""
	shift := attendance.Correction{ID: attendance.ID(punch.NewID()), Op: attendance.OpShift, Source: "door", From: monday, Until: now, BySeconds: -3600}
	shift.Decision = attendance.Accepted
	otherShift := shift
	otherShift.Source = "gate"
	void := func(target attendance.ID) attendance.Correction {
		return attendance.Correction{ID: attendance.ID(punch.NewID()), Op: attendance.OpVoid, Target: target, Decision: attendance.Accepted, MadeAt: now.Add(1)}
	}
	type corrections = []attendance.Correction

	for name, c := range map[string]struct {
		zone        string
		punch       attendance.Punch
		corrections corrections
		want        bool
	}{
		"an old import":             {vancouver, old, nil, true},
		"a new import":              {vancouver, imported(punch.In, 8, 7), nil, false},
		"a live punch":              {vancouver, imported(punch.In, 16, 0), nil, false},
		"an unchanged zone":         {"America/Los_Angeles", old, nil, false},
		"moved":                     {vancouver, old, corrections{move}, false},
		"confirmed":                 {vancouver, old, corrections{confirmation}, false},
		"removed":                   {vancouver, old, corrections{void(old.ID)}, false},
		"shifted":                   {vancouver, old, corrections{shift}, false},
		"another source is shifted": {vancouver, old, corrections{otherShift}, true},
		"a requested confirmation":  {vancouver, old, corrections{request}, true},
		"another note":              {vancouver, old, corrections{note}, true},
		"a cancelled move":          {vancouver, old, corrections{void(move.ID), move}, true},
		"a cancelled confirmation":  {vancouver, old, corrections{confirmation, void(confirmation.ID)}, true},
		"a cancelled shift":         {vancouver, old, corrections{shift, void(shift.ID)}, true},
	} {
		sieve := NewSieve(c.corrections)
		for i := range c.corrections {
			sieve.AddCorrection("ana", &c.corrections[i])
		}
		sieve.AddPunch("ana", &c.punch, func() []string { return []string{c.zone} })
		picked := len(sieve.Steps(0, 0)) == 1
		found := len(find(t, c.zone, monday, []attendance.Punch{c.punch}, c.corrections)) == 1
		if picked != c.want || found != c.want {
			t.Errorf("%s: picked is %t and found is %t, want %t", name, picked, found, c.want)
		}
	}
}

func TestBothEndsOfANightShiftHaveItsWorkDate(t *testing.T) {
	night := []attendance.Punch{imported(punch.In, 22, 8), imported(punch.Out, 30, 8)}
	found := find(t, vancouver, monday, night, nil)
	if len(found) != 2 || found[1].To.Format(time.RFC3339) != "2026-12-15T06:00:00-07:00" || found[1].Table != "2025c" {
		t.Errorf("Monday has %+v, want both punches, with the clock-out going to 06:00", found)
	}
	if found := find(t, vancouver, monday.AddDate(0, 0, 1), night, nil); len(found) != 0 {
		t.Errorf("Tuesday has %+v, want nothing", found)
	}
}

func TestAConfirmationChangesNothingInADay(t *testing.T) {
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings(vancouver)}})
	if err != nil {
		t.Fatal(err)
	}
	date := attendance.DateOf(monday)
	timeline := attendance.Timeline{From: date, To: date, Punches: []attendance.Punch{imported(punch.In, 8, 8), imported(punch.Out, 16, 8)}}
	before := attendance.Fold(timeline, rules, now)
	for _, m := range find(t, vancouver, monday, timeline.Punches, nil) {
		c := m.Confirmation(now)
		if err := c.Validate(); err != nil {
			t.Fatal(err)
		}
		timeline.Corrections = append(timeline.Corrections, c)
	}
	if after := attendance.Fold(timeline, rules, now); len(timeline.Corrections) != 2 || !reflect.DeepEqual(before, after) {
		t.Errorf("%d confirmations changed the day from %+v to %+v", len(timeline.Corrections), before, after)
	}
}

func TestAListCountsBySourceAndStopsWhenItIsFull(t *testing.T) {
	punchOf := func(source string, minute int) Misplaced {
		at := monday.Add(time.Duration(minute) * time.Minute)
		return Misplaced{Source: source, At: at, To: at, Date: attendance.DateOf(at)}
	}
	var list List
	for minute := maxCounted; minute > 0; minute-- {
		if hasRoom := list.Add([]Misplaced{punchOf(fmt.Sprint("door", minute%2), minute)}); hasRoom != (minute > 1) {
			t.Fatalf("with %d punches, the list says that it has room: %t", list.Count, hasRoom)
		}
	}
	odd := list.Sources[1]
	got := fmt.Sprint(list.Incomplete, odd.Count, odd.From, odd.To, len(odd.First), " ", odd.First[0].At.Format("15:04"))
	if want := "true 2500 2026-12-14 2026-12-17 20 00:01"; got != want {
		t.Errorf("the list has %q, want %q", got, want)
	}

	list = List{}
	for i := range 21 {
		list.Add([]Misplaced{punchOf(fmt.Sprint("door", i), 0)})
	}
	if len(list.Sources) != 20 || !list.Incomplete {
		t.Errorf("of 21 sources the list has %d, and incomplete is %t", len(list.Sources), list.Incomplete)
	}
}
