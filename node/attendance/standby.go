package attendance

import "slices"

// A standby shift is time in which the employee must be reachable, but is not expected to work. It is therefore kept out of
// a plan's blocks, so that no rule for targets, lateness, leave or holidays sees it. The work of a call-out is an ordinary
// session outside the shifts.

// arrivalMargin is how long before a shift a punch during standby is taken for the arrival, rather than for a call-out.
const arrivalMargin = 60 * 60

// working returns the chain of shifts without its standby shifts, which is nil if there is no other. It copies only what
// it must, because most chains have no standby.
func (s *Shift) working() *Shift {
	if s == nil {
		return nil
	}
	next := s.Next.working()
	switch {
	case s.Standby:
		return next
	case next == s.Next:
		return s
	}
	shortened := *s
	shortened.Next = next
	return &shortened
}

func (p *plan) layOutStandby(first *Shift) {
	p.withStandby = first
	for s := first; s != nil; s = s.Next {
		if s.Standby {
			p.standby = append(p.standby, p.blockOf(s))
		}
	}
}

// standsBy reports whether the date has standby that is to be kept. Holidays do not cancel it, because those are the dates
// on which it is needed most.
func (p *plan) standsBy() bool {
	if len(p.standby) == 0 || !p.employed || p.onLeaveAllDay() {
		return false
	}
	return !slices.ContainsFunc(p.absences, func(a Absence) bool { return a.Part == RestOfDay && p.isLeave(a) })
}

// standbySpan reaches from the start of the first standby to the end of the last. The plan must have one.
func (p *plan) standbySpan() interval {
	return interval{p.standby[0].start, p.standby[len(p.standby)-1].end}
}

// aroundStandby moves the day boundary between two dates out of their standby, so that a call-out is not cut in two. Shifts keep
// their margin all the same, because standby often lasts until the next shift, whose clock-in must not go to the wrong date.
func aroundStandby(at int64, before, after *plan) int64 {
	if len(before.standby) > 0 {
		later := before.standbySpan().end + shiftMargin
		if after.hasRoster {
			later = min(later, after.roster.start-shiftMargin)
		}
		at = max(at, later)
	}
	if len(after.standby) > 0 {
		earlier := after.standbySpan().start
		if before.hasRoster {
			earlier = max(earlier, before.latestEnd()+shiftMargin)
		}
		at = min(at, earlier)
	}
	return at
}

// callOutAt returns the standby shift for which someone who arrives at an instant was called out, or nil.
func (p *plan) callOutAt(arrival int64) *block {
	i := slices.IndexFunc(p.standby, func(b block) bool { return b.start <= arrival && arrival < b.end })
	if i < 0 || slices.ContainsFunc(p.blocks, func(b block) bool { return b.start-arrivalMargin <= arrival && arrival < b.end }) {
		return nil
	}
	return &p.standby[i]
}

// findCallOuts keeps call-outs apart from the shifts. The day boundary stays away from a shift even during standby, so a
// call-out in the early morning begins on the next date. It goes back to the date of its standby.
func (f *folding) findCallOuts() {
	for i := range f.sessions {
		s := &f.sessions[i]
		standby := s.plan
		if standby > 0 && !f.plans[standby].isOnCallAt(s.start) {
			standby--
		}
		if !f.plans[standby].isOnCallAt(s.start) || f.reachesShift(s) {
			continue
		}
		s.callOut = true
		// The sessions must stay sorted by plan.
		if i == 0 || f.sessions[i-1].plan <= standby {
			s.plan = standby
		}
		f.trace.add(ruleCallOut, s.plan, entry{from: s.start * 1e6})
	}
}

func (p *plan) isOnCallAt(at int64) bool {
	return slices.ContainsFunc(p.standby, func(b block) bool { return b.start <= at && at < b.end }) && p.standsBy()
}

