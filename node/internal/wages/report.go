package wages

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
)

// Costs are the planned and the actual cost of something.
type Costs struct {
	Planned Amount `json:"planned"`
	Actual  Amount `json:"actual"`
}

func (c *Costs) add(other Costs) {
	c.Planned += other.Planned
	c.Actual += other.Actual
}

// Part is the cost of a date, a site, a team, a job or a kind. The empty ID stands for no site, team or job.
type Part struct {
	ID string `json:"id"`
	Costs
}

// Row is the cost of one person at one site and in one job.
type Row struct {
	Named
	Team string `json:"team,omitempty"`
	Site string `json:"site,omitempty"`
	Job  string `json:"job,omitempty"`
	Costs
}

// Report compares the actual cost of some dates with the planned. Each of its lists adds up to the total.
type Report struct {
	Currency string `json:"currency,omitempty"`
	Decimals int    `json:"decimals"`
	Total    Costs  `json:"total"`
	Days     []Part `json:"days"`
	Sites    []Part `json:"sites"`
	Teams    []Part `json:"teams"`
	Jobs     []Part `json:"jobs"`
	Kinds    []Part `json:"kinds"`
	Rows     []Row  `json:"rows"`
	Gaps
}

// Estimate builds a Report, one person at a time.
type Estimate struct {
	Options  *Options
	From, To attendance.Date
	// Today ends the actual cost of salaries, so that a period under way has them for the same dates as its hours.
	Today           attendance.Date
	Planned, Actual bool // which sides to calculate

	rows                            []Row
	days, sites, teams, jobs, kinds sums
	gaps                            Gaps
	volume                          float64 // of all lines without their signs, which bounds every sum
}

type sums map[string]Costs

func (s *sums) add(id string, more Costs) {
	if *s == nil {
		*s = make(sums)
	}
	sum := (*s)[id]
	sum.add(more)
	(*s)[id] = sum
}

func (s *sums) parts() (list []Part) {
	for _, id := range slices.Sorted(maps.Keys(*s)) {
		list = append(list, Part{id, (*s)[id]})
	}
	return list
}

// Worker is all that one person's cost depends on.
type Worker struct {
	*board.Person               // with her stored days and adjustments
	List          *payable.List // what the dates pay her; only an actual cost needs it
	Rates         Rates
	// Timeline must have the plans for Lead dates before the estimate's too. Where leave can be unpaid, it must also cover the
	// Reach of the estimate's dates and of the adjustments' work dates.
	Timeline attendance.Timeline
	// Around has the stored days that lie within that Reach, but outside the estimate's dates.
	Around []attendance.Day
}

// Add adds a person.
func (e *Estimate) Add(w *Worker, rules *attendance.Rules) error {
	t := w.Timeline
	t.From = e.From
	t.To = e.To
	person := NewPerson(e.Options, w.Rates, t, rules)
	leave := plannedLeave(w.Rates, t, rules)
	who := Named{w.Employee, w.Name}
	first := len(e.rows)
	book := func(date attendance.Date, b Bill, side func(Amount) Costs) {
		e.gaps.Note(who, &b)
		for _, l := range b.Lines {
			i := slices.IndexFunc(e.rows[first:], func(r Row) bool { return r.Site == l.Site && r.Job == l.Job })
			if i < 0 {
				i = len(e.rows) - first
				e.rows = append(e.rows, Row{Named: who, Team: w.Team, Site: l.Site, Job: l.Job})
			}
			e.volume += math.Abs(float64(l.Cost))
			e.rows[first+i].add(side(l.Cost))
			e.days.add(date.String(), side(l.Cost))
			e.kinds.add(string(l.Kind), side(l.Cost))
		}
	}
	if e.Planned {
		planned := AsPlanned(t, rules)
		planner := person.With(leave...)
		for i := range planned {
			day := &planned[i]
			book(day.Date, planner.Day(day.Date, new(summary.OfDay(day))), func(cost Amount) Costs { return Costs{Planned: cost} })
		}
	}
	if e.Actual {
		err := e.actual(w, person.With(e.actualLeave(w, leave)...), func(date attendance.Date, b Bill) {
			book(date, b, func(cost Amount) Costs { return Costs{Actual: cost} })
		})
		if err != nil {
			return err
		}
	}
	if e.volume > math.MaxInt64/2 {
		return punch.Errorf(punch.TooLarge, "the costs are too high to add up; check the rates, or ask for fewer people or dates")
	}
	return nil
}

