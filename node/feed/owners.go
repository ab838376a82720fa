package feed

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/payroll/webhooks"
)

const (
	// ownersPasses is how many owners' webhooks a node serves at once. It exceeds what three companies can occupy.
	ownersPasses = 3*webhooks.MaxPerCompany + 1
	// ownersTurn is the time after which a pass of an owner's webhook begins no further request. Without it, a receiver
	// that accepts each change just before the timeout could hold its slot for more than an hour.
	ownersTurn = 5 * time.Second
)

// ownersLoop delivers the webhooks that owners have added.
//
// It makes the same passes as the loop for the operator's webhooks, but does not trust whoever chose the receiver. It has
// an HTTP client of its own that ignores SenderConfig.Private, because addresses are checked only when a connection is
// made, and a shared pool could hand out a connection that was made for the operator. And its rounds do not wait for their
// passes, so that one company's slow receiver does not delay other companies.
type ownersLoop struct {
	sender *Sender
	queue  webhooks.Queue
	http   *http.Client
	slots  chan struct{}
	passes sync.WaitGroup
	known  map[string]*ownersWebhook // by company/name; only the loop's goroutine uses the map
}

// ownersWebhook is what the loop remembers of a webhook. While busy is set, the loop leaves the other fields alone.
type ownersWebhook struct {
	busy   atomic.Bool
	stored webhooks.Active
	pause  *pause
	served time.Time
}

func (s *Sender) serveOwners(ctx context.Context, queue webhooks.Queue) {
	l := &ownersLoop{
		sender: s, queue: queue, http: newHTTPClient(false, s.cfg.Timeout, webhooks.FakeDialerOf(ctx)),
		slots: make(chan struct{}, ownersPasses),
	}
	s.poll(ctx, l.round)
	l.passes.Wait()
	l.http.CloseIdleConnections()
}

// round starts a pass for each webhook that has work, beginning with the one that has waited longest. It reports whether
// there is any webhook.
func (l *ownersLoop) round(ctx context.Context) bool {
	due, some := l.refresh(ctx)
	slices.SortFunc(due, func(a, b *ownersWebhook) int { return a.served.Compare(b.served) })
	// A webhook that gets no slot in time is read again, because its owner may have changed or removed it meanwhile.
	patience, cancel := context.WithTimeout(ctx, ownersTurn)
	defer cancel()
	for _, w := range due {
		select {
		case l.slots <- struct{}{}:
		case <-patience.Done():
			return some
		}
		w.served = l.sender.deps.Clock()
		w.busy.Store(true)
		l.passes.Go(func() {
			if err := l.serve(ctx, &w.stored, w.pause); err != nil {
				l.sender.complain(ctx, "an owner's webhook was not served", err)
			}
			w.busy.Store(false)
			<-l.slots
		})
	}
	return some
}

// refresh reads the webhooks of this node, and returns those that need a pass.
func (l *ownersLoop) refresh(ctx context.Context) (due []*ownersWebhook, some bool) {
	// The busy webhooks are noted before the read, because a pass that ends during the read makes its cursor stale.
	kept := make(map[string]*ownersWebhook)
	for k, w := range l.known {
		if w.busy.Load() {
			kept[k] = w
		}
	}
	own, some := l.read(ctx)
	for i := range own {
		k := own[i].Company + "/" + own[i].Name
		if kept[k] != nil {
			continue
		}
		w := l.known[k]
		if w == nil {
			w = &ownersWebhook{pause: new(pause)}
		}
		if !w.stored.ChangedAt.Equal(own[i].ChangedAt) {
			w.pause = new(pause) // an owner who has repaired a webhook should not wait for its pause to end
		}
		w.stored = own[i]
		kept[k] = w
		if w.stored.Behind || !w.stored.TestAt.IsZero() {
			due = append(due, w)
		}
	}
	l.known = kept
	return due, some
}

func (l *ownersLoop) read(ctx context.Context) (own []webhooks.Active, some bool) {
	for _, home := range l.sender.deps.Homes() {
		all, err := l.queue.OwnersWebhooks(ctx, home)
		if err != nil {
			l.sender.complain(ctx, "the owners' webhooks of a home cannot be read", err)
			some = true // the home may have webhooks, so polling must not slow down
			continue
		}
		some = some || len(all) > 0
		for i := range all {
			if l.sender.deps.Owns(home, all[i].Company) {
				own = append(own, all[i])
			}
		}
	}
	return own, some
}

// serve sends the test that an owner has asked for, or else makes a pass, and saves the results. A test is sent even while
// the webhook is paused, and its response neither pauses nor disables the webhook.
func (l *ownersLoop) serve(ctx context.Context, stored *webhooks.Active, p *pause) (err error) {
	w := &Webhook{
		Home: stored.Home, Company: stored.Company, Name: stored.Name, URL: stored.URL,
		Secret: stored.Secret, OldSecret: stored.OldSecret, NextSeq: stored.NextSeq,
	}
	via := &ownersCourier{loop: l, kinds: stored.Kinds}
	if stored.TestAt.IsZero() {
		err = l.sender.pass(ctx, w, p, via)
	} else {
		_ = via.post(ctx, w, &Change{Kind: webhooks.TestKind, At: stored.TestAt, Document: "{}"}) // the results have the outcome
	}
	if len(via.results) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, l.sender.cfg.Timeout)
	defer cancel()
	return errors.Join(err, l.queue.SaveResults(ctx, stored, via.results))
}

// ownersCourier is the courier of one pass of an owner's webhook. Its attempts are not counted in the metrics, because an
// operator cannot repair an owner's receiver and should get no alert about it.
type ownersCourier struct {
	loop  *ownersLoop
	kinds []string

	mu      sync.Mutex // guards results while workers run
	results []webhooks.Result
}

func (o *ownersCourier) wants(c *Change) bool { return slices.Contains(o.kinds, c.Kind) }

// late measures from the start of the first attempt that has ended, so that a slow database cannot use up the turn.
func (o *ownersCourier) late(now time.Time) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.results) > 0 && now.Sub(o.results[0].At) > ownersTurn
}

func (o *ownersCourier) post(ctx context.Context, w *Webhook, c *Change) error {
	result := webhooks.Result{At: o.loop.sender.deps.Clock().UTC().Truncate(time.Microsecond), Seq: c.Seq, Kind: c.Kind}
	err := CheckWebhook(w.Name, w.URL, false)
	if err == nil {
		result.Status, err = o.loop.sender.send(ctx, o.loop.http, w, c)
	}
	result.Outcome = outcomeOf(result.Status, err)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.results = append(o.results, result)
	if err != nil && result.Status == 0 {
		// The error's text is stored with the delivery, and the original could quote whatever the receiver has sent.
		return fmt.Errorf("the delivery failed: %s", result.Outcome)
	}
	return err
}

func outcomeOf(status int, err error) webhooks.Outcome {
	_, unresolved := errors.AsType[*net.DNSError](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case err == nil:
		return webhooks.Delivered
	case status != 0:
		return webhooks.Refused
	case unresolved || errors.Is(err, errPrivate):
		return webhooks.NoPublicAddress
	case untrusted:
		return webhooks.BadCertificate
	default:
		return webhooks.NoResponse
	}
}
