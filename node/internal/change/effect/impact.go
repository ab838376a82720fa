package effect

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/names"
	"github.com/punchclock/punchclock/node/zone"
)

// Impact is what a draft would change. A day is one date of one person.
type Impact struct {
	// These count the days whose status, marks or hours would change.
	Days   int `json:"days"`
	People int `json:"people"`
	Closed int `json:"closed_days"`

	Checked       int `json:"checked_days"`
	CheckedPeople int `json:"checked_people"`
	// Exact is false when a limit ended the comparison, so that further days or people may change.
	Exact bool `json:"exact"`

	// Changes and ClosedChanges have the largest change first. The changes of closed runs are paid as adjustments.
	Changes       []Change `json:"changes,omitempty"`
	ClosedChanges []Change `json:"closed_changes,omitempty"`
}

// Change is how one person's figures would change. Before and After add up only the days that differ.
type Change struct {
	Employee string          `json:"employee"`
	Name     string          `json:"name,omitempty"`
	Days     int             `json:"days"`
	From     attendance.Date `json:"from,omitzero"`
	To       attendance.Date `json:"to,omitzero"`
	Before   Figures         `json:"before"`
	After    Figures         `json:"after"`
	Balances []Balance       `json:"balances,omitempty"`

	Removed     []Removed `json:"removed,omitempty"`
	MoreRemoved int       `json:"more_removed,omitzero"`
}

// Figures are sums of days.
type Figures struct {
	Worked   int64 `json:"worked_seconds"`
	Overtime int64 `json:"overtime_seconds"`
	Premium  int64 `json:"premium_seconds"`
	TimeOff  int64 `json:"time_off_seconds"` // paid absences and holidays
	Standby  int64 `json:"standby_seconds"`
	Target   int64 `json:"target_seconds"`
	Shifts   int64 `json:"shifts"`
}

// Balance is what remains of one kind of leave in a leave year. It has no figure while the person has no allowance.
type Balance struct {
	Kind   string   `json:"kind"`
	Year   int      `json:"year"`
	Unit   string   `json:"unit"`
	Before *float64 `json:"before,omitzero"`
	After  float64  `json:"after"`
}

// Removed is something that a day would no longer have, whether or not something else takes its place.
type Removed struct {
	Date attendance.Date `json:"date"`
	What string          `json:"what"`
	// Start and End are the local times of work or of a shift, and Kind is the kind of an absence.
	Start string `json:"start,omitempty"`
	End   string `json:"end,omitempty"`
	Kind  string `json:"kind,omitempty"`
}

// The values of Removed.What.
const (
	removedWork    = "work"
	removedShift   = "shift"
	removedAbsence = "absence"
)

// maxRemoved is how many removals are listed for a person, so that a response stays within about a megabyte.
const maxRemoved = 10

// figure is one of the Figures, with its name for a terminal.
type figure struct {
	name  string
	value *int64
}

func (f *Figures) durations() []figure {
	return []figure{
		{"worked", &f.Worked}, {"overtime", &f.Overtime}, {"at a premium", &f.Premium}, {"paid time off", &f.TimeOff},
		{"standby", &f.Standby}, {"planned", &f.Target},
	}
}

func (f *Figures) addDay(day *attendance.Day) {
	f.Worked += day.Totals.Worked
	f.Overtime += day.Totals.OvertimeDaily + day.Totals.OvertimeWeekly
	f.TimeOff += day.Totals.Holiday
	f.Standby += day.Totals.Standby
	f.Target += day.Totals.Target
	f.Shifts += int64(len(day.Shifts))
	for _, premium := range day.Premiums {
		f.Premium += premium.Seconds
	}
	for _, absence := range day.AbsenceTotals {
		f.TimeOff += absence.Seconds
	}
}

func (c *Change) addDay(before, after *attendance.Day) {
	c.Days++
	c.From = min(cmp.Or(c.From, before.Date), before.Date)
	c.To = max(c.To, before.Date)
	c.Before.addDay(before)
	c.After.addDay(after)

	// Time off takes a shift out of the day, but not out of the plan.
	excused := len(after.Absences) > len(before.Absences) || after.Holiday != before.Holiday
	kept := contentOf(after)
	for _, item := range contentOf(before) {
		switch {
		case slices.Contains(kept, item):
		case excused && item.What == removedShift:
		case len(c.Removed) < maxRemoved:
			c.Removed = append(c.Removed, item)
		default:
			c.MoreRemoved++
		}
	}
}

