package notify

import (
	"slices"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/direction"
)

// The kinds of reminders. They are derived from a day, and are sent at once or not at all.
const (
	WindowOpen Kind = "start_window_reminder"
	RemindIn   Kind = "clock_in_reminder"
	RemindOut  Kind = "clock_out_reminder"
)

const (
	// remindInAfter and remindOutAfter leave people time to reach the clock.
	remindInAfter  = 2 * time.Minute
	remindOutAfter = 5 * time.Minute
	// remindOutFor is how long after a shift's end a reminder is still useful.
	remindOutFor = 2 * time.Hour
	// foldDelay is how long the sweep usually needs to store a day whose status changes with the time.
	foldDelay = 10 * time.Second
)

// period is the time in which a reminder may be sent.
type period struct{ from, until time.Time }

func (p period) holds(now time.Time) bool { return !now.Before(p.from) && now.Before(p.until) }

func (k Kind) isReminder() bool { return k == WindowOpen || k == RemindIn || k == RemindOut }

// remindersOf returns the reminders that a day calls for if nothing changes, whether or not their time has come. It leaves it
// to the day's status to say who is expected, so leave, holidays, trips and grace periods need no rule here.
func remindersOf(day *attendance.Day) (list []*Notice) {
	add := func(kind Kind, from, until time.Time) {
		ref := strconv.FormatInt(from.Unix(), 10) // a shift that a manager moves gets its reminder again
		if slices.ContainsFunc(list, func(n *Notice) bool { return n.Kind == kind && n.Ref == ref }) {
			return
		}
		list = append(list, &Notice{
			Employee: day.Employee, Kind: kind, Ref: ref, From: day.Date, To: day.Date,
			Day: day, period: period{from, until},
		})
	}
	planned := plannedWork(day)
	remindOut := func(end time.Time) {
		if day.Status == attendance.OnBreak && slices.ContainsFunc(planned, func(other period) bool { return other.until.After(end) }) {
			return // A break is one way to punch the time until further work.
		}
		if after := planned.outReminder(end); clockedInAt(day).Before(end) && after.from.Before(after.until) {
			add(RemindOut, after.from, after.until)
		}
	}
	for _, overtime := range day.ApprovedOvertime {
		if isAtWork(day) {
			remindOut(overtime.End)
		} else if !planned.leadsInto(overtime.Start) && missesOvertime(day, overtime) {
			add(RemindIn, overtime.Start.Add(remindInAfter), overtime.End)
		}
	}
	ordinary := len(day.Absences) == 0 && day.Holiday == ""
	for i := range day.Shifts {
		shift := &day.Shifts[i]
		switch {
		case isAtWork(day):
			remindOut(shift.End)
		case i == 0 && day.Status == attendance.Expected && shift.LatestStart != nil && ordinary:
			add(WindowOpen, shift.Start.Add(remindInAfter), *shift.LatestStart)
		case i == 0 && day.Status == attendance.Absent, i > 0 && ordinary && misses(day, i):
			add(RemindIn, direction.InDue(shift).Add(remindInAfter), shift.End)
		}
	}
	return list
}

// work is a day's shifts and approved overtime, in any order.
type work []period

func plannedWork(day *attendance.Day) (list work) {
	for _, shift := range day.Shifts {
		list = append(list, period{shift.Start, shift.End})
	}
	for _, overtime := range day.ApprovedOvertime {
		list = append(list, period{overtime.Start, overtime.End})
	}
	return list
}

// outReminder returns when to remind someone who is still clocked in after an end. That is only until further work begins, and so
// never if the work goes on.
func (w work) outReminder(end time.Time) period {
	due := end.Add(remindOutAfter)
	reminder := period{due, due.Add(remindOutFor)}
	for _, other := range w {
		if other.until.After(end) && other.from.Before(reminder.until) {
			reminder.until = other.from
		}
	}
	return reminder
}

