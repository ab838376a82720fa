package inbox

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
)

// verdict is what a decision does with the time in its span.
type verdict int

const (
	approves verdict = iota
	declines
	givesTimeOff
)

func verdictOf(c *attendance.Correction) verdict {
	switch {
	case c.Source == attendance.DeclinedTime || c.Decision == attendance.Refused:
		return declines
	case c.Source == attendance.RequestedTimeOff:
		return givesTimeOff
	}
	return approves
}

// Overturns reports whether a decision by an author would change what someone else has decided about some of its time. It compares
// the decisions and not the folded day, because time can be decided before it is worked. A timeline does not say who has decided a
// request, so that counts as someone else.
func (f *Folds) Overturns(key fold.DayKey, next *attendance.Correction, author string) bool {
	open := []Span{{next.From, next.Until}}
	for _, c := range standingDecisions(f.timelines[key].Corrections) {
		rest := without(open, c.From, c.Until)
		if !slices.Equal(rest, open) && verdictOf(&c) != verdictOf(next) && c.Author != author {
			return true
		}
		open = rest
	}
	return false
}

// standingDecisions returns the decisions about time that nobody has undone, in the order of their precedence: the newest first, and
// then the refused requests for overtime, which decline only what nothing else has decided.
func standingDecisions(all []attendance.Correction) (list []attendance.Correction) {
	var refused []attendance.Correction
	undone := make(map[attendance.ID]bool)
	for _, c := range slices.SortedFunc(slices.Values(all), func(a, b attendance.Correction) int { return b.MadeAt.Compare(a.MadeAt) }) {
		isRequest := c.Source == attendance.RequestedOvertime || c.Source == attendance.RequestedTimeOff
		switch {
		case undone[c.ID]:
		case c.Decision == attendance.Accepted && c.Op == attendance.OpVoid:
			undone[c.Target] = true
		case c.Decision == attendance.Accepted && c.DecidesTime():
			list = append(list, c)
		case c.Decision == attendance.Refused && c.DecidesTime() && isRequest:
			refused = append(refused, c)
		}
	}
	return append(list, refused...)
}

// without returns the parts of some spans that lie outside another.
func without(spans []Span, from, until time.Time) (rest []Span) {
	for _, s := range spans {
		if !from.Before(s.Until) || !s.From.Before(until) {
			rest = append(rest, s)
			continue
		}
		if s.From.Before(from) {
			rest = append(rest, Span{s.From, from})
		}
		if until.Before(s.Until) {
			rest = append(rest, Span{until, s.Until})
		}
	}
	return rest
}
