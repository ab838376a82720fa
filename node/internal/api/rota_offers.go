package api

import (
	"net/http"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
)

// offering returns a handler that changes the offer named in the path. translate turns the request into the change.
func (a *API) offering(translate func(*call, rota.OfferRef) (change.Change, error)) handler {
	return func(c *call) (reply, error) {
		date, err := attendance.ParseDate(c.r.PathValue("date"))
		if err != nil {
			return reply{}, punch.InvalidField("date", "%s", err)
		}
		if err := c.parameters().err; err != nil {
			return reply{}, err
		}
		what, err := translate(c, rota.OfferRef{Date: date, ID: c.r.PathValue("id")})
		if err != nil {
			return reply{}, err
		}
		return a.answerApplied(c, roster.Change{}, what)
	}
}

func newOffer(c *call, ref rota.OfferRef) (change.Change, error) {
	var body struct {
		Start *attendance.Clock `json:"start"`
		Shift *attendance.Shift `json:"shift"`
		Team  string            `json:"team"`
	}
	switch err := decodeObject(c.buf.Bytes(), &body); {
	case err != nil:
		return nil, err
	case (body.Start == nil) == (body.Shift == nil), body.Start != nil && body.Team != "":
		return nil, punch.InvalidField("shift", "send either start, to offer your own shift, or shift and optionally team, to post an open one")
	case body.Shift != nil:
		return change.OpenShift{OfferRef: ref, Shift: body.Shift, Team: body.Team}, nil
	}
	return change.ShiftOffer{OfferRef: ref, Employee: c.caller.Employee, Start: *body.Start}, nil
}

func withdrawOffer(_ *call, ref rota.OfferRef) (change.Change, error) {
	return change.OfferWithdrawal{OfferRef: ref}, nil
}

// claimOffer translates PUT and DELETE.
func claimOffer(c *call, ref rota.OfferRef) (change.Change, error) {
	return change.ShiftClaim{OfferRef: ref, Employee: c.caller.Employee, Withdraw: c.r.Method == http.MethodDelete}, nil
}

func decideClaim(c *call, ref rota.OfferRef) (change.Change, error) {
	var decision change.ClaimDecision
	err := decodeObject(c.buf.Bytes(), &decision)
	decision.OfferRef = ref
	return decision, err
}

// atYesterday calls read at the company's home with yesterday's date. That is the earliest date on which, in some time
// zone, a shift may not have begun yet.
func (a *API) atYesterday(c *call, read func(home string, yesterday attendance.Date) error) error {
	return a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{})
		if err != nil {
			return err
		}
		return read(home, co.today()-1)
	})
}

// offers answers GET /v1/shift-offers. A manager sees a claimed offer only if she may plan the shifts of both people.
func (a *API) offers(c *call) (reply, error) {
	p := c.parameters("claimed")
	claimed := p.flag("claimed")
	if p.err != nil {
		return reply{}, p.err
	}
	choose := func(m *rota.Offers) []rota.OpenOffer {
		return m.Open(c.at, func(o rota.OpenOffer) bool {
			if o.Claim == nil {
				return !claimed && change.MayPlanOffer(c.by(), o.Offer)
			}
			return change.MayPlanOffer(c.by(), o.Offer) && change.MayPlanOffer(c.by(), o.Claim)
		})
	}
	var body struct {
		Offers []rota.ShownOffer `json:"offers"`
	}
	err := a.atYesterday(c, func(home string, from attendance.Date) error {
		all, chosen, err := a.store.Offers(c.ctx, home, c.caller.Company, from, choose)
		if err == nil {
			body.Offers, err = all.ForManager(chosen)
		}
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

// ownRota answers GET /v1/me/rota.
func (a *API) ownRota(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var body struct {
		rota.Own
		Workplace *attendance.Workplace `json:"workplace,omitzero"`
	}
	s := board.Scope{Company: c.caller.Company, Employee: c.caller.Employee}
	err := a.atYesterday(c, func(home string, from attendance.Date) error {
		all, chosen, err := a.store.OwnRota(c.ctx, home, s, from, c.at)
		if err == nil {
			body.Own, err = all.ForEmployee(s.Employee, chosen, c.at)
		}
		if err == nil && len(all.Members) > 0 {
			body.Workplace = outline(all.Rules.Settings[len(all.Rules.Settings)-1].Workplace)
		}
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}
