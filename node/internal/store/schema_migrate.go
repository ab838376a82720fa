package store

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/lock"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/region"
)

//go:embed schema
var schemas embed.FS

// Migrations says what a migration did.
type Migrations struct {
	Engine  Engine
	Applied []string // file names in order; empty when the schema was up to date
	Version int64    // version of the schema
	Newer   bool     // a newer release made the schema, so a migration changed nothing
	Regions []string // regions of the database
	// Restored is when a migration found that the database was restored from a backup, such as 2026-11-28T09:12:00Z. It is empty
	// once an operator has confirmed that all companies are there.
	Restored string
	// TakenOver lists other applications' tables that a release up to 0.6 has given to the migrator. Only their administrator
	// knows their former owners and privileges.
	TakenOver []string
}

// Migration brings the schema up to date and adds the named regions to the database. The first region becomes the primary
// one. Without names the database must have regions already. It can be repeated, and can run twice at the same
// time. It changes nothing when a newer release has migrated the database. It gives up if one migration takes more than
// 30 minutes. On CockroachDB it returns only when follower reads see the result.
// The first run needs an administrator, who creates the roles and gives the database to the migrator. Later the
// migrator may run it. The first run refuses a database that has another application's tables.
type Migration struct {
	URL     string
	Regions []string
	Log     *slog.Logger
	// Beside allows a database of PostgreSQL that another application uses too. The migration changes none of that application's
	// objects, and neither the database's owner nor the privileges of PUBLIC.
	Beside bool
	// NodesStopped is the caller's promise that no node runs. Without it, a database of a release before the previous one is refused,
	// because the nodes of such a release cannot run beside ours.
	NodesStopped bool
}

// Run carries out the migration.
func (m Migration) Run(ctx context.Context) (Migrations, error) {
	for _, r := range m.Regions {
		if _, err := region.ParseName(r); err != nil {
			return Migrations{}, fmt.Errorf("region %q: %w", r, err)
		}
	}
	var done Migrations
	var applied []string // collected over all attempts, because a later one finds the schema up to date
	var found origin     // what the first attempt found
	err := retryConcurrent(ctx, m.Log, func() (err error) {
		done, err = m.once(ctx, &found)
		applied = append(applied, done.Applied...)
		return err
	})
	done.Applied = applied
	return done, err
}

// retryConcurrent runs a schema change, and retries it with backoff if it collided with another schema change or with the
// locks of punches.
func retryConcurrent(ctx context.Context, log *slog.Logger, change func() error) error {
	for attempt := 1; ; attempt++ {
		err := change()
		// Two runs may create the same thing at the same time, and one of them gets an error. On CockroachDB the other
		// run may change regions for some seconds. Twenty attempts take longer than that.
		if err == nil || attempt == 20 || !isConcurrentDDL(err) || !routine.Sleep(ctx, dbconn.Backoff(dbconn.CauseUnavailable, attempt)) {
			return err
		}
		log.InfoContext(ctx, "the schema or a table is in use by another session; trying again", "error", err)
	}
}

// concurrentDDLCodes are the errors that a migration gets when it collides with another: an object exists already, is
// being changed, or does not exist yet. PostgreSQL returns XX000 when both change a privilege or an owner. 40P01
// (deadlock) and 55P03 (lock timeout) mean that transactions of punches had locked the same tables.
var concurrentDDLCodes = []string{
	"40001", "40P01", "55P03", "42P07", "42710", "23505", "55006", "22023", "55000", "42704", "XX000",
}

func isConcurrentDDL(err error) bool {
	pg, ok := errors.AsType[*pgconn.PgError](err)
	return ok && slices.Contains(concurrentDDLCodes, pg.Code)
}

// migrateConnectTimeout lets a migration go on to the next host when one is frozen or cut off.
const migrateConnectTimeout = 15 * time.Second

