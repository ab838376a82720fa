package rosterfile

import (
	"context"
	"fmt"
	"math"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

// leastDays is the smallest difference that is a doubt. Hours that are converted to days differ by less when days differ in length.
const leastDays = 0.2

// lengthCheck compares the length that a file states for an absence with what would count here. Only the person's work pattern can
// show that a last date is wrong, because the file does not count days off.
type lengthCheck struct {
	in     Import
	stated map[int]float64 // the days, by the lines that are not checked yet
}

func (c *lengthCheck) parse(r row) ([]roster.Absence, error) {
	list, err := c.in.absences(r)
	if err != nil || list[0].Remove || list[0].Part == attendance.SomeMinutes {
		return list, err
	}
	days, stated := amount(r.Field("days"))
	stated = stated && len(list) > 1 && !strings.Contains(r.Field("days"), "h")
	if !stated {
		days, stated = amount(r.Field(comparedDays))
	}
	// Sickness is usually counted in calendar days. For other kinds, such a count changes the balance.
	if stated && (list[0].Kind != "sick" || days != float64(len(list))) {
		c.stated[r.number] = days
	}
	return list, nil
}

func (c *lengthCheck) check(ctx context.Context, batch []*Item[roster.Absence]) error {
	var items []*Item[roster.Absence]
	var stretches []ledger.Stretch
	for _, item := range batch {
		first := &item.Entries[0]
		if _, stated := c.stated[item.Lines[0]]; stated || (first.Minutes > 0 && !first.Remove) {
			stretch := ledger.Stretch{Employee: first.Employee}
			for i := range item.Entries {
				stretch.Absences = append(stretch.Absences, item.Entries[i].Absence)
			}
			items = append(items, item)
			stretches = append(stretches, stretch)
		}
	}
	if len(items) == 0 {
		return nil
	}
	counted, err := c.in.Store.LeaveDays(ctx, c.in.Change.Company, stretches)
	for i, count := range counted {
		item := items[i]
		days, inDays := c.stated[item.Lines[0]]
		delete(c.stated, item.Lines[0])
		hours := float64(item.Entries[0].Minutes) / 60
		// Several dates may include days off, so their hours are cut only if none gets as many as are stated.
		most := min(hours, count.Hours)
		switch {
		case inDays && math.Abs(count.Days-days) >= leastDays:
			item.checked = append(item.checked, table.Finding{Code: table.OtherDays, Days: math.Abs(count.Days - days), Message: fmt.Sprintf(
				"the row says %.4g days, but its dates cover %v of the person's working days; check its dates and the person's work pattern", days, count.Days)})
		case !inDays && hours-most > 1.0/60:
			item.checked = append(item.checked, table.Finding{Code: table.CutHours, Hours: hours - most, Message: fmt.Sprintf(
				"the row says %.4g hours, but only the %.4g planned hours would count; plan a shift for the others, or enter them as punches", hours, most)})
		}
	}
	return err
}
