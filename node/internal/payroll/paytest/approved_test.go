package paytest

import (
	"cmp"
	"math"
	"slices"
)

// This file follows the manual's sections on approved overtime and on banked hours off that were worked.

// isApproved reports whether a minute has an accepted request, and was not declined later for work that begins on a date.
func (p *person) isApproved(d date, t instant) bool {
	if _, requested := p.acceptedAfter(0, t); !requested {
		return false
	}
	for i, made := range slices.Backward(p.decisions) {
		mayCountLater := cmp.Or(p.WorkDate, "start") != "start"
		if made.has(t) && (made.workDate == d || (made.workDate == d+1 && mayCountLater)) {
			_, requested := p.acceptedAfter(i+1, t)
			return made.approved || requested
		}
	}
	return true
}

// stretches returns the spans outside some shifts in which a test of requests and decisions holds.
func (p *person) stretches(shifts []span, holds func(instant) bool) (list []span) {
	var edges []instant
	for _, s := range shifts {
		edges = append(edges, s.from, s.to)
	}
	for _, made := range p.decisions {
		edges = append(edges, made.from, made.to)
	}
	for _, made := range p.requests {
		edges = append(edges, made.from, made.to)
	}
	slices.Sort(edges)
	edges = slices.Compact(edges)
	for i := 1; i < len(edges); i++ {
		t := edges[i-1]
		switch last := len(list) - 1; {
		case !holds(t) || slices.ContainsFunc(shifts, func(s span) bool { return s.has(t) }):
		case last >= 0 && list[last].to == t:
			list[last].to = edges[i]
		default:
			list = append(list, span{t, edges[i]})
		}
	}
	return list
}

// aroundRequests moves the usual beginning of a date away from the accepted requests.
func (p *person) aroundRequests(d date, usual instant) instant {
	isNear := func(s span) bool { return s.shared(span{usual - 3*hour, usual + 3*hour}) > 0 }
	if !slices.ContainsFunc(p.requests, func(made request) bool { return isNear(made.span) }) {
		return usual
	}
	before, after := p.dutyFrom(d-1, p.rota), p.dutyFrom(d, p.rota)
	requested := p.stretches([]span{before.planned, after.planned}, func(t instant) bool { return p.isApproved(d-1, t) && p.isApproved(d, t) })
	if !slices.ContainsFunc(requested, isNear) {
		return usual
	}

	shiftsEnd, shiftsStart := instant(0), never/2
	if before.slots != nil {
		shiftsEnd = before.planned.to + before.window
	}
	if after.slots != nil {
		shiftsStart = after.planned.from
	}
	end, start := shiftsEnd, shiftsStart
	for _, s := range requested {
		isEarly := s.to >= shiftsStart-hour || (s.from >= p.at(d, 0) && s.to > usual)
		if s.from >= usual || (isEarly && s.from >= shiftsEnd+3*hour) {
			start = min(start, s.from)
		} else {
			end = max(end, s.to)
		}
	}
	at := min(max(usual, end+3*hour), start-3*hour)
	if start-end < 6*hour {
		at = (end + start + 1) / 2 // the first whole minute that is not before the middle
	}
	earliest, latest := shiftsEnd+hour, shiftsStart-hour
	if standby := p.plannedStandby(d - 1); standby.length() > 0 {
		earliest = max(earliest, standby.to)
	}
	if standby := p.plannedStandby(d); standby.length() > 0 {
		latest = min(latest, standby.from)
	}
	return min(max(at, min(earliest, usual)), max(latest, usual))
}

// lastOut is the latest clock-out that is accepted.
func (p *person) lastOut(in instant) instant {
	last := p.usualLastOut(in)
	if p.requests == nil {
		return last
	}
	d := p.dayOf(in)
	var shifts []span
	for near := d - 1; near <= d+1; near++ {
		for _, s := range p.onDuty(p.dutyFrom(near, p.rota)) {
			shifts = append(shifts, s.span)
		}
	}
	own := p.onDuty(p.dutyFrom(d, p.rota))
	for _, s := range p.stretches(shifts, func(t instant) bool { return p.isApproved(d, t) }) {
		if s.to <= in || s.from > last || s.from >= p.begins(d+1) {
			continue
		}
		if own != nil && s.to >= own[0].from-3*hour {
			s.to = max(s.to, extent(own).to)
		}
		last = max(last, min(s.to+3*hour, in+24*hour))
	}
	return last
}

// keepWorkedHoursOff takes the paid work within the shift off a day's banked time off.
func (p *person) keepWorkedHoursOff(d date, y *day) {
	if p.absences[d].kind != bankedKind || y.timeOff == 0 {
		return
	}
	var shifts []slot
	for _, u := range y.duties {
		shifts = append(shifts, p.without(u, 0)...)
	}
	worked := 0.0
	for _, t := range y.paidInShifts() {
		worked += float64(oneIf[y.duties == nil || slices.ContainsFunc(shifts, func(s slot) bool { return s.has(t) })])
	}
	expected := y.target
	if y.duties == nil {
		expected = max(0, p.standardMinutes()-y.timeOff)
	}
	covered := min(y.timeOff, max(0, p.rules(d).Rounding.round(worked)-expected))
	y.daysOff = math.Floor(2*y.daysOff*(1-covered/y.timeOff)+tiny) / 2
	y.timeOff -= covered
	if y.duties != nil {
		y.target += covered
	}
}
