package attendance

import (
	"math"
	"slices"
	"time"
)

// Approved overtime is planned work as far as punches are concerned: a clock-out at its end is neither too late nor a sign that
// an earlier one was forgotten, and the day boundary makes room for it. But nobody has to work it. So it is kept out of a plan's
// blocks, and changes neither the target nor the assumed end of a session without a clock-out.

// ApprovedSpan is time outside the shifts that an accepted request covers, whether or not it was worked.
type ApprovedSpan struct {
	Start time.Time `json:"start"`
	End   time.Time `json:"end"`
}

// planOvertime moves the day boundaries, and then gives each date the approved time that reaches into it.
func (f *folding) planOvertime() {
	if len(f.decisions) == 0 {
		return
	}
	approved := make([][]interval, len(f.plans))
	for i := range f.plans {
		approved[i] = f.approvedFor(&f.plans[i])
	}
	for i := 1; i < len(f.plans); i++ {
		before := &f.plans[i-1]
		p := &f.plans[i]
		if spans := intersect(approved[i-1], approved[i]); len(spans) > 0 {
			p.start = withinMaxMove(aroundOvertime(spans, before, p), p.standardStart())
		}
		p.start = max(p.start, before.start)
	}
	for i := range len(f.plans) - 1 {
		if len(approved[i]) > 0 {
			f.plans[i].overtime = touching(subtract(approved[i], f.shiftsNear(i)), interval{f.plans[i].start, f.plans[i+1].start})
		}
	}
}

// approvedFor returns the time that accepted requests cover for work that begins on the date of a plan, unless it was declined later.
// Any other approval is about the work that a date already shows, and can be much wider than that work. It must not pair or date
// punches differently.
func (f *folding) approvedFor(p *plan) []interval {
	if !f.hasRules6(p.date) {
		return nil
	}
	var list []*Correction
	for _, c := range f.decisions {
		countsThere := c.WorkDate == p.date || (c.WorkDate == p.date+1 && p.settings.WorkDate != ByStart)
		if countsThere || (c.isRequest() && c.isNear(p.date)) {
			list = append(list, c)
		}
	}
	if list == nil {
		return nil
	}
	return intersect(verdictsOf(list).approved, f.acceptedRequests(p.date))
}

func (f *folding) acceptedRequests(date Date) (spans []interval) {
	for _, c := range f.decisions {
		if c.isRequest() && c.isNear(date) {
			spans = append(spans, c.decidedSpan())
		}
	}
	return union(spans)
}

// aroundOvertime moves the day boundary between two dates away from overtime, as boundary does for shifts. The overtime may not be
// worked, so the boundary never comes closer than arrivalMargin to a shift, and does not move into standby.
func aroundOvertime(spans []interval, before, after *plan) int64 {
	usual := after.usualStart
	// Work of the earlier date lasts until end, and that of the later date begins at start.
	end := int64(math.MinInt64 / 4)
	start := int64(math.MaxInt64 / 4)
	earliest := end
	latest := start
	if before.hasRoster {
		end = before.latestEnd()
		earliest = end + arrivalMargin
		spans = subtract(spans, []interval{before.roster})
	}
	if after.hasRoster {
		start = after.roster.start
		latest = start - arrivalMargin
		spans = subtract(spans, []interval{after.roster})
	}
	if len(before.standby) > 0 {
		earliest = max(earliest, before.standbySpan().end)
	}
	if len(after.standby) > 0 {
		latest = min(latest, after.standbySpan().start)
	}

	near := touching(spans, interval{usual - shiftMargin, usual + shiftMargin})
	if len(near) == 0 {
		return usual
	}
	for _, span := range spans {
		if after.begins(span, before) {
			start = min(start, span.start)
		} else {
			end = max(end, span.end)
		}
	}
	at := min(max(usual, end+shiftMargin), start-shiftMargin)
	if end+shiftMargin > start-shiftMargin {
		at = end + (start-end)/2
	}
	return min(max(at, min(earliest, usual)), max(latest, usual))
}

// begins reports whether overtime belongs to the date of p rather than to the date before. Overtime that starts before the usual
// boundary does so if it does not follow that date's shifts, and either leads up to a shift, or starts after midnight and crosses
// the boundary.
func (p *plan) begins(span interval, before *plan) bool {
	switch {
	case span.start >= p.usualStart:
		return true
	case before.hasRoster && span.start < before.latestEnd()+shiftMargin:
		return false
	case p.hasRoster && span.end >= p.roster.start-arrivalMargin:
		return true
	default:
		return span.start >= p.date.at(0, p.loc) && span.end > p.usualStart
	}
}

// latestOut returns the latest time at which a clock-out can close a session that starts at start. Overtime that the session can
// reach extends limitFrom to shiftMargin after its end, or after the end of the shift that it leads up to. A session still lasts
// a day at most, because a fold reads no further.
func (p *plan) latestOut(start int64) int64 {
	latest := p.limitFrom(start)
	for _, span := range p.overtime {
		if span.end <= start || span.start > latest {
			continue
		}
		end := span.end
		if p.isOnDuty() && end >= p.onDuty.start-shiftMargin {
			end = max(end, p.onDuty.end)
		}
		latest = max(latest, min(end+shiftMargin, start+secondsPerDay))
	}
	return latest
}

// expectsArrivalAt reports whether a tap is late enough to be the arrival for the date's shifts or for its overtime.
func (p *plan) expectsArrivalAt(at int64) bool {
	forOvertime := slices.ContainsFunc(p.overtime, func(span interval) bool { return span.start >= p.start && at >= span.start-arrivalMargin })
	return forOvertime || (p.isOnDuty() && at >= p.onDuty.start-arrivalMargin)
}

// listOvertime lists the approved overtime that begins on the work date, and any other until whose end a clock-out is awaited.
// Reminders, phones and the closing of a period read it there.
func (w *dayWork) listOvertime() {
	f := w.f
	if len(f.decisions) == 0 {
		return
	}
	var spans []interval
	for d := w.own.date - 1; d <= w.own.date; d++ {
		p := f.planAt(d)
		for _, span := range p.overtime {
			if p.workDate == w.own.date && span.start >= p.start {
				spans = append(spans, span)
			}
		}
	}
	for _, part := range w.parts {
		if s := &f.sessions[part.session]; s.out < 0 {
			spans = append(spans, touching(f.plans[f.events[s.in].plan].overtime, interval{s.start, s.latestOut})...)
		}
	}
	spans, _ = keepEnds(union(spans), MaxListed)
	for _, span := range spans {
		w.day.ApprovedOvertime = append(w.day.ApprovedOvertime, ApprovedSpan{w.own.local(span.start), w.own.local(span.end)})
		f.trace.addOn(rulePlannedOvertime, w.own.date, between(span.start, span.end))
	}
}
