package fold

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// What a new fold version changes in a closed period becomes an adjustment, which no rollback takes back. So closed days
// keep their older result until the refold reaches them, or until an operator rebuilds them. They cannot wait if their
// inputs change, because the difference must be paid and only the new calculation is at hand.

// awaitsRefold reports whether a day is closed, has an older fold version, and may not get the new one for that reason alone.
func (s *Sheet) awaitsRefold(d attendance.Date, known attendance.Inputs) bool {
	if known.FoldVersion >= attendance.FoldVersion || s.exact || s.closedToo {
		return false
	}
	return s.closed(d) && (s.position == nil || !s.position.PassedClosed(d))
}

// heldBack reports whether a fold must leave the day at an index as it is, because it awaits the refold and nothing has
// changed on the dates that can affect it. A change outside the folded days has a fold of its own, which covers both dates.
func (s *Sheet) heldBack(days []attendance.Day, index int) bool {
	day := &days[index]
	known, folded := s.inputs(DayKey{day.Employee, day.Date})
	if !folded || !s.awaitsRefold(day.Date, known) {
		return false
	}
	near := days[max(0, index-affectedForward):min(len(days), index+affectedBack+plansBack+1)]
	return !slices.ContainsFunc(near, s.hasChanged)
}

// hasChanged reports whether a day may differ from the stored one for another reason than the fold version.
func (s *Sheet) hasChanged(day attendance.Day) bool { //nolint:gocritic // slices.ContainsFunc passes values
	key := DayKey{day.Employee, day.Date}
	known, folded := s.inputs(key)
	if !folded {
		// An open date may simply not have its row yet, but closing a period stores every day that counts.
		return day.Inputs.Punches > 0 || (s.closed(day.Date) && counts(&day))
	}
	waitsForTime := !s.Days[key].FoldAgain.IsZero() && s.closed(day.Date)
	return waitsForTime || !sameInputs(known, day.Inputs)
}
