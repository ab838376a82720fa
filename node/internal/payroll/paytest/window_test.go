package paytest

// This file follows the manual's section on start windows.

// withWindow sometimes gives a date's only shift a start window.
func (r *run) withWindow(s *shift) *shift {
	if s.Next == nil && s.End-s.Start < 12*hour && r.oneIn(3) {
		s.Window = pick(r, 20, 50) // even, so that the point halfway to the next shift is a whole minute
	}
	return s
}

func (s slot) delayed(by instant) slot {
	s.span = span{s.from + by, s.to + by}
	if s.lunch != (span{}) {
		s.lunch = span{s.lunch.from + by, s.lunch.to + by}
	}
	return s
}

// delay is how an arrival has moved a shift.
type delay struct {
	by         instant
	keepsLunch bool // the person came after the lunch had begun
}

func (p *person) hasWindow(u duty, slots []slot) bool {
	return u.window > 0 && p.pattern.WeeklyTarget == 0 && slots != nil && slots[0].from == u.slots[0].from
}

// latestStart returns the end of a duty's start window, if the start of its shift is expected.
func (p *person) latestStart(u duty) (instant, bool) {
	window := u.window
	if moved := p.delays[u.date]; moved.keepsLunch {
		window = moved.by
	}
	return u.planned.from + window, p.hasWindow(u, p.expected(u))
}

// delaysBy returns how far the arrivals among the sessions move the shifts of some dates.
func (p *person) delaysBy(sessions []*session, first, last date) map[date]delay {
	delays := map[date]delay{}
	for d := first; d <= last; d++ {
		u := p.dutyFrom(d, p.rota)
		if !p.hasWindow(u, p.onDuty(u)) {
			continue
		}
		for _, s := range sessions {
			reaches := s.out > u.planned.from
			if s.out == never {
				reaches = s.day == d && !s.callOut && s.nextIn > u.planned.from
			}
			if reaches && s.in < extent(p.onDuty(u)).to+u.window {
				delays[d] = p.delayBy(u, p.roundPunch(d, s.in))
				break
			}
		}
	}
	return delays
}

// delayBy relies on the random companies' windows, which end before any lunch or half day.
func (p *person) delayBy(u duty, arrival instant) delay {
	late := max(0, arrival-u.planned.from)
	lunch := u.slots[0].lunch
	switch {
	case late > u.window && !p.hasWindow(u, p.expected(u)):
		return delay{}
	case lunch == span{} || arrival < lunch.from:
		return delay{by: min(late, u.window)}
	}
	missed := span{u.planned.from, min(arrival, u.planned.to)}
	unexplained := missed.length() - float64(missed.shared(lunch))
	if a := p.absences[u.workDate]; a.part == "minutes" {
		unexplained -= p.plan(u.workDate).timeOff
	}
	return delay{by: min(instant(max(0, unexplained)), u.window), keepsLunch: true}
}
