package effect

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// span is a range of dates, which is empty if it ends before it begins.
type span struct{ from, to attendance.Date }

// dates is a set of dates, as ranges that are in order and do not touch. A file of absences can have a few dates in every month,
// and the dates between them would take most of a preview's time.
type dates []span

func (d *dates) include(from, to attendance.Date) {
	added := span{max(from, attendance.MinDate), min(to, attendance.MaxDate)}
	if added.from > added.to {
		return
	}
	first := 0
	for first < len(*d) && (*d)[first].to+1 < added.from {
		first++
	}
	end := first
	for ; end < len(*d) && (*d)[end].from <= added.to+1; end++ {
		added = span{min(added.from, (*d)[end].from), max(added.to, (*d)[end].to)}
	}
	*d = slices.Replace(*d, first, end, added)
}

// within returns the dates that lie in a range.
func (d dates) within(limit span) (found dates) {
	for _, s := range d {
		found.include(max(s.from, limit.from), min(s.to, limit.to))
	}
	return found
}

// extent returns the range from the first date to the last. The set must not be empty.
func (d dates) extent() span { return span{d[0].from, d[len(d)-1].to} }
