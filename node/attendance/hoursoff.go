package attendance

import (
	"cmp"
	"slices"
)

// Someone who books banked hours off and is then needed after all has not had that time off. Paying both would turn hours that
// were worth a multiple into plain hours, so the time off shrinks by the paid work that covers it, and stays in the bank.

// workedHoursOff gives the covered part of the banked time off back to the target.
func (w *dayWork) workedHoursOff() {
	i := slices.IndexFunc(w.day.AbsenceTotals, func(a AbsenceTotal) bool { return a.Kind == w.f.bankedKind() })
	if i < 0 || !w.mayWorkHoursOff(w.own) {
		return
	}
	off := &w.day.AbsenceTotals[i]
	work := subtract(w.uncutWork(), w.f.callOutsOf(w.own.date))
	var covered int64
	if shifts := w.f.plansOf(w.own.date); len(shifts) > 0 {
		covered = min(w.workBeyond(w.day.Totals.Target, shifts, work), off.Seconds)
		w.day.Totals.Target += covered
	} else {
		expected := w.own.standardSeconds() - w.timeOff()
		covered = min(max(w.day.Rounding.Round(total(work))-expected, 0), off.Seconds)
	}
	if covered == 0 {
		return
	}

	w.f.trace.addOn(ruleHoursOffWorked, w.own.date, entry{seconds: covered})
	// Days count only whole halves.
	off.Days = float64(int64(2*off.Days)*(off.Seconds-covered)/off.Seconds) / 2
	off.Seconds -= covered
	if off.Seconds == 0 {
		w.day.AbsenceTotals = slices.Delete(w.day.AbsenceTotals, i, i+1)
	}
}

func (f *folding) bankedKind() string { return cmp.Or(f.in.BankedKind, BankedOvertime) }

// mayWorkHoursOff is false where banked time off counts as work, because timeAway then takes out what the clock has counted.
func (w *dayWork) mayWorkHoursOff(p *plan) bool {
	return w.f.hasRules6(p.date) && !p.settings.TimeOff.IsWork(w.f.bankedKind())
}

// workBeyond returns by how much the rounded work in some shifts exceeds a target. It leaves out a half of the day that another
// kind of absence covers.
func (w *dayWork) workBeyond(target int64, shifts []*plan, work []interval) int64 {
	var sum int64
	for _, p := range shifts {
		span := p.owed
		for _, half := range halves {
			if kind, _ := absenceIn(p.away, half); kind != "" && kind != w.f.bankedKind() {
				span = without(span, p.middle, half)
			}
		}
		sum += p.workIn(span, work)
	}
	return max(w.day.Rounding.Round(sum)-target, 0)
}

// workedHoursOffOf returns what workedHoursOff adds to the target of an uncut night, which can be that of another date.
func (w *dayWork) workedHoursOffOf(p *plan, work []interval) int64 {
	if !w.mayWorkHoursOff(p) {
		return 0
	}
	off := p.secondsOff(func(kind string) bool { return kind == w.f.bankedKind() })
	return min(w.workBeyond(p.target-p.absentSeconds(), []*plan{p}, subtract(work, w.f.callOutsOf(p.date))), off)
}
