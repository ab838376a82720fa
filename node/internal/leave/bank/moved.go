package bank

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Moved says that overtime of a record's work date has gone to another date, so that the settled hours follow it. Either a change has
// turned that overtime into regular work and as much of the other date's work into overtime, as when a weekly rule becomes a daily one.
// Or the work itself now counts for another date, as when a night shift is dated by its end.
type Moved struct {
	Date    attendance.Date `json:"date"`
	Seconds int64           `json:"seconds"`
	// Banked and Paid are the overtime that the date had before.
	Banked int64 `json:"banked_seconds"`
	Paid   int64 `json:"paid_seconds"`
	// WithWork says that the work has moved too. The hours are then those that the date has beyond Worked, so that a correction
	// which removes them takes nothing from the rest of that day.
	WithWork bool  `json:"with_work,omitzero"`
	Worked   int64 `json:"worked_seconds,omitzero"`
}

// WeekReach is the most days between two dates that share their weekly overtime.
const WeekReach attendance.Date = 6

// stillMoved returns a record's moves without those to dates that its hours have left, because the overtime of such a date may have
// been used since. Hours that a correction has removed keep all moves, because their work may be entered again.
func (f *found) stillMoved(list []Moved) []Moved {
	return slices.DeleteFunc(slices.Clone(list), func(m Moved) bool { return f.on[m.Date] == 0 && len(f.gone) == 0 })
}

type span struct{ start, end time.Time }

func spansOf(day *attendance.Day) (list []span) {
	for i := range day.Sessions {
		list = append(list, span{day.Sessions[i].Start, day.Sessions[i].End})
	}
	return list
}

func overlap(some, others []span) bool {
	return slices.ContainsFunc(some, func(s span) bool {
		return slices.ContainsFunc(others, func(o span) bool { return s.start.Before(o.end) && o.start.Before(s.end) })
	})
}

// gave and got report whether work has passed from a date to an adjacent one, or the other way round.
func (all Changes) gave(date attendance.Date) bool {
	return overlap(all[date].was, slices.Concat(all[date-1].is, all[date+1].is))
}

func (all Changes) got(date attendance.Date) bool {
	return overlap(all[date].is, slices.Concat(all[date-1].was, all[date+1].was))
}

// shifts reports whether overtime may have gone from a date to another.
func (all Changes) shifts(date attendance.Date) bool {
	c := all[date]
	return (c.gainedWork() < 0 && all.gave(date)) || (c.gainedOvertime() < 0 && c.After.Regular() > c.Before.Regular())
}

// redates reports whether a date has given or got work.
func (all Changes) redates(date attendance.Date) bool { return all.gave(date) || all.got(date) }

// tracer finds out what has become of a day's overtime, from the changes of the other dates.
type tracer struct {
	changes Changes
	// The seconds of settled hours that lie in each date, before and after the changes.
	before, after map[attendance.Date]int64
	removed       map[attendance.Date]int64 // by the date whose overtime a loss of work has explained
	moved         map[attendance.Date]int64 // by the date whose new overtime has explained some
}

// follow tells some records where the changes take their hours. Hours that leave with their work choose first, because the others
// can still be found on their own dates.
func (a *Account) follow(records []Settled, changes Changes) {
	before := a.findBefore(a.replaced(records), changes)
	displaced := make([]int64, len(records)) // the seconds that are a debt because other dates have lost work
	for i := range records {
		if s := &records[i]; s.Regular != nil {
			displaced[i] = max(before[s.WorkDate].notOvertime()-*s.Regular, 0)
			s.Regular = nil // until it is known where the hours have gone
		}
	}
	after := a.findAfter(a.replaced(records), changes)
	t := tracer{changes, secondsByDate(before), secondsByDate(after), make(map[attendance.Date]int64), make(map[attendance.Date]int64)}
	for i := range records {
		if s := &records[i]; slices.ContainsFunc(s.Dates(), changes.redates) {
			t.followWork(s, after[s.WorkDate].missing()-before[s.WorkDate].missing())
		}
	}
	for i := range records {
		t.followWeek(&records[i])
	}
	after = a.findAfter(a.replaced(records), changes)
	for i := range records {
		s := &records[i]
		s.limitRegular(before[s.WorkDate], after[s.WorkDate], displaced[i], changes)
	}
	a.placeRest(records, changes, missingOf(before)+changes.removedWork())
}

// limitRegular keeps the correction of a week from deducting used hours from pay. after must have been found without such a limit.
func (s *Settled) limitRegular(before, after *found, displaced int64, changes Changes) {
	more := after.notOvertime() - before.notOvertime()
	lost := changes.lostNear(s.WorkDate)
	if slices.ContainsFunc(s.Moved, func(m Moved) bool { return !m.WithWork }) {
		lost += changes.lostOn(s.WorkDate) // the overtime lies on another date, which loses it with any work of the week
	} else {
		more -= changes.lostOn(s.WorkDate) // these hours are the date's own again when their work is entered again
	}
	if displaced += max(min(more, lost), 0); displaced > 0 {
		s.Regular = new(max(after.notOvertime()-displaced, 0))
	}
}

