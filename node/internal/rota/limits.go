package rota

import (
	"cmp"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/punch"
)

// Limits are one person's limits on planned hours and times. Exceeding a limit only causes a warning. A zero field means
// that there is no limit.
type Limits struct {
	DayMinutes  int              `json:"day_minutes,omitzero"`
	WeekMinutes int              `json:"week_minutes,omitzero"`
	Earliest    attendance.Clock `json:"earliest_start,omitzero"`
	// Latest is a time on the same day if it is after Earliest, and otherwise a time on the next day.
	Latest attendance.Clock `json:"latest_end,omitzero"`
}

// Validate names the first member that is out of range.
func (l *Limits) Validate() error {
	switch {
	case l.DayMinutes < 0 || l.DayMinutes > minutesPerDay:
		return punch.InvalidField("day_minutes", "must be from 0 to %d, is %d", minutesPerDay, l.DayMinutes)
	case l.WeekMinutes < 0 || l.WeekMinutes > week*minutesPerDay:
		return punch.InvalidField("week_minutes", "must be from 0 to %d, is %d", week*minutesPerDay, l.WeekMinutes)
	case l.Earliest >= minutesPerDay:
		return punch.InvalidField("earliest_start", "must be before 24:00")
	}
	return nil
}

// work returns the planned working time of a date, without lunches, required breaks and the gaps between shifts. A stated
// target replaces all that. A flexible shift has nothing else, because its start and end are only a window for the work.
func (p Page) work(day *attendance.RosterDay) time.Duration {
	if day.Expected.From.IsZero() {
		return 0
	}
	expected := day.Expected.Until.Sub(day.Expected.From)
	shifts := working(day.Shift)
	if day.Flexible || shifts[0].TargetMinutes > 0 {
		return min(time.Duration(shifts[0].TargetMinutes)*time.Minute, expected)
	}
	var sum time.Duration
	for _, s := range shifts {
		start, end := spanOf(day, &s)
		sum += max(end.Sub(start), 0)
		if s.Lunch != nil {
			lunch := Instant(day.Date, s.Start+attendance.Clock(minutes(s.Start, s.Lunch.Start)), start.Location())
			if lunch.After(start) && lunch.Before(end) {
				sum -= time.Duration(minutes(s.Lunch.Start, s.Lunch.End)) * time.Minute
			}
		}
	}
	for _, b := range p.breaks(day) {
		sum = min(sum, max(expected-time.Duration(b.Minutes)*time.Minute, time.Duration(b.AfterMinutes)*time.Minute))
	}
	return sum
}

// breaks returns the breaks that a date requires: those of its work pattern, or else those of its site or the company.
func (p Page) breaks(day *attendance.RosterDay) []attendance.Break {
	var pattern *attendance.Schedule
	for i := range p.Rules.Schedules {
		s := &p.Rules.Schedules[i]
		if s.Name == day.Schedule && s.EffectiveFrom <= day.Date && (pattern == nil || s.EffectiveFrom > pattern.EffectiveFrom) {
			pattern = s
		}
	}
	if pattern != nil && (len(pattern.Breaks) > 0 || pattern.IgnoreCompanyPay) {
		return pattern.Breaks
	}
	if pay := settingsOn(p.Rules.Settings, day.Date).At(day.Site).Pay; pay != nil {
		return pay.Breaks
	}
	return nil
}

// spanOf returns the part of one shift that remains to be worked after holidays and leave. If nothing remains, start is not
// before end.
func spanOf(day *attendance.RosterDay, s *attendance.Shift) (start, end time.Time) {
	left := remaining(day, s)
	loc := left.From.Location()
	start = Instant(day.Date, s.Start, loc)
	end = Instant(day.Date, s.Start+attendance.Clock(minutes(s.Start, s.End)), loc)
	start = times.Later(left.From, start)
	end = times.Earlier(left.Until, end)
	return start, end
}

// weekUntil adds up the planned work in the week that contains date, from the start of that week up to and including last.
// days must cover those dates.
func (p Page) weekUntil(days []attendance.RosterDay, date, last attendance.Date) (sum time.Duration) {
	settings := settingsOn(p.Rules.Settings, date)
	first := date - attendance.Date((int(date.Time().Weekday())-int(settings.WeekStart)+week)%week)
	for d := first; d <= min(last, first+week-1); d++ {
		sum += p.work(&days[d-days[0].Date])
	}
	return sum
}

// stricter returns the lower of two limits, where 0 is no limit.
func stricter(a, b int) int { return cmp.Or(min(a, b), a, b) }

// exceeded returns by how much a date's shifts go beyond each limit. The person's own limits may be nil. They can tighten
// the longest day and week of the company or the date's site, but not lift them, because the timesheet marks those anyway.
func (p Page) exceeded(own *Limits, day *attendance.RosterDay, inWeek time.Duration) (list []Warning) {
	if day.Expected.From.IsZero() {
		return nil
	}
	l := *cmp.Or(own, &Limits{})
	shared := settingsOn(p.Rules.Settings, day.Date).At(day.Site).Limits
	l.DayMinutes = stricter(l.DayMinutes, shared.DayMinutes)
	l.WeekMinutes = stricter(l.WeekMinutes, shared.WeekMinutes)

	over := func(kind string, applies bool, by time.Duration) {
		if applies && by > 0 {
			list = append(list, Warning{kind, int64(by.Seconds())})
		}
	}
	loc := day.Expected.From.Location()
	latest := l.Latest
	if latest <= l.Earliest {
		latest += minutesPerDay
	}
	over("day_hours", l.DayMinutes > 0, p.work(day)-time.Duration(l.DayMinutes)*time.Minute)
	over("week_hours", l.WeekMinutes > 0, inWeek-time.Duration(l.WeekMinutes)*time.Minute)
	over("early_start", l.Earliest > 0 && !day.Flexible, Instant(day.Date, l.Earliest, loc).Sub(day.Expected.From))
	over("late_end", l.Latest > 0 && !day.Flexible, day.Expected.Until.Sub(Instant(day.Date, latest, loc)))
	return list
}
