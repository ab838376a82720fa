package paytest

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// This file follows the manual's sections on sessions, breaks and rounding.

// amounts are named like the columns of the payroll export.
type amounts map[string]float64

type day struct {
	plan
	sessions   []*session
	callOuts   []span
	clocked    []instant // all time on the clock
	atWork     []instant // of that, not on a break
	withheld   []instant // on the clock outside the shift, without approval
	present    []instant // the rest of the time on the clock
	posts      []post    // of each of those
	minutes    []instant // of those, not on a break
	paid       []instant // after the rules for breaks
	exact      float64   // the paid minutes after any cut at midnight, before rounding
	amounts    amounts
	paidPauses []instant // before any deduction
	lots       []lot
	// chosenLeft are the minutes for which time off was chosen, and which later weekly overtime can still use.
	chosenLeft, exactChosenLeft float64

	isRestDay      bool
	restTarget     float64 // the target of a shift on a rest day, with which no tier compares
	tolerated      float64 // beyond a daily tier, but no overtime
	exactTolerated float64
	wasAway        bool
	away           float64 // the part of exact that is time away
	clockTarget    float64 // the minutes on the clock after which work is beyond the target
	figures        figures
	hasHoursOff    bool
}

type days map[date]*day

// calculate returns the days from first to last. The first week must have no work, because its start is missing.
func (p *person) calculate(first, last date) days {
	all := days{}
	sessions, loneOuts := p.sessions()
	p.delays = p.delaysBy(sessions, first, last)
	defer func() { p.delays = nil }()
	for d := first; d <= last; d++ {
		all[d] = &day{plan: p.plan(d)}
	}
	p.clock(sessions, all)
	for d, y := range all {
		p.withhold(d, y, all)
		y.paid = p.afterBreaks(d, y)
		if p.absences[d].part == "rest" {
			done := min(y.timeOff, p.rules(d).Rounding.round(float64(len(y.paidInShifts()))))
			y.timeOff -= done
			if y.duties != nil {
				y.target = done
			}
		}
		p.keepWorkedHoursOff(d, y)
		p.countTimeAway(d, y)
		y.isRestDay = p.isRestDay(d)
		if p.ByCalendar && y.isRestDay && p.hasTier(d, restDay) {
			y.restTarget = y.target
			y.target = 0
			y.clockTarget = 0
		}
		for _, t := range y.paid {
			if p.WorkDate == "split" {
				all[p.dateAt(t)].exact++
			} else {
				y.exact++
			}
		}
	}
	weekSoFar, exactSoFar := map[date]float64{}, map[date]float64{}
	for d := first; d <= last; d++ {
		y, a := all[d], p.absences[d]
		worked := p.rules(d).Rounding.round(y.exact)
		planned := y.target + max(0, y.restTarget-(y.exact-y.away))
		y.amounts = amounts{
			"unrounded_hours": y.exact / hour, "worked_hours": worked / hour, "planned_hours": planned / hour, "holiday_hours": y.holiday / hour,
			"absence_hours": y.timeOff / hour, "absence_hours:" + a.kind: y.timeOff / hour, "absence_days:" + a.kind: y.daysOff,
			"standby_hours": p.standby(d).length() / hour,
		}
		if p.unpaid(d) {
			y.amounts["absence_hours"], y.amounts["absence_hours:"+a.kind] = 0, 0
			y.amounts["unpaid_hours:"+a.kind] = y.timeOff / hour
		}
		onHoliday := p.holidayWork(d, worked, all)
		y.amounts["holiday_worked_hours"] = onHoliday.total / hour
		chosen := p.choice(d, all, exactSoFar)
		for _, step := range p.overtime(d, worked, onHoliday, all, weekSoFar) {
			step.minutes = p.bankStep(d, y, step, p.bankRuleOf(d, y, step, onHoliday.has(step.after)), chosen)
			name := "regular_hours"
			if step.multiplier > 0 {
				name = fmt.Sprint("overtime_hours:", step.multiplier)
				y.amounts["overtime_hours"] += step.minutes / hour
			}
			if y.amounts[name] += step.minutes / hour; p.postings != nil {
				y.amounts[p.postOfWork(d, y, step.after).name(name)] += step.minutes / hour
			}
		}
		y.chosenLeft = chosen.left()
	}
	p.addPremiums(all)
	p.addFigures(all, sessions, loneOuts)
	return all
}

