package attendance

import (
	"cmp"
	"fmt"
	"slices"
)

// overtime computes the day's overtime twice, from the exact and from the rounded worked time. Whichever of the two
// payroll uses, worked time minus overtime then equals the regular time.
func (w *dayWork) overtime() {
	t := &w.day.Totals
	rounded := w.day.Rounding.Round(w.day.Totals.Worked)
	// A shift on a rest day is overtime, so no tier compares with its target. What is worked of it also leaves the target, because
	// the flexitime balance would otherwise miss those hours.
	target := t.Target
	if w.byCalendar && w.hasTier(OnRestDays) && w.isRestDay(w.own) {
		target = max(target-total(w.work), 0)
		t.Target = 0
	}
	pay := &w.own.pay
	if len(w.tiers) > 0 {
		w.tieredOvertime()
	} else {
		t.OvertimeDaily, t.OvertimeWeekly = pay.Overtime.of(t.Worked, w.week.regular)
		t.OvertimeDailyRounded, t.OvertimeWeeklyRounded = pay.Overtime.of(rounded, w.week.regularRounded)
	}
	t.Target = target
	if t.Worked > 0 {
		w.week.daysWorked++
	}
	w.week.worked += t.atWork()
	w.week.addUncounted(w)
	w.week.regular += t.Worked - t.OvertimeDaily
	w.week.regularRounded += rounded - t.OvertimeDailyRounded
	w.traceOvertime(ruleOvertimeDaily, t.OvertimeDaily, t.OvertimeDailyRounded)
	w.traceOvertime(ruleOvertimeWeekly, t.OvertimeWeekly, t.OvertimeWeeklyRounded)
}

// of returns the daily and weekly overtime in a day's work. earlier is the work of the week's earlier dates, without
// their daily overtime. Weekly overtime begins on the date on which the week's regular work reaches its limit.
func (o Overtime) of(worked, earlier int64) (daily, weekly int64) {
	if limit := int64(o.DailyAfterMinutes) * 60; limit > 0 {
		daily = max(worked-limit, 0)
	}
	if limit := int64(o.WeeklyAfterMinutes) * 60; limit > 0 {
		weekly = max(worked-daily-max(limit-earlier, 0), 0)
	}
	return daily, weekly
}

func (w *dayWork) traceOvertime(rule Rule, exact, rounded int64) {
	if exact > 0 {
		w.f.trace.addOn(rule, w.own.date, entry{seconds: exact})
	}
	if rounded != exact {
		w.f.trace.addOn(ruleRounded, w.own.date, entry{seconds: rounded, detail: string(rule)})
	}
}

// reached is an overtime tier with the work that it applies to, in seconds from the start of the day's work.
type reached struct {
	tier *OvertimeTier
	work []interval
}

// ratedWork is the overtime at one multiplier, in seconds from the start of the day's exact and of its rounded work.
type ratedWork struct {
	multiplier     float64
	basis          OvertimeBasis
	ratio          float64 // is set only for banked work
	exact, rounded []interval
}

// ratedOvertime returns the day's overtime, including what is banked. Without tiers it is the day's last work.
func (w *dayWork) ratedOvertime() []ratedWork {
	if len(w.tiers) > 0 {
		return w.rated
	}
	t := &w.day.Totals
	return []ratedWork{w.lastWork(t.OvertimeDaily+t.OvertimeWeekly+t.Banked, t.OvertimeDailyRounded+t.OvertimeWeeklyRounded+t.BankedRounded)}
}

// dailyOvertime returns the part of the overtime that is beyond a daily limit, before any of it is banked.
func (w *dayWork) dailyOvertime() ratedWork {
	if len(w.tiers) > 0 {
		return w.beyondDay
	}
	return w.lastWork(w.day.Totals.OvertimeDaily, w.day.Totals.OvertimeDailyRounded)
}

func (w *dayWork) lastWork(exact, rounded int64) ratedWork {
	end := w.day.Totals.Worked
	roundedEnd := w.day.Rounding.Round(end)
	return ratedWork{exact: []interval{{end - exact, end}}, rounded: []interval{{roundedEnd - rounded, roundedEnd}}}
}

