package effect

import (
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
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

// planned returns a person's days as they would be without any punch, with one more date at each end.
func planned(t attendance.Timeline, rules *attendance.Rules, now time.Time) []attendance.Day {
	t.Punches = nil
	t.Corrections = nil
	t.From--
	t.To++
	return attendance.Fold(t, rules, now)
}

// lostPunches returns the punches that a draft voids, or gives to another holder of their badge.
func lostPunches(stored, edited *attendance.Timeline) map[attendance.ID]bool {
	lost := make(map[attendance.ID]bool)
	for i := range stored.Punches {
		lost[stored.Punches[i].ID] = true
	}
	for i := range edited.Punches {
		delete(lost, edited.Punches[i].ID)
	}
	for _, c := range edited.Corrections[len(stored.Corrections):] {
		lost[c.Target] = true
	}
	return lost
}

// removals returns what each of a person's days would lose. It compares what people have entered, and not what the rules make of
// it: work is removed only if one of its punches is lost, and shifts are compared as they were planned, whatever their work date.
// plans returns the days that planned gives, and is called only if a shift may be lost.
func removals(before, after []attendance.Day, lost map[attendance.ID]bool, plans func() (was, is []attendance.Day)) [][]Removed {
	plans = sync.OnceValues(plans)
	isLost := func(s *attendance.Stamp) bool { return s != nil && lost[s.ID] }
	all := make([][]Removed, len(before))
	for i := range before {
		was := &before[i]
		is := &after[i]
		for _, s := range was.Sessions {
			if isLost(s.In) || isLost(s.Out) {
				all[i] = append(all[i], removedSpan(was, removedWork, s.Start, s.End))
			}
		}
		// Time off takes a shift out of the day, but not out of the plan.
		excused := len(is.Absences) > len(was.Absences) || is.Holiday != was.Holiday
		if !excused && len(shiftsLost(was, after[i:i+1])) > 0 {
			plannedBefore, plannedAfter := plans()
			for _, shift := range shiftsLost(&plannedBefore[i+1], plannedAfter[i:i+3]) {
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

// shiftsLost returns the shifts of a day that none of the others has with the same times.
func shiftsLost(day *attendance.Day, others []attendance.Day) []attendance.Planned {
	lost := slices.Clone(day.Shifts)
	for i := range others {
		for _, other := range others[i].Shifts {
			lost = slices.DeleteFunc(lost, func(shift attendance.Planned) bool {
				return other.Start.Equal(shift.Start) && other.End.Equal(shift.End)
			})
		}
	}
	return lost
}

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
