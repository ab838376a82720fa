package sources

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	sdkmetric "go.opentelemetry.io/otel/sdk/metric"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// database keeps contacts by company and source, and the number of statements.
type database struct {
	mu         sync.Mutex
	kept       map[string]board.Contact
	statements int
	moving     string // a company whose contacts are not stored
	away       bool
}

func (d *database) SaveContacts(_ context.Context, home string, list []board.Contact) (saved []int, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.statements++
	if d.away {
		return nil, errors.New("away")
	}
	for i, c := range list {
		if c.Company == d.moving {
			continue
		}
		d.kept[home+" "+c.Company+" "+c.Source] = c
		saved = append(saved, i)
	}
	return saved, nil
}

func (d *database) SilentSources(context.Context, string, time.Time) (int64, int64, error) {
	return 2, 1, nil
}

// statementsSince returns the number of statements since the last call.
func (d *database) statementsSince() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	n := d.statements
	d.statements = 0
	return n
}

func (d *database) contact(tb testing.TB, key string) board.Contact {
	tb.Helper()
	d.mu.Lock()
	defer d.mu.Unlock()
	c, found := d.kept[key]
	if !found {
		tb.Fatalf("the database has no contact of %s", key)
	}
	return c
}

// homes has companies at the region that their name begins with.
type homes struct{ refreshed []string }

func (h *homes) Home(_ context.Context, company string) (region.Home, error) {
	name, _, _ := strings.Cut(company, "/")
	return region.Home{Region: region.Name(name)}, nil
}

func (h *homes) Refresh(ctx context.Context, company string) (region.Home, error) {
	h.refreshed = append(h.refreshed, company)
	return h.Home(ctx, company)
}

type stage struct {
	*Tracker
	db      *database
	homes   *homes
	metrics *sdkmetric.ManualReader
}

func newStage(t *testing.T, change ...func(*Config)) *stage {
	t.Helper()
	s := &stage{db: &database{kept: map[string]board.Contact{}}, homes: new(homes), metrics: sdkmetric.NewManualReader()}
	cfg := DefaultConfig("eu")
	for _, c := range change {
		c(&cfg)
	}
	var err error
	s.Tracker, err = New(cfg, Deps{
		Store: s.db, Directory: s.homes, Log: slog.New(slog.DiscardHandler), Clock: time.Now,
		Busy:  func(home region.Name) bool { return home == "busy" },
		Meter: sdkmetric.NewMeterProvider(sdkmetric.WithReader(s.metrics)),
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestContactsAreMerged holds the cost: a gate with a punch a second writes two rows a minute, and all sources of a home
// share a statement.
func TestContactsAreMerged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.Start(t.Context())
		time.Sleep(s.cfg.Every + time.Second)
		for range 60 {
			for gate := range 50 {
				s.Heard(board.Actor{}, "eu/acme", fmt.Sprintf("gate-%d", gate), time.Now())
				s.Heard(board.Actor{}, "us/initech", fmt.Sprintf("gate-%d", gate), time.Now())
			}
			time.Sleep(time.Second)
		}
		if n := s.db.statementsSince(); n < 4 || n > 8 {
			t.Errorf("a minute took %d statements for two homes, want about 4", n)
		}
		last := time.Now().Add(-time.Second)
		if err := s.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		if c := s.db.contact(t, "us us/initech gate-7"); !c.LastContact.Equal(punch.Microseconds(last)) || !c.ReportedAt.IsZero() {
			t.Errorf("the contact is %+v, want the last at %s without a report", c, last)
		}
	})
}

// TestContactsSoonShareAStatement lets gates open one after the other.
func TestContactsSoonShareAStatement(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.Start(t.Context())
		for second := range 180 {
			for gate := range min(second/3+1, 10) {
				s.Heard(board.Actor{}, "eu/acme", fmt.Sprintf("gate-%d", gate), time.Now())
			}
			if second == 119 {
				s.db.statementsSince()
			}
			time.Sleep(time.Second)
		}
		if n := s.db.statementsSince(); n > 3 {
			t.Errorf("a minute took %d statements, want 2 or 3", n)
		}
		if err := s.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
	})
}

// TestAReportIsWrittenAtOnce holds that another number waits for the next write alone, and that an old one cannot win.
func TestAReportIsWrittenAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.Start(t.Context())
		defer s.Close(t.Context()) //nolint:errcheck // it never fails
		at := time.Now()
		oldest := punch.Microseconds(at.Add(-time.Hour))
		s.Report(board.Actor{}, "eu/acme", "gate", punch.Waiting{Count: 12, Oldest: oldest, Now: at.Add(2 * time.Second)}, at)
		synctest.Sleep(s.cfg.Every + time.Second)
		if c := s.db.contact(t, "eu eu/acme gate"); c.Waiting != 12 || !c.Oldest.Equal(oldest) || *c.ClockOffset != 2*time.Second {
			t.Errorf("the contact is %+v", c)
		}
		s.db.statementsSince()
		s.Report(board.Actor{}, "eu/acme", "gate", punch.Waiting{}, time.Now())
		s.Report(board.Actor{}, "eu/acme", "gate", punch.Waiting{Count: 99, Oldest: oldest}, at.Add(-time.Second)) // arrived late
		synctest.Sleep(s.cfg.Every)
		if c := s.db.contact(t, "eu eu/acme gate"); c.Waiting != 0 || s.db.statementsSince() != 1 {
			t.Errorf("the contact is %+v", c)
		}
		s.Report(board.Actor{}, "eu/acme", "gate", punch.Waiting{}, time.Now()) // the same again is a mere contact
		synctest.Sleep(s.cfg.Every)
		if n := s.db.statementsSince(); n != 0 {
			t.Errorf("an equal report took %d statements", n)
		}
	})
}

