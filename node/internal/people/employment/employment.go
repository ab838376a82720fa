// Package employment keeps a person's periods of employment. They are stored as the first start, the last end and the
// gaps in between, so that a query that knows nothing of gaps still finds everyone who may have been
// employed on a date. It does no I/O.
package employment

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// MaxPeriods allows two seasons a year for a working life.
const MaxPeriods = 100

// Periods lists a person's periods of employment in order. It always has at least one.
type Periods []attendance.Employment

// Parse reads the stored form of the periods. gaps is a space-separated list of intervals, each written as start/end in RFC
// 3339. Parse ignores a gap that is out of order or does not lie between from and to, because earlier releases left the
// stored gaps as they were when they changed those two times.
func Parse(from, to time.Time, gaps string) (Periods, error) {
	var list Periods
	from = from.UTC()
	to = to.UTC()
	for gap := range strings.FieldsSeq(gaps) {
		a, b, _ := strings.Cut(gap, "/")
		start, err := time.Parse(time.RFC3339, a)
		end, err2 := time.Parse(time.RFC3339, b)
		if err != nil || err2 != nil || end.Before(start) {
			return nil, fmt.Errorf("must be gaps such as 2026-12-05T00:00:00Z/2026-12-21T00:00:00Z, has %.64q", gap)
		}
		if start.After(from) && before(end, to) {
			list = append(list, attendance.Employment{From: from, To: start.UTC()})
			from = end.UTC()
		}
	}
	return append(list, attendance.Employment{From: from, To: to}), nil
}

// Stored is the inverse of Parse.
func (p Periods) Stored() (from, to time.Time, gaps string) {
	var list []string
	for i := range p[1:] {
		list = append(list, p[i].To.UTC().Format(time.RFC3339Nano)+"/"+p[i+1].From.UTC().Format(time.RFC3339Nano))
	}
	return p[0].From, p[len(p)-1].To, strings.Join(list, " ")
}

// before reports whether t is before an end, which may be open.
func before(t, end time.Time) bool { return end.IsZero() || t.Before(end) }

// Overlap reports whether two periods share an instant.
func Overlap(a, b attendance.Employment) bool { return before(a.From, b.To) && before(b.From, a.To) }

// With returns the periods after applying the start and end that an import gives. A nil argument was not given. If the
// imported range overlaps stored periods, it replaces the start of the first and the end of the last of them. The gaps
// between them are kept, because staff lists often show the original start date of someone who left and returned. A range
// that overlaps no stored period is added as a new one.
func (p Periods) With(from, to *time.Time) Periods {
	e := attendance.Employment{From: p[0].From, To: p[len(p)-1].To}
	if from != nil {
		e.From = *from
	}
	if to != nil {
		e.To = *to
	} else if from != nil && !before(e.From, e.To) {
		e.To = time.Time{} // a start after the last end means that the person has returned
	}
	if !before(e.From, e.To) { // the employment was cancelled before it began
		return Periods{e}
	}
	var others, within Periods
	for _, old := range p {
		switch {
		case !before(old.From, old.To):
		case Overlap(old, e):
			within = append(within, old)
		case from != nil:
			// Periods outside the range are kept only if a start was given. An end without a start is the end of all
			// employment, so later periods are dropped.
			others = append(others, old)
		}
	}
	if len(within) == 0 {
		within = Periods{e}
	}
	within[len(within)-1].To = e.To
	within[0].From = e.From
	return slices.SortedFunc(slices.Values(append(others, within...)), func(a, b attendance.Employment) int { return a.From.Compare(b.From) })
}

// EndAt returns the end of the latest period that has begun by t. If none has begun, it returns the end of the first
// period.
func (p Periods) EndAt(t time.Time) time.Time {
	end := p[0].To
	for _, e := range p {
		if !e.From.After(t) {
			end = e.To
		}
	}
	return end
}
