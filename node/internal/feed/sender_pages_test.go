package feed

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"
)

// smallPages is a store whose pages hold a fixed number of changes.
type smallPages struct {
	*memory
	fit, mostRead int
}

func (p *smallPages) ChangesInPage(_ context.Context, _, _ string, seqs []int64) (int, error) {
	return min(p.fit, len(seqs)), nil
}

func (p *smallPages) ChangesAt(ctx context.Context, home, company string, seqs []int64) ([]Change, error) {
	p.mostRead = max(p.mostRead, len(seqs))
	return p.memory.ChangesAt(ctx, home, company, seqs)
}

func TestABacklogLargerThanAPageIsDeliveredInOrder(t *testing.T) {
	for backlog, fit := range map[int64]int{5: 2, batch + 1: batch} {
		store := &smallPages{memory: &memory{}, fit: fit}
		s, got := mustSend(t, store.memory, time.Now, func(string) int { return http.StatusOK })
		s.deps.Store, store.next = store, backlog+1
		var want []string
		for seq := int64(1); seq <= backlog+1; seq++ { // the last change is new, and must not overtake the others
			store.add("anna")
			want = append(want, fmt.Sprint("acme/pay/", seq))
			if seq <= backlog {
				store.deliveries[seq] = Delivery{Seq: seq, Employee: "anna", State: Waiting}
			}
		}
		for range 3 {
			s.round(t.Context())
		}
		if !slices.Equal(*got, want) || store.mostRead > fit {
			t.Errorf("delivered %v in pages of %d, want 1 to %d in pages of %d", *got, store.mostRead, backlog+1, fit)
		}
	}
}
