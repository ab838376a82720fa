package attendance

import "slices"

// A date is a working day, a rest day or a holiday, and overtime tiers can pay each kind at its own rate. Under
// Settings.RatesByCalendar the kind follows from the calendar and the pattern, so planning work on a date does not change it,
// and a holiday's hours are counted by the clock. Without that setting the rota and the work date decide. Companies get the setting
// by default, but it can lower pay, so older dates keep theirs, and the days that it would change are marked.

// halvesPerWeek are the half days from Monday to Friday.
const halvesPerWeek = 10

// isRestDay reports whether a work date is one of the employee's rest days. Time off makes no rest day. Someone with a weekly
// target has none, because any date may be one of her working days.
func (w *dayWork) isRestDay(p *plan) bool {
	if p.weeklyTarget > 0 || !p.employed || p.conflict || p.unknown {
		return false
	}
	if !p.patterned() {
		return w.byCalendar && w.f.isRestDayOfRota(p)
	}
	return !slices.ContainsFunc(w.f.plansOf(p.date), func(shift *plan) bool {
		return bothHalves.sum(shift.worth) > 0 && (!w.byCalendar || !shift.isExtra())
	})
}

// isExtra reports whether the rota has added the shift to a date that the pattern or the calendar leaves free, without giving a
// day off in return.
func (p *plan) isExtra() bool {
	return p.dated && p.stated.dayOffInReturn() == 0 && (p.ofPattern.working() == nil || p.closed.allDay())
}

// isRestDayOfRota is isRestDay for someone without a pattern. Nothing says which of her dates are free, so they are those that
// the calendar closes, and those that remain once her shifts and her time off fill a standard week.
func (f *folding) isRestDayOfRota(p *plan) bool {
	shifts := f.plansOf(p.date)
	if slices.ContainsFunc(shifts, func(shift *plan) bool { return shift.stated.dayOffInReturn() != 0 }) {
		return false
	}
	if p.isClosedAllDay() || (p.isGivenInReturn() && len(shifts) == 0) {
		return true
	}

	first := f.rules.firstDate(p.date)
	end := first + 7
	if len(shifts) > 0 {
		end = p.date
	}
	var planned int64
	for d := first; d < end; d++ {
		if other := f.planAt(d); d != p.date && !other.isClosedAllDay() {
			planned += p.shareOfWeek(f.plannedSeconds(other))
		}
	}
	return 2*planned >= f.workingHalves(p, first)*p.standardSeconds()
}

// shareOfWeek returns how much of a standard week a date with so much planned work fills. A date counts as a whole day if six such
// dates would exceed the week, because the person then works a week of five days, even if they are a little short.
func (p *plan) shareOfWeek(planned int64) int64 {
	if 6*planned > 5*p.standardSeconds() {
		return p.standardSeconds()
	}
	return planned
}

// isGivenInReturn reports whether someone without a pattern has the date off in return for a rest day. No other day off is stored
// for such a person.
func (p *plan) isGivenInReturn() bool { return p.dated && p.withStandby == nil && !p.patterned() }

// plannedSeconds returns the target of a work date before time off, or what time off pays on it if it has no shift.
func (f *folding) plannedSeconds(p *plan) (sum int64) {
	for _, shift := range f.plansOf(p.date) {
		sum += bothHalves.sum(shift.worth)
	}
	for i, half := range halves {
		if kind, _ := absenceIn(p.absences, half); kind != "" {
			sum += f.standardDay(p, kind)[i]
		}
	}
	return sum
}

// workingHalves counts the working half days of a week, after the rest days that were paired with days off.
func (f *folding) workingHalves(p *plan, first Date) int64 {
	count := f.calendarHalves(p, first)
	var usual, moved int64
	for d := first; d < first+7; d++ {
		other := f.planAt(d)
		if other.ofPattern.working() != nil && !other.isClosedAllDay() {
			usual += 2
		}
		off := other.stated.dayOffInReturn()
		inSameWeek := first <= off && off < first+7
		if off != 0 && (!inSameWeek || !other.patterned()) {
			moved += 2
		}
		if other.isGivenInReturn() {
			moved -= 2
		}
	}
	// A longer pattern's day off replaces one of its overtime days, so the rest day that is worked for it must stay overtime.
	if usual > count {
		return count
	}
	return max(count+moved, 0)
}

