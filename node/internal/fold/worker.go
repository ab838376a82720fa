package fold

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// worker holds the folding state of one home, which its folding goroutines, its sweeper and its settlements share.
type worker struct {
	f         *Folder
	home      region.Name
	started   bool // its goroutines run; guarded by f.mu
	queue     *queue
	failures  failures
	settling  chan struct{}                   // a semaphore of one, held during each step of a settlement
	unswept   atomic.Int64                    // companies that the sweep must visit without delay
	underived atomic.Int64                    // transactions that have left a company without an outcome
	refold    atomic.Pointer[refold.Progress] // of the companies that this node sweeps
}

const (
	// chunkTimeout bounds one transaction, including its retries. It is longer than the failover of a database range.
	chunkTimeout = 30 * time.Second
	// maxTries is how often the queue tries to fold a touch before it leaves the company to the sweep, so that work which
	// always fails does not stay in the queue forever.
	maxTries = 3
	// pauseInterval is how often a paused worker checks whether it may continue.
	pauseInterval = time.Second
)

// work is the loop of a folding goroutine. It waits until the queue has lingered for Config.Linger,
// folds a batch in one transaction, and then lets requests go first. After Close it folds the remaining entries without
// waiting or resting, and returns when the queue is empty or ctx ends.
func (w *worker) work(ctx context.Context) {
	for chunk := w.nextChunk(true); ctx.Err() == nil; {
		drains := w.f.drains()
		if w.f.deps.Level() >= region.PunchesOnly {
			if drains {
				return // the sweep after the next start finds what is still queued
			}
			w.await(ctx, time.Now().Add(pauseInterval))
			continue
		}
		now := w.f.deps.Clock()
		w.queue.rewind(now)
		due := now.Add(-w.f.cfg.Linger)
		if drains {
			// While draining, every entry is due at once and batches have the full size.
			due = due.Add(2*w.f.cfg.Linger + lockedPause)
			chunk = w.f.cfg.MaxChunk
		}
		touches, next := w.queue.take(due, chunk)
		switch {
		case len(touches) == 0 && drains:
			return
		case len(touches) == 0 && next.IsZero():
			w.await(ctx, time.Time{})
			continue
		case len(touches) == 0:
			w.await(ctx, time.Now().Add(next.Sub(due)))
			continue
		}
		began := time.Now()
		w.foldOrRetry(ctx, touches)
		rested := w.rest(ctx, time.Since(began))
		chunk = w.nextChunk(rested)
	}
}

// await waits until the given time, a signal from the queue, Close or the end of ctx. A zero time means no timeout.
func (w *worker) await(ctx context.Context, until time.Time) {
	var due <-chan time.Time
	if !until.IsZero() {
		timer := time.NewTimer(max(time.Until(until), time.Millisecond))
		defer timer.Stop()
		due = timer.C
	}
	select {
	case <-ctx.Done():
	case <-w.f.open.Done():
	case <-w.queue.wake:
	case <-due:
	}
}

// foldOrRetry folds touches. The touches of a company whose fold fails go back into the queue, until they have been tried
// maxTries times. A company that is only locked uses up no tries, and waits for lockedPause, unless the node is stopping.
func (w *worker) foldOrRetry(ctx context.Context, touches []touch) {
	apart(ctx, touches, func(part []touch) error { return w.fold(ctx, part) }, func(part []touch, err error) {
		if ctx.Err() != nil {
			return
		}
		if fairshare.IsLocked(err) && !w.f.drains() {
			w.queue.putOff(w.f.deps.Clock(), part)
			return
		}
		w.f.metrics.failed.Add(1)
		w.f.log.WarnContext(ctx, "days were not folded; they are tried again", "company", part[0].company, "employees", len(part), "error", err)
		for _, t := range part {
			t.tries++
			if t.tries >= maxTries {
				w.queue.give(t.company)
				continue
			}
			w.queue.put(w.f.deps.Clock(), t)
		}
		w.queue.signal() // other workers may be waiting for work
	})
}

