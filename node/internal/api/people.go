package api

import (
	"cmp"
	"encoding/base64"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

type wireEmployee struct {
	Employee         string          `json:"employee"`
	Name             string          `json:"name"`
	Team             string          `json:"team,omitempty"`
	Email            string          `json:"email,omitempty"`
	Zone             string          `json:"zone,omitempty"`
	State            string          `json:"state"`
	HasPIN           bool            `json:"has_pin"`
	FlexitimeFrom    string          `json:"flexitime_from,omitempty"`
	FlexitimeSeconds int64           `json:"flexitime_seconds,omitzero"`
	Employment       []people.Period `json:"employment,omitempty"`
	Badges           []string        `json:"badges,omitempty"`

	Site     string               `json:"site,omitempty"`
	Jobs     []string             `json:"jobs,omitempty"`
	Postings []attendance.Posting `json:"postings,omitempty"`

	May []change.Deed `json:"may,omitzero"` // only in the response for one person
}

// wireEmployee returns a person as the caller may see her.
func (c *call) wireEmployee(p *people.Person, today attendance.Date) wireEmployee {
	posting := attendance.PostingOn(p.Postings, today)
	w := wireEmployee{
		Employee: p.ID, Name: p.Name, Team: p.Team, Zone: p.Zone, State: p.State(c.at), HasPIN: p.PINHash != "",
		FlexitimeFrom: p.FlexitimeFrom, FlexitimeSeconds: p.FlexitimeSeconds, Site: posting.Site, Jobs: posting.Jobs,
	}
	if c.by().Can(rights.SeeAddresses) {
		w.Email = p.Email
	}
	if c.by().Can(rights.SeeBadges) {
		w.Badges = p.Badges
	}
	return w
}

// staffToday returns the date that selects each person's current posting. That is today in the company's time zone, but
// finding it costs a read. So unless a posting begins today or tomorrow in UTC, it returns the UTC date, which selects
// the same postings.
func (a *API) staffToday(c *call, list []people.Person) (attendance.Date, error) {
	utc := attendance.DateOf(c.at.UTC())
	near := func(p attendance.Posting) bool { return p.From == utc || p.From == utc+1 }
	if !slices.ContainsFunc(list, func(p people.Person) bool { return slices.ContainsFunc(p.Postings, near) }) {
		return utc, nil
	}
	in, err := rosterfile.Begin(c.ctx, a.store, c.changeRequest(roster.Change{}), c.at)
	return in.Change.Today, err
}

// staffID returns an employee or badge from the path.
func (c *call) staffID(p *parameters, name string) string {
	id := c.r.PathValue(name)
	if !punch.ValidEmployee(id) {
		p.fail(punch.InvalidField(name, punch.EmployeeRule))
	}
	return id
}

func (a *API) findStaff(c *call, p *parameters, q *people.Query) (list []people.Person, age time.Duration, err error) {
	look := a.freshness(p)
	if p.err != nil {
		return nil, 0, p.err
	}
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		list, age, err = a.store.Staff(c.ctx, home, q, look)
		return err
	})
	return list, age, err
}

// staffCursor returns the id and name of the last person on the previous page.
func (p *parameters) staffCursor() (id, name string) {
	s := p.values.Get("cursor")
	text, err := base64.RawURLEncoding.Strict().DecodeString(s)
	id, name, _ = strings.Cut(string(text), " ")
	if s != "" && (err != nil || !punch.ValidEmployee(id) || !utf8.Valid(text) || slices.Contains(text, 0)) {
		p.fail(notCursor())
	}
	return id, name
}

// staffQuery returns the query for a page of people. It asks for one more than limit, which shows whether a further page follows.
func (c *call) staffQuery(p *parameters) (q *people.Query, limit int) {
	limit = p.limit(maxRosterPage)
	q = &people.Query{Scope: c.scope(p), Search: p.text("search"), State: cmp.Or(p.text("state"), people.Active), Limit: limit + 1, Now: c.at}
	q.AfterID, q.AfterName = p.staffCursor()
	if !slices.Contains([]string{people.Active, people.Left, "all"}, q.State) {
		p.fail(punch.InvalidField("state", "must be active, left or all"))
	}
	return q, limit
}

