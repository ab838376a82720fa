// Package refold keeps track of how far a fold version has come through the days that older versions have stored. It
// folds and stores nothing itself. "A new fold version" in node/internal/fold/DESIGN.md gives the argument.
package refold

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
)

// Step is the most dates that are folded together. A fold also reads the weeks before its first date, so shorter steps
// would read the same punches several times.
const Step = 28

// Position says which of a company's dates still have to be folded with a fold version. It is stored as JSON. Any earlier
// state of a position is still true, so a position that is stored late or not at all only causes work to be repeated.
type Position struct {
	Fold int `json:"fold"` // the fold version
	// Seq is the company's next sequence number at the beginning, and Dates are the dates that could have rows then.
	// Together they define the days that the position is about.
	Seq   int64         `json:"seq"`
	Dates checked.Dates `json:"dates,omitzero"`
	// Left are the dates that can be folded now, and Waiting those in closed periods. Both are sorted.
	Left    []checked.Dates `json:"left,omitempty"`
	Waiting []checked.Dates `json:"waiting,omitempty"`
	// Resumed are the closed dates whose wait has ended.
	Resumed []checked.Dates `json:"resumed,omitempty"`
}

// Begin returns the position of a company whose stored days lie within the dates.
func Begin(seq int64, dates checked.Dates) Position {
	return Position{Fold: attendance.FoldVersion, Seq: seq, Dates: dates, Left: []checked.Dates{dates}}
}

// Empty returns the position of a company that has no stored days.
func Empty() Position {
	return Position{Fold: attendance.FoldVersion}
}

// Current reports whether the position belongs to this program's fold version.
func (p *Position) Current() bool { return p.Fold == attendance.FoldVersion }

// Finished reports whether nothing is left to fold.
func (p *Position) Finished() bool { return p.Current() && len(p.Left)+len(p.Waiting) == 0 }

// Row is what a position needs to know of a stored day.
type Row struct {
	Date   attendance.Date
	Closed bool
	Seq    int64
	Fold   int // the fold version in the row
}

// VersionOf returns the newest fold version that is known to give the result of a stored day. That is newer than the version
// in the day's row if the refold has passed the day and found nothing to change.
//
// An open day that anybody has rewritten since the beginning has a higher sequence number, so the position says nothing about
// it. A closed day keeps its number when it is folded, so it counts only if it was folded after the older release had gone.
func (p *Position) VersionOf(row Row) int {
	if row.Seq >= p.Seq || !p.passed(row.Date) || (row.Closed && !p.PassedClosed(row.Date)) {
		return row.Fold
	}
	return max(row.Fold, p.Fold)
}

func (p *Position) passed(date attendance.Date) bool {
	return p.Current() && p.Dates.Has(date) && !contains(p.Left, date) && !contains(p.Waiting, date)
}

// PassedClosed reports whether a date has waited in a closed period, and has been folded since.
func (p *Position) PassedClosed(date attendance.Date) bool {
	return p.passed(date) && contains(p.Resumed, date)
}

// Next returns the newest dates that can be folded now. Steps are aligned to multiples of Step, so that different companies
// get the same dates and can share a transaction.
func (p *Position) Next() (dates checked.Dates, found bool) {
	if len(p.Left) == 0 {
		return dates, false
	}
	dates = p.Left[len(p.Left)-1]
	dates.From = max(dates.From, dates.To-dates.To%Step)
	return dates, true
}

// Needs reports whether any of the dates is left.
func (p *Position) Needs(dates checked.Dates) bool {
	_, within := split(p.Left, dates)
	return len(within) > 0
}

// Finish records that everyone's days on the dates have been folded. Dates that wait are not affected.
func (p *Position) Finish(dates checked.Dates) {
	p.Left, _ = split(p.Left, dates)
}

// Postpone makes the dates of a closed period wait.
func (p *Position) Postpone(period checked.Dates) {
	var closed []checked.Dates
	p.Left, closed = split(p.Left, period)
	p.Waiting = union(p.Waiting, closed)
}

// Resume ends the wait of the closed periods.
func (p *Position) Resume() {
	p.Left = union(p.Left, p.Waiting)
	p.Resumed = union(p.Resumed, p.Waiting)
	p.Waiting = nil
}

func contains(list []checked.Dates, date attendance.Date) bool {
	return slices.ContainsFunc(list, func(dates checked.Dates) bool { return dates.Has(date) })
}

// split divides a list into its parts outside and within a range.
func split(list []checked.Dates, by checked.Dates) (outside, within []checked.Dates) {
	add := func(to []checked.Dates, from, until attendance.Date) []checked.Dates {
		if from > until {
			return to
		}
		return append(to, checked.Dates{From: from, To: until})
	}
	for _, dates := range list {
		outside = add(outside, dates.From, min(dates.To, by.From-1))
		within = add(within, max(dates.From, by.From), min(dates.To, by.To))
		outside = add(outside, max(dates.From, by.To+1), dates.To)
	}
	return outside, within
}

// union merges two lists, and joins the ranges that overlap or touch.
func union(a, b []checked.Dates) (joined []checked.Dates) {
	all := slices.Concat(a, b)
	slices.SortFunc(all, func(x, y checked.Dates) int { return cmp.Compare(x.From, y.From) })
	for _, dates := range all {
		if last := len(joined) - 1; last >= 0 && joined[last].To+1 >= dates.From {
			joined[last].To = max(joined[last].To, dates.To)
			continue
		}
		joined = append(joined, dates)
	}
	return joined
}