// fold folds touches in one transaction.
func (w *worker) fold(ctx context.Context, touches []touch) error {
	_, err := w.foldAnd(ctx, touches, func(*Sheet, storedrules.Compiled) {})
	return err
}

// foldAnd folds touches in one transaction, and passes each sheet and its compiled rules to see before its days are
// derived. It returns what was written. A company that is moving, or whose days cannot be derived, has no outcome.
func (w *worker) foldAnd(ctx context.Context, touches []touch, see func(*Sheet, storedrules.Compiled)) (_ []Outcome, err error) {
	f := w.f
	held := w.f.holdRules()
	ctx, cancel := context.WithTimeout(fairshare.Impatient(ctx), chunkTimeout)
	defer cancel()
	var result folded
	defer func(asked []touch) { w.judge(ctx, asked, &result, err) }(touches)
	if touches, err = w.withHolders(ctx, touches); err != nil {
		return nil, err
	}

	contexts := make([]context.Context, len(touches))
	for i := range touches {
		contexts[i] = trace.ContextWithSpanContext(context.Background(), touches[i].link)
	}
	ctx, spans := tracing.StartBatch(ctx, f.tracer, tracing.BatchSpec{Name: "timesheet.fold", Kind: trace.SpanKindInternal, Item: "punch.fold",
		ItemKind: trace.SpanKindInternal}, contexts)
	defer func() { spans.End(err) }()

	now := f.deps.Clock()
	began := time.Now()
	skipped, err := f.deps.Store.Fold(ctx, w.home, workOf(touches, attendance.DateOf(now.UTC())), held.version, func(sheets []Sheet) []Outcome {
		result = folded{rules: held, see: see, missed: make(map[missedDay]time.Time), causes: make(map[string]error), purposes: make(map[string]purpose)}
		return f.deriveAll(ctx, sheets, now, &result)
	})
	f.metrics.chunk.Record(ctx, time.Since(began).Seconds())
	if err != nil {
		return nil, err
	}

	for i := range result.outcomes {
		o := &result.outcomes[i]
		if err := foldWider(ctx, f.deps.Store, w.home, o, false, result.purposes[o.Company], now); err != nil {
			return nil, err
		}
	}
	if result.underived != nil {
		w.underived.Add(1)
	}
	result.skipped = skipped
	f.report(ctx, touches, &result)
	return result.outcomes, nil
}

// hasOutcome reports whether a transaction has folded a company's days.
func hasOutcome(outcomes []Outcome, company string) bool {
	return slices.ContainsFunc(outcomes, func(o Outcome) bool { return o.Company == company })
}

type missedDay struct {
	company string
	DayKey
}

// folded is what a transaction has written.
type folded struct {
	outcomes []Outcome
	skipped  []string // the companies that are moving or have another home
	// missed holds the days whose punches differ from the stored day's, with the time at which the employee's latest
	// punch was recorded.
	missed    map[missedDay]time.Time
	rules     heldRules
	see       func(*Sheet, storedrules.Compiled)
	underived error              // why a company has no outcome
	causes    map[string]error   // the same for each such company
	purposes  map[string]purpose // of the sheets whose outcomes have put people off
}

// affectedBack and affectedForward are how many days before and after its UTC date a punch can change a day. They are the
// worst case of attendance.Rules.Affected, so that they hold without knowing the company's rules: the week may begin on
// any weekday, and may overlap the next week after that weekday has been changed.
const (
	affectedBack    = 3
	affectedForward = 16
	// plansBack is how many days further back a change of plans reaches, because a holiday lowers the target of its whole
	// week.
	plansBack = 6
	// ahead is how many days past a UTC date are folded. It covers the date that has already begun in eastern time zones,
	// and that of a punch from a wrong clock.
	ahead = 1
)