func (m Migration) once(whole context.Context, found *origin) (done Migrations, err error) {
	ctx, cancel := context.WithTimeout(whole, migrationTimeout)
	defer cancel()
	cc, err := pgx.ParseConfig(m.URL)
	if err != nil {
		return done, fmt.Errorf("--database-url: %w", err)
	}
	cc.ConnectTimeout = cmp.Or(cc.ConnectTimeout, migrateConnectTimeout)
	version, err := dbconn.Version(ctx, cc)
	if err != nil {
		return done, fmt.Errorf("connect to the database: %w", err)
	}
	done.Engine = CockroachDB
	if !strings.HasPrefix(version, "CockroachDB") {
		done.Engine = PostgreSQL
		if cc, err = dbconn.Primary(ctx, cc, m.Log); err != nil {
			return done, fmt.Errorf("connect to the database: %w", err)
		}
	}
	conn, err := pgx.ConnectConfig(ctx, cc)
	if err != nil {
		return done, fmt.Errorf("connect to the database: %w", err)
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // no statement is running
	// This comes first, because another application's goose_db_version would pass for ours.
	tables, err := readInventory(ctx, conn, done.Engine)
	if err == nil {
		err = tables.checkFirst(done.Engine, m.Beside)
	}
	if err != nil {
		return done, err
	}
	if done.Version, done.Newer, err = readVersion(ctx, conn, done.Engine); err != nil {
		return done, err
	}
	if done.Newer {
		return leaveAlone(ctx, conn, done, m.Regions)
	}
	if err := m.checkOrigin(ctx, conn, done.Version, found); err != nil {
		return done, err
	}
	done.TakenOver = tables.takenOver
	if err := prepareRoles(ctx, conn, done.Engine, &tables); err != nil {
		return done, err
	}
	if done.Engine == CockroachDB {
		if err := awaitServers(ctx, conn, m.Regions, serverPatience, m.Log); err != nil {
			return done, err
		}
		if err := cockroachRegions(ctx, conn, m.Regions); err != nil {
			return done, err
		}
	}
	if err := applySchema(whole, cc, &done, m.Log); err != nil {
		return done, err
	}
	err = completeSchema(whole, conn, m.Regions, *found, &done)
	return done, err
}

// completeSchema takes the steps that follow the migrations.
func completeSchema(ctx context.Context, conn *pgx.Conn, regions []string, found origin, done *Migrations) (err error) {
	ctx, cancel := context.WithTimeout(ctx, migrationTimeout)
	defer cancel()
	if err := pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error { return found.setVersion(ctx, tx) }); err != nil {
		return fmt.Errorf("store the deployment's version: %w", err)
	}
	if done.Engine == PostgreSQL {
		have, err := labels(ctx, conn, done.Engine) // the migrations may have added tables, which need their partitions
		if err != nil {
			return err
		}
		if err := postgresRegions(ctx, conn, append(have, regions...)); err != nil {
			return err
		}
	}
	if done.Regions, err = labels(ctx, conn, done.Engine); err != nil {
		return err
	}
	if err := pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error { return takePrecautions(ctx, tx, done.Regions) }); err != nil {
		return fmt.Errorf("take the precautions after the restore: %w", err)
	}
	if err := applyGrants(ctx, conn, done.Engine); err != nil {
		return err
	}
	if done.Restored, err = restoredAt(ctx, conn); err != nil {
		return err
	}
	if len(done.Regions) == 0 {
		return errors.New("the database has no regions: name them with --regions, the primary one first")
	}
	return awaitFollowers(ctx, conn, done.Engine)
}

// serverPatience bounds the wait for the servers of a region. Servers learn of each other by gossip, about a second after
// they have started. Ten seconds are enough on a busy machine, and short for a person who mistyped a region.
const serverPatience = 10 * time.Second

// awaitServers returns when the gateway knows a server in each region, or with errNoServer once patience has passed. The
// wait is needed because a deployment starts its servers and its migration at the same moment, and a server accepts
// connections before it has learnt of the others.
func awaitServers(ctx context.Context, conn *pgx.Conn, regions []string, patience time.Duration, log *slog.Logger) error {
	deadline := time.Now().Add(patience)
	for _, r := range regions {
		for attempt := 1; ; attempt++ {
			err := requireServer(ctx, conn, r)
			if err == nil {
				break
			}
			if !errors.Is(err, errNoServer) || time.Now().After(deadline) {
				return err
			}
			if attempt == 1 {
				log.InfoContext(ctx, "waiting for the servers of a region", "region", r)
			}
			if !routine.Sleep(ctx, regionPollInterval) {
				return err
			}
		}
	}
	return nil
}

