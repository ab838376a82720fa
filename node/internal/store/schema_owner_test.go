package store

import (
	"context"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// managed is a PostgreSQL server as a provider runs it: the customer's account, shop-admin, has CREATEROLE and a password
// and is no superuser. Roles belong to a server, so each test starts its own.
type managed struct {
	*testing.T
	server *cluster.Database
}

const (
	customer = "shop-admin" // needs quotes in SQL
	provider = "postgres"
)

func startManaged(t *testing.T) managed {
	longtest.SkipUnlessKept(t)
	t.Parallel()
	if _, err := cluster.FindEngine(cluster.Postgres); err != nil {
		t.Skip(err)
	}
	server, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres, NoFsync: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Stop(context.Background()) })
	t.Logf("on %s", server.Version)
	access := "hostssl all " + provider + "," + NodeRole + " all cert\nhostssl all all all scram-sha-256\n"
	if err := os.WriteFile(filepath.Join(server.Dir(), "data", "postgres", "pg_hba.conf"), []byte(access), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := server.Restart(t.Context(), cluster.AllRegions); err != nil {
		t.Fatal(err)
	}
	m := managed{t, server}
	m.exec(provider, "clock", `CREATE ROLE "shop-admin" LOGIN CREATEROLE PASSWORD 'secret'`, `ALTER DATABASE clock OWNER TO "shop-admin"`)
	return m
}

func (m managed) url(user, database string) string {
	u, err := url.Parse(m.server.URLOf(database, "us-east"))
	if err != nil {
		m.Fatal(err)
	}
	u.User = url.UserPassword(user, "secret")
	return u.String()
}

