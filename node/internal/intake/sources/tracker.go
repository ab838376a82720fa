// Package sources keeps track of what terminals and programs report about the punches that they still hold. Request
// handlers pass the reports to a Tracker, which merges them in memory and writes them to the database every few seconds,
// so that a punch never waits for that write. Package board, not this one, decides which dates are complete.
package sources

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// Store is the database as a Tracker needs it.
type Store interface {
	// SaveContacts stores contacts of the companies of one home in one statement, and returns the indexes of those that
	// it stored. It skips a company that is moving or has another home.
	SaveContacts(ctx context.Context, home string, list []board.Contact) (saved []int, err error)
	// SilentSources counts the sources of a home that have not been heard from since the given time. holding counts those
	// that hold punches, and idle those that hold none and were heard from within the last week.
	SilentSources(ctx context.Context, home string, since time.Time) (holding, idle int64, err error)
	// SourceReporters returns the credential that each source of a company is bound to.
	SourceReporters(ctx context.Context, home, company string) (map[string]board.Actor, error)
}

// Directory knows the homes of companies.
type Directory interface {
	Home(ctx context.Context, company string) (region.Home, error)
	// Refresh reads the home from the database, bypassing any cached value.
	Refresh(ctx context.Context, company string) (region.Home, error)
}

// Config bounds a Tracker.
type Config struct {
	Region region.Name // this node's region, whose silent sources the node counts
	// MaxSources bounds the sources in memory. Reports from further sources are dropped and counted.
	MaxSources int
	// MaxRows bounds the rows of one statement.
	MaxRows int
	// Every is the interval between writes. A report that differs from the source's previous one goes out with the next
	// write.
	Every time.Duration
	// ContactEvery is how often a source is written if only the time of its last contact has changed.
	ContactEvery time.Duration
	// CountEvery is how often silent sources are counted. A source is silent when it has not been heard from for
	// SilentAfter.
	CountEvery, SilentAfter time.Duration
}

// DefaultConfig returns the bounds for a node.
func DefaultConfig(home region.Name) Config {
	return Config{
		Region: home,
		// A source takes about 300 bytes, so this is 30 MB at most. A node serves fewer devices.
		MaxSources: 100_000,
		// 500 rows are 60 kB, and some milliseconds of the database.
		MaxRows: 500,
		// A manager sees within seconds what a terminal holds.
		Every: 3 * time.Second,
		// A source counts as silent only after minutes, so half a minute is precise enough, and a busy gate costs only
		// two row writes a minute.
		ContactEvery: 30 * time.Second,
		CountEvery:   time.Minute,
		// Devices report every five minutes even if they have nothing to send, so an hour of silence is more than a lost
		// report.
		SilentAfter: time.Hour,
	}
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	if c.Region == "" {
		return errors.New("sources: Region is required")
	}
	for _, bound := range []struct {
		field string
		value int64
	}{
		{"MaxSources", int64(c.MaxSources)}, {"MaxRows", int64(c.MaxRows)}, {"Every", int64(c.Every)},
		{"ContactEvery", int64(c.ContactEvery)}, {"CountEvery", int64(c.CountEvery)}, {"SilentAfter", int64(c.SilentAfter)},
	} {
		if bound.value <= 0 {
			return fmt.Errorf("sources: %s must be more than 0, is %d", bound.field, bound.value)
		}
	}
	return nil
}

// Deps is what a Tracker works with.
type Deps struct {
	Store     Store
	Directory Directory
	// Busy reports whether the punches of a home need its database.
	Busy  func(home region.Name) bool
	Log   *slog.Logger
	Meter metric.MeterProvider
	Clock func() time.Time
	Tempo tempo.Tempo
}

// shards is the number of maps over which the sources are spread, so that requests for different sources rarely contend
// for a lock.
const shards = 32

