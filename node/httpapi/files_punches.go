package httpapi

import (
	"cmp"
	"errors"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
	"github.com/punchclock/punchclock/node/terminal"
	"github.com/punchclock/punchclock/node/zone"
)

// maxFilePunches keeps a response to a few megabytes. It is enough for a month of 200 people who also punch their lunch
// breaks.
const maxFilePunches = 20_000

type wirePunchFile struct {
	Punches []wireFilePunch     `json:"punches"`
	Refused []wireRosterRefusal `json:"refused"`
	Waiting string              `json:"waiting"`
	File    *table.Report       `json:"file,omitzero"`
	wireEarlier
}

type wireFilePunch struct {
	Line  int    `json:"line"`
	Name  string `json:"name,omitempty"`
	Zone  string `json:"zone"`
	Punch struct {
		ID       string     `json:"id"`
		Employee string     `json:"employee"`
		Kind     punch.Kind `json:"kind"`
		At       time.Time  `json:"at"`
		Source   string     `json:"source"`
		Note     string     `json:"note,omitempty"`
		Job      string     `json:"job,omitempty"`
	} `json:"punch"`
}

func (c *call) punchFileQuery() (cfg terminal.Config, opts table.Options, mode undo.Mode, err error) {
	p := c.parameters("map", "ignore", "means", "sheet", "date_order", "source", "zone", "repeated_hour", "mode")
	cfg = terminal.Config{Company: c.caller.Company, Source: p.text("source"), Repeated: terminal.Repeated(cmp.Or(p.text("repeated_hour"), "refuse"))}
	if name := p.text("zone"); name != "" {
		if cfg.Zone, err = zone.Load(name); err != nil {
			p.fail(punch.InvalidField("zone", "%s", err))
		}
	}
	opts = table.Options{Ignore: p.values["ignore"], Sheet: p.text("sheet"), DateOrder: table.DateOrder(p.text("date_order")), MaxRows: maxFilePunches}
	opts.Means = p.values["means"]
	if opts.Map, err = table.ParseMap(p.values["map"]); err != nil {
		p.fail(importError(err))
	}
	mode, known := map[string]undo.Mode{"": undo.Add, "add": undo.Add, "replace": undo.Replace, "undo": undo.Undo}[p.text("mode")]
	if !known {
		p.fail(punch.InvalidField("mode", "must be add, replace or undo"))
	}
	return cfg, opts, mode, p.err
}

// readPunchFile parses an uploaded file and returns its punches without storing them. The caller then sends them in
// batches, so that they take the same path as every other punch. The same holds for the corrections that replace,
// take back or restore an earlier import.
func (a *API) readPunchFile(c *call) (reply, error) {
	cfg, opts, mode, err := c.punchFileQuery()
	if err != nil {
		return reply{}, err
	}
	release, err := a.shares.take(importQuota, c.caller)
	if err != nil {
		return reply{}, err
	}
	defer release()

	var dropped []terminal.Punch
	people := &table.TimecardPeople{
		Load:        func() ([]table.RosterName, error) { return a.everyone(c) },
		LoadCompany: func() (table.TimecardCompany, error) { return a.timecardCompany(c) },
		LoadPlan:    func(q table.PlanQuery) (table.PlanPage, error) { return a.plannedZones(c, q) },
		Undoing:     mode == undo.Undo,
		Dropped: func(line int, employee string, kind punch.Kind, at time.Time) {
			dropped = append(dropped, terminal.Punch{Line: line, Employee: employee, Kind: kind, At: at})
		},
	}
	opts.People = people
	opts.MaxBytes = c.maxBody()
	if err := c.readBody(fileMedia...); err != nil {
		return reply{}, err
	}
	done, err := a.rosterTurn(c, true)
	if err != nil {
		return reply{}, err
	}
	defer done()

	file, err := c.filePunches(cfg, opts)
	if err := cmp.Or(people.Err, people.CompanyErr); err != nil {
		return reply{}, readError(err)
	}
	if err := c.ctx.Err(); err != nil {
		return reply{}, readError(err)
	}
	if err != nil {
		if fileFault(err) == nil {
			err = &table.Error{Code: table.BadOption, Message: err.Error()}
		}
		return reply{}, importError(err)
	}
	earlier, err := a.compareFile(c, file, dropped, mode)
	if err != nil {
		return reply{}, readError(err)
	}
	body := file.wire(earlier, mode, people)
	body.Waiting = table.Unreported(c.at).String()
	c.buf.Reset()
	return reply{status: http.StatusOK}, json.MarshalWrite(c.buf, body, jsontext.AllowInvalidUTF8(true))
}

// punchFile is an uploaded file that has been read.
type punchFile struct {
	cfg     terminal.Config
	report  *table.Report // nil for ATTLOG
	punches []terminal.Punch
	refused []roster.Refusal
}

func (f *punchFile) isTimecard() bool {
	return f.report != nil && slices.ContainsFunc(f.report.Columns, func(m table.Match) bool { return m.Column == "out" })
}

