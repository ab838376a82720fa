package store

import (
	"context"
	"errors"
	"testing"
)

// database stands in for crdb.DB.
type database struct {
	Released
	Handle
}

type ownStore struct{ Store }

var errVetoed = errors.New("vetoed")

// wrapper is a program's own type around the database.
type wrapper struct{ *database }

func (wrapper) NameSource(context.Context, string, string, string) error { return errVetoed }

func TestAProgramsWrapperIsNotBypassed(t *testing.T) {
	db := new(database)
	db.Handle = NewHandle(db, ownStore{})
	if Of(db) == nil || OfUnwrapped(db) == nil || Of(wrapper{db}) == nil {
		t.Error("the database or its wrapper has no store")
	}
	if OfUnwrapped(wrapper{db}) != nil || OfUnwrapped(nil) != nil || Around(nil) != nil {
		t.Error("a wrapper or nil counts as the database itself")
	}
	if err := Around(wrapper{db}).NameSource(t.Context(), "shop", "door", "Door"); !errors.Is(err, errVetoed) {
		t.Errorf("an overridden method returns %v, want the wrapper's error", err)
	}
}
