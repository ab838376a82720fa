package api

import (
	"net/http"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

type wireLayouts struct {
	Layouts payroll.Layouts `json:"layouts"`
	// TemplateExcludes lies beside the layouts, so that a layout can be saved again as it was read.
	TemplateExcludes map[string][]string `json:"template_excludes,omitempty"`
}

func (a *API) layouts(c *call) (all payroll.Layouts, err error) {
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		all, err = a.store.ExportLayouts(c.ctx, home, c.caller.Company)
		return err
	})
	return all, err
}

// savedLayout returns the layout that an export names, with the export's own exclusions, or nil if it names none.
func (a *API) savedLayout(c *call, q *payExportQuery) (*payroll.Layout, error) {
	id := q.layout
	if id == "" {
		return nil, nil
	}
	all, err := a.layouts(c)
	switch {
	case err != nil:
		return nil, err
	case all[id] == nil:
		return nil, punch.Errorf(punch.NotFound, "there is no layout %q; GET /v1/payroll/layouts lists them", id)
	// A newer release may have saved a field that this one does not know, and would export as zero.
	case all[id].Validate() != nil:
		return nil, punch.Retryable(punch.Unavailable, 0, "this node does not understand the layout; ask another one, or save it again", nil)
	}
	return all[id].Excluding(q.exclude), nil
}

func (a *API) listLayouts(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	all, err := a.layouts(c)
	if err != nil {
		return reply{}, err
	}
	return c.answerEditable(wireLayouts{all, all.TemplateExcludes()}, 0, all.Version())
}

func (a *API) changeLayout(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	what := change.Layout{ID: c.r.PathValue("layout")}
	if c.r.Method == http.MethodPut {
		what.Layout = new(payroll.Layout)
		if err := decodeObject(c.buf.Bytes(), what.Layout); err != nil {
			return reply{}, err
		}
		if err := what.Layout.Validate(); err != nil {
			return reply{}, err
		}
	}
	plan, err := a.apply(c, roster.Change{}, what)
	if err != nil {
		return reply{}, err
	}
	return c.answerSaved(wireLayouts{plan.Layouts, plan.Layouts.TemplateExcludes()}, plan.Layouts.Version())
}

func (a *API) listPayAmounts(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	rules, err := a.store.RuleSet(c.ctx, c.caller.Company)
	if err != nil {
		return reply{}, err
	}
	var kinds []string
	var policy leave.Policy
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		kinds, err = a.store.UsedAbsenceKinds(c.ctx, home, c.caller.Company, change.MaxAbsenceKinds)
		if err != nil {
			return err
		}
		policy, err = a.store.LeavePolicy(c.ctx, home, c.caller.Company)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	var offered []string
	for _, allowance := range policy.Allowances {
		offered = append(offered, allowance.Kind)
	}
	return c.answerDerived(map[string][]string{"amounts": payroll.Amounts(rules, kinds), "payouts": payroll.PayoutAmounts(offered)}, 0)
}
