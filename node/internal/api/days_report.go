package api

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// A report adds up all its people within one request's deadline, so it is limited in people and in people times dates.
	// The workbook has the same figures for any number of people. A larger report of costs runs as an export.
	maxReportPeople = 5000
	maxReportDays   = 31 * maxReportPeople
	// reportPageDays is how many days a report reads with one statement.
	reportPageDays = 3000
	// reportPagesAtOnce is how many pages a report reads concurrently and holds in memory. Decoding the days takes most
	// of the time, so a second page uses a second core. By default that is the company's whole share of the read
	// connections, so its other reads may have to wait for one page.
	reportPagesAtOnce = 2
)

// wireCoverage says which dates a report covers, and how complete it is.
type wireCoverage struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
	Zone string          `json:"zone"`
	wireComplete
	Settled  bool `json:"settled"`
	OpenDays int  `json:"open_days"`
}

// reportReads says how much a report needs of its people.
type reportReads int

const (
	onlyPeople reportReads = iota // for a report of plans
	theirDays                     // with the payouts of banked overtime
	theirLists
)

// reportReader reads everyone's days for a report.
type reportReader struct {
	query *timesheet.GridQuery
	look  board.Look
	run   payroll.Export
	// sums says that the stored figures may stand in for the days that have them.
	sums  bool
	reads reportReads
	// anySize lifts the limits on people, for a route that has the deadline of an export.
	anySize bool

	company  company
	people   []timesheet.GridPosition
	covered  coverage
	openDays int
}

func (a *API) attendanceReport(c *call) (reply, error) {
	p := c.parameters("from", "to", "team", "employee", "fresh")
	r, err := a.beginReport(c, p, theirDays)
	if err != nil {
		return reply{}, err
	}
	var report timesheet.Report
	r.sums = r.query.Employee == "" // one person's report lists the days
	err = r.each(c, func(person *timesheet.SummedPerson) error {
		person.Payouts = r.run.Pay.People[person.Employee].Bank
		report.Add(person, !r.sums)
		return nil
	})
	if err != nil {
		return reply{}, err
	}
	report.Sum()
	return c.answerDerived(struct {
		wireCoverage
		timesheet.Report
	}{r.coverage(), report}, r.company.age)
}

func (a *API) payTotals(c *call) (reply, error) {
	p := c.parameters("from", "to", "teams", "sites", "except", "fresh")
	r, err := a.beginReport(c, p, theirLists)
	if err != nil {
		return reply{}, err
	}
	var totals payroll.Totals
	err = r.each(c, func(person *timesheet.SummedPerson) error { return totals.Add(&r.run, &person.Person) })
	if err != nil {
		return reply{}, err
	}
	leavers, err := r.leavers(c)
	for i := 0; err == nil && i < len(leavers); i++ {
		err = totals.Add(&r.run, &leavers[i])
	}
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(struct {
		wireCoverage
		payroll.Totals
	}{r.coverage(), totals}, r.company.age)
}

// beginReport lists the people of a report and brings their days up to date. It reads completeness before any day, so that
// the report is at least as complete as it says.
func (a *API) beginReport(c *call, p *parameters, reads reportReads) (*reportReader, error) {
	r := &reportReader{query: c.gridQuery(p), look: a.freshness(p), reads: reads, anySize: c.limits.costly == exportQuota}
	group := p.payGroup()
	var dates exportQuery
	p.fail(dates.parseDates(p.values))
	if p.err != nil {
		return nil, p.err
	}
	r.query.From = dates.From
	r.query.To = dates.To
	r.run = payroll.Export{From: dates.From, To: dates.To, Group: group}
	err := a.deps.Homes.AtHome(c.ctx, r.query.Company, func(home string) error { return r.prepare(c, home) })
	if err == nil && reads == theirLists {
		err = a.checkPaidOnce(c, &r.company, r.runQuery())
	}
	if err == nil && reads != onlyPeople && bank.Exists(r.company.Settings) {
		r.run.Pay, err = a.payRun(c, &r.company, r.runQuery())
	}
	return r, err
}

func (r *reportReader) runQuery() store.RunQuery {
	q := store.RunQuery{Among: r.query.Among, From: r.query.From, To: r.query.To}
	if r.query.Employee != "" {
		q.Only = []string{r.query.Employee}
	}
	return q
}

// leavers returns the people who are paid after their last day, and so are not among the report's people.
func (r *reportReader) leavers(c *call) (list []board.Person, _ error) {
	unlisted := make(map[string]bool)
	for _, employee := range r.run.Pay.Payees() {
		unlisted[employee] = true
	}
	for _, listed := range r.people {
		delete(unlisted, listed.Employee)
	}
	q := &payExportQuery{group: r.run.Group}
	q.ExportQuery = feed.ExportQuery{Company: r.query.Company, From: r.query.From, To: r.query.To}
	for employee := range unlisted {
		page, err := c.api.newPayExport(c, q).Person(employee)
		if err != nil {
			return nil, err
		}
		if len(page) > 0 && r.run.Group.Has(&page[0]) {
			list = append(list, page[0])
		}
	}
	return list, nil
}

func (r *reportReader) dates() int { return int(r.query.To-r.query.From) + 1 }

