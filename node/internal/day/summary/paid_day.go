package summary

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// PaidDay is what a preview expects a work date with proposed punches to pay.
type PaidDay struct {
	Ins []attendance.ID `json:"ins"` // the proposed clock-ins of the day
	// Seconds is the day's worked time in the export, and Before is that without the proposal.
	Seconds int64 `json:"seconds"`
	Before  int64 `json:"before_seconds"`
	// Doubtful says that some of the day's time does not count for a reason that has a warning of its own, or counts on another date.
	Doubtful bool `json:"doubtful,omitzero"`
}

// PaidDayOf describes a day without and with some proposed punches. Its Ins are empty if it has none of their clock-ins.
func PaidDayOf(before, after *attendance.Day, proposed map[attendance.ID]bool) (day PaidDay) {
	add := func(s *attendance.Stamp) {
		if s != nil && proposed[s.ID] {
			day.Ins = append(day.Ins, s.ID)
		}
	}
	for _, s := range after.Sessions {
		add(s.In)
		day.Doubtful = day.Doubtful || s.In == nil || s.Out == nil
	}
	for i := range after.Unpaired {
		if after.Unpaired[i].Kind == punch.In {
			add(&after.Unpaired[i])
		}
		day.Doubtful = true
	}
	if len(day.Ins) == 0 {
		return day
	}
	day.Doubtful = day.Doubtful || slices.Contains(after.Marks, attendance.MarkOverlap) || slices.Contains(after.Marks, attendance.MarkShortened)
	day.Seconds = OfDay(after).WorkedRounded
	day.Before = OfDay(before).WorkedRounded
	return day
}
