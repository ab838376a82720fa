package httpapi

import (
	"bytes"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/movein"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/roster"
)

func (a *API) moveInRoutes() []route {
	return []route{
		a.moveInRoute("POST /v1/shifts/import", (*movein.Import).Shifts),
		a.moveInRoute("POST /v1/leave-balances/import", (*movein.Import).Balances),
	}
}

// moveInRoute needs the right to write the roster, like every import, because names are looked up in the whole company.
func (a *API) moveInRoute(pattern string, read movein.Method) route {
	r := a.appRoute(pattern, auth.WriteRoster, ofFile, nil)
	if a.store != nil {
		r.class = admission.Export
		r.deadline = rosterDeadline
		r.answer = a.limitReads(func(c *call) (reply, error) { return a.moveIn(c, read) })
	}
	return r
}

func (a *API) moveIn(c *call, read movein.Method) (_ reply, err error) {
	if a.deps.Roster == nil {
		return reply{}, noAttendance()
	}
	c.ctx = store.WithMemo(c.ctx)
	p := c.parameters("rebuild", "dry_run", "date", "map", "ignore", "means", "sheet", "date_order")
	how := roster.Change{Company: c.caller.Company, Rebuild: p.flag("rebuild"), DryRun: p.flag("dry_run")}
	in := &movein.Import{Store: a.store, By: c.by(), Options: table.Options{
		Ignore: p.values["ignore"], Means: p.values["means"], Sheet: p.text("sheet"), DateOrder: table.DateOrder(p.text("date_order")),
		MaxBytes: c.maxBody(), MaxRows: maxRosterEntries,
	}}
	in.Date, _ = p.date("date")
	if in.Options.Map, err = table.ParseMap(p.values["map"]); err != nil {
		p.fail(importError(err))
	}
	if p.err != nil {
		return reply{}, p.err
	}

	return a.withImportBody(c, func() (reply, error) {
		if in.Roster, err = roster.Begin(c.ctx, a.deps.Roster, how, c.at); err != nil {
			return reply{}, changeError(err)
		}
		result, err := read(in, c.ctx, bytes.NewReader(c.buf.Bytes()))
		if err == nil && onlyOwnPay(&result.Result) {
			return reply{}, change.ErrOwnPay
		}
		body := newWireRosterResult(&result.Result, how.DryRun)
		body.SavedAs = result.SavedAs
		return c.answerImport(&body, err)
	})
}
