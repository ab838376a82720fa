package api

import (
	"bytes"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/movein"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table"
)

func (a *API) movingIn(read movein.Method) handler {
	return func(c *call) (reply, error) { return a.moveIn(c, read) }
}

func (a *API) moveIn(c *call, read movein.Method) (_ reply, err error) {
	c.ctx = store.WithMemo(c.ctx)
	p := c.parameters("rebuild", "dry_run", "impact", "ask", "date", "map", "ignore", "means", "sheet", "date_order", "ask_values", "repeat_names")
	how := roster.Change{Company: c.caller.Company, Rebuild: p.flag("rebuild"), DryRun: p.flag("dry_run") || p.flag("impact")}
	in := &movein.Import{Store: a.store, Options: table.Options{
		Ignore: p.values["ignore"], Means: p.values["means"], Sheet: p.text("sheet"), DateOrder: table.DateOrder(p.text("date_order")),
		MaxBytes: c.maxBody(), MaxRows: maxRosterEntries, Ask: p.flag("ask"),
	}}
	p.readingFlags(&in.Options)
	in.Date, _ = p.date("date")
	if in.Options.Map, err = table.ParseMap(p.values["map"]); err != nil {
		p.fail(importError(err))
	}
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
		if err == nil && onlyOwnPay(&result.Result) {
			return reply{}, change.ErrOwnPay
		}
		body := newWireRosterResult(&result.Result, how.DryRun)
		body.SavedAs = result.SavedAs
		if err == nil {
			body.Impact, err = a.impact(c, draft)
		}
		return c.answerImport(&body, err)
	})
}
