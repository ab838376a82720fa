package state

import (
	"slices"
	"time"
)

// Wait is stored for each company with owners when a database is restored, and is deleted when the wait ends. So a company is
// never held by a restore from before this mechanism, or by an owner whom it gets years later.
type Wait struct {
	RestoredAt       time.Time `json:"restored_at"`
	WebhooksReleased bool      `json:"webhooks_released,omitzero"`
}

// States returns the state that a stored wait stands for. It is empty for the zero value.
func (w Wait) States() Set {
	switch {
	case w.RestoredAt.IsZero():
		return nil
	case w.WebhooksReleased:
		return Set{Released}
	}
	return Set{Restored}
}

// Owner is a present owner of a company.
type Owner struct {
	Employee string    `json:"employee"`
	Name     string    `json:"name"`
	Reviewed time.Time `json:"-"` // the restore after which she has last confirmed her review
}

// Reviews says who must still review a company's access. A restore loses the record of what it has lost, so only people can
// tell which access had been ended. One owner's word is not enough, because the restore may have brought that owner back.
type Reviews struct {
	Wait Wait
	// Latest is the database's latest restore, or zero if the company is newer.
	Latest time.Time
	// Done is the restore after which the company as a whole counts as reviewed. Release 0.6 stored it at the first
	// confirmation, so it says nothing about the owners while there is a Wait.
	Done   time.Time
	Owners []Owner
}

// Restore returns the restore that the reviews are about. The wait knows best, because it may have come with the company
// from another deployment.
func (r *Reviews) Restore() time.Time {
	if r.Wait.RestoredAt.IsZero() {
		return r.Latest
	}
	return r.Wait.RestoredAt
}

// Open reports whether any owner's review may be due. Otherwise Owners need not be read.
func (r *Reviews) Open() bool {
	return !r.Wait.RestoredAt.IsZero() || (!r.Latest.IsZero() && !r.Latest.Equal(r.Done))
}

// Awaited returns the owners who have not confirmed their review.
func (r *Reviews) Awaited() []Owner {
	return slices.DeleteFunc(slices.Clone(r.Owners), func(o Owner) bool { return o.Reviewed.Equal(r.Restore()) })
}

// Unreviewed returns the restore after which neither an owner nor an operator has confirmed a review, or zero. One owner's word
// is enough for keys and links, because an owner whom the restore has brought back could make new ones anyway.
func (r *Reviews) Unreviewed() time.Time {
	if r.Done.Equal(r.Restore()) || len(r.Awaited()) < len(r.Owners) {
		return time.Time{}
	}
	return r.Restore()
}

// IsOwner reports whether an employee is a present owner.
func (r *Reviews) IsOwner(employee string) bool { return hasOwner(r.Owners, employee) }

// DueFor returns the restore whose review a caller has to confirm, or zero. A caller who is no owner, such as an operator,
// is asked until the company as a whole counts as reviewed.
func (r *Reviews) DueFor(employee string) time.Time {
	due := r.Open() && !r.Done.Equal(r.Restore())
	if r.IsOwner(employee) {
		due = r.Open() && hasOwner(r.Awaited(), employee)
	}
	if !due {
		return time.Time{}
	}
	return r.Restore()
}

// Over reports whether a stored wait has no owner left to wait for, because the others were removed or have left.
func (r *Reviews) Over() bool { return !r.Wait.RestoredAt.IsZero() && len(r.Awaited()) == 0 }

func hasOwner(owners []Owner, employee string) bool {
	return slices.ContainsFunc(owners, func(o Owner) bool { return o.Employee == employee })
}
