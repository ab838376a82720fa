package effect

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/zone"
)

// Removed is something that a day would no longer have, whether or not something else takes its place.
type Removed struct {
	Date attendance.Date `json:"date"`
	What string          `json:"what"`
	// Start and End are the local times of work or of a shift, and Kind is the kind of an absence.
	Start string `json:"start,omitempty"`
	End   string `json:"end,omitempty"`
	Kind  string `json:"kind,omitempty"`
}

// The values of Removed.What.
const (
	removedWork    = "work"
	removedShift   = "shift"
	removedAbsence = "absence"
)

// planned returns a person's days as they would be without any punch.
func planned(t attendance.Timeline, rules *attendance.Rules, now time.Time) []attendance.Day {
	t.Punches = nil
	t.Corrections = nil
	return attendance.Fold(t, rules, now)
}

// removals returns what each of a person's days would lose. It compares what people have entered, and not what the rules make of
// it: work is removed only if one of its punches is, and a shift with a start window is compared as it was planned. plans returns
// the days without punches, and is called only if there is such a shift.
func removals(before, after []attendance.Day, plans func() (was, is []attendance.Day)) [][]Removed {
	plannedBefore := before
	plannedAfter := after
	if slices.ContainsFunc(before, hasStartWindow) || slices.ContainsFunc(after, hasStartWindow) {
		plannedBefore, plannedAfter = plans()
	}
	kept := punchesOf(after)
	all := make([][]Removed, len(before))
	for i := range before {
		was := &before[i]
		is := &after[i]
		for _, s := range was.Sessions {
			if !kept.has(s.In) || !kept.has(s.Out) {
				all[i] = append(all[i], removedSpan(was, removedWork, s.Start, s.End))
			}
		}
		// Time off takes a shift out of the day, but not out of the plan.
		if excused := len(is.Absences) > len(was.Absences) || is.Holiday != was.Holiday; !excused {
			for _, shift := range shiftsLost(&plannedBefore[i], &plannedAfter[i]) {
				all[i] = append(all[i], removedSpan(was, removedShift, shift.Start, shift.End))
			}
		}
		for _, a := range was.Absences {
			if !slices.ContainsFunc(is.Absences, func(other attendance.Absence) bool { return other.Kind == a.Kind }) {
				all[i] = append(all[i], Removed{Date: was.Date, What: removedAbsence, Kind: a.Kind})
			}
		}
	}
	return all
}

func hasStartWindow(d attendance.Day) bool {
	return slices.ContainsFunc(d.Shifts, func(s attendance.Planned) bool { return s.LatestStart != nil })
}

// shiftsLost returns the shifts of one day that the other does not have with the same times.
func shiftsLost(was, is *attendance.Day) []attendance.Planned {
	return slices.DeleteFunc(slices.Clone(was.Shifts), func(shift attendance.Planned) bool {
		return slices.ContainsFunc(is.Shifts, func(other attendance.Planned) bool {
			return other.Start.Equal(shift.Start) && other.End.Equal(shift.End)
		})
	})
}

// punchTimes has the time of each punch that counts, in microseconds.
type punchTimes map[attendance.ID]int64

func punchesOf(days []attendance.Day) punchTimes {
	all := make(punchTimes)
	add := func(s *attendance.Stamp) {
		if s != nil {
			all[s.ID] = s.At.UnixMicro()
		}
	}
	for i := range days {
		for _, s := range days[i].Sessions {
			add(s.In)
			add(s.Out)
		}
	}
	return all
}

func (p punchTimes) has(s *attendance.Stamp) bool { return s == nil || p[s.ID] == s.At.UnixMicro() }

func removedSpan(day *attendance.Day, what string, start, end time.Time) Removed {
	loc, err := zone.Load(day.Zone)
	if err != nil {
		loc = time.UTC // this cannot happen, because the fold has loaded the zone
	}
	return Removed{Date: day.Date, What: what, Start: start.In(loc).Format("15:04"), End: end.In(loc).Format("15:04")}
}

// gainsContent reports whether a day gets a further session, shift or absence, which need not change its hours.
func gainsContent(day dayPair) bool {
	return len(day.after.Sessions) > len(day.before.Sessions) || len(day.after.Shifts) > len(day.before.Shifts) ||
		len(day.after.Absences) > len(day.before.Absences)
}
