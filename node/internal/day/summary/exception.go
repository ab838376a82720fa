package summary

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// Exception groups the marks that call for the same response.
type Exception string

// The kinds of exception.
const (
	MissingPunch Exception = "missing_punch"
	Absent       Exception = "absent"
	LegalLimit   Exception = "legal_limit"
	BackDated    Exception = "back_dated"
	Review       Exception = "review" // implausible punches, or work that conflicts with the roster
	Late         Exception = "late"
	LeftEarly    Exception = "left_early"
)

// Exceptions lists every kind, the most urgent first.
var Exceptions = [...]Exception{MissingPunch, Absent, LegalLimit, BackDated, Review, Late, LeftEarly}

// Counts says on how many days each kind of exception occurs, in the order of Exceptions.
type Counts [len(Exceptions)]int

// Of returns the number of days with a kind of exception.
func (c *Counts) Of(kind Exception) int { return c[slices.Index(Exceptions[:], kind)] }

// Kinds returns the kinds that occur, the most urgent first.
func (c *Counts) Kinds() (kinds []Exception) {
	for i, days := range c {
		if days > 0 {
			kinds = append(kinds, Exceptions[i])
		}
	}
	return kinds
}

// ExceptionOfMark returns the kind of a mark, or "" for a mark that needs no attention.
func ExceptionOfMark(m attendance.Mark) Exception {
	switch m {
	case attendance.MarkCorrected, attendance.MarkWorkedOnHoliday:
		return ""
	case attendance.MarkMissingOut, attendance.MarkMissingIn, attendance.MarkMissingBreakEnd, attendance.MarkMissingBreakIn:
		return MissingPunch
	case attendance.MarkShortRest, attendance.MarkLongDay, attendance.MarkLongWeek, attendance.MarkMissingBreak:
		return LegalLimit
	case attendance.MarkSentLate:
		return BackDated
	case attendance.MarkLate:
		return Late
	case attendance.MarkLeftEarly:
		return LeftEarly
	default: // including unknown marks that a newer release has stored
		return Review
	}
}

func countsOf(d *attendance.Day) (c Counts) {
	has := func(kind Exception) { c[slices.Index(Exceptions[:], kind)] = 1 }
	if d.Status == attendance.Absent {
		has(Absent)
	}
	for _, mark := range d.Marks {
		if kind := ExceptionOfMark(mark); kind != "" {
			has(kind)
		}
	}
	return c
}

// ExceptionsOf returns the exceptions of a day, the most urgent first.
func ExceptionsOf(d *attendance.Day) []Exception {
	counts := countsOf(d)
	return counts.Kinds()
}

// These filters are no kinds of exception themselves.
const (
	AnyException Exception = "any"
	// AwaitingApproval is the part of Review that the mark of the same name causes.
	AwaitingApproval = Exception(attendance.MarkUnapprovedTime)
)

// IsFilter reports whether a timesheet can be narrowed to the days with e.
func (e Exception) IsFilter() bool {
	return e == AnyException || e == AwaitingApproval || slices.Contains(Exceptions[:], e)
}

// Includes reports whether a filter other than AnyException selects the days with a mark.
func (e Exception) Includes(m attendance.Mark) bool {
	return e == ExceptionOfMark(m) || (e == AwaitingApproval && m == attendance.MarkUnapprovedTime)
}
