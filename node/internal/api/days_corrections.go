package api

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// maxCorrections is the most corrections in one response.
const maxCorrections = 500

// correct answers POST /v1/corrections. Package change decides whether the correction counts at once or is a request.
func (a *API) correct(c *call) (reply, error) {
	var w correction.Input
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return reply{}, err
	}
	// Package change checks the caller's rights too, but the employee's time zone is read before that, and a caller must
	// not cause that read for someone outside her reach.
	if w.Employee != "" || w.Op != string(attendance.OpShift) {
		if !punch.ValidEmployee(w.Employee) {
			return reply{}, punch.InvalidField("employee", punch.EmployeeRule)
		}
		if err := a.authorizeFor(c, w.Employee); err != nil {
			return reply{}, err
		}
	}
	if w.Version != "" && w.Employee == "" {
		return reply{}, punch.InvalidField("version", "needs an employee, because it is the version of one person's day")
	}
	return a.answerCorrection(c, w.Version, func(home string) (change.Change, error) {
		loc, err := a.zoneOfCorrection(c, home, &w)
		if err != nil {
			return nil, err
		}
		parsed, err := w.Parse(loc)
		parsed.Decision = attendance.Accepted
		parsed.Author = c.caller.Subject
		return change.Correction{Employee: w.Employee, Correction: parsed}, err
	})
}

// allowsTimeOff reports whether a request for the overtime of w may choose time off, so that a form need not offer what would be
// refused. It returns nil if w has no times.
func (a *API) allowsTimeOff(c *call, w correction.Input) (allowed *bool, err error) {
	if w.From == "" && w.Until == "" {
		return nil, nil
	}
	w.ID = punch.IDAt(c.at).String()
	w.Op = string(attendance.OpNote)
	w.Source = attendance.RequestedTimeOff
	w.Reason = "none yet"
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		loc, err := a.zoneOfCorrection(c, home, &w)
		if err != nil {
			return err
		}
		request, err := w.Parse(loc)
		request.Decision = attendance.Requested
		request.Author = c.caller.Subject
		request.MadeAt = c.at
		if err != nil || correction.Validate(w.Employee, &request) != nil {
			return punch.InvalidField("overtime_from", "must be a time that is at most one day before overtime_until, such as 2027-01-08T18:00")
		}
		span := fold.Span{Employee: w.Employee, From: request.WorkDate, To: request.WorkDate}
		sheet, err := a.store.Sheet(c.ctx, region.Name(home), c.caller.Company, span)
		if err != nil {
			return err
		}
		rules, err := attendance.NewRules(*sheet.RuleSet)
		if err == nil {
			allowed = new(len(sheet.Rows) > 0 && attendance.CheckTimeOff(sheet.Rows[0].Timeline, rules, request) == nil)
		}
		return err
	})
	return allowed, err
}

// answerCorrection applies the correction or the decision that translate returns, and responds with the correction's state.
func (a *API) answerCorrection(c *call, seen string, translate func(home string) (change.Change, error)) (reply, error) {
	var plan *change.Plan
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		what, err := translate(home)
		if err != nil {
			return err
		}
		if plan, err = a.applyToTimesheet(c, home, seen, what); err != nil {
			return err
		}
		a.deps.Corrected(region.Name(home), c.caller.Company, &plan.Correction)
		return nil
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(plan.Correction, len(plan.Corrections) == 0)
}

// zoneOf returns the zone of an employee, or of the company for an empty employee.
func (a *API) zoneOf(c *call, home, employee string) (*time.Location, error) {
	if employee != "" {
		m, _, err := a.store.Member(c.ctx, home, c.caller.Company, employee)
		if err != nil {
			return nil, err
		}
		if loc, err := zone.Load(m.Zone); m.Zone != "" && err == nil {
			return loc, nil
		}
	}
	co, err := a.company(c, home, board.Look{Fresh: true})
	if err != nil {
		return nil, err
	}
	return co.location(co.today()), nil
}

// decide answers POST /v1/corrections/{id}/decision.
func (a *API) decide(c *call) (reply, error) {
	var w struct {
		Decision string `json:"decision"`
		Reason   string `json:"reason"`
		Version  string `json:"version"`
	}
	d := correction.Decision{Author: c.caller.Subject}
	if err := correction.ParseID("id", c.r.PathValue("id"), &d.Correction); err != nil {
		return reply{}, err
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return reply{}, err
	}
	var err error
	if d.Decision, d.Reason, err = correction.ParseDecision(w.Decision, w.Reason); err != nil {
		return reply{}, err
	}
	return a.answerCorrection(c, w.Version, func(string) (change.Change, error) { return change.CorrectionDecision(d), nil })
}

// correctionsPage returns the correction after which a page begins, and the size of the page.
func (p *parameters) correctionsPage() (after attendance.ID, limit int) {
	if s := p.values.Get("cursor"); s != "" && correction.ParseID("cursor", s, &after) != nil {
		p.fail(notCursor())
	}
	if p.values.Get("limit") == "" {
		return after, maxCorrections
	}
	return after, p.limit(maxCorrections)
}

// corrections answers GET /v1/corrections.
func (a *API) corrections(c *call) (reply, error) {
	p := c.parameters("employee", "team", "from", "to", "waiting", "cursor", "limit")
	after, limit := p.correctionsPage()
	scope := c.scope(p)
	if employee := p.text("employee"); employee != "" {
		if !punch.ValidEmployee(employee) {
			p.fail(punch.InvalidField("employee", punch.EmployeeRule))
		} else if p.err == nil {
			p.err = a.authorizeFor(c, employee)
		}
		scope.Employee = employee
	}
	waiting := p.values.Get("waiting")
	if waiting != "" && waiting != "1" {
		p.fail(punch.InvalidField("waiting", "must be 1, or absent"))
	}
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if p.err != nil {
		return reply{}, p.err
	}
	if !hasFrom {
		from = attendance.MinDate
	}
	if !hasTo {
		to = attendance.MaxDate
	}
	q := correction.Query{Employee: scope.Employee, From: from, To: to, Waiting: waiting == "1", Limit: limit + 1, After: after}
	if q.Employee == "" {
		q.Among = scope.Among // a single employee needs no filter, because her team has been checked above
	}
	return a.answerCorrections(c, q, limit)
}

type wireListedCorrection struct {
	correction.Entry
	May []change.Deed `json:"may"`
}

func (a *API) answerCorrections(c *call, q correction.Query, limit int) (reply, error) {
	var list []correction.Entry
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		list, err = a.store.Corrections(c.ctx, region.Name(home), c.caller.Company, q)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	var body struct {
		Corrections []wireListedCorrection `json:"corrections"`
		More        bool                   `json:"more"`
		Next        string                 `json:"next,omitempty"`
	}
	if body.More = len(list) > limit; body.More {
		body.Next = list[limit-1].ID.String()
		list = list[:limit]
	}
	allowed, err := a.allowedToDecide(c, employeesOf(list, func(e *correction.Entry) string { return e.Employee }))
	if err != nil {
		return reply{}, err
	}
	for i := range list {
		body.Corrections = append(body.Corrections, wireListedCorrection{list[i], allowed.Correction(&list[i])})
	}
	return c.answerDerived(body, 0)
}