// tieredOvertime fills in the overtime of a day under overtime tiers.
func (w *dayWork) tieredOvertime() {
	t := &w.day.Totals
	add := func(r OvertimeRate) { w.day.OvertimeRates = AddOvertime(w.day.OvertimeRates, []OvertimeRate{r}) }
	exact := tiering{w: w, earlier: w.week.regular, tolerated: w.week.tolerated, trace: w.f.trace}
	t.OvertimeDaily, t.OvertimeWeekly = exact.divide(func(tier *OvertimeTier, work []interval) {
		add(OvertimeRate{Multiplier: tier.Multiplier, Seconds: total(work)})
		exact.note(ruleOvertimeTier, tier, total(work))
		w.rated = append(w.rated, ratedWork{multiplier: tier.Multiplier, basis: tier.Basis, exact: work})
	})
	rounded := tiering{w: w, earlier: w.week.regularRounded, tolerated: w.week.toleratedRounded, rounding: w.day.Rounding}
	t.OvertimeDailyRounded, t.OvertimeWeeklyRounded = rounded.divide(func(tier *OvertimeTier, work []interval) {
		add(OvertimeRate{Multiplier: tier.Multiplier, RoundedSeconds: total(work)})
		w.rated = append(w.rated, ratedWork{multiplier: tier.Multiplier, basis: tier.Basis, rounded: work})
	})
	w.beyondDay = ratedWork{exact: exact.beyondDay, rounded: rounded.beyondDay}
	w.tolerated = exact.tolerated - w.week.tolerated
	w.toleratedRounded = rounded.tolerated - w.week.toleratedRounded
}

// tiering applies the tiers to either the exact or the rounded work of a day.
type tiering struct {
	w        *dayWork
	rounding *Rounding
	earlier  int64 // the week's work before the date, without its daily overtime
	// tolerated is the week's work that daily tiers have let pass within their tolerance, which divide adds the date's to. It does
	// not fill a standard week, or five days that each ran a few minutes over would earn the rate of a sixth.
	tolerated int64
	trace     *trace
	beyondDay []interval // the daily overtime, which divide sets
}

// divide gives each second of overtime to the tier with the highest multiplier that it has reached. Daily overtime does
// not count towards weekly limits, so no hour earns a premium twice (no pyramiding).
func (t *tiering) divide(pay func(tier *OvertimeTier, work []interval)) (daily, weekly int64) {
	worked := t.rounding.Round(t.w.day.Totals.Worked)
	tiers := t.w.tiers
	if worked == 0 {
		return 0, 0
	}
	var all []reached
	var beyondDay []interval
	var tolerated int64
	for i := range tiers {
		work := t.dailyWork(&tiers[i], worked)
		if !t.counts(&tiers[i], total(work)) {
			tolerated = max(tolerated, total(work))
			continue
		}
		all = append(all, reached{&tiers[i], work})
		beyondDay = union(beyondDay, work)
	}
	t.beyondDay = beyondDay
	daily = total(beyondDay)
	t.tolerated += max(tolerated-daily, 0)
	for i := range tiers {
		limit := t.w.weeklyLimit(&tiers[i])
		if tiers[i].Basis == PerStandardWeek {
			limit += t.tolerated
		}
		if limit >= 0 && t.counts(&tiers[i], t.earlier+worked-daily-limit) {
			start := int64(0)
			if left := limit - t.earlier; left > 0 {
				start = cutAfter(subtract([]interval{{0, worked}}, beyondDay), 0, left)[0].start
			}
			all = append(all, reached{&tiers[i], []interval{{start, worked}}})
		}
	}
	slices.SortStableFunc(all, func(a, b reached) int { return cmp.Compare(b.tier.Multiplier, a.tier.Multiplier) })
	var paid []interval
	for _, r := range all {
		if work := subtract(r.work, paid); len(work) > 0 {
			pay(r.tier, work)
			paid = union(paid, work)
		}
	}
	return daily, total(paid) - daily
}

// dailyWork returns the work that lies beyond a daily tier. A holiday's hours can lie anywhere in the day, whereas every
// other tier applies to its end.
func (t *tiering) dailyWork(tier *OvertimeTier, worked int64) []interval {
	if tier.Basis == OnHolidays {
		return cutAfter(t.w.holidayWork(worked), 0, int64(tier.AfterMinutes)*60)
	}
	if excess := t.dailyExcess(tier, worked); excess > 0 {
		return []interval{{max(worked-excess, 0), worked}}
	}
	return nil
}

