package attendance

// These parts are the days off around a holiday. They cancel shifts as a Full holiday does, but work on them is work on a rest
// day, and earns nothing that is meant for holidays.
const (
	// SubstituteDay is given for a holiday that falls on a weekend, and is paid in its place.
	SubstituteDay Part = "substitute"
	// SwappedRestDay is a weekend's rest that was moved in return for a make-up working day. It pays nothing to those who work
	// the make-up day, because that day is paid.
	SwappedRestDay Part = "rest_day"
)

// isClosedAllDay reports whether the calendar closes the business on the date of p.
func (p *plan) isClosedAllDay() bool {
	return p.holiday != nil && p.holiday.Part.allDay() && !p.settings.OpenOnHolidays
}

// isPaid reports whether a day off pays the shifts that it cancels. Someone who gets no make-up shift would otherwise lose pay
// by a swapped rest day. Without rates by the calendar, or without a make-up day, the shape of the pattern decides.
func (w *dayWork) isPaid(p *plan, h *Holiday) bool {
	if h.Part != SwappedRestDay {
		return true
	}
	if !p.patterned() {
		return false
	}
	if w.byCalendar {
		if makeUp, found := w.f.rules.makeUpDayOf(h); found {
			return !w.f.getsMakeUpShift(p, makeUp)
		}
	}
	return !p.schedule.swapsWeekends()
}

// halfSet says for each half of a date whether it is included.
type halfSet [2]bool

var bothHalves = halfSet{true, true}

func (s halfSet) sum(seconds [2]int64) (sum int64) {
	for i, included := range s {
		if included {
			sum += seconds[i]
		}
	}
	return sum
}

// holidayPay returns the seconds that a holiday pays on the date. It pays nothing during unpaid time off.
func (w *dayWork) holidayPay() int64 {
	p := w.own
	var paid halfSet
	for i, half := range halves {
		kind, _ := absenceIn(p.absences, half)
		paid[i] = !p.settings.TimeOff.IsUnpaid(kind)
	}
	// Both can apply on the first date after a pattern of night shifts ends.
	return max(w.holidayHours(p.date, paid, w.isPaid), w.standardHoliday(paid))
}

// holidayHours returns the seconds of a schedule that a holiday replaces in some halves of a date: the difference between
// the usual target and the work that is still planned, up to the part of that target which the holiday covers. Under a
// weekly target the rota only spreads the same hours differently, so the holiday replaces the shares that it cancels. Only
// the holidays that are selected count.
func (w *dayWork) holidayHours(date Date, in halfSet, selected func(*plan, *Holiday) bool) int64 {
	f := w.f
	var cancelled, usual, covered, planned int64
	for d := date - 1; d <= date; d++ {
		p := f.planAt(d)
		h := f.holidayOn(p, date)
		if h == nil || !selected(p, h) || !p.patterned() {
			continue
		}
		if p.workDate == date {
			cancelled += in.sum(p.cancelled)
			planned += w.insteadOfHoliday(p)
		}
		pattern := plan{date: d, loc: p.loc, home: p.home, settings: p.settings, pay: p.pay}
		pattern.layOut(p.ofPattern)
		if pattern.workDate != date {
			continue
		}
		f.value(&pattern)
		for i, half := range halves {
			usual += pattern.worth[i]
			if in[i] && h.Part.Overlaps(half) {
				covered += pattern.worth[i]
			}
		}
	}
	if f.planAt(date).weeklyTarget > 0 {
		return cancelled
	}
	return max(min(covered, usual-planned), 0)
}

// insteadOfHoliday returns how much of a shift on a holiday is paid in place of holiday hours. Where such work is overtime, it
// comes on top of them, whether or not it was planned. Leave for the shift never does.
func (w *dayWork) insteadOfHoliday(shift *plan) int64 {
	if !w.byCalendar || !shift.closed.allDay() || (!w.hasTier(OnRestDays) && !w.hasTier(OnHolidays)) {
		return bothHalves.sum(shift.worth)
	}
	var onLeave halfSet
	for i, half := range halves {
		kind, _ := absenceIn(shift.away, half)
		onLeave[i] = kind != "" && !shift.settings.TimeOff.IsWork(kind)
	}
	var inHours int64
	for _, a := range shift.away {
		switch {
		case !shift.isLeave(a):
		case a.Part == RestOfDay:
			inHours += shift.target
		default:
			inHours += int64(a.Minutes) * 60
		}
	}
	return onLeave.sum(shift.worth) + min(inHours, shift.target)
}

// standardHoliday returns what a holiday pays in some halves of a date to someone without a pattern. A holiday on a weekend
// pays nothing, because calendars list the weekday on which it is observed too.
func (w *dayWork) standardHoliday(in halfSet) int64 {
	f := w.f
	p := w.own
	rule := p.settings.TimeOff
	if p.holiday == nil || rule == nil || !rule.HolidayPaysStandardDay || p.settings.OpenOnHolidays || isWeekend(p.date) {
		return 0
	}
	if !w.isPaid(p, p.holiday) || p.patterned() || p.conflict || p.unknown || !p.employed || !f.in.Rostered {
		return 0
	}
	unplanned := p.standardSeconds()
	for _, shift := range f.plansOf(p.date) {
		unplanned -= w.insteadOfHoliday(shift)
	}
	var covered int64
	for i, half := range halves {
		if in[i] && p.holiday.Part.Overlaps(half) {
			covered += p.standardSeconds() / 2
		}
	}
	return max(min(covered, unplanned), 0)
}
