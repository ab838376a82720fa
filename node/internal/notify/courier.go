package notify

import (
	"context"
	"errors"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// RequestsPerHost is how many messages are under way to one host at once.
	RequestsPerHost = 64
	// The messages that wait are bounded for each host and each company, so that neither can use up the bound of the node.
	mostForOne = 10_000
	mostInAll  = 30_000
	// longestWait is how old the proof of a reminder may become.
	longestWait = time.Minute
	// InstantTimeout is the time that a receiver has to answer.
	InstantTimeout = 15 * time.Second
)

// errGone says that a push service no longer knows a subscription.
var errGone = errors.New("the subscription has ended")

// courier sends each message once, in the background. Every host has a queue of its own, so that a slow one delays only its
// own messages. A refusal pauses nothing, because a push service also answers 429 for a single subscription.
type courier struct {
	messages metric.Int64Counter
	timeout  time.Duration // of one message
	running  routine.Group

	mu        sync.Mutex // guards the fields below
	hosts     map[string]*hostQueue
	companies map[string]int
	all       int
}

type hostQueue struct {
	slots    chan struct{}
	messages int
}

func newCourier(messages metric.Int64Counter, timeout time.Duration) *courier {
	return &courier{messages: messages, timeout: timeout, hosts: make(map[string]*hostQueue), companies: make(map[string]int)}
}

// hand never blocks.
func (c *courier) hand(ctx context.Context, company, host string, send func(context.Context) error) {
	queue := c.enter(company, host)
	if queue == nil {
		c.count(ctx, "dropped")
		return
	}
	c.running.Go(func() error {
		defer c.leave(company, host)
		c.count(ctx, queue.deliver(ctx, c.timeout, send))
		return nil
	})
}

// deliver returns the outcome.
func (q *hostQueue) deliver(ctx context.Context, timeout time.Duration, send func(context.Context) error) string {
	waiting, stop := context.WithTimeout(ctx, longestWait)
	defer stop()
	select {
	case q.slots <- struct{}{}:
		defer func() { <-q.slots }()
	case <-waiting.Done():
		return "dropped"
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	switch err := send(ctx); {
	case err == nil:
		return "sent"
	case errors.Is(err, errGone):
		return "gone"
	}
	return "failed"
}

// enter returns nil if a bound is reached.
func (c *courier) enter(company, host string) *hostQueue {
	c.mu.Lock()
	defer c.mu.Unlock()
	queue := c.hosts[host]
	if queue == nil {
		queue = &hostQueue{slots: make(chan struct{}, RequestsPerHost)}
	}
	if queue.messages >= mostForOne || c.companies[company] >= mostForOne || c.all >= mostInAll {
		return nil
	}
	c.hosts[host] = queue
	queue.messages++
	c.companies[company]++
	c.all++
	return queue
}

func (c *courier) leave(company, host string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.all--
	c.companies[company]--
	if c.companies[company] == 0 {
		delete(c.companies, company)
	}
	c.hosts[host].messages--
	if c.hosts[host].messages == 0 {
		delete(c.hosts, host)
	}
}

func (c *courier) wait() error { return c.running.Wait() }

func (c *courier) count(ctx context.Context, outcome string) {
	c.messages.Add(ctx, 1, metric.WithAttributes(attribute.String("outcome", outcome)))
}
