package attendance

import (
	"cmp"
	"slices"
	"time"
)

// These parts turn a Holiday on a Saturday or Sunday into a make-up working day, which is worked like the given weekday.
// China uses such days to join its holidays into longer breaks.
const (
	AsMonday    Part = "as_monday"
	AsTuesday   Part = "as_tuesday"
	AsWednesday Part = "as_wednesday"
	AsThursday  Part = "as_thursday"
	AsFriday    Part = "as_friday"
)

var makeUpParts = []Part{AsMonday, AsTuesday, AsWednesday, AsThursday, AsFriday}

// IsMakeUp reports whether a Holiday with this part is a make-up working day instead of time off.
func (p Part) IsMakeUp() bool { return slices.Contains(makeUpParts, p) }

// calendarOf returns the calendar that applies under some settings and a schedule, which may be nil.
func calendarOf(local *settings, pattern *schedule) string {
	return cmp.Or(cmp.Or(pattern, &noSchedule).Calendar, local.Calendar)
}

// workedAs returns the weekday as which a date is worked. That is its own, except on a make-up working day. A business
// that stays open on holidays has nothing to make up.
func (r *Rules) workedAs(d Date, local *settings, pattern *schedule) time.Weekday {
	if weekday, ok := r.makeUpDays[holidayKey{calendarOf(local, pattern), d}]; ok && !local.OpenOnHolidays {
		return weekday
	}
	return d.Weekday()
}

// patternShift returns the shift that a schedule gives the employee on a date, or nil. madeUp says that the date would be
// a day off, and has the shift of an earlier weekday only because it is a make-up working day.
func (f *folding) patternShift(pattern *schedule, d Date) (shift *Shift, madeUp bool) {
	own := pattern.shiftOn(d)
	if own.working() != nil || len(f.rules.makeUpDays) == 0 || !isWeekend(d) || !pattern.keepsWeekends() {
		return own, false
	}
	// The calendar depends on the site, which a shift may name. So each weekday's shift is tried with its own calendar.
	for weekday := time.Monday; weekday <= time.Friday; weekday++ {
		shift = pattern.shiftOn(d.weekStart(weekday))
		there := plan{date: d, settings: f.rules.settingsOn(d)}
		there.locate(&f.in, shift)
		if shift.working() != nil && f.rules.workedAs(d, there.settings, pattern) == weekday {
			return shift, true
		}
	}
	return own, false
}

// keepsWeekends reports whether the schedule repeats in whole weeks, and has every Saturday or every Sunday off. Other
// rotations run through weekends anyway, so a make-up working day would only take a rest day from one of their crews.
func (s *schedule) keepsWeekends() bool {
	var worked [7]bool
	for i, shift := range s.Cycle {
		if shift.working() != nil {
			worked[(s.CycleStart + Date(i)).Weekday()] = true
		}
	}
	return len(s.Cycle)%7 == 0 && (!worked[time.Saturday] || !worked[time.Sunday])
}

// swapsWeekends reports whether the schedule has every weekend off and a shift on every Friday, so that each make-up working day of
// a public list adds a shift. It looks only at the schedule, because a day must not depend on distant entries of the calendar.
func (s *schedule) swapsWeekends() bool {
	for i, shift := range s.Cycle {
		date := s.CycleStart + Date(i)
		works := shift.working() != nil
		if (works && isWeekend(date)) || (!works && date.Weekday() == time.Friday) {
			return false
		}
	}
	return len(s.Cycle)%7 == 0
}

// swapReach is how many days a make-up working day can lie from the rest day that was swapped for it. China's lists have had 16.
// A sealed statement has the calendar for that long after its period.
const swapReach = 21

// makeUpDayOf returns the make-up working day for which a weekday was given as a swapped rest day. Calendars do not say that,
// so the swapped weekdays of one break are paired with as many of the nearest make-up days, in the order of their dates.
func (r *Rules) makeUpDayOf(swapped *Holiday) (makeUp Date, found bool) {
	var ofBreak, makeUps []Date
	for d := swapped.Date - 6; d <= swapped.Date+6; d++ {
		if h := r.holidays[holidayKey{swapped.Calendar, d}]; h != nil && h.Part == SwappedRestDay && !isWeekend(d) {
			ofBreak = append(ofBreak, d)
		}
	}
	for d := swapped.Date - swapReach; d <= swapped.Date+swapReach; d++ {
		if _, worked := r.makeUpDays[holidayKey{swapped.Calendar, d}]; worked {
			makeUps = append(makeUps, d)
		}
	}
	place := slices.Index(ofBreak, swapped.Date)
	if place < 0 || place >= len(makeUps) {
		return 0, false
	}
	twiceTheMiddle := ofBreak[0] + ofBreak[len(ofBreak)-1]
	distance := func(d Date) Date { return max(2*d-twiceTheMiddle, twiceTheMiddle-2*d) }
	slices.SortStableFunc(makeUps, func(a, b Date) int { return cmp.Compare(distance(a), distance(b)) })
	nearest := makeUps[:min(len(ofBreak), len(makeUps))]
	slices.Sort(nearest)
	return nearest[place], true
}

// getsMakeUpShift reports whether a make-up working day adds a shift to the employee's pattern. If she is not employed on that
// date, the pattern of the swapped rest day answers for it.
func (f *folding) getsMakeUpShift(swapped *plan, makeUp Date) bool {
	if p := f.planAt(makeUp); p.employed {
		return p.madeUp
	}
	_, madeUp := f.patternShift(swapped.schedule, makeUp)
	return madeUp
}

// targetOfWeek returns the weekly target of p's schedule for one week. Each make-up working day adds the share of a usual
// shift, just as the holiday for which it makes up has removed one.
func (f *folding) targetOfWeek(p *plan, weekStart Date) int64 {
	if len(f.rules.makeUpDays) == 0 {
		return p.weeklyTarget
	}
	var usual, added int64
	for d := weekStart - 1; d < weekStart+7; d++ {
		switch shift, madeUp := f.patternShift(p.schedule, d); {
		case !p.countsInWeek(shift, d, weekStart):
		case madeUp:
			added++
		default:
			usual++
		}
	}
	if usual == 0 {
		return p.weeklyTarget
	}
	return p.weeklyTarget * (usual + added) / usual
}

// isFreeWeekend reports whether a date is a Saturday or Sunday that is no make-up working day for the employee.
func (f *folding) isFreeWeekend(d Date) bool { return isWeekend(d) && f.workedAs(d) == d.Weekday() }

// workedAs returns the weekday as which the employee works a date.
func (f *folding) workedAs(d Date) time.Weekday { return f.planAt(d).workedAs }
