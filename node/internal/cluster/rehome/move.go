// Package rehome moves companies to another home region. It changes the home in one step and then carries the rows
// there, while devices go on punching. It is an operator's tool and no part of a node. All state is in the database, so
// any run can finish the move of another. DESIGN.md says why no punch is lost or doubled.
package rehome

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// Store stores homes and rows. It returns its refusals as *punch.Error.
type Store interface {
	// Where returns the home of a company and its move.
	Where(ctx context.Context, company string) (region.Move, error)
	// MovesOf returns the companies with their home or with rows in a region.
	MovesOf(ctx context.Context, name region.Name) ([]region.Move, error)
	// Flip makes a region the company's home in one transaction, and returns the move. The move carries nothing when
	// the region was the home already.
	Flip(ctx context.Context, by access.Actor, company string, to region.Name) (region.Move, error)
	// Carry moves up to limit punches to the new home in one transaction, and returns their number. If the two homes have
	// different rows under the same keys, it returns those keys. NotHome means that the move is no longer under way.
	Carry(ctx context.Context, m region.Move, limit int) (carried int, differing []punch.Key, err error)
	// CarryAttendance does the same for the rows of all other tables of the company, which nothing writes during a move.
	CarryAttendance(ctx context.Context, m region.Move, limit int) (carried int, err error)
	// Finish ends a move when no row is left to carry, and returns false otherwise. NotHome means that the move is no
	// longer under way.
	Finish(ctx context.Context, m region.Move) (done bool, err error)
	// Switches returns the operators' switches.
	Switches(ctx context.Context) ([]region.Switch, error)
}

// Config limits the work of a Mover.
type Config struct {
	// Batch is the number of rows per transaction.
	Batch int
	// Parallel is the number of companies of a region that move at the same time.
	Parallel int
}

// DefaultConfig returns the settings of the commands. Between regions a transaction of some hundred rows takes hardly
// longer than one of a single row, and it holds its locks not much longer than a punch does. Eight companies at a time
// keep a small database busy, because most of the work is waiting for other regions.
func DefaultConfig() Config { return Config{Batch: 500, Parallel: 8} }

// Validate returns an error that names the wrong field.
func (c Config) Validate() error {
	if c.Batch < 1 || c.Batch > 10_000 { // a larger transaction would block punches
		return fmt.Errorf("move: Batch must be 1 to 10000, is %d", c.Batch)
	}
	if c.Parallel < 1 || c.Parallel > 64 { // each takes connections
		return fmt.Errorf("move: Parallel must be 1 to 64, is %d", c.Parallel)
	}
	return nil
}

// Deps are the store, and the sinks for logs, metrics and progress.
type Deps struct {
	Store Store
	By    access.Actor // whom the audit log names
	Log   *slog.Logger
	Meter metric.MeterProvider
	// Progress may be nil. It is called from several goroutines.
	Progress func(Progress)
}

// Progress is the work since the last call.
type Progress struct {
	Found     int // companies of a region that must move
	Companies int // companies that have moved
	Rows      int // punches that were carried
	// Attendance is the number of all other rows that were carried.
	Attendance int
}

// Mover moves companies. It is safe for concurrent use, and beside movers in other processes.
type Mover struct {
	cfg       Config
	deps      Deps
	rows      metric.Int64Counter
	conflicts metric.Int64Counter
}

// New returns a Mover.
func New(cfg Config, deps Deps) (*Mover, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	m := &Mover{cfg: cfg, deps: deps}
	if m.deps.Progress == nil {
		m.deps.Progress = func(Progress) {}
	}
	meter := tracing.NewMeter(deps.Meter, "punchclock/move")
	m.rows = meter.Int64Counter("punchclock.move.rows", "{punch}",
		"Rows moved, by old and new home.")
	m.conflicts = meter.Int64Counter("punchclock.move.conflicts", "{punch}",
		"Punches whose rows differ between a company's two homes. Any conflict stops the move.")
	return m, nil
}

// ErrDiffers means that the two homes have different rows for one punch. Neither row is changed. The company stays usable
// and its move under way until an operator has decided.
var ErrDiffers = errors.New("the two homes have different rows for one punch: nothing was changed")