// reachesShift reports whether a session overlaps a planned shift, or may still do so. If another clock-in has followed one
// without a clock-out, it is taken for the arrival only if it began shortly before the shift.
func (f *folding) reachesShift(s *session) bool {
	lasts := interval{s.start, s.limit}
	switch {
	case s.out >= 0:
		lasts.end = max(s.end, s.start+1)
	case s.followed:
		lasts.end = s.start + arrivalMargin + 1
	}
	for i := max(s.plan-1, 0); i < min(s.plan+2, len(f.plans)); i++ {
		p := &f.plans[i]
		for _, b := range p.blocks {
			if clip(lasts, interval{b.start, b.end + p.statedWindow()}).length() > 0 {
				return true
			}
		}
	}
	return false
}

// callOutsOf returns the time that the call-outs of a duty cover.
func (f *folding) callOutsOf(date Date) (list []interval) {
	for _, s := range f.sessionsNear(date) {
		if s.duty == date && s.callOut && s.counted.length() > 0 {
			list = append(list, s.counted)
		}
	}
	return list
}

// standbyBesideShifts returns the standby of a date and its neighbours that lies outside the date's shifts. A date without
// shifts has none.
func (f *folding) standbyBesideShifts(date Date) []interval {
	var standby, shifts []interval
	for d := date - 1; d <= date+1; d++ {
		for _, b := range f.planAt(d).standby {
			standby = append(standby, b.interval)
		}
	}
	if len(standby) == 0 {
		return nil
	}
	for _, p := range f.plansOf(date) {
		for _, b := range p.blocks {
			shifts = append(shifts, b.interval)
		}
	}
	if len(shifts) == 0 {
		return nil
	}
	return subtract(union(standby), union(shifts))
}

// restsOnStandby returns the pauses that separate a date's shifts from its call-outs. Each is long enough to meet every
// required break, so if it counted as one, a call-out of ten minutes would waive the shift's deduction.
func (f *folding) restsOnStandby(p *plan, pauses []interval) (rests []interval) {
	if len(pauses) == 0 || len(p.pay.Breaks) == 0 {
		return nil
	}
	standby := f.standbyBesideShifts(p.date)
	rules := p.pay.breakRules()
	longEnough := rules.MinimumMinutes
	for _, required := range p.pay.Breaks {
		longEnough = max(longEnough, required.Minutes)
	}
	for _, pause := range pauses {
		if overlap(standby, pause) > 0 && pause.length() >= int64(longEnough)*60 && !rules.pays(pause.length()) {
			rests = append(rests, pause)
		}
	}
	return rests
}

// pairingOn returns how the taps of plan i are paired. The modes that ignore the taps in the middle of a date would pay all
// the time between a shift and a call-out, so they give way to their counterparts that count every tap.
func (f *folding) pairingOn(i int) Pairing {
	callOuts := f.mayHaveCallOuts(i)
	switch mode := f.plans[i].settings.Pairing; {
	case callOuts && mode == FirstLast:
		return Alternating
	case callOuts && mode == FirstInLastOut:
		return AsPressed
	default:
		return mode
	}
}

// mayHaveCallOuts reports whether plan i has standby, or a neighbour's standby reaches across its day boundary.
func (f *folding) mayHaveCallOuts(i int) bool {
	has := func(i int) bool { return 0 <= i && i < len(f.plans) && len(f.plans[i].standby) > 0 }
	return has(i) ||
		(has(i-1) && f.plans[i-1].standbySpan().end > f.plans[i].start) ||
		(has(i+1) && f.plans[i+1].standbySpan().start < f.plans[i+1].start)
}

// standby lists and counts the standby shifts that start on the date.
func (w *dayWork) standby() {
	p := w.own
	if !p.standsBy() {
		return
	}
	for _, b := range p.standby {
		w.day.Standby = append(w.day.Standby, p.planned(b))
		w.day.Totals.Standby += b.length()
		w.f.trace.addOn(ruleStandby, p.date, between(b.start, b.end))
	}
}
