package attendance

import (
	"cmp"
	"slices"
	"time"
)

// absences divides the target that absences have taken off the shift among their kinds. Each half of the date goes to
// one absence, so no hour is paid twice. Holidays, days off and time outside the employment use up no absence.
func (w *dayWork) absences() {
	p := w.own
	if len(p.absences) == 0 {
		return
	}
	for i, half := range halves {
		kind, contested := absenceIn(p.absences, half)
		seconds := w.f.standardDay(p, kind)[i]
		for _, shift := range w.f.plansOf(p.date) {
			seconds += shift.worth[i]
		}
		if kind == "" || seconds == 0 {
			continue
		}
		if contested {
			w.mark(MarkAbsenceOverlap)
		}
		w.day.AbsenceTotals = AddAbsences(w.day.AbsenceTotals, []AbsenceTotal{{Kind: kind, Seconds: seconds, Days: 0.5}})
	}
	if day := w.f.standardDay(p, p.absences[0].Kind); day[0]+day[1] > 0 {
		w.f.trace.addOn(ruleStandardDay, p.date, entry{seconds: day[0] + day[1]})
	}
	for _, a := range w.day.AbsenceTotals {
		w.f.trace.addOn(ruleAbsence, p.date, entry{seconds: a.Seconds, detail: a.Kind})
	}
}

// absenceIn returns the kind of absence that covers one half of the date, or "" if there is none, and whether another
// kind claims that half too. A half-day absence wins over a full-day one. Among absences of the same length, the first
// kind in byte order wins.
func absenceIn(absences []Absence, half Part) (kind string, contested bool) {
	for _, part := range []Part{half, Full} {
		for _, a := range absences {
			switch {
			case a.Part != part:
			case kind == "":
				kind = a.Kind
			case kind != a.Kind:
				return kind, true
			}
		}
	}
	return kind, false
}

// absentAllDay reports whether absences cover both halves of the date.
func (p *plan) absentAllDay() bool {
	first, _ := absenceIn(p.absences, FirstHalf)
	second, _ := absenceIn(p.absences, SecondHalf)
	return first != "" && second != ""
}

// partialAbsences applies the absences that are shorter than half a day: first those with a number of minutes, then those
// for the rest of the day. They can only cover the part of the target, or of the standard day, that whole-day and
// half-day absences have left.
func (w *dayWork) partialAbsences() {
	p := w.own
	limit := w.day.Totals.Target
	at := slices.IndexFunc(p.absences, func(a Absence) bool { return a.Part == SomeMinutes || a.Part == RestOfDay })
	if at < 0 {
		return
	}
	for i, seconds := range w.f.standardDay(p, p.absences[at].Kind) {
		if kind, _ := absenceIn(p.absences, halves[i]); kind == "" {
			limit += seconds
		}
	}
	w.day.Totals.Target = max(w.day.Totals.Target-w.creditPartial(p, limit), 0)
}

// creditPartial adds the plan's partial absences to the day's totals, and returns the seconds that it has credited. Their
// sum is capped at limit seconds, so that they cover only the time that other absences have left. On a day without shifts,
// the limit is merely that of a standard day, so an absence that is stated in minutes may exceed it, up to 24 hours.
func (w *dayWork) creditPartial(p *plan, limit int64) (sum int64) {
	restKind := ""
	// The absences are sorted by part, so SomeMinutes is credited before RestOfDay.
	for _, a := range p.absences {
		var seconds int64
		switch {
		case a.Part == SomeMinutes:
			seconds = min(int64(a.Minutes)*60, limit-sum)
			if len(w.shifts) == 0 && limit > 0 { // stated minutes may exceed a standard day
				seconds = min(int64(a.Minutes)*60, secondsPerDay-sum)
			}
		case a.Part != RestOfDay || limit == 0:
		case restKind == "":
			restKind = a.Kind
			seconds = limit - sum - w.workedTowards(p)
		case restKind != a.Kind:
			w.mark(MarkAbsenceOverlap)
		}
		if seconds > 0 {
			sum += seconds
			w.day.AbsenceTotals = AddAbsences(w.day.AbsenceTotals, []AbsenceTotal{{Kind: a.Kind, Seconds: seconds}})
			w.f.trace.addOn(rulePartialAbsence, w.own.date, entry{seconds: seconds, detail: a.Kind})
		}
	}
	return sum
}

