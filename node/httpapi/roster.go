package httpapi

import (
	"bytes"
	"context"
	"encoding/base64"
	"mime"
	"slices"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
)

// Roster reads and stores who works when.
type Roster interface {
	roster.Store
	// RosterPage reads at the home of the company. It returns NotHome when the home is in another region.
	RosterPage(ctx context.Context, home string, q roster.Query, look board.Look) (page roster.Page, age time.Duration, err error)
	RosterPeople(ctx context.Context, home string, q roster.PeopleQuery, look board.Look) (list []roster.Person, age time.Duration, err error)
}

const (
	// maxRosterEntries is one transaction, so that a request is stored whole or not at all.
	maxRosterEntries = 500
	// maxRosterPINs bounds the processor time of a request: a second for the hashes of PINs that have changed.
	maxRosterPINs = 20
	// maxRosterBody has room for maxRosterEntries long entries.
	maxRosterBody = 256 << 10
	// maxRosterChanges bounds the requests that may hash PINs at the same time.
	maxRosterChanges = 2
	rosterDeadline   = 15 * time.Second
	csvMedia         = "text/csv"
)

// rosterKind returns the kind in the path.
func (a *API) rosterKind(c *call) (roster.Kind, error) {
	kind := roster.Kind(c.r.PathValue("kind"))
	switch {
	case a.deps.Roster == nil:
		return "", noAttendance()
	case !slices.Contains(roster.Kinds, kind):
		return "", punch.Errorf(punch.NotFound, "a roster has %v", roster.Kinds)
	default:
		return kind, nil
	}
}

// readRoster answers GET /v1/roster/{kind}.
func (a *API) readRoster(c *call) (reply, error) {
	kind, err := a.rosterKind(c)
	if err != nil {
		return reply{}, err
	}
	names := []string{"cursor", "limit", "fresh"}
	personal := roster.Columns[kind].Has("employee")
	if personal {
		names = append(names, "employee", "team")
	}
	p := c.parameters(names...)
	scope := c.scope(p)
	look := a.look(p)
	q := roster.Query{Company: scope.Company, Kind: kind, Limit: p.limit(maxRosterEntries)}
	if personal { // holidays, schedules and settings belong to no team
		q.Team, q.Employee = scope.Team, p.text("employee")
	}
	if s := p.values.Get("cursor"); s != "" {
		text, err := base64.RawURLEncoding.Strict().DecodeString(s)
		if err != nil || json.Unmarshal(text, &q.After) != nil {
			p.fail(notCursor())
		}
	}
	if p.err != nil {
		return reply{}, p.err
	}
	var page roster.Page
	var age time.Duration
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		page, age, err = a.deps.Roster.RosterPage(c.ctx, home, q, look)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body := struct {
		Entries []jsontext.Value `json:"entries"`
		Next    string           `json:"next,omitempty"`
	}{Entries: page.Entries}
	if len(page.Next) > 0 {
		text, err := json.Marshal(page.Next)
		if err != nil {
			return reply{}, err
		}
		body.Next = base64.RawURLEncoding.EncodeToString(text)
	}
	return c.answerDerived(body, age)
}

// wireRosterResult accounts for the entries of a request.
type wireRosterResult struct {
	Read      int                 `json:"read"`
	Created   int                 `json:"created"`
	Changed   int                 `json:"changed"`
	Unchanged int                 `json:"unchanged"`
	Refused   []wireRosterRefusal `json:"refused"`
	Warnings  []wireRosterWarning `json:"warnings,omitempty"`
}

type wireRosterWarning struct {
	Number     int    `json:"number"`
	Field      string `json:"field"`
	Detail     string `json:"detail"`
	Suggestion string `json:"suggestion,omitempty"`
}

type wireRosterRefusal struct {
	Number int        `json:"number"`
	Code   punch.Code `json:"code"`
	Field  string     `json:"field,omitempty"`
	Detail string     `json:"detail"`
}

// changeRoster answers POST /v1/roster/{kind}. It imports what operators import from files.
func (a *API) changeRoster(c *call) (reply, error) {
	kind, err := a.rosterKind(c)
	if err != nil {
		return reply{}, err
	}
	p := c.parameters("rebuild")
	rebuild := p.values.Get("rebuild")
	if rebuild != "" && rebuild != "1" {
		p.fail(punch.InvalidField("rebuild", "must be 1, or absent"))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	if err := c.readBody(min(a.cfg.MaxBody, maxRosterBody), csvMedia); err != nil {
		return reply{}, err
	}
	if err := a.checkClock(); err != nil { // it says which dates are old
		return reply{}, err
	}
	select {
	case a.rostering <- struct{}{}:
		defer func() { <-a.rostering }()
	default:
		return reply{}, punch.Retryable(punch.Overloaded, time.Second, "too many changes of rosters at once", nil)
	}
	ctx := board.WithActor(c.ctx, c.actor())
	in, err := roster.Begin(ctx, a.deps.Roster, roster.Change{Company: c.caller.Company, Rebuild: rebuild == "1"}, c.at)
	if err != nil {
		return reply{}, changeError(err)
	}
	in.MaxEntries, in.MaxPINs = maxRosterEntries, maxRosterPINs
	var result roster.Result
	if media, _, _ := mime.ParseMediaType(c.r.Header.Get("Content-Type")); media == csvMedia {
		result, err = in.CSV(ctx, kind, bytes.NewReader(c.buf.Bytes()))
	} else {
		result, err = in.JSON(ctx, kind, c.buf.Bytes())
	}
	if err != nil {
		return reply{}, changeError(err)
	}
	return c.answerChange(newWireRosterResult(&result), true)
}

func newWireRosterResult(r *roster.Result) wireRosterResult {
	w := wireRosterResult{r.Read, r.Created, r.Changed, r.Unchanged, make([]wireRosterRefusal, len(r.Refused)), nil}
	for _, warning := range r.Warnings {
		w.Warnings = append(w.Warnings, wireRosterWarning{warning.Number, warning.Field, warning.Detail, warning.Suggestion})
	}
	for i, refused := range r.Refused {
		e := &punch.Error{Code: punch.Invalid, Message: refused.Err.Error()}
		if coded, ok := refused.Err.(*punch.Error); ok { //nolint:errorlint // a wrapped one would lose its words
			e = coded
		}
		w.Refused[i] = wireRosterRefusal{refused.Number, e.Code, e.Field, e.Message}
	}
	return w
}
