package attendance

import (
	"slices"
	"time"
)

// findWeekChanges finds the dates on which a change of Settings.WeekStart takes effect. Each is the first occurrence of
// the new weekday on or after the date of its settings, so the first new week overlaps the last old one. Two changes are
// kept more than a week apart, so that no date depends on more than two weeks.
func (r *Rules) findWeekChanges() {
	current := r.settings[0].WeekStart
	earliest := MinDate
	for i := range r.settings {
		s := &r.settings[i]
		first := (max(s.EffectiveFrom, earliest) + 6).weekStart(time.Weekday(s.WeekStart))
		if s.WeekStart != current && r.settingsOn(first).WeekStart == s.WeekStart {
			r.weekChanges = append(r.weekChanges, first)
			current = s.WeekStart
			earliest = first + 8
		}
	}
}

// firstDate returns the first date of the week of d. Where two weeks overlap, that is the later one.
func (r *Rules) firstDate(d Date) Date {
	if i, _ := slices.BinarySearch(r.weekChanges, d+1); i > 0 {
		return d.weekStart(r.weekChanges[i-1].Weekday())
	}
	return d.weekStart(time.Weekday(r.settings[0].WeekStart))
}

// WeeksOf returns the first dates of the workweeks that have d. They differ only where the last old week overlaps the first new one
// after a change of Settings.WeekStart. The date then counts in the old week, and what is no overtime there also counts towards the
// limit of the new week.
func (r *Rules) WeeksOf(d Date) (old, latest Date) {
	latest = r.firstDate(d)
	if old = r.sumsFrom(d); d < old+7 {
		return old, latest
	}
	return latest, latest
}

// sumsFrom returns the first date whose time counts for the weekly rules of d.
func (r *Rules) sumsFrom(d Date) Date {
	first := r.firstDate(d)
	if slices.Contains(r.weekChanges, first) {
		return r.firstDate(first - 1)
	}
	return first
}

// weekSums holds the sums of a week's dates before the one that is being computed.
//
// The passing of time cannot change them, because a session of an earlier date ends when a session of a later date
// begins.
type weekSums struct {
	first                                       Date
	worked, regular, regularRounded, daysWorked int64
	timeOff, tolerated, toleratedRounded        int64
	// chosen is the work for which time off was chosen, and which has not banked any overtime yet.
	chosen choice
}

// addUncounted adds what only a standard week needs to know about a date.
func (s *weekSums) addUncounted(w *dayWork) {
	s.timeOff += w.timeOff()
	s.tolerated += w.tolerated
	s.toleratedRounded += w.toleratedRounded
}

// carry adds a day to the new week that overlaps the old one after a change of the week's first day. The day has already
// been counted in the old week, and what was overtime there is left out of the regular time here. This gives the greater
// of the two calculations in 29 CFR 778.302, without making any day depend on a later one.
func (s *weekSums) carry(w *dayWork) {
	d := &w.day
	s.addUncounted(w)
	t := &d.Totals
	s.worked += t.atWork()
	s.regular += t.Worked - t.OvertimeDaily - t.OvertimeWeekly - t.Banked
	s.regularRounded += d.Rounding.Round(t.Worked) - t.OvertimeDailyRounded - t.OvertimeWeeklyRounded - t.BankedRounded
	s.daysWorked += min(t.Worked, 1)
	// The old week uses its earliest choices first, and what it has used is not there for the new week.
	s.chosen.exact = min(s.chosen.exact+w.chosen.exact, w.week.chosen.exact)
	s.chosen.rounded = min(s.chosen.rounded+w.chosen.rounded, w.week.chosen.rounded)
}
