package api

import (
	"net/http"
	"strings"

	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// recordsPage is how many records of imports are read at once.
	recordsPage = 200
	// recordsPageIDs ends a page early, so that it stays within what the Go client reads.
	recordsPageIDs = 100_000
)

type wireImports struct {
	Records []*undo.Record `json:"records"`
	Next    string         `json:"next,omitempty"`
}

// listImports answers GET /v1/imports.
func (a *API) listImports(c *call) (reply, error) {
	p := c.parameters("from", "to", "after")
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	q := store.ImportQuery{Company: c.caller.Company, From: from, To: to, Limit: recordsPage, MaxIDs: recordsPageIDs}
	q.AfterImport, q.AfterEmployee, _ = strings.Cut(p.text("after"), ":")
	if p.err != nil {
		return reply{}, p.err
	}
	if !hasFrom || !hasTo || to < from {
		return reply{}, punch.InvalidField("to", "from and to must be the first and the last of some dates")
	}
	if p.values.Has("after") && (!punch.ValidSource(q.AfterImport) || !punch.ValidEmployee(q.AfterEmployee)) {
		return reply{}, punch.InvalidField("after", "must be the member next of the page before")
	}
	list, err := storedFiles{a, c}.importsPage(c.ctx, q)
	if err != nil {
		return reply{}, readError(err)
	}

	var page wireImports
	ids := 0
	for _, r := range list {
		page.Records = append(page.Records, r)
		ids += r.Size()
		if ids >= recordsPageIDs || len(page.Records) == recordsPage {
			page.Next = r.Import + ":" + r.Employee
			break
		}
	}
	return c.answerDerived(page, 0)
}

// rememberImport answers POST /v1/imports.
func (a *API) rememberImport(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var body struct {
		Records []undo.Record `json:"records"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	if err := punchfile.Remember(c.ctx, storedFiles{a, c}, body.Records, c.at); err != nil {
		return reply{}, changeError(err)
	}
	return reply{status: http.StatusNoContent}, nil
}
