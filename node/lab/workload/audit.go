package workload

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// check looks for violations in one company. An error means that it could not read what it compares.
type check func(context.Context) ([]Violation, error)

const (
	checkEvery = 2 * time.Second
	// checkTimeout bounds one run of a check on a deployment that does not respond.
	checkTimeout = 30 * time.Second
	// leastWait lets the feed and the webhook catch up with the days that the audit's own reads have filled in.
	leastWait = 10 * time.Second
)

// Audit returns every violation, including those that users have noticed while they worked. The users must have stopped.
//
// Days, seals, deliveries and the end of a session follow their writes in the background, so a check that fails is
// repeated until the deadline.
func (w *Workload) Audit(ctx context.Context, deadline time.Time) []Violation {
	found := make([][]Violation, len(w.companies))
	var auditors sync.WaitGroup
	for i, c := range w.companies {
		auditors.Go(func() {
			// The days are checked first, because reading totals or an export repairs them.
			for _, next := range []check{
				c.sendOutbox, c.checkDays, c.checkSeals, c.checkFeed, c.checkWrites, c.checkSessions, c.checkFacts, c.checkPay, c.checkWebhook,
			} {
				found[i] = append(found[i], c.insist(ctx, next, deadline)...)
			}
		})
	}
	auditors.Wait()
	return append(w.ledger.reported(), slices.Concat(found...)...)
}

// insist repeats a check until it finds nothing, and otherwise returns what it found after the deadline.
func (c *company) insist(ctx context.Context, do check, deadline time.Time) []Violation {
	began := time.Now()
	for {
		last := time.Now().After(deadline) && time.Since(began) > c.cfg.slowed(leastWait)
		checking, cancel := context.WithTimeout(ctx, c.cfg.slowed(checkTimeout))
		found, err := do(checking)
		cancel()
		if err != nil {
			found = c.violation(EverythingWorks, "the audit could not read: %v", err)
		}
		if len(found) == 0 || last || !routine.Sleep(ctx, checkEvery) {
			return found
		}
	}
}

func (c *company) violation(rule Rule, format string, args ...any) []Violation {
	return []Violation{{Rule: rule, Company: c.id, Detail: fmt.Sprintf(format, args...)}}
}

// checkDays runs the product's own comparison of the stored days with a rebuild and with their seals.
func (c *company) checkDays(ctx context.Context) ([]Violation, error) {
	output, err := c.cfg.Operate(ctx, "attendance", "check", c.id, "--from="+c.firstDate(), "--to="+c.lastDate(), "--seal-key-file="+c.cfg.SealKeyFile)
	if err != nil {
		return c.violation(DaysEqualRebuild, "attendance check: %v\n%s", err, output), nil
	}
	return nil, nil
}

// checkSeals downloads the sealed file of each closed period, and verifies it as an inspector would.
func (c *company) checkSeals(ctx context.Context) ([]Violation, error) {
	closed, err := c.closedPeriods(ctx)
	if err != nil {
		return nil, err
	}
	for _, p := range closed {
		var seal struct{ State string }
		if err := c.api.fetchJSON(ctx, c.asOwner("GET /v1/periods/"+p.From+"/seal", nil), &seal); err != nil {
			return nil, err
		}
		if seal.State != "sealed" {
			return c.violation(SealsVerify, "period %s is %s", p.From, seal.State), nil
		}
	}
	for _, p := range closed {
		sealed, err := c.api.fetch(ctx, c.asOwner("GET /v1/periods/"+p.From+"/statements", nil))
		if err != nil {
			return nil, err
		}
		path := filepath.Join(c.cfg.Dir, c.id+"-"+p.From+".json")
		if err := os.WriteFile(path, sealed, 0o600); err != nil {
			return nil, err
		}
		if output, err := c.cfg.Operate(ctx, "verify", path, "--key="+c.cfg.SealKeyFile); err != nil {
			return c.violation(SealsVerify, "verify %s: %v\n%s", path, err, output), nil
		}
	}
	return nil, nil
}

func (c *company) checkFeed(ctx context.Context) ([]Violation, error) {
	exported, err := c.readExport(ctx, "days")
	if err != nil {
		return nil, err
	}
	if names := differentDays(c.consumed(), exported, c.firstDate(), c.lastDate()); len(names) > 0 {
		return c.violation(FeedIsWhole, "%d of %d days differ, such as %s", len(names), len(exported), names[0]), nil
	}
	logged := countInFeed(c.consumed())
	for _, w := range c.ledger.of(c.id) {
		published := w.Kind == Correction || w.Kind == Decision || w.Kind == Closing
		if published && w.Outcome == Acknowledged && logged[item{w.Kind, w.Key}] == 0 {
			return []Violation{w.violates(FeedIsWhole, "is not in the feed")}, nil
		}
	}
	return nil, nil
}

func (c *company) checkWebhook(context.Context) ([]Violation, error) {
	if numbers := misdelivered(c.consumed(), c.receiver.received(c.id)); len(numbers) > 0 {
		return c.violation(WebhookIsWhole, "%d changes are missing or differ, from change %d on", len(numbers), numbers[0]), nil
	}
	return nil, nil
}

func (c *company) checkWrites(ctx context.Context) ([]Violation, error) {
	stored, err := c.takeInventory(ctx)
	if err != nil {
		return nil, err
	}
	return judgeWrites(c.id, c.ledger.of(c.id), stored), nil
}

// checkSessions asks every node about every token, because each node has its own cache of sessions.
func (c *company) checkSessions(ctx context.Context) ([]Violation, error) {
	last := make(map[string]Write)
	for _, w := range c.ledger.of(c.id) {
		if w.Kind == SignIn || w.Kind == SignOut {
			last[w.Key] = w
		}
	}
	var found []Violation
	for key, w := range last {
		for i, got := range c.api.sendToEach(ctx, c.cfg.Nodes, request{token: c.sessions[key], line: "GET /v1/session"}) {
			found = append(found, judgeSession(w, c.cfg.Nodes[i], got)...)
		}
	}
	return found, nil
}
