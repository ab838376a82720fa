package people

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// CompanyDate returns today's date in the company's time zone. That date decides which site a person currently belongs to.
func CompanyDate(c *board.Company, now time.Time) attendance.Date {
	loc, err := zone.Load(c.On(attendance.DateOf(now.UTC())).Zone)
	if err != nil {
		loc = time.UTC
	}
	return attendance.DateOf(now.In(loc))
}

// MemberOn returns a person's team, today's site, and the site to which the person is about to move.
func MemberOn(team string, postings []attendance.Posting, today attendance.Date) board.Member {
	m := board.Member{Team: team, Site: attendance.PostingOn(postings, today).Site}
	if n := len(postings); n > 0 && postings[n-1].Site != m.Site {
		m.NextSite = postings[n-1].Site
	}
	return m
}

// ZoneOn returns a person's own zone, or else that of the person's site on a date. It is empty if the company's applies.
func ZoneOn(own string, postings []attendance.Posting, w *attendance.Workplace, d attendance.Date) string {
	if site := w.Site(attendance.PostingOn(postings, d).Site); site != nil {
		return cmp.Or(own, site.Zone)
	}
	return own
}

// SitesOfDay returns the sites at which a day was planned or worked. A day without a site of its own has none.
func SitesOfDay(d *attendance.Day) []string {
	if d.Site == "" {
		return nil
	}
	sites := []string{d.Site}
	for i := range d.Shifts {
		sites = append(sites, d.Shifts[i].Site)
	}
	for i := range d.Standby {
		sites = append(sites, d.Standby[i].Site)
	}
	for i := range d.Sessions {
		sites = append(sites, d.Sessions[i].Site)
	}
	return sites
}

// SourcesAtSites returns the devices that could hold a punch made at one of the given sites on a date. These are the
// devices of those sites and the devices that belong to no site. If sites is empty, it returns all devices.
func SourcesAtSites(c *board.Company, d attendance.Date, sites []string) []board.Source {
	workplace := c.On(d).Workplace
	if workplace == nil || len(sites) == 0 {
		return c.Sources
	}
	elsewhere := make(map[string]bool)
	for i := range workplace.Sites {
		if site := &workplace.Sites[i]; !slices.Contains(sites, site.ID) {
			for _, kiosk := range site.Kiosks {
				elsewhere[kiosk] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(c.Sources), func(s board.Source) bool { return elsewhere[s.Name] })
}
