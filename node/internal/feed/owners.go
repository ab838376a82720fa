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
	"time"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

const (
	// ownersPasses is how many owners' webhooks a node serves at once. It exceeds what three companies can occupy.
	ownersPasses = 3*webhooks.MaxPerCompany + 1
	// ownersTurn is the time after which a pass of an owner's webhook begins no further request. Without it, a receiver
	// that accepts each change just before the timeout could hold its slot for more than an hour.
	ownersTurn = 5 * time.Second
)

// owners delivers the webhooks that owners have added.
//
// They get the same passes as the operator's webhooks, but whoever chose their receivers is not trusted. So they have an HTTP
// client of their own that ignores SenderConfig.Private, because addresses are checked only when a connection is made, and a
// shared pool could hand out a connection that was made for the operator.
type owners struct {
	sender *Sender
	http   *http.Client
	watch  *watch[webhooks.Active]
}

func (s *Sender) serveOwners(ctx context.Context) {
	o := &owners{sender: s, http: webhooks.NewClient(false, s.cfg.Timeout, workers, s.deps.FakeDialer)}
	defer o.http.CloseIdleConnections()
	o.watch = &watch[webhooks.Active]{
		sender: s, news: s.deps.Store.WebhookNews, read: s.deps.Store.OwnersWebhooks,
		backlog: func(w *webhooks.Active) (string, bool) { return w.Company, w.Behind || w.Waiting || !w.TestAt.IsZero() },
	}
	rounds := &loop{sender: s, failure: "an owner's webhook was not served", list: o.list, slots: make(chan struct{}, ownersPasses)}
	rounds.run(ctx)
}

func (o *owners) list(ctx context.Context) (own []listed, some bool) {
	some = o.watch.each(ctx, func(home string, w webhooks.Active, held bool) {
		if held || !o.sender.deps.Owns(home, w.Company) {
			return
		}
		own = append(own, listed{
			key: w.Company + "/" + w.Name, changedAt: w.ChangedAt, hasWork: w.Behind || !w.TestAt.IsZero(),
			pass: func(ctx context.Context, p *pause) error { return o.serve(ctx, &w, p) },
		})
	})
	return own, some
}

// serve sends the test that an owner has asked for, or else makes a pass, and saves the results. A test is sent even while
// the webhook is paused, and its response neither pauses nor disables the webhook.
func (o *owners) serve(ctx context.Context, stored *webhooks.Active, p *pause) (err error) {
	w := &Webhook{
		Home: stored.Home, Company: stored.Company, Name: stored.Name, URL: stored.URL,
		Secret: stored.Secret, OldSecret: stored.OldSecret, NextSeq: stored.NextSeq,
	}
	via := &ownersCourier{owners: o, kinds: stored.Kinds}
	if stored.TestAt.IsZero() {
		err = o.sender.pass(ctx, w, p, via)
	} else {
		_ = via.post(ctx, w, &Change{Kind: webhooks.TestKind, At: stored.TestAt, Document: "{}"}) // the results have the outcome
	}
	if len(via.results) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, o.sender.cfg.Timeout)
	defer cancel()
	return errors.Join(err, o.sender.deps.Store.SaveResults(ctx, stored, via.results))
}

// ownersCourier is the courier of one pass of an owner's webhook. Its attempts are not counted in the metrics, because an
// operator cannot repair an owner's receiver and should get no alert about it.
type ownersCourier struct {
	owners *owners
	kinds  []string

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
	result := webhooks.Result{At: o.owners.sender.deps.Clock().UTC().Truncate(time.Microsecond), Seq: c.Seq, Kind: c.Kind}
	err := CheckWebhook(w.Name, w.URL, false)
	if err == nil {
		result.Status, err = o.owners.sender.send(ctx, o.owners.http, w, c)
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
	case unresolved || errors.Is(err, webhooks.ErrPrivate):
		return webhooks.NoPublicAddress
	case untrusted:
		return webhooks.BadCertificate
	default:
		return webhooks.NoResponse
	}
}
