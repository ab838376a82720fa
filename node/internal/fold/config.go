package fold

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/overload"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

// Config bounds a Folder.
type Config struct {
	Node   string      // this node's name in gossip
	Region region.Name // this node's region
	// MaxEntries bounds the queue of each home. An entry stands for one employee and one week.
	MaxEntries int
	// MaxChunk bounds the entries of one transaction. A worker uses that many only to catch up with a distant database.
	MaxChunk int
	// Workers is how many transactions of one home may run at the same time.
	Workers int
	// Linger is how long the first punch waits in an empty queue, so that more of them can be folded together.
	Linger time.Duration
	// Share is the fraction of the time that a worker, the sweep and a settlement may each use while punches are waiting.
	Share float64
	// RecentEvery is how often the sweep checks the current dates of each company, and OldEvery how often it checks all
	// dates. With many employees a round takes longer than that.
	RecentEvery, OldEvery time.Duration
	// PollEvery is how often the database is polled for days that the passing of time changes, and for changes of
	// rosters.
	PollEvery time.Duration
}

// DefaultConfig returns the bounds for a node.
func DefaultConfig(node string, home region.Name) Config {
	return Config{
		Node: node, Region: home,
		// An entry takes about 300 bytes, so a full queue takes 15 MB. It holds a rush of 50,000 employees during the
		// seconds of a database failover.
		MaxEntries: 50_000,
		// Larger transactions cost less per employee, but a correction of the same company has to wait for them. 512
		// employees take 0.12 s of processor time.
		MaxChunk: 512,
		// More workers would take connections and processor time away from punches.
		Workers: 1,
		// One second is enough to batch double taps and the employees at one gate, and stays well within the five seconds
		// in which a day is promised.
		Linger: time.Second,
		Share:  overload.Share,
		// This round is the last resort for what every other check has missed. The days of a node that died with its
		// queue are found sooner, by missedScan.
		RecentEvery: 5 * time.Minute,
		// Late punches for old dates normally come through the queue. This round finds those whose node died, and those
		// that a restore brought.
		OldEvery: 24 * time.Hour,
		// An employee becomes absent when the grace period ends, and a board may show that this much later. The days of a
		// node that died with its queue are correct within a minute.
		PollEvery: 5 * time.Second,
	}
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	if c.Node == "" || c.Region == "" {
		return errors.New("timesheet: Node and Region are required")
	}
	for _, bound := range []struct {
		field string
		value int64
	}{
		{"MaxEntries", int64(c.MaxEntries)}, {"MaxChunk", int64(c.MaxChunk)}, {"Workers", int64(c.Workers)}, {"Linger", int64(c.Linger)},
		{"RecentEvery", int64(c.RecentEvery)}, {"OldEvery", int64(c.OldEvery)}, {"PollEvery", int64(c.PollEvery)},
	} {
		if bound.value <= 0 {
			return fmt.Errorf("timesheet: %s must be more than 0, is %d", bound.field, bound.value)
		}
	}
	if c.Share <= 0 || c.Share > 1 {
		return fmt.Errorf("timesheet: Share must be more than 0 and at most 1, is %g", c.Share)
	}
	return nil
}

// Deps is what a Folder works with.
type Deps struct {
	Store Store
	// Present serves settlements, which must see the latest committed data.
	Present SettleStore
	// View is the gossip view: it decides which companies this node sweeps.
	View func() *region.View
	// Deployed returns the deployment's version. Until it is raised, the days of closed periods keep an older fold version. With
	// nil, they do not wait.
	Deployed func() upgrade.Version
	// Homes lists the regions of the database.
	Homes func() []region.Name
	// Level returns the degradation level for folding. It is region.PunchesOnly while the node's clock is wrong.
	Level func() uint8
	// Busy returns how much the punches of a home need its database, from 0 to 1. From 0.5 on, folding keeps to
	// Config.Share.
	Busy func(home region.Name) float64
	// Yield waits until the processors have room to spare or its context ends, as admission.Gate.Yield does. With nil, only
	// Busy slows folding down.
	Yield  func(context.Context) (waited bool)
	Log    *slog.Logger
	Meter  metric.MeterProvider
	Tracer trace.TracerProvider
	Clock  func() time.Time
}
