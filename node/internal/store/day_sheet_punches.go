package store

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// punchedDaysSQL reads the first and the last day between $3 and $4 on which a company has a punch. Each subquery
	// reads one end of an index range, whereas min and max in one SELECT would read all punches on CockroachDB.
	punchedDaysSQL = `SELECT $2::text,
		(SELECT p.day FROM punches AS p WHERE p.crdb_region = $1::text::crdb_internal_region AND p.company_id = $2
			AND p.day BETWEEN $3 AND $4 ORDER BY p.day LIMIT 1),
		(SELECT p.day FROM punches AS p WHERE p.crdb_region = $1::text::crdb_internal_region AND p.company_id = $2
			AND p.day BETWEEN $3 AND $4 ORDER BY p.day DESC LIMIT 1)`
	// punchesByKey reads the punches of some ids on the same days, each by its key. With a list of days in the condition,
	// PostgreSQL would read all punches of the company for each id while it has no statistics.
	punchesByKey = selectPunches + `
` + spansSQL + ` CROSS JOIN unnest($4::date[]) AS d (day)
JOIN punches AS p
    ON p.crdb_region = $1::text::crdb_internal_region AND p.company_id = u.company_id AND p.day = d.day
    AND p.employee_id = u.employee_id`
	// latePlacesSQL reads the places that were sent after their punches. Few punches have one, so one range for each id is
	// cheaper than a lookup for each punch.
	latePlacesSQL = `SELECT l.company_id, l.employee_id, l.punch_id, l.place
` + spansSQL + `
JOIN punch_places AS l
    ON l.crdb_region = $1::text::crdb_internal_region AND l.company_id = u.company_id AND l.employee_id = u.employee_id
    AND l.day BETWEEN $4 AND $5`
	selectPunches = `SELECT p.company_id, p.employee_id, p.punch_id, p.kind, p.punched_at, p.source, p.review, p.recorded_at,
    p.received_at, coalesce(p.sender_role, ''), coalesce(p.sender_subject, ''), coalesce(p.job, ''), coalesce(p.place, ''),
    coalesce(p.sender_teams, '')`
	// punchesInRange reads the punches of the ids from $3 to $4. For a page of consecutive people this reads one key range for
	// each day, instead of making a lookup for each id and day.
	punchesInRange = selectPunches + ` FROM punches AS p
		WHERE p.crdb_region = $1::text::crdb_internal_region AND p.company_id = $2 AND p.employee_id BETWEEN $3 AND $4 AND p.day = ANY ($5::date[])`
	// punchesAmong is punchesInRange for PostgreSQL. It takes the range from the ids $3, because the database's collation may
	// order them differently than Go does.
	punchesAmong = selectPunches + `
FROM (SELECT min(u.id) AS low, max(u.id) AS high FROM unnest($3::text[]) AS u (id)) AS r CROSS JOIN unnest($4::date[]) AS d (day)
JOIN punches AS p
    ON p.crdb_region = $1::text::crdb_internal_region AND p.company_id = $2 AND p.day = d.day AND p.employee_id BETWEEN r.low AND r.high`
)

// queuePunchedDays reads the first and the last day of the window on which each company has punches, so that daysOf can
// leave out the days around them. This saves many lookups, because a fold looks up each employee on each day and most
// windows reach into the future. A punch that is committed after this read gets a later fold.
func (l *sheetLoader) queuePunchedDays(b *pgx.Batch, companies []string) {
	l.window = daySpan{l.first - l.load.back - 1, l.last + l.load.forward + 1}
	if l.load.movingFrom != "" {
		l.punched[companies[0]] = l.window
		return
	}
	var company string
	var first, last *time.Time
	queue := func(sql string, of any) {
		l.queueAs(b, sql, []any{of, l.window.first.Time(), l.window.last.Time()}, []any{&company, &first, &last}, func() error {
			l.punched[company] = daySpan{1, 0}
			if first != nil && last != nil {
				l.punched[company] = daySpan{dateOf(*first), dateOf(*last)}
			}
			return nil
		})
	}
	if l.db.Engine != CockroachDB {
		queue(strings.ReplaceAll(punchedDaysSQL, `$2`, `u.company_id`)+` FROM unnest($2::text[]) AS u (company_id)`, companies)
		return
	}
	// For up to this many employees, the extra lookups are assumed to cost less than an extra statement.
	const few = 8
	// Each company gets its own statement, because with a join CockroachDB might read all punches of the window.
	for _, c := range companies {
		l.punched[c] = l.window
		if len(companies) == 1 || len(l.byName[c].Rows) > few {
			queue(punchedDaysSQL, c)
		}
	}
}

