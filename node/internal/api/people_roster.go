package api

import (
	"encoding/base64"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// maxRosterPage is the most entries in one response.
const maxRosterPage = 500

// rosterKind returns the kind in the path.
func (c *call) rosterKind() (roster.Kind, error) {
	kind := roster.Kind(c.r.PathValue("kind"))
	if !slices.Contains(roster.Kinds, kind) {
		return "", punch.Errorf(punch.NotFound, "the kind of roster records must be one of %v", roster.Kinds)
	}
	return kind, nil
}

// readRoster answers GET /v1/roster/{kind}.
func (a *API) readRoster(c *call) (reply, error) {
	kind, err := c.rosterKind()
	if err != nil {
		return reply{}, err
	}
	names := []string{"cursor", "limit", "fresh"}
	personal := rosterfile.Columns[kind].Has("employee")
	if personal {
		names = append(names, "employee", "team")
	}
	p := c.parameters(names...)
	scope := c.scope(p)
	look := a.freshness(p)
	q := roster.Query{Company: scope.Company, Kind: kind, Limit: p.limit(maxRosterPage)}
	if personal { // holidays, schedules and settings belong to no team
		q.Among = scope.Among
		q.Employee = p.text("employee")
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
	var version string
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		// The version is read first, so that it is never newer than the entries.
		if kind == roster.Settings || kind == roster.Schedules {
			if version, err = a.store.RulesVersion(c.ctx, home, q.Company, kind, look); err != nil {
				return err
			}
		}
		page, age, err = a.store.RosterPage(c.ctx, home, q, look)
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
	return c.answerEditable(body, age, version)
}
