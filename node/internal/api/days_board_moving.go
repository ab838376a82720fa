package api

import (
	"context"
	"time"

	"github.com/maypok86/otter/v2"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/region"
)

// No day can be stored while a company moves, and a large move takes hours. So its boards are folded in memory.
const (
	// mostFoldedRows is the size of the largest board that is folded in memory, which takes about a second.
	mostFoldedRows = 2000
	// foldedBoardAge is how long a node reuses such a board. It is as long as the pages wait between two reads.
	foldedBoardAge = 5 * time.Second
	// foldPatience leaves the request enough time to answer from the stored days instead.
	foldPatience = readDeadline / 2
)

// foldedBoard is everyone on a board, unless the board could not be folded.
type foldedBoard struct {
	rows   []board.Row
	at     time.Time
	failed bool
}

// foldedBoards caches them by scope and date. It keeps failures too, so that a board that is too large is not tried at every
// request.
type foldedBoards = otter.Cache[string, foldedBoard]

func newFoldedBoards() *foldedBoards {
	return otter.Must(&otter.Options[string, foldedBoard]{
		MaximumWeight: 10 * mostFoldedRows,
		Weigher:       func(_ string, b foldedBoard) uint32 { return uint32(1 + len(b.rows)) },
		Executor:      func(task func()) { task() },
	})
}

// foldBoard replaces the stored days of a moving company's board with those that its punches give now. It reports whether it
// could, and how old the result is.
func (a *API) foldBoard(c *call, home string, q *board.Query, page *board.Page, counts *board.Counts) (age time.Duration, ok bool) {
	if a.deps.Levels.Level() >= region.CachedBoards {
		return 0, false
	}
	whole := board.Query{Scope: q.Scope, Date: q.Date, Limit: mostFoldedRows}
	key := whole.CacheKey()
	if old, found := a.folded.GetIfPresent(key); found && c.at.Sub(old.at) >= a.cfg.Tempo.Poll(foldedBoardAge) {
		a.folded.Invalidate(key)
	}
	load := otter.LoaderFunc[string, foldedBoard](func(ctx context.Context, _ string) (foldedBoard, error) {
		ctx, cancel := a.cfg.Tempo.WithTimeout(ctx, foldPatience)
		defer cancel()
		rows, err := a.store.FoldedBoard(ctx, home, whole, c.at)
		if err != nil {
			a.deps.Log.DebugContext(ctx, "the board of a moving company shows its stored days", "company", q.Company, "error", err)
		}
		return foldedBoard{rows: rows, at: a.deps.Clock(), failed: err != nil}, nil
	})
	folded, err := a.folded.Get(c.ctx, key, load)
	if err != nil || folded.failed {
		return 0, false
	}
	*page, *counts = timesheet.PageOf(folded.rows, q)
	return max(0, c.at.Sub(folded.at)), true
}
