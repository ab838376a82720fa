package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// hasException holds for the days in which summary.ExceptionsOf finds something. It repeats the predicate of the partial index
// days_exceptions. Users' text cannot match it, because JSON escapes their quotes.
const hasException = `(status = 'absent' OR (strpos(document, '"marks":[') > 0 AND strpos(document, '"marks":["corrected"]') = 0
    AND strpos(document, '"marks":["worked_on_holiday"]') = 0 AND strpos(document, '"marks":["corrected","worked_on_holiday"]') = 0))`

// GridEntries lists a page of a timesheet's people, those with exceptions first.
func (db *DB) GridEntries(ctx context.Context, home string, q *timesheet.GridQuery, look board.Look) ([]timesheet.GridPosition, error) {
	return db.gridEntriesAnd(ctx, home, q, look, func(*companyView) {})
}

// gridEntriesAnd is GridEntries, and lets more queue further reads in its first round trip.
func (db *DB) gridEntriesAnd(
	ctx context.Context, home string, q *timesheet.GridQuery, look board.Look, more func(*companyView),
) (list []timesheet.GridPosition, err error) {
	var periods laterPeriods
	read := func(lastRank int) (time.Duration, error) {
		return db.lookByName(ctx, home, q.Company, look, true, func(ctx context.Context, v *companyView, by nameOrder) (err error) {
			// The caller settles the listed people next, and then finds the periods in the request's memo.
			v.queueLaterPeriods(q.From, &periods)
			if lastRank != timesheet.RankOther {
				more(v)
			}
			list, err = v.last().gridEntries(ctx, q, lastRank, by)
			return err
		})
	}
	var age time.Duration
	if q.Filter != "" {
		age, err = read(timesheet.RankException)
	} else if age, err = read(timesheet.RankEmployed); err == nil && len(list) < q.Limit {
		// Finding the people of the last rank takes a pass over all days of the span, so it is done only when the other
		// ranks do not fill the page.
		age, err = read(timesheet.RankOther)
	}
	if err == nil && age == 0 {
		memoize(ctx, periodsKey(q.Company), periods)
	}
	return list, err
}

// gridEntries reads a page of the people with a rank up to lastRank. It groups a union instead of joining, so that stale
// statistics cannot lead the planner to a nested loop.
func (v *companyView) gridEntries(ctx context.Context, q *timesheet.GridQuery, lastRank int, by nameOrder) ([]timesheet.GridPosition, error) {
	args := []any{q.From.Time(), q.To.Time(), lastRank, q.After.Rank, by.cursor(q.After.Name), q.After.Employee, q.Among.Everybody(), by.fold(q.Search), q.Limit}
	var one string
	if q.Employee != "" {
		one = ` AND employee_id = $13::text`
		args = append(args, q.Employee)
	}
	// Only rows from the roster have postings that are not NULL, which is how the outer query keeps to the chosen team.
	chosen := among(&args, q.Among)
	inPeriod := ` FROM days AS d WHERE HERE(d) AND d.work_date BETWEEN $4 AND $5` + one
	parts := []string{
		fmt.Sprintf(`SELECT e.employee_id, e.name, %s AS name_key, e.team, CASE WHEN (e.active_from IS NULL OR e.active_from < $5::date + 2)
			AND (e.active_to IS NULL OR e.active_to > $4::date - 1) THEN %d END AS place, coalesce(e.postings, '') AS postings
			FROM employees AS e WHERE HERE(e)`, by.key, timesheet.RankEmployed) + one + chosen,
		fmt.Sprintf(`SELECT d.employee_id, '', '', '', CASE d.status WHEN 'missing_out' THEN %d WHEN 'absent' THEN %d ELSE %d END, NULL::text`,
			timesheet.RankMissingOut, timesheet.RankAbsent, timesheet.RankException) + inPeriod + ` AND ` + hasException + ofKind(q.Filter),
	}
	if lastRank == timesheet.RankOther {
		others := fmt.Sprintf(`SELECT employee_id, '', '', '', %d, NULL::text`, timesheet.RankOther)
		parts = append(parts, others+` FROM adjustments AS a WHERE HERE(a) AND (`+adjusts+` OR `+booked+`)`+one)
		// As in totals, only the roster decides who is in a team, so a team's page needs no people who merely have days.
		if q.Among.Everybody() {
			parts = append(parts, others+inPeriod+` GROUP BY employee_id`)
		}
	}
	scan := func(row pgx.CollectableRow) (e timesheet.GridPosition, err error) {
		var posted string
		if err := row.Scan(&e.Rank, &e.Name, &e.Employee, &e.Team, &posted); err != nil {
			return e, err
		}
		postings, err := employment.ParsePostings(posted)
		e.Site = attendance.PostingOn(postings, q.To).Site
		return e, err
	}
	return v.collect(ctx, scan, `SELECT place, name, employee_id, team, coalesce(postings, '') FROM (
			SELECT employee_id, max(name) AS name, max(name_key) AS name_key, max(team) AS team, min(place) AS place, max(postings) AS postings
			FROM (`+strings.Join(parts, ` UNION ALL `)+`) AS u GROUP BY employee_id) AS p
		WHERE place <= $6::int8 AND (place, name_key, employee_id) > ($7::int8, lower($8::text), $9::text) AND ($10::bool OR postings IS NOT NULL)
			AND ($11::text = '' OR strpos(lower(name_key || ' ' || employee_id), lower($11::text)) > 0)
		ORDER BY place, name_key, employee_id LIMIT $12::int8`, args...)
}

// ofKind narrows hasException to one kind. It searches for a mark as an element of a list, which is much cheaper than
// parsing each document. A status of the same name follows a colon, so it does not match.
func ofKind(kind summary.Exception) string {
	switch kind {
	case "", summary.AnyException:
		return ""
	case summary.Absent:
		return ` AND d.status = 'absent'`
	default:
		var found []string
		for _, m := range attendance.Marks {
			if kind.Includes(m) {
				found = append(found, fmt.Sprintf(`strpos(document, '[%[1]q') > 0 OR strpos(document, ',%[1]q') > 0`, m))
			}
		}
		return ` AND (` + strings.Join(found, ` OR `) + `)`
	}
}

// GridPeople returns the listed people with their days and adjustments, in the same order.
func (db *DB) GridPeople(ctx context.Context, home string, q *timesheet.GridQuery, list []timesheet.GridPosition, look board.Look) (people []board.Person, err error) {
	span := board.Span{From: q.From, To: q.To}
	_, err = db.readCompany(ctx, home, q.Company, look, func(_ context.Context, v *companyView) error {
		db.planForArguments(v)
		people = make([]board.Person, len(list))
		for i, e := range list {
			people[i] = board.Person{Employee: e.Employee, Name: e.Name, Team: e.Team, Site: e.Site}
		}
		v.queueDays(span, people)
		v.queueAdjustments(span, people)
		return nil
	})
	return people, err
}
