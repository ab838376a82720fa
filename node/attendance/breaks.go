package attendance

import (
	"slices"
	"sort"
)

// automaticBreaks deducts what is missing of the required breaks. Breaks are required per duty: the sessions that would
// share a work date if midnight cut nothing. Only under the work date "split" does a duty differ from a day, which can
// then hold the end of one night and the start of the next. The daytime between them is no break, and each date bears
// the part of a deduction that falls on it.
func (w *dayWork) automaticBreaks() {
	before := total(w.work)
	done := make([]Date, 0, 2)
	for _, p := range w.parts {
		if duty := w.f.sessions[p.session].duty; !slices.Contains(done, duty) {
			done = append(done, duty)
			w.requireBreaks(duty)
		}
	}
	w.day.Totals.AutomaticBreak = before - total(w.work)
}

// requireBreaks applies the break rules to one duty. A deduction lies behind the work that requires it: 30 minutes after
// 6 hours begin when 6 hours are worked. Working longer therefore never means less worked time.
func (w *dayWork) requireBreaks(duty Date) {
	schedule := w.f.plans[w.f.index(duty)].schedule
	if schedule == nil || len(schedule.Breaks) == 0 {
		return
	}
	present := w.presenceOf(duty)
	if len(present) == 0 {
		return
	}
	whole := interval{present[0].start, present[len(present)-1].end}
	work := subtract(present, touching(w.f.pressed, whole))
	for _, b := range schedule.Breaks {
		taken := whole.length() - total(work) // pressed, between sessions, or deducted already
		after, missing := int64(b.AfterMinutes)*60, int64(b.Minutes)*60-taken
		if missing <= 0 || total(work) <= after {
			continue
		}
		rest := cutAfter(work, after, missing)
		own := subtract(w.work, subtract(work, rest))
		share := total(w.work) - total(own)
		if b.Deduct {
			work, w.work = rest, own
		}
		switch {
		case share == 0: // the break was due on the other side of midnight
		case b.Deduct:
			w.f.trace.addOn(ruleAutomaticBreak, w.own.date, entry{seconds: share})
		default:
			w.mark(MarkMissingBreak)
			w.f.trace.addOn(ruleMissingBreak, w.own.date, entry{seconds: missing})
		}
	}
}

// presenceOf returns the time that the sessions of a duty cover. An open one keeps the day provisional even if it lies
// on the next date, because the pause before it becomes a break once it has a length.
func (w *dayWork) presenceOf(duty Date) (present []interval) {
	const reach = 3 // dates between the in of a session and its work date, at most
	all, at := w.f.sessions, w.f.index(duty)
	for i := sort.Search(len(all), func(i int) bool { return all[i].plan >= at-reach }); i < len(all) && all[i].plan <= at+reach; i++ {
		switch s := &all[i]; {
		case s.duty != duty:
		case s.state == SessionOpen:
			w.day.Provisional = true
			w.changesAt(s.limit + 1)
		case s.counted.length() > 0:
			present = append(present, s.counted)
		}
	}
	return present
}

// lessBreaks returns the seconds of work in an unbroken presence after all required breaks, by the arithmetic of
// requireBreaks.
func lessBreaks(presence int64, breaks []Break) int64 {
	work := presence
	for _, b := range breaks {
		work = min(work, max(presence-int64(b.Minutes)*60, int64(b.AfterMinutes)*60))
	}
	return work
}
