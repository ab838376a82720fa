package attendance

import (
	"cmp"
	"slices"
	"time"
)

const (
	// shiftMargin is the distance in seconds that the day boundary keeps from a shift. People rarely come earlier or
	// leave later than this, and those who do are still paired correctly if they press the keys for in and out.
	shiftMargin = 3 * 60 * 60
	// maxMove bounds how many seconds shifts can move a day boundary, so that the boundaries of consecutive dates stay in
	// order.
	maxMove = 11 * 60 * 60
)

// interval is a span of whole seconds: start <= t < end.
type interval struct{ start, end int64 }

func (i interval) length() int64 { return max(i.end-i.start, 0) }

// plan is what the roster and the rules say about one date. Punches change only two things in it, which no digest includes:
// followArrivals moves a shift with a start window, and findShortLunches sets shortLunch.
type plan struct {
	date     Date
	loc      *time.Location
	settings *settings
	schedule *schedule // nil without one
	pay      PayRules  // the schedule's, completed by the company's
	// start is the day boundary: punches from this instant until the next plan's start belong to the date.
	start int64
	// usualStart is where the boundary would be without overtime, which is the approved time outside the shifts that reaches into
	// the date.
	usualStart int64
	overtime   []interval
	// roster is the span of the shifts as they were planned. Three further spans say what is left of it:
	//   - owed, after holidays and the limits of the employment. Lunches belong to it.
	//   - onDuty, after leave too. Pay follows it, so time away that counts as work does not shorten it.
	//   - shift, after time away too. The employee must come for it, so lateness and the status follow it.
	hasShift, hasRoster bool
	shift, roster       interval
	owed, onDuty        interval // without length if nothing is left
	awaySpan            interval // the part of onDuty that a whole or half day away covers
	blocks              []block  // the shifts that make up the roster
	employment          interval
	worth               [2]int64 // the target of each half after holidays and employment, but before leave
	cancelled           [2]int64 // what a holiday has taken off each half
	closed              Part     // the part of the work date on which a holiday closes the business
	dated               bool     // a DatedShift has set the shift
	// away holds the absences of the shift's work date, whereas holiday and absences belong to date.
	away         []Absence
	statedTarget int64    // the target of the whole shift; 0 if it follows from the length
	weeklyTarget int64    // the schedule's; if it is set, statedTarget is this date's share
	middle       interval // between the halves: lunch, a gap, or an instant
	hasLunch     bool
	flexible     bool
	workDate     Date // the date on which the shift counts
	target       int64
	holiday      *Holiday
	absences     []Absence
	conflict     bool // two rosters disagree
	unknown      bool // the assigned schedule does not exist on the date
	employed     bool
	home         *time.Location // the zone of the employee or of her own site, in which her employment is dated
	review       bool           // the punches of an unknown employee do not count
	stated       *Shift         // the shift as the schedule or a DatedShift gives it, without standby
	replanned    bool           // a DatedShift has set the shift, or it or a make-up day affects its share of a weekly target
	site         string         // the site whose zone and rules apply
	usual        post           // the site and job of the employee's Posting

	latestStart int64 // the end of the start window, or 0 without one
	// shortLunch is the work by which the planned lunches were shortened. It is looked for only where approval is required.
	shortLunch []interval

	ofPattern *Shift       // the schedule's shift, even if a DatedShift replaces it
	madeUp    bool         // ofPattern is there only because the date is a make-up working day
	workedAs  time.Weekday // differs from the date's weekday on a make-up working day

	withStandby *Shift  // like stated, but with the standby shifts
	standby     []block // as planned, before leave and employment

	// These are middle and hasLunch as fold version 3 has them, which ends a lunch by the clock. See folding.rulesDigest.
	digestedMiddle interval
	digestedLunch  bool
}

// planDates works out what the employee was expected to work on each date, and the instant at which each date begins. It
// covers reachBack days before calcFrom and reachForward days after the last date, because sessions, rest periods and day
// boundaries depend on the neighbouring dates.
func (f *folding) planDates() {
	f.in.Assignments = slices.Clone(f.in.Assignments)
	slices.SortFunc(f.in.Assignments, func(a, b Assignment) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Schedule, b.Schedule))
	})
	f.employed = f.in.employed()
	first := f.calcFrom - reachBack
	last := f.in.To + reachForward
	f.plans = slices.Grow(f.plans, int(last-first)+1)
	for d := first; d <= last; d++ {
		f.plans = append(f.plans, f.planOn(d))
	}
	for i := range f.plans {
		f.plans[i].start = f.boundary(i)
		if f.plans[i].date <= MinDate {
			// A device whose clock was reset records punches just after the epoch. They must not fall on a date before
			// MinDate, because such a date cannot be read.
			f.plans[i].start = min(f.plans[i].start, 0)
		}
		if i > 0 {
			f.plans[i].start = max(f.plans[i].start, f.plans[i-1].start)
		}
		f.plans[i].usualStart = f.plans[i].start
	}
	f.sortCorrections()
	f.planOvertime()
}

