package timesheet

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Reorder sorts the people of a page again if their days, which were read after the list was made, give someone another
// rank. The page keeps its people, so that its cursor stays valid. people and listed must be in the same order.
func (q *GridQuery) Reorder(people []board.Person, listed []GridPosition) {
	ranks := make(map[string]int, len(people))
	changed := false
	for i := range people {
		rank := q.rankOf(&people[i], max(listed[i].Rank, RankEmployed))
		ranks[people[i].Employee] = rank
		changed = changed || rank != listed[i].Rank
	}
	if !changed {
		return
	}
	slices.SortFunc(people, func(a, b board.Person) int {
		return cmp.Or(
			cmp.Compare(ranks[a.Employee], ranks[b.Employee]),
			cmp.Compare(names.SortKey(a.Name), names.SortKey(b.Name)),
			cmp.Compare(a.Employee, b.Employee),
		)
	})
}

// rankOf returns the rank that a person's exceptions give, or otherwise if none of them passes the filter.
func (q *GridQuery) rankOf(p *board.Person, otherwise int) int {
	rank := otherwise
	for i := range p.Days {
		d := &p.Days[i].Day
		if !passes(cmp.Or(q.Filter, summary.AnyException), d) {
			continue
		}
		switch d.Status {
		case attendance.MissingOuts:
			return RankMissingOut
		case attendance.Absent:
			rank = RankAbsent
		default:
			rank = min(rank, RankException)
		}
	}
	return rank
}
