package api

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/timesheet/inbox"
	"github.com/punchclock/punchclock/node/punch"
)

// missingOutDays is how far back missing clock-outs are listed: the longest pay period.
const missingOutDays = 31

func (a *API) explainDay(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	date, err := attendance.ParseDate(c.r.PathValue("date"))
	if err != nil {
		return reply{}, punch.InvalidField("date", "%s", err)
	}
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	var body struct {
		timesheet.Explanation
		wireComplete
		May     []change.Deed `json:"may"`
		Version string        `json:"version"`
		Bank    wireBankDay   `json:"bank,omitzero"`
	}
	allowed, err := a.allowed(c, board.Look{Fresh: true}, employee)
	if err != nil {
		return reply{}, err
	}
	body.May = allowed.Person(employee)
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		// The company's completeness is read before the day, so that it cannot cover a punch that the explanation lacks.
		co, err := a.company(c, home, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		body.Explanation, err = a.store.ExplainDay(c.ctx, home, c.caller.Company, fold.DayKey{Employee: employee, Date: date}, c.at)
		if err != nil {
			return err
		}
		if body.Bank, err = a.explainBank(c, home, &co, fold.DayKey{Employee: employee, Date: date}); err != nil {
			return err
		}
		body.Version = inbox.Version(&body.Explanation.Explanation)
		co.fill(&body.Day)
		body.wireComplete = co.complete(date)
		names, err := a.store.SourceNames(c.ctx, home, c.caller.Company, board.Look{})
		body.NameDevices(names)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

func (a *API) missingOuts(c *call) (reply, error) {
	p := c.parameters("team", "limit", "fresh")
	scope := c.scope(p)
	limit := p.limit(maxTotalsPage)
	look := a.freshness(p)
	if p.err != nil {
		return reply{}, p.err
	}
	var body struct {
		Days []timesheet.MissingOut `json:"days"`
		More bool                   `json:"more"`
		wireComplete
	}
	var age time.Duration
	err := a.deps.Homes.AtHome(c.ctx, scope.Company, func(home string) error {
		co, err := a.company(c, home, look)
		if err != nil {
			return err
		}
		s := board.Span{Scope: scope, From: co.today() - missingOutDays, To: co.today() - 1, Limit: limit + 1}
		body.wireComplete = co.complete(s.To)
		body.Days, age, err = a.store.MissingOuts(c.ctx, home, s, look)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	if body.More = len(body.Days) > limit; body.More {
		body.Days = body.Days[:limit]
	}
	return c.answerDerived(body, age)
}