// Result is the outcome for one company.
type Result struct {
	region.Move
	Rows       int // punches that this run carried
	Attendance int // other rows that this run carried
}

// othersInterval is the wait for rows that another mover has locked, about as long as a transaction between regions.
const othersInterval = 100 * time.Millisecond

// Company moves a company and returns when all of its rows are at its home. It finishes an interrupted move to that
// region, and reverses a move from it. Any other move must end first and is refused with Conflict.
func (m *Mover) Company(ctx context.Context, company string, to region.Name) (Result, error) {
	// Wait before the flip, so that the company does not stay between two homes during a degradation.
	if err := m.awaitService(ctx, to); err != nil {
		return Result{}, err
	}
	move, err := m.deps.Store.Flip(ctx, m.deps.By, company, to)
	r := Result{Move: move}
	if err != nil {
		return r, err
	}
	if move.Carrying() {
		m.deps.Log.InfoContext(ctx, "the home of a company changed", "company", company, "from", string(move.From),
			"to", string(move.Home), "epoch", move.Epoch)
		if err := m.carry(ctx, &r); err != nil {
			return r, err
		}
	}
	return r, nil
}

// carry moves rows until none is left at the old home. In some deployments most companies have only punches, so it tries
// Finish first, and turns to the other tables only if Finish finds rows left.
func (m *Mover) carry(ctx context.Context, r *Result) error {
	for {
		n, err := m.carryPunches(ctx, r)
		if err != nil {
			return m.ignoreFinished(ctx, r.Move, err)
		}
		if n > 0 {
			continue
		}
		if done, err := m.deps.Store.Finish(ctx, r.Move); err != nil || done {
			return m.ignoreFinished(ctx, r.Move, err)
		}
		n, err = m.carryAttendance(ctx, r)
		if err != nil {
			return m.ignoreFinished(ctx, r.Move, err)
		}
		if n > 0 {
			continue
		}
		if !routine.Sleep(ctx, othersInterval) {
			return ctx.Err()
		}
	}
}

func (m *Mover) carryPunches(ctx context.Context, r *Result) (n int, err error) {
	if err := m.awaitService(ctx, r.From, r.Home); err != nil {
		return 0, err
	}
	route := metric.WithAttributes(attribute.String("from", string(r.From)), attribute.String("to", string(r.Home)))
	n, differing, err := m.deps.Store.Carry(ctx, r.Move, m.cfg.Batch)
	if len(differing) > 0 {
		m.conflicts.Add(ctx, int64(len(differing)), route)
		m.deps.Log.ErrorContext(ctx, "the two homes have different rows for one punch",
			"company", r.Company, "from", string(r.From), "to", string(r.Home),
			"employee", differing[0].Employee, "id", differing[0].ID.String())
		return 0, fmt.Errorf("company %s, employee %s, punch %s, in %s and %s: %w",
			r.Company, differing[0].Employee, differing[0].ID, r.From, r.Home, ErrDiffers)
	}
	if err == nil && n > 0 {
		r.Rows += n
		m.rows.Add(ctx, int64(n), route)
		m.deps.Progress(Progress{Rows: n})
	}
	return n, err
}

// carryAttendance carries the rows of all other tables until it finds none.
func (m *Mover) carryAttendance(ctx context.Context, r *Result) (all int, err error) {
	for {
		if err := m.awaitService(ctx, r.From, r.Home); err != nil {
			return all, err
		}
		n, err := m.deps.Store.CarryAttendance(ctx, r.Move, m.cfg.Batch)
		if err != nil || n == 0 {
			return all, err
		}
		all += n
		r.Attendance += n
		m.deps.Progress(Progress{Attendance: n})
	}
}

// ignoreFinished returns nil when another mover has finished this move.
func (m *Mover) ignoreFinished(ctx context.Context, move region.Move, err error) error {
	if punch.CodeOf(err) != punch.NotHome {
		return err
	}
	now, unknown := m.deps.Store.Where(ctx, move.Company)
	if unknown == nil && now.Epoch == move.Epoch && !now.Carrying() {
		return nil
	}
	return errors.Join(err, unknown)
}