// daySpan is the days from first to last.
type daySpan struct{ first, last attendance.Date }

func (s daySpan) has(d attendance.Date) bool { return s.first <= d && d <= s.last }

// idsOfDays are the ids whose punches of the same days are read.
type idsOfDays struct {
	days        []time.Time
	company, id []string
}

func (l *sheetLoader) queuePunches(b *pgx.Batch) {
	wanted := make(map[employeeKey]map[attendance.Date]struct{}, len(l.keys))
	groups := make(map[string]*idsOfDays) // most employees of a transaction need the same days
	for _, k := range l.keys {
		wanted[k] = l.daysOf(l.rows[k])
		if len(wanted[k]) == 0 {
			continue
		}
		days := slices.Sorted(maps.Keys(wanted[k]))
		var name []byte
		for _, d := range days {
			name = binary.AppendVarint(name, int64(d))
		}
		g := groups[string(name)]
		if g == nil {
			g = &idsOfDays{}
			for _, d := range days {
				g.days = append(g.days, d.Time())
			}
			groups[string(name)] = g
		}
		for _, id := range l.idsOn(k, days[0], days[len(days)-1]) {
			g.company = append(g.company, k.company)
			g.id = append(g.id, id)
		}
	}
	seen := make(map[punchKey]struct{})
	for _, g := range groups {
		l.queuePunchesOf(b, g, wanted, seen)
	}
}

type punchKey struct {
	employeeKey
	id [16]byte
}

func (l *sheetLoader) queuePunchesOf(
	b *pgx.Batch, g *idsOfDays, wanted map[employeeKey]map[attendance.Date]struct{}, seen map[punchKey]struct{},
) {
	var (
		k           employeeKey
		punchID     [16]byte
		kind, place string
		source      *string
		p           attendance.Punch
		recordedAt  time.Time
	)
	targets := []any{
		&k.company, &k.employee, &punchID, &kind, &p.At, &source, &p.Review, &recordedAt,
		&p.ReceivedAt, &p.SenderRole, &p.SenderSubject, &p.Job, &place, &p.SenderTeams,
	}
	latePlaces := make(map[punchKey]string)
	take := func() error {
		if l.erased.has(k, p.At) {
			return nil
		}
		owner, since := l.owner(k, p.At)
		if _, ok := wanted[owner][dateOf(punch.ID(punchID).Day())]; !ok {
			return nil // the punch counts for another employee
		}
		if len(l.held) > 0 { // two holders of a badge ask for the same punches
			key := punchKey{k, punchID}
			if _, twice := seen[key]; twice {
				return nil
			}
			seen[key] = struct{}{}
		}
		p.ID = attendance.ID(punchID)
		p.Kind = punch.Kind(kind)
		p.Source = ""
		p.Place = punch.ParsePlace(cmp.Or(place, latePlaces[punchKey{k, punchID}]))
		if source != nil {
			p.Source = *source
		}
		if l.load.evidence != nil && owner != k {
			l.load.evidence.Badges[seal.Owned{Employee: owner.employee, ID: p.ID}] = k.employee
		}
		// An employee's spans share one list, because a copy for each would multiply the memory of a flood.
		punches := append(l.rows[owner][0].Punches, p) //nolint:gocritic // assigned to every span below
		l.each(owner, func(r *fold.Row) {
			r.Punches = punches
			for _, t := range [...]time.Time{recordedAt, since} {
				r.NewestPunch = times.Later(t, r.NewestPunch)
			}
		})
		return nil
	}
	if len(g.id) > 0 {
		l.queueLatePlaces(b, g, latePlaces)
	}
	if l.load.neighbours && 2*len(g.id) > len(l.keys) {
		g = l.queueRange(b, g, targets, &k.employee, take)
	}
	if len(g.id) > 0 {
		l.queue(b, punchesByKey, []any{g.company, g.id, g.days}, targets, take)
	}
}

