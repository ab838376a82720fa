package fold

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/region"
)

// notingStore takes every company for a large one, and hands each set of notes to the test.
type notingStore struct {
	*modelStore
	saved chan checked.Notes
}

func (notingStore) SmallCompanies(context.Context, region.Name, []Work, bool) (map[string][]string, error) {
	return map[string][]string{}, nil
}

func (s notingStore) SaveNotes(_ context.Context, _, _ string, notes checked.Notes) error {
	s.saved <- notes
	return nil
}

func TestALargeCompanysMonthIsNotedAfterMidnight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(22*time.Hour + 50*time.Minute) // the company is in Berlin
		company := ownedBy("a")
		m := newModel(company)
		m.employee(company, "anna").known = true
		store := &notingStore{modelStore: m, saved: make(chan checked.Notes, 10)}
		n := startNode(t, store, nil)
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
