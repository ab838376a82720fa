package store

import (
	"context"
	"encoding/json/jsontext"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// factLoader reads what a change needs. It queues all statements and sends them in one round trip. Only facts that depend
// on other facts cost another, such as the absences of an approved leave request or the person who has made an offer.
type factLoader struct {
	*change.Facts
	db *DB
	v  *companyView

	spans []fold.Span // of the timelines that have been loaded
}

func (l *factLoader) load(ctx context.Context, n *change.Needs) error {
	l.queueCompany(n)
	if n.AbsenceKinds {
		into(&l.AbsenceKinds, pgx.RowTo[string], l.v.queue(absenceKindsSQL, change.MaxAbsenceKinds))
	}
	if !n.WithoutSettings {
		l.queueRules(n.Schedules, n.Holidays)
	}
	l.allowSorting("off")
	l.queuePeople(n.People)
	l.queueClaims(n.NewPeople, n.Emails)
	l.queueBadges(n.Badges, n.BadgesOf)
	l.queueAssignments(n.Assignments)
	l.allowSorting("on")
	l.queueAbsences(n.Absences)
	l.queueDocuments(n.Documents)
	if n.KeptFrom || len(n.Entries) > 0 {
		l.v.queueKeptFrom(&l.KeptFrom)
	}
	if len(n.Entries) > 0 {
		l.v.queueBalanceEntries(distinct(n.Entries), func(e *ledger.Listed) { l.Entries[change.EntryKey{Employee: e.Employee, ID: e.ID}] = e.Entry })
	}
	l.queueWages(n)
	l.queuePeriods(n)
	l.queueSignOffs(n.SignOffs)
	l.queueHeld(n)
	l.queueRoles(n)
	if n.Layouts {
		l.v.queueDocument(change.LayoutsDocument, &l.Layouts)
	}
	if n.Profile {
		l.v.queueProfile(&l.Profile)
	}
	if n.Leave.ID != (attendance.ID{}) {
		l.queueLeave(leaveByIDSQL+` UNION ALL `+leaveSQL+`r.employee_id = $5 AND r.state = 'pending'`, [][16]byte{n.Leave.ID}, n.Leave.Employee)
	}
	l.queueVoids(n.Voids)
	if err := l.loadCorrections(ctx, n); err != nil {
		return err
	}
	if err := l.loadDays(ctx, n.Days); err != nil {
		return err
	}
	if err := l.loadSheet(ctx, n.Sheet); err != nil {
		return err
	}
	spans, err := l.loadRota(ctx, n)
	if err == nil && (len(n.Absences) > 0 || n.Leave.ID != (attendance.ID{})) {
		spans, err = l.loadLeave(ctx, n.Leave)
	}
	if err != nil {
		return err
	}
	return l.loadTimelines(ctx, append(spans, n.Timelines...))
}

// queueCompany reads the database's clock, and in the same statement those facts about the whole company that n asks for.
func (l *factLoader) queueCompany(n *change.Needs) {
	columns := `statement_timestamp()`
	targets := []any{&l.Now}
	add := func(wanted bool, column string, target any) {
		if wanted {
			columns += `, ` + column
			targets = append(targets, target)
		}
	}
	var first *time.Time
	add(n.Past, firstPunchSQL, &first)
	add(n.Owner, `EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.roles LIKE '%owner%')`, &l.HasOwner)
	add(len(n.NewPeople) > 0, `(SELECT count(*) FROM employees AS e WHERE HERE(e))`, &l.Headcount)
	// The company has exactly one row in timesheets, which is the row that the transaction has locked.
	forEach(l.v.queue(`SELECT `+columns+` FROM timesheets AS t WHERE HERE(t)`), targets, func() error {
		l.Now = l.Now.UTC()
		if first != nil {
			l.FirstPunch = dateOf(*first)
		}
		return nil
	})
}

const firstPunchSQL = `(SELECT p.day FROM punches AS p WHERE HERE(p) ORDER BY p.day LIMIT 1)`

// each makes a queued statement pass its rows to take.
func each[T any](q *pgx.QueuedQuery, scan pgx.RowToFunc[T], take func(*T)) *pgx.QueuedQuery {
	q.Query(func(rows pgx.Rows) error {
		list, err := pgx.CollectRows(rows, scan)
		for i := range list {
			take(&list[i])
		}
		return err
	})
	return q
}

func (l *factLoader) queueRules(schedules, holidays bool) {
	v := l.v
	stored := v.readSettings(v.queue(settingsSQL), func(s *storedSettings) {
		for i := range s.versions {
			l.Settings[s.versions[i].EffectiveFrom] = s.versions[i]
		}
		l.Upgrades = s.record
	})
	v.orOfCompany(stored, func() bool { return len(l.Settings) == 0 }, `time_zone`, func(name string) { l.Defaults = l.Upgrades.Defaults(name) })
	l.queueCalendar(schedules, holidays)
}

func (l *factLoader) queueCalendar(schedules, holidays bool) {
	if schedules {
		each(l.v.queue(schedulesSQL), l.v.scanSchedule, func(s *attendance.Schedule) { l.Schedules[change.DayKey{Name: s.Name, Date: s.EffectiveFrom}] = *s })
	}
	if holidays {
		each(l.v.queue(holidaysSQL), scanHoliday, func(h *attendance.Holiday) { l.Holidays[change.DayKey{Name: h.Calendar, Date: h.Date}] = *h })
	}
}

// matching returns the FROM and WHERE clauses that select, under the alias e, the rows of a table whose column is in the
// text array that parameter names.
//
// On PostgreSQL the clauses are written to force the index on that column. While a company is being imported, the
// statistics still say that it has one row, so every index that begins with the company looks equally good, and with the
// wrong one each batch would scan all rows imported so far. The clauses therefore ask for an order that only the right
// index has. The planner would still rather sort its one expected row than descend a taller index, so the caller must
// turn sorting off with allowSorting.
func (db *DB) matching(table, column, parameter string) string {
	return db.dialect(` FROM `+table+` AS e WHERE HERE(e) AND e.`+column+` = ANY (`+parameter+`::text[])`,
		` FROM unnest(`+parameter+`::text[]) AS u (id), LATERAL (SELECT * FROM `+table+` AS e
			WHERE HERE(e) AND e.`+column+` BETWEEN u.id AND u.id ORDER BY e.`+column+` OFFSET 0) AS e WHERE true`)
}

func (l *factLoader) allowSorting(state string) {
	if l.db.Engine == PostgreSQL {
		l.v.tx.Queue(`SET LOCAL enable_sort = ` + state)
	}
}

func distinct(list []string) []string { return slices.Compact(slices.Sorted(slices.Values(list))) }

func (l *factLoader) queuePeople(ids []string) {
	if len(ids) == 0 {
		return
	}
	sql := `SELECT ` + staffColumns + `, coalesce(e.roles, '')` + l.db.matching("employees", "employee_id", "$4")
	each(l.v.queue(sql, distinct(ids)), func(row pgx.CollectableRow) (change.StoredPerson, error) {
		var roles string
		p, err := scanStaffAnd(row, &roles)
		return change.StoredPerson{Person: p, Grant: access.Parse(roles, "")}, err
	}, func(p *change.StoredPerson) { l.People[p.ID] = *p })
}

// queueClaims reads who already uses the ids and e-mail addresses (see change.Claim). The table erasures has
// tombstones both for erased people and for their badges. A badge may be given to someone else, so the query skips the
// tombstones of badges, which it recognises by their kept_from of 1970-01-01.
func (l *factLoader) queueClaims(ids, emails []string) {
	if len(ids)+len(emails) == 0 {
		return
	}
	var c change.Claim
	var holder string
	forEach(l.v.queue(`SELECT '`+change.BadgeClaim+`', e.badge, e.employee_id`+l.db.matching("badges", "badge", "$4")+`
		UNION ALL SELECT '`+change.EmailClaim+`', e.email, e.employee_id`+l.db.matching("employees", "email", "$5")+`
		UNION ALL SELECT '`+change.ErasedClaim+`', e.employee_id, e.employee_id`+l.db.matching("erasures", "employee_id", "$4")+`
			AND e.kept_from > '1970-01-01'::date
		UNION ALL SELECT '`+change.PayrollClaim+`', s.subject, s.subject FROM sessions AS s WHERE s.company_id = $3 AND s.role = 'payroll'
			AND s.subject = ANY ($4::text[]) AND s.ends_at > now() AND (s.token IS NOT NULL OR s.code_ends_at > now())`, distinct(ids), distinct(emails)),
		[]any{&c.Kind, &c.Value, &holder}, func() error {
			l.Claims[c] = append(l.Claims[c], holder)
			return nil
		})
}

// queueBadges reads all holdings of some badges, and of those that some employees have ever had.
func (l *factLoader) queueBadges(badges, employees []string) {
	const columns = `SELECT e.badge, e.employee_id, e.valid_from, e.valid_to`
	if len(badges) > 0 {
		l.takeHoldings(l.v.queue(columns+l.db.matching("badges", "badge", "$4"), distinct(badges)))
	}
	if len(employees) > 0 {
		keyedRead[string]{
			keys: `SELECT DISTINCT e.badge` + l.db.matching("badges", "employee_id", "$4"),
			args: []any{distinct(employees)},
			rows: columns + l.db.matching("badges", "badge", "%s"),
		}.queue(l.v, l.takeHoldings)
	}
}

func (l *factLoader) takeHoldings(q *pgx.QueuedQuery) {
	var h scannedHolding
	forEach(q, []any{&h.ID, &h.Employee, &h.From, &h.to}, func() error {
		l.Badges[change.BadgeKey{Badge: h.ID, From: h.From.UTC()}] = change.Holding{Employee: h.Employee, To: valueOf(h.to).UTC()}
		return nil
	})
}

func (l *factLoader) queueAssignments(employees []string) {
	if len(employees) == 0 {
		return
	}
	var key change.DayKey
	var from time.Time
	var schedule string
	sql := `SELECT e.employee_id, e.from_date, e.roster, e.schedule` + l.db.matching("assignments", "employee_id", "$4")
	forEach(l.v.queue(sql, distinct(employees)), []any{&key.Employee, &from, &key.Name, &schedule}, func() error {
		key.Date = dateOf(from)
		l.Assignments[key] = schedule
		return nil
	})
}

func (l *factLoader) queueAbsences(spans []fold.Span) {
	if len(spans) == 0 {
		return
	}
	const sql = `SELECT a.employee_id, a.date, a.absence_id, a.kind, a.part, coalesce(a.minutes, 0), ` + standardSQL + `
FROM unnest($4::text[], $5::date[], $6::date[]) AS u (employee_id, from_date, to_date)
JOIN absences AS a
    ON HERE(a) AND a.employee_id = u.employee_id AND a.date BETWEEN u.from_date AND u.to_date`
	var key change.DayKey
	var date time.Time
	var a attendance.Absence
	q := l.v.queue(l.db.dialect(sql+` AND a.employee_id = ANY ($4::text[])`, withLookups(sql)), spanColumns(slices.Values(spans))...)
	forEach(q, []any{&key.Employee, &date, &key.Name, &a.Kind, &a.Part, &a.Minutes, &a.Standard}, func() error {
		key.Date = dateOf(date)
		a.Date = dateOf(date)
		l.Absences[key] = a
		return nil
	})
}

func (l *factLoader) queueDocuments(keys []change.DocumentKey) {
	for _, key := range keys {
		table := "company_documents"
		sql := companyDocumentSQL
		args := []any{key.Name}
		if key.Employee != "" {
			table = "employee_documents"
			sql = employeeDocumentSQL
			args = []any{key.Employee, key.Name}
		}
		var text string
		forEach(l.v.queue(sql, args...), []any{&text}, func() error {
			l.Documents[key] = jsontext.Value(text)
			return checkRule(text, table, l.v.company)
		})
	}
}

// leaveByIDSQL reads leave requests by id. It lists every possible state, because the index can find an id only together
// with a state.
const leaveByIDSQL = leaveSQL + `r.state IN ('pending', 'approved', 'declined', 'cancelled') AND r.request_id = ANY ($4::uuid[])`

func (l *factLoader) queueLeave(sql string, args ...any) {
	each(l.v.queue(sql, args...), l.v.scanLeave, func(r *leave.Request) { l.Leave[change.LeaveKey{Employee: r.Employee, ID: r.ID}] = *r })
}

// loadLeave reads the absences on the dates of the named request, and then the other requests that any loaded absence
// belongs to. It queues the read of those requests' absences too, and returns the spans of all these requests, for which
// the caller loads timelines.
func (l *factLoader) loadLeave(ctx context.Context, named change.LeaveKey) (spans []fold.Span, err error) {
	if err := l.v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	if r, found := l.Leave[named]; found {
		spans = []fold.Span{{Employee: r.Employee, From: r.From, To: r.To}}
		l.queueAbsences(spans)
	}
	if err := l.v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	others := make(map[[16]byte]bool)
	for key := range l.Absences {
		if id, ok := leave.RequestOf(key.Name); ok && id != named.ID {
			others[id] = true
		}
	}
	if len(others) == 0 {
		return spans, nil
	}
	l.queueLeave(leaveByIDSQL, slices.Collect(maps.Keys(others)))
	err = l.v.tx.Flush(ctx)
	for key := range l.Leave {
		if others[key.ID] {
			spans = append(spans, fold.Span{Employee: key.Employee, From: l.Leave[key].From, To: l.Leave[key].To})
		}
	}
	l.queueAbsences(spans)
	return spans, err
}

// loadLeaveNear reads the approved leave that a change of shifts may affect.
func (l *factLoader) loadLeaveNear(ctx context.Context, n *change.NeedsLeave) error {
	l.LeaveLoaded = true
	l.queueAbsences(n.Spans)
	spans, err := l.loadLeave(ctx, change.LeaveKey{})
	if err != nil {
		return err
	}
	return l.loadTimelines(ctx, spans)
}

// loadPlan reads a person's timeline with all rules. A program's decision about a request has not read the settings yet.
func (l *factLoader) loadPlan(ctx context.Context, n *change.NeedsPlan) error {
	l.PlanLoaded = true
	l.queueRules(false, false)
	return l.loadTimelines(ctx, []fold.Span{n.Span})
}

// loadTimelines reads the timelines and stored shifts of the spans, with the schedules and holidays. It is the last step
// of load, so it sends the queued statements even if there are no spans.
func (l *factLoader) loadTimelines(ctx context.Context, spans []fold.Span) error {
	if len(spans) == 0 {
		return l.v.tx.Flush(ctx)
	}
	l.queueCalendar(true, true)
	l.spans = append(l.spans, spans...) // a second read replaces the timelines, and must not narrow them
	rows, err := l.db.timelines(ctx, l.v, l.spans)
	for i := range rows {
		t := &rows[i].Timeline
		l.Timelines[t.Employee] = *t
		for _, s := range t.Shifts {
			l.Shifts[change.DayKey{Employee: t.Employee, Date: s.Date}] = s.Shift
		}
	}
	return err
}
