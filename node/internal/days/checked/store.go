package checked

import "context"

// Store extends timesheet.SettleStore, which is released and cannot gain methods. The type parameters stand for the types of
// those names in package timesheet, which imports this one.
type Store[Work, Sheet any] interface {
	Facts(ctx context.Context, q Query) (Facts, error)
	// SaveNotes gives up soon if the company is locked.
	SaveNotes(ctx context.Context, home, company string, notes Notes) error
	// LookWithPending is like Look, and also returns the refolds that are queued for these employees or for everyone.
	LookWithPending(ctx context.Context, home string, work Work) (Sheet, []Doubt, error)
}

// Handle lets a type carry a Store without gaining exported methods, as store.Handle does.
type Handle struct{ store any }

// NewHandle returns the handle of a store.
func NewHandle[Work, Sheet any](s Store[Work, Sheet]) Handle { return Handle{s} }

func (h Handle) checkedStore() any { return h.store }

// StoreOf returns the Store of a value that embeds a Handle, and otherwise nil.
func StoreOf[Work, Sheet any](db any) Store[Work, Sheet] {
	h, ok := db.(interface{ checkedStore() any })
	if !ok {
		return nil
	}
	s, _ := h.checkedStore().(Store[Work, Sheet])
	return s
}
