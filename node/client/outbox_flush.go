package client

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// Sender sends punches. A *Client is one.
type Sender interface {
	Punch(ctx context.Context, r Request) (Receipt, error)
	PunchBatch(ctx context.Context, requests []Request) ([]Outcome, error)
}

var _ Sender = (*Client)(nil)

// Punch keeps a punch, sends it, and drops it once there is a receipt. Its errors are those of Client.Punch. After a final
// error the punch is in quarantine. After any other error it waits for a Flush.
//
// If the punch cannot be kept, because the outbox is full or the disk fails, Punch sends it all the same: with a receipt
// nothing is lost. Without a receipt the error is also ErrNotKept, and the device must tell the person.
func (o *Outbox) Punch(ctx context.Context, s Sender, r Request) (Receipt, error) {
	r = r.WithID()
	waiting, err := o.putAmong(ctx, r)
	if IsFinal(err) || errors.Is(err, ErrOtherPunch) {
		return Receipt{}, err
	} else if err != nil {
		receipt, failure := s.Punch(ctx, r)
		if failure != nil {
			return Receipt{}, fmt.Errorf("%w: %w; %w", ErrNotKept, err, failure)
		}
		o.cfg.Log.WarnContext(ctx, "the outbox could not keep a punch; the service recorded it", "id", r.ID.String(), "error", err)
		return receipt, nil
	}
	receipt, err := s.Punch(o.reporting(ctx, waiting, []string{r.ID.String() + punchExt}), r)
	o.slot.hear(time.Now(), Outcome{receipt, err})
	// The answer counts although the caller may have gone. If the disk fails here, the punch still waits, and the next
	// flush gets the same answer.
	if failure := o.apply(context.WithoutCancel(ctx), []Request{r}, []Outcome{{receipt, err}}); failure != nil {
		o.cfg.Log.WarnContext(ctx, "a settled punch still waits in the outbox", "id", r.ID.String(), "error", failure)
	}
	return receipt, err
}

// Flushed is the result of a flush for the punches that waited when it began, or that it resent after a restore.
type Flushed struct {
	Receipts []Receipt
	Refused  []Entry // in quarantine now
	Kept     int     // number of punches that still wait
	// RetryAfter is the wait that the service asks for, or 0.
	RetryAfter time.Duration
	// Last is an error of a punch that still waits.
	Last *Error
}

// Flush sends all waiting punches, oldest first, in batches. For some minutes it leaves out punches that a node called
// ahead of their time.
//
// Flush ends early if a batch settles nothing: the service is down or the token is invalid, and the rest would get the
// same answer. It also ends early when the service asks to upload later. It sends nothing before that time, which
// RetryAfter names. The error is about the outbox itself: ErrFlushing, or an error of the disk. The result is valid with
// it.
//
// If a response to this outbox has carried a new value of Punchclock-Resend-Since, Flush also does what Resend does, and
// sends those punches.
func (o *Outbox) Flush(ctx context.Context, s Sender) (Flushed, error) {
	unlock, err := o.disk.lock(ctx, flushLock, 0)
	if errors.Is(err, errBusy) {
		return Flushed{}, ErrFlushing
	}
	if err != nil {
		return Flushed{}, fmt.Errorf("outbox: %w", err)
	}
	defer unlock()
	f := &flush{outbox: o, sender: s}
	f.resendIfAsked(ctx)
	f.sendWaiting(ctx)
	if f.putBack {
		f.sendWaiting(ctx)
	}
	return f.Flushed, errors.Join(f.errs...)
}

// sendWaiting sends the punches that wait now. If the flush has ended early, it only counts them.
func (f *flush) sendWaiting(ctx context.Context) {
	o := f.outbox
	f.putBack = false
	in, err := o.lockedScan(ctx)
	if err != nil {
		f.addError(err)
		return
	}
	f.Kept = len(in.waiting)
	f.left = in.waiting
	if f.RetryAfter = max(f.RetryAfter, o.slot.take(time.Now())); f.RetryAfter > 0 {
		return
	}
	workers := make(chan struct{}, o.cfg.Concurrency)
	var all sync.WaitGroup
	for names := o.holds.due(in.waiting, time.Now()); len(names) > 0; {
		workers <- struct{}{} // a batch ends with its context, so this wait does as well
		if f.ended() || ctx.Err() != nil {
			break
		}
		batch := names[:min(o.cfg.Batch, len(names))]
		names = names[len(batch):]
		all.Go(func() {
			defer func() { <-workers }()
			f.send(ctx, batch)
		})
	}
	all.Wait()
}

// flush is one call of Flush.
type flush struct {
	outbox *Outbox
	sender Sender

	mu      sync.Mutex // guards all below
	Flushed            // the result
	left    []string   // names of the files that still wait
	errs    []error
	stop    bool

	triedResend bool
	putBack     bool // punches were put back since sendWaiting listed the folder
}

func (f *flush) ended() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.stop
}