// queueLatePlaces reads the late places of a group's punches into places.
func (l *sheetLoader) queueLatePlaces(b *pgx.Batch, g *idsOfDays, places map[punchKey]string) {
	var key punchKey
	var place string
	args := []any{g.company, g.id, g.days[0], g.days[len(g.days)-1]}
	l.queue(b, latePlacesSQL, args, []any{&key.company, &key.employee, &key.id, &place}, func() error {
		places[key] = place
		return nil
	})
}

// queueRange reads the punches of the group's employees as a key range, and returns the ids that remain to be looked up,
// which are their badges. scanned must point to the employee id among the targets.
func (l *sheetLoader) queueRange(b *pgx.Batch, g *idsOfDays, targets []any, scanned *string, take func() error) *idsOfDays {
	rest := &idsOfDays{days: g.days}
	ranged := make(map[string]bool, len(g.id))
	for i, id := range g.id {
		if ranged[id] = l.rows[employeeKey{g.company[i], id}] != nil; !ranged[id] {
			rest.company = append(rest.company, g.company[i])
			rest.id = append(rest.id, id)
		}
	}
	people := make([]string, len(l.keys))
	for i, k := range l.keys {
		people[i] = k.employee
	}
	args := []any{l.keys[0].company, people, g.days}
	if l.db.Engine == CockroachDB {
		args = []any{l.keys[0].company, slices.Min(people), slices.Max(people), g.days}
	}
	l.queueAs(b, l.db.dialect(punchesInRange, withLookups(punchesAmong)), args, targets, func() error {
		if !ranged[*scanned] {
			return nil
		}
		return take()
	})
	return rest
}

// daysOf returns the days, as dated by punch ids, that can hold punches for an employee's spans. They cover the fold's
// window, the time spans of shifted sources, and the targets of corrections, with a margin because a punch's time lies
// within a day of the date in its id. Days of the window before the company's first punch and after its last one are left
// out.
func (l *sheetLoader) daysOf(rows []*fold.Row) map[attendance.Date]struct{} {
	seen := make(map[attendance.Date]struct{})
	company := rows[0].Company
	punched := l.punched[company]
	cached := l.db.rules.Get(company)
	rules := l.load.rules
	if l.load.documents && cached.Version == l.byName[company].RulesVersion && cached.Version == l.load.known(company) {
		rules = cached.Rules
	}
	for _, r := range rows {
		start := (r.From - l.load.back).Time()
		end := (r.To + l.load.forward).Time()
		// Known rules narrow the window. Without them it must allow for a week that begins on any day.
		if rules != nil {
			start, end = rules.Window(r.From, r.To)
		}
		for _, span := range attendance.PunchSpans(start, end, r.Corrections) {
			for d := attendance.DateOf(span.From.UTC()) - 1; d <= attendance.DateOf(span.Until.UTC())+1; d++ {
				if punched.has(d) || !l.window.has(d) {
					seen[d] = struct{}{}
				}
			}
		}
		for i := range r.Corrections {
			if target := r.Corrections[i].Target; target != (attendance.ID{}) {
				seen[dateOf(punch.ID(target).Day())] = struct{}{}
			}
		}
	}
	return seen
}
