package days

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
var Exceptions = []Exception{MissingPunch, Absent, LegalLimit, BackDated, Review, Late, LeftEarly}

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

// ExceptionsOf returns the exceptions of a day, the most urgent first.
func ExceptionsOf(d *attendance.Day) (kinds []Exception) {
	for _, k := range Exceptions {
		marked := slices.ContainsFunc(d.Marks, func(m attendance.Mark) bool { return ExceptionOfMark(m) == k })
		if marked || (k == Absent && d.Status == attendance.Absent) {
			kinds = append(kinds, k)
		}
	}
	return kinds
}