func applySchema(ctx context.Context, cc *pgx.ConnConfig, done *Migrations, log *slog.Logger) error {
	files, err := fs.Sub(schemas, "schema/"+string(done.Engine))
	if err != nil {
		return err
	}
	// The lock is a row of a table, because CockroachDB has no advisory locks. Its holder renews it every 5 s. It is
	// free again 30 s after its holder died.
	locker, err := lock.NewPostgresTableLocker(
		lock.WithTableLogger(log),
		lock.WithTableLeaseDuration(30*time.Second), lock.WithTableHeartbeatInterval(5*time.Second),
		lock.WithTableLockTimeout(time.Second, 120))
	if err != nil {
		return err
	}
	db := stdlib.OpenDB(*cc, stdlib.OptionAfterConnect(func(ctx context.Context, conn *pgx.Conn) error {
		if err := setRole(ctx, conn); err != nil || done.Engine == CockroachDB {
			return err
		}
		_, err := conn.Exec(ctx, migrationLockTimeout)
		return err
	}))
	defer db.Close() //nolint:errcheck // all statements have ended
	provider, err := goose.NewProvider(goose.DialectPostgres, db, files,
		goose.WithLocker(locker), goose.WithSlog(log), goose.WithDisableGlobalRegistry(true))
	if err != nil {
		return fmt.Errorf("schema: %w", err)
	}
	if err := applyEach(ctx, provider, migrationTimeout, done, log); err != nil {
		return fmt.Errorf("schema: %w", err)
	}
	done.Version, err = provider.GetDBVersion(ctx)
	return err
}

// migrationTimeout limits one migration, and separately the steps before and after the migrations. Across three regions
// each schema change can take CockroachDB a minute, and the longest migration has 19 of them. A limit on all migrations
// together would have to grow with each release.
const migrationTimeout = 30 * time.Minute

// On PostgreSQL, a migration that waits for a table's lock makes every later statement on that table wait behind it. One
// forgotten transaction or a running backup would so stop all companies. A migration therefore gives up its place in the
// queue, and tries again after a pause. It waits longer than the second after which autovacuum gives way.
const (
	migrationLockTimeout = `SET lock_timeout = '1500ms'`
	migrationLockPause   = 5 * time.Second
)

func applyNext(ctx context.Context, provider *goose.Provider, log *slog.Logger) (*goose.MigrationResult, error) {
	for {
		result, err := provider.UpByOne(ctx)
		if pg, ok := errors.AsType[*pgconn.PgError](err); !ok || pg.Code != "55P03" {
			return result, err
		}
		log.WarnContext(ctx, "a migration waits for another session's transaction; see RUNBOOK.md#postgresql-sessions-wait-for-a-lock")
		if !routine.Sleep(ctx, migrationLockPause) {
			return nil, fmt.Errorf("another session keeps a table locked: %w", ctx.Err())
		}
	}
}

// applyEach applies the pending migrations, each within its own time limit.
func applyEach(ctx context.Context, provider *goose.Provider, limit time.Duration, done *Migrations, log *slog.Logger) error {
	for {
		step, cancel := context.WithTimeout(ctx, limit)
		result, err := applyNext(step, provider, log)
		late := step.Err() != nil && ctx.Err() == nil
		cancel()
		switch {
		case err == nil:
			done.Applied = append(done.Applied, result.Source.Path)
		case errors.Is(err, goose.ErrNoNextVersion):
			return nil
		case late:
			return fmt.Errorf("a migration has taken more than %s; run `punchclock migrate` again to continue with it: %w", limit, err)
		default:
			return err
		}
	}
}

