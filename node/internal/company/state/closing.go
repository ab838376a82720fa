package state

import (
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// A closing is stored as a suspension without an end. These reasons tell it from other suspensions.
const (
	ClosedReason  = "closed: the company is leaving, and its data may be erased"
	ErasingReason = "closed for good: its data is being erased"
	ErasedReason  = "closed for good: its data has been erased"
)

// OfSuspension returns the state of a company that is suspended for a reason.
func OfSuspension(reason string) Name {
	switch reason {
	case ClosedReason:
		return Closed
	case ErasingReason, ErasedReason:
		return Erased
	}
	return Suspended
}

// Grace is how long a closed company cannot be erased.
const Grace = 30 * 24 * time.Hour

// Request is an owner's request to close the company. The audit log says who made it.
type Request struct {
	AskedAt time.Time `json:"asked_at,omitzero"`
}

// Report is what owners and operators are told about a company's states.
type Report struct {
	States Set `json:"states"`
	// RestoredAt and Awaited are set while the company is Restored or Released.
	RestoredAt time.Time `json:"restored_at,omitzero"`
	Awaited    []Owner   `json:"awaited_owners,omitempty"`
	AskedAt    time.Time `json:"closing_asked_at,omitzero"`
	// ClosedAt and ErasableFrom are set while the company is Closed.
	ClosedAt     time.Time `json:"closed_at,omitzero"`
	ErasableFrom time.Time `json:"erasable_from,omitzero"`
}

// ErasableFrom returns the end of a closed company's grace. A restore starts it again, because the company may have been
// reopened after the backup.
func ErasableFrom(closedAt, latestRestore time.Time) time.Time {
	if latestRestore.After(closedAt) {
		return latestRestore.Add(Grace).UTC()
	}
	return closedAt.Add(Grace).UTC()
}

// CheckErasure returns an error unless the company's erasure may begin.
func (r *Report) CheckErasure(now time.Time) error {
	if !r.States.Has(Closed) {
		return punch.Errorf(punch.Conflict, "the company is not closed; close it with `punchclock company close`")
	}
	if err := r.States.Check(Delete); err != nil {
		return err
	}
	if now.Before(r.ErasableFrom) {
		return punch.Errorf(punch.Conflict, "the company cannot be erased before %s, which is 30 days after its closing or the latest restore",
			r.ErasableFrom.Format(time.RFC3339))
	}
	return nil
}

// Overview lists the companies of a deployment that wait for somebody, each list in the order of the ids.
type Overview struct {
	Restored []string // those with a Wait
	Asking   []string // those with a Request that are not closed yet
	Closed   []string
}
