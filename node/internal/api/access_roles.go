package api

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// describeCaller answers GET /v1/session. The response grants nothing and must not fail when the database does, so it shows
// the last known team of a manager if the current one cannot be read within a second.
func (a *API) describeCaller(c *call) (reply, error) {
	ctx, cancel := a.cfg.Tempo.WithTimeout(c.ctx, time.Second)
	defer cancel()
	_ = a.limitToTeam(ctx, c)
	id := c.caller
	limit := access.Grant{Team: c.caller.Team}.Assignment()
	return c.answerChange(struct {
		Company  string      `json:"company"`
		Subject  string      `json:"subject"`
		Role     auth.Role   `json:"role"`
		Roles    []auth.Role `json:"roles"`
		Employee string      `json:"employee,omitempty"`
		Team     string      `json:"team,omitempty"`
		Teams    []string    `json:"teams,omitempty"`
		Sites    []string    `json:"sites,omitempty"`
	}{id.Company, id.Subject, id.Role, id.Roles(), id.Employee, id.Team, limit.Teams, limit.Sites}, true)
}

func (c *call) readInvite() (in access.Invite, err error) {
	var w struct {
		Employees []string `json:"employees"`
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return in, err
	}
	if len(w.Employees) == 0 || len(w.Employees) > access.MaxInvited {
		return in, punch.InvalidField("employees", "must have 1 to %d ids", access.MaxInvited)
	}
	if slices.ContainsFunc(w.Employees, func(id string) bool { return !punch.ValidEmployee(id) }) {
		return in, punch.InvalidField("employees", punch.EmployeeRule)
	}
	now := punch.Microseconds(c.at).UTC()
	in = access.Invite{Company: c.caller.Company, Employees: w.Employees, CodeEnds: now.Add(enrol.MaxValid), Ends: now.Add(enrol.DefaultSession)}
	in.Self = c.by().SelfOnRoster(bearer(c.r))
	return in, nil
}

func (a *API) invite(c *call) (reply, error) {
	in, err := c.readInvite()
	if err != nil {
		return reply{}, err
	}
	list, err := a.store.Invite(c.ctx, c.by(), in)
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(struct {
		Invitations []access.Invitation `json:"invitations"`
		CodeEnds    time.Time           `json:"code_ends_at"`
	}{list, in.CodeEnds}, false)
}

func (a *API) readRoles(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	var g access.Grant
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		g, err = a.store.RolesOf(c.ctx, home, c.caller.Company, employee)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerEditable(g.Assignment(), 0, g.Version())
}

func (a *API) setRoles(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	var w access.Assignment
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return reply{}, err
	}
	g, err := w.Grant()
	if err != nil {
		return reply{}, err
	}
	maker, _ := c.by().Maker()
	if _, err := a.apply(c, roster.Change{}, change.Roles{Employee: employee, Grant: g, Maker: maker}); err != nil {
		return reply{}, err
	}
	a.deps.Leavers.Changed(c.caller.Company)
	// After a restore the company may have been waiting for this person alone, who is no longer an owner. The read ends such a
	// wait, and so does any later one if it fails.
	_, _ = a.store.DueReview(c.ctx, c.caller.Company, "")
	return c.answerSaved(g.Assignment(), g.Version())
}

func (a *API) listDevices(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	current, _ := enrol.TokenDigest(bearer(c.r))
	return c.answerDevices(a.store.Devices(c.ctx, c.caller.Company, employee, current))
}

func (a *API) listKiosks(c *call) (reply, error) {
	return c.answerDevices(a.store.Kiosks(c.ctx, c.caller.Company))
}

func (c *call) answerDevices(list []access.Device, err error) (reply, error) {
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(map[string][]access.Device{"devices": list}, true)
}

// signOutDevices signs a person out on all devices. It keeps the caller's own session, so that the only owner can sign
// out a lost phone without locking herself out.
func (a *API) signOutDevices(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	roles := c.by().RolesOfDevices()
	current, _ := enrol.TokenDigest(bearer(c.r))
	ended, err := a.store.Revoke(c.ctx, c.by(), c.caller.Company, access.SignOut{Subject: employee, Roles: roles, Keep: &current})
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(wireEnded{Ended: ended}, true)
}
