package feed

import (
	"cmp"
	"context"
	"errors"
	"hash/fnv"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// pass delivers the due retries and the new changes of one webhook, and saves the result. Every change that it picks up
// is either delivered or stored as a Delivery, unless the webhook has not asked for its kind.
func (s *Sender) pass(ctx context.Context, w *Webhook, p *pause, via courier) error {
	if p.resting(s.deps.Clock()) {
		return nil
	}
	waiting, err := s.deps.Store.Deliveries(ctx, w.Home, w.Company, w.Name, maxWaiting)
	if err != nil {
		return err
	}
	run := &passRun{sender: s, webhook: w, pause: p, via: via, blocked: make(map[string]bool), next: w.NextSeq}
	if err := run.retry(ctx, waiting); err != nil {
		return err
	}
	if len(waiting) < maxWaiting && !run.over() {
		if err := run.takeOn(ctx); err != nil {
			return err
		}
	}
	if run.next == w.NextSeq && len(run.keep)+len(run.accepted) == 0 {
		return nil
	}
	slices.SortFunc(run.keep, func(a, b Delivery) int { return cmp.Compare(a.Seq, b.Seq) })
	// The result must be saved even if the node is stopping, or the changes that the receiver has accepted would be sent
	// again.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.cfg.Timeout)
	defer cancel()
	err = s.deps.Store.SaveDeliveries(ctx, w.Home, w, run.next, run.keep, run.accepted)
	if err == nil && run.gone.Load() {
		s.deps.Log.WarnContext(ctx, "disabling a webhook whose receiver answered 410; punchclock webhook replay resumes it",
			"company", w.Company, "webhook", w.Name)
		err = s.deps.Store.DisableWebhook(ctx, w)
	}
	return err
}

// passRun is one pass under way.
type passRun struct {
	sender  *Sender
	webhook *Webhook
	pause   *pause
	via     courier
	gone    atomic.Bool // the receiver has answered 410

	mu       sync.Mutex      // guards the fields below while workers run
	blocked  map[string]bool // employees with an earlier change that is not delivered
	keep     []Delivery
	accepted []int64 // the stored deliveries that can be deleted
	next     int64
}

// task is a change to send. so is the state of its delivery so far, and stored says that the database has that state.
type task struct {
	change Change
	so     Delivery
	stored bool
}

// retry sends the waiting deliveries that are due. An employee's deliveries go in order, so one that is not due yet holds
// back all later ones of that employee.
func (r *passRun) retry(ctx context.Context, waiting []Delivery) error {
	now := r.sender.deps.Clock()
	var due []Delivery
	var seqs []int64
	// A delivery that is held back must block its employee's new changes, but not the earlier deliveries that are due
	// now. The employees are therefore added to r.blocked only when this function returns.
	held := make(map[string]bool)
	defer maps.Copy(r.blocked, held)
	for _, d := range waiting {
		if held[d.Employee] || d.NextAt.After(now) || len(due) == batch {
			held[d.Employee] = true
			continue
		}
		due = append(due, d)
		seqs = append(seqs, d.Seq)
	}
	if len(due) == 0 {
		return nil
	}
	n, err := r.sender.deps.Store.ChangesInPage(ctx, r.webhook.Home, r.webhook.Company, seqs)
	if err != nil {
		return err
	}
	for _, d := range due[n:] {
		held[d.Employee] = true
	}
	due = due[:n]
	seqs = seqs[:n]
	changes, err := r.sender.deps.Store.ChangesAt(ctx, r.webhook.Home, r.webhook.Company, seqs)
	if err != nil {
		return err
	}
	list := make([]task, 0, len(due))
	for _, d := range due {
		i := slices.IndexFunc(changes, func(c Change) bool { return c.Seq == d.Seq })
		if i < 0 { // retention has removed it
			r.accepted = append(r.accepted, d.Seq)
			continue
		}
		list = append(list, task{changes[i], d, true})
	}
	r.deliver(ctx, list)
	return nil
}

// takeOn reads the next batch of new changes, moves the cursor past them, and delivers them.
func (r *passRun) takeOn(ctx context.Context) error {
	changes, err := r.sender.deps.Store.Changes(ctx, r.webhook.Home, r.webhook.Company, r.next-1, batch)
	if err != nil || len(changes) == 0 {
		return err
	}
	list := make([]task, len(changes))
	for i, c := range changes {
		list[i] = task{change: c, so: Delivery{Seq: c.Seq, Employee: c.Employee, State: Waiting, NextAt: r.sender.deps.Clock()}}
	}
	r.next = changes[len(changes)-1].Seq + 1
	r.deliver(ctx, list)
	return nil
}

// deliver sends the changes concurrently. It assigns them to workers by a hash of the employee, so that each employee's
// changes are sent one after another.
func (r *passRun) deliver(ctx context.Context, list []task) {
	var byWorker [workers][]task
	for _, t := range list {
		h := fnv.New32a()
		_, _ = h.Write([]byte(t.so.Employee)) // never fails
		n := h.Sum32() % workers
		byWorker[n] = append(byWorker[n], t)
	}
	var all sync.WaitGroup
	for _, tasks := range byWorker {
		if len(tasks) > 0 {
			all.Go(func() {
				for i := range tasks {
					r.one(ctx, &tasks[i])
				}
			})
		}
	}
	all.Wait()
}

func (r *passRun) one(ctx context.Context, t *task) {
	clock := r.sender.deps.Clock
	if !r.via.wants(&t.change) {
		r.finish(t)
		return
	}
	if r.isBlocked(t.so.Employee) || ctx.Err() != nil || r.gone.Load() || r.over() {
		r.block(t)
		return
	}
	err := r.via.post(ctx, r.webhook, &t.change)
	if err == nil {
		r.pause.succeeded()
		r.finish(t)
		return
	}
	// A request that was cancelled because the node is stopping does not count as a failed attempt.
	if ctx.Err() == nil {
		now := clock()
		var asked time.Duration
		if refusal, ok := errors.AsType[*statusError](err); ok {
			asked = refusal.retryAfter
			r.gone.CompareAndSwap(false, refusal.status == http.StatusGone)
		}
		r.pause.fail(now, asked)
		t.so.Attempts++
		t.so.NextAt = now.Add(max(asked, backoff(firstBackoff, lastBackoff, t.so.Attempts)))
		t.so.LastError = strings.ToValidUTF8(err.Error()[:min(len(err.Error()), 300)], "")
		if t.so.Attempts >= maxAttempts {
			t.so.State = Dead
		}
		t.stored = false // it must be stored again
	}
	r.block(t)
}

// over reports whether the pass may begin no further request.
func (r *passRun) over() bool {
	now := r.sender.deps.Clock()
	return r.pause.resting(now) || r.via.late(now)
}

// finish notes that a change needs no further attempt.
func (r *passRun) finish(t *task) {
	if t.stored {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.accepted = append(r.accepted, t.so.Seq)
	}
}

func (r *passRun) isBlocked(employee string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.blocked[employee]
}

// block keeps an undelivered change for a later pass, and holds back the later changes of its employee. A dead letter
// holds nothing back.
func (r *passRun) block(t *task) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if t.so.State != Dead {
		r.blocked[t.so.Employee] = true
	}
	if !t.stored {
		r.keep = append(r.keep, t.so)
	}
}
