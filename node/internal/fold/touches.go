package fold

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
)

// mostDates bounds the days that one transaction folds, summed over its employees. CockroachDB needs about a second to
// write that many.
const mostDates = 1000

// transactions splits touches into consecutive batches that are each small enough for one transaction. A batch ends once it has
// most touches, or their reaches add up to mostDates dates. But it takes the rest of its last employee's touches, up to as many dates
// again, because settled hours can only follow overtime to dates that are folded together with their own.
func transactions(touches []touch, most int, now time.Time) iter.Seq[[]touch] {
	return func(yield func([]touch) bool) {
		for len(touches) > 0 {
			n := 0
			for dates := attendance.Date(0); n < len(touches) && dates < 2*mostDates; n++ {
				if (n >= most || dates >= mostDates) && (touches[n].employee != touches[n-1].employee || touches[n].company != touches[n-1].company) {
					break
				}
				s := touches[n].reach(attendance.DateOf(now.UTC()))
				dates += s.To - s.From + 1
			}
			if !yield(touches[:n:n]) {
				return
			}
			touches = touches[n:]
		}
	}
}

// reach returns the work dates that must be folded for a touch. They begin affectedBack days before the touch's own dates
// and end affectedForward days after them, because a punch can also change the neighbouring days and the overtime in the
// rest of its week.
//
// The span stops at tomorrow's UTC date, because later dates have not begun in any time zone, and a day without punches
// gets its row only when it begins. A touch that itself lies in the future still gets its own dates and the one after
// them, because those dates have punches.
func (t *touch) reach(today attendance.Date) Span {
	if t.exact {
		return Span{t.employee, t.from, t.to}
	}
	return Span{t.employee, t.from - affectedBack, max(min(t.to+affectedForward, today+ahead), t.to+ahead)}
}

// touchesOf turns spans, which may overlap and be in any order, into sorted touches of at most a month each. It breaks
// the spans into single dates and joins those again with extend. The touches are marked as coming from the sweep.
func touchesOf(company string, spans []Span) (touches []touch) {
	var dates []touch
	for _, span := range spans {
		for d := span.From; d <= span.To; d++ {
			dates = append(dates, touch{company: company, employee: span.Employee, from: d, to: d, sweep: true})
		}
	}
	slices.SortFunc(dates, compareTouches)
	for _, t := range dates {
		touches = extend(touches, t)
	}
	return touches
}

// extend adds t to a sorted list of one company's touches, and t must not sort before the last of them. If that last
// touch is for the same employee and t begins within affectedForward days of its end, it is lengthened to cover t,
// because its fold would reach those dates anyway. A touch grows to at most a month, so that transactions can still split
// the work.
func extend(touches []touch, t touch) []touch {
	const longest = 31
	if n := len(touches); n > 0 && t.employee == touches[n-1].employee &&
		t.from-touches[n-1].from < longest && t.from <= touches[n-1].to+affectedForward {
		touches[n-1].to = t.to
		return touches
	}
	return append(touches, t)
}

// runs yields each run of consecutive elements that have the same key.
func runs[T any](list []T, key func(*T) string) iter.Seq[[]T] {
	return func(yield func([]T) bool) {
		for len(list) > 0 {
			n := 1
			for n < len(list) && key(&list[n]) == key(&list[0]) {
				n++
			}
			if !yield(list[:n:n]) {
				return
			}
			list = list[n:]
		}
	}
}

// chunkByCompany yields the touches of one company at a time. The touches must be sorted by company.
func chunkByCompany(touches []touch) iter.Seq[[]touch] {
	return runs(touches, func(t *touch) string { return t.company })
}

// apart calls do for touches and isolates the companies for which it fails. It sorts the touches and first tries all of
// them together. After an error it splits the companies into two halves and tries each half in the same way, until the
// error is narrowed down to a single company, whose touches it passes to failed. One faulty company thus costs the others
// a few extra transactions, but does not keep their days from being folded. If the fault affects everyone, there are
// about two attempts for each company. Once ctx has ended, do is no longer called, and failed gets the context's error.
func apart(ctx context.Context, touches []touch, do func([]touch) error, failed func([]touch, error)) {
	if len(touches) == 0 {
		return
	}
	slices.SortFunc(touches, compareTouches)
	err := ctx.Err()
	if err == nil {
		err = do(touches)
	}
	if err == nil {
		return
	}
	parts := slices.Collect(chunkByCompany(touches))
	if len(parts) == 1 {
		failed(touches, err)
		return
	}
	if locked, ok := errors.AsType[*fairshare.LockedError](err); ok && len(locked.Companies) > 0 {
		// The error names the companies, which saves a bisection that would wait for their locks at every step.
		var others []touch
		for _, part := range parts {
			if slices.Contains(locked.Companies, part[0].company) {
				failed(part, err)
			} else {
				others = append(others, part...)
			}
		}
		apart(ctx, others, do, failed)
		return
	}
	apart(ctx, slices.Concat(parts[:len(parts)/2]...), do, failed)
	apart(ctx, slices.Concat(parts[len(parts)/2:]...), do, failed)
}
