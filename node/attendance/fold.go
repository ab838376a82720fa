package attendance

import (
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// Fold returns the days of a timeline from From to To, in order. It depends on its arguments alone: not on the order of
// lists in the timeline, not on punches outside Rules.Window, and not on how many dates are folded at a time.
func Fold(t Timeline, r *Rules, now time.Time) []Day {
	if t.From > t.To {
		return nil
	}
	f := newFolding(t, r, now)
	defer f.release()
	return f.run()
}

// folding holds the state of one call of Fold. Each stage reads what earlier stages have stored here.
type folding struct {
	in       Timeline
	rules    *Rules
	now      time.Time
	calcFrom Date // the start of the first week, because weekly rules need the days before From
	trace    *trace

	employed  []interval
	plans     []plan
	events    []event // in order
	ahead     []int   // indexes of the events that lie too far in the future to count
	counts    []int   // the number of punches of each plan
	digests   []digest
	taps      []tap
	breakTaps []tap
	sessions  []session
	lone      []int // indexes of the events that end a session or a break that never began
	breaks    []breakSpan
	pressed   []interval // the breaks that have an end
	parts     []part
	active    []*Correction // accepted and not cancelled, oldest first
	decisions []*Correction // about time outside the shifts, oldest first
	requests  []*Correction // for overtime, if they are undecided or refused
	decided   map[Date]verdicts
	withheld  []interval // the time outside the shifts that is not approved
	lateTaps  []lateTap
}

// foldings keeps released foldings for the memory of their plans, which would otherwise be the largest source of garbage in
// a morning rush.
var foldings = sync.Pool{New: func() any { return new(folding) }}

func newFolding(t Timeline, r *Rules, now time.Time) *folding {
	f := foldings.Get().(*folding)
	f.in = t
	f.rules = r
	f.now = now
	f.calcFrom = r.sumsFrom(t.From)
	return f
}

// release empties f for a later fold. No result may point into its plans.
func (f *folding) release() {
	clear(f.plans)
	*f = folding{plans: f.plans[:0]}
	foldings.Put(f)
}

// stagesOfTimeline turn punches into dated sessions. They work on the whole timeline, because sessions and double taps
// do not stop at midnight.
var stagesOfTimeline = []func(*folding){
	(*folding).planDates,
	(*folding).collectEvents,
	(*folding).sumInputs,
	(*folding).checkPlaces,
	(*folding).dropWrongKeys,
	(*folding).endBreaksByIn,
	(*folding).mergeTaps,
	(*folding).pair,
	(*folding).findLateTaps,
	(*folding).findCallOuts,
	(*folding).followArrivals,
	(*folding).endSessions,
	(*folding).roundPunches,
	(*folding).moveEarlyStarts,
	(*folding).dateSessions,
	(*folding).pairBreaks,
	(*folding).findShortLunches,
	(*folding).findOutsideTime,
}

// stepsOfDay turn the sessions of one date into a day. Dates are processed in order, because weekly rules need the sums
// of the week's earlier dates.
var stepsOfDay = []func(*dayWork){
	(*dayWork).describe,
	(*dayWork).standby,
	(*dayWork).presence,
	(*dayWork).listOvertime,
	(*dayWork).findStints,
	(*dayWork).otherSites,
	(*dayWork).pressedBreaks,
	(*dayWork).withholdOutsideTime,
	(*dayWork).findDuties,
	(*dayWork).paidBreaks,
	(*dayWork).automaticBreaks,
	(*dayWork).plannedPauses,
	(*dayWork).shortLunches,
	(*dayWork).longStretches,
	(*dayWork).worked,
	(*dayWork).absences,
	(*dayWork).partialAbsences,
	(*dayWork).workedHoursOff,
	(*dayWork).unpaidAbsences,
	(*dayWork).timeAway,
	(*dayWork).workOnHoliday,
	(*dayWork).lateAndEarly,
	(*dayWork).lateOuts,
	(*dayWork).lateTaps,
	(*dayWork).overtime,
	(*dayWork).bankOvertime,
	(*dayWork).shares,
	(*dayWork).premiums,
	(*dayWork).legalMarks,
	(*dayWork).completeness,
	(*dayWork).status,
	(*dayWork).shorten,
}

func (f *folding) run() []Day {
	for _, stage := range stagesOfTimeline {
		stage(f)
	}
	days := f.foldDays(false)
	f.markRatesByPlan(days)
	for i := range days {
		days[i].Inputs = f.inputs(days[i].Date)
	}
	return days
}

// foldDays runs the steps of each date. tryCalendar makes it calculate as if Settings.RatesByCalendar were on.
func (f *folding) foldDays(tryCalendar bool) []Day {
	days := make([]Day, 0, max(int(f.in.To-f.in.From)+1, 0))
	week := weekSums{first: f.calcFrom}
	next := weekSums{}
	var w dayWork // It escapes to the heap, so it is allocated once for all dates.
	for d := f.calcFrom; d <= f.in.To; d++ {
		next.first = f.rules.firstDate(d)
		if d == week.first+7 {
			week = next
			next = weekSums{first: next.first}
		}
		p := &f.plans[f.index(d)]
		w = dayWork{f: f, own: p, week: &week, byCalendar: tryCalendar || p.settings.RatesByCalendar, tiers: p.pay.OvertimeTiers}
		if w.byCalendar {
			w.tiers = withStandardWeek(w.tiers)
		}
		for _, step := range stepsOfDay {
			step(&w)
		}
		if next.first != week.first {
			next.carry(&w)
			f.trace.addOn(ruleWeekChange, d, entry{})
		}
		if d >= f.in.From {
			days = append(days, w.day)
		}
	}
	return days
}

// index returns the index of the plan of a date.
func (f *folding) index(d Date) int { return int(d - f.plans[0].date) }

// local converts Unix seconds to a time in the zone of the plan's date.
func (p *plan) local(unix int64) time.Time { return time.Unix(unix, 0).In(p.loc) }

// dayWork holds the state while one day is computed. Each step reads what earlier steps have stored here.
type dayWork struct {
	f     *folding
	own   *plan
	week  *weekSums
	day   Day
	parts []part
	// byCalendar and tiers are the date's rules, unless foldDays tries others.
	byCalendar bool
	tiers      []OvertimeTier
	rated      []ratedWork
	beyondDay  ratedWork
	banked     []ratedWork
	chosen     choice // what the date passes on to its week
	// tolerated is the work beyond a daily tier that lies within its tolerance.
	tolerated, toleratedRounded int64
	// shifts are the plans whose shifts count on this work date. Under some work date rules that includes a shift that
	// starts on the date before.
	shifts  []*plan
	duties  []duty
	stints  []stint
	present []interval // disjoint and in order
	work    []interval // without breaks
	away    int64      // the seconds of time away that count as work, besides those in work
	// clockedAway is the rest of the time away, which is in work too.
	clockedAway int64
	came        bool  // a shift has a session, even if a cut at midnight has given all of it to the next date
	open        bool  // the employee is clocked in
	again       int64 // the earliest instant at which the day can change by itself
}

func (w *dayWork) mark(m Mark) {
	if !slices.Contains(w.day.Marks, m) {
		w.day.Marks = append(w.day.Marks, m)
	}
}

// changesAt notes an instant at which the day can change without another input.
func (w *dayWork) changesAt(unix int64) {
	if unix > w.f.now.Unix() && (w.again == 0 || unix < w.again) {
		w.again = unix
	}
}

// describe starts the day with what the roster says about it. It also finds the date's session parts and unpaired
// punches.
func (w *dayWork) describe() {
	p := w.own
	f := w.f
	w.day = Day{
		Company: f.in.Company, Employee: f.in.Employee, Date: p.date, Zone: p.loc.String(),
		Absences: p.absences, Site: p.site,
	}
	if p.holiday != nil {
		w.day.Holiday = p.holiday.Name
		if p.holiday.Part == SubstituteDay || !w.isPaid(p, p.holiday) {
			f.trace.addOn(ruleDayOff, p.date, entry{detail: string(p.holiday.Part)})
		}
	}
	w.day.Rounding = p.pay.Rounding
	if p.settings.Pay != nil && (p.schedule == nil || !p.schedule.IgnoreCompanyPay) {
		w.tracePayRules()
	}
	if p.conflict {
		w.mark(MarkRosterConflict)
	}
	if p.unknown {
		w.mark(MarkUnknownSchedule)
	}
	for _, other := range f.plansOf(p.date) {
		if other.hasShift {
			w.addShift(other)
		}
	}
	if seconds := w.holidayPay(); seconds > 0 {
		w.day.Totals.Holiday = seconds
		f.trace.addOn(ruleHoliday, p.date, entry{seconds: seconds})
	}
	from, to := span(f.parts, p.date, func(p part) Date { return p.date })
	w.parts = f.parts[from:to]
	w.listUnpaired()
}

// tracePayRules explains whose pay rules fill in for the schedule's.
func (w *dayWork) tracePayRules() {
	p := w.own
	if w.f.trace == nil {
		return
	}
	if site := p.settings.Workplace.Site(p.site); site != nil && site.Pay != nil {
		w.f.trace.addOn(ruleSitePay, p.date, entry{detail: site.Name})
		return
	}
	w.f.trace.addOn(ruleCompanyPay, p.date, entry{})
}

func (w *dayWork) addShift(p *plan) {
	w.shifts = append(w.shifts, p)
	w.day.Totals.Target += p.target
	for b := range p.expected {
		planned := p.planned(b)
		if p.latestStart != 0 {
			planned.LatestStart = new(p.local(p.latestStart))
			w.f.trace.addOn(ruleStartWindow, w.own.date, between(p.roster.start, p.latestStart))
		}
		w.day.Shifts = append(w.day.Shifts, planned)
		w.f.trace.addOn(ruleShift, w.own.date, entry{from: b.start * 1e6, until: b.end * 1e6, detail: p.schedule.Name})
		if b.lunch != (interval{}) {
			w.f.trace.addOn(ruleLunch, w.own.date, between(b.lunch.start, b.lunch.end))
		}
	}
	if p.weeklyTarget > 0 {
		w.f.trace.addOn(ruleWeeklyTarget, w.own.date, entry{seconds: p.target})
	}
}

// listUnpaired lists the punches of the date that are in no session and that a person should look at.
func (w *dayWork) listUnpaired() {
	f := w.f
	at := w.f.index(w.own.date)
	from, to := span(f.events, at, func(e event) int { return e.plan })
	for i := from; i < to; i++ {
		e := &f.events[i]
		switch e.skip {
		case skipReview:
			w.unpaired(e, MarkNeedsReview)
		case skipFuture:
			w.unpaired(e, MarkFuturePunch)
		case skipUnknown:
			w.unpaired(e, MarkUnknownEmployee)
		}
		// A paired punch is marked by stamp instead, on the date that lists it.
		if !e.paired && e.sentLate() {
			w.mark(MarkSentLate)
		}
		if e.fixed {
			w.mark(MarkCorrected)
		}
		if !w.own.employed {
			w.mark(MarkNotEmployed)
		}
	}
	// A future punch on this date or a neighbouring one can change the day when it begins to count.
	for _, i := range f.ahead {
		if e := &f.events[i]; e.plan >= at-2 && e.plan <= at+1 {
			w.changesAt(e.sec - maxAhead)
		}
	}
	for _, i := range f.lone {
		switch e := &f.events[i]; {
		case e.plan != at:
		case rank(e.kind) == 0:
			w.unpaired(e, MarkMissingBreakIn)
		default:
			w.unpaired(e, MarkMissingIn)
		}
	}
	slices.SortStableFunc(w.day.Unpaired, func(a, b Stamp) int { return a.At.Compare(b.At) })
}

func (w *dayWork) unpaired(e *event, reason Mark) {
	w.mark(reason)
	stamp := w.stamp(e)
	stamp.Reason = reason
	w.day.Unpaired = append(w.day.Unpaired, *stamp)
	w.f.trace.addOn(ruleUnpaired, w.own.date, entry{punch: e.id, from: e.micro, detail: string(reason)})
}

// stamp returns the punch as the day lists it. It also marks the day if the punch was sent late or from outside its site.
func (w *dayWork) stamp(e *event) *Stamp {
	s := e.stamp(w.own.loc)
	if !s.SentLateAt.IsZero() {
		w.mark(MarkSentLate)
	}
	if v := s.Place.Verdict; v != "" && v != punch.Near {
		w.mark(MarkOffSite)
	}
	return &s
}
