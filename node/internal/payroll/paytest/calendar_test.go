package paytest

import (
	"cmp"
	"math"
	"slices"
)

// This file follows the manual's section on rates by the calendar. The random companies pair no shift with a day off.

const standardWeek = "standard_week"

func (p *person) standardMinutes() float64 {
	return cmp.Or(p.pattern.StandardDay, p.StandardDay, 8*hour)
}

func (p *person) hasTier(d date, bases ...string) bool {
	return slices.ContainsFunc(p.rules(d).Tiers, func(t tier) bool { return slices.Contains(bases, t.Basis) })
}

func (p *person) isRestDay(d date) bool {
	if p.pattern.WeeklyTarget > 0 || !p.employed(d) {
		return false
	}
	closed := p.open(d, false) == 0
	if !p.hasUsualShifts() {
		return p.ByCalendar && (closed || p.weekIsFull(d))
	}
	return !slices.ContainsFunc(p.duties(d, p.rota), func(u duty) bool {
		extra := p.ByCalendar && u.fromRota && (closed || !p.usualShift(u.date).isWork())
		return u.employed && p.open(d, u.fromRota) != 0 && !extra
	})
}

// weekIsFull reports whether the rota of a person without a pattern has a whole standard week besides a date.
func (p *person) weekIsFull(d date) bool {
	week := p.week(d)
	end := week + 7
	if p.duties(d, p.rota) != nil {
		end = d
	}
	planned := 0.0
	for other := week; other < end; other++ {
		if n := p.plan(other); other != d && p.open(other, false) != 0 {
			minutes := n.target + n.timeOff
			if n.duties == nil && halvesOf[p.absences[other].part] == 0 {
				minutes = 0
			}
			if minutes*6 > p.standardMinutes()*5 {
				minutes = p.standardMinutes()
			}
			planned += minutes
		}
	}
	return planned >= p.workingDays(week, d)*p.standardMinutes()
}

// workingDays counts the working days of a week by the calendar that applies on d.
func (p *person) workingDays(week, d date) (sum float64) {
	calendar := p.calendarOn(d)
	for other := week; other < week+7; other++ {
		part := calendar[other]
		switch {
		case other.weekend():
			sum += float64(oneIf[!p.Open && slices.Contains(workedAs, part)])
		case part == restDay && p.Open:
			sum++
		default:
			sum += 1 - halvesOf[part].share()
		}
	}
	return sum
}

func (p *person) calendarOn(d date) map[date]string {
	if at := p.siteOn(d); at != nil {
		return at.holidays
	}
	return p.holidays
}

func (p *person) timeOffBefore(week, d date, all days) (sum float64) {
	for other := week; other < d; other++ {
		sum += min(all[other].timeOff, p.standardMinutes())
	}
	return sum
}

// comesOnTopOfHoliday reports whether a shift leaves the holiday hours of its date whole.
func (p *person) comesOnTopOfHoliday(u duty) bool {
	return p.ByCalendar && u.fromRota && p.open(u.workDate, false) == 0 && p.hasTier(u.workDate, restDay, "holiday")
}

func (p *person) restDayIsUnpaid(d date) bool {
	makeUp, found := p.makeUpDayOf(d)
	if !p.ByCalendar || !found || !p.hasUsualShifts() {
		return p.swapsWeekends(d)
	}
	return p.usualShift(makeUp).isWork() && !p.cycleShift(makeUp).isWork()
}

// makeUpDayOf pairs the swapped weekdays of a break with the nearest make-up days, in the order of their dates.
func (p *person) makeUpDayOf(d date) (date, bool) {
	calendar := p.calendarOn(d)
	swapped := slices.DeleteFunc(datesOf(d-6, d+6), func(o date) bool { return calendar[o] != restDay || o.weekend() })
	makeUps := slices.DeleteFunc(datesOf(d-21, d+21), func(o date) bool { return !slices.Contains(workedAs, calendar[o]) })
	place := slices.Index(swapped, d)
	if place < 0 || place >= len(makeUps) {
		return 0, false
	}
	distance := func(o date) float64 { return math.Abs(float64(2*o - swapped[0] - swapped[len(swapped)-1])) }
	slices.SortStableFunc(makeUps, func(a, b date) int { return cmp.Compare(distance(a), distance(b)) })
	return slices.Sorted(slices.Values(makeUps[:min(len(swapped), len(makeUps))]))[place], true
}

// holidayWork says which parts of a day's work, counted from its start, lie on a holiday.
type holidayWork struct {
	ends      []float64 // of each part
	onHoliday []bool
	total     float64
}

func (p *person) holidayWork(d date, worked float64, all days) (h holidayWork) {
	done := 0.0
	add := func(until float64, holiday bool) {
		until = min(until, worked)
		h.total += (until - done) * float64(oneIf[holiday])
		h.ends = append(h.ends, until)
		h.onHoliday = append(h.onHoliday, holiday)
		done = until
	}
	holiday := p.holidayOn(d) == full
	if p.ByCalendar && p.WorkDate != "split" {
		add(all[d].away, holiday)
		there := person{zone: p.zoneOn(d)}
		for _, t := range all[d].paid {
			holiday = p.calendarOn(d)[there.dateAt(t)] == full
			add(done+1, holiday)
		}
	}
	add(worked, holiday) // what rounding adds belongs to the last work
	return h
}

func (h holidayWork) partAt(done float64) int {
	i, _ := slices.BinarySearch(h.ends, done+tiny)
	return min(i, len(h.ends)-1)
}

func (h holidayWork) has(done float64) bool         { return h.onHoliday[h.partAt(done)] }
func (h holidayWork) nextEdge(done float64) float64 { return h.ends[h.partAt(done)] }

// toleratedBy returns the minutes that only a daily tier's tolerance keeps from being overtime.
func toleratedBy(daily []tier, worked, onHoliday float64) float64 {
	tolerated, overtime := 0.0, onHoliday
	for _, t := range daily {
		if excess := worked - t.After; excess > t.Tolerance {
			overtime = max(overtime, excess)
		} else {
			tolerated = max(tolerated, excess)
		}
	}
	return max(0, tolerated-overtime)
}
