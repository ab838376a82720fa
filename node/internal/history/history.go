// Package history says what a change did, for the audit log and for the people who read it. It does no I/O.
package history

import "github.com/punchclock/punchclock/node/attendance"

// Event is what happened to one stored thing.
type Event struct {
	Employee string // the person whom the thing belongs to, or empty for the company
	Kind     string // a roster.Kind, shifts, or the name of a document
	Key      string // identifies the thing: a badge, calendar, work pattern, roster or absence id
	// From and To are the dates concerned. A zero date means that there is none, or that the range is open at that end.
	From, To attendance.Date
	// Old and New marshal to JSON objects. They are nil where the thing did not exist.
	Old, New any
}