// clock gives each session to its work date.
func (p *person) clock(sessions []*session, all days) {
	var counted instant // rounding can make sessions overlap
	for _, s := range sessions {
		p.place(s)
		y := all[s.workDate]
		s.counted = span{max(s.work.from, counted), s.work.to}
		y.sessions = append(y.sessions, s)
		if s.callOut {
			y.callOuts = append(y.callOuts, s.counted)
		}
		for t := s.counted.from; t < s.counted.to; t++ {
			y.clocked = append(y.clocked, t)
			if !s.onBreak(t) {
				y.atWork = append(y.atWork, t)
			}
		}
		counted = max(counted, s.work.from, s.work.to)
	}
}

// withhold divides a day's time on the clock into what waits for approval and what counts.
func (p *person) withhold(d date, y *day, all days) {
	if y.sessions == nil {
		return
	}
	slots := p.dutyFrom(d, p.rota).slots
	withheld := p.withholds(d, all)
	for _, s := range y.sessions {
		for t := s.counted.from; t < s.counted.to; t++ {
			if withheld(s, t) {
				y.withheld = append(y.withheld, t)
				continue
			}
			y.present = append(y.present, t)
			y.posts = append(y.posts, p.postAt(s, d, slots, t))
			if !s.onBreak(t) {
				y.minutes = append(y.minutes, t)
			}
		}
	}
}

func (r rounding) round(minutes float64) float64 {
	if r.Minutes == 0 {
		return minutes
	}
	mode := map[string]func(float64) float64{"nearest": math.Round, "down": math.Floor, "up": math.Ceil}[r.Mode]
	return mode(minutes/r.Minutes) * r.Minutes
}

func (p *person) roundPunch(d date, t instant) instant {
	wall := float64(p.wall(t))
	return t + instant(p.rules(d).PunchRounding.round(wall)-wall)
}

const never = instant(math.MaxInt32)

type session struct {
	in, out, nextIn instant
	rounded         span
	breaks          []span
	next            *session
	named           []punch // its clock-in, and the switches of job
	day             date    // the date whose rules apply
	callOut         bool

	// These are set when the session is placed.
	workDate      date
	work, counted span
	inShift       bool
	attends       bool // like inShift, for the part of the shift for which the person must come
}

// onBreak also looks at the next session, because rounding can stretch a session over that one's break.
func (s *session) onBreak(t instant) bool {
	return slices.ContainsFunc(s.breaks, func(b span) bool { return b.has(t) }) ||
		(s.next != nil && slices.ContainsFunc(s.next.breaks, func(b span) bool { return b.to != never && b.has(t) }))
}

