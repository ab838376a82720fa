package change

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

// Badges imports holdings, which say who has a badge from when until when.
type Badges []roster.Badge

func (list Badges) needs() (n Needs, _ error) {
	for i := range list {
		n.Badges = append(n.Badges, list[i].Badge)
		n.People = append(n.People, list[i].Badge, list[i].Employee)
	}
	return n, nil
}

func (list Badges) decide(d *decision) error {
	list = slices.Clone(list)
	for i, b := range list {
		zones := d.zonesOf(d.stored.People[b.Employee])
		// Times without an offset are moved from the company's zone to the holder's. A start that matches a stored
		// holding is not moved, because earlier releases stored it in the company's zone.
		if _, stored := d.stored.Badges[BadgeKey{b.Badge, b.From.UTC()}]; !stored {
			b.From = zones.Anchor(b.From, people.Start, d.zone)
		}
		b.To = zones.Anchor(b.To, people.End, d.zone)
		list[i] = b
		d.entry(b.Badge, func() roster.Outcome { return d.putBadge(b) })
	}

	// Overlaps are looked for only after the whole batch, because a later entry may end the former holder's time.
	held := d.next.holdings()
	for i, b := range list {
		other := slices.IndexFunc(held[b.Badge], func(h fold.Holding) bool {
			return h.Employee != b.Employee && employment.Overlap(attendance.Employment{From: b.From, To: b.To}, attendance.Employment{From: h.From, To: h.To})
		})
		if o := &d.plan.Outcomes[i]; other >= 0 && !b.Remove && o.State != roster.Unchanged && o.Err == nil {
			o.Remark(table.BadgeOverlap, "overlaps the time in which %s has the badge", held[b.Badge][other].Employee)
		}
	}
	return nil
}

// Handover gives or takes back a badge now.
type Handover people.Handover

func (h Handover) needs() (Needs, error) {
	return Needs{People: []string{h.Employee, h.Badge}, Badges: []string{h.Badge}}, nil
}

func (h Handover) decide(d *decision) error {
	if err := d.checkReach(h.Employee); err != nil {
		return err
	}
	var held []roster.Badge
	for _, b := range d.stored.holdings()[h.Badge] {
		held = append(held, roster.Badge{Badge: h.Badge, Employee: b.Employee, From: b.From, To: b.To})
	}
	slices.SortFunc(held, func(a, b roster.Badge) int { return a.From.Compare(b.From) })
	entries, err := people.Handover(h).Entries(held, d.stored.Now)
	if err != nil {
		return err
	}
	for _, b := range entries {
		if err := d.putBadge(b).Err; err != nil {
			return err
		}
	}
	return nil
}

// putBadge stores or removes a holding. It refuses a badge that equals another employee's id, because punches under that
// id would then stand for two people. If such a holding is already stored, it may stay, end sooner or be removed.
func (d *decision) putBadge(b roster.Badge) roster.Outcome {
	key := BadgeKey{b.Badge, b.From.UTC()}
	_, isID := d.stored.People[b.Badge]
	old := d.stored.Badges[key]
	collides := isID && b.Badge != b.Employee && !b.Remove
	longer := !old.To.IsZero() && (b.To.IsZero() || b.To.After(old.To))
	if collides && (old.Employee != b.Employee || longer) {
		return roster.Outcome{Err: people.Conflict("badge", b.Badge+" is the id of another employee, and cannot stand for two people")}
	}
	o := set(d.next.Badges, key, Holding{b.Employee, b.To.UTC()}, b.Remove, nil)
	if collides {
		o.Remark("badge", "gives %s the punches of the employee whose id is %s", b.Employee, b.Badge)
	}
	return o
}

// holdings returns the holdings of each badge.
func (r *Records) holdings() map[string][]fold.Holding {
	all := make(map[string][]fold.Holding)
	for key, h := range r.Badges {
		all[key.Badge] = append(all[key.Badge], fold.Holding{Employee: h.Employee, From: key.From, To: h.To})
	}
	return all
}
