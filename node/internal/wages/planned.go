package wages

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// Lead is how many earlier dates count towards the overtime of a date. A week can have 13 when its first weekday changes.
	Lead = 12
	// longestPause is how much of a shift without work is taken as a break. The rest, as in a flexible frame, comes off its ends.
	longestPause = 2 * time.Hour
)

// AsPlanned returns the days of a timeline as they would be if the person worked exactly her shifts. It makes up the punches and
// folds them, so that the plan gets its overtime, premiums and breaks from the same rules as real work.
func AsPlanned(t attendance.Timeline, rules *attendance.Rules) []attendance.Day {
	wanted := int(t.To - t.From + 1)
	t = withoutWork(t, max(t.From-Lead, attendance.MinDate), t.To)
	afterwards := (t.To + Lead).Time()
	days := attendance.Fold(t, rules, afterwards)
	lunches := lunchesOf(t, rules)
	var busyUntil time.Time
	for i := range days {
		var own []attendance.Punch
		for _, s := range stretchesOf(&days[i], lunches) {
			if s.beginAt(busyUntil) {
				own = s.appendPunches(own)
				busyUntil = s.out
			}
		}
		t.Punches = append(t.Punches, own...)
	}
	for i := range t.Punches {
		binary.BigEndian.PutUint64(t.Punches[i].ID[:], uint64(i)+1)
	}
	if len(t.Punches) > 0 {
		days = attendance.Fold(t, rules, afterwards)
	}
	return days[len(days)-wanted:]
}

// withoutWork returns only the plans of a timeline, for some dates.
func withoutWork(t attendance.Timeline, from, to attendance.Date) attendance.Timeline {
	t.From = from
	t.To = to
	t.Punches = nil
	t.Corrections = nil
	t.Sources = nil
	t.AllSources = nil
	return t
}

// stretch is the time from a clock-in to its clock-out, with a break that may be empty.
type stretch struct {
	in, out time.Time
	breakAt time.Time
	pause   time.Duration
}

func (s *stretch) work() time.Duration { return s.out.Sub(s.in) - s.pause }

// lunchesOf returns the planned lunches in order, beginning with the date before the timeline's, whose night shift may count in it.
func lunchesOf(t attendance.Timeline, rules *attendance.Rules) (list []attendance.Span) {
	const day = 24 * 60
	t.From = max(t.From-1, attendance.MinDate)
	roster := attendance.RosterOf(t, rules)
	for i := range roster {
		plan := &roster[i]
		year, month, date := plan.Date.Time().Date()
		for shift := plan.Shift; shift != nil && !plan.Expected.From.IsZero(); shift = shift.Next {
			if shift.Lunch == nil {
				continue
			}
			minute := int(shift.Start) + (int(shift.Lunch.Start)-int(shift.Start)+day)%day
			length := (int(shift.Lunch.End) - int(shift.Lunch.Start) + day) % day
			start := time.Date(year, month, date, 0, minute, 0, 0, plan.Expected.From.Location())
			list = append(list, attendance.Span{From: start, Until: start.Add(time.Duration(length) * time.Minute)})
		}
	}
	return list
}

// stretchesOf returns the stretches in which a day's shifts give exactly its target.
func stretchesOf(d *attendance.Day, lunches []attendance.Span) []stretch {
	excess := -time.Duration(d.Totals.Target) * time.Second
	for _, away := range d.AbsenceTotals {
		excess += time.Duration(away.WorkedSeconds) * time.Second
	}
	list := make([]stretch, len(d.Shifts))
	longest := 0
	for i, shift := range d.Shifts {
		s := stretch{in: shift.Start, out: shift.End}
		next, _ := slices.BinarySearchFunc(lunches, s.in, func(lunch attendance.Span, in time.Time) int { return lunch.From.Compare(in) })
		if next < len(lunches) && lunches[next].From.After(s.in) && lunches[next].Until.Before(s.out) {
			s.breakAt = lunches[next].From
			s.pause = lunches[next].Until.Sub(s.breakAt)
		}
		list[i] = s
		excess += s.work()
		if s.work() > list[longest].work() {
			longest = i
		}
	}
	for i := range list {
		s := &list[(longest+i)%len(list)]
		cut := min(max(excess, 0), s.work())
		s.shorten(cut)
		excess -= cut
	}
	return list
}

func (s *stretch) shorten(by time.Duration) {
	longer := min(by, max(longestPause-s.pause, 0))
	s.pause += longer
	early := ((by - longer) / 2).Truncate(time.Minute)
	s.in = s.in.Add(early)
	s.out = s.out.Add(early + longer - by)
	if !s.breakAt.After(s.in) || !s.breakAt.Add(s.pause).Before(s.out) {
		s.breakAt = s.in.Add((s.work() / 2).Truncate(time.Minute))
	}
}

// beginAt cuts off what lies before a time, because nobody works two overlapping shifts at once. It reports whether work is left.
func (s *stretch) beginAt(earliest time.Time) bool {
	if s.in.Before(earliest) {
		s.in = earliest
		if !s.breakAt.After(s.in) {
			s.pause = 0
		}
	}
	return s.work() > 0
}

func (s *stretch) appendPunches(list []attendance.Punch) []attendance.Punch {
	add := func(kind punch.Kind, at time.Time) { list = append(list, attendance.Punch{Kind: kind, At: at}) }
	if last := len(list) - 1; last >= 0 && list[last].At.Equal(s.in) {
		list = list[:last] // nobody clocks out between two shifts of a day that touch
	} else {
		add(punch.In, s.in)
	}
	if s.pause > 0 {
		add(punch.BreakStart, s.breakAt)
		add(punch.BreakEnd, s.breakAt.Add(s.pause))
	}
	add(punch.Out, s.out)
	return list
}
