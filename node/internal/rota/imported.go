package rota

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// MergeImported returns the shifts that a file gives a date. A file can state only times, a break, a site and a job, so a shift
// whose times stay the same is copied whole, and takes only what the file states. noBreak says that the file states a break of
// zero length, which is different from saying nothing.
func MergeImported(planned, imported *attendance.Shift, noBreak bool) *attendance.Shift {
	before := unchain(planned)
	list := unchain(imported)
	worksTwice := len(working(imported)) > 1
	for i, stated := range list {
		same := slices.IndexFunc(before, func(old attendance.Shift) bool {
			return old.Start == stated.Start && old.End%minutesPerDay == stated.End%minutesPerDay && old.Standby == stated.Standby
		})
		if same >= 0 {
			list[i] = merge(before[same], stated, noBreak)
		}
		if worksTwice {
			// These need a date with a single shift.
			list[i].Flexible = false
			list[i].TargetMinutes = 0
			list[i].StartWindowMinutes = 0
		}
	}
	// The day off in return belongs to the date, whatever its times are.
	return pairedWith(chain(list), PairOf(planned))
}

func merge(old, stated attendance.Shift, noBreak bool) attendance.Shift {
	shift := old
	shift.Site = cmp.Or(stated.Site, old.Site)
	shift.Job = cmp.Or(stated.Job, old.Job)
	switch {
	case stated.Lunch != nil && old.Lunch != nil && *stated.Lunch == *old.Lunch:
	case stated.Lunch == nil && old.Lunch != nil && stated.TargetMinutes == minutes(old.Start, old.End)-minutes(old.Lunch.Start, old.Lunch.End):
		// The file gives the length of the planned lunch.
	case stated.Lunch != nil, stated.TargetMinutes > 0, noBreak && !old.Flexible:
		shift.Lunch = stated.Lunch
		shift.TargetMinutes = stated.TargetMinutes
	}
	return shift
}

// DropsLunch reports whether a date keeps some work, but has fewer lunches than before.
func DropsLunch(before, after *attendance.Shift) bool {
	lunches := func(first *attendance.Shift) int {
		return len(slices.DeleteFunc(unchain(first), func(s attendance.Shift) bool { return s.Lunch == nil }))
	}
	return len(working(after)) > 0 && lunches(after) < lunches(before)
}

// PaysUsualLunch reports whether a date's only shift has no break, although it spans the lunch that the company would deduct if
// nothing were planned.
func PaysUsualLunch(first *attendance.Shift, settings *attendance.Settings) bool {
	list := working(first)
	usual := settings.UsualLunch
	if len(list) != 1 || usual == nil || list[0].Lunch != nil || list[0].TargetMinutes > 0 {
		return false
	}
	return list[0].Start < usual.Start && int(usual.End-list[0].Start) < minutes(list[0].Start, list[0].End)
}
