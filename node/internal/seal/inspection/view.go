package inspection

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// EmployeeView is what a link shows of one employee. It and the types below are an allowlist, so that a field that is added
// to attendance.Day does not reach an inspector by default. Notes and the reasons for corrections are left out, because
// they may name an illness.
type EmployeeView struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
	Days     []Day  `json:"days"`
}

// Day is a date with punches, corrections or an absence. Its times are in the person's time zone.
type Day struct {
	Date        attendance.Date `json:"date"`
	Sites       []string        `json:"sites,omitempty"`
	Sessions    []Span          `json:"sessions"`
	Breaks      []Span          `json:"breaks,omitempty"`
	Unpaired    []Punch         `json:"unpaired,omitempty"`
	Worked      int64           `json:"worked_seconds"`
	Overtime    int64           `json:"overtime_seconds,omitzero"`
	Absent      int64           `json:"absence_seconds,omitzero"`
	Unapproved  int64           `json:"unapproved_seconds,omitzero"`
	Declined    int64           `json:"declined_seconds,omitzero"`
	Standby     int64           `json:"standby_seconds,omitzero"`
	Corrections []Correction    `json:"corrections,omitempty"`
	Unrequested int64           `json:"unrequested_seconds,omitzero"`
	Banked      int64           `json:"banked_seconds,omitzero"`
}

// Span has the times of two punches, after corrections and before rounding. A time is left out if its punch is missing.
type Span struct {
	From time.Time `json:"from,omitzero"`
	To   time.Time `json:"to,omitzero"`
}

// Punch is a kind and a time.
type Punch struct {
	Kind punch.Kind `json:"kind,omitempty"`
	At   time.Time  `json:"at,omitzero"`
}

// Correction is what was changed or requested, by whom and when.
type Correction struct {
	Op        attendance.Op       `json:"op"`
	Was       Punch               `json:"was,omitzero"`
	Is        Punch               `json:"is,omitzero"`
	BySeconds int64               `json:"by_seconds,omitzero"`
	Decision  attendance.Decision `json:"decision"`
	Author    string              `json:"author"`
	DecidedBy string              `json:"decided_by,omitempty"`
	MadeAt    time.Time           `json:"made_at"`
	// Source, From and Until are those of a decision about time outside the shift.
	Source string    `json:"source,omitempty"`
	From   time.Time `json:"from,omitzero"`
	Until  time.Time `json:"until,omitzero"`
	// DiffersFromSeal says that a sealed statement does not bear out the stored correction. Author and DecidedBy are then
	// the sealed ones, or empty if the seal no longer shows them.
	DiffersFromSeal bool `json:"differs_from_seal,omitzero"`

	stored seal.Correction
}

// People returns what the grant shows of each person. It folds the days again from the evidence instead of using stored
// days, so that a day in a closed period also shows the corrections that were made after the closing.
func (g *Grant) People(v *seal.Evidence) (list []EmployeeView) {
	for i := range v.People {
		t := &v.People[i]
		p := EmployeeView{Employee: t.Employee, Name: v.Names[t.Employee]}
		days := attendance.Fold(*t, v.Rules, v.At)
		for j := range days {
			d := dayOf(&days[j])
			d.Corrections = correctionsOf(v, t, &days[j])
			if g.shows(d.Sites) && (len(d.Sessions)+len(d.Unpaired)+len(d.Corrections) > 0 || d.Absent > 0) {
				p.Days = append(p.Days, d)
			}
		}
		if len(p.Days) > 0 {
			list = append(list, p)
		}
	}
	return list
}