// Tracker is a write-behind buffer for the heartbeats and reports of sources. It is safe for concurrent use.
//
// Requests only update a source's entry in memory. One goroutine writes the changed entries in batches for each home: a
// changed report within Config.Every, and a mere heartbeat about every Config.ContactEvery. A busy terminal therefore
// costs a few rows a minute instead of one for each punch. The database lags by those intervals, and a crash loses what
// has not been written until the source reports again.
type Tracker struct {
	cfg     Config
	deps    Deps
	metrics instruments
	seed    maphash.Seed
	parts   [shards]part
	held    atomic.Int64
	tried   map[string]time.Time // when a write to each home was last attempted; used only by write
	stop    context.CancelFunc
	done    chan struct{}
}

type part struct {
	mu      sync.RWMutex // guards sources
	sources map[key]*source
}

// key identifies a source in memory. It includes the reporter, because only the database knows to which reporter the
// source is bound.
type key struct {
	company, name string
	reporter      board.Actor
}

// source holds what this node has heard from one source.
type source struct {
	heard atomic.Int64 // the latest contact in microseconds

	mu       sync.Mutex // guards the fields below
	report   board.Contact
	reported bool      // the report is not written yet
	written  int64     // the latest contact that the database has
	later    time.Time // before this the source is not written again
}

// New makes a Tracker. It writes nothing before Start.
func New(cfg Config, deps Deps) (*Tracker, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	t := &Tracker{cfg: cfg, deps: deps, seed: maphash.MakeSeed(), tried: make(map[string]time.Time)}
	for i := range t.parts {
		t.parts[i].sources = make(map[key]*source)
	}
	t.metrics.register(tracing.NewMeter(deps.Meter, "punchclock/sources"), t.held.Load)
	return t, nil
}

// find returns the entry of a source, creating it if necessary. It returns nil if Config.MaxSources has been reached.
func (t *Tracker) find(k key) *source {
	p := &t.parts[maphash.Comparable(t.seed, k)%shards]
	p.mu.RLock()
	s := p.sources[k]
	p.mu.RUnlock()
	if s != nil {
		return s
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if s = p.sources[k]; s != nil {
		return s
	}
	if t.held.Add(1) > int64(t.cfg.MaxSources) {
		t.held.Add(-1)
		t.metrics.dropped.Add(1)
		return nil
	}
	s = new(source)
	p.sources[k] = s
	return s
}

// Heard notes that a source has sent a punch which is recorded. The contact counts only if the source is unbound or bound to
// the reporter. The zero reporter binds the source to no credential.
func (t *Tracker) Heard(reporter board.Actor, company, name string, at time.Time) {
	if s := t.find(key{company, name, reporter}); s != nil {
		s.hear(at.UnixMicro())
	}
}

// hear records the time of the latest contact. It ignores an advance of less than a second, which no reader would notice,
// so that the requests of a busy gate do not keep writing to memory that other processors read.
func (s *source) hear(at int64) {
	for {
		before := s.heard.Load()
		if at-before < int64(time.Second/time.Microsecond) || s.heard.CompareAndSwap(before, at) {
			return
		}
	}
}

// Report notes what a source says that it still holds. It counts only if the source is unbound or bound to the reporter.
func (t *Tracker) Report(reporter board.Actor, company, name string, w punch.Waiting, at time.Time) {
	t.metrics.taken.Add(1)
	s := t.find(key{company, name, reporter})
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !at.Before(s.report.ReportedAt) {
		same := !s.report.ReportedAt.IsZero() && s.report.Waiting == w.Count && s.report.Oldest.Equal(w.Oldest)
		s.report.ReportedAt = at
		s.report.Waiting = w.Count
		s.report.Oldest = w.Oldest
		if !w.Now.IsZero() {
			offset := w.Now.Sub(at)
			s.report.ClockOffset = &offset
		}
		s.reported = s.reported || !same // an unchanged report waits for the next heartbeat write
	}
	s.hear(at.UnixMicro())
}

// Ignored counts a header that cannot be read, or that names no source.
func (t *Tracker) Ignored() { t.metrics.ignored.Add(1) }
