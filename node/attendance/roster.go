package attendance

import "time"

// DatedShift replaces the shift that an employee's schedule has on one date. The schedule's other rules, such as grace
// and overtime, still apply.
type DatedShift struct {
	Date  Date
	Shift *Shift // nil is a day off
}

// Validate returns an Invalid error for impossible times.
func (d DatedShift) Validate() error { return d.Shift.validate("shift") }

// noSchedule stands in for the schedule of an employee who has only a DatedShift, so the company's rules apply.
var noSchedule schedule

func (t *Timeline) datedShift(d Date) (shift *Shift, found bool) {
	for _, s := range t.Shifts {
		if s.Date == d {
			return s.Shift, true
		}
	}
	return nil, false
}

// WeekOf returns the first date of the company's week that has a date. Where two weeks overlap, that is the later one.
func (r *Rules) WeekOf(d Date) Date { return r.firstDate(d) }

// RosterDay is the plan for the shift that starts on a date, whichever work date it counts for.
type RosterDay struct {
	Date     Date
	Schedule string
	Shift    *Shift // before holidays, absences and employment; nil is a day off
	Changed  bool   // Shift comes from a DatedShift
	Unclear  bool   // rosters disagree, or the assigned schedule does not exist
	Employed bool
	Flexible bool
	// Expected is what holidays, absences and employment leave of the shift. It is zero if they leave nothing.
	Expected Span
	MinRest  time.Duration
	WorkDate Date
	Closed   bool   // a holiday closes the business for all or half of the work date
	Site     string // whose zone and rules apply
	MakeUp   bool   // the schedule has a shift only because the date is a make-up working day
	// Standby spans the standby shifts, which are no part of Expected. It is zero if there are none, or if they are cancelled.
	Standby Span
}

// RosterOf returns the plan that Fold uses for each date from From to To.
func RosterOf(t Timeline, r *Rules) []RosterDay {
	if t.From > t.To {
		return nil
	}
	f := newFolding(t, r, MaxDate.Time())
	defer f.release()
	f.planDates()
	days := make([]RosterDay, t.To-t.From+1)
	for i := range days {
		p := &f.plans[f.index(t.From)+i]
		days[i] = RosterDay{
			Date: p.date, Shift: p.withStandby, Unclear: p.conflict || p.unknown, Employed: p.employed, Flexible: p.flexible,
			WorkDate: p.workDate, Closed: p.closed != "", Changed: p.dated, Site: p.site, MakeUp: p.madeUp,
			MinRest: time.Duration(p.settings.Limits.RestMinutes) * time.Minute,
		}
		if p.schedule != nil {
			days[i].Schedule = p.schedule.Name
		}
		if p.standsBy() {
			days[i].Standby = Span{p.local(p.standbySpan().start), p.local(p.standbySpan().end)}
		}
		if p.hasShift {
			days[i].Expected = Span{p.local(p.shift.start), p.local(p.shift.end)}
		}
	}
	return days
}

// dayOffInReturn returns the date with which any of a date's shifts is paired, or 0. It stops at maxShifts, because the chain may
// not have been validated yet.
func (s *Shift) dayOffInReturn() Date {
	for n := 0; s != nil && n < maxShifts; n++ {
		if s.InsteadOf != 0 {
			return s.InsteadOf
		}
		s = s.Next
	}
	return 0
}
