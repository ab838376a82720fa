package api

import (
	"context"
	"encoding/json/v2"
	"errors"
	"net/http"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table"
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
	Imports []undo.Summary `json:"imports,omitempty"`
	Limit   int            `json:"limit,omitzero"`
}

// listImports answers GET /v1/imports.
func (a *API) listImports(c *call) (reply, error) {
	if query := c.r.URL.Query(); len(query) == 0 || query.Has("import") {
		return a.summarizeImports(c)
	}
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

func (a *API) summarizeImports(c *call) (reply, error) {
	p := c.parameters("import")
	if p.values.Has("import") {
		p.fail(punchfile.CheckID("import", p.text("import")))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	list, err := storedFiles{a, c}.summaries(c.ctx, p.text("import"))
	if err != nil {
		return reply{}, readError(err)
	}
	return c.answerDerived(wireImports{Imports: list, Limit: punchfile.MaxListed}, 0)
}

func (s storedFiles) summaries(ctx context.Context, id string) (list []undo.Summary, err error) {
	err = s.atHome(ctx, func(home, company string) (err error) {
		list, err = s.api.store.ImportSummaries(ctx, home, company, id, punchfile.MaxListed)
		return err
	})
	return list, err
}

// Dates implements punchfile.Source.
func (s storedFiles) Dates(ctx context.Context, id string) (from, to attendance.Date, found bool, _ error) {
	list, err := s.summaries(ctx, id)
	if len(list) == 0 {
		return 0, 0, false, err
	}
	return list[0].From, list[0].To, true, err
}

// planUndo answers POST /v1/punch-files if it names a recorded import instead of sending a file.
func (a *API) planUndo(c *call) (reply, error) {
	p := c.parameters("undo", "impact")
	wantsImpact := p.flag("impact")
	p.fail(punchfile.CheckID("undo", p.text("undo")))
	if p.err != nil {
		return reply{}, p.err
	}
	for _, q := range []*quota{c.limits.costly, largeChangeQuota} {
		held, err := c.take(q)
		if err != nil {
			return reply{}, err
		}
		defer held.release()
	}

	latest, err := storedFiles{a, c}.summaries(c.ctx, "")
	if err != nil {
		return reply{}, readError(err)
	}
	file, err := punchfile.Recorded(c.caller.Company, p.text("undo"), latest)
	if err != nil {
		return reply{}, planError(err)
	}
	plan, err := file.Compare(c.ctx, storedFiles{a, c}, nil)
	defer plan.Close() //nolint:staticcheck // it must be closed after an error too
	if err != nil {
		return reply{}, planError(err)
	}
	body := wirePunchFile{Waiting: table.Unreported(c.at).String()}
	body.describe(file, plan, nil)
	if wantsImpact {
		if body.Impact, err = a.previewPlan(c, plan); err != nil {
			return reply{}, readError(err)
		}
		body.Impact.Paid = nil
	}
	c.buf.Reset()
	return reply{status: http.StatusOK}, json.MarshalWrite(c.buf, body)
}

// planError returns the response to a comparison that has failed.
func planError(err error) error {
	switch {
	case errors.Is(err, punchfile.ErrBuried):
		return &punch.Error{Code: punch.Conflict, Field: "mode", Message: err.Error()}
	case errors.Is(err, punchfile.ErrEdited):
		return &punch.Error{Code: punch.Conflict, Field: "undo", Message: err.Error()}
	case errors.Is(err, punchfile.ErrNoImport):
		return &punch.Error{Code: punch.NotFound, Field: "undo", Message: err.Error()}
	case fileFault(err) != nil:
		return importError(err)
	case errors.Is(err, undo.ErrTangled):
		return importError(&table.Error{Code: "tangled", Message: err.Error()})
	}
	return readError(err)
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