// calendarHalves counts the working half days of a week by the calendar of p. A business that stays open on holidays swaps no
// weekends.
func (f *folding) calendarHalves(p *plan, first Date) (count int64) {
	for d := first; d < first+7; d++ {
		if isWeekend(d) {
			if f.rules.workedAs(d, p.settings, p.schedule) != d.Weekday() {
				count += 2
			}
			continue
		}
		h := f.holidayOn(p, d)
		for _, half := range halves {
			if h == nil || !h.Part.Overlaps(half) || (h.Part == SwappedRestDay && p.settings.OpenOnHolidays) {
				count++
			}
		}
	}
	return count
}

// holidayWork returns the work that lies on a full holiday, in seconds from the start of the day's work. Time away has no time of
// day, so it comes first and belongs to the work date. What rounding has added to worked belongs to the last work.
func (w *dayWork) holidayWork(worked int64) (spans []interval) {
	onHoliday := fullHoliday(w.own)
	var done int64
	extend := func(until int64) {
		until = min(until, worked)
		if onHoliday && until > done {
			spans = append(spans, interval{done, until})
		}
		done = until
	}
	if w.byCalendar && len(w.work) > 0 && w.own.settings.WorkDate != BySplit {
		extend(w.away)
		before := workBefore{work: w.work}
		last := dateAt(w.work[len(w.work)-1].end-1, w.own.loc)
		for d := dateAt(w.work[0].start, w.own.loc); d <= last; d++ {
			onHoliday = w.isHolidayHere(d)
			extend(w.away + before.until((d+1).at(0, w.own.loc)))
		}
	}
	extend(worked)
	return spans
}

// mayDifferByCalendar reports whether turning on Settings.RatesByCalendar could change the date's pay.
func (p *plan) mayDifferByCalendar() bool {
	if p.settings.RatesByCalendar {
		return false
	}
	swapped := p.holiday != nil && p.holiday.Part == SwappedRestDay
	return swapped || hasTier(p.pay.OvertimeTiers, OnRestDays) || hasTier(p.pay.OvertimeTiers, OnHolidays)
}

// withStandardWeek returns the tiers that apply under Settings.RatesByCalendar. Rules that pay rest days but have no weekly tier
// gain one, because a pattern of six days would otherwise earn nothing for its sixth.
func withStandardWeek(tiers []OvertimeTier) []OvertimeTier {
	i := slices.IndexFunc(tiers, func(t OvertimeTier) bool { return t.Basis == OnRestDays })
	if i < 0 || hasTier(tiers, PerWeek) || hasTier(tiers, PerStandardWeek) {
		return tiers
	}
	return append(slices.Clone(tiers), OvertimeTier{Basis: PerStandardWeek, AfterMinutes: 40 * 60, Multiplier: tiers[i].Multiplier})
}

// markRatesByPlan folds the days once more as if Settings.RatesByCalendar were on, and marks those whose pay differs.
func (f *folding) markRatesByPlan(days []Day) {
	mayDiffer := func(d Day) bool {
		return (d.Totals.Worked > 0 || d.Holiday != "") && f.planAt(d.Date).mayDifferByCalendar()
	}
	if !slices.ContainsFunc(days, mayDiffer) {
		return
	}
	trace := f.trace
	f.trace = nil
	others := f.foldDays(true)
	f.trace = trace
	for i := range days {
		day := &days[i]
		sameOvertime := slices.Equal(day.OvertimeRates, others[i].OvertimeRates) && slices.Equal(day.Banked, others[i].Banked)
		if day.Totals.Holiday != others[i].Totals.Holiday || !sameOvertime {
			day.Marks = append(day.Marks, MarkRatesByPlan)
			sortMarks(day.Marks)
			f.trace.addOn(ruleRatesByPlan, day.Date, entry{})
		}
	}
}

// appendKind adds to a digest what decides the kind of a date from outside that date. It adds nothing for the rules that
// do not need it, so that the digests of their stored days stay valid.
func (f *folding) appendKind(b []byte, p *plan) []byte {
	if p.settings.RatesByCalendar || hasTier(p.pay.OvertimeTiers, PerStandardWeek) {
		b = append(b, 's', byte(f.workingHalves(p, f.rules.firstDate(p.date))))
	}
	if p.settings.RatesByCalendar {
		w := dayWork{f: f, own: p, byCalendar: true}
		resting := hasTier(p.pay.OvertimeTiers, OnRestDays) && w.isRestDay(p)
		b = append(b, 'k', flag(resting), flag(p.holiday != nil && w.isPaid(p, p.holiday)))
	}
	return b
}
