package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// companyView is a transaction together with the company whose rows it reads or changes. Its methods expand HERE in a
// statement and supply the parameters $1 to $3, so a statement's own parameters start at $4; see expandHere.
type companyView struct {
	tx *dbconn.Tx
	// home and from are the regions that have rows of the company. They are equal unless the company is moving.
	home, from string
	company    string
	// deployed says which documents the transaction may store. Only withCompanyLock sets it, so other transactions can store only
	// what the previous release reads.
	deployed upgrade.Version
}

// homeView is the view of a transaction that has checked that the company is at home and not moving, as lockSheet does.
func homeView(tx pgx.Tx, home region.Name, company string) *companyView {
	return &companyView{tx: pipelineOf(tx), home: string(home), from: string(home), company: company}
}

// readCompany runs do in a read-only transaction at the company's home, and returns how old the rows may be. It returns
// NotHome when the home is in another region. do may run more than once.
//
// Without look.Fresh the read trades freshness for latency and for less load on the servers that write punches:
// CockroachDB responds from the nearest follower with rows that are a few seconds old, and PostgreSQL from the local
// standby if there is one. Within InSnapshot, look has no effect.
func (db *DB) readCompany(ctx context.Context, home, company string, look board.Look, do func(context.Context, *companyView) error) (age time.Duration, err error) {
	if held, found := ctx.Value(heldSnapshotKey{}).(*heldSnapshot); found && held.company == company {
		return 0, db.readHeld(ctx, held, do)
	}
	lag, err := db.readNearby(fairshare.For(ctx, company), home, look, func(ctx context.Context, pool *pool) error {
		age, err = db.readCompanyOnce(ctx, pool, home, company, look, do)
		if errors.Is(err, errNoFence) && !look.Fresh && db.Engine == CockroachDB {
			// The company may have been created or moved here within the last seconds, which a follower read does not see
			// yet.
			age, err = db.readCompanyOnce(ctx, pool, home, company, board.Look{Fresh: true}, do)
		}
		return err
	})
	switch {
	case errors.Is(err, errNoFence), dbconn.Classify(err) == dbconn.CauseNoRegion:
		return 0, notHome(0)
	case err != nil:
		return 0, unreadable(err)
	}
	if look.Fresh {
		memoize(ctx, homeKey(company), region.Name(home))
	}
	return age + lag, nil
}

// errNoFence says that the company has no row in homes for the region. It wraps pgx.ErrNoRows so that it is not retried.
var errNoFence = fmt.Errorf("the company's home is not here: %w", pgx.ErrNoRows)

// readNearby runs do on PostgreSQL's local standby if look allows that, and otherwise in the home's readLane. It returns
// how old the rows may be. After any failure on the standby it falls back to the primary, because the standby may not
// have a new company yet, or may have cancelled the read in order to replay the log.
func (db *DB) readNearby(
	ctx context.Context, home string, look board.Look, do func(context.Context, *pool) error,
) (lag time.Duration, err error) {
	if g, age := db.gateways.Standby(); g != nil && (!look.Fresh || look.Nearby) {
		// The standby has slots of its own, because reads on the primary hold theirs while they wait for the synchronous
		// standby.
		err := db.inReadSlot(ctx, home+" on the standby", func() error {
			_, err := db.gateways.TryPatiently(ctx, g, g.Reads, attemptTimeout(ctx, g.Reads.Attempt, 2), func(ctx context.Context) error {
				if look.Fresh {
					age = 0
					if !db.gateways.CatchUp(ctx, g) {
						return errBehind
					}
				}
				return do(dbconn.OnAnyServer(ctx), g.Reads)
			})
			return err
		})
		if err == nil {
			return age, nil
		}
	}
	return 0, db.query(ctx, readLane(home), do)
}

var errBehind = errors.New("the standby is behind the primary")

// beginFollowerRead has a high priority, because even a read of old rows would otherwise wait for a transaction that has been
// writing since before their time.
const beginFollowerRead = `BEGIN PRIORITY HIGH AS OF SYSTEM TIME follower_read_timestamp()`

// snapshot runs do in a read-only transaction. Unless fresh is set, CockroachDB reads from the nearest follower.
func (db *DB) snapshot(ctx context.Context, pool *pool, fresh bool, do func(*dbconn.Tx) error) error {
	if db.Engine != CockroachDB {
		return dbconn.Read(ctx, pool.Pool, do)
	}
	options := pgx.TxOptions{AccessMode: pgx.ReadOnly}
	if !fresh {
		options = pgx.TxOptions{BeginQuery: beginFollowerRead}
	}
	return pgx.BeginTxFunc(ctx, pool, options, func(tx pgx.Tx) error { return dbconn.Within(ctx, tx, do) })
}

