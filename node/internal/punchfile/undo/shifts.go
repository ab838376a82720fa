package undo

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// slackDays is how far a work date, the other end of a shift, or the same local time in another zone can lie from a
	// punch.
	slackDays = 2
	// openEnd is how far a shift without an in or an out is taken to reach beyond its punches, so that a corrected row
	// replaces it even if the one known time has moved a little.
	openEnd = 2 * time.Hour
	// longestGap separates the punches of two shifts of which the first has no out and the second no in.
	longestGap = 24 * time.Hour
)

// Around returns the dates whose punches and corrections concern a file's punches from first to last.
func Around(first, last time.Time) (from, to attendance.Date) {
	return max(attendance.DateOf(first.UTC())-slackDays, attendance.MinDate), min(attendance.DateOf(last.UTC())+slackDays, attendance.MaxDate)
}

// shift holds the punches from an in to its out. Either may be missing.
type shift []terminal.Punch

type shifts []shift

// shiftsOf cuts a list before each punch that starts a shift.
func shiftsOf(punches []terminal.Punch, starts func(previous, p *terminal.Punch) bool) (list shifts) {
	first := 0
	for i := 1; i <= len(punches); i++ {
		if i == len(punches) || punches[i].Kind == punch.In || starts(&punches[i-1], &punches[i]) {
			list = append(list, punches[first:i])
			first = i
		}
	}
	return list
}

// startsRow recognises a row without an in. A row with nothing but a break belongs to the shift above it.
func startsRow(previous, p *terminal.Punch) bool {
	return p.Kind == punch.Out && p.Line != previous.Line
}

// storedShifts reconstructs shifts from their punches, because rows are not stored. At one instant, whatever ends comes
// before whatever begins, as in the fold.
func storedShifts(punches []terminal.Punch) shifts {
	order := []punch.Kind{punch.BreakEnd, punch.Out, punch.Auto, punch.In, punch.BreakStart}
	slices.SortFunc(punches, func(a, b terminal.Punch) int {
		if !a.At.Equal(b.At) {
			return a.At.Compare(b.At)
		}
		return cmp.Compare(slices.Index(order, a.Kind), slices.Index(order, b.Kind))
	})
	return shiftsOf(punches, func(previous, p *terminal.Punch) bool {
		return previous.Kind == punch.Out || previous.Kind == punch.Auto || p.At.Sub(previous.At) > longestGap
	})
}

// ErrTangled refuses a comparison whose cost would grow with the square of a file. Nobody has that many shifts at one time.
var ErrTangled = errors.New("one person has thousands of shifts at the same time; check that the right column names the people, " +
	"and undo an earlier import that had the wrong one")

// A file's shifts may be compared with comparedAtFirst others in all, and with comparedPerShift more for each shift.
const (
	comparedAtFirst  = 1_000_000
	comparedPerShift = 200
)

// near returns those of the sorted shifts that could overlap s, or ErrTangled if the file has used up its comparisons.
func (v *Voids) near(list shifts, s shift) (shifts, error) {
	index := func(at time.Time) int {
		i, _ := slices.BinarySearchFunc(list, at, func(s shift, at time.Time) int { return s[0].At.Compare(at) })
		return i
	}
	from, to := s.span()
	found := list[index(from.AddDate(0, 0, -slackDays)):index(to.AddDate(0, 0, slackDays))]
	v.compared -= comparedPerShift
	for _, other := range found {
		v.compared += (len(other) + len(s) + 3) / 4 // an in and an out on each side count as one comparison
	}
	if v.compared > comparedAtFirst {
		return nil, ErrTangled
	}
	return found, nil
}

func (s shift) span() (from, to time.Time) {
	byTime := func(a, b terminal.Punch) int { return a.At.Compare(b.At) }
	return slices.MinFunc(s, byTime).At, slices.MaxFunc(s, byTime).At
}

// reach returns the span, extended at each open end.
func (s shift) reach() (from, to time.Time) {
	from, to = s.span()
	if s[0].Kind != punch.In {
		from = from.Add(-openEnd)
		// An out without an in would end a shift that begins at the same instant. Release 0.4 recorded such outs for rows
		// without length.
		to = to.Add(time.Nanosecond)
	}
	if !slices.ContainsFunc(s, func(p terminal.Punch) bool { return p.Kind == punch.Out }) {
		to = to.Add(openEnd)
	}
	return from, to
}

func (s shift) overlaps(other shift) bool {
	from, to := s.reach()
	otherFrom, otherTo := other.reach()
	return from.Before(otherTo) && otherFrom.Before(to)
}

// contradicts reports whether two shifts overlap, and neither is just the other with a punch added.
func (s shift) contradicts(other shift) bool {
	within := func(part, whole shift) bool {
		return !slices.ContainsFunc(part, func(p terminal.Punch) bool { return !whole.has(p) })
	}
	return s.overlaps(other) && !within(s, other) && !within(other, s)
}

func (s shift) has(p terminal.Punch) bool {
	return slices.ContainsFunc(s, func(own terminal.Punch) bool { return own.ID == p.ID })
}

// in returns the punches as a preview shows them.
func (s shift) in(zone *time.Location) []Stored {
	list := make([]Stored, len(s))
	for i, p := range s {
		list[i] = Stored{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At.In(zone), Source: p.Source, Job: p.Job}
	}
	return list
}
