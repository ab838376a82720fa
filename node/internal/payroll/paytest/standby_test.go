package paytest

import "slices"

// This file follows the manual's section on standby. The random companies plan standby only as the last shift of a date.

// withStandby sometimes turns a date's shifts into standby, or lets standby follow them.
func (r *run) withStandby(s *shift) *shift {
	switch {
	case r.seed%3 != 0 || !r.oneIn(3):
	case s.Next == nil && s.End < 22*hour && !r.oneIn(3):
		start := s.End + pick[clock](r, 0, 90)
		s.Next = &shift{Start: start, End: min(start+pick[clock](r, 4, 9, 20)*hour, s.Start+pick[clock](r, 20, 24, 24)*hour), Standby: true, Site: s.Site}
	default:
		return &shift{Start: s.Start, End: s.End, Standby: true}
	}
	return s
}

func (s *shift) isWork() bool { return s != nil && !s.Standby }

// plannedStandby is zero on a date without standby.
func (p *person) plannedStandby(d date) span {
	for s := p.startingOn(d); s != nil; s = s.Next {
		if s.Standby {
			return span{p.at(d, s.Start), p.at(d, s.End)}
		}
	}
	return span{}
}

func (p *person) standby(d date) span {
	if part := p.absences[d].part; !p.employed(d) || ((part == full || part == "rest") && !p.isAwayAtWork(d)) {
		return span{}
	}
	return p.plannedStandby(d)
}

// outOfStandby moves the day boundary of a date, as far as the limits that the shifts set allow.
func (p *person) outOfStandby(d date, at, earliest, latest instant) instant {
	at = max(at, min(p.plannedStandby(d-1).to+3*hour, latest))
	if own := p.plannedStandby(d); own != (span{}) {
		at = min(at, max(own.from, earliest))
	}
	return at
}

// restsOnStandby reports whether an unpaid pause divides a date into parts that each need their own breaks.
func (p *person) restsOnStandby(d date, y *day, pause span) bool {
	tooShort := slices.ContainsFunc(p.rules(d).Breaks, func(b requiredBreak) bool { return pause.length() < b.Minutes })
	if y.duties == nil || tooShort || pause.length() == 0 {
		return false
	}
	var shifts []slot
	for _, u := range y.duties {
		shifts = append(shifts, u.slots...)
	}
	for other := d - 1; other <= d+1; other++ {
		standby := p.plannedStandby(other)
		for t := pause.from; t < pause.to; t++ {
			if standby.has(t) && !slices.ContainsFunc(shifts, func(s slot) bool { return s.has(t) }) {
				return true
			}
		}
	}
	return false
}

// hasTarget reports whether work on a date can be beyond the scheduled hours.
func (p *person) hasTarget(d date, y *day) bool {
	return p.hasUsualShifts() || y.duties != nil || p.plannedStandby(d) != (span{})
}

// findCallOuts marks the sessions that begin during standby and reach into no shift, and gives them the date of that standby.
func (p *person) findCallOuts(sessions []*session) {
	for i, s := range sessions {
		d := s.day
		if !p.standby(d).has(s.in) {
			d--
		}
		lasts := span{s.in, s.out}
		if s.out == never && s.nextIn != never {
			lasts.to = s.in + hour + 1
		} else if s.out == never {
			lasts.to = p.usualLastOut(s.in)
		}
		s.callOut = p.standby(d).has(s.in)
		for near := s.day - 1; near <= s.day+1; near++ {
			u := p.dutyFrom(near, p.rota)
			for _, shift := range u.slots {
				s.callOut = s.callOut && lasts.shared(span{shift.from, shift.to + u.window}) == 0
			}
		}
		if s.callOut && (i == 0 || sessions[i-1].day <= d) {
			s.day = d
		}
	}
}

// paidInShifts returns a day's paid minutes without those of call-outs.
func (y *day) paidInShifts() []instant {
	return slices.DeleteFunc(slices.Clone(y.paid), func(t instant) bool {
		return slices.ContainsFunc(y.callOuts, func(s span) bool { return s.has(t) })
	})
}

// addCallOut adds work to the slots of most dates with standby, often shortly before the standby ends.
func (r *run) addCallOut(p *person, d date, slots []slot) []slot {
	standby := p.standby(d)
	if standby == (span{}) || r.oneIn(3) {
		return slots
	}
	called := between(r, standby.from, standby.to)
	if r.oneIn(2) {
		called = standby.to - between[instant](r, hour, 3*hour)
	}
	return append(slices.Clone(slots), slot{span: span{called, called + pick[instant](r, 30, 2*hour)}})
}
