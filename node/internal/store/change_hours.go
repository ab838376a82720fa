package store

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/region"
)

// paidDatesSQL reads the first and the last date on which employee $4 may have something to be paid. The range always
// includes the dates $5 to $6, which the caller sets to the recent past. Both engines skip NULL in least and greatest.
// Shifts count for two years ahead, so that one in a distant year does not make each change fold decades.
const paidDatesSQL = `SELECT least($5::date, ` + firstPunchSQL + `,
		(SELECT min(c.work_date) FROM corrections AS c WHERE HERE(c) AND c.employee_id = $4),
		(SELECT min(a.date) FROM absences AS a WHERE HERE(a) AND a.employee_id = $4),
		(SELECT e.flexitime_from FROM employees AS e WHERE HERE(e) AND e.employee_id = $4)),
	greatest($6::date, (SELECT max(a.date) FROM absences AS a WHERE HERE(a) AND a.employee_id = $4),
		(SELECT max(s.date) FROM shifts AS s WHERE HERE(s) AND s.employee_id = $4 AND s.date <= $6::date + 731))`

// loadHours reads everything that a fold of one person would read, so that package change can compare her pay with and
// without a change. It adds a week at each end of the span, because weekly targets and overtime let a change affect dates
// that far away.
func (l *factLoader) loadHours(ctx context.Context, n *change.NeedsHours) error {
	const week = 7
	const recent = 62
	span := n.Span
	today := dateOf(l.Now)
	var first, last time.Time
	forEach(l.v.queue(paidDatesSQL, n.Employee, (today-recent).Time(), today.Time()), []any{&first, &last}, func() error { return nil })
	if err := l.v.tx.Flush(ctx); err != nil {
		return err
	}
	span.From = max(max(span.From, dateOf(first))-week, attendance.MinDate)
	span.To = min(max(min(span.To, dateOf(last))+week, span.From), attendance.MaxDate)

	hours := change.Hours{Punched: make(map[string][]time.Time), Voids: make(map[string][]attendance.Correction)}
	l.queueUse(distinct(n.Badges), span.From, today+1, &hours)
	work := []fold.Work{{Company: l.v.company, Spans: []fold.Span{span}}}
	load := loadAll(func(string) string { return "" })
	load.documents = false
	sheets, err := l.db.loadSheets(ctx, l.v.tx, region.Name(l.v.home), work, nil, load)
	if err != nil {
		return err
	}
	for i := range sheets[0].Rows {
		hours.Timelines = append(hours.Timelines, sheets[0].Rows[i].Timeline)
	}
	hours.Rules = *sheets[0].RuleSet
	l.Hours[n.Employee] = hours
	return nil
}

// queueUse queues the reads of the punches and voids that are stored under the ids of some badges.
func (l *factLoader) queueUse(badges []string, from, to attendance.Date, hours *change.Hours) {
	if len(badges) == 0 {
		return
	}
	var days []time.Time
	for d := from; d <= to; d++ {
		days = append(days, d.Time())
	}
	companies := slices.Repeat([]string{l.v.company}, len(badges))
	var badge string
	var at time.Time
	q := l.v.tx.Queue(l.db.byKey(punchesByKey), l.v.home, companies, badges, days)
	forEach(q, []any{nil, &badge, nil, nil, &at, nil, nil, nil, nil, nil, nil, nil, nil, nil}, func() error {
		hours.Punched[badge] = append(hours.Punched[badge], at)
		return nil
	})
	var c scannedCorrection
	forEach(l.v.tx.Queue(l.db.byKey(correctionsOfSQL), l.v.home, companies, badges), append([]any{nil}, c.targets()...), func() error {
		if e := c.entry(); e.Op == attendance.OpVoid {
			hours.Voids[e.Employee] = append(hours.Voids[e.Employee], e.Correction)
		}
		return nil
	})
}
