package payroll

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
)

// Closing has the facts that say whether a period is ready to be closed. What is paid for a closed period no longer
// changes, and a punch that arrives afterwards becomes an adjustment in a later one. So a closing waits for every punch.
type Closing struct {
	Company   *board.Company
	Last      attendance.Date // the period's last date
	Unsettled *board.Unsettled
	Now       time.Time
}

// End returns when the last shift of the period can end, in any time zone in which somebody works.
func (c Closing) End() time.Time {
	settings := c.Company.On(c.Last)
	zones := append([]string{""}, c.Unsettled.Zones...) // the empty name stands for the company's zone
	if settings.Workplace != nil {
		for i := range settings.Workplace.Sites {
			if site := &settings.Workplace.Sites[i]; !site.Retired {
				zones = append(zones, site.Zone)
			}
		}
	}
	var end time.Time
	for _, name := range zones {
		if there := c.Unsettled.End(c.Last, settings, timesheet.Location(c.Company, name, c.Last)); there.After(end) {
			end = there
		}
	}
	return end
}

// Reports says whether all kiosks and time clocks have reported up to End.
func (c Closing) Reports() timesheet.Completeness {
	silentAfter := time.Duration(c.Company.On(c.Last).SilentAfterMinutes) * time.Minute
	return timesheet.NewCompleteness(board.Complete(c.Company.Sources, c.End(), c.Now, silentAfter), timesheet.Location(c.Company, "", c.Last))
}

// Computing reports whether a closing would have to wait for folds.
func (c Closing) Computing(settled fold.Settled) bool {
	return c.Unsettled.FoldsPending || !settled.Done
}

// OpenPoints is what the checklist of a run shows of its days and requests.
type OpenPoints struct {
	Unsettled board.Unsettled
	// Checklist and Marked are empty for a closed run.
	Checklist Checklist
	Marked    Marked
	Holidays  []attendance.Holiday // not read for a closed run
	// Held has the rows that imports have held back, also in a closed run.
	Held held.Summary
	// Adjusted says that days of a closed run have adjustments, which keeps it from being reopened.
	Adjusted bool
}

// computingRetry is how soon a closing should be tried again whose days are still being computed.
const computingRetry = 10 * time.Second

// Check returns how complete the period is, and an error that says what it waits for if it is not complete. settled is the
// result of folding all its days again just before.
func (c Closing) Check(settled fold.Settled) (timesheet.Completeness, error) {
	state := c.Reports()
	if !state.Complete || c.Unsettled.Open || c.Unsettled.FoldsPending {
		state.Complete = false
		return state, c.incomplete(&state)
	}
	if !settled.Done {
		state.Complete = false
		return state, punch.Retryable(punch.Unavailable, computingRetry,
			"the days of "+Unchecked(settled)+" have not been computed yet; close the period again in a moment", nil)
	}
	return state, nil
}

func (c Closing) incomplete(state *timesheet.Completeness) error {
	held := ""
	if len(state.Outstanding) > 0 {
		held = ", and " + state.Outstanding[0].Source + " is outstanding"
	}
	if c.Unsettled.Open {
		held += ", and a session is still open"
	}
	if c.Unsettled.FoldsPending {
		held += ", and corrections or changes to the roster have not been applied to the hours yet"
	}
	return punch.InvalidField("closed", "the period is complete until %s%s; wait, or send accept_incomplete true", state.CompleteUntil, held)
}

// Unchecked names the employees whose days may be missing or out of date. It is empty if there are none.
func Unchecked(s fold.Settled) string {
	switch {
	case s.Done:
		return ""
	case s.After == "":
		return "all employees"
	default:
		return "employees after " + s.After
	}
}