// sessions also returns the clock-outs that end no session.
func (p *person) sessions() (list []*session, loneOuts []instant) {
	s := &session{}
	for _, e := range slices.SortedFunc(slices.Values(p.punches), func(a, b punch) int { return cmp.Compare(a.at, b.at) }) {
		switch e.kind {
		case "in":
			if p.switchesJob(s, e) {
				s.named = append(s.named, e)
				continue
			}
			next := &session{in: e.at, out: never, nextIn: never, day: p.dayOf(e.at), named: []punch{e}}
			s.nextIn = e.at
			s.next = next
			s, list = next, append(list, next)
		case "out":
			if s.out == never && (e.at <= p.lastOut(s.in) || p.vouchedFor(s.in, e)) {
				s.out = e.at
			} else {
				loneOuts = append(loneOuts, e.at)
			}
		case "break_start":
			s.breaks = append(s.breaks, span{e.at, never})
		case "break_end":
			s.breaks[len(s.breaks)-1].to = e.at
		}
	}
	p.findCallOuts(list)
	for _, s := range list {
		if s.rounded.from = p.roundPunch(s.day, s.in); s.out != never {
			s.rounded.to = p.roundPunch(s.day, s.out)
		}
	}
	for i := 1; i < len(list); i++ {
		a, b := list[i-1], list[i]
		if max(a.out, b.out) != never && float64(b.in-a.out) <= p.rules(a.day).BreakRules.PaidUpTo && a.day == b.day {
			a.rounded.to, b.rounded.from = a.out, b.in
		}
	}
	return list, loneOuts
}

// begins returns the instant from which clock-ins belong to a date.
func (p *person) begins(d date) instant {
	usual := p.at(d, 4*hour)
	bounded := func(t instant) instant { return min(max(t, usual-11*hour), usual+11*hour) }
	return bounded(p.aroundRequests(d, bounded(p.beginsBetweenShifts(d))))
}

func (p *person) beginsBetweenShifts(d date) instant {
	earliest, latest := instant(0), never
	if u := p.dutyFrom(d-1, p.rota); u.slots != nil {
		earliest = u.planned.to + u.window + 3*hour
	}
	if u := p.dutyFrom(d, p.rota); u.slots != nil {
		latest = u.planned.from - 3*hour
	}
	if earliest > latest {
		return (earliest + latest) / 2
	}
	return p.outOfStandby(d, min(max(p.at(d, 4*hour), earliest), latest), earliest, latest)
}

func (p *person) dayOf(in instant) date {
	d := p.dateAt(in) + 1
	for in < p.begins(d) {
		d--
	}
	return d
}

// usualLastOut is the latest clock-out that is accepted without approved overtime.
func (p *person) usualLastOut(in instant) instant {
	if slots := p.onDuty(p.dutyFrom(p.dayOf(in), p.rota)); slots != nil && extent(slots).length() >= 13*hour && in >= slots[0].from-3*hour {
		return max(in+16*hour, extent(slots).to+3*hour)
	}
	return in + 16*hour
}

// vouchedFor reports whether a manager's clock-out counts although it comes after lastOut.
func (p *person) vouchedFor(in instant, out punch) bool {
	d := p.dayOf(out.at)
	if slots := p.onDuty(p.dutyFrom(d, p.rota)); d > p.dayOf(in) && slots != nil && out.at > slots[0].from {
		return false
	}
	return out.stated && out.at <= in+24*hour
}

// leadsUpTo reports whether a session of the date before d is an early start of d's shift.
func (p *person) leadsUpTo(s *session, d date) bool {
	before, slots := p.dutyFrom(d-1, p.rota), p.onDuty(p.dutyFrom(d, p.rota))
	return s.out != never && slots != nil && s.rounded.to >= max(p.begins(d), slots[0].from-3*hour) &&
		s.rounded.from >= p.at(d, 0) && (before.slots == nil || s.rounded.from >= before.planned.to+before.window+3*hour)
}

// place finds the work date of a session, and the time that it counts for.
func (p *person) place(s *session) {
	if !s.callOut && p.leadsUpTo(s, s.day+1) {
		s.day++
	}
	u := p.dutyFrom(s.day, p.rota)
	slots := p.onDuty(u)
	if s.callOut {
		slots = nil
	}
	s.work = s.rounded
	reach := s.work.to
	if s.out == never {
		reach = min(s.nextIn, p.usualLastOut(s.in))
		s.work.to = min(s.assumedEnd(slots), reach)
		if p.WorkDate == "split" {
			s.work.to = min(s.work.to, p.at(p.dateAt(s.in)+1, 0))
		}
	}
	isIn := func(slots []slot) bool {
		return slots != nil && !s.callOut && s.work.from <= extent(slots).to && (reach > slots[0].from || s.work.from >= slots[0].from-3*hour)
	}
	s.inShift = isIn(slots)
	s.attends = isIn(p.expected(u))
	switch {
	case s.inShift:
		s.workDate = u.workDate
	case s.out != never:
		s.workDate = p.countsOn(s.work, s.day)
	default:
		s.workDate = s.day
	}
}