// dailyExcess returns the work beyond a daily tier. It is not positive if the tier does not apply to the date.
func (t *tiering) dailyExcess(tier *OvertimeTier, worked int64) int64 {
	p := t.w.own
	after := int64(tier.AfterMinutes) * 60
	switch {
	case tier.Basis == PerDay, tier.Basis == SeventhDay && t.w.week.daysWorked == 6:
		return worked - after
	case tier.Basis != BeyondTarget && tier.Basis != OnRestDays:
		return 0
	case p.settings.WorkDate == BySplit:
		return t.rounding.Round(t.w.beyondTargetsOfDuties(tier))
	case tier.Basis == OnRestDays && t.w.isRestDay(p):
		return worked - after
	case tier.Basis == OnRestDays:
		return 0
	case p.weeklyTarget > 0, !p.patterned() && len(t.w.f.plansOf(p.date))+len(p.standby) == 0:
		return 0
	default:
		return worked - t.w.day.Totals.Target - after
	}
}

// beyondTargetsOfDuties returns the date's work beyond the target under the work date rule "split". It compares each
// uncut night with its own target. Otherwise the morning after the week's last night shift would be overtime, because
// that date has no target.
func (w *dayWork) beyondTargetsOfDuties(tier *OvertimeTier) (excess int64) {
	if tier.Basis == OnRestDays && w.isRestDay(w.own) {
		excess = w.away
	}
	var done []Date
	for _, part := range w.parts {
		date := w.f.sessions[part.session].duty
		p := &w.f.plans[w.f.index(date)]
		resting := w.hasTier(OnRestDays) && w.isRestDay(p)
		applies := p.hasDailyTarget()
		if tier.Basis == OnRestDays {
			applies = resting
		}
		if !applies || slices.Contains(done, date) {
			continue
		}
		done = append(done, date)
		work := w.dutyOf(p).work
		target := p.target - p.absentSeconds()
		switch {
		case resting:
			target = 0
		case p == w.own && len(p.blocks) == 0:
			target += w.clockedAway // out of a standard day
		default:
			target += min(clockedWhileAway([]*plan{p}, work, target), p.awaySeconds()) + w.workedHoursOffOf(p, work)
		}
		excess += total(intersect(w.work, cutAfter(work, 0, target+int64(tier.AfterMinutes)*60)))
	}
	return excess
}

func (w *dayWork) hasTier(basis OvertimeBasis) bool { return hasTier(w.tiers, basis) }

func hasTier(tiers []OvertimeTier, basis OvertimeBasis) bool {
	return slices.ContainsFunc(tiers, func(t OvertimeTier) bool { return t.Basis == basis })
}

// timeOff returns how much of a standard day the date's absences have used up.
func (w *dayWork) timeOff() (seconds int64) {
	for _, a := range w.day.AbsenceTotals {
		seconds += a.Seconds + a.UnpaidSeconds
	}
	return min(seconds, w.own.standardSeconds())
}

// weeklyLimit returns the regular work in a week after which the tier begins, or -1 for a daily tier.
func (w *dayWork) weeklyLimit(tier *OvertimeTier) int64 {
	after := int64(tier.AfterMinutes) * 60
	switch {
	case tier.Basis == PerWeek:
		return after
	case tier.Basis == PerStandardWeek:
		return max(after*w.f.workingHalves(w.own, w.week.first)/halvesPerWeek-w.week.timeOff, 0)
	case tier.Basis == BeyondTarget && w.own.weeklyTarget > 0:
		target := w.f.targetOfWeek(w.own, w.week.first)
		for d := w.week.first; d < w.week.first+7; d++ {
			target -= w.holidayHours(d, bothHalves, func(*plan, *Holiday) bool { return true })
		}
		return max(target, 0) + after
	default:
		return -1
	}
}

// counts reports whether the work beyond a tier's threshold exceeds the tier's tolerance, and so counts as overtime.
func (t *tiering) counts(tier *OvertimeTier, excess int64) bool {
	beyond := excess > int64(tier.ToleranceMinutes)*60
	if excess > 0 && !beyond {
		t.note(ruleTolerance, tier, excess)
	}
	return beyond
}

func (t *tiering) note(rule Rule, tier *OvertimeTier, seconds int64) {
	if t.trace != nil {
		detail := fmt.Sprintf("x%v (%s, after %d minutes)", tier.Multiplier, tier.Basis, tier.AfterMinutes)
		t.trace.addOn(rule, t.w.own.date, entry{seconds: seconds, detail: detail, tier: tier})
	}
}
