package attendance

import (
	"cmp"
	"slices"
)

// completeness records up to which time the employee's sources have reported, and which of them keep the date from being
// complete.
func (w *dayWork) completeness() {
	f := w.f
	silentAfter := int64(w.own.settings.SilentAfterMinutes) * 60
	need := min(f.now.Unix()-silentAfter, w.dateEnd())
	if absence, judged := w.absenceNeeds(); judged {
		need = max(need, absence)
	}
	for _, s := range w.sources() {
		if until := w.own.local(s.CompleteUntil.Unix()); w.day.Complete.Until.IsZero() || until.Before(w.day.Complete.Until) {
			w.day.Complete.Until = until
		}
		if s.CompleteUntil.Unix() < need && w.own.start <= w.f.now.Unix() {
			s.CompleteUntil = s.CompleteUntil.In(w.own.loc)
			w.day.Complete.Silent = append(w.day.Complete.Silent, s)
		}
	}
	slices.SortFunc(w.day.Complete.Silent, func(a, b Source) int {
		if c := a.CompleteUntil.Compare(b.CompleteUntil); c != 0 {
			return c
		}
		return cmp.Compare(a.Name, b.Name)
	})
}

// dateEnd returns the time after which no punch can belong to the date, except for the clock-out of an open session.
func (w *dayWork) dateEnd() int64 {
	end := w.f.plans[w.f.index(w.own.date)+1].start
	for _, p := range w.shifts {
		end = max(end, p.shift.end)
	}
	if w.own.standsBy() {
		end = max(end, w.own.standbySpan().end)
	}
	return end
}

// graceEnd returns the time from which an employee who has not come to the shift can count as absent.
func (p *plan) graceEnd() int64 {
	if p.flexible {
		return p.shift.end
	}
	return min(p.dueAt(p.shift)+p.allowance()+int64(p.schedule.Grace.LateMinutes)*60, p.shift.end)
}

// absenceNeeds returns the time up to which every source must have reported before an employee without a punch counts as
// absent. At first that is the end of the grace period. Later it trails now by SilentAfterMinutes, up to the end of the
// shift. A source that still holds a punch of the shift therefore cannot cause a false absence. judged is false until the
// grace period has ended.
func (w *dayWork) absenceNeeds() (need int64, judged bool) {
	now := w.f.now.Unix()
	for _, p := range w.shifts {
		if grace := p.graceEnd(); now >= grace {
			recent := now - int64(w.own.settings.SilentAfterMinutes)*60
			need = max(need, grace, min(recent, p.shift.end))
			judged = true
		}
	}
	return need, judged
}

// status sets the day's status. It also records whether the day is provisional and when it must be folded again.
func (w *dayWork) status() {
	w.day.Status = w.chooseStatus()
	now := w.f.now.Unix()
	end := w.dateEnd()
	w.changesAt(end)
	w.day.Provisional = w.day.Provisional || now < end || w.open
	if w.again > 0 {
		w.day.FoldAgainAt = w.own.local(w.again)
	}
	sortMarks(w.day.Marks)
	w.f.trace.addOn(ruleStatus, w.own.date, entry{detail: string(w.day.Status)})
}

func sortMarks(marks []Mark) {
	slices.SortFunc(marks, func(a, b Mark) int { return slices.Index(Marks, a) - slices.Index(Marks, b) })
}

func (w *dayWork) chooseStatus() Status {
	marked := func(m Mark) bool { return slices.Contains(w.day.Marks, m) }
	switch {
	case w.onBreak():
		return OnBreak
	case w.open:
		return Working
	case marked(MarkMissingOut):
		return MissingOuts
	case marked(MarkLate):
		return Late
	case marked(MarkLeftEarly):
		return LeftEarly
	case len(w.parts) > 0, w.came, marked(MarkMissingIn):
		return Present
	case !w.own.employed && len(w.shifts)+len(w.day.AbsenceTotals) == 0 && w.day.Totals.Holiday == 0:
		return NotEmployed
	case len(w.shifts) > 0:
		return w.awayFromShifts()
	case w.own.holiday != nil && w.own.holiday.Part.allDay() && len(w.day.AbsenceTotals) == 0:
		if !w.isPaid(w.own, w.own.holiday) {
			return Off
		}
		return OnHoliday
	case len(w.own.absences) > 0 && (len(w.f.plansOf(w.own.date)) > 0 || (!w.own.patterned() && !w.own.conflict)):
		return OnLeave
	case w.own.hasRoster && w.own.holiday != nil:
		// The holiday covers half the day, and the employee was employed only in the other half.
		return OnHoliday
	case w.own.conflict, w.own.unknown, marked(MarkUnknownEmployee):
		// It is not known whether the employee had to come.
		return NotKnownYet
	default:
		return Off
	}
}

// onBreak reports whether the latest break in an open session has no end.
func (w *dayWork) onBreak() bool {
	n := len(w.day.Breaks)
	if !w.open || n == 0 || w.day.Breaks[n-1].To != nil {
		return false
	}
	from := w.day.Breaks[n-1].From.At
	last := &w.day.Sessions[len(w.day.Sessions)-1]
	return !from.Before(last.Start) || (last.State == SessionOpen && !from.Before(last.In.At)) // the start may be rounded up
}

// awayFromShifts returns the status of a date that has shifts but no punch. Not every shift obliges the employee to come:
// partial absences may excuse all of it, and under a weekly target she chooses her days.
func (w *dayWork) awayFromShifts() Status {
	if !slices.ContainsFunc(w.shifts, func(p *plan) bool { return !p.released() }) {
		return OnLeave
	}
	status := w.withoutPunch()
	if status != NotKnownYet && !slices.ContainsFunc(w.shifts, (*plan).hasDailyTarget) {
		return Off
	}
	return status
}

// withoutPunch returns the status of an employee who has a shift and no punch. The status is Absent only once every
// source has reported. A company that uses only phones has no source to wait for, so the time alone decides, and a punch
// that arrives later corrects the status.
func (w *dayWork) withoutPunch() Status {
	need, judged := w.absenceNeeds()
	silentAfter := int64(w.own.settings.SilentAfterMinutes) * 60
	for _, p := range w.shifts {
		w.changesAt(p.graceEnd())
	}
	if !judged {
		return Expected
	}
	for _, s := range w.sources() {
		if s.CompleteUntil.Unix() < need {
			return w.awaitReport()
		}
		// If this source does not report again, it will count as silent, and the status will go back to NotKnownYet.
		if until := s.CompleteUntil.Unix(); until < w.shifts[len(w.shifts)-1].shift.end {
			w.changesAt(until + silentAfter + 1)
		}
	}
	return Absent
}

// awaitReport returns NotKnownYet and schedules another fold, because a source's report does not trigger one. The folds
// back off: the delay is a quarter of the time since the grace period ended, but at least a minute and at most a day. The
// retry times are computed from the end of the grace period and not from now, so that a fold between two of them gets the
// same FoldAgainAt and has nothing to write.
func (w *dayWork) awaitReport() Status {
	const minute = 60
	const day = 24 * 60 * 60
	// The retries end after this time, when the month has been paid and a silent source is no longer waited for.
	const longest = 62 * day
	grace := w.shifts[0].graceEnd()
	age := int64(0)
	for age <= longest && grace+age <= w.f.now.Unix() {
		age += min(max(age/4, minute), day)
	}
	w.changesAt(grace + age)
	return NotKnownYet
}
