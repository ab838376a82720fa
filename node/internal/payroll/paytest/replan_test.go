package paytest

import "maps"

// This file follows the manual's section on leave and the rota.

// takesStandardDay reports whether time off could pay a standard day on a date without shifts.
func (p *person) takesStandardDay(d date, a absence) bool {
	away := halvesOf[a.part]
	if away == 0 {
		away = halvesOf[full]
	}
	return !p.hasUsualShifts() && p.employed(d) && p.open(d, false)&away != 0
}

func (p *person) freeWhenApproved(d date, a absence) bool {
	if duties := p.duties(d, p.rota); duties != nil {
		return !duties[len(duties)-1].employed && !duties[0].employed
	}
	return !p.takesStandardDay(d, a) || p.freeWithin(d, a.period.From, a.period.To)
}

// followRota settles the dates of approved requests again, in the weeks in which they have gained or lost shifts.
func (p *person) followRota(before map[date]*shift) {
	weekOf := func(d date) date { return p.weeks(p.week(d))[0] }
	old := maps.Clone(p.absences)
	for d, a := range old {
		if !a.requested || !p.takesStandardDay(d, a) {
			continue
		}
		var gained, lost, counts bool
		for _, other := range datesOf(a.period.From, a.period.To) {
			if weekOf(other) != weekOf(d) {
				continue
			}
			had, has := p.duties(other, before) != nil, p.duties(other, p.rota) != nil
			gained = gained || (has && !had)
			lost = lost || (had && !has && old[other].free)
			counts = counts || has || (old[other].requested && !old[other].free)
		}
		if gained || (lost && !counts) {
			a.free = p.duties(d, p.rota) != nil || p.freeWhenApproved(d, a)
			p.absences[d] = a
		}
	}
}
