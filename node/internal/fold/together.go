package fold

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/region"
)

// Settled hours can only follow overtime to dates that are folded together with their own. So a fold that would store a part of what a
// queued change does to somebody's overtime writes nothing for her, and a further transaction folds all of her queued dates.

// putOff removes such people from an outcome, and lists their spans in Outcome.Wider. skipped has those of whom the fold has left a
// date to another fold, which may hide where their new work has come from.
func (s *Sheet) putOff(out *Outcome, skipped map[string]bool, now time.Time) {
	if len(s.Queued) == 0 {
		return
	}
	today := attendance.DateOf(now.UTC())
	rows := make(map[string][]*Row)
	for i := range s.Rows {
		r := &s.Rows[i]
		// The unaltered date of a wrong clock must not make a span of decades.
		if r.From <= today+ahead && (r.To >= today-emptyBack || r.To >= out.Changes[r.Employee].FirstAltered()) {
			rows[r.Employee] = append(rows[r.Employee], r)
		}
	}
	wider := make(map[string]Span)
	for employee, own := range rows {
		changes := out.Changes[employee]
		rerates := func(r *Row) bool {
			if r.To >= today+ahead {
				return changes.Rerates(r.From, attendance.MaxDate) // no work lies beyond
			}
			return changes.Rerates(r.From, r.To)
		}
		if len(changes) == 0 || (!skipped[employee] && !slices.ContainsFunc(own, rerates)) {
			continue
		}
		if span, isWider := s.withQueued(own, changes.FirstAltered(), today); isWider {
			wider[employee] = span
			out.Wider = append(out.Wider, span)
		}
	}
	out.drop(func(key DayKey) bool {
		span, found := wider[key.Employee]
		return found && span.From <= key.Date && key.Date <= span.To
	})
}

// drop removes all that an outcome would write for some days.
func (o *Outcome) drop(isDropped func(DayKey) bool) {
	o.Days = slices.DeleteFunc(o.Days, func(d NewDay) bool { return isDropped(DayKey{d.Employee, d.Date}) })
	o.Adjustments = slices.DeleteFunc(o.Adjustments, func(a Adjustment) bool { return isDropped(DayKey{a.Employee, a.WorkDate}) })
	maps.DeleteFunc(o.Touched, func(key DayKey, _ Touched) bool { return isDropped(key) })
	for employee, changes := range o.Changes {
		maps.DeleteFunc(changes, func(date attendance.Date, _ bank.Change) bool { return isDropped(DayKey{employee, date}) })
	}
}

// withQueued returns the span of one person's rows and of her queued refolds, and whether any of those refolds lies beyond the rows.
//
// A refold may have no beginning. So it counts for the last emptyBack days, and before those only as far as the fold's first altered
// date can exchange overtime with it. The span then goes back another emptyBack days, and its fold decides whether that is enough.
func (s *Sheet) withQueued(rows []*Row, altered, today attendance.Date) (span Span, isWider bool) {
	needed := min(today-emptyBack, altered-bank.WeekReach)
	taken := needed
	if needed < today-emptyBack {
		taken -= emptyBack
	}
	span = Span{rows[0].Employee, attendance.MaxDate, attendance.MinDate}
	for _, r := range rows {
		span.From = min(span.From, r.From)
		span.To = max(span.To, r.To)
	}
	for _, p := range s.Queued {
		from := max(p.From, needed)
		to := min(p.To, today+ahead)
		covers := func(r *Row) bool { return (r.From <= from || r.Cut) && to <= r.To }
		if (p.Employee != "" && p.Employee != span.Employee) || from > to || slices.ContainsFunc(rows, covers) {
			continue
		}
		reach := (&touch{from: max(p.From, taken), to: to}).reach(today)
		span.From = min(span.From, reach.From)
		span.To = max(span.To, reach.To)
		isWider = true
	}
	return span, isWider
}

// foldWider folds the people whom an outcome has put off, and adds what it writes to that outcome. They may have many dates each, so
// it takes as few of them at a time as other large folds do.
func foldWider(ctx context.Context, store Store, home region.Name, o *Outcome, fill bool, why purpose, now time.Time) error {
	for len(o.Wider) > 0 {
		n := 0
		for dates := attendance.Date(0); n < len(o.Wider) && dates < mostDates; n++ {
			dates += o.Wider[n].To - o.Wider[n].From + 1
		}
		more, err := foldOnce(ctx, store, home, Work{Company: o.Company, Spans: o.Wider[:n], Fill: fill}, why, now)
		if err != nil {
			return err
		}
		o.Wider = o.Wider[n:]
		o.Days = append(o.Days, more.Days...)
		o.Adjustments = append(o.Adjustments, more.Adjustments...)
	}
	return nil
}
