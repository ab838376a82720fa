package client

import (
	"context"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// contactEvery is the interval between the heartbeats of a device that has nothing to send. By default a source counts as
// silent after 15 minutes, so two heartbeats may get lost.
const contactEvery = 5 * time.Minute

// waitingKey is the key of a punch.Waiting in a context.
type waitingKey struct{}

// WithWaiting returns a context whose requests report w. An Outbox does it for its own requests. A program that keeps
// punches in another way calls it before Punch, PunchBatch and Contact. w counts the punches besides those of the call.
func WithWaiting(ctx context.Context, w punch.Waiting) context.Context {
	return context.WithValue(ctx, waitingKey{}, w)
}

// waitingOf returns the header of a request under ctx. It carries the present time, so that the service sees how wrong
// the clock of the device is.
func waitingOf(ctx context.Context) (header string, ok bool) {
	w, ok := ctx.Value(waitingKey{}).(punch.Waiting)
	if !ok {
		return "", false
	}
	w.Now = time.Now()
	return w.String(), true
}

// withRest adds to the report of ctx the punches of the batch that are not in the chunk and not settled.
func (b *batch) withRest(ctx context.Context, chunk []int) context.Context {
	w, ok := ctx.Value(waitingKey{}).(punch.Waiting)
	if !ok || len(chunk) == len(b.requests) {
		return ctx
	}
	for i := range b.requests {
		settled := b.encoded[i] == nil || IsFinal(b.outcomes[i].Err) || b.outcomes[i].Receipt.Attempts > 0
		if _, found := slices.BinarySearch(chunk, i); settled || found {
			continue
		}
		w.Count++
		if at := b.requests[i].ID.Time(); w.Oldest.IsZero() || at.Before(w.Oldest) {
			w.Oldest = at
		}
	}
	return WithWaiting(ctx, w)
}

// Contact sends a heartbeat, which tells the service that a source works and, with WithWaiting, what it still holds.
// Readers of attendance then know that no punch is missing. An Outbox with a Source calls Contact in Run. Errors are
// *Error.
func (c *Client) Contact(ctx context.Context, source string) error {
	path := "/v1/sources/" + url.PathEscape(source) + "/contact"
	_, failure := c.do(ctx, c.cfg.AttemptTimeout, func(ctx context.Context, endpoint string) *Error {
		_, err := c.send(ctx, endpoint, http.MethodPost, path, nil, maxReceiptBytes)
		return err
	})
	if failure != nil { // a nil *Error in an error is not nil
		return failure
	}
	return nil
}

// contacter is the part of a Client that Run needs besides Sender.
type contacter interface {
	Contact(ctx context.Context, source string) error
}

// report is what an outbox has told the service.
type report struct {
	mu    sync.Mutex // guards the fields below
	at    time.Time  // of the latest report, on the monotonic clock
	count int
	stuck int // what an unattended outbox has reported besides
}

func (r *report) set(count, stuck int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.at = time.Now()
	r.count = count
	r.stuck = stuck
}

// due reports whether an empty outbox should send a heartbeat: its last report counted waiting punches or another number
// of stuck ones, or it has reported nothing for contactEvery.
func (r *report) due(now time.Time, stuck int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.count > 0 || r.stuck != stuck || r.at.IsZero() || now.Sub(r.at) >= contactEvery
}

// reporting returns a context whose requests report the punches in waiting, except for those in sent. Both lists are
// sorted file names. The responses tell the outbox of a restore.
func (o *Outbox) reporting(ctx context.Context, waiting, sent []string) context.Context {
	w := punch.Waiting{Source: o.cfg.Source}
	for _, name := range waiting {
		if _, found := slices.BinarySearch(sent, name); found {
			continue
		}
		if w.Count == 0 {
			if id, err := punch.ParseID(name[:idLength]); err == nil {
				w.Oldest = id.Time()
			}
		}
		w.Count++
	}
	stuck := o.stuck()
	o.report.set(w.Count, len(stuck))
	for _, at := range stuck {
		if w.Count == 0 || at.Before(w.Oldest) {
			w.Oldest = at
		}
		w.Count++
	}
	return WithWaiting(o.listening(ctx), w)
}

var dateInLine = regexp.MustCompile(`\d{4}-\d\d-\d\d`)

// stuck returns the earliest possible time of each punch that an unattended outbox holds and will not send by itself. It takes no lock,
// because a request must not wait for one, and the next report corrects a count that has met a change. What it cannot read may be of any time.
func (o *Outbox) stuck() (times []time.Time) {
	if !o.cfg.Unattended {
		return nil
	}
	anyTime := time.Unix(0, 0)
	names, listErr := o.disk.list(quarantineDir)
	lines, readErr := o.aside()
	if listErr != nil || readErr != nil {
		return []time.Time{anyTime}
	}
	for _, name := range names {
		if !isPunchFile(quarantineDir, name) {
			continue
		}
		if e, err := o.loadDamaged(name); err == nil && e.Correction == nil {
			times = append(times, e.ID.Time())
		}
	}
	for _, line := range lines {
		const easternmost = 14 * time.Hour
		at := anyTime
		// A date in the future shows only that the device's clock is wrong.
		if date, err := time.Parse(time.DateOnly, dateInLine.FindString(line)); err == nil && date.Add(-easternmost).Before(o.cfg.Clock()) {
			at = date.Add(-easternmost)
		}
		times = append(times, at)
	}
	return times
}

// Contact sends a heartbeat that says that the outbox is empty, if one is due and the outbox has a Source. Run calls it
// after each flush. Without heartbeats a device that has no punches would count as silent, and no employee is reported
// absent while a device is silent.
func (o *Outbox) Contact(ctx context.Context, s Sender) {
	device, ok := s.(contacter)
	if !ok || o.cfg.Source == "" || !o.report.due(time.Now(), len(o.stuck())) {
		return
	}
	in, err := o.lockedScan(ctx)
	if err != nil || len(in.waiting) > 0 { // their own requests report them
		return
	}
	if err := device.Contact(o.reporting(ctx, nil, nil), o.cfg.Source); err != nil {
		o.report.set(1, 0) // the next flush tries again
	}
}
