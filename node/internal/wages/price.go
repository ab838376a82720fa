package wages

import (
	"maps"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payable"
)

// Kind says what a cost pays for.
type Kind string

// The kinds.
const (
	Regular     Kind = "regular"
	Overtime    Kind = "overtime"
	Supplements Kind = "supplements"
	TimeOff     Kind = "time_off" // paid absences and holidays
	Salaries    Kind = "salaries"
)

// Post is a site and a job. Either may be empty.
type Post struct{ Site, Job string }

// Line is one rounded cost.
type Line struct {
	Post
	Kind Kind
	Cost Amount
}

// Bill is the cost of one date, with what it had to leave out.
type Bill struct {
	Lines   []Line
	LeftOut []Omission
	// Unpriced names the hours for which the company has set no supplement.
	Unpriced []string
}

// Total adds up the lines.
func (b *Bill) Total() (total Amount) {
	for _, l := range b.Lines {
		total += l.Cost
	}
	return total
}

// Add adds another bill of the same person.
func (b *Bill) Add(other Bill) {
	b.Lines = append(b.Lines, other.Lines...)
	b.LeftOut = including(b.LeftOut, other.LeftOut...)
	b.Unpriced = append(b.Unpriced, other.Unpriced...)
}

// Person prices one person's dates.
type Person struct {
	options  *Options
	unit     Amount
	rates    Rates
	timeline attendance.Timeline
	rules    *attendance.Rules
	roster   []attendance.RosterDay // of the timeline's dates
	timeOff  map[attendance.Date]timeOff
	terms    map[term]*termHours // a cache
}

// NewPerson returns a Person with the employment and the postings of a timeline.
func NewPerson(options *Options, rates Rates, t attendance.Timeline, rules *attendance.Rules) *Person {
	return &Person{
		options: options, unit: options.unit(), rates: rates, timeline: t, rules: rules, roster: attendance.RosterOf(t, rules),
		terms: map[term]*termHours{},
	}
}

func (p *Person) employedOn(date attendance.Date) bool {
	t := p.timeline
	if t.From <= date && date <= t.To {
		return t.Rostered && p.roster[date-t.From].Employed
	}
	// Adjustments and payouts are for earlier dates.
	t.From = date
	t.To = date
	return t.Rostered && attendance.RosterOf(t, p.rules)[0].Employed
}

// pricing adds the lines of one date to a bill.
type pricing struct {
	*Person
	Bill
	date attendance.Date
	// usual is the person's own site and first job. It takes the hours that a day does not divide.
	usual    Post
	salaried bool
}

func (p *Person) on(date attendance.Date) *pricing {
	posting := attendance.PostingOn(p.timeline.Postings, date)
	on := &pricing{Person: p, date: date, usual: Post{Site: posting.Site}}
	if len(posting.Jobs) > 0 {
		on.usual.Job = posting.Jobs[0]
	}
	on.salaried = p.rates.On(date, "").Salary != nil && p.employedOn(date)
	return on
}

// Day returns the cost of a date with its hours and its part of a salary. A date without a day has an empty summary.
func (p *Person) Day(date attendance.Date, hours *summary.Summary) Bill {
	on := p.on(date)
	on.hours(hours)
	if on.salaried {
		on.salary(hours)
	} else if p.employedOn(date) && !p.rates.anyOn(date) {
		on.leaveOut(NoHours)
	}
	return on.Bill
}

// Hours is like Day without the salary.
func (p *Person) Hours(date attendance.Date, hours *summary.Summary) Bill {
	on := p.on(date)
	on.hours(hours)
	return on.Bill
}

// Adjustment returns the cost of a change to a closed day, at the rates of its work date.
func (p *Person) Adjustment(workDate attendance.Date, difference *summary.Summary) Bill {
	on := p.on(workDate)
	on.hours(difference)
	if on.salaried {
		on.adjustSalary(difference)
	}
	return on.Bill
}

