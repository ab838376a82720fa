package api

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// cacheCounts replaces the cache of counts, before the first request.
func (h *harness) cacheCounts(cfg timesheet.CountCacheConfig, counter timesheet.Counter) {
	h.API.counts.Close()
	h.API.counts = newCountCache(cfg, counter, &h.deps)
}

// longCounts needs more time for its aggregate than a request has.
type longCounts struct{}

func (longCounts) Counts(ctx context.Context, _ string, _ board.Query, _ board.Look) (board.Counts, time.Duration, error) {
	if deadline, _ := ctx.Deadline(); time.Until(deadline) <= readDeadline {
		return board.Counts{}, 0, context.DeadlineExceeded
	}
	return board.Counts{}, 0, nil
}

func TestCountsThatOutlastARequestServeTheNextOne(t *testing.T) {
	h := newStaffedShop(t).serve(t)
	h.cfg.Tempo = tempo.Tempo{}
	cfg := timesheet.DefaultCountCacheConfig()
	cfg.Keep = time.Hour
	h.cacheCounts(cfg, longCounts{})
	for _, want := range []int{http.StatusServiceUnavailable, http.StatusOK} {
		if got := h.get(t, "/v1/days", auth.Manager, "boss"); got.status != want {
			t.Fatalf("%d %s, want %d", got.status, got.body, want)
		}
	}
}

func TestABoardListsSomeOutstandingSourcesAndAnExportAll(t *testing.T) {
	s := newStaffedShop(t) // with one outstanding source
	for i := range timesheet.MaxOutstanding + 4 {
		s.hear(holding(fmt.Sprint("silent-", i), now.Add(-20*time.Minute)))
	}
	h := s.serve(t)
	b := mustDecode[wireBoard](t, h.get(t, "/v1/days", auth.Manager, "boss").body)
	if len(b.Outstanding) != timesheet.MaxOutstanding || b.More != 5 {
		t.Errorf("the board lists %d sources and leaves out %d, want %d and 5", len(b.Outstanding), b.More, timesheet.MaxOutstanding)
	}
	export := h.get(t, fmt.Sprintf("/v1/export/days?from=%s&to=%[1]s", b.Date), auth.Payroll, "p")
	if got := export.header.Get("Punchclock-Outstanding"); got != fmt.Sprint(timesheet.MaxOutstanding+5) {
		t.Errorf("the export says that %q sources are outstanding, want %d", got, timesheet.MaxOutstanding+5)
	}
}
