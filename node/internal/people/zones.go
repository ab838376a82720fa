package people

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// Zones gives the time zone of each of a person's dates. That is the person's own zone if one is set, otherwise the zone of
// the person's site on that date, and otherwise the company's zone. The first and last dates of employment and of badges
// are stored as instants, so converting them in either direction needs Zones.
type Zones []zoneFrom

type zoneFrom struct {
	from attendance.Date
	loc  *time.Location
}

// Zones returns the person's zones. A zone that this release does not know, because a newer one stored it, is replaced by
// the company's zone, as it is in a fold.
func (p *Person) Zones(company *time.Location, w *attendance.Workplace) Zones {
	if own, _ := p.Location(nil); own != nil {
		return Zones{{loc: own}}
	}
	z := Zones{{loc: company}}
	for _, posting := range p.Postings {
		var loc *time.Location
		if site := w.Site(posting.Site); site != nil && site.Zone != "" {
			loc, _ = zone.Load(site.Zone)
		}
		if loc = cmp.Or(loc, company); loc != z[len(z)-1].loc {
			z = append(z, zoneFrom{posting.From, loc})
		}
	}
	return z
}

// DatedZones is Person.Zones for a company whose own zone, or that of a site, differs between the versions of its
// settings. A site that a version does not have yet has the zone that it has in today's workplace.
func DatedZones(p *Person, versions []attendance.Settings, company *time.Location, today *attendance.Workplace) Zones {
	if own, _ := p.Location(nil); own != nil || len(versions) < 2 {
		return p.Zones(company, today)
	}
	dates := []attendance.Date{attendance.MinDate}
	for i := range versions {
		dates = append(dates, versions[i].EffectiveFrom)
	}
	for _, posting := range p.Postings {
		dates = append(dates, posting.From)
	}
	slices.Sort(dates)

	var z Zones
	for _, date := range dates {
		for len(versions) > 1 && versions[1].EffectiveFrom <= date {
			versions = versions[1:]
		}
		name := versions[0].Zone
		id := attendance.PostingOn(p.Postings, date).Site
		site := versions[0].Workplace.Site(id)
		if site == nil {
			site = today.Site(id)
		}
		if site != nil {
			name = cmp.Or(site.Zone, name)
		}
		loc, _ := zone.Load(name)
		if loc = cmp.Or(loc, company); z == nil || loc != z[len(z)-1].loc {
			z = append(z, zoneFrom{date, loc})
		}
	}
	return z
}

// On returns the zone of a date.
func (z Zones) On(d attendance.Date) *time.Location {
	i := len(z) - 1
	for i > 0 && z[i].from > d {
		i--
	}
	return z[i].loc
}

// Edge says whether an instant begins a span of dates, or is the first one after it.
type Edge time.Duration

// The value of an Edge is the duration to subtract from such an instant to get one inside the span.
const (
	Start Edge = 0
	End   Edge = Edge(time.Nanosecond)
)

// date returns the first date of the span that starts at t, or the last date of the span that ends at t.
func (e Edge) date(t time.Time) attendance.Date { return attendance.DateOf(t.Add(-time.Duration(e))) }

// Local returns t, which is the start or end of a span, in the zone of the date that it belongs to. When a person moves to
// a zone further east, some hours belong to two dates. A start is then assigned to the later date, and an end to the
// earlier one.
func (z Zones) Local(t time.Time, e Edge) time.Time {
	local := t.In(z[0].loc)
	for _, next := range z[1:] {
		if e == End && e.date(local) < next.from {
			break
		}
		if there := t.In(next.loc); e.date(there) >= next.from {
			local = there
		}
	}
	return local
}

// Move returns the instant that has the same date and time of day in the zones given by to as t has in z.
func (z Zones) Move(t time.Time, e Edge, to Zones) time.Time {
	local := z.Local(t, e)
	if loc := to.On(e.date(local)); loc != local.Location() {
		return employment.Rezone(local, loc)
	}
	return t
}

// Anchor calls employment.Anchor with the person's zone on the date that t starts or ends.
func (z Zones) Anchor(t time.Time, e Edge, read *time.Location) time.Time {
	return employment.Anchor(t, read, z.On(e.date(t.In(read))))
}
