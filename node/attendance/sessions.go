package attendance

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// part is the part of a session that belongs to one date. Only the work date "split" makes more than one.
type part struct {
	session int
	date    Date
	span    interval
	counted interval     // without the time that an earlier session covers
	outside *outsideTime // nil unless time outside the shifts needs approval
}

// breakSpan is a break as it was punched. to is -1 if its end was not punched.
type breakSpan struct {
	plan       int
	from, to   int // indexes of events
	start, end int64
}

// endSessions decides for each session without a clock-out whether it is still open or its clock-out is missing. In the
// second case it derives an end by the rule Settings.MissingOut. A derived end is never stored as a punch.
func (f *folding) endSessions() {
	now := f.now.Unix()
	for i := range f.sessions {
		s := &f.sessions[i]
		p := &f.plans[s.plan]
		if s.state == SessionOpen && s.followed {
			s.state = SessionMissingOut
			s.limit = min(s.limit, floorDiv(s.next, 1e6))
			s.latestOut = min(s.latestOut, floorDiv(s.next, 1e6))
			f.trace.add(ruleNextIn, s.plan, entry{punch: f.events[s.in].id, from: s.start * 1e6, until: s.next})
		}
		if s.state == SessionOpen && now > s.latestOut {
			s.state = SessionMissingOut
			f.trace.add(ruleLongest, s.plan, entry{punch: f.events[s.in].id, from: s.start * 1e6, until: s.latestOut * 1e6})
		}
		if s.state != SessionMissingOut {
			continue
		}
		switch {
		case p.settings.MissingOut == CountLongest:
			s.end = min(s.limit, s.start+int64(p.settings.LongestSessionMinutes)*60)
		case p.settings.MissingOut == CountShift && p.isOnDuty() && !s.callOut:
			s.end = max(s.start, min(p.plannedEnd(s), s.limit))
		}
		if p.settings.WorkDate == BySplit {
			// A derived end must not reach into the next date.
			s.end = min(s.end, (dateAt(s.start, p.loc)+1).at(0, p.loc))
		}
		f.trace.add(ruleMissingOut, s.plan, entry{
			punch: f.events[s.in].id, from: s.start * 1e6, until: s.end * 1e6, detail: string(p.settings.MissingOut),
		})
	}
}

// moveEarlyStarts moves a session to the next date if it is really an early start of that date's shift.
func (f *folding) moveEarlyStarts() {
	for i := range slices.Backward(f.sessions) {
		s := &f.sessions[i]
		// Only the last session of a date can move, because the sessions must stay sorted by plan.
		last := i+1 == len(f.sessions) || f.sessions[i+1].plan > s.plan
		if last && !s.callOut && f.leadsUpToNextDate(s, s.plan) {
			s.plan++
			f.trace.add(ruleEarlyStart, s.plan, entry{punch: f.events[s.in].id, from: s.start * 1e6})
		}
	}
}

// leadsUpToNextDate reports whether a session that was punched on the date of plan i is an early start of the next date's shift.
// That is the case if the session begins after midnight and at least shiftMargin after the previous shift, crosses the day
// boundary, and ends no earlier than shiftMargin before the next shift.
func (f *folding) leadsUpToNextDate(s *session, i int) bool {
	if s.state != SessionClosed || i+1 == len(f.plans) {
		return false
	}
	own := &f.plans[i]
	next := &f.plans[i+1]
	leadsUp := next.isOnDuty() && s.end >= max(next.start, next.onDuty.start-shiftMargin)
	return leadsUp && s.start >= next.date.at(0, next.loc) && (!own.hasRoster || s.start >= own.latestEnd()+shiftMargin)
}

