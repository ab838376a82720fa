package httpapi

import (
	"cmp"
	"errors"
	"io"
	"net/http"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
	"github.com/punchclock/punchclock/node/terminal"
	"github.com/punchclock/punchclock/node/zone"
)

// maxFilePunches keeps a response to a few megabytes. It is enough for a month of 200 people who also punch their lunch
// breaks.
const maxFilePunches = 20_000

func (a *API) punchFileRoutes() []route {
	read := a.appRoute("POST /v1/punch-files", auth.WriteRoster, ofFile, a.readPunchFile)
	if a.store != nil {
		// Unlike the other routes that appRoute makes, this one reads its body itself.
		read.class = admission.Export
		read.deadline = rosterDeadline
		read.answer = a.limitReads(a.readPunchFile)
	}
	return []route{read}
}

type wirePunchFile struct {
	Punches []wireFilePunch     `json:"punches"`
	Refused []wireRosterRefusal `json:"refused"`
	Waiting string              `json:"waiting"`
	File    *table.Report       `json:"file,omitzero"`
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

func (c *call) punchFileQuery() (cfg terminal.Config, opts table.Options, err error) {
	p := c.parameters("map", "ignore", "means", "sheet", "date_order", "source", "zone", "repeated_hour")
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
	return cfg, opts, p.err
}

// readPunchFile parses an uploaded file and returns its punches without storing them. The caller then sends them in
// batches, so that they take the same path as every other punch.
func (a *API) readPunchFile(c *call) (reply, error) {
	cfg, opts, err := c.punchFileQuery()
	if err != nil {
		return reply{}, err
	}
	release, err := a.shares.take(importQuota, c.caller)
	if err != nil {
		return reply{}, err
	}
	defer release()

	people := &table.TimecardPeople{
		Load:        func() ([]table.RosterName, error) { return a.everyone(c) },
		LoadCompany: func() (table.TimecardCompany, error) { return a.timecardCompany(c) },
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

	body, err := c.filePunches(cfg, opts, people)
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
	c.buf.Reset()
	return reply{status: http.StatusOK}, json.MarshalWrite(c.buf, body, jsontext.AllowInvalidUTF8(true))
}

func (c *call) filePunches(cfg terminal.Config, opts table.Options, people *table.TimecardPeople) (body wirePunchFile, err error) {
	lines, err := terminal.Open(c.ctx, c.buf.Bytes(), cfg, opts)
	if err != nil {
		return body, err
	}
	var refused roster.Result
	for range maxFilePunches + 1 {
		p, err := lines.Next()
		refusal, bad := errors.AsType[*terminal.Refusal](err)
		switch {
		case bad:
			if errors.Is(err, terminal.ErrRepeated) {
				refusal.Err = &table.Error{Code: "repeated_hour", Message: refusal.Err.Error()}
			}
			refused.Refused = append(refused.Refused, roster.Refusal{Number: refusal.Line, Err: refusal.Err})
		case errors.Is(err, io.EOF):
			body.Refused = newWireRosterResult(&refused, true).Refused
			body.File = lines.Report()
			body.Waiting = table.Unreported(c.at).String()
			return body, nil
		case err != nil:
			return body, err
		case p.At.After(c.at):
			refused.Refused = append(refused.Refused, roster.Refusal{Number: p.Line,
				Err: &table.Error{Code: "future", Message: p.At.Format(time.RFC3339) + " is in the future"}})
		default:
			punchZone := p.At.Location()
			w := wireFilePunch{Line: p.Line, Name: people.Name(p.Employee), Zone: cmp.Or(cfg.Zone, punchZone).String()}
			w.Punch.ID = p.ID.String()
			w.Punch.Employee = p.Employee
			w.Punch.Kind = p.Kind
			w.Punch.At = p.At.UTC()
			w.Punch.Source = p.Source
			w.Punch.Note = p.Note
			w.Punch.Job = p.Job
			body.Punches = append(body.Punches, w)
		}
	}
	return body, &table.Error{Code: table.TooLarge, Message: "the file has more than 20,000 punches; split it, or use punchclock punches import"}
}

// everyone returns the caller's roster, including leavers.
func (a *API) everyone(c *call) (everyone []table.RosterName, err error) {
	var list []people.Person
	q := people.Query{Scope: board.Scope{Company: c.caller.Company}, Limit: table.MaxTimecardPeople + 1}
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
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
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true})
		found.Settings = co.Settings
		return err
	})
	return found, err
}
