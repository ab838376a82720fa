package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// saveContactsSQL stores contacts, and checks the fence by a join as dml/insert.sql does. The later report wins,
// whichever node stores it first. Rows are sorted by key, so that two nodes cannot deadlock on PostgreSQL. A source stays
// bound to its first reporter. Another reporter, which may be the same terminal with a new token, can only make the
// source less complete.
const saveContactsSQL = `
INSERT INTO sources AS s (crdb_region, company_id, source, last_contact, reported_at, waiting, oldest, complete_until, clock_offset_ms,
    reporter_role, reporter)
SELECT h.crdb_region, u.company_id, u.source, u.last_contact, u.reported_at, u.waiting, u.oldest,
    CASE WHEN u.waiting > 0 THEN least(u.oldest, u.last_contact) ELSE u.last_contact END, u.clock_offset_ms,
    u.reporter_role, u.reporter
FROM unnest($2::text[], $3::text[], $4::timestamptz[], $5::timestamptz[], $6::int8[], $7::timestamptz[], $8::int8[],
    $9::text[], $10::text[])
    AS u (company_id, source, last_contact, reported_at, waiting, oldest, clock_offset_ms, reporter_role, reporter)
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = u.company_id
    AND h.moving_from IS NULL
ORDER BY u.company_id, u.source
FOR SHARE OF h
ON CONFLICT (crdb_region, company_id, source) DO UPDATE SET
    reporter_role = CASE WHEN s.reporter = '' THEN excluded.reporter_role ELSE s.reporter_role END,
    reporter = CASE WHEN s.reporter = '' THEN excluded.reporter ELSE s.reporter END,
    last_contact = greatest(s.last_contact, excluded.last_contact),
    reported_at = greatest(s.reported_at, excluded.reported_at),
    waiting = CASE WHEN excluded.reported_at > coalesce(s.reported_at, 'epoch'::timestamptz) THEN excluded.waiting ELSE s.waiting END,
    oldest = CASE WHEN excluded.reported_at > coalesce(s.reported_at, 'epoch'::timestamptz) THEN excluded.oldest ELSE s.oldest END,
    clock_offset_ms = CASE WHEN excluded.reported_at > coalesce(s.reported_at, 'epoch'::timestamptz)
        THEN coalesce(excluded.clock_offset_ms, s.clock_offset_ms) ELSE s.clock_offset_ms END,
    complete_until = CASE
        WHEN excluded.reported_at > coalesce(s.reported_at, 'epoch'::timestamptz) AND excluded.waiting > 0
            THEN least(excluded.oldest, greatest(s.last_contact, excluded.last_contact))
        WHEN excluded.reported_at > coalesce(s.reported_at, 'epoch'::timestamptz) OR s.waiting = 0
            THEN greatest(s.last_contact, excluded.last_contact)
        ELSE least(s.oldest, greatest(s.last_contact, excluded.last_contact)) END
WHERE s.reporter = '' OR excluded.reporter = '' OR s.reporter = excluded.reporter AND s.reporter_role = excluded.reporter_role
    OR excluded.waiting > 0 AND excluded.oldest < s.complete_until AND excluded.reported_at > coalesce(s.reported_at, 'epoch'::timestamptz)
RETURNING company_id, source`

var saveContactsLookupSQL = withLookupJoins(saveContactsSQL)

// SaveContacts stores contacts of companies of one home in one statement, and returns the indexes in list of those that
// it stored. It leaves out companies that are not at this home or that are moving, and sources that are bound to another
// reporter. A source may appear in the list only once.
func (db *DB) SaveContacts(ctx context.Context, home string, list []board.Contact) (saved []int, err error) {
	n := len(list)
	company := make([]string, n)
	source := make([]string, n)
	contact := make([]time.Time, n)
	reported := make([]*time.Time, n)
	oldest := make([]*time.Time, n)
	waiting := make([]int64, n)
	offset := make([]*int64, n)
	role := make([]string, n)
	reporter := make([]string, n)
	places := make(map[[2]string]int, n)

	for i, c := range list {
		company[i] = c.Company
		source[i] = c.Source
		contact[i] = c.LastContact
		role[i] = c.Reporter.Role
		reporter[i] = c.Reporter.Name
		places[[2]string{c.Company, c.Source}] = i
		if c.ReportedAt.IsZero() {
			continue
		}
		reported[i] = &list[i].ReportedAt
		waiting[i] = int64(c.Waiting)
		if c.Waiting > 0 {
			oldest[i] = &list[i].Oldest
		}
		if c.ClockOffset != nil {
			ms := c.ClockOffset.Milliseconds()
			offset[i] = &ms
		}
	}

	// Nodes wait for each other's row locks here. On the control pool that would delay the directory's lookups, and with
	// them punches.
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		saved = saved[:0]
		rows, err := pool.Query(ctx, db.dialect(saveContactsLookupSQL, saveContactsSQL), home, company, source, contact, reported, waiting,
			oldest, offset, role, reporter)
		if err != nil {
			return err
		}
		var key [2]string
		_, err = pgx.ForEachRow(rows, []any{&key[0], &key[1]}, func() error {
			saved = append(saved, places[key])
			return nil
		})
		return err
	})
	return saved, err
}

