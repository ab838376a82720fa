package httpapi

import (
	"cmp"
	"context"
	"time"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/enrol"
	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/node/internal/tempo"
	"github.com/punchclock/punchclock/node/punch"
)

// Leavers refuses callers whose employment has ended.
type Leavers interface {
	// Check may read the database.
	Check(ctx context.Context, caller auth.Identity, now time.Time) error
	// CheckPunch must not block. It allows a leaver's punches from the time of the employment.
	CheckPunch(caller auth.Identity, r punch.Request, now time.Time) error
}

// checkEmployed refuses a caller whose employment has ended, except for the actions that a phone needs to deliver its
// last punches and sign out.
func (a *API) checkEmployed(c *call, action auth.Action) error {
	if a.deps.Leavers == nil || action == auth.RecordPunches || action == auth.ReadRegions || action == auth.ReadSession || action == auth.EndSession {
		return nil
	}
	_, err := inRoom(a.reading, func(c *call) (reply, error) {
		return reply{}, a.applyRoster(c, action)
	})(c)
	if err != nil {
		return readError(err)
	}
	return nil
}

// applyRoster refuses a caller whose employment has ended. It then recomputes the call's reach, because the roster may
// limit a manager to a team that the token does not name.
func (a *API) applyRoster(c *call, action auth.Action) error {
	if a.deps.Leavers != nil {
		ctx, cancel := tempo.WithTimeout(c.ctx, readDeadline)
		defer cancel()
		if err := a.deps.Leavers.Check(ctx, c.caller, a.deps.Clock()); err != nil {
			return err
		}
		if err := a.checkFormerToken(c); err != nil {
			return err
		}
		if err := a.limitToTeam(ctx, c); err != nil {
			return err
		}
	}
	if c.reach = c.caller.Reach(action); c.reach == auth.None {
		return punch.Errorf(punch.Forbidden, "the roles of %s do not allow them to %s; an owner assigns roles", c.caller.Person(), action)
	}
	return nil
}

// limitToTeam restricts a manager to the team that is set for her on the People screen. It skips the session of an
// invited device, whose identity already has that team and learns of a change sooner.
func (a *API) limitToTeam(ctx context.Context, c *call) error {
	limits, ok := a.deps.Leavers.(optional.ManagerTeams[auth.Identity])
	if !ok || c.caller.Role != auth.Manager || c.caller.Has(auth.Owner) {
		return nil
	}
	if _, session := enrol.TokenDigest(bearer(c.r)); session && c.caller.Employee != "" {
		return nil
	}
	team, err := limits.Team(ctx, c.caller)
	c.caller.Team = cmp.Or(team, c.caller.Team)
	return err
}

// reauthorize checks a long request again, because its session, role or employment may have ended. All three are cached.
func (a *API) reauthorize(c *call, action auth.Action) error {
	caller, err := a.authenticate(c)
	if err != nil {
		return err
	}
	c.caller = caller
	return a.applyRoster(c, action)
}

// authorizePunch checks that the caller may send a punch, without reading the database.
func (a *API) authorizePunch(c *call, r punch.Request) error {
	if err := mayPunch(c.caller, r.Employee); err != nil || a.deps.Leavers == nil {
		return err
	}
	if err := a.deps.Leavers.CheckPunch(c.caller, r, c.at); err != nil {
		return err
	}
	return a.checkFormerToken(c)
}

func (a *API) checkFormerToken(c *call) error {
	if tokens, ok := a.deps.Leavers.(optional.FormerTokens[auth.Identity]); ok {
		return tokens.CheckToken(c.caller, bearer(c.r))
	}
	return nil
}

// mayReport reports whether a request counts as a contact of its sources. Only callers that may punch for other people
// can report.
func (a *API) mayReport(c *call) bool {
	return c.caller.Reach(auth.ReportContact) != auth.None && a.authorizePunch(c, punch.Request{}) == nil
}

// ownPunch reports whether a punch is for the caller's own employee. Such a punch is not a contact, because the phone of
// a manager who clocks in would otherwise become a source that the closing of a period waits for. A punch that could not
// be decoded counts as the caller's own.
func (c *call) ownPunch(employee string) bool {
	return c.caller.Employee != "" && (employee == "" || employee == c.caller.Employee)
}