// planOn works out what the employee was supposed to work on a date. Timesheets, leave, the rota and calendars all depend
// on it.
func (f *folding) planOn(d Date) plan {
	p := plan{date: d, settings: f.rules.settingsOn(d), workDate: d}
	p.assign(f.rules, f.in.Assignments)
	shift := f.findShift(&p)
	p.locate(&f.in, shift)
	p.workedAs = f.rules.workedAs(d, p.settings, p.schedule)
	p.review = !f.in.Rostered && p.settings.UnknownEmployees == ReviewUnknown
	p.employed = f.isEmployedOn(&p)

	p.layOut(shift)
	p.layOutStandby(shift)
	if p.stated != nil && p.weeklyTarget > 0 {
		p.statedTarget = f.weeklyShare(&p, f.rules.firstDate(p.workDate))
		p.flexible = true
	}
	if p.schedule != nil {
		p.pay = p.schedule.payRules(p.settings.Pay)
	} else if p.settings.Pay != nil {
		p.pay = *p.settings.Pay
	}

	p.holiday = f.holidayOn(&p, d)
	p.absences = f.absencesOn(d)
	f.expect(&p)
	p.openWindow()
	return p
}

// planAt returns the plan of any date. A date outside the range of f.plans is planned on demand.
func (f *folding) planAt(d Date) *plan {
	if i := f.index(d); i >= 0 && i < len(f.plans) {
		return &f.plans[i]
	}
	return new(f.planOn(d))
}

// plansOf returns the plans whose shifts count on a work date.
func (f *folding) plansOf(date Date) (list []*plan) {
	for d := date - 1; d <= date; d++ {
		if p := f.planAt(d); p.workDate == date && p.hasRoster {
			list = append(list, p)
		}
	}
	return list
}

func (f *folding) holidayOn(p *plan, d Date) *Holiday {
	return f.rules.holidays[holidayKey{calendarOf(p.settings, p.schedule), d}]
}

// assign finds the schedule of the date.
func (p *plan) assign(rules *Rules, assignments []Assignment) {
	name := ""
	var from Date
	for _, a := range assignments {
		if a.From > p.date {
			break
		}
		p.conflict = name != "" && a.From == from && a.Schedule != name
		name = a.Schedule
		from = a.From
	}
	if name == "" {
		return
	}
	p.schedule = rules.scheduleOn(name, p.date)
	p.unknown = p.schedule == nil
}

// findShift returns the shift of the date, or nil if there is none. A DatedShift takes precedence over the schedule, and
// it also resolves a date whose schedule is unknown or conflicting.
func (f *folding) findShift(p *plan) *Shift {
	shift, dated := f.in.datedShift(p.date)
	p.dated = dated
	if dated {
		p.replanned = true
		p.conflict = false
		p.unknown = false
	}
	if shift != nil && p.schedule == nil {
		p.schedule = &noSchedule
	}
	if p.schedule == nil || p.conflict {
		return nil
	}
	p.weeklyTarget = int64(p.schedule.WeeklyTargetMinutes) * 60
	if p.schedule != &noSchedule {
		p.ofPattern, p.madeUp = f.patternShift(p.schedule, p.date)
	}
	if !dated {
		shift = p.ofPattern
	}
	return shift
}

func (s *Schedule) shiftOn(d Date) *Shift {
	return s.Cycle[floorMod(int64(d-s.CycleStart), int64(len(s.Cycle)))]
}

// weeklyShare returns this date's share of the weekly target. The target is divided equally among the shifts whose work
// dates lie in the week, and rounded so that the shares add up to it exactly.
func (f *folding) weeklyShare(p *plan, weekStart Date) int64 {
	var before, all int64
	for d := weekStart - 1; d < weekStart+7; d++ {
		if d == p.date {
			before = all
		}
		shift, dated := f.in.datedShift(d)
		if !dated {
			shift, _ = f.patternShift(p.schedule, d)
		}
		p.replanned = p.replanned || (dated && d >= weekStart)
		if p.countsInWeek(shift, d, weekStart) {
			all++
		}
	}
	all = max(all, 1)
	target := f.targetOfWeek(p, weekStart)
	p.replanned = p.replanned || target != p.weeklyTarget
	return target*(before+1)/all - target*before/all
}

