package api

import (
	"cmp"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/holidays"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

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
	type wireCountry struct {
		holidays.Place
		SpecialDays map[string]attendance.Part `json:"special_days,omitempty"`
	}
	var countries []wireCountry
	for _, place := range holidays.Places() {
		countries = append(countries, wireCountry{place, place.SpecialDays()})
	}
	return c.answerDerived(map[string]any{"countries": countries, "states": settings.States()}, 0)
}

func (a *API) addCountryHolidays(c *call) (reply, error) {
	var w struct {
		Country  string         `json:"country"`
		Dates    holidays.Dates `json:"dates"`
		Site     string         `json:"site"`
		LastYear *bool          `json:"last_year"`
		Year     int            `json:"year"`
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
	previewed, err := a.draftFor(c, preview)
	if err != nil {
		return reply{}, err
	}
	list := settings.List{Place: place, Dates: dates, Year: w.Year}
	if _, err := place.Days(w.Year, dates); err != nil && w.Year != 0 {
		return reply{}, punch.InvalidField("year", "%s", err)
	}
	var draft settings.Draft
	var calendar string
	how := roster.Change{Today: co.today(), Rebuild: true, DryRun: preview}
	_, err = a.apply(c, how, change.CountryHolidays(func(set *attendance.RuleSet, hasPeriods bool) (_ settings.Draft, err error) {
		co.Settings = set.Settings
		current := co.On(how.Today)
		// A new company may bring along the hours of December, whereas one that has paid runs gets no more than it asks for.
		isNew := current.Calendar == "" && !hasPeriods
		list.LastYear = *cmp.Or(w.LastYear, &isNew)
		var isAdded bool
		draft, isAdded, err = settings.AddYear(set, list)
		switch {
		case isAdded:
			calendar = list.Code
		case w.Site == "":
			draft, calendar, err = settings.AddCountry(set, current.Calendar, list, how.Today)
		default:
			draft, calendar, err = settings.AddSiteCountry(set, &current, w.Site, list, how.Today)
		}
		return draft, err
	}))
	body := map[string]any{"calendar": calendar, "added": len(draft.Holidays)}
	if missing := settings.MissingYears(list, how.Today); len(missing) > 0 {
		body["missing_years"] = missing
	}
	if err == nil && preview {
		body["impact"], err = a.impact(c, previewed)
	}
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(body, true)
}
