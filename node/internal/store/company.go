package store

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Company is a company as an operator manages it.
type Company struct {
	ID         string
	Name       string
	HomeRegion string
	MovingFrom string // region that still has rows of the company; empty when the company is not moving
	TimeZone   string // IANA name
	Epoch      int64
	Version    int64
	CreatedAt  time.Time
	Switches
}

// Validate checks the values that an operator gives. regions are the regions of the database.
// The error is an Invalid *punch.Error that names the field.
func (c *Company) Validate(regions []string) error {
	if !punch.ValidCompany(c.ID) {
		return punch.InvalidField("company", "%s, is %q", punch.NameRule, c.ID)
	}
	if c.Name == "" || len(c.Name) > 200 { // no registered company name is longer
		return punch.InvalidField("name", "must be 1 to 200 bytes, has %d", len(c.Name))
	}
	if err := usertext.CheckCharacters("name", c.Name); err != nil {
		return err
	}
	known := false
	for _, r := range regions {
		known = known || r == c.HomeRegion
	}
	if !known {
		return punch.InvalidField("home_region", "must be one of the database's regions %v, is %q", regions, c.HomeRegion)
	}
	return validZone(c.TimeZone)
}

// Home reads a company's home for the directory. Without a row it returns region.ErrUnknownCompany, or
// region.ErrMaybeMissing when the database may lack companies.
func (db *DB) Home(ctx context.Context, company string) (region.Home, error) {
	ctx = fairshare.For(ctx, "") // punches of any company may join this lookup, so it must not wait for a share
	homes, err := db.homeReads.get(ctx, company)
	home, found := homes[company]
	if err == nil && !found {
		err = db.whyMissing(ctx, company)
	}
	return home, err
}

// readHomes returns the homes of the companies that have a row.
func (db *DB) readHomes(ctx context.Context, companies []string) (homes map[string]region.Home, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		found := make(map[string]region.Home, len(companies))
		var company string
		var row homeRow
		rows, _ := pool.Query(ctx, db.byKey(homesSQL), companies) // the rows hold the error
		_, err := pgx.ForEachRow(rows, append([]any{&company}, row.fields()...), func() error {
			found[company] = row.home(db.location(ctx, row.zone))
			return nil
		})
		if err == nil {
			homes = found
		}
		return err
	})
	return homes, err
}

