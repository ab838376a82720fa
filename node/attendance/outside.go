package attendance

import (
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// OutsideShift makes time count from the planned start to the planned end. Time outside the shifts is withheld until a
// manager approves it. People with a weekly target, and those whose schedule ignores the company's pay rules, are exempt.
type OutsideShift struct {
	// FlagFromMinutes is how much of a day's time must wait for approval before the day is marked "unapproved_time". Less
	// time still waits and shows in the totals, but everyone who arrives a little early does not become an exception.
	FlagFromMinutes int `json:"flag_from_minutes,omitzero"`
	// ShortLunch also withholds the time by which a planned lunch was shortened. Without it that time is paid, and the
	// day is marked "missing_break".
	ShortLunch bool `json:"short_lunch,omitzero"`
	// StandardDay lets people without a pattern work a standard day without approval, on a weekday on which they have no shift.
	StandardDay bool `json:"standard_day,omitzero"`
	// OvertimeRequests lets people request such time, before or after they work it. See RequestedOvertime.
	OvertimeRequests bool `json:"overtime_requests,omitzero"`
	// OnlyRequested lets only requested time mark a day "unapproved_time". The rest shows in Totals.Unrequested.
	OnlyRequested bool `json:"only_requested,omitzero"`
}

func (s *Settings) offersOvertimeRequests() bool {
	return s.OutsideShift != nil && s.OutsideShift.OvertimeRequests
}

func (o *OutsideShift) validate() *punch.Error {
	if o == nil {
		return nil
	}
	if o.OnlyRequested && !o.OvertimeRequests {
		return punch.InvalidField("outside_shift.only_requested", "needs overtime_requests, or nobody could ask to be paid for that time")
	}
	return within("outside_shift.flag_from_minutes", o.FlagFromMinutes, 0, 120, "minutes")
}

func (p *plan) needsApproval() bool {
	exempt := p.schedule != nil && (p.schedule.IgnoreCompanyPay || p.schedule.WeeklyTargetMinutes > 0)
	return p.settings.OutsideShift != nil && !exempt
}

// findOutsideTime finds the time that is withheld. It runs before the rules for breaks, because otherwise ten unpaid
// minutes before a shift of six hours would cause a deduction from the shift itself.
func (f *folding) findOutsideTime() {
	f.decided = f.verdictsByDate()
	var shifts []interval
	var dutyOf Date
	shiftsOf := -1
	for i := range f.parts {
		part := &f.parts[i]
		s := &f.sessions[part.session]
		at := s.plan
		if !f.plans[at].needsApproval() {
			continue
		}
		if at != shiftsOf || s.duty != dutyOf {
			shifts = union(f.shiftsNear(at), f.standardWork(f.planAt(s.duty)))
			shiftsOf = at
			dutyOf = s.duty
		}
		part.outside = f.decided[part.date].divide(part.counted, shifts)
		f.inheritDecisions(part, f.decided)
		if refused := f.requested(part.date, Refused); len(refused) > 0 {
			part.outside.declined = union(part.outside.declined, intersect(part.outside.waiting, refused))
			part.outside.waiting = subtract(part.outside.waiting, refused)
		}
		f.withheld = append(f.withheld, part.outside.waiting...)
		f.withheld = append(f.withheld, part.outside.declined...)
	}
	f.withheld = union(f.withheld)
}

// shiftsNear returns the time that needs no approval: the shifts of a plan and of its neighbours, because a session
// can run into the next shift.
func (f *folding) shiftsNear(at int) (shifts []interval) {
	for i := max(at-1, 0); i < min(at+2, len(f.plans)); i++ {
		p := &f.plans[i]
		var own []interval
		for b := range p.blocksOnDuty {
			own = append(own, b.interval)
		}
		if p.withholdsShortLunch() {
			own = subtract(own, p.shortLunch)
		}
		shifts = append(shifts, own...)
	}
	return union(shifts)
}

// standardWork returns the time that needs no approval on a date with neither a pattern nor a shift: the first standard day of
// its work. That applies during a whole day away, which pays those hours anyway, and on weekdays if the company has chosen it.
func (f *folding) standardWork(p *plan) []interval {
	if !p.needsApproval() || p.patterned() || !p.employed || len(f.plansOf(p.date)) > 0 {
		return nil
	}
	isWeekday := !f.isFreeWeekend(p.date) && !p.isClosedAllDay()
	isAway := slices.ContainsFunc(p.absences, func(a Absence) bool {
		return a.Part == Full && !p.isLeave(a) && bothHalves.sum(f.standardDay(p, a.Kind)) > 0
	})
	present := f.presenceOf(p.date)
	if len(present) == 0 || (!isAway && (!isWeekday || !p.settings.OutsideShift.StandardDay)) {
		return nil
	}

	whole := interval{present[0].start, present[len(present)-1].end}
	work := subtract(present, touching(f.pressed, whole))
	if lunch, due := p.usualLunch(whole, subtract([]interval{whole}, work)); due {
		work = subtract(work, []interval{lunch})
	}
	callOuts := f.callOutsOf(p.date)
	if beyond := cutAfter(subtract(work, callOuts), 0, p.standardSeconds()); len(beyond) > 0 {
		whole.end = beyond[0].start
	}
	return subtract([]interval{whole}, callOuts)
}

func (p *plan) withholdsShortLunch() bool {
	return p.needsApproval() && p.settings.OutsideShift.ShortLunch
}

// withholdOutsideTime moves the time that is not approved from the day's work into totals of its own.
func (w *dayWork) withholdOutsideTime() {
	t := &w.day.Totals
	flagFrom := int64(60) // pages show whole minutes
	for _, part := range w.parts {
		if part.outside == nil {
			continue
		}
		w.traceOutside(ruleApprovedTime, part.outside.approved)
		t.Unapproved += w.traceOutside(ruleUnapprovedTime, part.outside.waiting)
		t.Declined += w.traceOutside(ruleDeclinedTime, part.outside.declined)
		rule := w.f.plans[w.f.sessions[part.session].plan].settings.OutsideShift
		flagFrom = max(flagFrom, int64(rule.FlagFromMinutes)*60)
		if rule.OnlyRequested {
			t.Unrequested += total(intersect(w.work, subtract(part.outside.waiting, w.f.requested(part.date, Requested))))
		}
	}
	w.work = w.f.lessWithheld(w.work)
	if t.Unapproved-t.Unrequested >= flagFrom {
		w.mark(MarkUnapprovedTime)
	}
}

// traceOutside explains each span by a rule, and returns the seconds of work in all of them.
func (w *dayWork) traceOutside(rule Rule, spans []interval) (sum int64) {
	for _, span := range spans {
		applied := between(span.start, span.end)
		applied.seconds = overlap(touching(w.work, span), span)
		if applied.seconds > 0 {
			w.f.trace.addOn(rule, w.own.date, applied)
		}
		sum += applied.seconds
	}
	return sum
}

func (f *folding) lessWithheld(list []interval) []interval {
	if len(f.withheld) == 0 {
		return list // most companies withhold nothing, and their folds need no copy
	}
	return subtract(list, f.withheld)
}

func (t Totals) withheld() int64 { return t.Unapproved + t.Declined }

// atWork is the time that legal limits apply to, whether or not it is paid.
func (t Totals) atWork() int64 { return t.Worked + t.withheld() }
