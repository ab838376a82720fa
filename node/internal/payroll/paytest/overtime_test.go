package paytest

import "math"

// This file follows the manual's section on overtime.

// A step is a piece of a day's work that is paid at one multiplier, which is 0 for regular time.
type step struct {
	after, minutes, multiplier float64
	basis                      string // of the tier that pays it
	isDaily                    bool   // it lies beyond a daily tier, whichever tier pays it
}

// tiny is less than any amount that matters, and more than the error of a sum of fractions.
const tiny = 1e-6

// stepLength returns how much work fits before the next half minute, or before the next threshold. A share of a weekly target
// can put a threshold at any fraction of a minute.
func stepLength(done, weekSoFar float64, daily, weekly []tier) float64 {
	length := math.Floor(2*done+1+tiny)/2 - done
	stopAt := func(tiers []tier, soFar float64) {
		for _, t := range tiers {
			if left := t.After - soFar; left > tiny {
				length = min(length, left)
			}
		}
	}
	stopAt(daily, done)
	stopAt(weekly, weekSoFar)
	return length
}

// overtime divides a day's work into steps, and adds the work to the weeks that it counts in, at whichever site it was done.
func (p *person) overtime(d date, worked float64, onHoliday holidayWork, all days, weekSoFar map[date]float64) (paid []step) {
	if worked == 0 {
		return nil
	}
	weeks := p.weeks(d)
	daily, weekly := p.tiers(d, worked, all)
	all[d].tolerated = toleratedBy(daily, worked, onHoliday.total*float64(oneIf[p.hasTier(d, "holiday")]))
	for week, tiers := range weekly {
		for i := range tiers {
			for other := week; other <= d && tiers[i].Basis == standardWeek; other++ {
				tiers[i].After += all[other].tolerated
			}
		}
	}
	for done := 0.0; done < worked-tiny; {
		length := min(stepLength(done, weekSoFar[weeks[0]], daily, weekly[weeks[0]]), worked-done)
		length = min(length, onHoliday.nextEdge(done)-done)
		multiplier, basis := 0.0, ""
		// Of two tiers with one multiplier, a daily one counts before a weekly one, and otherwise the first in the list.
		reach := func(t tier) {
			if t.Multiplier > multiplier {
				multiplier, basis = t.Multiplier, t.Basis
			}
		}
		for _, t := range p.rules(d).Tiers {
			if t.Basis == "holiday" && onHoliday.has(done) {
				reach(t)
			}
		}
		for _, t := range daily {
			if done+tiny > t.After && worked > t.After+t.Tolerance {
				reach(t)
			}
		}
		isDaily := multiplier > 0
		for _, week := range weeks {
			if multiplier == 0 {
				weekSoFar[week] += length
			}
			for _, t := range weekly[week] {
				if week == weeks[0] && weekSoFar[week] > t.After+tiny {
					reach(t)
				}
			}
		}
		paid = append(paid, step{done, length, multiplier, basis, isDaily})
		done += length
	}
	return paid
}

// tiers returns the tiers that apply to a date and to each of its weeks, with targets added to their thresholds.
func (p *person) tiers(d date, worked float64, all days) (daily []tier, weekly map[date][]tier) {
	weekly = map[date][]tier{}
	for _, week := range p.weeks(d) {
		seventh, holidays := d == week+6, 0.0
		for other := week; other < week+7; other++ {
			seventh = seventh && all[other].exact > 0
			holidays += all[other].cancelled
		}
		for _, t := range p.rules(d).Tiers {
			switch {
			case t.Basis == "day", t.Basis == "seventh_day" && seventh:
				daily = append(daily, t)
			case t.Basis == "week":
				weekly[week] = append(weekly[week], t)
			case t.Basis == standardWeek:
				t.After = max(0, t.After*p.workingDays(week, d)/5-p.timeOffBefore(week, d, all))
				weekly[week] = append(weekly[week], t)
			case t.Basis == "target" && p.pattern.WeeklyTarget > 0:
				t.After += p.weeklyTarget(week) - holidays
				weekly[week] = append(weekly[week], t)
			case (t.Basis == "target" || t.Basis == restDay) && p.WorkDate == "split":
				beyond := p.beyondTargets(d, t, all)
				if !p.unrounded {
					beyond = p.rules(d).Rounding.round(beyond)
				}
				t.After = worked - beyond
				daily = append(daily, t)
			case t.Basis == restDay && all[d].isRestDay:
				daily = append(daily, t)
			case t.Basis == "target" && p.hasTarget(d, all[d]):
				t.After += all[d].target
				daily = append(daily, t)
			}
		}
	}
	return daily, weekly
}

// beyondTargets counts the minutes of a calendar date that lie past the target of their uncut day.
func (p *person) beyondTargets(d date, rule tier, all days) (minutes float64) {
	for near := d - 2; near <= d+1; near++ { // a session that begins after a night shift's midnight can pass one more
		y := all[near]
		if y == nil {
			continue
		}
		hasTarget := p.hasTarget(near, y)
		if rule.Basis == restDay {
			hasTarget = y.isRestDay
		}
		if near == d && rule.Basis == restDay && y.isRestDay {
			minutes += y.away
		}
		if p.absences[near].part == "rest" && y.timeOff > 0 && rule.Basis == "target" {
			continue // The absence tops the day up to its target, so no work lies beyond that.
		}
		for i, t := range y.paid {
			if p.dateAt(t) == d && hasTarget {
				minutes += min(1, max(0, float64(i+1)-y.clockTarget-rule.After))
			}
		}
	}
	return minutes
}