// placeRest holds the law that only removed work makes a debt. After several changes, records can compete for the same hours of a date.
// Those that lose go to the nearest overtime that no record has, and then to any work, until no more seconds are missing than allowed.
func (a *Account) placeRest(records []Settled, changes Changes, allowed int64) {
	results := a.findAfter(a.replaced(records), changes)
	try := func(s *Settled, date attendance.Date, anyWork bool) {
		day := changes[date].After
		m := Moved{Date: date, Seconds: min(missingOf(results)-allowed, results[s.WorkDate].missing(), day.WorkedRounded-secondsByDate(results)[date])}
		if m.Seconds <= 0 {
			return
		}
		if anyWork {
			m = Moved{Date: date, Seconds: m.Seconds, Banked: day.BankedRounded, Paid: day.Overtime(), WithWork: true, Worked: day.WorkedRounded - m.Seconds}
		}
		without := s.Moved
		s.Moved = append(slices.Clone(without), m)
		if with := a.findAfter(a.replaced(records), changes); anyWork || missingOf(with) < missingOf(results) {
			results = with
		} else {
			s.Moved = without
		}
	}
	for _, anyWork := range []bool{false, true} {
		for i := 0; i < len(records) && missingOf(results) > allowed; i++ {
			for _, date := range changes.nearestTo(records[i].WorkDate) {
				try(&records[i], date, anyWork)
			}
		}
	}
}

// removedWork returns the seconds that the changes have taken away, and not given to another date.
func (all Changes) removedWork() (seconds int64) {
	var redated int64
	for date, c := range all {
		if all.redates(date) {
			redated += c.gainedWork()
		} else {
			seconds += max(-c.gainedWork(), 0)
		}
	}
	return seconds + max(-redated, 0)
}

// lostOn returns the work that a date has lost, unless that has gone to another date.
func (all Changes) lostOn(date attendance.Date) int64 {
	if all.redates(date) {
		return 0
	}
	return max(-all[date].gainedWork(), 0)
}

// lostNear returns the work that the other dates have lost which can share a week with one. New work does not make up for it, because
// that may lie in another week.
func (all Changes) lostNear(near attendance.Date) (seconds int64) {
	for date := near - WeekReach; date <= near+WeekReach; date++ {
		if date != near {
			seconds += all.lostOn(date)
		}
	}
	return seconds
}

// nearestTo returns the changed dates in the order of their distance from one date.
func (all Changes) nearestTo(origin attendance.Date) []attendance.Date {
	distance := func(date attendance.Date) attendance.Date { return max(date-origin, origin-date) }
	return slices.SortedFunc(maps.Keys(all), func(x, y attendance.Date) int {
		return cmp.Or(cmp.Compare(distance(x), distance(y)), cmp.Compare(x, y))
	})
}

func missingOf(results map[attendance.Date]*found) (seconds int64) {
	for _, f := range results {
		seconds += f.missing()
	}
	return seconds
}

func secondsByDate(results map[attendance.Date]*found) map[attendance.Date]int64 {
	sums := make(map[attendance.Date]int64)
	for _, f := range results {
		for date, seconds := range f.on {
			sums[date] += seconds
		}
	}
	return sums
}

// followWeek explains the overtime that has become regular work. As far as other dates have lost work, the hours count as removed.
// As far as other dates have gained overtime, they have moved.
func (t *tracer) followWeek(s *Settled) {
	own := t.changes[s.WorkDate]
	regular := own.After.Regular() - own.Before.Regular()
	var others []attendance.Date
	lost := t.changes.lostNear(s.WorkDate)
	for date := s.WorkDate - WeekReach; date <= s.WorkDate+WeekReach; date++ {
		if _, changed := t.changes[date]; changed && date != s.WorkDate {
			others = append(others, date)
			lost -= t.removed[date]
		}
	}
	t.removed[s.WorkDate] = max(min(lost, regular), 0)
	regular -= t.removed[s.WorkDate]

	for _, date := range others {
		c := t.changes[date]
		gained := c.gainedOvertime()
		if !t.changes.got(date) {
			gained = min(gained, c.Before.Regular()-c.After.Regular()) // new work is other overtime
		}
		if seconds := min(regular, gained-t.moved[date], c.After.WorkedRounded-t.after[date]); seconds > 0 {
			s.Moved = append(s.Moved, t.move(date, seconds))
			regular -= seconds
		}
	}
}

// followWork explains the settled hours that have left with their work. If a row of shifts moves by a date each, only the date after
// the last one gains hours, so any date of the row can have them. The nearest comes first, and new overtime before new regular work.
func (t *tracer) followWork(s *Settled, missing int64) {
	others := slices.DeleteFunc(t.changes.nearestTo(s.WorkDate), func(date attendance.Date) bool { return !t.changes.redates(date) })
	for _, anyWork := range []bool{false, true} {
		for _, date := range others {
			c := t.changes[date]
			seconds := min(missing, c.gainedWork()+t.before[date]-t.after[date])
			if !anyWork {
				seconds = min(seconds, c.gainedOvertime()-t.moved[date])
			}
			if seconds > 0 {
				m := t.move(date, seconds)
				m.WithWork = true
				m.Worked = c.After.WorkedRounded - t.after[date]
				s.Moved = append(s.Moved, m)
				missing -= seconds
			}
		}
	}
}

// move gives out the next seconds of a date's new overtime, so that two records never find their hours in the same ones.
func (t *tracer) move(date attendance.Date, seconds int64) Moved {
	c := t.changes[date]
	takenBanked := min(t.moved[date], max(c.After.BankedRounded-c.Before.BankedRounded, 0))
	m := Moved{Date: date, Seconds: seconds, Banked: c.Before.BankedRounded + takenBanked, Paid: c.Before.Overtime() + t.moved[date] - takenBanked}
	t.moved[date] += seconds
	t.after[date] += seconds
	return m
}

func (c Change) gainedWork() int64 { return c.After.WorkedRounded - c.Before.WorkedRounded }

func (c Change) gainedOvertime() int64 {
	return c.After.BankedRounded + c.After.Overtime() - c.Before.BankedRounded - c.Before.Overtime()
}
