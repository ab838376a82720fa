package roster

import (
	"context"
	"fmt"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// lengthCheck compares the number of days that a file states for an absence with the working days that its dates cover here.
// Only the person's work pattern can show that a last date is wrong, because the file does not count days off.
type lengthCheck struct {
	in     Import
	stated map[Absence]statedLength // by the first entry of each line that is not saved yet
}

type statedLength struct {
	days    float64
	entries int
}

func (c *lengthCheck) parse(r row) ([]Absence, error) {
	list, err := c.in.absences(r)
	days, stated := amount(r.Field("days"))
	if err != nil || !stated || len(list) < 2 || list[0].Remove || strings.Contains(r.Field("days"), "h") {
		return list, err
	}
	// Sickness is usually counted in calendar days. For other kinds, such a count changes the balance.
	if list[0].Kind != "sick" || days != float64(len(list)) {
		c.stated[list[0]] = statedLength{days, len(list)}
	}
	return list, nil
}

func (c *lengthCheck) save(ctx context.Context, how Change, list []Absence) ([]Outcome, error) {
	defer clear(c.stated)
	var firsts []int
	var stretches []ledger.Stretch
	for i := range list {
		length, stated := c.stated[list[i]]
		if !stated || i+length.entries > len(list) {
			continue
		}
		stretch := ledger.Stretch{Employee: list[i].Employee, Absences: make([]attendance.Absence, length.entries)}
		for n := range stretch.Absences {
			stretch.Absences[n] = list[i+n].Absence
		}
		firsts = append(firsts, i)
		stretches = append(stretches, stretch)
	}
	var counted []float64
	if store := c.in.sortingStore(); store != nil && len(stretches) > 0 {
		var err error
		if counted, err = store.LeaveDays(ctx, how.Company, stretches); err != nil {
			return nil, err
		}
	}

	outcomes, err := c.in.Store.SaveAbsences(ctx, how, list)
	for n := 0; err == nil && n < len(counted); n++ {
		if stated := c.stated[list[firsts[n]]].days; counted[n] != stated {
			o := &outcomes[firsts[n]]
			difference := fmt.Sprintf("says %v days, but its dates cover %v of the person's working days, and those count", stated, counted[n])
			o.Warning = strings.TrimSuffix(difference+"; it also "+o.Warning, "; it also ")
			o.WarningField = "days"
		}
	}
	return outcomes, err
}
