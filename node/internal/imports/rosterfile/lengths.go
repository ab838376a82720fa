package rosterfile

import (
	"context"
	"fmt"
	"math"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// lengthCheck compares the number of days that a file states for an absence with the working days that its dates cover here.
// Only the person's work pattern can show that a last date is wrong, because the file does not count days off.
type lengthCheck struct {
	in     Import
	stated map[roster.Absence]statedLength // by the first entry of each line that is not saved yet
}

// leastDays is the smallest difference that is reported. Hours that are converted to days differ by less when days differ in length.
const leastDays = 0.2

type statedLength struct {
	days    float64
	entries int
	advice  string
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
	if !stated {
		return list, nil
	}
	// Sickness is usually counted in calendar days. For other kinds, such a count changes the balance.
	if list[0].Kind != "sick" || days != float64(len(list)) {
		c.stated[list[0]] = statedLength{days, len(list), r.Field(lengthAdvice)}
	}
	return list, nil
}

func (c *lengthCheck) save(ctx context.Context, how roster.Change, list []roster.Absence) ([]roster.Outcome, error) {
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
	if len(stretches) > 0 {
		var err error
		if counted, err = c.in.Store.LeaveDays(ctx, how.Company, stretches); err != nil {
			return nil, err
		}
	}

	outcomes, err := saverOf[change.Absences](c.in)(ctx, how, list)
	for n := 0; err == nil && n < len(counted); n++ {
		stated := c.stated[list[firsts[n]]]
		if gap := math.Abs(counted[n] - stated.days); gap >= leastDays {
			o := &outcomes[firsts[n]]
			difference := fmt.Sprintf("says %.4g days, but its dates cover %v of the person's working days, and those count%s", stated.days, counted[n], stated.advice)
			o.Warning = strings.TrimSuffix(difference+"; it also "+o.Warning, "; it also ")
			o.WarningField = "days"
			o.Days = gap
		}
	}
	return outcomes, err
}
