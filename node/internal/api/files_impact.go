package api

import (
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// impactPatience is how long a preview may compare days. The dry run before it must fit into rosterDeadline too.
const impactPatience = 10 * time.Second

// draftFor returns a draft that collects the dry runs of a request, or nil if the request does not ask for their impact. A
// preview shows people's hours, which a key that may only import must not see.
func (a *API) draftFor(c *call, wanted bool) (*effect.Draft, error) {
	if !wanted {
		return nil, nil
	}
	draft := new(effect.Draft)
	c.observe = draft.AddPlan
	return draft, c.by().Check(rights.ReadTotals)
}

// impact returns what a draft would change, or nil if there is no draft.
func (a *API) impact(c *call, draft *effect.Draft) (impact *effect.Impact, err error) {
	if draft == nil {
		return nil, nil
	}
	held, err := c.take(impactQuota)
	if err != nil {
		return nil, err
	}
	defer held.release()
	prices, err := a.pricesOfPreview(c)
	if err != nil {
		return nil, err
	}
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		scope := effect.Scope{
			Home: region.Name(home), Company: c.caller.Company, Today: co.today(), Now: c.at,
			Patience: a.cfg.Tempo.Limit(impactPatience), Prices: prices,
		}
		impact, err = draft.Preview(c.ctx, a.store, scope)
		return err
	})
	return impact, err
}

// previewPunches answers POST /v1/imports/impact, for the command, which reads its file itself.
func (a *API) previewPunches(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var body punchfile.Proposal
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	if body.Size() > punchfile.MaxProposed {
		return reply{}, punch.Errorf(punch.TooLarge, "there must be at most %d punches and corrections", punchfile.MaxProposed)
	}
	for i, p := range body.Punches {
		whole := punch.Request{Company: c.caller.Company, Employee: p.Employee, ID: punch.ID(p.ID), Kind: p.Kind, At: p.At, Source: p.Source, Job: p.Job}
		if err := whole.Validate(); err != nil {
			return reply{}, punch.InvalidField(fmt.Sprintf("punches[%d]", i), "%s", err)
		}
	}
	for i, void := range body.Corrections {
		if void.Op != attendance.OpVoid || !punch.ValidEmployee(void.Employee) || void.WorkDate < attendance.MinDate {
			return reply{}, punch.InvalidField(fmt.Sprintf("corrections[%d]", i), "must be a void with an employee and a work date")
		}
	}
	draft, err := a.draftFor(c, true)
	if err != nil {
		return reply{}, err
	}
	propose(draft, &body, c.at)
	impact, err := a.impact(c, draft)
	if err != nil {
		return reply{}, readError(err)
	}
	return c.answerChange(impact, true)
}

// propose adds punches and corrections to a draft, as if they were sent and accepted now.
func propose(draft *effect.Draft, p *punchfile.Proposal, now time.Time) {
	for _, each := range p.Punches {
		draft.AddPunch(each.Employee, attendance.Punch{ID: each.ID, Kind: each.Kind, At: each.At, Source: each.Source, Job: each.Job})
	}
	for _, void := range p.Corrections {
		draft.AddCorrection(void.Employee, attendance.Correction{
			ID: void.ID, Op: void.Op, Target: void.Target, WorkDate: void.WorkDate, Decision: attendance.Accepted, MadeAt: now,
		})
	}
}
