package api

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const testHome = "eu-west"

// database is the PostgreSQL database that the tests of this package share. The first test that needs it starts it.
var database struct {
	once   sync.Once
	err    error
	server *testdb.Server
	url    string
	store  *store.DB
	sql    *pgxpool.Pool
}

func TestMain(m *testing.M) { goleak.VerifyTestMain(closingDatabase{m}) }

// closingDatabase stops the database after the tests, and before the search for leaked goroutines.
type closingDatabase struct{ *testing.M }

func (m closingDatabase) Run() int {
	status := m.M.Run()
	if database.sql != nil {
		database.sql.Close()
	}
	if database.store != nil {
		database.store.Close()
	}
	if database.server != nil {
		if err := database.server.Close(context.Background()); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
	}
	return status
}

func startDatabase(ctx context.Context) (err error) {
	if database.server, err = testdb.Open(ctx, cluster.Postgres, []string{testHome}, schematest.Migrate); err != nil {
		return err
	}
	migrated, err := database.server.Migrated(ctx, testHome)
	if err != nil {
		return err
	}
	database.url = migrated.URL(testHome)
	if database.sql, err = pgxpool.New(ctx, database.url); err != nil {
		return err
	}
	if database.store, err = openStore(ctx, database.url); err != nil {
		return err
	}
	return database.store.CheckSchema(ctx)
}

func openStore(ctx context.Context, url string) (*store.DB, error) {
	cfg := store.Config{URL: url, ConnectionsPerHome: 2, ReadConnections: 4, MoveConnections: 2, ConnectTimeout: time.Minute, AttemptTimeout: time.Minute}
	return store.Open(ctx, cfg, store.Deps{Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()})
}

// shop is a company in Berlin that belongs to one test. It also stands in for the node's directory and folder, so its days change
// only when the test folds them.
type shop struct {
	tb    testing.TB
	id    string
	store *store.DB
	// fail, if it is set, is called before each read or write at the company's home.
	fail func() error

	mu   sync.Mutex            // guards told
	told []attendance.Decision // what the folder was told of corrections
}

// newShop returns a company without people.
func newShop(tb testing.TB) *shop {
	tb.Helper()
	longtest.SkipUnlessKept(tb)
	database.once.Do(func() { database.err = startDatabase(context.Background()) })
	s := &shop{tb: tb, id: "c-" + punch.NewID().String(), store: database.store}
	s.must(database.err)
	s.create()
	return s
}

func (s *shop) create() {
	s.tb.Helper()
	outcomes, err := s.store.CreateCompanies(s.tb.Context(), access.Operator("test"), []store.Company{{ID: s.id, Name: "Shop", HomeRegion: testHome, TimeZone: "Europe/Berlin"}})
	s.must(err)
	s.must(outcomes[0])
}

// newStaffedShop has three employees of two teams around the test's clock, Sunday 2026-03-01 09:00 in Berlin. Anna has worked on
// Friday and is in, ben is absent from a shift, and carl has no folded day. The source kiosk-7 still holds 12 punches.
func newStaffedShop(tb testing.TB) *shop {
	tb.Helper()
	s := newShop(tb)
	today := attendance.DateOf(now)
	s.hire("anna", "Anna Schmidt", "paint")
	s.hire("ben", "Ben Okafor", "body")
	s.apply(change.Schedules{{
		Name: "office", EffectiveFrom: attendance.MinDate, CycleStart: attendance.MinDate,
		Cycle: []*attendance.Shift{{Start: 8 * 60, End: 17 * 60}}, Rounding: &attendance.Rounding{Minutes: 15, Mode: attendance.RoundDown},
	}})
	s.apply(change.Assignments{
		{Employee: "anna", From: today - 2, Schedule: "office"},
		{Employee: "ben", From: today, Schedule: "office"},
	})
	s.record(punch.Request{Employee: "anna", Kind: punch.In, At: now.Add(-49 * time.Hour)})
	s.record(punch.Request{Employee: "anna", Kind: punch.Out, At: now.Add(-41*time.Hour + 7*time.Minute)})
	s.record(punch.Request{Employee: "anna", Kind: punch.In, At: now.Add(-70 * time.Minute)})
	s.hear(board.Contact{Source: "gate", LastContact: now.Add(-time.Minute)})
	s.fold(today-2, today)

	s.hire("carl", "Carl Lund", "paint")
	s.hear(holding("kiosk-7", now.Add(-20*time.Minute)))
	s.exec(`DELETE FROM pending WHERE company_id = $1`)
	return s
}

// holding is the contact of a source that holds 12 punches.
func holding(source string, oldest time.Time) board.Contact {
	at := now.Add(-2 * time.Minute)
	return board.Contact{Source: source, LastContact: at, ReportedAt: at, Waiting: 12, Oldest: oldest}
}

