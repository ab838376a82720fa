package store

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// The same tests run on every engine of this machine. They share one database of each.
var (
	servers   = map[string]*testdb.Server{} // by engine
	databases []*cluster.Database
)

func TestMain(m *testing.M) { os.Exit(testMain(m)) }

func testMain(m *testing.M) int {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	for _, engine := range cluster.Engines() {
		server, err := testdb.Open(ctx, engine.Name, regions, Migrate)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
		defer server.Close(context.Background()) //nolint:errcheck // the tests have reported
		db, err := server.Migrated(ctx, regions...)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
		servers[engine.Name] = server
		databases = append(databases, db)
	}
	if len(databases) == 0 {
		fmt.Fprintln(os.Stderr, "no database engine was found: run scripts/setup")
		return 1
	}
	// Most tests wait for the database or for a timeout. The command line may still say otherwise.
	_ = flag.Set("test.parallel", "4") // the name is a constant of the testing package
	return m.Run()
}

var regions = []string{"us-east", "eu-west", "ap-south"}

// onEveryEngine runs a test on each engine in parallel.
func onEveryEngine(t *testing.T, test func(t *testing.T, s *testStore)) {
	longtest.SkipUnlessKept(t)
	t.Parallel()
	for _, db := range databases {
		t.Run(db.Engine, func(t *testing.T) {
			t.Parallel()
			t.Logf("on %s", db.Version)
			test(t, mustOpen(t, db, db.URL("us-east")))
		})
	}
}

// testStore is a database with tools for the tests.
type testStore struct {
	*DB
	tb     testing.TB
	ctx    context.Context
	server *cluster.Database
	admin  *pgx.Conn
}

func mustOpen(tb testing.TB, server *cluster.Database, url string) *testStore {
	tb.Helper()
	longtest.SkipUnlessKept(tb)
	ctx := longtest.Context(tb)
	db, err := Open(ctx, testConfig(url), testDeps())
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(db.Close)
	db.upgrade.Store(&Upgrade{Version: upgrade.Newest}) // as CheckSchema finds a new database
	admin, err := pgx.Connect(ctx, server.URLOf(mustParse(tb, url).Database, "us-east"))
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = admin.Close(context.Background()) })
	return &testStore{DB: db, tb: tb, ctx: ctx, server: server, admin: admin}
}

// emptyDatabase returns a new database without tables on the store's server.
func (s *testStore) emptyDatabase() *cluster.Database {
	s.tb.Helper()
	db, err := servers[s.server.Engine].Empty(s.ctx)
	if err != nil {
		s.tb.Fatal(err)
	}
	return db
}

// mustOwnDatabase opens a new, migrated database on the server of s.
func mustOwnDatabase(t *testing.T, s *testStore) *testStore {
	t.Helper()
	db, err := servers[s.server.Engine].Migrated(s.ctx, regions...)
	if err != nil {
		t.Fatal(err)
	}
	return mustOpen(t, db, db.URL("us-east"))
}

// longOnCockroach makes a test a long test on CockroachDB, if it also runs on PostgreSQL.
func (s *testStore) longOnCockroach(reason string) {
	s.tb.Helper()
	if s.Engine == CockroachDB && len(databases) > 1 {
		longtest.Skip(s.tb, reason)
	}
}

func testConfig(url string) Config {
	// The store has the tempo of tests, as a test's node has. A test of a timeout sets its own.
	return Config{
		URL: url, ConnectionsPerHome: 4, ReadConnections: 4, ConnectTimeout: 2 * time.Second,
		AttemptTimeout: tempo.ForTests().Limit(5 * time.Second), Tempo: tempo.ForTests(),
	}
}

func testDeps() Deps {
	return Deps{Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()}
}

// mustOpenWith opens the same database with another configuration.
func (s *testStore) mustOpenWith(cfg Config, deps Deps) *DB {
	s.tb.Helper()
	db, err := Open(s.ctx, cfg, deps)
	if err != nil {
		s.tb.Fatal(err)
	}
	s.tb.Cleanup(db.Close)
	return db
}

