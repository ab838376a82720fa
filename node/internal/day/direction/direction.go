// Package direction tells whether a punch clocked someone in or out. It applies no pairing rule of its own: it folds the
// person's days, so that a kiosk says what the timesheet will say.
package direction

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/punch"
)

// longestRun is the longest time between a repeated tap and the tap that counts in its place. If no tap that counts is this
// close, the direction is left unknown.
const longestRun = 10 * time.Minute

// Result is how a punch counts. It is zero for a punch that neither starts nor ends a session, nor changes its job.
type Result struct {
	Kind     punch.Kind `json:"counts_as,omitempty"`
	At       time.Time  `json:"at,omitzero"`
	Repeated bool       `json:"repeated,omitzero"` // a neighbouring punch, made at At, counts instead of this one
	Switched bool       `json:"switched,omitzero"` // the punch changed the job of a session without ending it
}

// OutDue returns the time until which a clock-out is still expected because of the day's shifts or its approved overtime, even
// if the company's longest session has passed by then. It is zero for a day with neither.
func OutDue(d *attendance.Day) (due time.Time) {
	const afterShift = 3 * time.Hour // the same margin as in attendance.Fold
	if n := len(d.Shifts); n > 0 {
		due = d.Shifts[n-1].End.Add(afterShift)
	}
	if n := len(d.ApprovedOvertime); n > 0 {
		due = times.Later(due, d.ApprovedOvertime[n-1].End.Add(afterShift))
	}
	return due
}

// Of returns how a punch counts, and whether the timeline has it.
func Of(id attendance.ID, t attendance.Timeline, rules *attendance.Rules, now time.Time) (result Result, found bool) {
	i := slices.IndexFunc(t.Punches, func(p attendance.Punch) bool { return p.ID == id })
	if i < 0 {
		return Result{}, false
	}
	made := t.Punches[i]
	nearest := longestRun
	if made.Kind == punch.BreakStart || made.Kind == punch.BreakEnd {
		return Result{}, true
	}
	consider := func(kind punch.Kind, s *attendance.Stamp) {
		switch {
		case s == nil:
		case s.ID == id:
			result = Result{Kind: kind, At: s.At}
			nearest = 0
		case s.At.Sub(made.At).Abs() < nearest:
			result = Result{Kind: kind, At: s.At, Repeated: true}
			nearest = s.At.Sub(made.At).Abs()
		}
	}
	for _, day := range attendance.Fold(t, rules, now) {
		if slices.ContainsFunc(day.Unpaired, func(s attendance.Stamp) bool { return s.ID == id }) {
			return Result{}, true
		}
		if i := slices.IndexFunc(day.Switches, func(s attendance.Stamp) bool { return s.ID == id }); i >= 0 {
			return Result{Kind: punch.In, At: day.Switches[i].At, Switched: true}, true
		}
		for _, s := range day.Sessions {
			consider(punch.In, s.In)
			consider(punch.Out, s.Out)
		}
	}
	return result, true
}

// InDue returns the time after which an arrival for a shift is late, before any grace.
func InDue(shift *attendance.Planned) time.Time {
	if shift.LatestStart == nil {
		return shift.Start
	}
	return *shift.LatestStart
}
