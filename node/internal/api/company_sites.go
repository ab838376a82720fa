package api

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/people"
)

// dateOfSites returns the date for which a query looks up people's sites, which is today in the company's zone. That
// takes a read of the company's rules, but most routes read them anyway.
func (a *API) dateOfSites(c *call, look board.Look) (today attendance.Date, err error) {
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		co, err := a.company(c, home, look)
		if err == nil {
			today = people.CompanyDate(&co.Company, c.at)
		}
		return err
	})
	return today, err
}

// sitesOf returns the sites to which a scope limits its people, or nil if they can be at any site.
func sitesOf(scope board.Scope) []string {
	switch s := scope.Among; {
	case s.Site != "":
		return []string{s.Site}
	case len(s.Teams) == 0:
		return s.Sites
	}
	return nil
}

// at returns the company with the zone and rules of a site.
func (co *company) at(site string) *company {
	local := *co
	local.Settings = make([]attendance.Settings, len(co.Settings))
	for i := range co.Settings {
		local.Settings[i] = co.Settings[i].At(site)
	}
	return &local
}

// waitingFor returns a copy of the company that has only the sources which could hold a punch made at one of the sites on
// a date. If sites is empty, the copy has all sources.
func (co *company) waitingFor(sites []string, d attendance.Date) *company {
	local := *co
	local.Sources = people.SourcesAtSites(&co.Company, d, sites)
	return &local
}

// forDay returns the company with the zone and rules of a day's site, and with only the sources that the day waits for.
func (co *company) forDay(d *attendance.Day) *company {
	if d.Site == "" {
		return co
	}
	return co.at(d.Site).waitingFor(people.SitesOfDay(d), d.Date)
}

// zoneOfCorrection returns the time zone in which a correction's local times are read. That is the zone of the corrected
// day, which differs from the employee's usual zone if her shift is at a site in another zone.
func (a *API) zoneOfCorrection(c *call, home string, w *correction.Input) (*time.Location, error) {
	local := w.At
	if w.Op == string(attendance.OpNote) {
		local = w.From
	}
	day := w.WorkDate
	if day == "" {
		day = local[:min(len(local), len(time.DateOnly))]
	}
	date, malformed := attendance.ParseDate(day) // correction.Input.Parse reports a malformed date later
	if malformed != nil || w.Employee == "" || local == "" {
		return a.zoneOf(c, home, w.Employee)
	}
	co, err := a.company(c, home, board.Look{Fresh: true})
	if err != nil {
		return nil, err
	}
	if co.On(date).Workplace == nil {
		return a.zoneOf(c, home, w.Employee)
	}
	s := board.Span{Company: c.caller.Company, Employee: w.Employee, From: date, To: date, Limit: 1}
	page, _, err := a.store.Rota(c.ctx, home, s, board.Look{Fresh: true})
	if err != nil {
		return nil, err
	}
	rows, err := page.Rows(c.at)
	if err != nil {
		return nil, err
	}
	if len(rows) == 0 || len(rows[0].Days) == 0 {
		return a.zoneOf(c, home, w.Employee)
	}
	return co.locationOf(rows[0].Days[0].Zone, date), nil
}

// latestSite returns the site of the last of a person's days.
func latestSite(p *board.Person) string {
	if len(p.Days) == 0 {
		return ""
	}
	return p.Days[len(p.Days)-1].Day.Site
}
