package attendance

import (
	"slices"
	"sort"
)

// duty is the group of sessions that would share a work date if sessions were never cut at midnight. Break rules apply to
// a duty as a whole. A duty differs from a day only under the work date rule "split", where one day can hold the end of
// one night shift and the start of the next. The daytime between those two must not count as a break, so each night is
// evaluated uncut, and each date then gets the part of the result that falls on it.
type duty struct {
	plan       *plan
	work       []interval // includes paid pauses and excludes deductions
	paid       []interval
	breaks     []interval // the pauses and deductions that count as a break
	short      []interval // the unpaid pauses that are too short to count as a break
	shortfalls []shortfall
	unpunched  []interval // the work in planned pauses, which stays paid
	lunches    []interval // the work in planned lunches, which is deducted
}

// shortfall is the part of a required break that was not taken. due is the work that the break should have replaced.
type shortfall struct {
	seconds int64
	due     []interval
	deduct  bool
}

// pays reports whether a pause of so many seconds counts as worked time. If paid pauses end one minute below the minimum
// for a break, such as 29 and 30 minutes, the seconds in between are paid too. Otherwise a pause of 29:30 would be
// neither paid nor a break.
func (r BreakRules) pays(pause int64) bool {
	adjoins := r.PaidUpToMinutes > 0 && r.PaidUpToMinutes+1 == r.MinimumMinutes
	return pause <= int64(r.PaidUpToMinutes)*60 || (adjoins && pause < int64(r.MinimumMinutes)*60)
}

// findDuties applies the break rules, if there are any, to each duty with a part on the date.
func (w *dayWork) findDuties() {
	for _, part := range w.parts {
		p := &w.f.plans[w.f.index(w.f.sessions[part.session].duty)]
		needed := len(p.pay.Breaks) > 0 || p.pay.BreakRules != nil || p.hasLunch || w.f.planAt(p.date-1).hasLunch || p.settings.UsualLunch != nil
		if needed && !slices.ContainsFunc(w.duties, func(d duty) bool { return d.plan == p }) {
			w.duties = append(w.duties, w.dutyOf(p))
		}
	}
}

func (w *dayWork) dutyOf(p *plan) duty {
	d := duty{plan: p}
	w.awaitOpenSessions(p.date)
	clocked := w.f.presenceOf(p.date)
	present := w.f.lessWithheld(clocked)
	if len(present) == 0 {
		return d
	}
	whole := interval{present[0].start, present[len(present)-1].end}
	pressed := touching(w.f.pressed, whole)
	d.work = subtract(present, pressed)
	shifts := w.f.plansOf(p.date)
	gaps := subtract([]interval{whole}, d.work)
	pauses := gaps
	if len(w.f.withheld) > 0 {
		// Withheld work lies in the gaps too, but it is no rest. The exception is a planned gap between two shifts, because the
		// target counts on that gap as a break, and working through it must not pay less than going home.
		pauses = subtract(gaps, subtract(subtract(clocked, pressed), gapsBetween(shifts)))
	}
	d.sortPauses(gaps, pauses)
	if len(d.paid) > 0 {
		d.paid = subtract(w.f.lessWithheld(d.paid), w.f.otherDuties(p.date))
		d.work = union(d.work, d.paid)
	}
	for _, shift := range shifts {
		d.findUnpunched(shift, pauses)
	}
	d.deductUsualLunch(shifts, whole, pauses, w.f.callOutsOf(p.date))
	for _, part := range subtract([]interval{whole}, w.f.restsOnStandby(p, gaps)) {
		d.requireBreaks(part)
	}
	return d
}

// gapsBetween returns the time between the shifts of a date.
func gapsBetween(shifts []*plan) (gaps []interval) {
	for _, p := range shifts {
		for i := 1; i < len(p.blocks); i++ {
			gaps = append(gaps, interval{p.blocks[i-1].end, p.blocks[i].start})
		}
	}
	return union(gaps)
}

// sortPauses decides which gaps in the paid work are paid all the same, and which of the pauses in them count as a break.
func (d *duty) sortPauses(gaps, pauses []interval) {
	rules := d.plan.pay.breakRules()
	minimum := int64(rules.MinimumMinutes) * 60
	for _, gap := range gaps {
		paid := rules.pays(gap.length())
		if paid {
			d.paid = append(d.paid, gap)
		}
		for _, pause := range touching(pauses, gap) {
			switch {
			case paid && (minimum == 0 || pause.length() < minimum):
				// A paid pause counts as a break only if it reaches a configured minimum, because short paid rests must not
				// add up to a meal break.
			case pause.length() >= minimum:
				d.breaks = append(d.breaks, pause)
			default:
				d.short = append(d.short, pause)
			}
		}
	}
}

// otherDuties returns the time that the sessions of neighbouring duties cover, which must not be paid again as a pause.
func (f *folding) otherDuties(date Date) (covered []interval) {
	for _, s := range f.sessionsNear(date) {
		if s.duty != date && s.counted.length() > 0 {
			covered = append(covered, s.counted)
		}
	}
	return covered
}

