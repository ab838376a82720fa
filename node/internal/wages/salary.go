package wages

import (
	"maps"
	"math/big"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// A salary is spread over calendar days, but it is earned on working days. Unpaid leave therefore lowers two kinds of dates. A
// working day loses the fraction of its part that its own unpaid hours are of its planned hours. A free day loses the fraction
// that all unpaid hours of its term are of the term's planned hours. So a term without work costs nothing, one of five equal days
// costs a fifth, and no date costs less than nothing. The price is that a free day depends on its whole term, which may reach
// beyond the dates of a report. Both losses are linear in the unpaid hours, which lets an adjustment be priced by itself.
//
// In a term with unpaid leave, a date costs the difference between two rounded running totals of what the term has earned, so that
// the term adds up to its exact cost, rounded once. Running totals of the losses would not do, because a rounded loss can exceed
// the date's rounded part.

// term is the calendar month of a monthly salary, and the company's week for the others.
type term struct{ first, last attendance.Date }

func termOf(per Per, date attendance.Date, rules *attendance.Rules) term {
	if per == Month {
		nth, of := placeIn(Month, date.Time())
		return term{date - attendance.Date(nth-1), date + attendance.Date(of-nth)}
	}
	t := term{rules.WeekOf(date), date}
	// A week is shorter if the company changes the weekday on which it begins.
	for rules.WeekOf(t.last+1) == t.first {
		t.last++
	}
	return t
}

// Reach returns the range of dates whose unpaid leave can lower the salary of some dates. It includes those dates.
func (list Rates) Reach(from, to attendance.Date, rules *attendance.Rules) (first, last attendance.Date) {
	first = from
	last = to
	for date := from; date <= to; date++ {
		if rate := list.On(date, ""); rate.Salary != nil {
			t := termOf(rate.Per, date, rules)
			first = min(first, t.first)
			last = max(last, t.last)
		}
	}
	return max(first, attendance.MinDate), min(last, attendance.MaxDate)
}

// timeOff is what the summary of a day or an adjustment says about unpaid leave, in seconds.
type timeOff struct{ unpaid, holiday int64 }

func timeOffOf(s *summary.Summary) timeOff {
	off := timeOff{holiday: s.Holiday}
	for _, a := range s.AbsenceTotals {
		off.unpaid += a.UnpaidSeconds
	}
	return off
}

// With returns a Person who also knows these days, from whose unpaid leave she lowers the salary of free days. They should cover the
// Reach of the dates that she prices, and so should her timeline.
func (p *Person) With(days ...attendance.Day) *Person {
	other := *p
	other.timeOff = make(map[attendance.Date]timeOff, len(p.timeOff)+len(days))
	maps.Copy(other.timeOff, p.timeOff)
	for i := range days {
		other.timeOff[days[i].Date] = timeOffOf(new(summary.OfDay(&days[i])))
	}
	other.terms = map[term]*termHours{}
	return &other
}

// plannedDay is what a salary pays for on a date, in seconds.
type plannedDay struct {
	hours   int64 // work and holidays; zero on a free day
	holiday int64
	// withheld is the part of the holiday that falls into unpaid leave. A day shows it only as a holiday that pays less.
	withheld int64
	// taken is how many of the hours are unpaid, according to the days that the Person knows.
	taken int64
}

// unpaid returns how many of the planned hours a day does not pay.
func (d plannedDay) unpaid(off timeOff) int64 {
	return off.unpaid + min(max(d.holiday-off.holiday, 0), d.withheld)
}

// termHours are the hours of a term, in seconds.
type termHours struct {
	term
	days            []plannedDay
	planned, unpaid int64
}

// hoursOf asks the fold what each date of a term is worth, by making up leave for all of them. That gives the standard days of
// someone without a work pattern too. Real leave can be worth more than that, as on a Saturday for which nothing was planned.
func (p *Person) hoursOf(t term) *termHours {
	if known := p.terms[t]; known != nil {
		return known
	}
	plan := withoutWork(p.timeline, t.first, t.last)
	plan.Absences = slices.Clone(plan.Absences)
	for i := range plan.Absences {
		plan.Absences[i].Part = attendance.Full
		plan.Absences[i].Minutes = 0
	}
	wholeDays := attendance.Fold(plan, p.rules, t.last.Time())
	plan.Absences = nil
	for date := t.first - Lead; date <= t.last+Lead; date++ {
		plan.Absences = append(plan.Absences, attendance.Absence{Date: date, Kind: "(planned)", Part: attendance.Full})
	}
	allAway := attendance.Fold(plan, p.rules, t.last.Time())

	hours := &termHours{term: t}
	for i := range allAway {
		holiday := allAway[i].Totals.Holiday
		day := plannedDay{hours: max(worth(&allAway[i]), worth(&wholeDays[i])), holiday: holiday}
		day.withheld = max(holiday-wholeDays[i].Totals.Holiday, 0)
		if off, known := p.timeOff[allAway[i].Date]; known {
			day.taken = min(day.unpaid(off), day.hours)
		}
		hours.days = append(hours.days, day)
		hours.planned += day.hours
		hours.unpaid += day.taken
	}
	p.terms[t] = hours
	return hours
}

func worth(d *attendance.Day) int64 {
	seconds := d.Totals.Target + d.Totals.Holiday
	for _, a := range d.AbsenceTotals {
		seconds += a.Seconds + a.UnpaidSeconds
	}
	return seconds
}

// mayHaveUnpaidLeave spares most terms the folds of hoursOf.
func (p *Person) mayHaveUnpaidLeave(t term) bool {
	for date := t.first; date <= t.last; date++ {
		if p.timeOff[date].unpaid > 0 {
			return true
		}
	}
	return slices.ContainsFunc(p.timeline.Absences, func(a attendance.Absence) bool { return t.first <= a.Date && a.Date <= t.last })
}

func (on *pricing) term() term { return termOf(on.rates.On(on.date, "").Per, on.date, on.rules) }

// salary adds the date's part of a salary, less what unpaid leave takes from it.
func (on *pricing) salary(s *summary.Summary) {
	part := on.partOfSalary()
	off := timeOffOf(s)
	if t := on.term(); off.unpaid > 0 || on.mayHaveUnpaidLeave(t) {
		hours := on.hoursOf(t)
		day := hours.days[on.date-t.first]
		day.taken = on.within(day, day.unpaid(off))
		if day.taken > 0 || hours.unpaid > 0 {
			total := new(big.Rat)
			for i, earlier := range hours.days[:on.date-t.first] {
				total.Add(total, on.on(t.first+attendance.Date(i)).earned(hours, earlier))
			}
			before := rounded(total, on.unit)
			total.Add(total, on.earned(hours, day))
			part = rounded(total, on.unit) - before
		}
	}
	on.add(on.usual, Salaries, part)
}

// earned returns exactly what unpaid leave leaves of the date's part of a salary.
func (on *pricing) earned(hours *termHours, day plannedDay) *big.Rat {
	if day.hours > 0 {
		return on.exactPart(hours.term, day.hours-day.taken, day.hours)
	}
	return on.exactPart(hours.term, hours.planned-hours.unpaid, hours.planned)
}

// exactPart returns a fraction of the date's part of a salary, without rounding. It is zero unless the date has a salary with this term.
func (on *pricing) exactPart(t term, numerator, denominator int64) *big.Rat {
	if !on.salaried || on.term() != t {
		return new(big.Rat)
	}
	rate := on.rates.On(on.date, "")
	_, of := placeIn(rate.Per, on.date.Time())
	part := big.NewRat(int64(*rate.Salary), int64(of))
	return part.Mul(part, big.NewRat(numerator, denominator))
}

// adjustSalary adds what a change of a closed day's unpaid leave takes from that day and from the free days of its term.
func (on *pricing) adjustSalary(difference *summary.Summary) {
	off := timeOffOf(difference)
	if off.unpaid == 0 && off.holiday >= 0 {
		return
	}
	hours := on.hoursOf(on.term())
	day := hours.days[on.date-hours.first]
	unpaid := on.within(day, off.unpaid+min(max(-off.holiday, 0), day.withheld))
	if unpaid == 0 {
		return
	}
	loss := on.exactPart(hours.term, unpaid, day.hours)
	for i, each := range hours.days {
		if each.hours == 0 {
			loss.Add(loss, on.on(hours.first+attendance.Date(i)).exactPart(hours.term, unpaid, hours.planned))
		}
	}
	on.add(on.usual, Salaries, -rounded(loss, on.unit))
}

// within limits unpaid seconds, which an adjustment may give back, to the hours of a day.
func (on *pricing) within(day plannedDay, unpaid int64) int64 {
	limited := min(max(unpaid, -day.hours), day.hours)
	if limited != unpaid {
		on.leaveOut(NoUnpaidLeave)
	}
	return limited
}

// partOfSalary is the difference between two rounded running totals, so that the dates of a whole year, month or week add up to
// exactly the salary.
func (on *pricing) partOfSalary() Amount {
	rate := on.rates.On(on.date, "")
	nth, of := placeIn(rate.Per, on.date.Time())
	soFar := share(*rate.Salary, int64(nth), int64(of), on.unit)
	before := share(*rate.Salary, int64(nth-1), int64(of), on.unit)
	return soFar - before
}

// placeIn returns which of how many days of its year, month or week a date is.
func placeIn(per Per, date time.Time) (nth, of int) {
	switch per {
	case Year:
		return date.YearDay(), time.Date(date.Year(), time.December, 31, 0, 0, 0, 0, time.UTC).YearDay()
	case Month:
		return date.Day(), time.Date(date.Year(), date.Month()+1, 0, 0, 0, 0, 0, time.UTC).Day()
	default:
		return int(date.Weekday()) + 1, 7
	}
}
