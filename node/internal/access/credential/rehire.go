package credential

import (
	"time"

	"github.com/punchclock/punchclock/node/internal/people/employment"
)

// absenceAfter returns the first time after t at which a person leaves, and the time at which she returns. Either is zero if
// it is not planned. A period that follows another without a gap is the same employment.
func absenceAfter(periods employment.Periods, t time.Time) (leaves, returns time.Time) {
	for i, period := range periods {
		if i == len(periods)-1 {
			return period.To, time.Time{}
		}
		if next := periods[i+1].From; period.To.After(t) && next.After(period.To) {
			return period.To, next
		}
	}
	return time.Time{}, time.Time{}
}

// earlyReturn is how long before the first day of a new employment the nodes let a person in again.
const earlyReturn = 24 * time.Hour

// sessionEnd returns when a session must end so that a return does not revive it, or the zero time. The session outlasts the
// employment itself, because a leaver's phone may still hold punches. Package leavers allows it nothing else meanwhile.
func sessionEnd(periods employment.Periods, began time.Time) time.Time {
	leaves, returns := absenceAfter(periods, began)
	if returns.IsZero() {
		return time.Time{}
	}
	if end := returns.Add(-earlyReturn); end.After(leaves) {
		return end
	}
	return leaves
}

// LeftBeforeReturn returns the start of the latest absence after which the nodes let a person in again, or the zero time.
func LeftBeforeReturn(periods employment.Periods, now time.Time) (left time.Time) {
	for i := 1; i < len(periods) && !periods[i].From.After(now.Add(earlyReturn)); i++ {
		if leaves := periods[i-1].To; periods[i].From.After(leaves) && !leaves.After(now) {
			left = leaves
		}
	}
	return left
}

// Rehires reports whether a change of employment takes back someone who has left, so that she must be signed out everywhere.
// Judge cannot see this afterwards, because the change may remove the leaving date altogether. Moving a return that was
// already planned is no rehire, so the invitation that she has got for it stays valid.
func Rehires(old, next employment.Periods, now time.Time) bool {
	left := old.EndAt(now)
	if left.IsZero() || left.After(now) {
		return false
	}
	lastMoment := left.Add(-time.Microsecond)
	_, planned := absenceAfter(old, lastMoment)
	leaves, returns := absenceAfter(next, lastMoment)

	neverLeft := leaves.IsZero() || leaves.After(now)
	return neverLeft || (planned.IsZero() && !returns.IsZero())
}

// ErasedAbsence returns the start of the latest past absence that a change of employment removes, or the zero time. What was
// made before it has ended, and would work again unless the store records a revocation of that time.
func ErasedAbsence(old, next employment.Periods, now time.Time) (left time.Time) {
	for i := 1; i < len(old) && !old[i].From.After(now); i++ {
		leaves := old[i-1].To
		if !old[i].From.After(leaves) {
			continue
		}
		if stillLeaves, _ := absenceAfter(next, leaves.Add(-time.Microsecond)); stillLeaves.IsZero() || stillLeaves.After(now) {
			left = leaves
		}
	}
	return left
}