// labelsSQL lists the database's regions in the order in which they were added. PostgreSQL cannot remove a label, so a
// label counts as a region when it has a partition.
var labelsSQL = map[Engine]string{
	CockroachDB: `SELECT unnest(enum_range(NULL::crdb_internal_region))::text`,
	PostgreSQL: `SELECT e.enumlabel::text FROM pg_enum e WHERE e.enumtypid = 'crdb_internal_region'::regtype AND EXISTS (
		SELECT 1 FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
		WHERE i.inhparent = 'homes'::regclass AND pg_get_expr(c.relpartbound, c.oid) = 'FOR VALUES IN (' || quote_literal(e.enumlabel) || ')')
		ORDER BY e.enumsortorder`,
}

func labels(ctx context.Context, conn querier, engine Engine) ([]string, error) {
	rows, err := conn.Query(ctx, labelsSQL[engine])
	if err != nil {
		return nil, fmt.Errorf("read the database's regions: %w", err)
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

// cockroachRegions adds missing regions. From three regions on, it makes the database survive the loss of one.
func cockroachRegions(ctx context.Context, conn *pgx.Conn, regions []string) error {
	database := pgx.Identifier{conn.Config().Database}.Sanitize()
	have, err := cockroachHas(ctx, conn, database)
	if err != nil {
		return err
	}
	for _, r := range regions {
		name := pgx.Identifier{r}.Sanitize()
		statement := `ALTER DATABASE ` + database + ` ADD REGION IF NOT EXISTS ` + name
		switch {
		case slices.Contains(have, r):
			continue
		case len(have) == 0:
			statement = `ALTER DATABASE ` + database + ` SET PRIMARY REGION ` + name
		}
		if _, err := conn.Exec(ctx, statement); err != nil {
			return fmt.Errorf("%s: %w", statement, err)
		}
		have = append(have, r)
	}
	// Another migration may have added regions, or may have stopped before this step.
	if have, err = cockroachHas(ctx, conn, database); err != nil || len(have) < minRegions {
		return err
	}
	var goal string
	if err := conn.QueryRow(ctx, `SELECT survival_goal FROM [SHOW SURVIVAL GOAL FROM DATABASE `+database+`]`).Scan(&goal); err != nil {
		return fmt.Errorf("read the database's survival goal: %w", err)
	}
	if goal == "region" {
		return nil
	}
	statement := `ALTER DATABASE ` + database + ` SURVIVE REGION FAILURE`
	if _, err := conn.Exec(ctx, statement); err != nil {
		return fmt.Errorf("%s: %w", statement, err)
	}
	return nil
}

func cockroachHas(ctx context.Context, conn *pgx.Conn, database string) ([]string, error) {
	rows, err := conn.Query(ctx, `SELECT region FROM [SHOW REGIONS FROM DATABASE `+database+`]`)
	if err != nil {
		return nil, fmt.Errorf("read the database's regions: %w", err)
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

// postgresRegions adds an enum label for each region, and a partition of every regional table, including tables that a
// newer release has added.
func postgresRegions(ctx context.Context, conn *pgx.Conn, regions []string) error {
	tables, err := regionalTables(ctx, conn)
	if err != nil {
		return err
	}
	for _, r := range regions {
		label := strings.ReplaceAll(r, "'", "''") // ParseName allows no quotes; escape them in case that changes
		statements := []string{`ALTER TYPE crdb_internal_region ADD VALUE IF NOT EXISTS '` + label + `'`}
		for _, table := range tables {
			statements = append(statements, `CREATE TABLE IF NOT EXISTS `+partition(table, r)+` PARTITION OF `+table+` FOR VALUES IN ('`+label+`')`)
		}
		for _, s := range statements {
			if _, err := conn.Exec(ctx, s); err != nil {
				return fmt.Errorf("%s: %w", s, err)
			}
		}
	}
	return tuneVacuum(ctx, conn, tables)
}

// partition returns the name of a table's partition for a region on PostgreSQL.
func partition(table, region string) string {
	return pgx.Identifier{table + "_" + strings.ReplaceAll(region, "-", "_")}.Sanitize()
}