// requireBreaks finds the required breaks that were not taken in full, and deducts those whose rule says so. A deduction
// is placed after the work that requires it: a break of 30 minutes after 6 hours begins once 6 hours have been worked.
// Working longer therefore never reduces the worked time. The part is the whole duty, unless standby divides it.
func (d *duty) requireBreaks(part interval) {
	for _, b := range d.plan.pay.Breaks {
		work := touching(d.work, part)
		after := int64(b.AfterMinutes) * 60
		missing := int64(b.Minutes)*60 - overlap(touching(d.breaks, part), part)
		if missing <= 0 || total(work) <= after {
			continue
		}
		due := subtract(work, cutAfter(work, after, missing))
		d.shortfalls = append(d.shortfalls, shortfall{missing, due, b.Deduct})
		if b.Deduct {
			d.work = subtract(d.work, due)
			d.breaks = union(d.breaks, due)
		}
	}
}

// paidBreaks adds the paid pauses to the work.
func (w *dayWork) paidBreaks() {
	for i := range w.duties {
		d := &w.duties[i]
		paid := w.onDate(d, d.paid)
		if len(paid) == 0 {
			continue
		}
		w.work = union(w.work, paid)
		w.day.Totals.Break = total(subtract(w.present, w.work)) - w.day.Totals.withheld()
		for _, pause := range paid {
			w.f.trace.addOn(rulePaidBreak, w.own.date, between(pause.start, pause.end))
		}
	}
}

// onDate returns the part of a duty's intervals that belongs to the date.
func (w *dayWork) onDate(d *duty, list []interval) []interval {
	if len(list) == 0 || d.plan.settings.WorkDate != BySplit {
		return list
	}
	return intersect(list, []interval{{w.own.date.at(0, d.plan.loc), (w.own.date + 1).at(0, d.plan.loc)}})
}

// automaticBreaks handles the required breaks that were not taken in full. Depending on the rule, it deducts the missing
// time or marks the day.
func (w *dayWork) automaticBreaks() {
	for i := range w.duties {
		d := &w.duties[i]
		for _, pause := range w.onDate(d, d.short) {
			w.f.trace.addOn(ruleShortBreak, w.own.date, between(pause.start, pause.end))
		}
		for _, s := range d.shortfalls {
			rest := subtract(w.work, s.due)
			switch share := total(w.work) - total(rest); {
			case share == 0: // the break was due on the other side of midnight
			case s.deduct:
				w.work = rest
				w.day.Totals.AutomaticBreak += share
				w.f.trace.addOn(ruleAutomaticBreak, w.own.date, entry{seconds: share})
			default:
				w.mark(MarkMissingBreak)
				w.f.trace.addOn(ruleMissingBreak, w.own.date, entry{seconds: s.seconds})
			}
		}
	}
}

// longStretches marks the date on which a stretch of work without a break exceeds its limit. An automatic deduction
// stands for a break that was taken but not punched, so it ends a stretch if it is long enough.
func (w *dayWork) longStretches() {
	for i := range w.duties {
		d := &w.duties[i]
		rules := d.plan.pay.breakRules()
		if rules.LongestStretchMinutes == 0 || len(d.work) == 0 {
			continue
		}
		ends := slices.DeleteFunc(slices.Clone(d.breaks), func(b interval) bool { return b.length() < int64(rules.MinimumMinutes)*60 })
		for _, stretch := range subtract([]interval{{d.work[0].start, d.work[len(d.work)-1].end}}, ends) {
			work := intersect(touching(d.work, stretch), []interval{stretch})
			excess := cutAfter(work, 0, int64(rules.LongestStretchMinutes)*60)
			if len(excess) > 0 && len(touching(w.work, interval{excess[0].start, excess[0].start + 1})) > 0 {
				w.mark(MarkMissingBreak)
				w.f.trace.addOn(ruleLongStretch, w.own.date, entry{
					from: stretch.start * 1e6, until: stretch.end * 1e6, seconds: total(work), limit: int64(rules.LongestStretchMinutes) * 60,
				})
			}
		}
	}
}

// sessionsNear returns the sessions that can belong to a date.
func (f *folding) sessionsNear(date Date) []session {
	const reach = 3 // the most dates between a session's clock-in and its work date
	all := f.sessions
	at := f.index(date)
	all = all[sort.Search(len(all), func(i int) bool { return all[i].plan >= at-reach }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].plan > at+reach })]
}

// presenceOf returns the time that the sessions of a duty cover.
func (f *folding) presenceOf(date Date) (present []interval) {
	near := f.sessionsNear(date)
	for i := range near {
		if s := &near[i]; s.duty == date && s.counted.length() > 0 {
			present = append(present, s.counted)
		}
	}
	return present
}

// awaitOpenSessions keeps the day provisional while a session of a duty is open, even if it lies on the next date, because the
// pause before it will count as a break once that session has a length.
func (w *dayWork) awaitOpenSessions(date Date) {
	near := w.f.sessionsNear(date)
	for i := range near {
		if s := &near[i]; s.duty == date && s.state == SessionOpen {
			w.day.Provisional = true
			w.changesAt(s.latestOut + 1)
		}
	}
}

// lessBreaks returns the seconds of work that remain of an uninterrupted presence after all required breaks. It uses the
// same arithmetic as requireBreaks.
func lessBreaks(presence int64, breaks []Break) int64 {
	work := presence
	for _, b := range breaks {
		work = min(work, max(presence-int64(b.Minutes)*60, int64(b.AfterMinutes)*60))
	}
	return work
}

// plusBreaks is the inverse of lessBreaks: the shortest presence that gives this much work.
func plusBreaks(work int64, breaks []Break) int64 {
	presence := work
	for _, b := range breaks {
		if work > int64(b.AfterMinutes)*60 {
			presence = max(presence, work+int64(b.Minutes)*60)
		}
	}
	return presence
}
