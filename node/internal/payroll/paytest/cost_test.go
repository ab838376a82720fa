package paytest

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// This file follows docs/using/costs.md, with fractions where the product has integers.

type wageRate struct {
	From   date   `json:"from,omitzero"`
	Job    string `json:"job,omitzero"`
	Hourly string `json:"hourly,omitzero"`
	Salary string `json:"salary,omitzero"`
	Per    string `json:"per,omitzero"`
}

// prices are a company's rates and supplements.
type prices struct {
	rates       map[*person][]wageRate
	supplements map[string]map[string]string
}

// choosePrices gives people changes of rate on any weekday, rates for jobs that begin and end, salaries, and sometimes nothing.
func (r *run) choosePrices() prices {
	all := prices{map[*person][]wageRate{}, map[string]map[string]string{}}
	hourly := func() string { return pick(r, "12", "14.5", "17.35", "21.125", "9.9999") }
	for _, p := range r.people {
		for _, from := range []date{0, between(r, r.first, r.closed), between(r, r.closed+1, r.last)} {
			switch r.dice.IntN(5) {
			case 0:
			case 1:
				salary := pick(r, [2]string{"52000", "year"}, [2]string{"3333.33", "month"}, [2]string{"801", "week"})
				all.rates[p] = append(all.rates[p], wageRate{from, "", pick(r, "", hourly()), salary[0], salary[1]})
			default:
				all.rates[p] = append(all.rates[p], wageRate{From: from, Hourly: hourly()})
			}
			if r.hasSites() && !r.oneIn(3) {
				all.rates[p] = append(all.rates[p], wageRate{From: from, Job: pick(r, jobIDs...), Hourly: hourly()})
				if from > 0 && r.oneIn(3) {
					all.rates[p][len(all.rates[p])-1].Hourly = "" // it ends the job's rate
				}
			}
		}
	}
	names := map[string]bool{"standby_hours": true}
	for _, days := range r.calculate() {
		for name := range days.sum(r.first, r.last) {
			if strings.HasPrefix(name, "premium_hours:") {
				names[name] = true
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if !r.oneIn(4) {
			all.supplements[name] = pick(r, map[string]string{"percent": "25"}, map[string]string{"percent": "12.5"}, map[string]string{"hourly": "1.75"})
		}
	}
	return all
}

func exact(text string) *big.Rat {
	number, _ := new(big.Rat).SetString(text)
	return number
}

// toCents rounds a product, with halves away from zero.
func toCents(factors ...*big.Rat) int64 {
	product := big.NewRat(100, 1)
	for _, f := range factors {
		product.Mul(product, f)
	}
	return exact(product.FloatString(0)).Num().Int64()
}

// bill is one person's cost in cents, by site and job.
type bill struct {
	prices
	*person
	sums    map[post]int64
	unrated bool
	stored  days // the closed ones as they were paid
}

func (b *bill) rateOn(d date, job string) (current wageRate) {
	for _, rate := range b.rates[b.person] {
		if rate.From <= d && rate.Job == job {
			current = rate
		}
	}
	return current
}

func (b *bill) salaried(d date) bool { return b.employed(d) && b.rateOn(d, "").Salary != "" }

func inSeconds(hours float64) *big.Rat { return big.NewRat(int64(math.Round(hours*3600)), 3600) }

func (b *bill) pay(d date, at post, hours float64, factor *big.Rat) {
	rate := cmp.Or(b.rateOn(d, at.job).Hourly, b.rateOn(d, "").Hourly)
	switch {
	case inSeconds(hours).Sign() == 0:
	case rate != "":
		b.sums[at] += toCents(exact(rate), inSeconds(hours), factor)
	default:
		b.unrated = true
	}
}

// hours prices the amounts of a day or of an adjustment.
func (b *bill) hours(d date, all amounts) {
	usual := b.postingOn(d)
	if !b.salaried(d) {
		b.pay(d, usual, all["absence_hours"]+all["holiday_hours"], exact("1"))
	}
	for name, hours := range all {
		var at post
		if supplement := b.supplements[name]; supplement["hourly"] != "" {
			b.sums[usual] += toCents(exact(supplement["hourly"]), inSeconds(hours))
		} else if supplement != nil {
			b.pay(d, usual, hours, exact(supplement["percent"]+"e-2"))
		}
		if parts := strings.Split(name, "/"); len(parts) == 4 {
			at, name = post{parts[1], parts[2]}, parts[3]
		} else if b.postings != nil {
			continue
		}
		if multiplier, overtime := strings.CutPrefix(name, "overtime_hours:"); overtime {
			b.pay(d, at, hours, exact(multiplier))
		} else if name == "regular_hours" && !b.salaried(d) {
			b.pay(d, at, hours, exact("1"))
		}
	}
}

func (b *bill) salary(d date) {
	hasRate := slices.ContainsFunc(append(slices.Clip(jobIDs), ""), func(job string) bool { return b.rateOn(d, job).Hourly != "" })
	if !b.salaried(d) {
		b.unrated = b.unrated || (b.employed(d) && !hasRate)
		return
	}
	b.unrated = b.unrated || b.unpaidOn(d) > b.planned(d)
	var planned, unpaid int64
	hours := map[date]int64{}
	for _, other := range b.term(d) {
		hours[other] = b.planned(other)
		planned += hours[other]
		unpaid += min(b.unpaidOn(other), hours[other])
	}
	if unpaid == 0 {
		b.sums[b.postingOn(d)] += b.part(d)
		return
	}
	until := func(end date) int64 {
		total := new(big.Rat)
		for _, other := range b.term(d) {
			if other >= end {
				break
			}
			paid := big.NewRat(planned-unpaid, planned)
			if own := hours[other]; own > 0 {
				paid = big.NewRat(max(own-b.unpaidOn(other), 0), own)
			}
			total.Add(total, paid.Mul(paid, b.exactPart(other, d)))
		}
		return toCents(total)
	}
	b.sums[b.postingOn(d)] += until(d+1) - until(d)
}

// exactPart returns the salary of a date without rounding, if it has one with the same term as another date.
func (b *bill) exactPart(d, other date) *big.Rat {
	if !b.salaried(d) || !slices.Equal(b.term(d), b.term(other)) {
		return new(big.Rat)
	}
	begins, ends := b.salaryPeriod(d)
	return new(big.Rat).Mul(exact(b.rateOn(d, "").Salary), big.NewRat(1, int64(ends-begins)))
}

// term returns the dates whose unpaid leave lowers the salary of a free day.
func (b *bill) term(d date) (dates []date) {
	for other := d - 31; other <= d+31; other++ {
		monthly := b.rateOn(d, "").Per == "month"
		if (monthly && other.time().Month() == d.time().Month()) || (!monthly && b.week(other) == b.week(d)) {
			dates = append(dates, other)
		}
	}
	return dates
}

// planned returns the seconds that whole days of leave would pay on a date, with its holiday.
func (b *bill) planned(d date) int64 {
	all, own := *b.person, *b.person
	all.absences, own.absences = map[date]absence{}, maps.Clone(b.absences)
	for other := d - 7; other <= d+7; other++ {
		all.absences[other] = absence{kind: "any", part: "full"}
	}
	if a, absent := own.absences[d]; absent {
		a.part, a.minutes = "full", 0
		own.absences[d] = a
	}
	x, y := all.plan(d), own.plan(d)
	return int64(math.Round(60 * max(x.timeOff+x.holiday, y.target+y.timeOff+y.holiday)))
}

// withheld returns the seconds of a holiday that are not paid because of unpaid leave, if the holiday pays some hours.
func (b *bill) withheld(d date, hours float64) int64 {
	if !b.unpaid(d) {
		return 0
	}
	present := *b.person
	present.absences = nil
	return max(int64(math.Round(60*present.plan(d).holiday-3600*hours)), 0)
}

func unpaidSeconds(all amounts) (sum int64) {
	for name, hours := range all {
		if strings.HasPrefix(name, "unpaid_hours:") {
			sum += int64(math.Round(hours * 3600))
		}
	}
	return sum
}

func (b *bill) unpaidOn(d date) int64 {
	if y := b.stored[d]; y != nil {
		return unpaidSeconds(y.amounts) + b.withheld(d, y.amounts["holiday_hours"])
	}
	return 0
}

// adjustSalary prices a change of a closed day's unpaid leave.
func (b *bill) adjustSalary(d date, difference amounts) {
	if !b.salaried(d) {
		return
	}
	planned := b.planned(d)
	unpaid := unpaidSeconds(difference) + min(max(int64(math.Round(-3600*difference["holiday_hours"])), 0), b.withheld(d, 0))
	b.unrated = b.unrated || max(unpaid, -unpaid) > planned
	unpaid = min(max(unpaid, -planned), planned)
	if unpaid == 0 {
		return
	}
	var all int64
	free := new(big.Rat)
	for _, other := range b.term(d) {
		all += b.planned(other)
		if b.planned(other) == 0 {
			free.Add(free, b.exactPart(other, d))
		}
	}
	loss := new(big.Rat).Mul(b.exactPart(d, d), big.NewRat(unpaid, planned))
	loss.Add(loss, free.Mul(free, big.NewRat(unpaid, all)))
	b.sums[b.postingOn(d)] -= toCents(loss)
}

// salaryPeriod returns the first date of the year, month or week that a date's salary pays for, and that of the next one.
func (b *bill) salaryPeriod(d date) (first, next date) {
	per := b.rateOn(d, "").Per
	year, month, _ := d.time().Date()
	begins := map[string]time.Time{
		"year": time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC), "month": time.Date(year, month, 1, 0, 0, 0, 0, time.UTC), "week": d.latest(time.Sunday).time(),
	}[per]
	ends := map[string]time.Time{"year": begins.AddDate(1, 0, 0), "month": begins.AddDate(0, 1, 0), "week": begins.AddDate(0, 0, 7)}[per]
	return dateOf(begins), dateOf(ends)
}

// part returns the cents of a salary that fall on a date in a term without unpaid leave.
func (b *bill) part(d date) int64 {
	begins, ends := b.salaryPeriod(d)
	until := func(end date) int64 {
		return toCents(exact(b.rateOn(d, "").Salary), big.NewRat(int64(end-begins), int64(ends-begins)))
	}
	return until(d+1) - until(d)
}

// billOfRun prices the first run as it was paid, or the next one with its adjustments and payouts.
func (r *run) billOfRun(all prices, p *person, paid, due days, closed bool) *bill {
	b := &bill{prices: all, person: p, sums: map[post]int64{}, stored: maps.Clone(due)}
	for d := r.first; d <= r.closed; d++ {
		b.stored[d] = paid[d]
	}
	for d := r.first; d <= r.last; d++ {
		switch {
		case closed && d <= r.closed:
			b.hours(d, paid[d].amounts)
			b.salary(d)
		case closed:
		case d <= r.closed:
			difference := maps.Clone(due[d].amounts)
			for name, hours := range paid[d].amounts {
				difference[name] -= hours
			}
			b.hours(d, difference)
			b.adjustSalary(d, difference)
		default:
			b.hours(d, due[d].amounts)
			b.salary(d)
		}
	}
	left := map[lot]float64{} // the calculator has a lot for each minute
	for _, l := range p.lotsLeft(due, r.first, r.last) {
		left[lot{l.date, l.post, l.multiplier, l.ratio, 0}] += l.hours
	}
	for l, hours := range left {
		if !closed {
			b.pay(l.date, l.post, hours/l.ratio, exact(fmt.Sprint(l.multiplier)))
		}
	}
	return b
}

func TestCostFollowsTheManual(t *testing.T) {
	longtest.Skip(t, "each company takes seconds")
	usesNode := func(seed uint64) bool { return seed <= shortSeeds || seed%*nodeEvery == 0 }
	eachSeed(t, testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}}), usesNode, func(r *run) {
		r.begin()
		r.declarePeriod("first", r.first, r.closed, true)
		paid, sealed := r.calculate(), r.foldAll()
		r.addHolidays(r.first, 1)
		r.addTimeOff(r.first, 1)
		r.correct()
		if r.hasSites() {
			r.correctJobs()
		}
		due, all := r.calculate(), r.choosePrices()
		for closed, dates := range map[bool][2]date{true: {r.first, r.closed}, false: {r.closed + 1, r.last}} {
			report := r.costReport(all, sealed, dates[0], dates[1])
			for _, p := range r.people {
				if !r.hasSettledHours(p) {
					r.compareBill(report, r.billOfRun(all, p, paid[p], due[p], closed), dates[0])
				}
			}
		}
	})
}