// leadsInto reports whether earlier work lasts until a start, for which no clock-in is then needed.
func (w work) leadsInto(start time.Time) bool {
	return slices.ContainsFunc(w, func(other period) bool {
		return other.from.Before(start) && !other.until.Add(remindOutAfter).Before(start)
	})
}

// missesOvertime reports whether a day has no punch that could be for some approved overtime.
func missesOvertime(day *attendance.Day, overtime attendance.ApprovedSpan) bool {
	came := slices.ContainsFunc(day.Sessions, func(s attendance.Session) bool { return s.Out == nil || s.End.After(overtime.Start) })
	explained := len(day.Unpaired) == 0 && day.Inputs.Punches <= 2*(len(day.Sessions)+len(day.Breaks))
	return day.Status != attendance.NotEmployed && explained && !came
}

func isAtWork(day *attendance.Day) bool {
	return day.Status == attendance.Working || day.Status == attendance.OnBreak
}

// clockedInAt returns the beginning of a day's last session.
func clockedInAt(day *attendance.Day) time.Time {
	if len(day.Sessions) == 0 {
		return time.Time{}
	}
	return day.Sessions[len(day.Sessions)-1].Start
}

// misses reports whether a day has no punch for one of its later shifts. Its status speaks only of the first. Some
// pairings ignore the punches in the middle of a day, so a return may look like a late end, or like nothing at all.
func misses(day *attendance.Day, shift int) bool {
	expected := []attendance.Status{attendance.Absent, attendance.Present, attendance.Late, attendance.LeftEarly}
	before := day.Shifts[shift-1].End
	halfway := before.Add(day.Shifts[shift].Start.Sub(before) / 2)
	came := slices.ContainsFunc(day.Sessions, func(s attendance.Session) bool {
		return !s.Start.Before(before) || s.End.After(halfway)
	})
	tapped := slices.ContainsFunc(day.Unpaired, func(s attendance.Stamp) bool { return s.At.After(before) })
	explained := day.Inputs.Punches <= 2*len(day.Sessions)
	return slices.Contains(expected, day.Status) && explained && !came && !tapped
}

// nextLook returns when a stored day may call for a reminder that it does not call for yet, or zero.
func nextLook(day *attendance.Day, now time.Time) time.Time {
	undecided := day.Status == attendance.Expected || day.Status == attendance.NotKnownYet
	if !undecided || len(day.Shifts) == 0 || !now.Before(day.Shifts[0].End) {
		return time.Time{}
	}
	return day.FoldAgainAt.Add(foldDelay)
}

// confirm returns the reminder as the days that were just folded from the committed punches call for it, or nil. They begin
// on the date before the reminder's.
func (c *Company) confirm(n *Notice, person Folded, now time.Time) *Notice {
	if n.Kind == RemindOut && person.worksOvertime(now) {
		return nil
	}
	days := person.Days
	for i := range days {
		day := &days[i]
		// Someone who is still clocked in from the date before needs no clock-in.
		if day.Date != n.From && isAtWork(day) {
			return nil
		}
	}
	for i := range days {
		for _, current := range remindersOf(&days[i]) {
			if current.Key() == n.Key() && current.period.holds(now) && c.certain(current, now) {
				return current
			}
		}
	}
	return nil
}

// worksOvertime reports whether the person has asked or is allowed to work outside her shift at this time. Her day lists only
// accepted requests, and none before the rules version 6.
func (f Folded) worksOvertime(now time.Time) bool {
	return slices.ContainsFunc(f.Corrections, func(c attendance.Correction) bool {
		wanted := c.DecidesTime() && c.Source != attendance.DeclinedTime && c.Decision != attendance.Refused
		voids := func(v attendance.Correction) bool {
			return v.Op == attendance.OpVoid && v.Target == c.ID && v.Decision == attendance.Accepted
		}
		return wanted && !slices.ContainsFunc(f.Corrections, voids) && period{c.From, c.Until.Add(remindOutAfter)}.holds(now)
	})
}
