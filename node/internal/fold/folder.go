package fold

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/overload"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Folder folds the days of the punches that this node has committed, and sweeps the companies that the node owns. It has
// a worker, a queue and a sweeper for each home, which DESIGN.md describes. It is safe for concurrent use.
type Folder struct {
	cfg     Config
	deps    Deps
	log     *slog.Logger
	tracer  trace.Tracer
	metrics *instruments
	pacer   overload.Pacer

	stop, drain context.CancelFunc
	running     context.Context //nolint:containedctx // the lifetime of the workers
	open        context.Context //nolint:containedctx // Close ends it: sweeps end, and workers end when nothing waits
	wg          sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	workers map[region.Name]*worker
	parked  []*settleRun
	closed  bool
}

// New makes a Folder. The caller must call Start once, and Close when it is done.
func New(cfg Config, deps Deps) (*Folder, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	f := &Folder{
		cfg: cfg, deps: deps, log: deps.Log, tracer: deps.Tracer.Tracer("punchclock/timesheet"), workers: make(map[region.Name]*worker),
	}
	f.running, f.stop = context.WithCancel(context.Background())
	f.open, f.drain = context.WithCancel(f.running)
	f.pacer = f.newPacer()
	f.metrics = newInstruments(deps.Meter, f)
	return f, nil
}

// Start begins to sweep. A starting node sweeps all of its companies at once, because it does not know what an earlier
// process had left in its queue.
func (f *Folder) Start() {
	f.workerOf(f.cfg.Region)
	f.wg.Go(func() { f.watchOrphans(f.open) })
}

// drains reports whether Close was called.
func (f *Folder) drains() bool { return f.open.Err() != nil }

// Close folds what is still queued, until ctx ends. Work that is left over is not an error, because the sweep of another
// node will find it. Close may be called more than once.
func (f *Folder) Close(ctx context.Context) error {
	f.mu.Lock()
	if f.closed {
		f.mu.Unlock()
		return nil
	}
	f.closed = true
	f.mu.Unlock()
	f.drain()
	stop := context.AfterFunc(ctx, f.stop)
	defer stop()
	f.wg.Wait()
	f.stop()
	f.metrics.stop()
	return nil
}

// stateOf returns the worker of a home without starting its goroutines, which a settlement does not need. Each home has its
// own worker, so that a home whose database is unavailable does not delay the others. The caller must hold f.mu.
func (f *Folder) stateOf(home region.Name) *worker {
	w := f.workers[home]
	if w == nil {
		w = &worker{f: f, settling: make(chan struct{}, 1), home: home, queue: newQueue(f.cfg.MaxEntries, func() { f.metrics.overflowed.Add(1) })}
		f.workers[home] = w
	}
	return w
}

// workerOf returns the worker of a home, and starts its goroutines on first use.
func (f *Folder) workerOf(home region.Name) *worker {
	f.mu.Lock()
	defer f.mu.Unlock()
	w := f.stateOf(home)
	if w.started || f.closed {
		return w
	}
	w.started = true
	for range f.cfg.Workers {
		f.wg.Go(func() { w.work(f.running) })
	}
	s := newSweeper(w)
	f.wg.Go(func() { s.run(f.open) })
	return w
}

// watchOrphans starts workers for the homes that have no ready node, because nodes in other regions must then sweep their
// companies.
func (f *Folder) watchOrphans(ctx context.Context) {
	for routine.Sleep(ctx, f.cfg.PollEvery) {
		view := f.deps.View()
		for _, home := range f.deps.Homes() {
			if _, found := heaviest(view.In(home), ""); !found {
				f.workerOf(home)
			}
		}
	}
}