func (r *run) compareBill(report *wages.Report, want *bill, from date) {
	got := map[post]int64{}
	for _, row := range report.Rows {
		if row.Employee == want.id && row.Actual != 0 {
			got[post{row.Site, row.Job}] = int64(row.Actual * 100 / wages.One)
		}
	}
	maps.DeleteFunc(want.sums, func(_ post, sum int64) bool { return sum == 0 })
	unrated := slices.ContainsFunc(report.WithoutRate, func(who wages.Lacking) bool { return who.Employee == want.id })
	if !maps.Equal(got, want.sums) || unrated != want.unrated {
		r.t.Errorf("-seeds=%d-%[1]d -today=%s: from %s, %s costs %v cents and lacks a rate: %t; want %v and %t, with the rates %s and the supplements %v",
			r.seed, r.today, from, want.id, got, unrated, want.sums, want.unrated, r.encode(want.rates[want.person]), want.supplements)
	}
}

// foldAll returns everybody's days in a company without a node.
func (r *run) foldAll() map[*person][]attendance.Day {
	all := map[*person][]attendance.Day{}
	for i := 0; r.shop == nil && i < len(r.people); i++ {
		all[r.people[i]] = attendance.Fold(r.timeline(r.people[i]), r.nativeRules(), r.today.time())
	}
	return all
}

