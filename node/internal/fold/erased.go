package fold

import (
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
)

// Anonymous reduces the document of a change to its totals, for an employee who is being erased. The argument employee
// replaces the person's id. Corrections and decisions have no totals, so they become an empty object.
func Anonymous(kind ChangeKind, document, employee string) (string, error) {
	switch kind {
	case ChangeDay:
		day, err := decodeDay(document)
		if err != nil {
			return "", fmt.Errorf("a day of a newer release: erase with the newest release: %w", err)
		}
		day = totalsOf(&day, employee)
		return encode(&day), nil
	case ChangeAdjustment:
		a, err := decodeAdjustment(document)
		if err != nil {
			return "", fmt.Errorf("an adjustment of a newer release: erase with the newest release: %w", err)
		}
		a.Employee = employee
		a.Day = totalsOf(&a.Day, employee)
		a.AbsenceTotals = withoutKinds(a.AbsenceTotals)
		return a.Document(), nil
	default:
		return "{}", nil
	}
}

// totalsOf returns a copy of the day that no longer shows when and at which device the person worked, or why she was
// absent.
func totalsOf(d *attendance.Day, employee string) attendance.Day {
	return attendance.Day{
		AbsenceTotals: withoutKinds(d.AbsenceTotals),
		OvertimeRates: d.OvertimeRates,
		Shares:        d.Shares,
		Banked:        d.Banked,
		OvertimeByDay: d.OvertimeByDay,
		Company:       d.Company, Employee: employee, Date: d.Date, Zone: d.Zone, Status: d.Status, Totals: d.Totals, Premiums: d.Premiums,
		Rounding: d.Rounding, Inputs: attendance.Inputs{FoldVersion: d.Inputs.FoldVersion, ZoneVersion: d.Inputs.ZoneVersion, Punches: d.Inputs.Punches},
	}
}

// ErasedKind replaces all kinds of absence of an erased employee.
const ErasedKind = "erased"

// withoutKinds keeps the hours of absences but not their kinds, because sickness is health data.
func withoutKinds(list []attendance.AbsenceTotal) []attendance.AbsenceTotal {
	list = slices.Clone(list)
	for i := range list {
		list[i].Kind = ErasedKind
	}
	return attendance.AddAbsences(nil, list)
}

// Times is a span of time: Since <= t < Until.
type Times struct{ Since, Until time.Time }

// CountsFor returns the spans before end in which punches that carry id count for the employee. holdings are all holdings
// of that id as a badge.
func CountsFor(holdings []Holding, id, employee string, end time.Time) (list []Times) {
	changes := []time.Time{{}, end}
	for i := range holdings {
		for _, t := range []time.Time{holdings[i].From, holdings[i].To} {
			if t.After(time.Time{}) && t.Before(end) {
				changes = append(changes, t)
			}
		}
	}
	slices.SortFunc(changes, time.Time.Compare)
	for i, since := range changes[:len(changes)-1] {
		holder := id
		if h, found := HolderAt(holdings, since); found {
			holder = h.Employee
		}
		switch n := len(list); {
		case holder != employee || since.Equal(changes[i+1]):
		case n > 0 && list[n-1].Until.Equal(since):
			list[n-1].Until = changes[i+1]
		default:
			list = append(list, Times{since, changes[i+1]})
		}
	}
	return list
}

// KeptFrom returns the first date that is kept under a retention of so many months. No date of an open period is deleted,
// and a closed period is deleted only as a whole, because a part of it would have a different total.
func KeptFrom(today attendance.Date, months int, periods []payperiod.Period) attendance.Date {
	first := attendance.DateOf(today.Time().AddDate(0, -months, 0))
	for _, p := range periods {
		if !p.Closed {
			first = min(first, p.From)
		}
	}
	for _, p := range periods {
		if p.From < first && first <= p.To {
			return p.From
		}
	}
	return first
}
