package api

import (
	"time"

	"github.com/maypok86/otter/v2"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/region"
)

const (
	// boardPatience is how long a request for a board waits for its days to be folded. Days that are folded before the
	// timeout stay stored.
	boardPatience = time.Second
	// boardPause is the minimum interval between two settlements of the same page. Without it some pages would be settled
	// on every request, because folding does not change every row, such as that of someone who joins tomorrow.
	boardPause = time.Minute
	// overdue is how long after the start of a shift a day that is still Expected counts as stale. A stored day does not
	// show its grace period, so this is longer than the usual ones.
	overdue = 16 * time.Minute
	// smallBoard is the size of the largest board for which all employees are settled, not just those on the page.
	smallBoard = 200
)

// settledBoards remembers when pages were last settled.
type settledBoards = otter.Cache[string, time.Time]

func newSettledBoards() *settledBoards {
	return otter.Must(&otter.Options[string, time.Time]{MaximumSize: 4096, Executor: func(task func()) { task() }})
}

// settleBoard folds the missing and stale days of today's or yesterday's board on demand, so that the reader need not
// wait for the sweep, and then reads the board again. It selects people without a day, and people who are still expected
// long after their shift began.
//
// This delays the request by up to boardPatience, so it is done at most once per boardPause for each page, and not from
// the degradation level CachedBoards on. After any failure the board stays as it was first read.
func (a *API) settleBoard(c *call, home string, q board.Query, page *board.Page, counts *board.Counts) {
	s := fold.Settlement{Home: region.Name(home), Company: q.Company, From: q.Date, To: q.Date}
	for i := range page.Rows {
		if d := page.Rows[i].Day; d == nil || (d.Status == attendance.Expected && len(d.Shifts) > 0 && c.at.Sub(direction.InDue(&d.Shifts[0])) > overdue) {
			s.Only = append(s.Only, page.Rows[i].Employee)
		}
	}
	small := totalOf(counts) <= smallBoard
	asked := q
	if small && counts.NotFolded > 0 && q.Among.Everybody() {
		s.Only = nil
		asked = board.Query{Scope: q.Scope, Date: q.Date}
	} else if s.Only == nil {
		return
	}
	key := asked.CacheKey()
	if last, _ := a.settled.GetIfPresent(key); c.at.Sub(last) < boardPause || a.deps.Levels.Level() >= region.CachedBoards {
		return
	}
	a.settled.Set(key, c.at)
	ctx, cancel := a.cfg.Tempo.WithTimeout(c.ctx, boardPatience)
	defer cancel()
	// ctx expires before the patience does, so a slow settlement is cancelled instead of continuing in the background.
	if !a.deps.Settle(ctx, s, a.cfg.Tempo.Limit(readDeadline)).Done {
		return
	}
	fresh := board.Look{Fresh: true}
	if read, _, err := a.store.Board(c.ctx, home, q, fresh); err == nil {
		*page = read
	}
	if small {
		if read, _, err := a.counts.Counts(c.ctx, home, q, fresh); err == nil {
			*counts = read
		}
	}
}

func totalOf(counts *board.Counts) int {
	total := counts.NotFolded
	for _, n := range counts.ByStatus {
		total += n
	}
	return total
}
