package seal

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
)

func TestAFindingAboutPayNamesNoKindOfAbsence(t *testing.T) {
	const date = attendance.Date(20_000)
	day := attendance.Day{Date: date, AbsenceTotals: []attendance.AbsenceTotal{{Kind: "sick", Seconds: 3600}}}
	c := payComparison{
		LogEntry: &LogEntry{Statement: &Statement{}}, live: &Evidence{},
		Days: map[attendance.Date]PaidDay{date: {Day: day}},
	}
	c.closedDay(date)
	if len(c.findings) != 1 || !strings.Contains(c.findings[0].What, "3600") || strings.Contains(c.findings[0].What, "sick") {
		t.Errorf("got %+v, want one finding with the hour and without its kind", c.findings)
	}
}

func TestATripAfterAnEarlyClosingIsNoAlteration(t *testing.T) {
	const date = attendance.Date(20_000)
	trip := attendance.Day{Date: date, AbsenceTotals: []attendance.AbsenceTotal{{Kind: "trip", Days: 1, WorkedSeconds: 3600}}}
	trip.Totals.Worked = 3600
	statement := &Statement{Days: []Day{{Date: date, Hours: hoursOf([]attendance.Day{trip})}}}
	c := payComparison{LogEntry: &LogEntry{ClosedAt: (date - 2).Time(), Statement: statement}, live: &Evidence{}}
	if c.closedDay(date); len(c.findings) > 0 {
		t.Errorf("got %+v, want no finding", c.findings)
	}
}

func TestAnAdjustmentIsPaidInTheFirstRunThatWasOpen(t *testing.T) {
	const first = attendance.Date(20_000)
	live := &Evidence{FirstClosed: make(map[string]time.Time)}
	for i, name := range []string{"one", "two", "three"} {
		from := first + attendance.Date(7*i)
		live.FirstClosed[name] = (from + 8).Time()
		live.Periods = append(live.Periods, payperiod.Period{Name: name, From: from, To: from + 6, Closed: true, ChangedAt: (from + 8).Time()})
	}
	live.Periods[1].ChangedAt = (first + 40).Time() // the second run was reopened and closed again
	for _, c := range []struct {
		made, booked attendance.Date
		fault        bool
	}{
		{9, 7, false}, {9, 14, true}, {9, 21, true}, {9, 8, true},
		{16, 14, false}, {16, 21, true}, {23, 21, false}, {23, 14, true},
	} {
		a := fold.Adjustment{WorkDate: first, MadeAt: (first + c.made).Time(), BookedOn: first + c.booked}
		compared := payComparison{
			LogEntry: &LogEntry{From: first, To: first + 6, SealedAt: (first + 8).Time(), Statement: &Statement{}}, live: live,
			Adjustments: map[attendance.Date][]fold.Adjustment{first: {a}},
		}
		compared.adjustments(&attendance.Day{Date: first})
		if (len(compared.findings) > 0) != c.fault {
			t.Errorf("made on day %d and paid on day %d: got %+v, want a fault: %t", c.made, c.booked, compared.findings, c.fault)
		}
	}
}
