package api

import (
	"bytes"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/movein"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
)

func (a *API) movingIn(read movein.Method) handler {
	return func(c *call) (reply, error) { return a.moveIn(c, read) }
}

func (a *API) moveIn(c *call, read movein.Method) (_ reply, err error) {
	c.ctx = store.WithMemo(c.ctx)
	p := c.parameters(append(readingParameters(), "rebuild", "dry_run", "date")...)
	how := roster.Change{Company: c.caller.Company, Rebuild: p.flag("rebuild"), DryRun: p.flag("dry_run") || p.flag("impact")}
	in := &movein.Import{Store: a.store, Options: p.readingOptions(c.maxBody(), maxRosterEntries)}
	in.Date, _ = p.date("date")
	if p.err != nil {
		return reply{}, p.err
	}
	draft, err := a.draftFor(c, p.flag("impact"))
	if err != nil {
		return reply{}, err
	}

	return a.withImportBody(c, func() (reply, error) {
		request := change.Request{Change: how, By: c.by(), Observe: c.observe, Settle: c.settleBriefly, StatesAsked: c.statesAsked}
		if in.Roster, err = rosterfile.Begin(c.ctx, a.store, request, c.at); err != nil {
			return reply{}, changeError(err)
		}
		result, err := read(in, c.ctx, bytes.NewReader(c.buf.Bytes()))
		if err == nil && onlyOwnPay(&result) {
			return reply{}, change.ErrOwnPay
		}
		body := newWireRosterResult(&result, how.DryRun)
		if err == nil {
			body.Impact, err = a.impact(c, draft)
		}
		return c.answerImport(&body, err)
	})
}
