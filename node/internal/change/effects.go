package change

import (
	"cmp"
	"encoding/json/jsontext"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// derive calls one of the functions in this file for each changed record. The function adds the consequences to the plan:
// the dates to fold again, and an event for the history. old is nil for a new record, and next is nil for a removed one.

type object = map[string]any

// note adds an event to the history. show converts the old and the new record to the values that the history displays.
func (d *decision) note[V any](c history.Event, old, next *V, show func(*V) any) {
	if old != nil {
		c.Old = show(old)
	}
	if next != nil {
		c.New = show(next)
	}
	d.plan.History = append(d.plan.History, c)
}

// whole is the show function for a record that the history displays in full.
func whole[V any](v *V) any { return v }

// shownPerson is a person as the history displays her. PIN says only whether a PIN is set or has changed.
type shownPerson struct {
	Name             string          `json:"name"`
	Team             string          `json:"team,omitempty"`
	Zone             string          `json:"zone,omitempty"`
	Email            string          `json:"email,omitempty"`
	Employment       []people.Period `json:"employment"`
	PIN              string          `json:"pin,omitempty"`
	FlexitimeFrom    string          `json:"flexitime_from,omitempty"`
	FlexitimeSeconds int64           `json:"flexitime_seconds,omitzero"`

	Postings []attendance.Posting `json:"postings,omitempty"`
}

func (d *decision) personChanged(id string, old, next *StoredPerson) {
	if old == nil || old.Zone != next.Zone || !slices.Equal(old.Periods, next.Periods) {
		d.refold(id, attendance.MinDate, attendance.MaxDate)
	} else if first, differ := employment.FirstDifference(old.Postings, next.Postings); differ {
		d.refold(id, first-ShiftReach, attendance.MaxDate) // another site's holidays can lower a weekly target
	}
	if old != nil && d.demotes(old, next) {
		d.plan.Demoted = append(d.plan.Demoted, id)
	}
	d.note(history.Event{Employee: id, Kind: string(roster.Employees)}, old, next, func(p *StoredPerson) any {
		shown := shownPerson{p.Name, p.Team, p.Zone, p.Email, p.Employment(d.zonesOf(*p)), "set", p.FlexitimeFrom, p.FlexitimeSeconds, p.Postings}
		if p.PINHash == "" {
			shown.PIN = ""
		} else if old != nil && old.PINHash != "" && old.PINHash != p.PINHash {
			shown.PIN = "changed"
		}
		return shown
	})
}

// badgeChanged folds the old and the new holder again. It also folds the badge's own id, under which punches count while
// nobody holds the badge. Folding that id also folds any other holder whose time overlaps this holding.
func (d *decision) badgeChanged(key BadgeKey, old, next *Holding) {
	if old != nil && next != nil && old.Employee != next.Employee {
		d.badgeChanged(key, old, nil)
		old = nil
	}
	h := cmp.Or(next, old)
	from := attendance.DateOf(key.From) - 1
	to := attendance.MaxDate
	if next == nil && !old.To.IsZero() {
		to = attendance.DateOf(old.To) + 1
	}
	d.refold(key.Badge, from, to)
	d.refold(h.Employee, from, to)
	d.note(history.Event{Employee: h.Employee, Kind: string(roster.Badges), Key: key.Badge}, old, next, func(h *Holding) any {
		if h.To.IsZero() {
			return object{"from": key.From}
		}
		return object{"from": key.From, "to": h.To}
	})
}

// assignmentChanged returns the function for changed assignments. For a new assignment, the history shows the one that
// was in effect before as the old value.
func (d *decision) assignmentChanged() func(key DayKey, old, next *string) {
	before := inEffect(d.stored.Assignments)
	return func(key DayKey, old, next *string) {
		d.refold(key.Employee, key.Date-d.swapReach(), attendance.MaxDate)
		c := history.Event{Employee: key.Employee, Kind: string(roster.Assignments), Key: key.Name, From: key.Date}
		earlier := before(key)
		d.note(c, cmp.Or(old, earlier), next, func(schedule *string) any { return object{"schedule": schedule} })
	}
}

// inEffect returns a function that finds the latest record with a key's employee and name before the key's date, or nil.
func inEffect[V any](records map[DayKey]V) func(DayKey) *V {
	keys := slices.SortedFunc(maps.Keys(records), DayKey.compare)
	return func(key DayKey) *V {
		if i, _ := slices.BinarySearchFunc(keys, key, DayKey.compare); i > 0 && keys[i-1].Employee == key.Employee && keys[i-1].Name == key.Name {
			return new(records[keys[i-1]])
		}
		return nil
	}
}

func (d *decision) shiftChanged(key DayKey, old, next **attendance.Shift) {
	d.refold(key.Employee, key.Date-ShiftReach, key.Date+ShiftReach)
	// If no shift was stored for the date, the history shows the shift of the work pattern as the old value.
	if rules, err := d.rules(); err == nil && old == nil {
		old = &attendance.RosterOf(d.stored.timeline(key.Employee, key.Date, key.Date), rules)[0].Shift
	}
	d.note(history.Event{Employee: key.Employee, Kind: "shifts", From: key.Date, To: key.Date}, old, next, func(s **attendance.Shift) any {
		if *s == nil {
			return object{"off": true}
		}
		return *s
	})
}

func (d *decision) absenceChanged(key DayKey, old, next *attendance.Absence) {
	// Earlier dates are folded too, because this absence can extend a run of absences to a date with a shift, which
	// changes how the whole run is paid.
	d.refold(key.Employee, key.Date-ShiftReach, key.Date)
	if old != nil && next != nil && old.Kind == next.Kind && old.Part == next.Part && old.Minutes == next.Minutes {
		return // only Standard has changed, which the history shows as the days of the request
	}
	c := history.Event{Employee: key.Employee, Kind: string(roster.Absences), Key: strings.TrimSpace(key.Name), From: key.Date, To: key.Date}
	d.note(c, old, next, func(a *attendance.Absence) any {
		if a.Minutes == 0 {
			return object{"kind": a.Kind, "part": a.Part}
		}
		return object{"kind": a.Kind, "part": a.Part, "minutes": a.Minutes}
	})
}

// leaveChanged adds a changed request to the history. It leaves out the request's note, which may be about health.
func (d *decision) leaveChanged(key LeaveKey, old, next *leave.Request) {
	if old == nil || old.State != next.State {
		d.log("leave", fmt.Sprintf("%s %s %s", key.Employee, key.ID, next.State), nil)
	}
	c := history.Event{Employee: key.Employee, Kind: "leave_requests", Key: key.ID.String(), From: next.From, To: next.To}
	d.note(c, old, next, func(r *leave.Request) any { return object{"state": r.State, "days": r.Days, "kind": r.Kind} })
}

func (d *decision) holidayChanged(key DayKey, old, next *attendance.Holiday) {
	// Earlier dates are folded too, because a holiday lowers the target of its whole week.
	last := key.Date
	if (old != nil && old.Part.IsMakeUp()) || (next != nil && next.Part.IsMakeUp()) {
		last += 1 + ShiftReach // its shift may count on the next date, and raises the target of that date's week
	}
	d.refold("", key.Date-ShiftReach-d.swapReach(), last+d.swapReach())
	c := history.Event{Kind: string(roster.Holidays), Key: key.Name, From: key.Date, To: key.Date}
	d.note(c, old, next, func(h *attendance.Holiday) any { return object{"name": h.Name, "part": h.Part} })
}

// swapReach returns how many days further a change of a pattern or of the calendar reaches, because the pay of a swapped rest
// day depends on its make-up working day.
func (d *decision) swapReach() attendance.Date {
	const threeWeeks = 21
	if d.usesCalendar() {
		return threeWeeks
	}
	return 0
}

func (d *decision) scheduleChanged() func(key DayKey, old, next *attendance.Schedule) {
	before := inEffect(d.stored.Schedules)
	return func(key DayKey, old, next *attendance.Schedule) {
		d.refold("", key.Date-d.swapReach(), attendance.MaxDate)
		earlier := before(key)
		d.note(history.Event{Kind: string(roster.Schedules), Key: key.Name, From: key.Date}, cmp.Or(old, earlier), next, whole)
	}
}

func (d *decision) settingsChanged(from attendance.Date, _, next *attendance.Settings) {
	d.refold("", from, attendance.MaxDate)
	d.note(history.Event{Kind: string(roster.Settings), From: from}, d.stored.settingsOn(from), next, whole)
}

// documentChanged logs a changed document. For a profile or allowances, the history's old value is what was in effect,
// including defaults, and not just what was stored. Errors are ignored here, because the change's rule has already
// decoded both the old and the new document.
func (d *decision) documentChanged(key DocumentKey, _, next *jsontext.Value) {
	if key.Name == LayoutsDocument || key.Name == AnswersDocument || key.Name == SelfApprovalDocument {
		d.audit("document", key.Name, next)
		return
	}
	c := history.Event{Employee: key.Employee, Kind: key.Name, Old: d.stored.Profile}
	if key.Name == AllowancesDocument {
		c.Old, _ = d.stored.policy(key.Employee)
		c.New = *next
	} else {
		c.New, _ = overlay(c.Old, next)
	}
	d.plan.History = append(d.plan.History, c)
	if key.Employee == "" {
		d.log("document", key.Name, next)
	} else {
		d.log("employee_document", key.Employee+" "+key.Name, nil)
	}
}
