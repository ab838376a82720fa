package payroll

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// Correction is an accepted correction near an adjusted day.
type Correction struct {
	ID, Target     attendance.ID
	Employee       string // empty if it moves all punches of a source
	Date           attendance.Date
	Author, Reason string
	AcceptedAt     time.Time
}

// ExplainedAdjustment is an adjustment with the evidence for its causes. The causes are derived when they are read and are
// not stored. That way adjustments made by earlier releases have causes too, and an erasure does not have to remove another
// copy of a correction's reason.
type ExplainedAdjustment struct {
	fold.Adjustment
	Name string
	// Before is the day as it was at Since, which is the time of the closing or of the day's previous adjustment. Before is
	// zero if the day did not exist then.
	Before      attendance.Day
	Since       time.Time
	Corrections []Correction
}

// Cause is one reason for an adjustment. The OpenAPI document explains the kinds.
type Cause struct {
	Kind   string `json:"kind"`
	Source string `json:"source,omitempty"`
	Author string `json:"author,omitempty"`
	Reason string `json:"reason,omitempty"`
}

const maxCauses = 10

// Causes compares the day before and after the adjustment. It returns at least one cause.
func (c *ExplainedAdjustment) Causes() []Cause {
	if c.Before.Provisional || (c.Before.Status == "" && c.Since.Before(c.WorkDate.Time().AddDate(0, 0, 1))) {
		return []Cause{{Kind: "closed_early"}}
	}
	causes := append(c.rosterCauses(), c.punchCauses()...)
	if len(causes) > 0 {
		return causes[:min(len(causes), maxCauses)]
	}
	if c.Totals.Worked == 0 && c.Totals.OvertimeWeekly != 0 && c.Before.Inputs == c.Day.Inputs {
		return []Cause{{Kind: "week"}}
	}
	return []Cause{{Kind: "recalculated"}}
}

func (c *ExplainedAdjustment) rosterCauses() (causes []Cause) {
	before := &c.Before
	after := &c.Day
	if !slices.Equal(before.Absences, after.Absences) {
		causes = append(causes, Cause{Kind: "leave"})
	}
	if before.Holiday != after.Holiday {
		causes = append(causes, Cause{Kind: "holiday"})
	}
	// A shift with a start window follows the arrival, which is no change of the plan.
	sameTimes := func(a, b attendance.Planned) bool {
		return direction.InDue(&a).Equal(direction.InDue(&b)) && a.End.Sub(a.Start) == b.End.Sub(b.Start)
	}
	switch {
	case len(causes) > 0:
		// Leave and holidays also change the shifts and the digest of the rules, so those are not separate causes.
	case !slices.EqualFunc(before.Shifts, after.Shifts, sameTimes), !slices.EqualFunc(before.Standby, after.Standby, sameTimes):
		causes = append(causes, Cause{Kind: "shift"})
	case c.reposted():
		causes = append(causes, Cause{Kind: "site_or_job"})
	case before.Inputs.FoldVersion == after.Inputs.FoldVersion && before.Inputs.Rules != after.Inputs.Rules:
		causes = append(causes, Cause{Kind: "rules"})
	}
	return causes
}

// reposted reports whether the roster has moved the day's hours to another site or job.
func (c *ExplainedAdjustment) reposted() bool {
	before := &c.Before
	after := &c.Day
	if len(c.Shares) == 0 || len(before.Shares) == 0 || before.Inputs.Rules == after.Inputs.Rules {
		return false
	}
	samePost := func(a, b attendance.Planned) bool { return a.Site == b.Site && a.Job == b.Job }
	onlyMoved := c.Totals == attendance.Totals{} && len(c.OvertimeRates) == 0 && c.WorkedRounded == 0 && before.Inputs.Digest == after.Inputs.Digest
	return onlyMoved || before.Site != after.Site || !slices.EqualFunc(before.Shifts, after.Shifts, samePost)
}

func (c *ExplainedAdjustment) punchCauses() (causes []Cause) {
	add := func(cause Cause) {
		if !slices.Contains(causes, cause) {
			causes = append(causes, cause)
		}
	}
	before := Stamps(&c.Before)
	after := Stamps(&c.Day)
	both := slices.Concat(before, after)
	known := make(map[attendance.ID]bool)
	for _, s := range before {
		known[s.ID] = true
	}
	for _, x := range c.Corrections {
		if x.AcceptedAt.After(c.MadeAt) {
			continue
		}
		known[x.ID] = true
		known[x.Target] = true
		// A night shift's clock-out can be filed under the next date, so its id has to tie it to this day.
		touches := slices.ContainsFunc(both, func(s *attendance.Stamp) bool { return s.ID == x.ID || s.ID == x.Target })
		onDate := (x.Date == c.WorkDate || x.Employee == "") && c.Before.Inputs.Digest != c.Day.Inputs.Digest
		if x.AcceptedAt.After(c.Since) && (touches || onDate) {
			add(Cause{Kind: "correction", Author: x.Author, Reason: x.Reason})
		}
	}
	for _, s := range after {
		if !known[s.ID] {
			add(Cause{Kind: "late_punch", Source: s.Source})
		}
	}
	return causes
}

// Stamps returns the punches that a day shows.
func Stamps(d *attendance.Day) (list []*attendance.Stamp) {
	for _, s := range d.Sessions {
		list = append(list, s.In, s.Out)
	}
	for _, b := range d.Breaks {
		list = append(list, b.From, b.To)
	}
	for i := range d.Unpaired {
		list = append(list, &d.Unpaired[i])
	}
	for i := range d.Switches {
		list = append(list, &d.Switches[i])
	}
	return slices.DeleteFunc(list, func(s *attendance.Stamp) bool { return s == nil })
}
