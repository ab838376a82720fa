package rehome_test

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

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/cluster/rehome"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// The tests run on every engine that cluster.Engines finds. CockroachDB has servers in a fourth region, which only some
// databases use.
var (
	servers   = map[string]*testdb.Server{} // by engine
	databases []*cluster.Database
	regions   = []string{"us-east", "eu-west", "ap-south"}
)

const fourth = "eu-north"

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(mainFunc(func() int { return testMain(m) }))
}

// mainFunc makes goleak wait until the databases have stopped.
type mainFunc func() int

func (f mainFunc) Run() int { return f() }

func testMain(m *testing.M) int {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	for _, engine := range cluster.Engines() {
		server, err := testdb.Open(ctx, engine.Name, append(regions[:3:3], fourth), schematest.Migrate)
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
	_ = flag.Set("test.parallel", "3") // the name is a constant of the testing package
	return m.Run()
}

var discard = slog.New(slog.DiscardHandler)

// onEveryEngine runs a test on each engine in parallel.
func onEveryEngine(t *testing.T, test func(t *testing.T, s *testStore)) {
	longtest.SkipUnlessKept(t)
	t.Parallel()
	for _, db := range databases {
		t.Run(db.Engine, func(t *testing.T) {
			t.Parallel()
			test(t, mustOpen(t, db, db.URL(regions[0])))
		})
	}
}

// testStore is a database with tools for the tests.
type testStore struct {
	*store.DB
	t      *testing.T
	ctx    context.Context
	server *cluster.Database
	url    string
	admin  *pgx.Conn
}

func mustOpen(t *testing.T, server *cluster.Database, url string) *testStore {
	t.Helper()
	longtest.SkipUnlessKept(t)
	s := &testStore{t: t, ctx: longtest.Context(t), server: server, url: url}
	s.DB = s.open()
	s.admin = s.connect()
	return s
}

// open opens the database for a node and a mover together.
func (s *testStore) open() *store.DB {
	s.t.Helper()
	db, err := store.Open(s.ctx, store.Config{
		URL: s.url, ConnectionsPerHome: 4, ReadConnections: 4, MoveConnections: 4,
		ConnectTimeout: 2 * time.Second, AttemptTimeout: 5 * time.Second,
	}, store.Deps{Log: slog.New(stepLog{slog.DiscardHandler}), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()})
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(db.Close)
	return db
}

func (s *testStore) connect() *pgx.Conn {
	s.t.Helper()
	cfg, err := pgx.ParseConfig(s.url)
	if err != nil {
		s.t.Fatal(err)
	}
	conn, err := pgx.ConnectConfig(s.ctx, cfg)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

func (s *testStore) exec(sql string, args ...any) {
	s.t.Helper()
	if _, err := s.admin.Exec(s.ctx, sql, args...); err != nil {
		s.t.Fatalf("%s: %v", sql, err)
	}
}

func (s *testStore) count(query string, args ...any) (n int) {
	s.t.Helper()
	if err := s.admin.QueryRow(s.ctx, query, args...).Scan(&n); err != nil {
		s.t.Fatalf("%s: %v", query, err)
	}
	return n
}

// company creates a company for the test and returns its id.
func (s *testStore) company(home string) string {
	s.t.Helper()
	c := store.Company{ID: "c-" + punch.NewID().String(), Name: s.t.Name(), HomeRegion: home, TimeZone: "Europe/Berlin"}
	outcomes, err := s.CreateCompanies(s.ctx, access.Operator("test"), []store.Company{c})
	if err != nil || outcomes[0] != nil {
		s.t.Fatalf("create %v: %v, %v", c, err, outcomes)
	}
	return c.ID
}

// item makes a punch as dispatch does, with an id of the given time.
func item(ctx context.Context, m region.Move, employee string, at time.Time) punch.Item {
	p := punch.Stamped(punch.Request{Company: m.Company, Employee: employee, ID: punch.IDAt(at), Kind: punch.In, Note: "ü " + employee},
		time.Now(), "eu-west", fmt.Sprintf("%032x", time.Now().UnixNano()))
	return routed(punch.Item{Ctx: ctx, Punch: p}, m)
}

// routed returns the same request with another route.
func routed(i punch.Item, m region.Move) punch.Item {
	i.Route = punch.Route{HomeRegion: string(m.Home), Epoch: m.Epoch, Zone: "Europe/Berlin", UTCOffset: 3600}
	return i
}

// again returns another request for the same punch with another route.
func again(i punch.Item, m region.Move) punch.Item {
	i.Stamp = punch.Stamp{ReceivedAt: i.ReceivedAt.Add(time.Second), EntryRegion: "ap-south", TraceID: "another"}
	return routed(i, m)
}

func (s *testStore) where(company string) region.Move {
	s.t.Helper()
	m, err := s.Where(s.ctx, company)
	if err != nil {
		s.t.Fatal(err)
	}
	return m
}

// write records one punch and returns its receipt.
func (s *testStore) write(i punch.Item) punch.Receipt {
	s.t.Helper()
	o := s.Writer(i.HomeRegion).Write(s.ctx, []punch.Item{i})[0]
	if o.Err != nil {
		s.t.Fatalf("write %s at %s, epoch %d: %v", i.Employee, i.HomeRegion, i.Epoch, o.Err)
	}
	return o.Receipt
}

// fill records n punches of the company, spread over a week. It returns the punches and their receipts.
func (s *testStore) fill(company string, n int) (items []punch.Item, receipts []punch.Receipt) {
	s.t.Helper()
	m := s.where(company)
	for i := range n {
		items = append(items, item(s.ctx, m, fmt.Sprintf("e%d", i%50), time.Now().Add(-time.Duration(i)*10*time.Minute)))
	}
	for from := 0; from < n; from += 500 {
		for _, o := range s.Writer(string(m.Home)).Write(s.ctx, items[from:min(from+500, n)]) {
			if o.Err != nil {
				s.t.Fatal(o.Err)
			}
			receipts = append(receipts, o.Receipt)
		}
	}
	return items, receipts
}

// wantReceipts repeats all punches with the present route, and wants the first receipts.
func (s *testStore) wantReceipts(items []punch.Item, receipts []punch.Receipt) {
	s.t.Helper()
	m := s.where(items[0].Company)
	retries := make([]punch.Item, len(items))
	for i := range items {
		retries[i] = again(items[i], m)
	}
	for i, o := range s.Writer(string(m.Home)).Write(s.ctx, retries) {
		want := receipts[i]
		want.Replayed = true
		if o.Err != nil || o.Receipt != want {
			s.t.Fatalf("sent again: %+v, %v\nwant %+v", o.Receipt, o.Err, want)
		}
	}
}

// wantRows checks that the company has n rows in the given region, none elsewhere, and one for each key.
func (s *testStore) wantRows(company, in string, n int) {
	s.t.Helper()
	const total = `SELECT count(*) FROM punches WHERE company_id = $1`
	all, there := s.count(total, company), s.count(total+` AND crdb_region = $2::text::crdb_internal_region`, company, in)
	distinct := s.count(`SELECT count(*) FROM (SELECT DISTINCT employee_id, punch_id FROM punches WHERE company_id = $1) AS d`, company)
	if all != n || there != n || distinct != n {
		s.t.Fatalf("%d rows, %d of them in %s, %d identities; want %d of each", all, there, in, distinct, n)
	}
}

func (s *testStore) mover(cfg rehome.Config) *rehome.Mover {
	s.t.Helper()
	return s.moverOn(s.DB, cfg)
}

func (s *testStore) moverOn(db *store.DB, cfg rehome.Config) *rehome.Mover {
	s.t.Helper()
	m, err := rehome.New(cfg, rehome.Deps{Store: db, Log: discard, Meter: metricnoop.NewMeterProvider()})
	if err != nil {
		s.t.Fatal(err) // its settings are constants
	}
	return m
}

func wantCode(t *testing.T, err error, want punch.Code) {
	t.Helper()
	if got := punch.CodeOf(err); got != want {
		t.Fatalf("got %q (%v), want %q", got, err, want)
	}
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
