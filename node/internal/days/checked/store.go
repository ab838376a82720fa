package checked

import (
	"context"
	"slices"
)

// Store extends timesheet.SettleStore, which is released and cannot gain methods. The type parameters stand for the types of
// those names in package timesheet, which imports this one.
type Store[Work, Sheet any] interface {
	Facts(ctx context.Context, q Query) (Facts, error)
	// SaveNotes gives up soon if it has to wait.
	SaveNotes(ctx context.Context, home, company string, notes Notes) error
	// LookWithPending is like Look, and also returns the refolds that are queued for these employees or for everyone.
	// neighbours says that few other people lie between their ids, which allows a cheaper read.
	LookWithPending(ctx context.Context, home string, work Work, neighbours bool) (Sheet, []Doubt, error)
}

// Handle lets a type carry a Store without gaining exported methods, as store.Handle does.
type Handle struct {
	store    any
	carriers *[]any // a pointer, so that the types that embed a Handle stay comparable
}

// NewHandle returns the handle of a store. The carriers are our own values that embed the handle, apart from s itself.
func NewHandle[Work, Sheet any](s Store[Work, Sheet], carriers ...any) Handle {
	carriers = append(carriers, s)
	return Handle{s, &carriers}
}

func (h Handle) openChecked() Handle { return h }

// StoreOf returns the Store of one of its carriers, and otherwise nil. A program's wrapper around a carrier gets none, because
// the Store would bypass the methods that the wrapper overrides. Its settlements compare every day instead.
func StoreOf[Work, Sheet any](db any) Store[Work, Sheet] {
	embeds, ok := db.(interface{ openChecked() Handle })
	if !ok {
		return nil
	}
	h := embeds.openChecked()
	if h.carriers == nil || !slices.Contains(*h.carriers, db) {
		return nil
	}
	s, _ := h.store.(Store[Work, Sheet])
	return s
}
