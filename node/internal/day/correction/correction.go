// Package correction holds the rules for accepting corrections and the decisions about them: how a caller's text is read,
// what is valid, which work dates are affected, and whether a repeated request is a replay or a conflict. It does no I/O.
// Package change decides who may correct, store stores the result, and attendance applies it to a day.
package correction

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// Validate checks a correction before it is stored. It cannot start as refused, because only a decision refuses.
func Validate(employee string, c *attendance.Correction) error {
	if employee == "" && c.Op != attendance.OpShift {
		return punch.InvalidField("employee_id", "must be given for the operation %s", c.Op)
	}
	if c.Decision == attendance.Refused {
		return punch.InvalidField("decision", "must be accepted or requested")
	}
	if err := c.Validate(); err != nil {
		return err
	}
	if RequestsOvertime(c) {
		return validateRequest(c)
	}
	return validateDecidedTime(c)
}

// RequestsOvertime reports whether a correction is a request for overtime, whatever has been decided about it.
func RequestsOvertime(c *attendance.Correction) bool {
	return c.Op == attendance.OpNote && (c.Source == attendance.RequestedOvertime || c.Source == attendance.RequestedTimeOff)
}

// validateRequest keeps a request for overtime so close to its work date that the folds of all its work load it.
func validateRequest(c *attendance.Correction) error {
	const widestZone = 14 * time.Hour
	switch {
	case c.From.Before(c.WorkDate.Time().Add(-widestZone)), !c.From.Before((c.WorkDate + 1).Time().Add(widestZone)):
		return punch.InvalidField("from", "must be the start of the overtime, on the work date %s; or leave out work_date", c.WorkDate)
	case !c.Until.After(c.From) || c.Until.Sub(c.From) > 25*time.Hour:
		return punch.InvalidField("until", "must be after from, by one day at most; request each date by itself")
	}
	return nil
}

// validateDecidedTime refuses a decision about time outside the shifts that could not apply to its work date.
func validateDecidedTime(c *attendance.Correction) error {
	// A time zone and a night shift can each move the time of a work date by one date in UTC.
	earliest := (c.WorkDate - 2).Time()
	latest := (c.WorkDate + 3).Time()
	switch {
	case c.Op != attendance.OpNote || (c.Source != attendance.ApprovedTime && c.Source != attendance.DeclinedTime):
		return nil
	case c.From.Before(earliest):
		return punch.InvalidField("from", "must be the start of the time that is decided, on the work date %s", c.WorkDate)
	case !c.Until.After(c.From) || c.Until.After(latest):
		return punch.InvalidField("until", "must be after from, on the work date %s; decide each date by itself", c.WorkDate)
	}
	return nil
}

// maxOpenRequests bounds an employee's undecided requests, so that one person cannot bury those of the others. It leaves
// room for four forgotten punches on each working day of a month.
const maxOpenRequests = 100

// CheckOpenRequests returns a Conflict if an employee with this many undecided requests may not add another.
func CheckOpenRequests(open int) error {
	if open >= maxOpenRequests {
		return punch.Errorf(punch.Conflict, "%d requests of this employee are waiting, and the limit is %d; ask a manager to decide them first",
			open, maxOpenRequests)
	}
	return nil
}

// ValidateDecision checks a decision before it is stored.
func ValidateDecision(d *Decision) error {
	if !decides(d.Decision) {
		return punch.InvalidField("decision", "must be accepted or refused, is %q", d.Decision)
	}
	return nil
}

func decides(d attendance.Decision) bool { return d == attendance.Accepted || d == attendance.Refused }

// CheckReplay compares c with the stored correction that has the same id, and returns a Conflict unless c is a retry of
// it. A request that has been decided in the meantime still counts as the same request. Times are compared in
// microseconds, because that is how they are stored.
func CheckReplay(known *Entry, employee string, c attendance.Correction) error {
	stored := known.Correction
	c.MadeAt = time.Time{}
	stored.MadeAt = time.Time{}
	if known.Decided != nil {
		stored.Decision = attendance.Requested
	}
	for _, t := range []*time.Time{&c.At, &c.From, &c.Until} {
		if !t.IsZero() {
			*t = punch.Microseconds(*t)
		}
	}
	if employee != known.Employee || c != stored {
		return punch.Errorf(punch.Conflict, "there is another correction with the id %s", c.ID)
	}
	return nil
}

// CheckDecision checks whether d may be stored for the entry. If the entry already has the same decision, d is a replay.
// A different decision is a Conflict, because payroll may have seen the first one.
func CheckDecision(e *Entry, d *Decision) (replayed bool, err error) {
	switch first := e.Decided; {
	case first != nil && first.Decision == d.Decision && first.Author == d.Author && first.Reason == d.Reason:
		return true, nil
	case first != nil:
		return false, punch.Errorf(punch.Conflict, "the request has been %s by %s; correct the day instead", first.Decision, first.Author)
	case e.Decision != attendance.Requested:
		return false, punch.Errorf(punch.Conflict, "the correction %s needs no decision, it is %s", d.Correction, e.Decision)
	}
	return false, nil
}

// Decide applies a decision to a request. The request's MadeAt becomes the time of the decision, because corrections
// apply in the order in which managers approved them.
func Decide(e *Entry, d Decision) {
	e.Decided = &d
	e.Decision = d.Decision
	e.MadeAt = d.MadeAt
}

// AffectedDates returns the range of dates of a correction and of the chain of stored corrections that it cancels or
// revives. A target that is not in stored is a punch, and ends the chain.
func AffectedDates(e Entry, stored map[attendance.ID]Entry) (from, to attendance.Date) {
	from, to = e.Dates()
	seen := make(map[attendance.ID]bool) // callers choose the ids, so they may form a cycle
	for !seen[e.Target] {
		seen[e.Target] = true
		target, found := stored[e.Target]
		if !found {
			break
		}
		first, last := target.Dates()
		from = min(from, first)
		to = max(to, last)
		e = target
	}
	return from, to
}