// plannedLeave returns the planned days whose leave can lower a salary on the timeline's dates.
func plannedLeave(rates Rates, t attendance.Timeline, rules *attendance.Rules) []attendance.Day {
	if len(t.Absences) == 0 || !rates.HasSalary() {
		return nil
	}
	first, last := rates.Reach(t.From, t.To, rules)
	return attendance.Fold(withoutWork(t, first, last), rules, last.Time())
}

// actualLeave returns the stored days until today, and the planned ones after it. Otherwise the weekends of a month that is
// under way would cost something, although the whole month is unpaid.
func (e *Estimate) actualLeave(w *Worker, planned []attendance.Day) (days []attendance.Day) {
	if !w.Rates.HasSalary() {
		return nil
	}
	days = slices.Clone(w.Around)
	for i := range w.Days {
		days = append(days, w.Days[i].Day)
	}
	days = slices.DeleteFunc(days, func(d attendance.Day) bool { return d.Date > e.Today })
	for i := range planned {
		if planned[i].Date > e.Today {
			days = append(days, planned[i])
		}
	}
	return days
}

// actual passes on the bills of all that the payroll export of the same dates pays, and of the salary.
func (e *Estimate) actual(w *Worker, person *Person, book func(attendance.Date, Bill)) error {
	stored := make(map[attendance.Date]summary.Summary, len(w.Days))
	for i := range w.Days {
		stored[w.Days[i].Day.Date] = summary.OfDay(&w.Days[i].Day)
	}
	for date := e.From; date <= e.To; date++ {
		hours := stored[date]
		if date <= e.Today {
			book(date, person.Day(date, &hours))
		} else {
			book(date, person.Hours(date, &hours))
		}
	}
	for i := range w.List.Adjustments {
		a := &w.List.Adjustments[i]
		book(a.BookedOn, person.Adjustment(a.WorkDate, new(timesheet.OfAdjustment(a))))
	}
	for i := range w.List.Offsets {
		o := &w.List.Offsets[i]
		book(o.Date, person.Adjustment(o.WorkDate, new(o.Pay())))
	}
	for i := range w.List.Bank {
		book(w.List.Bank[i].Date, person.Payout(&w.List.Bank[i]))
	}
	for i := range w.List.Payouts {
		book(w.List.Payouts[i].Date, person.Balance(&w.List.Payouts[i]))
	}
	return nil
}

// Report returns the result. Call it once, after the last person.
func (e *Estimate) Report() *Report {
	r := &Report{Currency: e.Options.Currency, Decimals: e.Options.Decimals(), Rows: e.rows, Gaps: e.gaps}
	for date := e.From; date <= e.To; date++ {
		e.days.add(date.String(), Costs{})
	}
	slices.SortFunc(r.Rows, func(a, b Row) int {
		return cmp.Or(cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.Site, b.Site), cmp.Compare(a.Job, b.Job))
	})
	for i := range r.Rows {
		row := &r.Rows[i]
		r.Total.add(row.Costs)
		e.sites.add(row.Site, row.Costs)
		e.teams.add(row.Team, row.Costs)
		e.jobs.add(row.Job, row.Costs)
	}
	r.Days = e.days.parts()
	r.Sites = e.sites.parts()
	r.Teams = e.teams.parts()
	r.Jobs = e.jobs.parts()
	r.Kinds = e.kinds.parts()
	return r
}
