package attendance

import "slices"

// shortSession is the length in seconds up to which a session marks its day, because the employee probably pressed a
// wrong key.
const shortSession = 60

// presence lists the sessions of the date and merges them into the spans in which the employee was present. Time in which
// sessions at two sites overlap counts once.
func (w *dayWork) presence() {
	f := w.f
	for _, part := range w.parts {
		s := &f.sessions[part.session]
		entry := Session{State: s.state, In: w.stamp(&f.events[s.in]), Start: w.own.local(part.span.start), End: w.own.local(part.span.end)}
		switch {
		case s.out >= 0:
			entry.Out = w.stamp(&f.events[s.out])
			if f.events[s.out].sec-f.events[s.in].sec <= shortSession {
				w.mark(MarkShortSession)
			}
		case s.state == SessionOpen:
			w.open = true
			w.changesAt(s.latestOut + 1)
		default:
			w.mark(MarkMissingOut)
		}
		w.day.Sessions = append(w.day.Sessions, entry)
		if part.counted.start > part.span.start {
			w.mark(MarkOverlap)
			f.trace.addOn(ruleUnion, w.own.date, between(part.span.start, part.counted.start))
		}
		w.addPresence(part.counted)
	}
}

// addPresence appends a span, which must begin after all earlier ones. Adjacent spans are merged.
func (w *dayWork) addPresence(i interval) {
	if i.length() == 0 {
		return
	}
	if n := len(w.present); n > 0 && w.present[n-1].end == i.start {
		w.present[n-1].end = i.end
		return
	}
	w.present = append(w.present, i)
}

// pressedBreaks subtracts the punched breaks from the presence. Only the part of a break that lies within a session
// counts.
func (w *dayWork) pressedBreaks() {
	f := w.f
	gross := total(w.present)
	var pressed []interval // sorted and disjoint, because breaks never overlap
	for i := range f.breaks {
		b := &f.breaks[i]
		if f.plans[b.plan].date != w.own.date && !w.within(interval{b.start, b.end}) {
			continue
		}
		w.listBreak(b)
		if b.to >= 0 {
			pressed = append(pressed, interval{b.start, b.end})
			f.trace.addOn(rulePressedBreak, w.own.date, between(b.start, b.end))
		}
	}
	w.work = subtract(w.present, pressed)
	w.day.Totals.Break = gross - total(w.work)
	if w.day.Totals.Break > gross/2 && gross > 0 {
		w.mark(MarkLongBreak)
	}
}

// within reports whether some of the span lies in the presence of the date.
func (w *dayWork) within(i interval) bool {
	return i.length() > 0 && len(touching(w.present, i)) > 0
}

func (w *dayWork) listBreak(b *breakSpan) {
	f := w.f
	pause := Pause{From: w.stamp(&f.events[b.from])}
	if b.to >= 0 {
		pause.To = w.stamp(&f.events[b.to])
	} else if !w.open {
		w.mark(MarkMissingBreakEnd)
	}
	w.day.Breaks = append(w.day.Breaks, pause)
}

func (w *dayWork) worked() {
	w.day.Totals.Worked = total(w.work)
	w.f.trace.addOn(ruleWorked, w.own.date, entry{seconds: w.day.Totals.Worked})
	if len(w.parts) == 0 {
		return
	}
	w.day.Totals.WorkedNotEmployed = w.day.Totals.Worked
	for _, period := range w.f.employed {
		w.day.Totals.WorkedNotEmployed -= overlap(w.work, period)
	}
	if seconds := w.day.Totals.WorkedNotEmployed; seconds > 0 {
		w.mark(MarkNotEmployed)
		w.f.trace.addOn(ruleNotEmployed, w.own.date, entry{seconds: seconds})
	}
	if w.own.onLeaveAllDay() {
		w.mark(MarkWorkedOnLeave)
	}
}

func (w *dayWork) workOnHoliday() {
	seconds := total(w.holidayWork(w.day.Rounding.Round(w.day.Totals.Worked)))
	if seconds > 0 || (fullHoliday(w.own) && (len(w.parts) > 0 || w.away > 0)) {
		w.mark(MarkWorkedOnHoliday)
		w.day.Totals.HolidayWorked = seconds
		w.f.trace.addOn(ruleHolidayWorked, w.own.date, entry{seconds: seconds})
	}
}

// premiums counts the work in the window of each premium.
func (w *dayWork) premiums() {
	if len(w.work) == 0 {
		return
	}
	for i := range w.own.pay.Premiums {
		rule := &w.own.pay.Premiums[i]
		seconds := int64(0)
		// A window that crosses midnight can begin on the date before the work. Work can end on the date after.
		first := dateAt(w.work[0].start, w.own.loc) - 1
		last := dateAt(w.work[len(w.work)-1].end, w.own.loc)
		for d := first; d <= last; d++ {
			if window, ok := w.premiumWindow(rule, d); ok {
				seconds += overlap(w.work, window)
			}
		}
		if seconds > 0 {
			w.day.Premiums = append(w.day.Premiums, Amount{rule.Name, seconds})
			w.f.trace.addOn(rulePremium, w.own.date, entry{seconds: seconds, detail: rule.Name})
		}
	}
}

// premiumWindow returns the window of a premium that begins on d, and false if the premium does not apply on d. The
// weekday and the holiday are those of the calendar date d, so a Sunday premium ends at midnight even if the shift goes
// on into Monday.
func (w *dayWork) premiumWindow(p *Premium, d Date) (interval, bool) {
	if len(p.Weekdays) > 0 && !slices.Contains(p.Weekdays, Weekday(w.f.workedAs(d))) {
		return interval{}, false
	}
	if p.Holidays && !w.isHolidayHere(d) {
		return interval{}, false
	}
	if p.Start == nil {
		return interval{d.at(0, w.own.loc), (d + 1).at(0, w.own.loc)}, true
	}
	window := interval{d.at(*p.Start, w.own.loc), d.at(*p.End, w.own.loc)}
	if *p.End <= *p.Start {
		window.end = (d + 1).at(*p.End, w.own.loc)
	}
	return window, true
}

// isHolidayHere reports whether a calendar date is a full holiday at the site of the day. After a single night at another site,
// the next date is planned at the employee's own site again, whose holidays do not apply to that night.
func (w *dayWork) isHolidayHere(d Date) bool {
	if p := w.f.planAt(d); p.site == w.own.site {
		return fullHoliday(p)
	}
	h := w.f.holidayOn(w.own, d)
	return h != nil && h.Part == Full
}

func fullHoliday(p *plan) bool { return p.holiday != nil && p.holiday.Part == Full }