// TestNothingIsLostWhileADatabaseIsAway and while a company moves.
func TestNothingIsLostWhileADatabaseIsAway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.db.away, s.db.moving = true, "us/initech"
		s.Start(t.Context())
		defer s.Close(t.Context()) //nolint:errcheck // it never fails
		s.Report(board.Actor{}, "eu/acme", "gate", punch.Waiting{Count: 1, Oldest: time.Now()}, time.Now())
		s.Report(board.Actor{}, "us/initech", "gate", punch.Waiting{Count: 2, Oldest: time.Now()}, time.Now())
		synctest.Sleep(time.Minute)
		s.db.mu.Lock()
		s.db.away = false
		s.db.mu.Unlock()
		synctest.Sleep(time.Minute)
		if c := s.db.contact(t, "eu eu/acme gate"); c.Waiting != 1 {
			t.Errorf("the contact is %+v", c)
		}
		if !slices.Contains(s.homes.refreshed, "us/initech") {
			t.Error("the directory was not asked for the home of a company that is not there")
		}
		s.db.mu.Lock()
		s.db.moving = ""
		s.db.mu.Unlock()
		synctest.Sleep(time.Minute)
		if c := s.db.contact(t, "us us/initech gate"); c.Waiting != 2 {
			t.Errorf("the contact is %+v", c)
		}
	})
}

func TestSourcesAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t, func(c *Config) { c.MaxSources = 2 })
		for i := range 10 {
			s.Heard(board.Actor{}, "eu/acme", fmt.Sprint(i), time.Now())
		}
		if n := s.held.Load(); n != 2 {
			t.Errorf("%d sources are in memory, want 2", n)
		}
		s.Start(t.Context())
		synctest.Sleep(forgetAfter + time.Minute)
		if n := s.held.Load(); n != 0 {
			t.Errorf("%d sources are in memory an hour after their last contact", n)
		}
		if s.metrics == nil || s.Tracker.metrics.holding.Load() != 2 || s.Tracker.metrics.idle.Load() != 1 {
			t.Error("the silent sources of the database were not counted")
		}
		if err := s.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
	})
}

func TestConfigNamesTheField(t *testing.T) {
	for field, change := range map[string]func(*Config){
		"Region": func(c *Config) { c.Region = "" }, "MaxSources": func(c *Config) { c.MaxSources = 0 }, "Every": func(c *Config) { c.Every = -1 },
	} {
		cfg := DefaultConfig("eu")
		change(&cfg)
		if err := cfg.Validate(); err == nil || !strings.Contains(err.Error(), field) {
			t.Errorf("%s: %v", field, err)
		}
	}
}

// BenchmarkHeard is what a punch with a source costs, and what it allocates: nothing.
func BenchmarkHeard(b *testing.B) {
	t, err := New(DefaultConfig("eu"), Deps{Meter: sdkmetric.NewMeterProvider(), Clock: time.Now})
	if err != nil {
		b.Fatal(err)
	}
	now := time.Now()
	b.ReportAllocs()
	for b.Loop() {
		t.Heard(board.Actor{}, "acme", "gate-3", now)
	}
}

// TestMereContactsGiveWayToPunches hears a new source every second, as in a rush. A report must not wait.
func TestMereContactsGiveWayToPunches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.Start(t.Context())
		for i := range 50 {
			s.Heard(board.Actor{}, "busy/acme", fmt.Sprint("gate", i), time.Now())
			time.Sleep(time.Second)
		}
		if n := s.db.statementsSince(); n != 2 {
			t.Errorf("%d statements in 50 s, want 2", n)
		}
		s.Report(board.Actor{}, "busy/acme", "kiosk", punch.Waiting{Count: 12, Oldest: time.Now()}, time.Now())
		time.Sleep(s.cfg.Every)
		if c := s.db.contact(t, "busy busy/acme kiosk"); c.Waiting != 12 {
			t.Errorf("stored %+v, want 12 waiting", c)
		}
		if err := s.Close(t.Context()); err != nil {
			t.Error(err)
		}
	})
}

func (*database) SourceReporters(context.Context, string, string) (map[string]board.Actor, error) {
	return nil, nil
}