// logs collects log lines.
type logs struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logs) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *logs) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func (l *logs) deps() Deps {
	deps := testDeps()
	deps.Log = slog.New(slog.NewTextHandler(l, nil))
	return deps
}

// await polls until done, for as long as the test may run.
func await(tb testing.TB, what string, done func() bool) {
	tb.Helper()
	for ctx := longtest.Context(tb); !done(); time.Sleep(10 * time.Millisecond) {
		if ctx.Err() != nil {
			tb.Fatalf("timeout while waiting until %s", what)
		}
	}
}

// awaitPolls returns when polls and other follower reads see everything that has been committed so far.
func (s *testStore) awaitPolls() {
	s.tb.Helper()
	s.must(testdb.AwaitFollowers(s.ctx, s.admin))
}

// company creates a company for the test and returns its id.
func (s *testStore) company(home string) string {
	return s.companyWithID("c-"+punch.NewID().String(), home)
}

func (s *testStore) companyWithID(id, home string) string {
	s.tb.Helper()
	c := Company{ID: id, Name: s.tb.Name(), HomeRegion: home, TimeZone: "Europe/Berlin"}
	outcomes, err := s.CreateCompanies(s.ctx, anOperator, []Company{c})
	if err != nil || outcomes[0] != nil {
		s.tb.Fatalf("create %v: %v, %v", c, err, outcomes)
	}
	return c.ID
}

// item makes a punch as dispatch does.
func (s *testStore) item(company, home, employee string) punch.Item {
	p := punch.Stamped(punch.Request{Company: company, Employee: employee, ID: punch.NewID(), Kind: punch.In},
		time.Now(), "eu-west", fmt.Sprintf("%032x", time.Now().UnixNano()))
	p.Route = punch.Route{HomeRegion: home, Epoch: 1, Zone: "Europe/Berlin", UTCOffset: 3600}
	return punch.Item{Ctx: s.ctx, Punch: p}
}

// count returns the number that a query selects.
func (s *testStore) count(query string, args ...any) (n int) {
	s.tb.Helper()
	if err := s.admin.QueryRow(s.ctx, query, args...).Scan(&n); err != nil {
		s.tb.Fatalf("%s: %v", query, err)
	}
	return n
}

func (s *testStore) exec(sql string, args ...any) {
	s.tb.Helper()
	if _, err := s.admin.Exec(s.ctx, sql, args...); err != nil {
		s.tb.Fatalf("%s: %v", sql, err)
	}
}

func wantCode(tb testing.TB, o punch.Outcome, want punch.Code) {
	tb.Helper()
	if got := punch.CodeOf(o.Err); got != want {
		tb.Fatalf("outcome is %q (%v), want %q", got, o.Err, want)
	}
}

func TestLeaks(t *testing.T) {
	// The goroutines of the test databases live until the last test. All goroutines of a DB must end with it.
	before := goleak.IgnoreCurrent()
	db, err := Open(context.Background(), testConfig(databases[0].URL("us-east")), testDeps())
	if err != nil {
		t.Fatal(err)
	}
	db.Writer("us-east").Write(context.Background(), nil)
	db.Close()
	ofTheRelay := goleak.IgnoreAnyFunction("github.com/punchclock/punchclock/node/lab/sqlrelay.(*history).record")
	goleak.VerifyNone(t, before, ofTheRelay)
}

func mustParse(tb testing.TB, dsn string) *pgx.ConnConfig {
	tb.Helper()
	cfg, err := pgx.ParseConfig(dsn)
	if err != nil {
		tb.Fatal(err)
	}
	return cfg
}

// Migrate is schematest.Migrate, which this package cannot import.
func Migrate(ctx context.Context, url string, regions []string, log *slog.Logger) (Migrations, error) {
	return Migration{URL: url, Regions: regions, Log: log}.Run(ctx)
}