func staffCursorAfter(last *people.Person) string {
	return base64.RawURLEncoding.EncodeToString([]byte(last.ID + " " + last.Name))
}

func (a *API) listEmployees(c *call) (reply, error) {
	p := c.parameters("search", "team", "state", "cursor", "limit", "fresh")
	q, limit := c.staffQuery(p)
	list, age, err := a.findStaff(c, p, q)
	if err != nil {
		return reply{}, err
	}
	today, err := a.staffToday(c, list)
	if err != nil {
		return reply{}, err
	}
	var body struct {
		Employees []wireEmployee `json:"employees"`
		Next      string         `json:"next,omitempty"`
	}
	for i := range min(len(list), limit) {
		body.Employees = append(body.Employees, c.wireEmployee(&list[i], today))
	}
	if len(list) > limit {
		body.Next = staffCursorAfter(&list[limit-1])
	}
	return c.answerDerived(body, age)
}

func (a *API) readEmployee(c *call) (reply, error) {
	p := c.parameters("fresh")
	q := people.Query{Scope: c.scope(p), Limit: 1}
	q.Employee = c.staffID(p, "employee")
	list, age, err := a.findStaff(c, p, &q)
	if err != nil {
		return reply{}, err
	}
	if len(list) == 0 {
		return reply{}, punch.Errorf(punch.NotFound, "there is no employee %s that this token may see", q.Employee)
	}
	settings, err := a.store.Settings(c.ctx, q.Company)
	if err != nil {
		return reply{}, err
	}
	co := board.Company{Settings: settings}
	loc, err := zone.Load(co.On(attendance.DateOf(c.at.UTC())).Zone)
	if err != nil {
		return reply{}, err
	}
	today := attendance.DateOf(c.at.In(loc))
	body := c.wireEmployee(&list[0], today)
	body.Employment = list[0].Employment(people.DatedZones(&list[0], co.Settings, loc, co.On(today).Workplace))
	body.Postings = list[0].Postings
	allowed := change.Allowed{By: c.by(), Members: map[string]board.Member{body.Employee: people.MemberOn(body.Team, body.Postings, today)}}
	body.May = allowed.Person(body.Employee)
	return c.answerEditable(body, age, change.PersonVersion(list[0]))
}

func (a *API) editEmployee(c *call) (reply, error) {
	p := c.parameters("create", "rebuild")
	id := c.staffID(p, "employee")
	create := p.flag("create")
	rebuild := p.flag("rebuild")
	var edit people.Edit
	if p.err != nil {
		return reply{}, p.err
	}
	if err := decodeObject(c.buf.Bytes(), &edit); err != nil {
		return reply{}, err
	}
	if edit.PIN != nil {
		// Hashing a PIN takes 19 MiB, so the number of concurrent changes is limited.
		held, err := c.take(c.limits.costly)
		if err != nil {
			return reply{}, err
		}
		defer held.release()
	}
	return a.answerApplied(c, roster.Change{Rebuild: rebuild}, change.Employee{ID: id, Edit: &edit, Create: create})
}

func (a *API) handOverBadge(c *call) (reply, error) {
	p := c.parameters()
	h := people.Handover{Employee: c.staffID(p, "employee"), Badge: c.staffID(p, "badge"), Return: c.r.Method == http.MethodDelete}
	if !h.Return {
		p.fail(decodeObject(c.buf.Bytes(), &h))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	return a.answerApplied(c, roster.Change{}, change.Handover(h))
}

func (a *API) listTeams(c *call) (reply, error) {
	p := c.parameters("fresh")
	scope := c.scope(p)
	look := a.freshness(p)
	if p.err != nil {
		return reply{}, p.err
	}
	var teams []string
	var age time.Duration
	err := a.deps.Homes.AtHome(c.ctx, scope.Company, func(home string) (err error) {
		teams, age, err = a.store.Teams(c.ctx, home, scope, look)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(map[string][]string{"teams": teams}, age)
}