func (f *flush) send(ctx context.Context, names []string) {
	entries, err := f.outbox.loadAll(ctx, names)
	f.mu.Lock()
	f.Kept -= len(names) - len(entries) // another process settled them, or they are damaged
	f.addError(err)
	f.mu.Unlock()
	if len(entries) == 0 {
		return
	}
	requests := make([]Request, len(entries))
	for i := range entries {
		requests[i] = entries[i].Request
	}
	f.mu.Lock()
	reporting := f.outbox.reporting(ctx, f.left, names)
	f.mu.Unlock()
	outcomes, err := f.sender.PunchBatch(reporting, requests)
	f.outbox.slot.hear(time.Now(), outcomes...)
	// This comes before the new receipts are logged, because they need no resending and may push older ones out of the log.
	f.resendIfAsked(ctx)
	if err == nil {
		err = f.outbox.apply(context.WithoutCancel(ctx), requests, outcomes)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.addError(err)
	f.count(entries, outcomes)
}

// addError keeps the first errors. A disk that fails once fails for each punch, and a thousand equal errors say no more.
func (f *flush) addError(err error) {
	const enough = 10
	if err != nil && len(f.errs) < enough {
		f.errs = append(f.errs, err)
	}
}

// count adds the outcomes of a batch. It ends the flush if the batch settled nothing. A clock_ahead does not end it: it
// says nothing about the later punches.
func (f *flush) count(entries []Entry, outcomes []Outcome) {
	settled := 0
	waiting := 0
	for i, o := range outcomes {
		var e *Error
		if o.Err == nil || IsFinal(o.Err) {
			f.leave(entries[i].ID)
		}
		switch {
		case o.Err == nil:
			f.Receipts = append(f.Receipts, o.Receipt)
			settled++
		case errors.As(o.Err, &e) && e.Final:
			refused := entries[i]
			refused.Refusal = refusalOf(e, f.outbox.cfg.Clock())
			f.Refused = append(f.Refused, refused)
			settled++
		case e != nil:
			f.Last = e
			if e.Code != punch.ClockAhead {
				f.RetryAfter = max(f.RetryAfter, e.RetryAfter)
				waiting++
			}
		default:
			waiting++
		}
	}
	f.Kept -= settled
	later := f.outbox.slot.wait(time.Now())
	if f.Kept > 0 {
		f.RetryAfter = max(f.RetryAfter, later)
	}
	f.stop = f.stop || (settled == 0 && waiting > 0) || later > 0
}

// leave removes a settled punch from the waiting ones.
func (f *flush) leave(id punch.ID) {
	if i, found := slices.BinarySearch(f.left, id.String()+punchExt); found {
		f.left = slices.Delete(f.left, i, i+1)
	}
}

// apply writes the outcomes of a batch to the disk.
func (o *Outbox) apply(ctx context.Context, requests []Request, outcomes []Outcome) error {
	var errs []error
	var recorded []Request
	var receipts []Receipt
	for i := range outcomes {
		var e *Error
		switch err := outcomes[i].Err; {
		case err == nil:
			recorded = append(recorded, requests[i])
			receipts = append(receipts, outcomes[i].Receipt)
		case errors.As(err, &e) && e.Final:
			errs = append(errs, o.locked(ctx, func() error { return o.quarantine(requests[i].ID, e) }))
		case e != nil && e.Code == punch.ClockAhead:
			o.holds.set(requests[i].ID, time.Now().Add(min(e.RetryAfter, maxFlushWait)))
		}
	}
	if len(receipts) > 0 {
		errs = append(errs, o.locked(ctx, func() error { return o.removeRecorded(recorded, receipts) }))
	}
	return errors.Join(errs...)
}

// quarantine moves a waiting punch to the quarantine. It does nothing if another process has settled the punch.
func (o *Outbox) quarantine(id punch.ID, refusal *Error) error {
	name := id.String() + punchExt
	e, err := o.load(waitingDir, name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	e.Refusal = refusalOf(refusal, o.cfg.Clock())
	e.revision++
	content, err := e.encode()
	if err != nil {
		return fmt.Errorf("outbox: %w", err)
	}
	if err := o.replace(quarantineDir, name, content); err != nil {
		return err
	}
	if err := o.disk.remove(waitingDir + "/" + name); err != nil {
		return fmt.Errorf("outbox: %w", err)
	}
	return nil // if a loss of power undoes the removal, the revisions tell which file is valid
}

// removeRecorded removes punches that have a receipt. It also removes them from the quarantine, because another process
// may have got a refusal earlier. It does not sync the folders, because a punch that a loss of power brings back is simply
// sent again and gets its receipt.
func (o *Outbox) removeRecorded(recorded []Request, receipts []Receipt) error {
	var errs []error
	if o.cfg.Receipts {
		// Remove the punches even if their receipts cannot be logged, so that a full disk can empty.
		errs = append(errs, o.logReceipts(recorded, receipts))
	}
	for _, r := range receipts {
		for _, dir := range []string{waitingDir, quarantineDir} {
			err := o.disk.remove(dir + "/" + r.ID.String() + punchExt)
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				errs = append(errs, fmt.Errorf("outbox: %w", err))
			}
		}
	}
	return errors.Join(errs...)
}
