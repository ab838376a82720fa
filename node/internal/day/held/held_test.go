package held

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

var march = attendance.DateOf(time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC))

func row(employee string, line int, hours float64) Row {
	return Row{Kind: Punches, Employee: employee, Date: march, Line: line, Code: "doubt", Hours: hours}
}

func TestALedgerListsOnlyWhatChanges(t *testing.T) {
	unchanged := row("dan", 9, 8)
	unchanged.MadeAt = time.Now()
	shift := Row{Kind: "shifts", Employee: "eve", Date: march}
	l := Begin(Punches, []Row{row("ana", 1, 8), row("ben", 1, 8), row("cara", 1, 8), unchanged, shift, row("fay", 1, 8)})

	l.Release("ana", march)
	l.Hold(row("ana", 3, 4))
	l.Hold(row("ana", 2, 1))
	l.Hold(row("ana", 4, 1))
	l.Hold(row("ben", 5, 2))
	l.Release("ben", march)
	l.Release("cara", march)
	l.Hold(row("dan", 9, 8))
	l.Release("eve", march)
	l.Release("fay", march+1)

	put, gone := l.Changes()
	if want := []Row{row("ana", 2, 6), row("ben", 5, 2)}; !slices.Equal(put, want) {
		t.Errorf("put is %v, want %v", put, want)
	}
	if want := []Row{row("cara", 1, 8)}; !slices.Equal(gone, want) {
		t.Errorf("gone is %v, want %v", gone, want)
	}
}

func TestReleasingWhatIsNotStoredKeepsNoMemory(t *testing.T) {
	l := Begin(Punches, []Row{row("ana", 1, 8)})
	allocations := testing.AllocsPerRun(1, func() {
		for i := range attendance.Date(10_000) {
			l.Release("ben", i)
		}
	})
	if allocations > 0 || len(l.released) > 0 {
		t.Errorf("the releases made %v allocations and left %d entries, want none", allocations, len(l.released))
	}
}

func TestADocumentHasTheDateOfItsLastRow(t *testing.T) {
	all := Documents{}
	first := row("ana", 1, 8)
	last := Row{Kind: Punches, Employee: "ana", Date: march + 30}
	for _, r := range []Row{last, first, {Kind: Punches, Employee: "ana", Date: march + 31}} {
		all.Put(r)
	}
	if got := all[first.Key()]; len(all) != 2 || got.Date != last.Date {
		t.Errorf("the documents are %v, want one for March that ends with its last date, and one for April", all)
	}
	all.Remove(last.Key(), last.Date, last.Date)
	if got := all[first.Key()].Date; got != march {
		t.Errorf("without its last row the document has the date %s, want %s", got, march)
	}
}

func TestASummaryNamesTheEarliestRowsButNoWages(t *testing.T) {
	var s Summary
	for i := range attendance.Date(30) {
		s.Add(Row{Kind: Punches, Date: march + 30 - i, Hours: 2}, "")
	}
	s.Add(Row{Kind: Wages, Employee: "ana", Date: march}, "Ana")
	if s.Count != 31 || s.Hours != 60 || s.Kinds[Wages] != 1 || len(s.First) != maxNamed || s.First[0].Date != march+1 {
		t.Errorf("the summary is %+v, want 31 rows of 60 hours that begin on 2 March", s)
	}
}

func TestInvalidRowsAreRefused(t *testing.T) {
	for _, r := range []Row{
		{}, {Kind: Punches, Employee: "a b"}, {Kind: Punches, Date: -1}, {Kind: Punches, Line: -1}, {Kind: Wages, Code: "15,50 €"},
		{Kind: Punches, Hours: math.NaN()}, {Kind: Punches, Hours: math.Inf(1)},
	} {
		if r.Validate() == nil {
			t.Errorf("%+v is accepted", r)
		}
	}
}