func (r *reportReader) prepare(c *call, home string) (err error) {
	a := c.api
	q := r.query
	if r.company, err = a.company(c, home, r.look); err != nil {
		return err
	}
	r.run.Settings = r.company.Settings
	if err := a.checkGroup(c, home, &r.run); err != nil {
		return err
	}
	if r.run.Periods, err = a.store.PeriodsSince(c.ctx, region.Name(home), q.Company, q.From); err != nil {
		return err
	}
	if r.reads == onlyPeople {
		return r.list(c, home)
	}
	// A team comes from the roster. The whole company is settled before it is listed, because somebody whose punches have
	// never been folded would be missing from the list.
	if q.Among.Everybody() && q.Employee == "" {
		r.settle(c, home, fold.Settlement{From: q.From, To: q.To})
		return r.list(c, home)
	}
	if err := r.list(c, home); err != nil {
		return err
	}
	r.settle(c, home, daysOfListed(q, r.people))
	return nil
}

// mostPeople returns how many people a report of these dates adds up within the usual deadline.
func (r *reportReader) mostPeople() int { return min(maxReportPeople, maxReportDays/r.dates()) }

func (r *reportReader) list(c *call, home string) (err error) {
	most := r.mostPeople()
	if r.anySize {
		most = math.MaxInt32 // the limit on a company's employees bounds the list
	}
	r.query.Limit = most + 1
	// What a bank pays must be read after the settlement. Nothing else beside the days depends on one.
	pay := new(payable.Run)
	if r.reads == theirLists && !bank.Exists(r.company.Settings) {
		r.people, pay, err = c.api.store.GridEntriesAndRun(c.ctx, home, r.query, r.look, r.runQuery())
	} else {
		r.people, err = c.api.store.GridEntries(c.ctx, home, r.query, r.look)
	}
	if err != nil {
		return err
	}
	r.run.Pay = *pay
	if len(r.people) > most {
		return punch.Errorf(punch.TooLarge, "a report of %d dates covers at most %d people; the workbook of /v1/payroll/export has everyone", r.dates(), most)
	}
	slices.SortFunc(r.people, func(x, y timesheet.GridPosition) int { return strings.Compare(x.Employee, y.Employee) })
	return nil
}

func (r *reportReader) settle(c *call, home string, s fold.Settlement) {
	sources := timesheet.NewCompleteness(r.company.completenessOfRun(&r.run))
	r.covered = c.api.settle(c, home, reliance{Settlement: s, sources: sources, patience: pagePatience, payouts: bank.Exists(r.company.Settings)})
	if r.covered.Done {
		r.look = board.Look{Fresh: true, Nearby: !r.look.Fresh}
	}
}

// coverage says how complete the report is, once all people have been visited.
func (r *reportReader) coverage() wireCoverage {
	q := r.query
	r.covered.lacks(r.openDays > 0)
	return wireCoverage{q.From, q.To, r.company.On(q.To).Zone, r.covered.wireComplete, r.covered.Done, r.openDays}
}

// each visits the people with their days, and counts the open days.
func (r *reportReader) each(c *call, visit func(*timesheet.SummedPerson) error) error {
	return r.eachPage(c, func(people []timesheet.SummedPerson) error {
		for i := range people {
			if err := visit(&people[i]); err != nil {
				return err
			}
		}
		return nil
	})
}

// eachPage is like each, but visits as many people at once as it holds in memory.
func (r *reportReader) eachPage(c *call, visit func([]timesheet.SummedPerson) error) error {
	pages := slices.Collect(slices.Chunk(r.people, reportPageDays/r.dates()))
	for batch := range slices.Chunk(pages, reportPagesAtOnce) {
		people, err := r.readPages(c, batch)
		if err != nil {
			return err
		}
		people = slices.DeleteFunc(people, func(p timesheet.SummedPerson) bool { return !r.run.Group.Has(&p.Person) })
		for i := range people {
			r.openDays += r.run.OpenDays(&people[i].Person)
		}
		if err := visit(people); err != nil {
			return err
		}
	}
	return nil
}

// readPages reads pages concurrently, and returns their people in the order of the pages.
func (r *reportReader) readPages(c *call, pages [][]timesheet.GridPosition) ([]timesheet.SummedPerson, error) {
	people := make([][]timesheet.SummedPerson, len(pages))
	ctx, fail := context.WithCancelCause(c.ctx)
	defer fail(nil)
	var reads routine.Group
	for i, listed := range pages {
		reads.Go(func() (err error) {
			if people[i], err = r.readPage(ctx, c.api, listed); err != nil {
				fail(err) // the other pages are no longer needed
			}
			return context.Cause(ctx)
		})
	}
	if err := reads.Wait(); err != nil {
		return nil, err
	}
	return slices.Concat(people...), nil
}

func (r *reportReader) readPage(ctx context.Context, a *API, listed []timesheet.GridPosition) (people []timesheet.SummedPerson, err error) {
	if r.reads == onlyPeople {
		for _, e := range listed {
			people = append(people, timesheet.SummedPerson{Employee: e.Employee, Name: e.Name, Team: e.Team, Site: e.Site})
		}
		return people, nil
	}
	err = a.deps.Homes.AtHome(ctx, r.query.Company, func(home string) (err error) {
		if r.sums {
			people, err = a.store.SummedPeople(ctx, home, r.query, listed, r.look)
			return err
		}
		whole, err := a.store.GridPeople(ctx, home, r.query, listed, r.look)
		people = make([]timesheet.SummedPerson, len(whole))
		for i := range whole {
			people[i].Person = whole[i]
		}
		return err
	})
	return people, err
}