func (m managed) connect(user, database string) *pgx.Conn {
	m.Helper()
	conn, err := pgx.Connect(m.Context(), m.url(user, database))
	if err != nil {
		m.Fatal(err)
	}
	m.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

func (m managed) exec(user, database string, statements ...string) {
	m.Helper()
	conn := m.connect(user, database)
	for _, statement := range statements {
		if _, err := conn.Exec(m.Context(), statement); err != nil {
			m.Fatalf("%s: %s: %v", user, statement, err)
		}
	}
}

func (m managed) migrate(user, database string, more ...string) Migrations {
	m.Helper()
	done, err := Migrate(m.Context(), m.url(user, database), slices.Concat(regions, more), testDeps().Log)
	if err != nil {
		m.Fatalf("migrate %s as %s: %v", database, user, err)
	}
	return done
}

func (m managed) mustFail(user, database, want string) {
	m.Helper()
	_, err := Migrate(m.Context(), m.url(user, database), regions, testDeps().Log)
	if err == nil || !strings.Contains(err.Error(), want) {
		m.Errorf("migrate %s as %s: %v, want an error with %q", database, user, err, want)
	}
}

// rights lists the owners of all tables and types, and who else may do what.
func (m managed) rights(database string) []string {
	m.Helper()
	list, err := queryStrings(m.Context(), m.connect(provider, database), `
		SELECT concat_ws(' ', relname, relowner::regrole, (SELECT array_agg(a::text ORDER BY a::text) FROM unnest(relacl) AS a))
		FROM pg_class WHERE relnamespace = 'public'::regnamespace
		UNION SELECT concat_ws(' ', attrelid::regclass, attname, attacl) FROM pg_attribute WHERE attacl IS NOT NULL AND attrelid = 'homes'::regclass
		UNION SELECT concat_ws(' ', typname, typowner::regrole) FROM pg_type WHERE typnamespace = 'public'::regnamespace ORDER BY 1`)
	if err != nil {
		m.Fatal(err)
	}
	return list
}

// applyFirstMigration leaves a database as an early release did.
func (m managed) applyFirstMigration(database string) {
	conn := m.connect(customer, database)
	files, err := fs.Sub(schemas, "schema/postgres")
	if err == nil {
		err = prepareRoles(m.Context(), conn, PostgreSQL, &inventory{})
	}
	if err != nil {
		m.Fatal(err)
	}
	db := stdlib.OpenDB(*conn.Config(), stdlib.OptionAfterConnect(setRole))
	defer db.Close() //nolint:errcheck // all statements have ended
	migrations, err := goose.NewProvider(goose.DialectPostgres, db, files, goose.WithDisableGlobalRegistry(true))
	if err == nil {
		_, err = migrations.UpByOne(m.Context())
	}
	if err != nil {
		m.Fatal(err)
	}
}

func TestAnOwnerMigratesWithoutASuperuser(t *testing.T) {
	m := startManaged(t)
	first, again := m.migrate(customer, "clock"), m.migrate(customer, "clock")
	if len(first.Applied) == 0 || len(again.Applied) != 0 || again.Restored != "" {
		t.Errorf("the first run did %+v and the second %+v", first, again)
	}
	m.exec(customer, "clock", `ALTER ROLE `+OperatorRole+` PASSWORD 'secret'`, `ALTER ROLE `+MigratorRole+` PASSWORD 'secret'`)
	m.exec(provider, "clock", `CREATE DATABASE upgraded OWNER "shop-admin"`, `CREATE DATABASE usual`)
	m.applyFirstMigration("upgraded")
	if done := m.migrate(customer, "upgraded"); len(done.Applied) != len(first.Applied)-1 || done.Restored != "" {
		t.Errorf("the upgrade did %+v, want all but the first of %v", done, first.Applied)
	}

	// The owner has restored a table, and has given the limited roles more than they need.
	m.exec(customer, "clock", `ALTER TABLE companies OWNER TO "shop-admin"`, `ALTER TYPE crdb_internal_region OWNER TO "shop-admin"`,
		`GRANT DELETE ON punches TO `+NodeRole, `ALTER ROLE `+NodeRole+` CREATEROLE`, `GRANT `+MigratorRole+` TO `+OperatorRole,
		`GRANT CREATE ON DATABASE clock TO PUBLIC`, `GRANT CREATE ON SCHEMA public TO PUBLIC`)
	if done := m.migrate(customer, "clock"); done.Restored == "" {
		t.Error("migrate takes the restored database for complete")
	}
	m.migrate(MigratorRole, "clock", "sa-east")
	m.migrate(customer, "upgraded", "sa-east")
	m.migrate(provider, "usual", "sa-east")
	want := m.rights("usual")
	for _, database := range []string{"clock", "upgraded"} {
		if have := m.rights(database); !slices.Equal(have, want) {
			t.Errorf("%s has the rights\n%s\nand a superuser's migration gives\n%s", database, strings.Join(have, "\n"), strings.Join(want, "\n"))
		}
	}

	operator := mustOpen(t, m.server, m.url(OperatorRole, "clock"))
	node := mustOpen(t, m.server, m.server.URLAs(NodeRole, "clock", "us-east"))
	wantCode(t, node.Writer("sa-east").Write(node.ctx, []punch.Item{node.item(operator.company("sa-east"), "sa-east", "anna")})[0], "")
	node.mustRefuse(NodeRole, `DELETE FROM punches`, `CREATE TABLE more (a INT8)`, `CREATE SCHEMA more`, `CREATE ROLE more`)
	if n := node.count(`SELECT count(*) FROM pg_auth_members WHERE member::regrole::text = ANY ($1)`, limited); n != 0 {
		t.Errorf("the limited roles are members of %d others", n)
	}
}

func TestMigrateNamesTheMissingRight(t *testing.T) {
	m := startManaged(t)
	m.exec(provider, "clock", `CREATE ROLE plain LOGIN PASSWORD 'secret'`, `CREATE DATABASE plain OWNER plain`)
	m.mustFail("plain", "plain", "plain lacks CREATEROLE")
	m.mustFail(customer, "plain", `"shop-admin" lacks ownership of the database`)

	// In a database from before PostgreSQL 15 the schema is the superuser's.
	m.exec(provider, "clock", `ALTER SCHEMA public OWNER TO `+provider)
	m.mustFail(customer, "clock", "ownership of the schema public")
	m.exec(provider, "clock", `ALTER SCHEMA public OWNER TO pg_database_owner`)
	m.migrate(customer, "clock")
	m.mustFail("plain", "plain", "GRANT "+MigratorRole+" TO plain")
	m.mustFail("plain", "clock", "connect as "+MigratorRole)

	m.exec(provider, "clock", `ALTER ROLE `+NodeRole+` BYPASSRLS`)
	m.mustFail(customer, "clock", "ALTER ROLE "+NodeRole+" WITH NOBYPASSRLS")
	m.exec(customer, "clock", `GRANT `+MigratorRole+` TO `+NodeRole) // from PostgreSQL 16 on, a REVOKE must name this grantor
	m.migrate(provider, "clock")
	mustOpen(t, m.server, m.url(provider, "clock")).mustRefuse(NodeRole, `DELETE FROM punches`)

	// Another customer of the same server finds the roles.
	m.exec(provider, "clock", `ALTER ROLE plain CREATEROLE`)
	if !strings.HasPrefix(m.server.Version, "15") {
		m.mustFail("plain", "plain", "ADMIN OPTION")
		m.exec(customer, "clock", `GRANT `+MigratorRole+` TO plain`)
	}
	m.migrate("plain", "plain")
}

// Nodes keep sending statements while a restored database is migrated, and each locks several tables before it is refused.
// A migration that waits for one table while it holds others deadlocks with them.
func TestTheMigratorTakesRestoredTablesOneByOne(t *testing.T) {
	m := startManaged(t)
	m.migrate(customer, "clock")
	m.exec(provider, "clock", `REASSIGN OWNED BY `+MigratorRole+` TO "shop-admin"`)
	node := mustOpen(t, m.server, m.url(provider, "clock"))
	node.exec(`BEGIN; LOCK TABLE punches_ap_south IN ACCESS SHARE MODE`)
	ended := make(chan error, 1)
	go func() {
		_, err := Migrate(t.Context(), m.url(customer, "clock"), nil, testDeps().Log)
		ended <- err
	}()
	const locks = `SELECT count(*) FROM pg_locks WHERE locktype = 'relation' AND mode = 'AccessExclusiveLock' AND granted = $1`
	await(t, "migrate waits for the table", func() bool { return node.count(locks, false) > 0 })
	if n := node.count(locks, true); n != 0 {
		t.Errorf("migrate holds %d locks while it waits for another one", n)
	}
	node.exec(`COMMIT`)
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
