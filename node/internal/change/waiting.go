package change

import (
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/timesheet/inbox"
	"github.com/punchclock/punchclock/node/punch"
)

// TimeDecision approves or declines the time outside the shifts on some days. Like the entries of a batch, each day succeeds or
// fails on its own, and the error of its outcome is an inbox.LeftOut.
type TimeDecision inbox.Decision

func (t TimeDecision) needs() (n Needs, err error) {
	for _, day := range t.Days {
		n.People = append(n.People, day.Employee)
		n.Days = append(n.Days, day.Key())
	}
	return n, (*inbox.Decision)(&t).Validate()
}

func (t TimeDecision) decide(d *decision) error {
	for _, seen := range t.Days {
		d.entry(seen.Employee, func() roster.Outcome { return d.decideTime((*inbox.Decision)(&t), seen) })
	}
	for id := range d.next.Corrections {
		entry := d.next.Corrections[id]
		if err := correction.Validate(entry.Employee, &entry.Correction); err != nil {
			return err
		}
	}
	return nil
}

func (d *decision) decideTime(decided *inbox.Decision, seen inbox.Seen) roster.Outcome {
	switch {
	case !d.By.Reaches(rights.DecideRequest, seen.Employee, d.member(seen.Employee)):
		return roster.Outcome{Err: inbox.Forbidden}
	case d.stored.Days.Has(decided, seen.Key()):
		return roster.Outcome{State: roster.Unchanged}
	case !d.mayApproveCorrection(seen.Employee):
		return roster.Outcome{Err: inbox.Own}
	}

	day := d.stored.Days.Day(seen.Key(), d.stored.Now)
	switch {
	case day.Version != seen.Version:
		return roster.Outcome{Err: inbox.Changed}
	case len(day.Spans) == 0:
		return roster.Outcome{Err: inbox.NothingWaits}
	case day.Requested:
		return roster.Outcome{Err: inbox.Requested}
	}
	for _, c := range decided.Corrections(&day, d.stored.Now) {
		d.next.Corrections[c.ID] = correction.Entry{Employee: seen.Employee, Correction: c}
	}
	return roster.Outcome{State: roster.Created}
}

// checkSeen refuses a correction if its request names a version of the day, and the day has changed since. An
// employee's request decides nothing, so its day is not loaded.
func (d *decision) checkSeen(key fold.DayKey) error {
	if d.stored.Days == nil || d.stored.Days.Day(key, d.stored.Now).Version == d.Seen {
		return nil
	}
	return refuse(punch.Conflict, "version", "the day %s of %s has changed or has been decided meanwhile; read it again", key.Date, key.Employee)
}
