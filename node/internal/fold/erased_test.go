package fold

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/punch"
)

// TestAnonymousKeepsTotals holds that the documents of an erased employee add up as before and say nothing else.
func TestAnonymousKeepsTotals(t *testing.T) {
	at := time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)
	day := attendance.Day{
		Company: "bakery", Employee: "anna", Date: attendance.DateOf(at), Zone: "Europe/Berlin", Status: attendance.Late,
		Marks:    []attendance.Mark{attendance.MarkLate},
		Absences: []attendance.Absence{{Date: attendance.DateOf(at), Kind: "sick"}},
		Sessions: []attendance.Session{{In: &attendance.Stamp{ID: attendance.ID(punch.IDAt(at)), Kind: punch.In, At: at, Source: "gate-7"}, Start: at, End: at.Add(time.Hour)}},
		Totals:   attendance.Totals{Worked: 3700, Late: 60}, Premiums: []attendance.Amount{{Premium: "night", Seconds: 7}},
		Rounding: &attendance.Rounding{Minutes: 15, Mode: attendance.RoundDown}, Inputs: attendance.Inputs{Punches: 2, Digest: "d1", Rules: "r1"},
	}
	adjustment := Adjustment{Employee: "anna", WorkDate: day.Date, BookedOn: day.Date + 1, Totals: day.Totals, WorkedRounded: 900, Day: day}
	for kind, document := range map[ChangeKind]string{
		ChangeDay: encode(&day), ChangeAdjustment: adjustment.Document(), ChangeCorrection: `{"employee":"anna","reason":"sick"}`,
	} {
		got, err := Anonymous(kind, document, "erased-1")
		if err != nil {
			t.Fatal(err)
		}
		for _, word := range []string{"anna", "sick", "gate-7", "late\"", "08:00", "d1", "r1"} {
			if strings.Contains(strings.ReplaceAll(got, `"status":"late"`, ""), word) {
				t.Errorf("%s still has %q: %s", kind, word, got)
			}
		}
		if again, err := Anonymous(kind, got, "erased-1"); err != nil || again != got {
			t.Errorf("%s: a second time gives %s, %v; want %s", kind, again, err, got)
		}
		var left attendance.Day
		switch kind {
		case ChangeDay:
			left, err = decodeDay(got)
		case ChangeAdjustment:
			var a Adjustment
			a, err = decodeAdjustment(got)
			if left = a.Day; a.Totals != day.Totals || a.WorkedRounded != 900 || a.BookedOn != day.Date+1 {
				t.Errorf("the adjustment has become %+v", a)
			}
		default:
			continue
		}
		sum, want := attendance.Sum([]attendance.Day{left}), attendance.Sum([]attendance.Day{day})
		if err != nil || sum.Totals != want.Totals || sum.WorkedRounded != want.WorkedRounded || !slices.Equal(sum.Premiums, want.Premiums) {
			t.Errorf("%s adds up to %+v, %v; want %+v", kind, sum, err, want)
		}
	}
}

// TestCountsForAgreesWithHolderAt compares the spans with the rule by which a fold gives punches to employees.
func TestCountsForAgreesWithHolderAt(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	at := func(hour int) time.Time { return time.Date(2026, 3, 2, hour, 0, 0, 0, time.UTC) }
	for range 2000 {
		var holdings []Holding
		for range random.IntN(5) {
			h := Holding{Employee: []string{"anna", "ben", "card"}[random.IntN(3)]}
			if from := random.IntN(20); from > 0 { // a badge may be held since ever, and for ever
				h.From = at(from)
			}
			if to := random.IntN(24); to > 12 {
				h.To = at(to)
			}
			holdings = append(holdings, h)
		}
		for _, id := range []string{"card", "anna"} {
			spans := CountsFor(holdings, id, "anna", at(22))
			for hour := range 24 {
				owner := id
				if h, found := HolderAt(holdings, at(hour)); found {
					owner = h.Employee
				}
				within := 0
				for _, s := range spans {
					if !at(hour).Before(s.Since) && at(hour).Before(s.Until) {
						within++
					}
				}
				if want := owner == "anna" && hour < 22; within > 1 || (within == 1) != want {
					t.Fatalf("holdings %+v of %s: hour %d is in %d of the spans %v, want %t", holdings, id, hour, within, spans, want)
				}
			}
		}
	}
}

func TestKeptFromLeavesPeriodsWhole(t *testing.T) {
	date := func(s string) attendance.Date {
		d, err := attendance.ParseDate(s)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	period := func(from, to string, closed bool) payperiod.Period {
		return payperiod.Period{From: date(from), To: date(to), Closed: closed}
	}
	for _, c := range []struct {
		name, want string
		periods    []payperiod.Period
	}{
		{"no period", "2024-03-15", nil},
		{"the middle of a closed period", "2024-03-01", []payperiod.Period{period("2024-03-01", "2024-03-31", true), period("2024-02-01", "2024-02-29", true)}},
		{"an open period long ago", "2023-05-01", []payperiod.Period{period("2023-05-01", "2023-05-31", false), period("2024-03-01", "2024-03-31", true)}},
		{"an open period of today", "2024-03-15", []payperiod.Period{period("2026-03-01", "2026-03-31", false)}},
	} {
		if got := KeptFrom(date("2026-03-15"), 24, c.periods); got != date(c.want) {
			t.Errorf("%s: kept from %s, want %s", c.name, got, c.want)
		}
	}
}