func dayOf(d *attendance.Day) Day {
	at := func(s *attendance.Stamp) time.Time { return cmp.Or(s, &attendance.Stamp{}).At }
	day := Day{Date: d.Date, Worked: d.Totals.Worked, Overtime: d.Totals.OvertimeDaily + d.Totals.OvertimeWeekly}
	day.Unapproved = d.Totals.Unapproved
	day.Unrequested = d.Totals.Unrequested
	day.Banked = d.Totals.Banked
	day.Declined = d.Totals.Declined
	day.Standby = d.Totals.Standby
	day.Sites = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(people.SitesOfDay(d)))), func(s string) bool { return s == "" })
	for _, s := range d.Sessions {
		day.Sessions = append(day.Sessions, Span{at(s.In), at(s.Out)})
	}
	for _, b := range d.Breaks {
		day.Breaks = append(day.Breaks, Span{at(b.From), at(b.To)})
	}
	for i := range d.Unpaired {
		day.Unpaired = append(day.Unpaired, Punch{d.Unpaired[i].Kind, d.Unpaired[i].At})
	}
	for _, a := range d.AbsenceTotals {
		day.Absent += a.Seconds + a.UnpaidSeconds
	}
	return day
}

func correctionsOf(v *seal.Evidence, t *attendance.Timeline, d *attendance.Day) (list []Correction) {
	loc, err := zone.Load(d.Zone)
	if err != nil {
		loc = time.UTC
	}
	local := func(kind punch.Kind, at time.Time) Punch {
		if at.IsZero() {
			return Punch{Kind: kind}
		}
		return Punch{kind, at.In(loc)}
	}
	for i := range t.Corrections {
		c := v.Correction(t.Employee, &t.Corrections[i])
		if !concerns(&c.Correction, d) {
			continue
		}
		x := Correction{
			Op: c.Op, Is: local(c.Kind, c.At), BySeconds: c.BySeconds, Decision: c.Decision, MadeAt: c.MadeAt.In(loc),
			Author: cmp.Or(v.Names[c.Author], c.Author), DecidedBy: cmp.Or(v.Names[c.DecidedBy], c.DecidedBy), stored: c,
		}
		if c.DecidesTime() {
			x.Source = c.Source
			x.From = c.From.In(loc)
			x.Until = c.Until.In(loc)
		}
		if j := slices.IndexFunc(t.Punches, func(p attendance.Punch) bool { return p.ID == c.Target }); j >= 0 {
			x.Was = local(t.Punches[j].Kind, t.Punches[j].At)
		} else if j := slices.IndexFunc(t.Corrections, func(o attendance.Correction) bool { return o.ID == c.Target }); j >= 0 {
			x.Was = local(t.Corrections[j].Kind, t.Corrections[j].At)
		}
		list = append(list, x)
	}
	slices.SortFunc(list, func(a, b Correction) int { return a.MadeAt.Compare(b.MadeAt) })
	return list
}

// concerns reports whether a correction belongs to a day. A correction that shifts the times of a source's punches belongs
// to every day that it has changed.
func concerns(c *attendance.Correction, d *attendance.Day) bool {
	if c.Op != attendance.OpShift {
		return (c.Op != attendance.OpNote || c.DecidesTime()) && c.WorkDate == d.Date
	}
	first, last := (&correction.Entry{Correction: *c}).Dates()
	at := func(s *attendance.Stamp) bool { return s != nil && s.Source == c.Source }
	return first-1 <= d.Date && d.Date <= last+1 && slices.Contains(d.Marks, attendance.MarkCorrected) &&
		slices.ContainsFunc(d.Sessions, func(s attendance.Session) bool { return at(s.In) || at(s.Out) })
}

// Redact withholds reasons, kinds of absence and badges from an entry of a sealed file, and the whole statement of a person who
// has no day at the link's sites.
func (g *Grant) Redact(it *seal.Item) {
	it.Withhold(seal.Reason, seal.AbsenceKind, seal.Badge)
	if it.Absent != "" || len(g.Sites) == 0 {
		return
	}
	e, err := it.Outline()
	if err != nil || (e.Statement != nil && !slices.ContainsFunc(e.Statement.Days, func(d seal.Day) bool { return g.shows(d.Sites) })) {
		it.WithholdAll()
	}
}
