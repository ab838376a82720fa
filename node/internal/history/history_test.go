package history

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestRecordsAreBoundedAndLoseNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var changes []Event
	want, got := map[string]string{}, map[string]string{}
	for _, i := range random.Perm(3000)[:2500] {
		employee, date, kind := fmt.Sprint("e", i%3), attendance.Date(1+i/3), fmt.Sprint(random.IntN(2))
		changes = append(changes, Event{Employee: employee, Kind: "absences", From: date, To: date, New: map[string]string{"kind": kind}})
		want[employee+date.String()] = kind
	}
	records, err := Records(changes, func(string) bool { return false })
	for _, r := range records {
		if len(r.Changes) > recordChanges {
			t.Errorf("%s has %d changes", r.Subject(), len(r.Changes))
		}
		for _, d := range r.Changes {
			for date := d.From; date <= d.To; date++ {
				got[r.Employee+date.String()] += member[string](d.New["kind"])
			}
		}
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the %d recorded days differ from the %d changed ones: %v", len(got), len(want), err)
	}
}

func TestAuthorsAreThoseOfTheLatestChange(t *testing.T) {
	entry := func(actor, kind string, d Difference) AuditEntry {
		return AuditEntry{Actor: actor, Kind: kind, Changes: []Difference{d}}
	}
	sick, early := Values{"kind": []byte(`"sick"`)}, Values{"schedule": []byte(`"early"`)}
	entries := []AuditEntry{
		entry("a", "absences", Difference{From: 3, To: 3, Old: sick}),
		entry("b", "absences", Difference{From: 2, To: 4, New: sick}),
		entry("c", "assignments", Difference{From: 2, New: early}),
		entry("d", "assignments", Difference{From: 4, New: early}),
	}
	for date, want := range map[attendance.Date]string{1: "", 2: "bc", 3: "c", 4: "bd", 5: "d"} {
		got := ""
		for _, a := range Authors(entries, date) {
			got += a.Actor
		}
		if got != want {
			t.Errorf("the authors of %s are %q, want %q", date, got, want)
		}
	}
}

func FuzzBulk(f *testing.F) {
	f.Add(token(stamp(time.Unix(1, 0)), stamp(time.Unix(2, 0)), "badges", "boss (via mia)"))
	f.Fuzz(func(t *testing.T, text []byte) {
		var b, again Bulk
		if b.UnmarshalText(text) != nil {
			return
		}
		b.First, b.Last = time.Time{}, time.Time{} // in UTC their years may be out of range
		text, _ = b.MarshalText()
		if err := again.UnmarshalText(text); err != nil || again != b {
			t.Errorf("%+v came back as %+v, %v", b, again, err)
		}
	})
}
