package attendance

import (
	"cmp"
	"slices"
)

// lateAndEarly compares each shift of the date with the sessions in it. A session outside every shift is neither late
// nor early.
func (w *dayWork) lateAndEarly() {
	for _, p := range w.shifts {
		allowance := p.allowance()
		for b := range p.expected {
			w.judge(p, b.interval, &allowance)
		}
	}
}

func (w *dayWork) judge(p *plan, shift interval, allowance *int64) {
	first, last, open := w.attended(p, shift)
	if first == nil {
		if len(w.parts) > 0 && p.weeklyTarget == 0 && !p.released() && *allowance < p.net(shift) {
			w.missed(p.dueAt(shift))
		}
		return
	}
	w.came = true
	if p.flexible {
		return
	}
	w.changesAt(shift.end)
	grace := p.schedule.Grace
	if first.mayBeClockOut(shift) {
		return
	}
	due := p.dueAt(shift)
	if late := w.unexcused(p, interval{due, first.start}, allowance); late > int64(grace.LateMinutes)*60 {
		w.day.Totals.Late += late
		w.mark(MarkLate)
		w.f.trace.addOn(ruleLate, w.own.date, entry{
			from: due * 1e6, until: first.start * 1e6, seconds: late, limit: int64(grace.LateMinutes) * 60,
		})
	}
	if open || w.f.now.Unix() < shift.end {
		return
	}
	if p.released() {
		*allowance = shift.end - last.end
	}
	if early := w.unexcused(p, interval{last.end, shift.end}, allowance); early > int64(grace.EarlyMinutes)*60 {
		w.day.Totals.Early += early
		w.mark(MarkLeftEarly)
		w.f.trace.addOn(ruleEarly, w.own.date, entry{
			from: last.end * 1e6, until: shift.end * 1e6, seconds: early, limit: int64(grace.EarlyMinutes) * 60,
		})
	}
}

// mayBeClockOut reports whether a shift's first session is a lone punch in the shift's last quarter. The person has more likely
// forgotten to clock in than come so late, so such a punch says nothing about the arrival until a clock-out follows it.
func (s *session) mayBeClockOut(shift interval) bool {
	return s.out < 0 && s.start >= shift.end-shift.length()/4
}

// longSession is 13 hours. A clock-out was probably forgotten if it comes more than shiftMargin after the end of its
// shift or, in a session without a shift, more than longSession after the clock-in. It is not late before shiftMargin has
// passed after approved overtime.
const longSession = 13 * 60 * 60

// lateOuts marks the day if a clock-out came so late that it was probably forgotten (see longSession), unless a
// correction has stated it.
func (w *dayWork) lateOuts() {
	for _, part := range w.parts {
		s := &w.f.sessions[part.session]
		if s.out < 0 || w.f.events[s.out].stated() {
			continue
		}
		since := s.start
		limit := int64(longSession)
		for i := s.plan; i < min(s.plan+2, len(w.f.plans)); i++ {
			for b := range w.f.plans[i].blocksOnDuty {
				if !w.f.plans[i].flexible && s.start < b.end && b.start < s.end {
					since = b.end
					limit = shiftMargin
				}
			}
		}
		for _, span := range touching(w.f.plans[s.plan].overtime, interval{s.start, s.end}) {
			if span.end+shiftMargin > since+limit {
				since = span.end
				limit = shiftMargin
			}
		}
		if s.end-since > limit {
			w.mark(MarkLateOut)
			w.f.trace.addOn(ruleLateOut, w.own.date, between(since, s.end))
		}
	}
}

// unexcused returns the seconds of a missed span that the allowance does not cover, and subtracts the covered seconds
// from the allowance.
func (w *dayWork) unexcused(p *plan, missed interval, allowance *int64) int64 {
	seconds := missed.length()
	if seconds == 0 || *allowance <= 0 {
		return seconds
	}
	// A planned lunch is left out of the missed time, as far as the allowance does not already include it as a break.
	pauses := seconds - p.net(missed)
	includedBreak := p.allowance() - p.absentSeconds()
	seconds -= max(pauses-includedBreak, 0)
	used := min(seconds, *allowance)
	*allowance -= used
	w.f.trace.addOn(ruleExcused, w.own.date, entry{seconds: used})
	return seconds - used
}

