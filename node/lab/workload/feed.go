package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// change is an entry of a company's feed, or the body of a webhook's delivery.
type change struct {
	Seq                  int64
	Kind, Employee, Date string
	Document             object
}

// consume follows the company's feed until ctx ends. Like a payroll program, it stays with one node until that node fails.
func (c *company) consume(ctx context.Context) {
	node := c.api.anyNode()
	var after int64
	for routine.Sleep(ctx, retryPause) {
		got := c.api.send(ctx, node, c.asOwner(fmt.Sprintf("GET /v1/changes?after=%d&limit=1000&wait=2s", after), nil))
		if got.status == http.StatusConflict && c.restored.Load() && after > 0 { // the cursor is in the lost span
			after = 0
			c.mu.Lock()
			c.feed = nil
			c.mu.Unlock()
			continue
		}
		if got.final() {
			c.ledger.report(Violation{Rule: FeedIsWhole, Company: c.id, Detail: fmt.Sprintf("%s refused the cursor %d: %s", node, after, got)})
			return
		}
		var page struct{ Changes []change }
		if !got.ok() || json.Unmarshal(got.body, &page) != nil {
			node = c.api.nodeAfter(node)
			continue
		}
		for _, next := range page.Changes {
			if next.Seq != after+1 && next.Kind != "retention" { // in a restored database, a feed begins with a gap
				c.ledger.report(Violation{Rule: FeedIsWhole, Company: c.id, Detail: fmt.Sprintf("change %d followed change %d", next.Seq, after)})
			}
			after = next.Seq
			if next.Kind == "day" {
				c.advance(Folding)
			}
		}
		c.mu.Lock()
		c.feed = append(c.feed, page.Changes...)
		c.mu.Unlock()
	}
}

func (c *company) consumed() []change {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.feed)
}

// receiver is the HTTP server to which the webhooks of all companies deliver.
type receiver struct {
	url     string
	server  *http.Server
	serving sync.WaitGroup
	failing sync.Map // the companies whose deliveries get 503

	mu         sync.Mutex          // guards deliveries
	deliveries map[string][]change // by company
}

func startReceiver(host string) (*receiver, error) {
	listener, err := net.Listen("tcp", net.JoinHostPort(host, "0"))
	if err != nil {
		return nil, fmt.Errorf("workload: the receiver of webhooks: %w", err)
	}
	r := &receiver{url: "http://" + listener.Addr().String(), deliveries: make(map[string][]change)}
	r.server = &http.Server{Handler: http.HandlerFunc(r.receive), ReadTimeout: attemptTimeout}
	r.serving.Go(func() { _ = r.server.Serve(listener) }) // if it fails, the audit misses the deliveries
	return r, nil
}

func (r *receiver) receive(w http.ResponseWriter, req *http.Request) {
	var delivery struct {
		Company string
		change
	}
	if err := json.NewDecoder(req.Body).Decode(&delivery); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if _, fails := r.failing.Load(delivery.Company); fails {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.deliveries[delivery.Company] = append(r.deliveries[delivery.Company], delivery.change)
}

// FailReceiver makes the receiver of a company's webhook respond with 503 until the returned function is called. That function
// returns when a delivery has arrived again, which takes as long as the backoff that the outage has built up.
func (w *Workload) FailReceiver(company string) (repair func(context.Context) error) {
	w.receiver.failing.Store(company, true)
	return func(ctx context.Context) error {
		before := len(w.receiver.received(company))
		w.receiver.failing.Delete(company)
		for len(w.receiver.received(company)) == before {
			if !routine.Sleep(ctx, retryPause) {
				return fmt.Errorf("the repaired receiver got no delivery: %w", context.Cause(ctx))
			}
		}
		return nil
	}
}

func (r *receiver) received(company string) []change {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.deliveries[company])
}

func (r *receiver) close() {
	_ = r.server.Close() // the deliveries have been audited
	r.serving.Wait()
}
