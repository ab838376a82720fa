package effect

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// shownColumn is a column that a preview shows, with its name for a terminal. In the name, %s is the part after the column's colon.
type shownColumn struct{ group, name string }

// shown leaves out the columns that only repeat these in another unit or as a sum. The pages have the same list.
var shown = []shownColumn{
	{summary.WorkedHours, "worked"}, {summary.OvertimeHours + ":", "overtime x%s"}, {summary.PremiumHours + ":", "premium %s"},
	{summary.BankedHours, "banked"}, {summary.TimeOffEarned, "time off earned"},
	{summary.HolidayWorked, "worked on holidays"}, {summary.AbsenceHours + ":", "paid %s"}, {summary.UnpaidHours + ":", "unpaid %s"},
	{summary.HolidayHours, "holiday"}, {summary.StandbyHours, "standby"}, {waitingHours, "awaiting approval"}, {summary.PlannedHours, "planned"},
}

func rankOf(column string) int {
	return slices.IndexFunc(shown, func(s shownColumn) bool {
		return column == s.group || (strings.HasSuffix(s.group, ":") && strings.HasPrefix(column, s.group))
	})
}

func (d *Difference) shownColumns() []string {
	list := slices.DeleteFunc(slices.Sorted(maps.Keys(d.Columns)), func(column string) bool { return rankOf(column) < 0 })
	slices.SortStableFunc(list, func(a, b string) int { return cmp.Compare(rankOf(a), rankOf(b)) })
	return list
}

func columnName(column string) string {
	name := shown[rankOf(column)].name
	_, part, divided := strings.Cut(column, ":")
	switch {
	case column == summary.OtherOvertime:
		return "overtime"
	case divided:
		return fmt.Sprintf(name, part)
	default:
		return name
	}
}

// phrases describes the columns and the new exceptions. A nil difference has none.
func (d *Difference) phrases() (list []string) {
	if d == nil {
		return nil
	}
	for _, column := range d.shownColumns() {
		c := d.Columns[column]
		list = append(list, fmt.Sprintf("%s %s to %s", columnName(column), hours(c.Before), hours(c.After)))
	}
	for _, name := range slices.Sorted(maps.Keys(d.Exceptions)) {
		list = append(list, fmt.Sprintf("%s on %s", name, count(d.Exceptions[name], "day", "days")))
	}
	// A file of punches clears an absence on most of its days, which says no more than its hours do.
	if len(list) == 0 {
		for _, name := range slices.Sorted(maps.Keys(d.Cleared)) {
			list = append(list, fmt.Sprintf("no longer %s on %s", name, count(d.Cleared[name], "day", "days")))
		}
	}
	return list
}

// String returns the impact for a terminal, without a final newline.
func (im *Impact) String() string {
	var lines []string
	total := func(title string, t *Total) {
		if t != nil && t.People > 1 {
			text := cmp.Or(strings.Join(t.phrases(), ", "), sameHours)
			lines = append(lines, names.Printable(fmt.Sprintf("  %s (%d people): %s", title, t.People, text)))
		}
	}
	if len(im.Changes) > 0 {
		lines = append(lines, "effect:")
		total("changed days until yesterday", im.Total)
		total("changed days from today on", im.TotalAhead)
		lines = append(lines, peopleLines(im.Changes, im.Total, im.TotalAhead)...)
	}
	if len(im.ClosedChanges) > 0 {
		lines = append(lines, "effect on closed runs, which a later run pays as adjustments:")
		total("changed days", im.ClosedTotal)
		lines = append(lines, peopleLines(im.ClosedChanges, im.ClosedTotal)...)
	}
	if lines == nil {
		lines = []string{"effect: no hours, shifts or balances change"}
	}
	return strings.Join(slices.Concat(lines, im.Cost.lines(), im.reachLines()), "\n")
}

// reachLines says how far the preview got, unless it has covered everything.
func (im *Impact) reachLines() (lines []string) {
	if !im.Exact {
		lines = append(lines, fmt.Sprintf("more may change, because this preview covers only %d people and %d of their days; it never covers more than %d people",
			im.CheckedPeople, im.Checked, MaxPeople))
	}
	switch {
	case im.CheckedFrom == 0:
	case !im.Exact:
		lines = append(lines, fmt.Sprintf("the dates from %s to %s were compared", im.CheckedFrom, im.CheckedTo))
	case im.Continues:
		lines = append(lines, fmt.Sprintf("all dates until %s were compared", im.CheckedTo))
	}
	if im.Continues {
		lines = append(lines, "the change also applies to later dates, and to work that has not been punched yet")
	}
	return lines
}

// peopleLines lists the people who differ from the rest, and then the rest with the largest change first.
func peopleLines(changes []Change, totals ...*Total) (lines []string) {
	var unusual []string
	for _, t := range totals {
		if t != nil {
			unusual = append(unusual, t.Unusual...)
		}
	}
	place := func(c Change) int {
		if i := slices.Index(unusual, c.Employee); i >= 0 {
			return i
		}
		return len(unusual)
	}
	ordered := slices.SortedStableFunc(slices.Values(changes), func(a, b Change) int { return cmp.Compare(place(a), place(b)) })
	for i := range ordered {
		beginsRest := i > 0 && place(ordered[i]) == len(unusual) && place(ordered[i-1]) < len(unusual)
		switch {
		case i == 0 && len(unusual) > 0:
			lines = append(lines, "  these differ from the rest:")
		case beginsRest:
			lines = append(lines, "  the rest:")
		}
		lines = append(lines, ordered[i].lines()...)
	}
	return lines
}

const sameHours = "no change to the paid hours or their rates"

func (c *Change) lines() []string {
	parts := c.Pay.phrases()
	if ahead := c.Ahead.phrases(); len(ahead) > 0 {
		if c.Pay != nil {
			ahead[0] = "from today on " + ahead[0]
		}
		parts = append(parts, ahead...)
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
	lines := []string{names.Printable(fmt.Sprintf("  %s: %s", who, cmp.Or(strings.Join(parts, ", "), sameHours)))}
	for _, r := range c.Removed {
		lines = append(lines, names.Printable(fmt.Sprintf("    removes or replaces the %s %s on %s", r.What, cmp.Or(r.Kind, r.Start+"-"+r.End), r.Date)))
	}
	if c.MoreRemoved > 0 {
		lines = append(lines, fmt.Sprintf("    and %d more", c.MoreRemoved))
	}
	return lines
}

func hours(h float64) string {
	minutes := int64(math.Round(h * 60))
	return fmt.Sprintf("%d:%02d", minutes/60, minutes%60)
}

func count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