// assumedEnd is where a session without a clock-out ends.
func (s *session) assumedEnd(slots []slot) instant {
	for _, shift := range slots {
		if s.in < shift.lunch.from && (span{shift.lunch.from, shift.to}).has(s.nextIn) {
			return shift.lunch.from
		}
		if s.in < shift.to {
			return shift.to
		}
	}
	return 0
}

// afterBreaks returns a day's minutes with its paid pauses, and without those that are deducted.
func (p *person) afterBreaks(d date, y *day) (paid []instant) {
	if y.present == nil {
		return nil
	}
	rules, work := p.rules(d), slices.Clone(y.minutes)
	var pauses []span
	var divisions []instant // where standby divides the day into parts
	partOf := func(t instant) int {
		part, _ := slices.BinarySearch(divisions, t)
		return part
	}
	rested, worked := map[int]float64{}, map[int]float64{}
	for _, gap := range gapsIn(y.minutes, y.present) {
		rests := y.restsIn(gap)
		pauses = append(pauses, rests...)
		switch {
		case gap.length() <= rules.BreakRules.PaidUpTo:
			for t := gap.from; t < gap.to; t++ {
				work = append(work, t)
				y.paidPauses = append(y.paidPauses, t)
			}
		case gap.length() >= rules.BreakRules.Minimum && p.restsOnStandby(d, y, gap):
			divisions = append(divisions, gap.from)
		default:
			for _, rest := range rests {
				if rest.length() >= rules.BreakRules.Minimum {
					rested[partOf(rest.from)] += rest.length()
				}
			}
		}
	}
	work = slices.DeleteFunc(work, func(t instant) bool { return slices.Contains(y.withheld, t) })
	slices.Sort(work)
	var lunches []slot
	for _, u := range y.duties {
		lunches = append(lunches, p.without(u, 0)...)
	}
	deducts := p.DeductLunch
	var spared []span
	if usual := p.UsualLunch; lunches == nil && usual != nil {
		start := p.at(d, usual.Start)
		spared = y.callOuts
		lunches, deducts = []slot{{span: span{0, never}, lunch: span{start, start + instant(usual.End-usual.Start)}}}, true
	}
	for _, s := range lunches {
		taken := slices.ContainsFunc(pauses, func(pause span) bool { return float64(pause.shared(s.span)) >= s.lunch.length()/2 })
		if deducts && !taken && s.lunch.shared(s.span) > 0 {
			isLunch := func(t instant) bool {
				return s.lunch.has(t) && !slices.ContainsFunc(spared, func(callOut span) bool { return callOut.has(t) })
			}
			for _, t := range work {
				if isLunch(t) {
					rested[partOf(t)]++
				}
			}
			work = slices.DeleteFunc(work, isLunch)
		}
	}
	for _, t := range work {
		part := partOf(t)
		if slices.ContainsFunc(rules.Breaks, func(b requiredBreak) bool { return b.Deduct && worked[part] >= b.After && rested[part] < b.Minutes }) {
			rested[part]++
		} else {
			worked[part]++
			paid = append(paid, t)
		}
	}
	return paid
}

// missingBreak turns work into rest, a minute at a time, until every rule is met.
func missingBreak(rules []requiredBreak, worked, rested float64) (missing float64) {
	for slices.ContainsFunc(rules, func(b requiredBreak) bool { return worked-missing > b.After && rested+missing < b.Minutes }) {
		missing++
	}
	return missing
}