func (s *shop) must(err error) {
	s.tb.Helper()
	if err != nil {
		s.tb.Fatal(err)
	}
}

// serve returns an API on the database, whose callers belong to the company.
func (s *shop) serve(tb testing.TB, changes ...func(*Config, *Deps)) *harness {
	tb.Helper()
	h := &harness{company: s.id, sessions: s.store}
	h.start(tb, slices.Insert(changes, 0, s.plugIn))
	return h
}

func (s *shop) plugIn(_ *Config, d *Deps) {
	d.Store = s.store
	d.Homes = s
	d.Feed = feedOf{s}
	var err error
	d.SignIn, err = signin.New(signin.Party{Domain: "clock.example", Origins: []string{"https://clock.example"}},
		signin.Deps{Store: s.store, Log: d.Log})
	s.must(err)
	d.Settle = func(context.Context, fold.Settlement, time.Duration) fold.Settled {
		return fold.Settled{Done: true}
	}
	d.Corrected = func(_ region.Name, _ string, e *correction.Entry) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.told = append(s.told, e.Decision)
	}
}

// AtHome implements Homes.
func (s *shop) AtHome(_ context.Context, _ string, read func(string) error) error {
	if s.fail != nil {
		if err := s.fail(); err != nil {
			return err
		}
	}
	return read(testHome)
}

// KnownStates implements Homes.
func (*shop) KnownStates(context.Context, string) state.Set { return nil }

// apply makes a change as an operator, also to past dates.
func (s *shop) apply(what change.Change) {
	s.tb.Helper()
	operator := access.Caller(auth.Identity{Company: s.id, Subject: "root", Role: auth.Operator})
	how := roster.Change{Company: s.id, Today: attendance.DateOf(now), Rebuild: true}
	plan, err := s.store.Apply(s.tb.Context(), &change.Request{Change: how, By: operator}, what)
	s.must(err)
	for _, outcome := range plan.Outcomes {
		s.must(outcome.Err)
	}
}

func (s *shop) hire(id, name, team string) {
	s.tb.Helper()
	s.apply(change.Employees{{ID: id, Name: name, Team: roster.Cell[string]{Set: true, Value: team}}})
}

// hireWithPIN adds an employee whose PIN is 4711.
func (s *shop) hireWithPIN(id string) {
	s.tb.Helper()
	hash, err := roster.HashPIN("4711")
	s.must(err)
	s.apply(change.Employees{{ID: id, Name: id, PINHash: roster.Cell[string]{Set: true, Value: hash}}})
}

// record stores a punch of the source gate, which has arrived at the time at which it was made.
func (s *shop) record(r punch.Request) {
	s.tb.Helper()
	r.Company = s.id
	r.Source = "gate"
	r.At = punch.Microseconds(r.At)
	r.ID = punch.IDAt(r.At)
	p := punch.Stamped(r, r.At, testHome, fmt.Sprintf("%032x", 1))
	p.Route = punch.Route{HomeRegion: testHome, Epoch: 1, Zone: "Europe/Berlin", UTCOffset: 3600}
	s.must(s.store.Writer(testHome).Write(s.tb.Context(), []punch.Item{{Ctx: s.tb.Context(), Punch: p}})[0].Err)
}

// hear stores the latest contact of a source.
func (s *shop) hear(contact board.Contact) {
	s.tb.Helper()
	s.exec(`DELETE FROM sources WHERE company_id = $1 AND source = $2`, contact.Source)
	contact.Company = s.id
	_, err := s.store.SaveContacts(s.tb.Context(), testHome, []board.Contact{contact})
	s.must(err)
}

// fold folds everyone's days at the test's clock.
func (s *shop) fold(from, to attendance.Date) {
	s.tb.Helper()
	rebuild := fold.Rebuild{Home: testHome, Company: s.id, From: from, To: to, Chunk: 10, Clock: func() time.Time { return now }}
	_, err := rebuild.Run(s.tb.Context(), store.Present{DB: s.store})
	s.must(err)
}

// exec runs a statement whose $1 is the company.
func (s *shop) exec(statement string, args ...any) {
	s.tb.Helper()
	_, err := database.sql.Exec(s.tb.Context(), statement, append([]any{s.id}, args...)...)
	s.must(err)
}

// texts returns the values that a query selects. Its $1 is the company.
func (s *shop) texts(query string) (list []string) {
	s.tb.Helper()
	s.must(database.sql.QueryRow(s.tb.Context(), `SELECT ARRAY(`+query+`)`, s.id).Scan(&list))
	return list
}
