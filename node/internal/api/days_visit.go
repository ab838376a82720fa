package api

import (
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// maxHave is the length limit of the parameter have, in bytes. It is several times what the versions of one response
// need.
const maxHave = 1000

type wireVisit struct {
	Name    string           `json:"name,omitempty"`
	Zone    string           `json:"zone"`
	Roles   []auth.Role      `json:"roles"`
	Team    string           `json:"managed_team,omitempty"`
	Company wireVisitCompany `json:"company"`
	wireComplete
	Latest    []attendance.Stamp    `json:"latest_punches"`
	Requests  []store.VisitRequest  `json:"requests"`
	Versions  store.Versions        `json:"versions"`
	Days      []store.VisitDay      `json:"days"`
	Plan      []store.PlannedDay    `json:"plan,omitzero"`
	Workplace *store.VisitWorkplace `json:"workplace,omitzero"`
	Regions   [][]string            `json:"regions,omitzero"`
	Flexitime *store.VisitBalance   `json:"flexitime,omitzero"`
}

type wireVisitCompany struct {
	Name           string             `json:"name"`
	WeekStart      attendance.Weekday `json:"week_start"`
	LongestSession int                `json:"longest_session_minutes"`
	Rota           bool               `json:"shows_rota,omitzero"`
	NoDevices      bool               `json:"no_devices,omitzero"`
}

// visit answers GET /v1/me/visit, the only read that a phone makes when the page opens. The phone sends the versions of
// the parts that it has cached in the parameter have, and the response leaves out the parts that are unchanged. See "A
// visit" in node/web/DESIGN.md.
func (a *API) visit(c *call) (reply, error) {
	p := c.parameters("have")
	q := store.VisitQuery{
		Company: c.caller.Company, Employee: c.caller.Employee, Now: c.at, Have: p.versions("have"),
		Look: board.Look{Fresh: a.deps.Levels.Level() < region.CachedBoards},
	}
	if p.err != nil {
		return reply{}, p.err
	}

	var v *store.Visit
	var balance *store.VisitBalance
	err := a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		if v, err = a.store.Visit(c.ctx, home, q); err == nil && v.Flexitime {
			balance, err = a.store.VisitBalance(c.ctx, home, q, v.Today)
		}
		return err
	})
	// The check for leavers may need another database read, for example just after the node has started. It is skipped
	// for most callers, because their own row in the roster already shows that they have not left.
	if err == nil && (!v.Staying || !c.by().OnlyEmployee()) {
		err = a.applyRoster(c)
	}
	if err != nil {
		return reply{}, err
	}

	co := company{Company: v.Company, now: c.at}
	settings := v.On(v.Today)
	body := wireVisit{
		Name: v.Name, Zone: v.Zone, Roles: c.caller.Roles(), Team: c.caller.Team, wireComplete: co.complete(v.Today),
		Company: wireVisitCompany{v.CompanyName, settings.WeekStart, settings.LongestSessionMinutes, v.Rota, len(v.Sources) == 0},
		Latest:  v.Latest, Requests: v.Requests, Versions: v.Versions, Days: v.Days, Plan: v.Plan, Workplace: v.Workplace, Flexitime: balance,
	}
	for i := range body.Days {
		co.fill(&body.Days[i].Day)
	}
	if balance != nil && balance.Seconds != nil {
		// The balance is always sent, so its version only tells a program whether it has changed.
		body.Versions["flexitime"] = strconv.FormatInt(*balance.Seconds, 36)
	}

	if known := a.knownEndpoints(); body.Versions.Update(q.Have, "regions", known.version) {
		body.Regions = known.byRegion
	}
	return c.answerChange(&body, true)
}

// versions parses a parameter that is a comma-separated list of name:version pairs.
func (p *parameters) versions(name string) store.Versions {
	list := p.values.Get(name)
	if len(list) > maxHave {
		p.fail(punch.InvalidField(name, "must have at most %d bytes", maxHave))
		return nil
	}
	have := make(store.Versions, 1+strings.Count(list, ","))
	for item := range strings.SplitSeq(list, ",") {
		part, version, _ := strings.Cut(item, ":")
		have[part] = version
	}
	return have
}