func (r *run) nativeRules() *attendance.Rules {
	rules, err := attendance.NewRules(r.stored)
	must(r.t, err)
	return rules
}

// costReport asks the node. Without one, it gives the product's estimate the days and adjustments that a node would have stored.
func (r *run) costReport(all prices, sealed map[*person][]attendance.Day, from, to date) *wages.Report {
	if r.shop != nil {
		var changes []object
		for p, rates := range all.rates {
			for _, rate := range rates {
				change := as[object](r, rate)
				change["employee"] = p.id
				change["confirm_amount"] = true // random amounts are often unusual
				changes = append(changes, change)
			}
		}
		payroll := r.shop.TokenOf("payroll", "pat")
		r.call(payroll, "POST /v1/wages", object{"changes": changes}, nil)
		r.call(payroll, "PUT /v1/wages/options", object{"supplements": all.supplements}, nil)
		r.export(r.first, r.last) // it waits for the folds, whereas the report would say that it is not settled
		var report wages.Report
		r.call(payroll, fmt.Sprintf("GET /v1/costs?fresh=1&from=%s&to=%s", from, to), nil, &report)
		return &report
	}
	options := as[wages.Options](r, object{"supplements": all.supplements})
	e := wages.Estimate{Options: &options, From: from.native(), To: to.native(), Today: r.today.native(), Actual: true}
	for p, days := range r.foldAll() {
		w := &wages.Worker{Person: &board.Person{Employee: p.id}, Rates: as[wages.Rates](r, all.rates[p]), Timeline: r.timeline(p)}
		account := bank.Account{LastDays: []attendance.Date{p.quits.native()}}
		for i, day := range days {
			must(r.t, account.AddDay(day.Date, r.encode(day)))
			if day.Date <= r.closed.native() {
				w.Adjustments = append(w.Adjustments, r.adjustment(&sealed[p][i], &day))
				day = sealed[p][i]
			}
			w.Days = append(w.Days, board.StoredDay{Day: day})
		}
		paid := payable.Run{People: map[string]payable.Beside{p.id: {Bank: account.Statement(e.From, e.To).Payouts}}}
		var err error
		w.List, err = paid.List(w.Person, e.From, e.To)
		must(r.t, err)
		must(r.t, e.Add(w, r.nativeRules()))
	}
	return e.Report()
}

