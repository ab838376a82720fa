package timesheet

import (
	"cmp"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// PageOf answers a query from all rows of its board, as the store does from stored days. It does not change rows.
func PageOf(rows []board.Row, q *board.Query) (page board.Page, counts board.Counts) {
	counts.ByStatus = make(map[attendance.Status]int)
	search := names.Fold(q.Search)
	for i := range rows {
		row := &rows[i]
		if row.Day == nil {
			counts.NotFolded++
		} else {
			counts.ByStatus[row.Day.Status]++
			if row.Day.Totals.Late > 0 {
				counts.Late++
			}
		}
		found := strings.Contains(names.Fold(row.Name+" "+row.Employee), search)
		if found && row.Employee > q.After && passesFilters(row, q) {
			page.Rows = append(page.Rows, *row)
		}
	}
	slices.SortFunc(page.Rows, func(a, b board.Row) int { return cmp.Compare(a.Employee, b.Employee) })
	page.More = len(page.Rows) > q.Limit
	page.Rows = page.Rows[:min(len(page.Rows), q.Limit)]
	return page, counts
}

func passesFilters(row *board.Row, q *board.Query) bool {
	day := row.Day
	switch {
	case q.Unknown && row.Rostered:
		return false
	case day == nil:
		return q.Status == "" && !q.Late && !q.Exceptions
	case q.Status != "" && day.Status != q.Status, q.Late && day.Totals.Late == 0:
		return false
	}
	return !q.Exceptions || len(summary.ExceptionsOf(day)) > 0
}
