package seal

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
)

const (
	// MinRetention is the shortest retention that a company can have, in months.
	MinRetention = 13
	// InputsKept is for how many days before its first kept date retention leaves punches and corrections, because the
	// weekly rules of that date still read them.
	InputsKept = 15
)

// CredibleKeptFrom limits the first date that retention claims to have kept to what the shortest retention allows. The
// claim is an ordinary row, so an administrator could otherwise pass off the deletion of recent records as retention.
func CredibleKeptFrom(claimed attendance.Date, now time.Time) attendance.Date {
	// The margin covers a retention that ran at the end of a long month, from where counting back can overflow February.
	return min(claimed, fold.KeptFrom(attendance.DateOf(now), MinRetention, nil)+3)
}

// Removals say how far retention and one person's erasures reach.
type Removals struct {
	Now      time.Time
	KeptFrom attendance.Date
	ErasedAt time.Time
}

// Of returns why the person's statement of a period is gone, or "" if nothing explains that.
func (r *Removals) Of(p *Period) Absent {
	switch {
	case p.Progress == nil:
		return ""
	case p.To < CredibleKeptFrom(r.KeptFrom, r.Now):
		return Expired
	case p.From.Time().Before(r.ErasedAt):
		return Erased
	default:
		return ""
	}
}
