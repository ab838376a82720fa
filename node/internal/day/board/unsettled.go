package board

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
)

// Unsettled says what can still change the days of a period after the boundary of its last date.
type Unsettled struct {
	FoldsPending bool                  // corrections or changes to the roster have not been applied to the hours yet
	Open         bool                  // a session is open
	LatestIn     time.Time             // the latest start of a session without a clock-out; zero if there is none
	Unread       bool                  // there may be more sessions without a clock-out than Note has seen
	Schedules    []attendance.Schedule // all versions; those of one name in the order of their dates
	Shifts       []*attendance.Shift   // the rota's shifts on the last date
	Zones        []string              // the personal time zones of those who are employed on the last date
	OtherZones   []string              // the personal time zones of everybody else

	outDue time.Time // the latest clock-out that the shifts and the approved overtime of unended sessions allow
}

// Note records the sessions of a day that have no clock-out.
func (u *Unsettled) Note(day *attendance.Day) {
	for _, s := range day.Sessions {
		open := s.State == attendance.SessionOpen
		u.Open = u.Open || open
		if open || s.State == attendance.SessionMissingOut {
			u.LatestIn = times.Later(u.LatestIn, s.Start)
			u.outDue = times.Later(u.outDue, direction.OutDue(day))
		}
	}
}

// End returns the time up to which all sources must have reported before a period with the last date d may be closed.
// That can be later than the day boundary, because a night shift ends after it, and because a clock-out can still follow
// its clock-in for as long as the longest session lasts.
func (u *Unsettled) End(d attendance.Date, s attendance.Settings, loc *time.Location) time.Time {
	end := EndOf(d, s, loc)
	in := u.LatestIn
	if u.Unread {
		in = times.Later(in, end)
	}
	end = times.Later(times.Later(end, u.outDue), in.Add(time.Duration(s.LongestSessionMinutes)*time.Minute))
	inForce := make(map[string]*attendance.Schedule)
	for i := range u.Schedules {
		if v := &u.Schedules[i]; v.EffectiveFrom <= d && len(v.Cycle) > 0 {
			inForce[v.Name] = v
		}
	}
	next := (d + 1).Time()
	shifts := slices.Clone(u.Shifts)
	for _, v := range inForce {
		n := len(v.Cycle)
		shifts = append(shifts, v.Cycle[(int(d-v.CycleStart)%n+n)%n])
	}
	for _, shift := range shifts {
		for shift != nil && shift.Next != nil {
			shift = shift.Next
		}
		if shift != nil && shift.End <= shift.Start {
			end = times.Later(end, time.Date(next.Year(), next.Month(), next.Day(), 0, int(shift.End)+shift.StartWindowMinutes, 0, 0, loc))
		}
	}
	return end
}