var errMoving = errors.New("the company has rows in another region than the statements assumed")

// readCompanyOnce runs do in one snapshot. To save a round trip it sends the read of the fence together with the first
// statements of do, which assume that the company is not moving. If the fence says otherwise, those statements fail
// before do sees a row, and do runs again with both regions.
func (db *DB) readCompanyOnce(
	ctx context.Context, pool *pool, home, company string, look board.Look, do func(context.Context, *companyView) error,
) (age time.Duration, err error) {
	seconds := `0::float8`
	if db.Engine == CockroachDB && !look.Fresh {
		seconds = `extract(epoch FROM clock_timestamp())::float8 - (cluster_logical_timestamp() / 1e9)::float8`
	}
	v := &companyView{home: home, from: home, company: company}
	checkFence := func(row pgx.Row) error {
		var moving *string
		var old float64
		if err := row.Scan(&moving, &old); isNoRows(err) {
			return errNoFence
		} else if err != nil {
			return err
		}
		if from := *cmp.Or(moving, &home); from != v.from {
			v.from = from
			return errMoving
		}
		age = max(0, time.Duration(old*float64(time.Second)))
		return nil
	}
	for err = errMoving; errors.Is(err, errMoving); {
		err = db.snapshot(ctx, pool, look.Fresh, func(tx *dbconn.Tx) error {
			v.tx = tx
			tx.Queue(`SELECT moving_from::text, `+seconds+` FROM homes
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`, home, company).QueryRow(checkFence)
			return do(ctx, v)
		})
	}
	return age, err
}

// query runs a statement whose first parameters are the home, the region that may still have rows, and the company.
func (v *companyView) query(ctx context.Context, sql string, args ...any) (pgx.Rows, error) {
	return v.tx.Query(ctx, expandHere(sql, v.home, v.from), append([]any{v.home, v.from, v.company}, args...)...)
}

// expectPage tells CockroachDB's optimizer to expect at least limit rows. It must come before a statement that has both a
// filter and a limit. If the optimizer expects fewer rows than the limit, as it does for today's rows or a new company's,
// it fetches all rows that follow, up to 10 MB for each page. The setting makes all indexes seem equally good, so the
// statement must have one index that suits it best without statistics.
func (db *DB) expectPage(ctx context.Context, v *companyView, limit int) error {
	if db.Engine != CockroachDB {
		return nil
	}
	_, err := v.tx.Exec(ctx, `SET LOCAL optimizer_min_row_count = `+strconv.Itoa(limit))
	return err
}

// planForArguments keeps PostgreSQL from using generic plans in this transaction. A generic plan expects a range of dates
// to hold few days, so it reads the whole range for each page. CockroachDB's connections always have this setting.
func (db *DB) planForArguments(v *companyView) {
	if db.Engine != CockroachDB {
		v.tx.Queue(`SET LOCAL plan_cache_mode = force_custom_plan`)
	}
}

// expandHere replaces HERE(t) in a statement with the condition that finds a company's rows in the table t. $1 is the
// home, $2 is the region that the company is moving from, or the home again, and $3 is the company.
//
// The condition names both regions only while the company is moving, because with two regions the database must sort the
// rows that it finds.
func expandHere(sql, home, from string) string {
	here := `TABLE.crdb_region = $1::text::crdb_internal_region AND $2::text IS NOT NULL AND TABLE.company_id = $3`
	if from != home {
		here = `TABLE.crdb_region IN ($1::text::crdb_internal_region, $2::text::crdb_internal_region) AND TABLE.company_id = $3`
	}
	for {
		before, rest, found := strings.Cut(sql, "HERE(")
		if !found {
			return sql
		}
		table, after, _ := strings.Cut(rest, ")")
		sql = before + strings.ReplaceAll(here, "TABLE", table) + after
	}
}

// collect reads all rows of a statement.
func (v *companyView) collect[T any](ctx context.Context, scan func(pgx.CollectableRow) (T, error), sql string, args ...any) ([]T, error) {
	rows, err := v.query(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, scan)
}

// exec runs a statement that changes rows, as query does, and returns their number.
func (v *companyView) exec(ctx context.Context, sql string, args ...any) (int, error) {
	rows, err := v.query(ctx, sql, args...)
	if err != nil {
		return 0, err
	}
	rows.Close()
	return int(rows.CommandTag().RowsAffected()), rows.Err()
}

// refuseIfMoving is for a read whose statements look at one region only, and so could miss rows during a move.
func (v *companyView) refuseIfMoving(retryAfter time.Duration) error {
	if v.from != v.home {
		return punch.Retryable(punch.Unavailable, retryAfter, "the company is moving to another region; try again when it has arrived", nil)
	}
	return nil
}