func (r *run) adjustment(was, is *attendance.Day) board.Adjustment {
	d := new(summary.OfDay(is)).PayBeyond(new(summary.OfDay(was)))
	return board.Adjustment{WorkDate: is.Date, Document: r.encode(fold.Adjustment{
		WorkDate: is.Date, BookedOn: r.closed.native() + 1, Totals: d.Totals, WorkedRounded: d.WorkedRounded,
		Premiums: d.Premiums, AbsenceTotals: d.AbsenceTotals, OvertimeRates: d.OvertimeRates, Shares: d.Shares, Banked: d.Banking,
	})}
}

// The planned cost makes up punches. They must give the hours that the rota shows, unless a rule pays a pause or moves a
// punch, shifts overlap, or the rest of a day with time off requires a break of its own.
func TestThePlannedCostWorksThePlannedHours(t *testing.T) {
	longtest.Skip(t, "each company takes a second")
	eachSeed(t, nil, func(uint64) bool { return false }, func(r *run) {
		r.begin()
		rules := r.nativeRules()
		for _, p := range r.people {
			timeline := r.timeline(p)
			planned := wages.AsPlanned(timeline, rules)
			timeline.Punches, timeline.Corrections = nil, nil
			var busyUntil time.Time
			for i, day := range attendance.Fold(timeline, rules, r.today.time()) {
				d := r.first + date(i)
				pay := p.rules(d)
				plain := pay.BreakRules.PaidUpTo == 0 && pay.PunchRounding.Minutes == 0 && p.WorkDate != "split"
				for _, shift := range day.Shifts {
					plain = plain && !shift.Start.Before(busyUntil)
					busyUntil = shift.End
				}
				plain = plain && ((len(day.Absences) == 0 && day.Holiday == "") || planned[i].Totals.AutomaticBreak == 0)
				got, want := planned[i].Totals.Worked, day.Totals.Target
				if p.pattern.WeeklyTarget > 0 {
					got = max(got, want) // a shift may be shorter than its share of the week
				}
				if plain && got != want {
					r.fail(p, datesOf(d-1, d+1), fmt.Sprintf("the plan of %s works %d seconds, want %d: %s", d, got, want, r.encode(planned[i].Sessions)))
					break
				}
			}
		}
	})
}