// countsInWeek reports whether a shift that starts on d has its work date in a week, under the zone and settings of p.
func (p *plan) countsInWeek(shift *Shift, d, weekStart Date) bool {
	other := plan{date: d, loc: p.loc, settings: p.settings}
	other.layOut(shift)
	return other.stated != nil && weekStart <= other.workDate && other.workDate < weekStart+7
}

// patterned reports whether a schedule says which dates are days off.
func (p *plan) patterned() bool {
	return p.schedule != nil && p.schedule != &noSchedule && !p.conflict && p.schedule.StandardDayMinutes == 0
}

// hasDailyTarget reports whether the roster sets a target for this single date, even a target of zero.
func (p *plan) hasDailyTarget() bool {
	return (p.patterned() || p.withStandby != nil) && p.weeklyTarget == 0
}

// employed returns the periods of employment in seconds, with overlapping and adjacent ones joined.
func (t *Timeline) employed() []interval {
	periods := t.Employments
	if len(periods) == 0 {
		periods = []Employment{t.Employment}
	}
	spans := make([]interval, len(periods))
	for i, e := range periods {
		spans[i] = interval{MinDate.Time().Unix() - secondsPerDay, MaxDate.Time().Unix() + 2*secondsPerDay}
		if !e.From.IsZero() {
			spans[i].start = e.From.Unix()
		}
		if !e.To.IsZero() {
			spans[i].end = e.To.Unix()
		}
	}
	if len(spans) == 1 {
		return spans
	}
	return union(spans)
}

// employmentAt returns the period of employment to which a shift is clipped. For a shift between two periods it returns
// the earlier one, so that rehiring someone does not change the digests of the dates before the new period.
func (f *folding) employmentAt(shift interval) (period interval) {
	if during := touching(f.employed, shift); len(during) > 0 {
		return interval{during[0].start, during[len(during)-1].end}
	}
	for i, e := range f.employed {
		if i == 0 || e.start < shift.end {
			period = e
		}
	}
	return period
}

// boundary returns the instant from which punches belong to the date of plan i. It starts from the configured day
// boundary and moves it to keep shiftMargin away from the previous date's shift and from this date's shift. If the two
// shifts are too close for that, the boundary lies halfway between them, so that a punch belongs to the nearest shift.
func (f *folding) boundary(i int) int64 {
	p := &f.plans[i]
	standard := p.standardStart()
	at := standard
	before := i > 0 && f.plans[i-1].hasRoster
	after := p.hasRoster
	var end, start int64
	if before {
		end = f.plans[i-1].latestEnd()
	}
	if after {
		start = p.roster.start
	}

	if before {
		at = max(at, end+shiftMargin)
	}
	if after {
		at = min(at, start-shiftMargin)
	}
	if before && after && end+shiftMargin > start-shiftMargin {
		at = end + (start-end)/2
	}
	if i > 0 {
		at = aroundStandby(at, &f.plans[i-1], p)
	}
	return withinMaxMove(at, standard)
}

// standardStart returns the configured day boundary.
func (p *plan) standardStart() int64 {
	if p.schedule != nil && p.schedule.DayBoundary != nil {
		return p.date.at(*p.schedule.DayBoundary, p.loc)
	}
	return p.date.at(p.settings.DayBoundary, p.loc)
}

func withinMaxMove(at, standard int64) int64 { return min(max(at, standard-maxMove), standard+maxMove) }

// dateOfSpan applies the rule for the work date to a span that begins on date.
func dateOfSpan(rule WorkDate, span interval, date Date, loc *time.Location) Date {
	switch rule {
	case ByEnd:
		return dateAt(max(span.end-1, span.start), loc)
	case ByLongerPart:
		first := dateAt(span.start, loc)
		midnight := (first + 1).at(0, loc)
		switch {
		case span.end <= midnight:
			return date
		case midnight-span.start >= span.end-midnight:
			return first
		default:
			return first + 1
		}
	default:
		return date
	}
}

func clip(a, b interval) interval { return interval{max(a.start, b.start), min(a.end, b.end)} }