// missed marks the day once the employee is due for a shift without any session. It is called only for dates that have other
// sessions.
func (w *dayWork) missed(due int64) {
	if w.f.now.Unix() > due {
		w.mark(MarkMissedShift)
	}
	w.changesAt(due + 1)
}

// attended returns the first session of the shift and the session of the shift that ends last. open is true if the time
// at which the employee left is not known, because a session is still open or the last one has no clock-out.
func (w *dayWork) attended(p *plan, shift interval) (first, last *session, open bool) {
	from, to := span(w.f.sessions, w.f.index(p.date), func(s session) int { return s.plan })
	for i := from; i < to; i++ {
		s := &w.f.sessions[i]
		end := s.end
		if s.state == SessionOpen {
			end = s.latestOut
		} else if s.out < 0 {
			end = p.plannedEnd(s)
		}
		if !s.attends || (len(p.blocks) > 1 && (s.start >= shift.end || end <= shift.start)) {
			continue
		}
		// A session that ends before the shift, such as an early errand, is not the arrival if a later one reaches the shift.
		if first == nil || (first.out >= 0 && first.end <= shift.start) {
			first = s
		}
		if last == nil || s.end > last.end {
			last = s
		}
		open = open || s.state == SessionOpen
	}
	// A derived end says nothing about when the employee left.
	open = open || (last != nil && last.state == SessionMissingOut)
	return first, last, open
}

// legalMarks marks the day if the rest before it, its worked time or the week's worked time violates the company's
// Limits.
func (w *dayWork) legalMarks() {
	limits := w.own.settings.Limits
	if limit := int64(limits.DayMinutes) * 60; limit > 0 && w.day.Totals.atWork() > limit {
		w.mark(MarkLongDay)
		w.f.trace.addOn(ruleLongDay, w.own.date, entry{seconds: w.day.Totals.atWork(), limit: limit})
	}
	if limit := int64(limits.WeekMinutes) * 60; limit > 0 && w.week.worked > limit && w.day.Totals.atWork() > 0 {
		w.mark(MarkLongWeek)
		w.f.trace.addOn(ruleLongWeek, w.own.date, entry{seconds: w.week.worked, limit: limit})
	}
	if limit := int64(limits.RestMinutes) * 60; limit > 0 && len(w.present) > 0 {
		if rest, known := w.rest(); known && rest < limit {
			w.mark(MarkShortRest)
			w.f.trace.addOn(ruleShortRest, w.own.date, entry{seconds: rest, limit: limit})
		}
	}
}

// rest returns the time between the last session of earlier dates and the first session of this date. known is false if
// the previous date with sessions has one without a clock-out. It is also false if this date begins with the second part
// of a session that was cut at midnight, because there is no rest to measure then.
func (w *dayWork) rest() (seconds int64, known bool) {
	f := w.f
	begin := w.present[0].start
	found := false
	// Parts are sorted by date. Looking five dates back is enough, because anything earlier ended more than a day ago,
	// and the required rest is at most a day.
	latest := w.own.date - 5
	i, _ := slices.BinarySearchFunc(f.parts, latest, func(p part, d Date) int { return cmp.Compare(p.date, d) })
	for ; i < len(f.parts) && f.parts[i].date < w.own.date; i++ {
		p := &f.parts[i]
		if p.session == w.parts[0].session {
			return 0, false
		}
		closed := f.sessions[p.session].state == SessionClosed
		if (closed && p.span.length() == 0) || p.span.start >= begin {
			continue
		}
		if !found || p.date > latest {
			found = true
			known = true
			latest = p.date
			seconds = begin - p.span.end
		}
		seconds = min(seconds, begin-p.span.end)
		known = known && closed
	}
	return max(seconds, 0), known
}
