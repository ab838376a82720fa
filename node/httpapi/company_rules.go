package httpapi

import (
	"cmp"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/holidays"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
	"github.com/punchclock/punchclock/region"
)

var impactQuota = quota{what: "count of changed days", perCompany: 1, perCaller: 1}

func listPresets(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	return c.answerDerived(map[string]any{"presets": settings.Presets()}, 0)
}

func listCountries(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	return c.answerDerived(map[string]any{"countries": holidays.Places()}, 0)
}

func (a *API) addCountryHolidays(c *call) (reply, error) {
	var w struct {
		Country string         `json:"country"`
		Dates   holidays.Dates `json:"dates"`
		Site    string         `json:"site"`
	}
	p := c.parameters("impact")
	preview := p.flag("impact")
	if p.err != nil {
		return reply{}, p.err
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return reply{}, err
	}
	place, err := holidays.Find(w.Country)
	if err != nil && w.Country != "" {
		return reply{}, punch.InvalidField("country", "%s", err)
	}
	dates := cmp.Or(w.Dates, holidays.Observed)
	if err := dates.Validate(); err != nil {
		return reply{}, punch.InvalidField("dates", "%s", err)
	}
	co, err := a.freshCompany(c)
	if err != nil {
		return reply{}, err
	}
	var draft settings.Draft
	var calendar string
	how := roster.Change{Today: co.today(), Rebuild: true, DryRun: preview}
	_, err = a.apply(c, how, change.Rules(func(set *attendance.RuleSet) (_ settings.Draft, err error) {
		co.Settings = set.Settings
		current := co.On(how.Today)
		if w.Site == "" {
			draft, calendar, err = settings.AddCountry(set, current.Calendar, place, dates, how.Today)
		} else {
			draft, calendar, err = settings.AddSiteCountry(set, &current, w.Site, place, dates, how.Today)
		}
		return draft, err
	}))
	body := map[string]any{"calendar": calendar, "added": len(draft.Holidays)}
	if missing := settings.MissingYears(place, how.Today); len(missing) > 0 {
		body["missing_years"] = missing
	}
	if err == nil && preview {
		body["impact"], err = a.impact(c, &draft)
	}
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(body, true)
}

// importImpact runs an import a second time, into a draft instead of the database, and counts the past days that it would
// change.
func (a *API) importImpact(c *call, kind roster.Kind, q *importQuery) (*settings.Impact, error) {
	if err := a.store.require(withDays | withApp); err != nil {
		return nil, err
	}
	var draft settings.Draft
	if _, err := c.importBody(draft.Recorder(a.store.Roster), kind, q); err != nil {
		return nil, err
	}
	impact, err := a.impact(c, &draft)
	return &impact, err
}

func (a *API) impact(c *call, draft *settings.Draft) (impact settings.Impact, err error) {
	release, err := a.shares.take(impactQuota, c.caller)
	if err != nil {
		return impact, err
	}
	defer release()
	err = a.store.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		impact, err = draft.Impact(c.ctx, a.store.Store, settings.ImpactScope{Home: region.Name(home), ID: c.caller.Company, Today: co.today(), Now: c.at})
		return err
	})
	return impact, err
}
