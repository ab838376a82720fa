package change

import (
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// ImportedShifts imports the shifts of dates, as drafts if the company plans in drafts. A person's date may occur only
// once. An entry that is neither a shift nor a day off stands for an empty cell: it changes nothing, and has a note if the date
// has a shift.
type ImportedShifts []ImportedShift

// ImportedShift is an entry of ImportedShifts. The target of a shift is its length on the clock less its break.
type ImportedShift struct {
	rota.DateChange
	// KeepsWork says that the entry has only standby, and leaves the working shifts of its date as they are.
	KeepsWork bool
	// NoBreak says that the file states a break of zero length.
	NoBreak bool
}

func (list ImportedShifts) needs() (Needs, error) {
	x := rota.Extent{From: attendance.MaxDate}
	for _, c := range list {
		x.Employees = append(x.Employees, c.Employee)
		x.From = min(x.From, c.Date)
		x.To = max(x.To, c.Date)
	}
	x.Employees = slices.Compact(slices.Sorted(slices.Values(x.Employees)))
	n := needsOf(x)
	n.Drafts = x
	n.Profile = true
	n.Past = true
	return n, nil
}

func (list ImportedShifts) decide(d *decision) error {
	rules, err := d.rules()
	if err != nil {
		return err
	}
	d.plan.Drafted = d.stored.Profile.Rota.Drafts
	published := make(map[string][]rota.DateChange)
	for _, c := range list {
		d.entry(c.Employee, func() roster.Outcome {
			m := d.stored.member(c.Employee, c.Date, c.Date)
			writes, outcome := d.resolveImported(m, c, rules)
			if d.plan.Drafted {
				d.storeDrafts(m, writes)
			} else {
				published[c.Employee] = append(published[c.Employee], writes...)
			}
			return outcome
		})
	}
	for _, id := range slices.Sorted(maps.Keys(published)) {
		d.editShifts(id, published[id])
	}
	return nil
}

// resolveImported returns what must be stored for an entry, which is nothing if it is refused.
func (d *decision) resolveImported(m *rota.Member, entry ImportedShift, rules *attendance.Rules) (writes []rota.DateChange, o roster.Outcome) {
	c := entry.DateChange
	if err := d.checkReach(c.Employee); err != nil {
		return nil, roster.Outcome{Err: err}
	}
	if d.plan.Drafted {
		m = m.Drafted()
	}
	day := attendance.RosterOf(m.Timeline, rules)[0]
	if c.Shift == nil && !c.Off {
		if !day.Expected.From.IsZero() || !day.Standby.From.IsZero() {
			o.Remark("shift", "is empty, so the planned shift stays; write OFF to remove it")
		}
		return nil, o
	}

	c.Shift = rota.MergeImported(day.Shift, c.Shift, entry.NoBreak)
	if c.Shift != nil && c.Shift.TargetMinutes == entry.Shift.TargetMinutes {
		c.Shift = d.withElapsedTarget(m.Timeline, c.Shift, rules)
	}
	if entry.KeepsWork {
		c.Shift = withWorkOf(day.Shift, c.Shift)
		if err := (attendance.DatedShift{Shift: c.Shift}).Validate(); err != nil {
			return nil, roster.Outcome{Err: refuse(punch.Invalid, "standby", "does not fit beside the working shifts of %s: %s", c.Date, punch.AsError(err).Message)}
		}
	}
	writes, err := d.resolve(m, &rota.DateChanges{List: []rota.DateChange{c}}, rules, &rota.Planner{Rebuild: true})
	if err != nil || len(writes) == 0 {
		return nil, roster.Outcome{Err: err}
	}
	if d.spareOldDays(c.Date) != nil {
		return nil, roster.Outcome{Err: refuse(punch.Conflict, "date", "%s is in the past; use --rebuild (rebuild=1 in the API) to change it and recalculate its hours", c.Date)}
	}
	o.State = roster.Changed
	if day.Shift == nil {
		o.State = roster.Created
	}
	if slices.ContainsFunc(m.Absences, func(a attendance.Absence) bool { return a.Date == day.WorkDate }) {
		o.Remark("time_off", "has time off, whose paid hours follow the planned shift")
	}
	if !entry.NoBreak && rota.PaysUsualLunch(c.Shift, d.stored.settingsOn(c.Date)) {
		o.Remark(table.NoLunch, "has no lunch, so none is deducted from it; to plan one, give its times in a column Break")
	}
	if !entry.NoBreak && rota.DropsLunch(day.Shift, c.Shift) {
		o.Remark(table.NoLunch, "loses its planned lunch, which is then paid unless it is punched; to keep one, give its times in a column Break")
	}
	if c.Shift != nil && !hasWork(c.Shift) && hasWork(day.Shift) {
		o.Remark(table.OnlyStandby, "has only standby, and so removes the working shift of that date; to keep the shift, add it to the file")
	}
	return writes, o
}

// withWorkOf returns the standby shifts of a date together with the working shifts that it had.
func withWorkOf(old, standby *attendance.Shift) (first *attendance.Shift) {
	var all []attendance.Shift
	for s := old; s != nil; s = s.Next {
		if !s.Standby {
			all = append(all, *s)
		}
	}
	for s := standby; s != nil; s = s.Next {
		all = append(all, *s)
	}
	slices.SortStableFunc(all, func(a, b attendance.Shift) int { return int(a.Start - b.Start) })
	for _, s := range slices.Backward(all) {
		s.Next = first
		first = &s
	}
	return first
}

// withElapsedTarget returns a shift whose target allows for a change of the clocks during it. Otherwise working exactly the
// plan would earn an hour of overtime in autumn, and fall an hour short in spring.
func (d *decision) withElapsedTarget(t attendance.Timeline, s *attendance.Shift, rules *attendance.Rules) *attendance.Shift {
	const lastChange = 5 * 60 // clocks change at night, and no later than this minute
	if s == nil || s.TargetMinutes == 0 || (lastChange <= s.Start && s.Start < s.End) {
		return s
	}
	t.Shifts = []attendance.DatedShift{{Date: t.From, Shift: s}}
	loc, err := zone.Load(attendance.Fold(t, rules, d.stored.Now)[0].Zone)
	if err != nil {
		return s // this cannot happen, because the fold has loaded the zone
	}
	offsetAt := func(clock attendance.Clock) int {
		year, month, day := t.From.Time().Date()
		_, seconds := time.Date(year, month, day, 0, int(clock), 0, 0, loc).Zone()
		return seconds / 60
	}
	end := s.End
	if end <= s.Start {
		end += 24 * 60
	}
	elapsed := *s
	elapsed.TargetMinutes = max(1, s.TargetMinutes+offsetAt(s.Start)-offsetAt(end))
	return &elapsed
}

// hasWork reports whether any of a date's shifts is more than standby.
func hasWork(s *attendance.Shift) bool {
	for s != nil && s.Standby {
		s = s.Next
	}
	return s != nil
}
