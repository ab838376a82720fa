package timesheet

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/days/checked"
)

// notingStore has the methods for notes, and hands each set of notes to the test.
type notingStore struct {
	*modelStore
	checked.Handle
	saved chan checked.Notes
}

func (notingStore) Facts(context.Context, checked.Query) (checked.Facts, error) {
	return checked.Facts{}, nil
}

func (s notingStore) SaveNotes(_ context.Context, _, _ string, notes checked.Notes) error {
	s.saved <- notes
	return nil
}

func (s notingStore) LookWithPending(ctx context.Context, _ string, work Work, _ bool) (Sheet, []checked.Doubt, error) {
	sheet, err := s.Look(ctx, "eu-west", work, func(string) string { return "" })
	return sheet, nil, err
}

func TestALargeCompanysMonthIsNotedAfterMidnight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(22*time.Hour + 50*time.Minute) // the company is in Berlin
		company := ownedBy("a")
		m := newModel(company)
		m.employee(company, "anna").known = true
		store := &notingStore{modelStore: m, saved: make(chan checked.Notes, 10)}
		store.Handle = checked.NewHandle(store)
		n := startNode(t, m, nil)
		n.deps.Store = store
		n.store = oneByOne{m, m.RuleCache()} // which takes every company for a large one
		n.Start()
		defer n.close()
		time.Sleep(9 * time.Minute)
		if len(store.saved) > 0 {
			t.Fatal("the start of a node has settled a month")
		}
		time.Sleep(5 * time.Minute)
		if len(store.saved) != 1 {
			t.Fatalf("midnight has saved notes %d times", len(store.saved))
		}
		if notes := <-store.saved; !notes[dateNow()-30].Filled || !notes[dateNow()-1].Filled {
			t.Errorf("the notes do not cover the month: %v", notes)
		}
	})
}
