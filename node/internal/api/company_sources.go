package api

import (
	"net/http"

	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/punch"
)

func (a *API) sourceNames(c *call) (reply, error) {
	p := c.parameters("fresh")
	look := a.freshness(p)
	if p.err != nil {
		return reply{}, p.err
	}
	var names map[string]string
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		names, err = a.store.SourceNames(c.ctx, home, c.caller.Company, look)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(map[string]any{"names": names}, 0)
}

// nameSource answers PUT and DELETE.
func (a *API) nameSource(c *call) (reply, error) {
	var w struct {
		Name string `json:"name"`
	}
	id := c.r.PathValue("source")
	if !punch.ValidSource(id) {
		return reply{}, punch.InvalidField("source", punch.NameRule)
	}
	if c.r.Method == http.MethodPut {
		if err := decodeObject(c.buf.Bytes(), &w); err != nil {
			return reply{}, err
		}
		if err := settings.CheckCompanyName(w.Name); err != nil {
			return reply{}, err
		}
	}
	if err := a.store.NameSource(c.ctx, c.by(), c.caller.Company, id, w.Name); err != nil {
		return reply{}, err
	}
	c.buf.Reset()
	return reply{status: http.StatusNoContent}, nil
}

// retireSource succeeds for an unknown source too, so that the request can be repeated.
func (a *API) retireSource(c *call) (reply, error) {
	p := c.parameters("discard_waiting")
	id := c.r.PathValue("source")
	discard := p.flag("discard_waiting")
	if !punch.ValidSource(id) {
		p.fail(punch.InvalidField("source", punch.NameRule))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	switch err := a.store.RetireSource(c.ctx, c.by(), c.caller.Company, id, discard); {
	case punch.CodeOf(err) == punch.Conflict:
		return reply{}, punch.Errorf(punch.Conflict, "%s still holds punches; let it send them, or add discard_waiting=1", id)
	case err != nil && punch.CodeOf(err) != punch.NotFound:
		return reply{}, err
	}
	c.buf.Reset()
	return reply{status: http.StatusNoContent}, nil
}