// recentSource is how long a source that holds no punches is reported as silent, so that a terminal that was removed does
// not raise an alert for ever.
const recentSource = 7 * 24 * time.Hour

// SilentSources counts the sources of a home whose last contact was before since. holding counts those that still hold
// punches, and idle counts those that hold none and were heard in the week before since.
func (db *DB) SilentSources(ctx context.Context, home string, since time.Time) (holding, idle int64, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, `SELECT count(CASE WHEN waiting > 0 THEN 1 END), count(CASE WHEN waiting = 0 AND last_contact > $3 THEN 1 END)
			FROM sources WHERE crdb_region = $1::text::crdb_internal_region AND last_contact < $2`, home, since, since.Add(-recentSource)).
			Scan(&holding, &idle)
	})
	return holding, idle, err
}

// maxSourcesRead limits how many of a company's sources are read for a response. A company can only have more if a device
// makes up source names.
const maxSourcesRead = 10_000

// CompanyRules returns a company's settings and sources, which every response about its attendance needs.
func (db *DB) CompanyRules(ctx context.Context, home, company string, look board.Look) (rules board.Company, age time.Duration, err error) {
	found, err := memoized(ctx, rulesKey{company, look}, func() (c agedRules, err error) {
		c.age, err = db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
			v.queueCompanyRules(&c.Company)
			return nil
		})
		return c, err
	})
	return found.Company, found.age, err
}

// agedRules is what a request's memo holds under a rulesKey.
type agedRules struct {
	board.Company
	age time.Duration
}

func (v *companyView) queueCompanyRules(c *board.Company) {
	v.queueSettingsAndUpgrades(&c.Settings, &c.Upgrades)
	into(&c.Sources, scanSource, v.queue(`SELECT s.source, s.last_contact, s.reported_at, s.waiting, s.oldest, s.clock_offset_ms
			FROM sources AS s WHERE HERE(s) ORDER BY s.source LIMIT $4`, maxSourcesRead))
	if !v.states().May(state.Complete) {
		queueMoveSource(v.tx, v.home, v.company, &c.Sources)
	}
}

// scannedSource reads the columns of a source.
type scannedSource struct {
	board.Source
	reported, oldest pgtype.Timestamptz
	offset           pgtype.Int8
}

func (s *scannedSource) targets() []any {
	return []any{&s.Name, &s.LastContact, &s.reported, &s.Waiting, &s.oldest, &s.offset}
}

func (s *scannedSource) source() board.Source {
	source := s.Source
	source.ReportedAt = s.reported.Time
	source.Oldest = s.oldest.Time
	if s.offset.Valid {
		source.ClockOffset = new(time.Duration(s.offset.Int64) * time.Millisecond)
	}
	return source
}

func scanSource(row pgx.CollectableRow) (board.Source, error) {
	var s scannedSource
	err := row.Scan(s.targets()...)
	return s.source(), err
}

// Member returns an employee of the roster, and false without one.
func (db *DB) Member(ctx context.Context, home, company, employee string) (m board.Member, known bool, err error) {
	list, err := memoized(ctx, memberKey{company, employee}, func() ([]board.Member, error) {
		var w whereabouts
		look := board.Look{Fresh: true}
		var team *string
		_, err := db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
			forEach(v.queue(`SELECT e.team, `+whereaboutsColumns+` FROM employees AS e WHERE HERE(e) AND e.employee_id = $4`, employee),
				[]any{&team, &w.zone, &w.postings}, func() error { return nil })
			return nil
		})
		if err != nil || team == nil {
			return nil, err
		}
		l := db.locator(ctx, home, company, look)
		m := l.member(*team, w, time.Now())
		return []board.Member{m}, l.err
	})
	if len(list) == 0 {
		return m, false, err
	}
	return list[0], true, err
}

// LatestCanary returns when the canary of a home was last heard, and the zero time without a canary. Its company is named
// canary-HOME, see docs/operations/monitoring.md#canary, so the statement reads a few rows by their key.
func (db *DB) LatestCanary(ctx context.Context, home string) (at time.Time, err error) {
	err = db.query(ctx, readLane(home), func(ctx context.Context, pool *pool) error {
		var latest *time.Time
		err := pool.QueryRow(ctx, `SELECT max(last_contact) FROM sources
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = 'canary-' || $1::text AND source = 'canary'`, home).Scan(&latest)
		if latest != nil {
			at = latest.UTC()
		}
		return err
	})
	return at, err
}
