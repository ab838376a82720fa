package api

import (
	"encoding/json/v2"
	"io"
	"net/http"
	"slices"
	"strconv"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/node/punch"
)

type wireCosts struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
	// Coverage is nil for a plan, which does not depend on punches.
	Coverage *wireCoverage `json:"coverage,omitzero"`
	*wages.Report
}

// costReader prices the people of a report.
type costReader struct {
	*reportReader
	wages.Estimate
	drafts bool
}

// costReport answers GET /v1/costs. The rota and the pay run ask it too, so that no other response has a cost.
func (a *API) costReport(c *call) (reply, error) {
	p := c.parameters("from", "to", "team", "teams", "sites", "except", "only", "drafts", "format", "fresh")
	setup, err := a.wageSetup(c)
	if err != nil {
		return reply{}, err
	}
	if err := c.by().CheckCosts(setup.ManagersSeeCosts); err != nil {
		return reply{}, err
	}
	only := p.choice("only", "planned", "actual")
	asFile := p.choice("format", "json", "csv") == "csv"
	r := &costReader{drafts: p.flag("drafts"), Options: &setup.Options, Planned: only != "actual", Actual: only != "planned"}
	if r.drafts {
		// A team's manager who is also payroll sees everybody's costs, but only the drafts of her team.
		c.action = rights.SeeDrafts
		p.fail(c.by().Check(c.action))
	}
	reads := onlyPeople
	if r.Actual {
		reads = theirLists
	}
	if r.reportReader, err = a.beginReport(c, p, reads); err != nil {
		return reply{}, err
	}
	large := len(r.people) > r.mostPeople()
	if large {
		held, err := c.take(c.limits.costly)
		if err != nil {
			return reply{}, err
		}
		defer held.release()
	}
	if err := r.priceAll(c); err != nil {
		return reply{}, err
	}
	return r.answer(c, asFile, large)
}

// answer sends the report. A large one is streamed, because it can exceed the limit on a response.
func (r *costReader) answer(c *call, asFile, large bool) (reply, error) {
	body := wireCosts{From: r.From, To: r.To, Report: r.Report()}
	var complete *wireComplete
	if r.Actual {
		body.Coverage = new(r.coverage())
		complete = &body.Coverage.wireComplete
	}
	answer := reply{status: http.StatusOK, contentType: "application/json", derived: true, age: r.company.age, streamed: large}
	write := func(out io.Writer) error { return json.MarshalWrite(out, body) }
	if asFile {
		answer.contentType = "text/csv; charset=utf-8"
		write = func(out io.Writer) error { return body.WriteCSV(out, complete) }
		if err := r.stateCompleteness(c, complete); err != nil {
			return reply{}, err
		}
	}
	out := stallWriter{c.w}
	out.extend() // the calculation may have outlasted the server's deadline for writing
	if !large {
		c.buf.Reset()
		return answer, write(c.buf)
	}
	c.api.setCommonHeaders(c.w.Header())
	c.w.Header().Set("Content-Type", answer.contentType)
	c.api.abortExportOn(c, write(out))
	return answer, nil
}

// stateCompleteness sets the same headers as the payroll export. A plan has none, and complete is then nil.
func (r *costReader) stateCompleteness(c *call, complete *wireComplete) error {
	if complete == nil {
		return nil
	}
	restored, err := c.api.mayHaveBeenPaid(c, r.From, r.To)
	if err != nil {
		return err
	}
	h := c.w.Header()
	h.Set("Punchclock-Outstanding", strconv.Itoa(len(complete.Outstanding)+complete.More))
	if complete.CompleteUntil != "" {
		h.Set("Punchclock-Complete-Until", complete.CompleteUntil)
	}
	setRestoredAt(h, restored)
	return nil
}

// choice returns a parameter that is missing or one of two words.
func (p *parameters) choice(name, one, other string) string {
	text := p.text(name)
	if !slices.Contains([]string{"", one, other}, text) {
		p.fail(punch.InvalidField(name, "must be %s or %s", one, other))
	}
	return text
}

func (r *costReader) priceAll(c *call) error {
	r.From = r.query.From
	r.To = r.query.To
	r.Today = r.company.today()
	err := r.eachPage(c, func(page []timesheet.SummedPerson) error {
		list := make([]board.Person, len(page))
		for i := range page {
			list[i] = page[i].Person
		}
		return r.price(c, list)
	})
	if err != nil {
		return err
	}
	leavers, err := r.leavers(c)
	if err != nil {
		return err
	}
	return r.price(c, leavers)
}

func (r *costReader) price(c *call, list []board.Person) error {
	if len(list) == 0 {
		return nil
	}
	var workers []*wages.Worker
	var rules *attendance.Rules
	err := c.api.deps.Homes.AtHome(c.ctx, r.query.Company, func(home string) error {
		plans, rates, err := c.api.store.PlansAndRates(c.ctx, home, r.query.Company, list, max(r.From-wages.Lead, attendance.MinDate), r.To)
		if err != nil {
			return err
		}
		if rules, err = attendance.NewRules(plans.Rules); err != nil {
			return err
		}
		workers = make([]*wages.Worker, len(list))
		for i := range list {
			id := list[i].Employee
			workers[i] = &wages.Worker{Person: &list[i], Rates: rates[id], Timeline: r.timelineOf(&plans.Members[i])}
			if workers[i].List, err = r.run.List(&list[i]); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	// A month around each day would multiply the memory of a page that has few dates.
	const monthsAround = 2 * 31
	for some := range slices.Chunk(workers, reportPageDays/monthsAround) {
		if err := r.readAround(c, some, rules); err != nil {
			return err
		}
		for _, w := range some {
			if err := r.Add(w, rules); err != nil {
				return err
			}
			*w = wages.Worker{}
		}
	}
	return nil
}

func (r *costReader) timelineOf(member *rota.Member) attendance.Timeline {
	if r.drafts {
		member = member.Drafted()
	}
	return member.Timeline
}

func (a *API) wageSetup(c *call) (setup wages.Setup, err error) {
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		setup, err = a.store.WageSetup(c.ctx, home, c.caller.Company)
		return err
	})
	return setup, err
}

// showsCosts reports whether responses to the caller mention costs.
func (c *call) showsCosts(setup *wages.Setup) bool {
	return setup.InUse && c.by().SeesCosts(setup.ManagersSeeCosts)
}

// profileAndCosts reads the company's profile, and whether the caller's pages show costs.
func (a *API) profileAndCosts(c *call, home string, look board.Look) (settings.Profile, bool, error) {
	if !c.by().Can(rights.ReadCosts) {
		profile, _, err := a.store.Profile(c.ctx, home, c.caller.Company, look)
		return profile, false, err
	}
	profile, setup, err := a.store.ProfileAndWages(c.ctx, home, c.caller.Company, look)
	return profile, c.showsCosts(&setup), err
}

// pricesOfPreview returns the options with which a preview shows costs to the caller, or nil if it shows none.
func (a *API) pricesOfPreview(c *call) (options *wages.Options, err error) {
	if !c.by().Can(rights.ReadCosts) {
		return nil, nil
	}
	setup, err := a.wageSetup(c)
	if err == nil && c.showsCosts(&setup) {
		options = &setup.Options
	}
	return options, err
}