// whyMissing returns the error for a company that had no row. The company is called unknown only if the table has other
// companies and no restore is awaiting confirmation. The same statement looks for the company again, so that one that was
// created or restored a moment ago is never called unknown.
func (db *DB) whyMissing(ctx context.Context, company string) error {
	var complete bool
	err := db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM companies) AND NOT EXISTS (SELECT 1 FROM companies WHERE company_id = $2)
			AND NOT EXISTS (SELECT 1 FROM controls WHERE name = $1)`, restoredControl, company).Scan(&complete)
	})
	switch {
	case err != nil:
		return err
	case complete:
		return region.ErrUnknownCompany
	default:
		return region.ErrMaybeMissing
	}
}

// homeColumns are the columns of a region.Home, in the order of homeRow.fields.
const homeColumns = `home_region::text, epoch, time_zone, version, suspended, suspended_until, coalesce(rate_limit, 0), suspension_reason`

const homesSQL = `SELECT c.company_id, ` + homeColumns + ` FROM unnest($1::text[]) AS asked (id)
JOIN companies AS c
    ON c.company_id = asked.id`

// homeRow is a row with homeColumns.
type homeRow struct {
	region, zone, reason string
	stored               region.Home // without the fields that home derives
	until                *time.Time
}

func (r *homeRow) fields() []any {
	h := &r.stored
	return []any{&r.region, &h.Epoch, &r.zone, &h.Version, &h.Suspended, &r.until, &h.RateLimit, &r.reason}
}

func (r *homeRow) home(zone *time.Location) region.Home {
	h := r.stored
	h.Region = region.Name(r.region)
	h.Zone = zone
	h.Erased = h.Suspended && state.OfSuspension(r.reason) == state.Erased
	h.Closed = h.Suspended && state.OfSuspension(r.reason) != state.Suspended
	if r.until != nil {
		h.SuspendedUntil = r.until.UTC()
	}
	return h
}

// location loads a zone that was checked when it was stored. If this build does not know the zone, the company's
// punches get the offset of UTC, and the log says so once. Refusing the punches would be worse.
func (db *DB) location(ctx context.Context, name string) *time.Location {
	loc, err := zone.Load(name)
	if err == nil {
		return loc
	}
	if _, logged := db.unknownZones.LoadOrStore(name, true); !logged {
		db.log.ErrorContext(ctx, "punches get the offset of UTC, because this build does not know their company's time zone; "+
			"correct it with `punchclock company set-zone`",
			"zone", name, "error", err)
	}
	return time.UTC
}

// companiesPage is the number of companies per page. A page must be read within one attempt, also
// through a slow gateway.
const companiesPage = 5_000

// Homes passes up to limit companies to put, to preload a directory. It reads pages in the order of the ids and retries
// each page until ctx is done, so that a failed statement costs only one page. A company may be passed twice if its page
// failed halfway.
func (db *DB) Homes(ctx context.Context, limit int, put func(company string, home region.Home)) error {
	return db.homes(ctx, "", limit, companiesPage, put)
}

// ChangedHomes returns the total number of changes to companies. Unless that equals known, it also calls put for every
// company that has ever been changed. A company's version only ever increases, so the sum of all versions changes whenever
// any company does.
func (db *DB) ChangedHomes(ctx context.Context, known int64, put func(string, region.Home)) (changes int64, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, `SELECT coalesce(sum(version - 1), 0)::int8 FROM companies WHERE version > 1`).Scan(&changes)
	})
	if err != nil || changes == known {
		return changes, err
	}
	return changes, db.homes(ctx, ` AND version > 1`, math.MaxInt, companiesPage, put)
}

func (db *DB) homes(ctx context.Context, filter string, limit, page int, put func(company string, home region.Home)) error {
	zones := make(map[string]*time.Location)
	for after := ""; limit > 0; {
		size := min(limit, page)
		read := 0
		last := after
		err := db.query(ctx, startLane, func(ctx context.Context, pool *pool) error {
			read = 0
			last = after
			rows, err := pool.Query(ctx, `SELECT company_id, `+homeColumns+` FROM companies
				WHERE company_id > $1`+filter+` ORDER BY company_id LIMIT $2`, after, size)
			if err != nil {
				return err
			}
			var row homeRow
			_, err = pgx.ForEachRow(rows, append([]any{&last}, row.fields()...), func() error {
				if zones[row.zone] == nil {
					zones[row.zone] = db.location(ctx, row.zone)
				}
				put(last, row.home(zones[row.zone]))
				read++
				return nil
			})
			return err
		})
		if err != nil || read < size {
			return err
		}
		after = last
		limit -= read
	}
	return nil
}

// ListCompanies returns up to limit companies with ids greater than after, in
// the order of their ids.
func (db *DB) ListCompanies(ctx context.Context, after string, limit int) (list []Company, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		list, err = companies(ctx, pool, `WHERE company_id > $1 ORDER BY company_id LIMIT $2`, after, limit)
		return err
	})
	return list, err
}

// Company returns one company, or an UnknownCompany *punch.Error.
func (db *DB) Company(ctx context.Context, id string) (c Company, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		list, err := companies(ctx, pool, `WHERE company_id = $1`, id)
		if err == nil && len(list) == 0 {
			return pgx.ErrNoRows
		}
		if err == nil {
			c = list[0]
		}
		return err
	})
	if errors.Is(err, pgx.ErrNoRows) {
		return c, punch.Errorf(punch.UnknownCompany, "there is no company %s", id)
	}
	return c, err
}

type querier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

const companySQL = `SELECT company_id, name, home_region::text, coalesce(moving_from::text, ''),
	time_zone, epoch, version, created_at,
	suspended, suspended_until, suspension_reason, coalesce(rate_limit, 0), switched_at, switched_by FROM companies `

func companies(ctx context.Context, q querier, where string, args ...any) ([]Company, error) {
	rows, err := q.Query(ctx, companySQL+where, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowToStructByPos[Company])
}

// CreateCompanies creates the companies of the list that do not exist yet, in one transaction, and returns one outcome
// for each company. The outcome is nil when the company was created or exists with the same values, and Conflict when a
// company with other values has the id. The caller must validate the companies and pass each id once.
func (db *DB) CreateCompanies(ctx context.Context, by access.Actor, list []Company) ([]error, error) {
	outcomes := make([]error, len(list))
	err := db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return createCompanies(ctx, by, tx, list, outcomes) })
	if err != nil {
		return nil, fmt.Errorf("create companies: %w", err)
	}
	return outcomes, nil
}

func createCompanies(ctx context.Context, by access.Actor, tx pgx.Tx, list []Company, outcomes []error) error {
	n := len(list)
	ids := make([]string, n)
	names := make([]string, n)
	regions := make([]string, n)
	zones := make([]string, n)
	for i, c := range list {
		ids[i] = c.ID
		names[i] = c.Name
		regions[i] = c.HomeRegion
		zones[i] = c.TimeZone
	}

	actor := by.Logged
	rows, err := tx.Query(ctx, `
		WITH created AS (
			INSERT INTO companies (company_id, name, home_region, time_zone)
			SELECT u.id, u.name, u.region::crdb_internal_region, u.zone
			FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) AS u (id, name, region, zone)
			ON CONFLICT (company_id) DO NOTHING
			RETURNING company_id, home_region, epoch
		), audited AS (
			INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, action, subject)
			SELECT home_region, company_id, statement_timestamp(), gen_random_uuid(), $5::text, $6::text,
				'company', 'created'
			FROM created RETURNING company_id
		)
		INSERT INTO homes (crdb_region, company_id, epoch)
		SELECT home_region, company_id, epoch FROM created
		RETURNING crdb_region::text, company_id, 1::int8`, ids, names, regions, zones, actor.Name, actor.Role)
	if err != nil {
		return err
	}
	created, err := pgx.CollectRows(rows, pgx.RowToStructByPos[feedCounter])
	if err != nil {
		return err
	}
	if err := recordNewCompanies(ctx, tx, created); err != nil {
		return err
	}
	if err := markNewCompanies(ctx, tx, created); err != nil {
		return err
	}

	stored, err := companies(ctx, tx, `WHERE company_id = ANY ($1::text[])`, ids)
	if err != nil {
		return err
	}
	byID := make(map[string]Company, len(stored))
	for _, c := range stored {
		byID[c.ID] = c
	}
	for i, c := range list {
		is := byID[c.ID]
		want := c
		outcomes[i] = nil
		if is.states(time.Now()).Has(state.Erased) {
			outcomes[i] = errIDErased(c.ID)
		} else if is.Name != want.Name || is.HomeRegion != want.HomeRegion || is.TimeZone != want.TimeZone {
			outcomes[i] = punch.Errorf(punch.Conflict, "company %s exists with other values: name %q, home_region %s, time_zone %s",
				c.ID, is.Name, is.HomeRegion, is.TimeZone)
		}
	}
	return nil
}

func validZone(name string) error {
	if _, err := zone.Load(name); err != nil {
		return punch.InvalidField("time_zone", "%s", err)
	}
	return nil
}