// Written queues the folds for a batch of punches after their receipts have been sent. It never blocks and does no I/O.
//
// A replayed punch is folded as well, because the process that first committed it may have died before folding it.
func (f *Folder) Written(items []punch.Item, outcomes []punch.Outcome) {
	now := f.deps.Clock()
	var w *worker
	for i := range items {
		if outcomes[i].Err != nil {
			f.maybeWritten(&items[i].Punch, outcomes[i].Err, now)
			continue
		}
		p := &items[i].Punch
		r := &outcomes[i].Receipt
		if home := region.Name(p.HomeRegion); w == nil || w.home != home { // a batch has one home
			w = f.workerOf(home)
		}
		d := attendance.DateOf(r.PunchedAt)
		t := touch{company: p.Company, employee: p.Employee, from: d, to: d, at: r.RecordedAt, link: trace.SpanContextFromContext(items[i].Ctx)}
		if r.Replayed {
			// A replayed punch was recorded earlier, so it would distort the lag metric.
			t.at = time.Time{}
		}
		w.queue.put(now, t)
	}
	if w != nil {
		w.queue.signal()
	}
}

// maybeWritten queues the fold of a late punch whose write may have committed although it failed. Its sender need not
// retry, and the routine search for unfolded punches covers only the current dates.
func (f *Folder) maybeWritten(p *punch.Punch, err error, now time.Time) {
	if punch.CodeOf(err) != punch.Unavailable {
		return
	}
	date := attendance.DateOf(p.Receipt(now).PunchedAt)
	if date < attendance.DateOf(now.UTC())-missedDatesBack {
		w := f.workerOf(region.Name(p.HomeRegion))
		w.queue.put(now, touch{company: p.Company, employee: p.Employee, from: date, to: date})
		w.queue.signal()
	}
}

// Corrected queues the folds for a correction or a decision after its commit, so that its days are updated as quickly as
// those of a punch. A correction that concerns all employees or a long range of dates is not queued. The sweep finds it
// in the table pending.
func (f *Folder) Corrected(home region.Name, company string, e *correction.Entry) {
	from, to := e.Dates()
	if (e.Decision != attendance.Accepted && !e.DecidesTime()) || e.Employee == "" || to-from > affectedForward {
		return
	}
	w := f.workerOf(home)
	w.queue.put(f.deps.Clock(), touch{company: company, employee: e.Employee, from: from, to: to})
	w.queue.signal()
}

// waiting returns the number of entries in all queues, and the longest time for which a company has been queued or
// retried.
func (f *Folder) waiting() (entries int, age time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	now := f.deps.Clock()
	for _, w := range f.workers {
		n, oldest := w.queue.length(now)
		entries += n
		stuck := w.failures.oldest(now)
		age = max(age, oldest, stuck.age())
	}
	return entries, age
}

func (f *Folder) unswept() (companies int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, w := range f.workers {
		companies += w.unswept.Load()
	}
	return companies
}

// refoldLeft adds up what is left of the refold in the companies that this node sweeps.
func (f *Folder) refoldLeft() (sum refold.Progress) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, w := range f.workers {
		if left := w.refold.Load(); left != nil {
			sum.Companies += left.Companies
			sum.Open += left.Open
			sum.Waiting += left.Waiting
		}
	}
	return sum
}

// heldRules pins the cached rules that one transaction relies on. The store leaves the rules out of a sheet when the
// caller says that it has their version, and the shared cache could evict them before the sheet is folded.
type heldRules struct {
	cache *storedrules.Cache
	held  *sync.Map
}

func (f *Folder) holdRules() heldRules { return heldRules{f.deps.Store.RuleCache(), new(sync.Map)} }

func (h heldRules) get(company string) storedrules.Compiled {
	e, _ := h.held.LoadOrStore(company, h.cache.Get(company))
	return e.(storedrules.Compiled)
}

func (h heldRules) version(company string) string { return h.get(company).Version }

func (h heldRules) of(s *Sheet) (storedrules.Compiled, error) {
	if s.RuleSet == nil {
		return h.get(s.Company), nil
	}
	return h.cache.Put(s.Company, s.RulesVersion, s.RuleSet)
}