// workOf returns the work dates that sorted touches can change.
func workOf(touches []touch, today attendance.Date) (work []Work) {
	for part := range chunkByCompany(touches) {
		w := Work{Company: part[0].company}
		for _, t := range part {
			s := t.reach(today)
			// The spans from an employee's consecutive weeks overlap. They are merged, so that their data is read and
			// folded once.
			if n := len(w.Spans); n > 0 && w.Spans[n-1].Employee == s.Employee && s.From <= w.Spans[n-1].To+1 {
				w.Spans[n-1].To = max(w.Spans[n-1].To, s.To)
				continue
			}
			w.Spans = append(w.Spans, s)
		}
		work = append(work, w)
	}
	return work
}

// deriveAll derives the days of all sheets of a transaction. A company whose rules do not compile, or whose fold fails,
// gets no outcome, and the other companies are not affected.
func (f *Folder) deriveAll(ctx context.Context, sheets []Sheet, now time.Time, result *folded) (outcomes []Outcome) {
	for i := range sheets {
		s := &sheets[i]
		rules, err := result.rules.of(s)
		if err == nil {
			result.see(s, rules)
			var o Outcome
			if err = routine.Safely(func() (err error) {
				o, err = derive(s, rules.Rules, now)
				return err
			}); err == nil {
				outcomes = append(outcomes, o)
				result.note(s, &o)
			}
		}
		if err != nil {
			result.underived = fmt.Errorf("company %s: %w", s.Company, err)
			result.causes[s.Company] = err
			f.metrics.failed.Add(1)
			f.log.ErrorContext(ctx, "a company is not folded: its rules are wrong; repair its settings or schedules", "company", s.Company, "error", err)
		}
	}
	result.outcomes = outcomes
	return outcomes
}

// note records the days whose punches differ from those of the stored day, so that report can count repairs. Any other
// day has changed because of its rules or the passing of time. It also keeps what foldWider needs of the sheet.
func (f *folded) note(s *Sheet, o *Outcome) {
	if len(o.Wider) > 0 {
		f.purposes[o.Company] = s.purpose
	}
	newest := make(map[string]time.Time, len(s.Rows))
	for i := range s.Rows {
		newest[s.Rows[i].Employee] = s.Rows[i].NewestPunch
	}
	for i := range o.Days {
		d := &o.Days[i]
		key := DayKey{d.Employee, d.Date}
		if d.Inputs.Punches > 0 && s.Days[key].Inputs.Digest != d.Inputs.Digest {
			f.missed[missedDay{o.Company, key}] = newest[d.Employee]
		}
	}
}

// repairAge is how old a punch must be before its day counts as repaired by the sweep. A younger one was still on its way
// through the queue of its node.
const repairAge = time.Minute

// report updates the metrics after a transaction has committed, and logs the days that the sweep has repaired.
func (f *Folder) report(ctx context.Context, touches []touch, result *folded) {
	now := f.deps.Clock()
	swept := make(map[string]bool)
	for i := range touches {
		t := &touches[i]
		if t.sweep {
			swept[t.company+"\x00"+t.employee] = true
		}
		if !t.at.IsZero() && !slices.Contains(result.skipped, t.company) {
			f.metrics.lag.Record(ctx, now.Sub(t.at).Seconds())
		}
	}
	for i := range result.outcomes {
		o := &result.outcomes[i]
		f.metrics.days.Add(len(o.Days))
		f.metrics.adjustments.Add(len(o.Adjustments))
		var repaired []attendance.Date
		for j := range o.Days {
			d := &o.Days[j]
			newest, missed := result.missed[missedDay{o.Company, DayKey{d.Employee, d.Date}}]
			if missed && swept[o.Company+"\x00"+d.Employee] && now.Sub(newest) > repairAge {
				repaired = append(repaired, d.Date)
			}
		}
		// There is one log line for each company, because a node that dies in a rush leaves thousands of such days.
		if len(repaired) > 0 {
			f.metrics.repaired.Add(len(repaired))
			f.log.WarnContext(ctx, "the sweep has repaired days whose punches had not been folded", "company", o.Company,
				"days", len(repaired), "from", slices.Min(repaired).String(), "to", slices.Max(repaired).String())
		}
	}
}