// workedTowards returns the paid work that counts against the target of a shift, on both sides of a cut at midnight. A call-out
// is paid on top of the shift.
func (w *dayWork) workedTowards(p *plan) int64 {
	return w.day.Rounding.Round(total(subtract(w.uncutWork(), w.f.callOutsOf(p.date))))
}

// uncutWork returns the paid work of the date's duty, whether or not it is cut at midnight.
func (w *dayWork) uncutWork() []interval {
	if w.own.settings.WorkDate == BySplit {
		return w.dutyOf(w.own).work
	}
	return w.work
}

// absentSeconds returns how much of the target is covered by absences of the part SomeMinutes.
func (p *plan) absentSeconds() (sum int64) {
	for _, a := range p.away {
		sum += int64(a.Minutes) * 60
	}
	return min(sum, p.target)
}

// allowance returns how many seconds of the shift the employee may miss because of absences of the part SomeMinutes: the
// minutes themselves, plus any break that the shorter work no longer requires.
func (p *plan) allowance() int64 {
	return plusBreaks(p.target, p.pay.Breaks) - plusBreaks(p.target-p.absentSeconds(), p.pay.Breaks)
}

// released reports whether partial absences leave no work that the employee must come or stay for.
func (p *plan) released() bool {
	return (p.target > 0 && p.absentSeconds() == p.target) || slices.ContainsFunc(p.away, func(a Absence) bool { return a.Part == RestOfDay })
}

func (f *folding) absencesOn(d Date) (list []Absence) {
	for _, a := range f.in.Absences {
		if a.Date == d {
			list = append(list, a)
		}
	}
	slices.SortFunc(list, func(a, b Absence) int {
		return cmp.Or(cmp.Compare(a.Part, b.Part), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Minutes, b.Minutes), b.Standard-a.Standard)
	})
	return list
}

// standardDay returns the seconds that a kind of absence pays for each half of a date on which nothing is planned, that
// is, a date with neither a work pattern nor a shift.
func (f *folding) standardDay(p *plan, kind string) (worth [2]int64) {
	if p.patterned() || !p.employed || len(f.plansOf(p.date)) > 0 || !f.takesStandardDay(p, kind) {
		return worth
	}
	for i, half := range halves {
		if p.holiday == nil || p.settings.OpenOnHolidays || !p.holiday.Part.Overlaps(half) {
			worth[i] = p.standardSeconds() / 2
		}
	}
	return worth
}

func (p *plan) standardSeconds() int64 {
	return 60 * int64(cmp.Or(cmp.Or(p.schedule, &noSchedule).StandardDayMinutes, p.settings.StandardDayMinutes, 8*60))
}

func isWeekend(d Date) bool { return d.Weekday() == time.Saturday || d.Weekday() == time.Sunday }

// takesStandardDay reports whether an absence pays a standard day on the unplanned date of p. Absence.Standard decides if
// it is set. Otherwise the answer depends on the run of consecutive dates with the same kind of absence. If the run
// includes a shift in the same week, only its shifts are paid. If not, its weekdays are paid, and a Saturday or Sunday is
// paid only when the run has no weekday. A make-up working day counts as a weekday.
func (f *folding) takesStandardDay(p *plan, kind string) bool {
	i := slices.IndexFunc(p.absences, func(a Absence) bool { return a.Kind == kind })
	if i < 0 || p.absences[i].Standard != 0 {
		return i >= 0 && p.absences[i].Standard > 0
	}
	for _, step := range []Date{-1, 1} {
		for d := p.date + step; d != p.date+7*step; d += step {
			if !slices.ContainsFunc(f.in.Absences, func(a Absence) bool { return a.Date == d && a.Kind == kind && a.Standard == 0 }) {
				break
			}
			if (f.isFreeWeekend(p.date) && !f.isFreeWeekend(d)) || (f.rules.firstDate(d) == f.rules.firstDate(p.date) && len(f.plansOf(d)) > 0) {
				return false
			}
		}
	}
	return true
}
