package store

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/people/employment"
)

const (
	// isColleague selects the employees e other than $4 whose first and last days enclose the time $5.
	isColleague = `HERE(e) AND e.employee_id <> $4 AND (e.active_from IS NULL OR e.active_from <= $5) AND (e.active_to IS NULL OR e.active_to > $5)`
	// placementsSQL reads the colleagues' postings and their patterns on the date $6. Most people share these, so it
	// returns few rows.
	placementsSQL = `SELECT DISTINCT coalesce(e.employment_gaps, ''), coalesce(e.postings, ''), coalesce((SELECT max(a.schedule) FROM assignments AS a
			WHERE HERE(a) AND a.employee_id = e.employee_id AND a.from_date <= $6 AND NOT EXISTS (SELECT 1 FROM assignments AS o
				WHERE HERE(o) AND o.employee_id = a.employee_id AND o.from_date > a.from_date AND o.from_date <= $6)), '')
		FROM employees AS e WHERE ` + isColleague
	// shiftsAtSitesSQL reads the colleagues' shifts from $6 to $7 that name a site.
	shiftsAtSitesSQL = `SELECT DISTINCT coalesce(e.employment_gaps, ''), s.document FROM employees AS e
		JOIN shifts AS s ON HERE(s) AND s.employee_id = e.employee_id AND s.date BETWEEN $6 AND $7 AND strpos(s.document, '"site"') > 0
		WHERE ` + isColleague
)

// loadColleagues reads what selects the rules of a person's colleagues on a date. A site also counts as theirs if they
// have a shift there within a week of that date.
func (l *factLoader) loadColleagues(ctx context.Context, n change.NeedsColleagues) error {
	const week = 7
	// Employment is stored as instants. Within a day of the date in UTC it is today somewhere, so the present is used.
	at := l.Now
	if days := int(n.Date - dateOf(l.Now)); days < -1 || days > 1 {
		at = n.Date.Time().Add(12 * time.Hour)
	}
	var found []change.Placement
	var gaps, postings, schedule, document string
	add := func(p change.Placement) error {
		periods, err := employment.Parse(time.Time{}, time.Time{}, gaps)
		moment := attendance.Employment{From: at, To: at.Add(time.Second)}
		if slices.ContainsFunc(periods, func(period attendance.Employment) bool { return employment.Overlap(period, moment) }) {
			found = append(found, p)
		}
		return err
	}
	forEach(l.v.queue(placementsSQL, n.Employee, at, n.Date.Time()), []any{&gaps, &postings, &schedule}, func() error {
		list, err := employment.ParsePostings(postings)
		if err != nil {
			return err
		}
		return add(change.Placement{Schedule: schedule, Site: attendance.PostingOn(list, n.Date).Site})
	})
	forEach(l.v.queue(shiftsAtSitesSQL, n.Employee, at, (n.Date-week).Time(), (n.Date+week).Time()), []any{&gaps, &document}, func() error {
		shift, err := parseShift(document, l.v.company)
		if err != nil || shift == nil {
			return err
		}
		return add(change.Placement{Site: shift.Site, Shift: shift})
	})
	if err := l.v.tx.Flush(ctx); err != nil {
		return err
	}
	l.Colleagues[n] = found
	return nil
}
