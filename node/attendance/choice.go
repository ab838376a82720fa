package attendance

import (
	"fmt"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// Where a BankRule leaves the choice, a request for time off banks as many seconds as were worked under it. Overtime is the last
// work of a day or of a week, wherever the requested hours lie. So those seconds first bank the overtime of their own date. If they
// were regular time there, they have brought the week's limit closer, and bank the weekly overtime of a later date instead.

// choice is an amount of work for which time off was chosen.
type choice struct{ exact, rounded int64 }

// chooseBanked sets what is banked of the day's exact and rounded overtime, and passes on to the week what is left of the choice.
func (w *dayWork) chooseBanked(exact, rounded []overtimePart) {
	own := total(intersect(w.work, w.f.decided[w.own.date].timeOff))
	var carried choice
	if w.f.hasRules6(w.own.date) {
		carried = w.week.chosen
	}
	daily := w.dailyOvertime()

	// The earlier dates' choice goes first, because unlike the date's own it cannot bank daily overtime.
	used := choice{bankEarliest(exact, carried.exact, daily.exact), bankEarliest(rounded, carried.rounded, daily.rounded)}
	bankEarliest(exact, own, nil)
	ownRounded := w.day.Rounding.Round(own)
	if own+used.exact > 0 && !slices.ContainsFunc(exact, overtimePart.leavesChoice) {
		bankEarliest(rounded, math.MaxInt64, nil) // what rounding adds belongs to the work before it
	} else {
		bankEarliest(rounded, ownRounded, nil)
	}
	if used.exact > 0 {
		w.f.trace.addOn(ruleChosenEarlier, w.own.date, entry{seconds: used.exact})
	}

	if own > 0 && w.bank().on(w.kindOfDate()) != nil {
		w.chosen = choice{max(own-(secondsIn(exact)-used.exact), 0), max(ownRounded-(secondsIn(rounded)-used.rounded), 0)}
	}
	w.week.chosen.exact += w.chosen.exact - used.exact
	w.week.chosen.rounded += w.chosen.rounded - used.rounded
	if w.chosen.exact > 0 && w.f.hasRules6(w.own.date) {
		w.f.trace.addOn(ruleChosenForWeek, w.own.date, entry{seconds: w.chosen.exact})
	}
}

// bankEarliest banks up to so many seconds of the overtime for which there is still a choice, apart from the spared work. It
// returns how many it has banked.
func bankEarliest(parts []overtimePart, seconds int64, spared []interval) (banked int64) {
	for i := range parts {
		part := &parts[i]
		if !part.leavesChoice() {
			continue
		}
		open := subtract(subtract(part.work, part.banked), spared)
		taken := min(seconds-banked, total(open))
		part.banked = union(part.banked, subtract(open, cutAfter(open, 0, taken)))
		banked += taken
	}
	return banked
}

// leavesChoice reports whether a request could bank more of the part.
func (p overtimePart) leavesChoice() bool { return p.rule != nil && total(p.banked) < total(p.work) }

func secondsIn(parts []overtimePart) (sum int64) {
	for _, part := range parts {
		sum += total(part.work)
	}
	return sum
}

// kindOfDate returns the kind of day of the date as a whole.
func (w *dayWork) kindOfDate() dayKind {
	switch {
	case fullHoliday(w.own):
		return holiday
	case w.isRestDay(w.own):
		return restDay
	default:
		return workingDay
	}
}

// CheckTimeOff returns a Conflict that names the cause if some of the overtime that a request asks for could not become time off.
// It goes by the plan, because the work may not have been done yet. The timeline must cover the request's work date.
func CheckTimeOff(t Timeline, r *Rules, request Correction) error {
	request.Decision = Accepted
	t.From = request.WorkDate
	t.To = request.WorkDate
	t.Corrections = []Correction{request}
	f := newFolding(t, r, MaxDate.Time())
	defer f.release()
	f.planDates()

	span := request.decidedSpan()
	p := &f.plans[0]
	for i := range f.plans {
		if f.plans[i].start <= span.start {
			p = &f.plans[i]
		}
	}
	for d := dateAt(span.start, p.loc); d <= dateAt(span.end-1, p.loc); d++ {
		own := f.planAt(p.workDateOf(span, d))
		w := dayWork{f: f, own: own, byCalendar: own.settings.RatesByCalendar, tiers: own.pay.OvertimeTiers}
		if w.byCalendar {
			w.tiers = withStandardWeek(w.tiers)
		}
		if err := w.checkTimeOff(p, d); err != nil {
			return err
		}
	}
	return nil
}

// workDateOf returns the work date of the part of some overtime that lies on a calendar date. The overtime begins on the date of p.
func (p *plan) workDateOf(span interval, calendar Date) Date {
	switch {
	case p.settings.WorkDate == BySplit:
		return calendar
	case p.isOnDuty() && span.start <= p.onDuty.end+p.statedWindow() && span.end >= p.onDuty.start:
		return p.workDate
	default:
		return dateOfSpan(p.settings.WorkDate, span, p.date, p.loc)
	}
}

// checkTimeOff checks the overtime of the work date that begins on the date of a plan, and lies on a calendar date.
func (w *dayWork) checkTimeOff(begun *plan, calendar Date) error {
	refuse := func(format string, args ...any) error {
		return &punch.Error{Code: punch.Conflict, Field: "overtime_bank", Message: fmt.Sprintf(format, args...) + "; request it for pay instead"}
	}
	if w.own.pay.OvertimeBank == nil {
		return refuse("the pay rules that apply on %s give no time off for overtime", w.own.date)
	}
	if w.bank() == nil {
		return refuse("overtime on %s cannot become time off, because the person is not employed then", w.own.date)
	}

	split := w.own.settings.WorkDate == BySplit
	onHoliday := fullHoliday(w.own)
	if w.byCalendar && !split {
		onHoliday = w.isHolidayHere(calendar)
	}
	judged := w.own
	if split && w.hasTier(OnRestDays) {
		judged = begun // see kindOfDay
	}
	switch {
	case onHoliday && w.bank().Holidays == nil:
		return refuse("overtime on %s is always paid, because that date is a public holiday", calendar)
	case onHoliday, w.bank().RestDays != nil && w.isBeyondStandardWeek():
		return nil
	case w.isRestDay(judged) && w.bank().RestDays == nil:
		return refuse("overtime on %s is always paid, because that date is a rest day", judged.date)
	case !w.isRestDay(judged) && w.bank().WorkingDays == nil:
		return refuse("overtime on %s is always paid, because that date is a working day", judged.date)
	}
	return nil
}

// isBeyondStandardWeek reports whether the work that is planned up to the date exceeds a standard week, beyond which it is rest
// day overtime. That is so on the sixth day of a pattern, for example.
func (w *dayWork) isBeyondStandardWeek() bool {
	i := slices.IndexFunc(w.tiers, func(t OvertimeTier) bool { return t.Basis == PerStandardWeek })
	if i < 0 || !w.hasTier(OnRestDays) {
		return false
	}
	first := w.f.rules.firstDate(w.own.date)
	var planned int64
	for d := first; d <= w.own.date; d++ {
		planned += min(w.f.plannedSeconds(w.f.planAt(d)), w.own.standardSeconds())
	}
	return planned > int64(w.tiers[i].AfterMinutes)*60*w.f.workingHalves(w.own, first)/halvesPerWeek
}
