package change

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
)

// RotaOptions turns the optional features of the company's rota on or off, such as drafts and the sharing of shifts.
type RotaOptions struct{ settings.RotaOptions }

func (RotaOptions) needs() (Needs, error) {
	return Needs{Profile: true, Documents: []DocumentKey{{Name: ProfileDocument}}}, nil
}

func (o RotaOptions) decide(d *decision) (err error) {
	key := DocumentKey{Name: ProfileDocument}
	if o.RotaOptions != d.stored.Profile.Rota {
		d.next.Documents[key], err = overlay(d.stored.Documents[key], object{"rota": o.RotaOptions})
	}
	return err
}

// WorkLimits replaces the limits that a person's planned shifts are checked against. Empty limits remove the stored ones.
type WorkLimits struct {
	Employee string
	rota.Limits
}

func (l WorkLimits) needs() (Needs, error) {
	if !punch.ValidEmployee(l.Employee) {
		return Needs{}, punch.InvalidField("employee", punch.EmployeeRule)
	}
	return Needs{People: []string{l.Employee}, Drafts: rota.Extent{Employees: []string{l.Employee}}}, l.Validate()
}

func (l WorkLimits) decide(d *decision) error {
	entry := rota.Document{Kind: rota.LimitsKind, Limits: &l.Limits}
	set(d.next.Rota, entry.Key(l.Employee), entry, l.Limits == rota.Limits{}, nil)
	return d.checkReach(l.Employee)
}

// Drafts applies an edit to the rota as it would be if its drafts were published, and stores the result as drafts. A
// draft that equals the published shifts is removed.
type Drafts struct{ rota.Edit }

func (e Drafts) needs() (Needs, error) {
	x, err := e.Extent()
	n := needsOf(x)
	n.Drafts = x
	n.Profile = true
	return n, err
}

func (e Drafts) decide(d *decision) error {
	if !d.stored.Profile.Rota.Drafts {
		return refuse(punch.Conflict, "draft", "the company does not plan in drafts; turn that on in the rota's options")
	}
	x, err := e.Extent()
	if err != nil {
		return err
	}
	return d.eachMember(x, func(m *rota.Member, rules *attendance.Rules) error {
		writes, err := d.resolve(m.Drafted(), e.Edit, rules, d.planner())
		d.storeDrafts(m, writes)
		return err
	})
}

func (d *decision) storeDrafts(m *rota.Member, writes []rota.DateChange) {
	for _, w := range writes {
		draft := rota.Document{Kind: rota.DraftKind, Date: w.Date, Reset: w.Reset}
		if !w.Reset {
			draft.Shift = w.Shift
		}
		set(d.next.Rota, draft.Key(m.Employee), draft, m.Published(w), nil)
	}
}

// Publication publishes or discards the drafts of a week.
type Publication struct {
	*rota.Week
	Discard bool
}

func (p Publication) needs() (Needs, error) {
	x, err := p.Extent()
	n := needsOf(x)
	n.Drafts = x
	return n, err
}

func (p Publication) decide(d *decision) error {
	x, err := p.Extent()
	if err != nil {
		return err
	}
	return d.eachMember(x, func(m *rota.Member, rules *attendance.Rules) error {
		for i := range m.Drafts {
			delete(d.next.Rota, m.Drafts[i].Key(m.Employee))
		}
		if p.Discard {
			return nil
		}
		return d.announce(m, m.Publication(rules), rules, d.planner())
	})
}

// announce applies an edit to a member's published shifts. For each date from today on whose shifts change, it also
// stores a news document for her and adds a notice to the plan.
func (d *decision) announce(m *rota.Member, e rota.Edit, rules *attendance.Rules, by *rota.Planner) error {
	writes, err := d.resolve(m, e, rules, by)
	d.storeShifts(m.Employee, writes)
	for _, w := range writes {
		if news, changed := m.News(w, rules); changed && w.Date >= d.today {
			news.At = d.stored.Now
			d.next.Rota[news.Key(m.Employee)] = news
			d.notify(m.Employee, rota.ChangedNotice, &news)
		}
	}
	return err
}

// notify adds a notice about shifts to the plan. The text names their time zone if it differs from the company's.
func (d *decision) notify(employee, kind string, about *rota.Document) {
	settings := d.stored.settingsOn(about.Date)
	text := rota.Describe(about.Shift, settings.Workplace)
	if text != "" && about.Zone != settings.Zone {
		text += " (" + about.Zone + ")"
	}
	d.plan.Notices = append(d.plan.Notices, rota.Notice{Employee: employee, Kind: kind, Date: about.Date, Shifts: text})
}

// member returns a person's part of the rota on some dates, including her drafts. Her timeline must have been loaded.
func (f *Facts) member(id string, from, to attendance.Date) *rota.Member {
	m := &rota.Member{Timeline: f.timeline(id, from, to), Team: f.People[id].Team}
	for date := from; date <= to; date++ {
		if draft, found := f.Rota[rota.Key{Employee: id, Kind: rota.DraftKind, Date: date}]; found {
			m.Drafts = append(m.Drafts, draft)
		}
	}
	return m
}

// rotaChanged adds a changed rota document to the history. It leaves out news documents and drafts that are being
// published, because the history already has an event for the changed shift itself.
func (d *decision) rotaChanged(key rota.Key, old, next *rota.Document) {
	c := history.Event{Employee: key.Employee, Key: key.ID, From: key.Date, To: key.Date}
	switch key.Kind {
	case rota.LimitsKind:
		c.Kind = "work_limits"
		d.note(c, old, cmp.Or(next, &rota.Document{Limits: new(rota.Limits)}), func(e *rota.Document) any { return e.Limits })
	case rota.OfferKind, rota.ClaimKind:
		c.Kind = "shift_" + string(key.Kind) + "s"
		d.note(c, old, next, func(e *rota.Document) any { return object{"state": e.State, "shift": e.Shift} })
	case rota.DraftKind:
		if slices.ContainsFunc(d.plan.Shifts, func(s Delta[DayKey, *attendance.Shift]) bool { return s.Key == DayKey{key.Employee, key.Date, ""} }) {
			return
		}
		c.Kind = "shift_drafts"
		d.note(c, old, next, func(e *rota.Document) any {
			switch {
			case e.Reset:
				return object{"reset": true}
			case e.Shift == nil:
				return object{"off": true}
			}
			return e.Shift
		})
	}
}