func (f *punchFile) refuse(line int, code table.Code, message string) {
	f.refused = append(f.refused, roster.Refusal{Number: line, Err: &table.Error{Code: code, Message: message}})
}

func (c *call) filePunches(cfg terminal.Config, opts table.Options) (*punchFile, error) {
	lines, err := terminal.Open(c.ctx, c.buf.Bytes(), cfg, opts)
	if err != nil {
		return nil, err
	}
	f := &punchFile{cfg: lines.Config(), report: lines.Report()}
	for range maxFilePunches + 1 {
		p, err := lines.Next()
		refusal, bad := errors.AsType[*terminal.Refusal](err)
		switch {
		case bad && errors.Is(err, terminal.ErrRepeated):
			f.refuse(refusal.Line, "repeated_hour", refusal.Err.Error())
		case bad:
			f.refused = append(f.refused, roster.Refusal{Number: refusal.Line, Err: refusal.Err})
		case errors.Is(err, io.EOF):
			return f, nil
		case err != nil:
			return nil, err
		case p.At.After(c.at):
			f.refuse(p.Line, "future", p.At.Format(time.RFC3339)+" is in the future")
		default:
			f.punches = append(f.punches, p)
		}
	}
	return nil, &table.Error{Code: table.TooLarge, Message: "the file has more than 20,000 punches; split it, or use punchclock punches import"}
}

// wire returns the response. While overlaps are unresolved it has nothing to send, so that a program that knows nothing
// of overlaps stops too.
func (f *punchFile) wire(earlier wireEarlier, mode undo.Mode, people *table.TimecardPeople) wirePunchFile {
	body := wirePunchFile{File: f.report, wireEarlier: earlier}
	stops := mode == undo.Add && len(body.Overlaps) > 0
	for i := range body.Overlaps {
		o := &body.Overlaps[i]
		o.Name = people.Name(o.Employee)
		if stops {
			body.Corrections = nil
			f.refuse(o.Line, "overlap", "the row overlaps a different one that was imported earlier; mode=replace replaces that one")
		}
	}
	body.Refused = newWireRosterResult(&roster.Result{Refused: f.refused}, true).Refused
	if stops || mode == undo.Undo {
		return body
	}
	for _, p := range f.punches {
		punchZone := p.At.Location()
		w := wireFilePunch{Line: p.Line, Name: people.Name(p.Employee), Zone: cmp.Or(f.cfg.Zone, punchZone).String()}
		w.Punch.ID = p.ID.String()
		w.Punch.Employee = p.Employee
		w.Punch.Kind = p.Kind
		w.Punch.At = p.At.UTC()
		w.Punch.Source = p.Source
		w.Punch.Note = p.Note
		w.Punch.Job = p.Job
		body.Punches = append(body.Punches, w)
	}
	return body
}

// everyone returns the caller's roster, including leavers.
func (a *API) everyone(c *call) (everyone []table.RosterName, err error) {
	var list []people.Person
	q := people.Query{Scope: board.Scope{Company: c.caller.Company}, Limit: table.MaxTimecardPeople + 1}
	err = a.store.AtHome(c.ctx, q.Company, func(home string) (err error) {
		list, _, err = a.store.Staff(c.ctx, home, &q, board.Look{Fresh: true})
		return err
	})
	for i := range list {
		p := &list[i]
		everyone = append(everyone, table.RosterName{ID: p.ID, Name: p.Name, Zone: p.Zone, Postings: p.Postings})
	}
	return everyone, err
}

func (a *API) timecardCompany(c *call) (found table.TimecardCompany, err error) {
	err = a.store.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true})
		found.Settings = co.Settings
		return err
	})
	if err == nil {
		found.Answers, err = a.store.ImportAnswers(c.ctx, c.caller.Company)
	}
	return found, err
}

func (a *API) plannedZones(c *call, q table.PlanQuery) (plan table.PlanPage, err error) {
	var page rota.Page
	span := board.Span{Scope: board.Scope{Company: c.caller.Company, Employee: q.Employee}, From: q.From, To: q.To, After: q.Cursor, Limit: q.Limit}
	err = a.store.AtHome(c.ctx, span.Company, func(home string) (err error) {
		page, _, err = a.store.Rota(c.ctx, home, span, board.Look{Fresh: true})
		return err
	})
	if err != nil {
		return plan, err
	}
	if page.More {
		plan.Next = page.Members[len(page.Members)-1].Employee
	}
	rows, err := page.Rows(c.at)
	for _, row := range rows {
		days := make([]table.PlanDay, len(row.Days))
		for i := range row.Days {
			day := &row.Days[i]
			days[i] = table.PlanDay{Date: day.Date, Zone: day.Zone, Planned: day.Planned}
		}
		plan.Employees = append(plan.Employees, table.PlanRow{Employee: row.Employee, Days: days})
	}
	return plan, err
}
