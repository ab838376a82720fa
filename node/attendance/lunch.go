package attendance

import "slices"

// tookLunch reports whether a pause within a span counts as a lunch. People eat when they can, so any pause counts that is at
// least half as long as the lunch.
func tookLunch(lunch, within interval, pauses []interval) bool {
	return slices.ContainsFunc(pauses, func(i interval) bool { return 2*clip(i, within).length() >= lunch.length() })
}

// findUnpunched finds the work that falls into planned lunches and into the gaps between a date's shifts. A lunch belongs to
// the shift as it was planned, so time off does not remove it.
func (d *duty) findUnpunched(p *plan, pauses []interval) {
	end := p.owed.end
	for b := range p.blocksOwed {
		if gap := (interval{end, b.start}); gap.length() > 0 && overlap(d.work, gap) == gap.length() {
			d.unpunched = append(d.unpunched, gap)
		}
		end = b.end
		lunch := clip(b.lunch, b.interval)
		if lunch.length() == 0 || tookLunch(lunch, b.interval, pauses) {
			continue
		}
		if p.settings.DeductLunch {
			d.deductLunch([]interval{lunch})
		} else if worked := intersect(d.work, []interval{lunch}); 2*total(worked) > lunch.length() {
			d.unpunched = union(d.unpunched, worked)
		}
	}
}

func (d *duty) deductLunch(lunch []interval) {
	worked := intersect(d.work, lunch)
	d.work = subtract(d.work, worked)
	d.breaks = union(d.breaks, worked)
	d.lunches = union(d.lunches, worked)
}

// deductUsualLunch deducts the company's usual lunch from a duty without a planned shift. Nobody eats during a call-out.
func (d *duty) deductUsualLunch(shifts []*plan, whole interval, pauses, callOuts []interval) {
	if slices.ContainsFunc(shifts, func(shift *plan) bool { return shift.owed.length() > 0 }) {
		return
	}
	if lunch, due := d.plan.usualLunch(whole, pauses); due {
		d.deductLunch(subtract([]interval{lunch}, callOuts))
	}
}

// usualLunch returns the company's usual lunch on the date, and whether it is due because no pause was taken for it.
func (p *plan) usualLunch(whole interval, pauses []interval) (lunch interval, due bool) {
	usual := p.settings.UsualLunch
	if usual == nil {
		return interval{}, false
	}
	start := p.date.at(usual.Start, p.loc)
	lunch = interval{start, start + 60*int64(usual.End-usual.Start)}
	return lunch, !tookLunch(lunch, whole, pauses)
}

// findShortLunches finds the work by which each planned lunch was shortened, for a company that pays time outside the shifts
// only after approval. That work is the last in the planned lunch, whenever the pauses were taken.
func (f *folding) findShortLunches() {
	for i := range f.plans {
		p := &f.plans[i]
		if !p.hasLunch || !p.isOnDuty() || !p.needsApproval() {
			continue
		}
		present := f.presenceOf(p.workDate)
		if len(present) == 0 {
			continue
		}
		whole := interval{present[0].start, present[len(present)-1].end}
		work := subtract(present, touching(f.pressed, whole))
		pauses := subtract([]interval{whole}, work)
		for b := range p.blocksOnDuty {
			lunch := clip(b.lunch, b.interval)
			if lunch.length() == 0 || (p.settings.DeductLunch && !tookLunch(lunch, b.interval, pauses)) {
				continue
			}
			worked := intersect(touching(work, lunch), []interval{lunch})
			missing := max(lunch.length()-p.unpaidRest(b.interval, pauses), 0)
			p.shortLunch = append(p.shortLunch, cutAfter(worked, 0, max(total(worked)-missing, 0))...)
		}
	}
}

// unpaidRest returns how much of a shift is unpaid anyway: its unpaid pauses, or the break that would be deducted if that is
// longer.
func (p *plan) unpaidRest(shift interval, pauses []interval) (rest int64) {
	for _, pause := range touching(pauses, shift) {
		if !p.pay.breakRules().pays(pause.length()) {
			rest += clip(pause, shift).length()
		}
	}
	for _, b := range p.pay.Breaks {
		if b.Deduct && int64(b.AfterMinutes)*60 < p.net(shift) {
			rest = max(rest, int64(b.Minutes)*60)
		}
	}
	return rest
}

// shortLunches explains a shortened lunch. If the company has not chosen to withhold that time, it marks the day instead.
func (w *dayWork) shortLunches() {
	for d := w.own.date - 1; d <= w.own.date; d++ {
		p := w.f.planAt(d)
		if p.workDate != w.own.date {
			continue
		}
		seconds := total(p.shortLunch)
		if seconds < 60 {
			continue
		}
		w.f.trace.addOn(ruleShortLunch, w.own.date, entry{seconds: seconds})
		if !p.withholdsShortLunch() && seconds >= int64(p.settings.OutsideShift.FlagFromMinutes)*60 {
			w.mark(MarkMissingBreak)
		}
	}
}

// plannedPauses handles the work that findUnpunched has found. It deducts unpunched lunches where the settings ask for
// that, and marks the day for the other planned pauses. The mark is left out if at least as much time was already
// deducted for required breaks.
func (w *dayWork) plannedPauses() {
	for i := range w.duties {
		d := &w.duties[i]
		for _, lunch := range intersect(d.lunches, w.work) {
			w.day.Totals.AutomaticBreak += lunch.length()
			w.f.trace.addOn(ruleLunchDeducted, w.own.date, between(lunch.start, lunch.end))
		}
		w.work = subtract(w.work, d.lunches)
		paid := total(d.unpunched)
		for _, s := range d.shortfalls {
			if s.deduct {
				paid -= total(s.due)
			}
		}
		for _, pause := range w.onDate(d, union(d.unpunched)) {
			if paid > 0 {
				w.mark(MarkMissingBreak)
				w.f.trace.addOn(ruleMissingLunch, w.own.date, between(pause.start, pause.end))
			}
		}
	}
}
