package costs

import (
	"reflect"
	"strings"
	"testing"
)

// tableOf returns a table with counts of the operation "visits".
func tableOf(counts ...Count) Table {
	for i := range counts {
		counts[i].Operation = "visits"
	}
	return Table{Versions: map[string]string{PostgreSQL: "15", Go: "1.26"}, Counts: counts}
}

func TestACountIsHeldInBothDirections(t *testing.T) {
	const before = 100_000
	margin := int64(units[Buffers].margin * before)
	for _, c := range []struct {
		name     string
		unit     Unit
		now      int64
		failure  string // a part of Compare's message; empty if the count passes
		recorded int64  // by Record, if it is given a reason
		why      string // beside the recorded count
	}{
		{"the same", Statements, before, "", before, "old"},
		{"one more statement", Statements, before + 1, "visits: statements rose from 100000 to 100001", before + 1, "new reason"},
		{"one more round trip", Trips, before + 1, "visits: round-trips rose", before + 1, "new reason"},
		{"one statement fewer", Statements, before - 1, "record the gain with -record", before - 1, ""},
		{"a rise to the margin", Buffers, before + margin, "", before, "old"},
		{"a rise beyond the margin", Buffers, before + margin + 1, "visits: buffers rose", before + margin + 1, "new reason"},
		{"a fall to the margin", Buffers, before - margin, "", before, "old"},
		{"a fall by two margins", Buffers, before - 2*margin, "", before - 2*margin, ""},
		{"a fall beyond two margins", Buffers, before - 2*margin - 1, "visits: buffers fell", before - 2*margin - 1, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			recorded := tableOf(Count{Unit: c.unit, Value: before, Why: "old"})
			counted := tableOf(Count{Unit: c.unit, Value: c.now})
			expectDifference(t, Compare(recorded, counted), c.failure)

			next, err := Record(recorded, counted, " new\nreason ")
			if want := tableOf(Count{Unit: c.unit, Value: c.recorded, Why: c.why}); err != nil || !reflect.DeepEqual(next, want) {
				t.Errorf("recording %d gave %v, %v; want %v", c.now, next.Counts, err, want.Counts)
			}
			expectDifference(t, Compare(next, counted), "")

			_, err = Record(recorded, counted, " ")
			if refused, want := err != nil, c.recorded > before; refused != want {
				t.Errorf("recording %d without a reason gave the error %v; want a refusal: %t", c.now, err, want)
			}
		})
	}
}

func TestTheFileListsExactlyWhatIsCounted(t *testing.T) {
	none := tableOf()
	one := tableOf(Count{Unit: Statements, Value: 7})
	expectDifference(t, Compare(none, one), "visits: statements are not recorded yet")
	expectDifference(t, Compare(one, none), "visits: statements are no longer counted")
	for _, c := range []struct{ recorded, counted Table }{{none, one}, {one, none}} {
		if next, err := Record(c.recorded, c.counted, ""); err != nil || !reflect.DeepEqual(next, c.counted) {
			t.Errorf("recording %v over %v gave %v, %v", c.counted.Counts, c.recorded.Counts, next.Counts, err)
		}
	}
}

func TestAnotherVersionLeavesOutOnlyItsOwnCounts(t *testing.T) {
	for program, unit := range map[string]Unit{PostgreSQL: Buffers, Go: Allocations} {
		recorded := tableOf(Count{Unit: Statements, Value: 10}, Count{Unit: unit, Value: 10})
		counted := tableOf(Count{Unit: Statements, Value: 9}, Count{Unit: unit, Value: 20})
		if notes := Uncompared(recorded, counted); notes != nil {
			t.Errorf("with the same versions, got the notes %q", notes)
		}

		counted.Versions[program] = "99"
		expectDifference(t, Compare(recorded, counted), "visits: statements fell")
		notes := Uncompared(recorded, counted)
		if len(notes) != 1 || !strings.HasPrefix(notes[0], string(unit)) || !strings.Contains(notes[0], program+" 99") {
			t.Errorf("with %s 99, got the notes %q; want one that names it and the %s", program, notes, unit)
		}
		next, err := Record(recorded, counted, "")
		if want := tableOf(Count{Unit: Statements, Value: 9}, Count{Unit: unit, Value: 10}); err != nil || !reflect.DeepEqual(next, want) {
			t.Errorf("recording with %s 99 gave\n%v%v\nwant\n%v", program, next, err, want)
		}
	}
}

// expectDifference wants one difference that contains part, or none if part is empty.
func expectDifference(t *testing.T, got []Difference, part string) {
	t.Helper()
	if part == "" && len(got) > 0 {
		t.Errorf("got the differences %q, want none", got)
	}
	if part != "" && (len(got) != 1 || !strings.Contains(got[0].Message, part)) {
		t.Errorf("got the differences %q, want one with %q", got, part)
	}
}
