package paytest

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

// This file follows the manual's section on time outside the shift.

type decision struct {
	span
	workDate date
	approved bool
}

// withholds returns the test of whether a minute of a session on a work date stays unpaid.
func (p *person) withholds(d date, all days) func(*session, instant) bool {
	if p.OutsideShift == nil || p.pattern.Exempt || p.pattern.WeeklyTarget > 0 {
		return func(*session, instant) bool { return false }
	}
	var shifts []slot
	var skipped []instant
	for near := d - 2; near <= d+1; near++ {
		u := p.dutyFrom(near, p.rota)
		for _, s := range p.onDuty(u) {
			shifts = append(shifts, s)
			skipped = append(skipped, p.skippedLunch(p.rules(near), s, all[u.workDate])...)
		}
	}
	free := p.standardWork(d, all[d])
	return func(s *session, t instant) bool {
		if slices.ContainsFunc(shifts, func(s slot) bool { return s.has(t) }) && !slices.Contains(skipped, t) {
			return false
		}
		if free.has(t) && !s.callOut {
			return false
		}
		shownOn := d
		if p.WorkDate == "split" {
			shownOn = p.dateAt(t)
		}
		for i, made := range slices.Backward(p.decisions) {
			if made.has(t) && (made.workDate == shownOn || made.namesOnly(s, all)) {
				_, requested := p.acceptedAfter(i+1, t)
				return !made.approved && !requested
			}
		}
		_, requested := p.acceptedAfter(0, t)
		return !requested && !p.approvedOn(p.formerDates(s), t)
	}
}

// namesOnly reports whether a decision lies within a session, or around that session and no other.
func (made decision) namesOnly(s *session, all days) bool {
	within := made.from >= s.counted.from && made.to <= s.counted.to
	around := made.from <= s.counted.from && made.to >= s.counted.to
	for _, y := range all {
		if slices.ContainsFunc(y.sessions, func(other *session) bool { return other != s && other.counted.shared(made.span) > 0 }) {
			return false
		}
	}
	return within || around
}

func (p *person) startsEarlyForTimeAway(s *session) bool {
	workDate := p.dutyFrom(s.day, p.rota).workDate
	return s.day > p.dayOf(s.in) && p.isAwayAtWork(workDate) && halvesOf[p.absences[workDate].part]&halvesOf[firstHalf] != 0
}

// formerDates returns the dates whose decisions a session takes where its own date has none.
func (p *person) formerDates(s *session) (dates []date) {
	add := func(d date) {
		dates = append(dates, d)
		if u := p.dutyFrom(d, p.rota); u.slots != nil {
			dates = append(dates, u.workDate)
		}
	}
	punched := p.dayOf(s.in)
	switch {
	case s.callOut || p.startsEarlyForTimeAway(s):
		add(punched)
		if s.callOut && p.leadsUpTo(s, punched+1) {
			add(punched + 1)
		}
	case s.inShift && !s.attends && p.WorkDate != "split":
		dates = []date{p.countsOn(s.work, s.day)}
	}
	return dates
}

func (p *person) approvedOn(dates []date, t instant) bool {
	for _, d := range dates {
		for _, made := range slices.Backward(p.decisions) {
			if made.has(t) && made.workDate == d {
				return made.approved
			}
		}
	}
	return false
}

// standardWork returns the span in which a person without a pattern or a shift works a standard day that needs no approval.
func (p *person) standardWork(d date, y *day) span {
	if y.duties != nil || p.hasUsualShifts() || !p.employed(d) {
		return span{}
	}
	isWeekday := !p.restsOn(d) && p.open(d, false) != 0
	isTrip := p.isAwayAtWork(d) && p.absences[d].part == full && p.plan(d).timeOff > 0
	if !isTrip && (!p.OutsideShift.StandardDay || !isWeekday) {
		return span{}
	}
	var lunch span
	if usual := p.UsualLunch; usual != nil && y.atWork != nil {
		start := p.at(d, usual.Start)
		lunch = span{start, start + instant(usual.End-usual.Start)}
		if slices.ContainsFunc(gapsIn(y.atWork, y.clocked), func(pause span) bool { return 2*pause.length() >= lunch.length() }) {
			lunch = span{}
		}
	}
	left := p.standardMinutes()
	for _, t := range y.atWork {
		if lunch.has(t) || slices.ContainsFunc(y.callOuts, func(s span) bool { return s.has(t) }) {
			continue
		}
		if left == 0 {
			return span{0, t}
		}
		left--
	}
	return span{0, never}
}

