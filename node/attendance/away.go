package attendance

import "slices"

// Time away that counts as work, such as a business trip, fills the day up like a session. It excuses the employee from coming,
// but leaves the rest of the plan alone: the lunch, the start window, standby and the time that needs no approval (see
// plan.onDuty). Its seconds are measured like those of leave, and then become worked time wherever the clock has not counted them.

// timeAway adds the absences that count as work to the worked time.
func (w *dayWork) timeAway() {
	var away, absent int64
	for i := range w.day.AbsenceTotals {
		a := &w.day.AbsenceTotals[i]
		absent += a.Seconds + a.UnpaidSeconds
		if w.own.settings.TimeOff.IsWork(a.Kind) {
			away += a.Seconds
			a.WorkedSeconds = a.Seconds
			a.Seconds = 0
		}
	}
	if away == 0 {
		return
	}

	work := subtract(w.uncutWork(), w.f.callOutsOf(w.own.date))
	twice := max(total(work)-max(w.own.standardSeconds()-absent, 0), 0)
	if shifts := w.f.plansOf(w.own.date); len(shifts) > 0 {
		twice = clockedWhileAway(shifts, work, w.day.Totals.Target)
	}
	w.clockedAway = min(twice, away)
	w.away = away - w.clockedAway
	w.day.Totals.Worked += w.away
	w.day.Totals.Target += away
	w.f.trace.addOn(ruleTimeAway, w.own.date, entry{seconds: w.away, limit: away})
}

// clockedWhileAway returns how much work may repeat the time away, which must not be paid twice. That is the work in the half
// that is away, or else the work in the shifts beyond the target that was still expected there. Work in the other half of the
// day or outside the shifts counts on top.
func clockedWhileAway(shifts []*plan, work []interval, target int64) int64 {
	var inShifts, inHalves, besideHalves int64
	for _, p := range shifts {
		inShifts += p.workIn(p.onDuty, work)
		if !p.flexible {
			inHalves += p.workIn(p.awaySpan, work)
		}
		if !p.isAwayForSomeHours() {
			besideHalves += p.workIn(p.shift, work)
		}
	}
	return max(inShifts-max(target, besideHalves), inHalves)
}

// workIn returns the seconds of work that lie in a span of the shifts.
func (p *plan) workIn(span interval, work []interval) (sum int64) {
	for _, b := range p.blocks {
		part := clip(b.interval, span)
		if part.length() > 0 {
			sum += overlap(touching(work, part), part)
		}
	}
	return sum
}

// isAwayForSomeHours reports whether the date has time away without a fixed place in the shift.
func (p *plan) isAwayForSomeHours() bool {
	return slices.ContainsFunc(p.away, func(a Absence) bool {
		return (a.Part == SomeMinutes || a.Part == RestOfDay) && p.settings.TimeOff.IsWork(a.Kind)
	})
}

// awaySeconds returns how much of the shifts' target is covered by whole days, half days and minutes that count as work.
func (p *plan) awaySeconds() int64 { return p.secondsOff(p.settings.TimeOff.IsWork) }

// secondsOff returns how much of the shifts' target is covered by the whole days, half days and minutes of some kinds of absence.
func (p *plan) secondsOff(counts func(kind string) bool) (sum int64) {
	var minutes int64
	for _, a := range p.away {
		if counts(a.Kind) {
			minutes += int64(a.Minutes)
		}
	}
	for i, half := range halves {
		if kind, _ := absenceIn(p.away, half); counts(kind) {
			sum += p.worth[i]
		}
	}
	return sum + min(minutes*60, p.target)
}

// isLeave reports whether an absence is time off rather than time away that counts as work.
func (p *plan) isLeave(a Absence) bool { return !p.settings.TimeOff.IsWork(a.Kind) }

// onLeaveAllDay reports whether absences cover both halves of the date, and none of them counts as work.
func (p *plan) onLeaveAllDay() bool {
	return p.absentAllDay() && !slices.ContainsFunc(p.absences, func(a Absence) bool { return !p.isLeave(a) })
}

// awayPost returns the site and the job on which time away is booked: those of the date's first shift, or else the usual ones.
func (w *dayWork) awayPost() post {
	if shifts := w.f.plansOf(w.own.date); len(shifts) > 0 {
		return shifts[0].blocks[0].post
	}
	return w.own.usual
}
