package change

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// The first and last dates of employments and of badges are stored as instants, namely midnight in the person's time zone.
// When that zone changes, directly or with her site, the instants must move so that they still stand for the same dates.

func (d *decision) zonesOf(p StoredPerson) people.Zones {
	if d.versions == nil {
		d.versions = d.stored.versions()
	}
	return people.DatedZones(&p.Person, d.versions, d.zone, d.workplaceFrom(d.today))
}

// placed returns a person with an entry's zone and postings applied.
func (d *decision) placed(p StoredPerson, e *roster.Employee) (StoredPerson, error) {
	name := p.Zone
	take(&name, e.Zone, true)
	postings, err := d.postingsAfter(p.Postings, e)
	return d.inZone(p, name, postings), err
}

// inZone returns a person with another zone and other postings. Her periods of employment keep their local dates.
func (d *decision) inZone(p StoredPerson, name string, postings []attendance.Posting) StoredPerson {
	from := d.zonesOf(p)
	p.Zone = name
	p.Postings = postings
	p.Periods = slices.Clone(p.Periods)
	to := d.zonesOf(p)
	for i, e := range p.Periods {
		p.Periods[i] = attendance.Employment{From: from.Move(e.From, people.Start, to), To: from.Move(e.To, people.End, to)}
	}
	return p
}

// rezoneBadges moves the holdings of a person's badges to her new zones, so that they keep their local dates. A start or
// end in the middle of a day, as a handover makes it, stays at its instant. A holding is not moved at all if it would
// become empty or replace another holding.
func (d *decision) rezoneBadges(id string, from, to people.Zones) {
	move := func(t time.Time, edge people.Edge) time.Time {
		if t.After(attendance.MinDate.Time()) && employment.StartsDate(from.Local(t, edge)) {
			return from.Move(t, edge, to)
		}
		return t
	}
	for key, h := range d.stored.Badges {
		if h.Employee != id || d.next.Badges[key] != h {
			continue
		}
		moved := BadgeKey{key.Badge, move(key.From, people.Start)}
		end := move(h.To, people.End)
		if _, taken := d.next.Badges[moved]; (moved == key || !taken) && (end.IsZero() || end.After(moved.From)) {
			delete(d.next.Badges, key)
			d.next.Badges[moved] = Holding{id, end}
		}
	}
}