// skippedLunch returns the minutes that wait for approval because a shift's lunch was shorter than planned.
func (p *person) skippedLunch(rules payRules, s slot, y *day) []instant {
	planned := float64(s.shared(s.lunch))
	if !p.OutsideShift.ShortLunch || planned == 0 || y.clocked == nil {
		return nil
	}
	var rested float64
	taken := false
	for _, pause := range gapsIn(y.atWork, y.clocked) {
		taken = taken || float64(pause.shared(s.span)) >= planned/2
		if pause.length() > rules.BreakRules.PaidUpTo {
			rested += float64(pause.shared(s.span))
		}
	}
	if p.DeductLunch && !taken {
		return nil
	}
	for _, b := range rules.Breaks {
		if b.Deduct && b.After < s.length()-planned {
			rested = max(rested, b.Minutes)
		}
	}
	worked := slices.DeleteFunc(slices.Clone(y.atWork), func(t instant) bool { return !s.lunch.has(t) || !s.has(t) })
	return worked[max(0, len(worked)-int(max(0, planned-rested))):]
}

// gapsIn returns the stretches without work between the first and the last minute of a presence.
func gapsIn(work, presence []instant) (gaps []span) {
	edges := slices.Concat([]instant{presence[0] - 1}, work, []instant{slices.Max(presence) + 1})
	for i := 1; i < len(edges); i++ {
		if gap := (span{edges[i-1] + 1, edges[i]}); gap.length() > 0 {
			gaps = append(gaps, gap)
		}
	}
	return gaps
}

// restsIn returns the parts of a gap in the paid work that can count as a break. Withheld work cannot, except between two shifts.
func (y *day) restsIn(gap span) (rests []span) {
	for t := gap.from; t < gap.to; t++ {
		_, worked := slices.BinarySearch(y.atWork, t)
		between := slices.ContainsFunc(y.duties, func(u duty) bool { return len(u.slots) > 1 && (span{u.slots[0].to, u.slots[1].from}).has(t) })
		switch last := len(rests) - 1; {
		case worked && !between:
		case last >= 0 && rests[last].to == t:
			rests[last].to++
		default:
			rests = append(rests, span{t, t + 1})
		}
	}
	return rests
}

// decideOutsideTime makes overlapping decisions around some of a person's punches.
func (r *run) decideOutsideTime(p *person) {
	if r.OutsideShift == nil {
		return
	}
	for _, e := range slices.Repeat([]punch{pick(r, p.punches...), pick(r, p.punches...), pick(r, p.punches...)}, 2) {
		around := span{e.at - pick[instant](r, 5, 40, 600), e.at + pick[instant](r, 5, 40, 600)}
		made := decision{around, p.dayOf(e.at), !r.oneIn(3)}
		p.decisions = append(p.decisions, made)
		r.call(r.manager, "POST /v1/corrections", object{
			"id": apitest.IDAt(time.Now()), "employee": p.id, "op": "note", "reason": "as agreed", "work_date": made.workDate,
			"source": map[bool]string{true: "approved-time", false: "declined-time"}[made.approved],
			"from":   p.local(around.from), "until": p.local(around.to), "version": r.versionOf(p.id, made.workDate.String()),
		}, nil)
	}
}

// versionOf returns the version of a day, which a decision needs in order to overturn an earlier one.
func (r *run) versionOf(employee, workDate string) string {
	var day struct {
		Version string `json:"version"`
	}
	r.call(r.manager, "GET /v1/employees/"+employee+"/days/"+workDate+"/explanation", nil, &day)
	return day.Version
}
