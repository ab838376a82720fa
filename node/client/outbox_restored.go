package client

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	// resendHeader is in every response of a service whose database was restored from a backup.
	resendHeader = "Punchclock-Resend-Since"
	// resentFile lists the values of resendHeader that the outbox has obeyed, one on each line.
	resentFile = "resent"
	// maxResent is more than one, because nodes may disagree about the value for a moment after it has changed.
	maxResent      = 16
	maxResentBytes = maxResent * len(time.RFC3339Nano+"\n")
)

// outboxKey is the key of the *Outbox on whose behalf a request is made. A context passes through any Sender that wraps a
// Client, and it also serves heartbeats, which have no result that could carry the header.
type outboxKey struct{}

// listening returns a context whose responses tell the outbox of a restore.
func (o *Outbox) listening(ctx context.Context) context.Context {
	return context.WithValue(ctx, outboxKey{}, o)
}

// hearRestore passes a request to resend on to the outbox of ctx. It leaves the work to a flush, because a person may be
// waiting for this response.
func hearRestore(ctx context.Context, header http.Header) {
	o, ok := ctx.Value(outboxKey{}).(*Outbox)
	if !ok {
		return
	}
	since, err := time.Parse(time.RFC3339, header.Get(resendHeader))
	if err != nil {
		return
	}
	since = since.UTC()
	if old := o.resendSince.Swap(&since); (old == nil || !old.Equal(since)) && o.resendDue() {
		o.wake()
	}
}

// resent returns the requests to resend that the outbox has obeyed. An unreadable file counts as empty, because resending
// once more is harmless.
func (o *Outbox) resent() []string {
	content, _ := o.disk.read(resentFile, maxResentBytes)
	return strings.Fields(string(content))
}

// resendDue reports whether the outbox has heard a request to resend that it has not obeyed yet.
func (o *Outbox) resendDue() bool {
	since := o.resendSince.Load()
	return since != nil && !slices.Contains(o.resent(), since.Format(time.RFC3339Nano))
}

// hasReceipts reports whether the outbox may have anything to resend.
func (o *Outbox) hasReceipts() bool {
	return slices.ContainsFunc([]string{receiptsFile, receiptsOldFile}, func(name string) bool {
		_, err := o.disk.size(name)
		return !errors.Is(err, fs.ErrNotExist)
	})
}

// resendAsAsked puts back the punches that a restore may have lost, and returns their number. It notes the request as
// obeyed only when they are safely on the disk, so after a crash the next response starts the work again. The caller must
// hold flushLock.
func (o *Outbox) resendAsAsked(ctx context.Context, since time.Time) (int, error) {
	value := since.Format(time.RFC3339Nano)
	punches, unreadable, err := o.Resend(ctx, since)
	if errors.Is(err, ErrNotResent) {
		// Only a person can settle these punches, so trying again would just resend all the others at each flush.
		o.cfg.Log.WarnContext(ctx, "some punches cannot be sent again; look at them with punchclock punch --quarantine, "+
			"remove each with --discard, and then use --resend-since", "recorded_since", value, "error", err)
	} else if err != nil {
		return punches, fmt.Errorf("resend the punches since %s: %w", value, err)
	}
	o.cfg.Log.InfoContext(ctx, "the service was restored from a backup, so punches are sent again", "punches", punches, "recorded_since", value)
	if unreadable > 0 {
		o.cfg.Log.WarnContext(ctx, "some lines of receipts.jsonl are damaged; their punches are not sent again", "lines", unreadable)
	}
	if !o.cfg.Receipts {
		o.cfg.Log.WarnContext(ctx, "this outbox keeps no receipts, so the punches that the restore has lost must be entered by hand")
	}

	values := append(o.resent(), value)
	values = values[max(0, len(values)-maxResent):]
	return punches, o.locked(ctx, func() error { return o.replace(".", resentFile, []byte(strings.Join(values, "\n")+"\n")) })
}

// resendIfAsked obeys a new request to resend. It tries only once in a flush, and a failure does not end the flush, because
// sending is what empties a full disk.
func (f *flush) resendIfAsked(ctx context.Context) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.triedResend || !f.outbox.resendDue() {
		return
	}
	f.triedResend = true
	punches, err := f.outbox.resendAsAsked(ctx, *f.outbox.resendSince.Load())
	f.putBack = punches > 0
	f.addError(err)
}