// dateSessions gives each session its work date. A session in a shift has the work date of the shift. A session without
// an out has the date of its in: its end is not known, and a derived end must not touch another date.
func (f *folding) dateSessions() {
	var covered int64
	f.parts = make([]part, 0, len(f.sessions))
	for i := range f.sessions {
		s := &f.sessions[i]
		p := &f.plans[s.plan]
		s.inShift = s.isIn(p.onDuty)
		s.attends = s.isIn(p.shift)

		span := interval{s.start, s.end}
		rule := p.settings.WorkDate
		switch {
		case rule == BySplit:
			s.date = dateAt(s.start, p.loc)
		case s.inShift:
			s.date = p.workDate
		case s.state != SessionClosed:
			s.date = p.date
		default:
			s.date = dateOfSpan(rule, span, p.date, p.loc)
		}
		s.date = max(s.date, MinDate)

		s.duty = s.date
		s.counted = interval{max(s.start, covered), s.end}
		if rule == BySplit {
			s.duty = p.date
		}
		f.trace.addOn(ruleWorkDate, s.date, entry{punch: f.events[s.in].id, from: s.start * 1e6, detail: string(rule)})
		f.addParts(i, span, covered)
		covered = max(covered, s.end)
	}
	slices.SortStableFunc(f.parts, func(a, b part) int { return cmp.Compare(a.date, b.date) })
}

// isIn reports whether the session overlaps a span of its date's shifts, or begins shortly before it.
func (s *session) isIn(shift interval) bool {
	end := s.end
	if s.state != SessionClosed {
		end = s.limit
	}
	return shift.length() > 0 && !s.callOut && s.start <= shift.end && (end > shift.start || s.start >= shift.start-shiftMargin)
}

// addParts adds the parts of a session, cut at each local midnight under the rule "split".
func (f *folding) addParts(i int, span interval, covered int64) {
	s := &f.sessions[i]
	p := &f.plans[s.plan]
	date := s.date
	for p.settings.WorkDate == BySplit {
		midnight := (date + 1).at(0, p.loc)
		if midnight >= span.end {
			break
		}
		f.addPart(part{session: i, date: date, span: interval{span.start, midnight}}, covered)
		span.start = midnight
		date++
	}
	f.addPart(part{session: i, date: date, span: span}, covered)
}

func (f *folding) addPart(p part, covered int64) {
	p.counted = interval{max(p.span.start, covered), p.span.end}
	f.parts = append(f.parts, p)
}

// pairBreaks pairs the taps of the break keys. The end of a break must lie on the same date as its start, or in the same
// session. A start without an end deducts nothing, and the schedule's automatic break applies as if no break had been
// taken.
func (f *folding) pairBreaks() {
	open := -1
	for i := range f.breakTaps {
		t := &f.breakTaps[i]
		if t.kind == punch.BreakStart {
			f.breakWithoutEnd(open)
			open = i
			continue
		}
		if open < 0 || (f.breakTaps[open].plan != t.plan && !f.inOneSession(f.breakTaps[open].last, t.first)) {
			f.breakWithoutEnd(open)
			open = -1
			f.lone = append(f.lone, t.first)
			continue
		}
		from := f.breakTaps[open].last
		to := t.first
		f.events[to].paired = true
		b := breakSpan{plan: f.events[from].plan, from: from, to: to, start: f.events[from].sec, end: f.events[to].sec}
		f.breaks = append(f.breaks, b)
		f.pressed = append(f.pressed, interval{b.start, b.end})
		open = -1
	}
	f.breakWithoutEnd(open)
}

// inOneSession reports whether two events lie between the punches of one session, whose rounded times may be narrower. A linear
// search is enough, because it is called at most once for each date.
func (f *folding) inOneSession(first, second int) bool {
	return slices.ContainsFunc(f.sessions, func(s session) bool {
		end := s.latestOut
		if s.state == SessionClosed {
			end = max(s.end, f.events[s.out].sec)
		}
		return min(s.start, f.events[s.in].sec) <= f.events[first].sec && f.events[second].sec <= end
	})
}

func (f *folding) breakWithoutEnd(tap int) {
	if tap < 0 {
		return
	}
	t := &f.breakTaps[tap]
	at := f.events[t.last].sec
	f.breaks = append(f.breaks, breakSpan{plan: t.plan, from: t.last, to: -1, start: at, end: at})
}
