package paytest

import (
	"cmp"
	"slices"
	"strings"
)

// This file follows the manual's section on time away that counts as work.

func (p *person) isAwayAtWork(d date) bool {
	return slices.ContainsFunc(p.TimeOff.Worked, func(kind string) bool { return strings.EqualFold(kind, p.absences[d].kind) })
}

// countTimeAway turns a day's time off into work, without the minutes that the clock has counted too.
func (p *person) countTimeAway(d date, y *day) {
	y.clockTarget = y.target
	if !p.isAwayAtWork(d) {
		return
	}
	expected := y.target
	if y.duties == nil {
		expected = max(0, cmp.Or(p.pattern.StandardDay, p.StandardDay, 8*hour)-y.timeOff)
	}
	var onDuty, covered []slot
	for _, u := range y.duties {
		onDuty = append(onDuty, p.onDuty(u)...)
		if part := halvesOf[p.absences[d].part]; part != 0 && p.pattern.WeeklyTarget == 0 {
			covered = append(covered, p.without(u, halvesOf[full]&^part)...)
		}
	}
	clocked, besides, during := 0.0, 0.0, 0.0
	for _, t := range y.paidInShifts() {
		has := func(s slot) bool { return s.has(t) }
		if slices.ContainsFunc(onDuty, has) || y.duties == nil {
			clocked++
		}
		if slices.ContainsFunc(covered, has) {
			during++
		}
		if halvesOf[p.absences[d].part] != 0 && slices.ContainsFunc(y.slots, func(s slot) bool { return s.has(t) }) {
			besides++ // in the other half of the day
		}
	}
	twice := min(max(during, min(clocked-expected, clocked-besides)), y.timeOff)
	y.away = y.timeOff - twice
	y.clockTarget += twice
	y.exact += y.away
	y.target += y.timeOff
	y.wasAway = y.timeOff > 0
	y.timeOff = 0
}

// postOfWork returns the post of a day's nth minute of work. Time away comes first, at the post of the first shift.
func (p *person) postOfWork(d date, y *day, n float64) post {
	switch {
	case n >= y.away && y.paid != nil:
		return y.postOf(int(n - y.away + tiny))
	case y.duties != nil:
		return y.duties[0].slots[0].post
	}
	return p.postingOn(d)
}
