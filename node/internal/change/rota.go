package change

import (
	"cmp"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/table"
)

// Assignments imports assignments of work patterns.
type Assignments []roster.Assignment

func (list Assignments) needs() (Needs, error) {
	n := Needs{Past: true, Schedules: true}
	for i := range list {
		n.Assignments = append(n.Assignments, list[i].Employee)
	}
	return n, nil
}

func (list Assignments) decide(d *decision) error {
	begins := make(map[string]attendance.Date)
	for key := range d.stored.Schedules {
		begins[key.Name] = min(cmp.Or(begins[key.Name], key.Date), key.Date)
	}
	for _, a := range list {
		d.entry(a.Employee, func() roster.Outcome {
			outcome := set(d.next.Assignments, DayKey{a.Employee, a.From, a.Roster}, a.Schedule, a.Remove, d.spareOldDays(a.From))
			if first := begins[a.Schedule]; !a.Remove && a.From < first && outcome.State != roster.Unchanged {
				outcome.Remark(table.ScheduleBegins, "assigns %q from %s, but that work pattern begins on %s, so the days before have no shifts; "+
					"let the pattern apply from %[2]s", a.Schedule, a.From, first)
			}
			return outcome
		})
	}
	return nil
}

// Pattern assigns a work pattern to several people.
type Pattern struct{ *rota.Pattern }

func (p Pattern) needs() (Needs, error) {
	x, err := p.Extent()
	return Needs{People: x.Employees, Assignments: x.Employees, Schedules: true}, err
}

func (p Pattern) decide(d *decision) error {
	if err := d.checkReach(p.Employees...); err != nil {
		return err
	}
	if err := p.Check(d.stored.ruleSet().Schedules); err != nil {
		return err
	}

	// Assignments that other systems have imported for the same date are overwritten, because they would otherwise
	// conflict with this one.
	keys := make(map[string][]DayKey)
	for key := range d.stored.Assignments {
		if key.Date == p.From {
			keys[key.Employee] = append(keys[key.Employee], key)
		}
	}
	for _, id := range p.Employees {
		if keys[id] == nil {
			keys[id] = []DayKey{{Employee: id, Date: p.From}}
		}
		changed := false
		for _, key := range keys[id] {
			o := set(d.next.Assignments, key, *p.Schedule, false, d.mayPlan(p.From))
			if o.Err != nil {
				return o.Err
			}
			changed = changed || o.State != roster.Unchanged
		}
		if changed {
			d.log("shift", id+" pattern", map[string]any{"schedule": p.Schedule, "from": p.From})
		}
	}
	return nil
}

// Shifts edits planned shifts.
type Shifts struct{ rota.Edit }

func (e Shifts) needs() (Needs, error) {
	x, err := e.Extent()
	return needsOf(x), err
}

func needsOf(x rota.Extent) Needs {
	n := Needs{People: x.Employees}
	for _, id := range x.Employees {
		n.Timelines = append(n.Timelines, fold.Span{Employee: id, From: x.From, To: x.To})
	}
	return n
}

func (e Shifts) decide(d *decision) error {
	x, err := e.Extent()
	if err != nil {
		return err
	}
	return d.eachMember(x, func(m *rota.Member, rules *attendance.Rules) error {
		writes, err := d.resolve(m, e.Edit, rules, d.planner())
		d.editShifts(m.Employee, writes)
		return err
	})
}

// editShifts stores shifts that take effect without a publication, and has the person told if any of them is still to come.
func (d *decision) editShifts(id string, writes []rota.DateChange) {
	d.storeShifts(id, writes)
	for _, w := range writes {
		if w.Date >= d.today {
			d.plan.Edited = append(d.plan.Edited, id)
			return
		}
	}
}

// eachMember calls edit for each person of an extent, if the actor may plan them all.
func (d *decision) eachMember(x rota.Extent, edit func(*rota.Member, *attendance.Rules) error) error {
	if err := d.checkReach(x.Employees...); err != nil {
		return err
	}
	rules, err := d.rules()
	if err != nil {
		return err
	}
	for _, id := range x.Employees {
		if err := edit(d.stored.member(id, x.From, x.To), rules); err != nil {
			return err
		}
	}
	return nil
}

// resolve returns the changes of shifts that an edit makes for a member. It refuses sites and jobs that the company
// lacks.
func (d *decision) resolve(m *rota.Member, e rota.Edit, rules *attendance.Rules, by *rota.Planner) ([]rota.DateChange, error) {
	writes, err := m.Resolve(e, rules, by)
	if err != nil {
		return writes, err
	}
	for _, w := range writes {
		if w.Date < by.Today {
			d.lifts(oldDays) // Resolve has accepted the date only for that reason
		}
		settings := d.stored.settingsOn(max(w.Date, d.today))
		if err := m.CheckPosts(w.Date, w.Shift, settings); err != nil {
			return writes, err
		}
	}
	return writes, nil
}

func (d *decision) storeShifts(id string, writes []rota.DateChange) {
	for _, w := range writes {
		set(d.next.Shifts, DayKey{Employee: id, Date: w.Date}, w.Shift, w.Reset, nil)
	}
	if len(writes) > 0 {
		d.log("shift", id+" shifts", rota.DateChanges{List: writes})
	}
}

func (d *decision) planner() *rota.Planner {
	return &rota.Planner{Today: d.today, Rebuild: d.overrides[rebuild]}
}

// mayPlan refuses a change of the plan for a date before today, unless the caller has asked for a rebuild.
func (d *decision) mayPlan(date attendance.Date) error {
	return d.guard(oldDays, (&rota.Planner{Today: d.today}).MayChange(date))
}