// contentOf lists a day's sessions, planned shifts and absences.
func contentOf(day *attendance.Day) (list []Removed) {
	loc, err := zone.Load(day.Zone)
	if err != nil {
		loc = time.UTC // this cannot happen, because the fold has loaded the zone
	}
	add := func(what string, start, end time.Time) {
		list = append(list, Removed{Date: day.Date, What: what, Start: start.In(loc).Format("15:04"), End: end.In(loc).Format("15:04")})
	}
	for i := range day.Sessions {
		add(removedWork, day.Sessions[i].Start, day.Sessions[i].End)
	}
	for i := range day.Shifts {
		add(removedShift, day.Shifts[i].Start, day.Shifts[i].End)
	}
	for _, a := range day.Absences {
		list = append(list, Removed{Date: day.Date, What: removedAbsence, Kind: a.Kind})
	}
	return list
}

// size ranks a change by its seconds. A day of leave counts as eight hours.
func (c *Change) size() (seconds float64) {
	after := c.After.durations()
	for i, before := range c.Before.durations() {
		seconds += math.Abs(float64(*after[i].value - *before.value))
	}
	for _, b := range c.Balances {
		hours := math.Abs(b.After - *cmp.Or(b.Before, new(0.0)))
		if b.Unit == "days" {
			hours *= 8
		}
		seconds += hours * 3600
	}
	return seconds
}

func (im *Impact) sort() {
	for _, list := range [][]Change{im.Changes, im.ClosedChanges} {
		slices.SortFunc(list, func(a, b Change) int {
			if larger := cmp.Compare(b.size(), a.size()); larger != 0 {
				return larger
			}
			return strings.Compare(a.Employee, b.Employee)
		})
	}
}

// Add adds the impact of a draft about other people.
func (im *Impact) Add(other *Impact) {
	im.Days += other.Days
	im.People += other.People
	im.Closed += other.Closed
	im.Checked += other.Checked
	im.CheckedPeople += other.CheckedPeople
	im.Exact = im.Exact && other.Exact
	im.Changes = append(im.Changes, other.Changes...)
	im.ClosedChanges = append(im.ClosedChanges, other.ClosedChanges...)
	im.sort()
}

// String returns the impact for a terminal, without a final newline.
func (im *Impact) String() string {
	var lines []string
	section := func(title string, list []Change) {
		if len(list) > 0 {
			lines = append(lines, title)
		}
		for i := range list {
			lines = append(lines, list[i].lines()...)
		}
	}
	section("effect, with the largest change first:", im.Changes)
	section("effect on closed runs, which a later run pays as adjustments:", im.ClosedChanges)
	if lines == nil {
		lines = []string{"effect: no hours, shifts or balances change"}
	}
	if !im.Exact {
		lines = append(lines, fmt.Sprintf("more may change, because this preview covers only %d people and %d of their days; it never covers more than %d people",
			im.CheckedPeople, im.Checked, MaxPeople))
	}
	return strings.Join(lines, "\n")
}

func (c *Change) lines() []string {
	var parts []string
	after := c.After.durations()
	for i, before := range c.Before.durations() {
		if *before.value != *after[i].value {
			parts = append(parts, fmt.Sprintf("%s %s to %s", before.name, hours(*before.value), hours(*after[i].value)))
		}
	}
	if c.Before.Shifts != c.After.Shifts {
		parts = append(parts, fmt.Sprintf("shifts %d to %d", c.Before.Shifts, c.After.Shifts))
	}
	for _, b := range c.Balances {
		before := "unlimited"
		if b.Before != nil {
			before = fmt.Sprint(*b.Before)
		}
		parts = append(parts, fmt.Sprintf("%s left in %d %s to %v %s", b.Kind, b.Year, before, b.After, b.Unit))
	}

	who := c.Employee
	if c.Name != "" {
		who = fmt.Sprintf("%s (%s)", c.Name, c.Employee)
	}
	if c.Days == 1 {
		who += fmt.Sprintf(", on %s", c.From)
	} else if c.Days > 1 {
		who += fmt.Sprintf(", %d days from %s to %s", c.Days, c.From, c.To)
	}
	text := cmp.Or(strings.Join(parts, ", "), "the same hours, at other times or rates")
	lines := []string{names.Printable(fmt.Sprintf("  %s: %s", who, text))}
	for _, r := range c.Removed {
		lines = append(lines, names.Printable(fmt.Sprintf("    removes or replaces the %s %s on %s", r.What, cmp.Or(r.Kind, r.Start+"-"+r.End), r.Date)))
	}
	if c.MoreRemoved > 0 {
		lines = append(lines, fmt.Sprintf("    and %d more", c.MoreRemoved))
	}
	return lines
}

func hours(seconds int64) string { return fmt.Sprintf("%d:%02d", seconds/3600, seconds/60%60) }
