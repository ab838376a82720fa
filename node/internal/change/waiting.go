package change

import (
	"github.com/punchclock/punchclock/node/attendance"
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

// NeedsDay is the error with which Decide asks for Facts.Days, for the day of a correction.
type NeedsDay struct{ fold.DayKey }

func (n *NeedsDay) Error() string { return "the day of " + n.Employee + " is not loaded" }

// checkSeen refuses a correction, or the decision about one, if the caller has named a version of the day and the day has changed since.
// Without a version, it refuses to overturn what someone other than the author has decided, because the author may not have seen that.
// An employee's request decides nothing, so its day is not loaded.
func (d *decision) checkSeen(e correction.Entry, author string) error {
	decides := e.Decision == attendance.Accepted && e.DecidesTime()
	if e.Employee == "" || !d.By.Can(rights.DecideRequest) || (d.Seen == "" && !decides) {
		return nil
	}
	key := fold.DayKey{Employee: e.Employee, Date: e.WorkDate}
	if d.stored.Days == nil {
		return &NeedsDay{key}
	}
	if d.Seen != "" && d.stored.Days.Day(key, d.stored.Now).Version != d.Seen {
		return refuse(punch.Conflict, "version", "the day %s of %s has changed or has been decided meanwhile; read it again", key.Date, key.Employee)
	}
	if decides && d.stored.Days.Overturns(key, &e.Correction, author) {
		return d.guard(othersDecision, refuse(punch.Conflict, "version", "some of this time of %s on %s has been decided otherwise; "+
			"to overturn that, read the day's explanation and send its version", key.Employee, key.Date))
	}
	return nil
}