// Payout returns the cost of banked overtime that is paid, at the rates of the date on which it was worked.
func (p *Person) Payout(paid *bank.Payout) Bill {
	on := p.on(paid.Of.Date)
	on.overtime(Post{paid.Of.Site, paid.Of.Job}, paid.Of.Multiplier, paid.Seconds)
	return on.Bill
}

// Balance returns the cost of a payout of leave or flexitime, at the rate of its date. A payout in days has no known length.
func (p *Person) Balance(paid *ledger.Entry) Bill {
	on := p.on(paid.Date)
	line := payable.OfPayout(paid)
	switch {
	case line.Days != 0, p.rates.hourly(paid.Date, on.usual.Job) == nil:
		on.leaveOut(NoPayouts)
	case line.Amount == payable.FlexitimePayout:
		on.atRate(on.usual, Regular, line.Seconds, whole)
	default:
		on.atRate(on.usual, TimeOff, line.Seconds, whole)
	}
	return on.Bill
}

// hours prices all that a summary pays. Banked overtime is in none of these figures.
func (on *pricing) hours(s *summary.Summary) {
	regular := s.Regular()
	overtime := map[float64]int64{0: s.Overtime()}
	for _, r := range s.OvertimeRates {
		overtime[r.Multiplier] += r.RoundedSeconds
		overtime[0] -= r.RoundedSeconds
	}
	for _, part := range s.Shares {
		at := Post{part.Site, part.Job}
		if part.Overtime {
			overtime[part.Multiplier] -= part.RoundedSeconds
			on.overtime(at, part.Multiplier, part.RoundedSeconds)
		} else {
			regular -= part.RoundedSeconds
			on.covered(at, Regular, part.RoundedSeconds)
		}
	}
	on.covered(Post{}, Regular, regular)
	for _, multiplier := range slices.Sorted(maps.Keys(overtime)) {
		on.overtime(Post{}, multiplier, overtime[multiplier])
	}
	on.covered(on.usual, TimeOff, s.PaidAbsence()+s.Holiday)
	for _, premium := range s.Premiums {
		on.supplement(on.usual, summary.PremiumHours+":"+premium.Premium, premium.Seconds)
	}
	on.supplement(on.usual, summary.StandbyHours, s.Standby)
}

// whole is the factor 1, in the unit of a percentage, which is also exact for the three decimals of a multiplier.
const whole = int64(100 * One)

// covered prices hours that a salary includes.
func (on *pricing) covered(at Post, kind Kind, seconds int64) {
	if !on.salaried {
		on.atRate(at, kind, seconds, whole)
	}
}

func (on *pricing) overtime(at Post, multiplier float64, seconds int64) {
	if multiplier == 0 {
		on.supplement(at, summary.OtherOvertime, seconds)
		multiplier = 1
	}
	on.atRate(at, Overtime, seconds, int64(math.Round(multiplier*float64(whole))))
}

func (on *pricing) supplement(at Post, name string, seconds int64) {
	s, priced := on.options.Supplements[name]
	switch {
	case seconds == 0:
	case !priced:
		on.Unpriced = append(on.Unpriced, name)
	case s.Hourly != nil:
		on.add(at, Supplements, share(*s.Hourly, seconds, summary.Unit, on.unit))
	default:
		on.atRate(at, Supplements, seconds, int64(*s.Percent))
	}
}

func (on *pricing) atRate(at Post, kind Kind, seconds, factor int64) {
	if seconds == 0 || factor == 0 {
		return
	}
	switch rate := on.rates.hourly(on.date, at.Job); {
	case rate != nil:
		on.add(at, kind, share(*rate, seconds*factor, summary.Unit*whole, on.unit))
	case !on.salaried:
		on.leaveOut(NoHours)
	case kind == Supplements:
		on.leaveOut(NoSupplements)
	default:
		on.leaveOut(NoOvertime)
	}
}

func (on *pricing) leaveOut(what Omission) { on.LeftOut = including(on.LeftOut, what) }

func (on *pricing) add(at Post, kind Kind, cost Amount) {
	on.Lines = append(on.Lines, Line{at, kind, cost})
}
