package workload

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/routes"
)

// errand is a journey that is written as a list of requests, each with the fact that it leaves behind. So a new route joins
// the workload and its audit with one step in errands.go. Each run of an errand works on records of its own.
type errand struct {
	name  string
	steps []step
}

// step is one request of an errand. Its texts may have the placeholders of routes.Fill: dates, what routes.Remember has
// kept of earlier responses, and the values of newValues.
type step struct {
	as     string // a token; the owner's if it is empty
	reads  string // for a conditional write, the GET whose response has the version that it sends
	line   string
	body   string // JSON, or else a file
	leaves fact
	expect expectation
}

// fact is something that a read shows, or no longer shows.
type fact struct {
	probe
	gone bool
}

// probe looks for a text in the response to a GET. With a token of its own, it asks whether that credential opens anything.
type probe struct{ as, path, text string }

func (p probe) shown() fact { return fact{probe: p} }
func (p probe) ended() fact { return fact{probe: p, gone: true} }

// thinkFor spreads the steps of an errand over the faults, and keeps them from crowding the company's lock.
const thinkFor = time.Second

func (e errand) run(u user, ctx context.Context) bool { //nolint:revive // journey.run takes the user first, like a method
	values := u.newValues()
	for i := range e.steps {
		if u.cfg.Withheld != nil && u.cfg.Withheld(e.steps[i].line) {
			break
		}
		if !u.take(ctx, &e.steps[i], values) {
			return false
		}
		if u.onlyNode == "" {
			routine.Sleep(ctx, u.cfg.slowed(thinkFor))
		}
	}
	return true
}

func (u user) newValues() map[string]string {
	return map[string]string{
		"company": u.id, "owner": u.tokens[owner], "name": fmt.Sprintf("temp%04d", u.next("errand")),
		"id": newID(), "phone": newToken(), "tablet": newToken(), "link": fmt.Sprintf("%x", randomBytes(32)),
	}
}

// take reports whether a step has succeeded. After a conditional write has failed, the user reads again, as the refusal
// asks. She writes again only if she sees another version, because otherwise no race explains the failure.
func (u user) take(ctx context.Context, s *step, values map[string]string) bool {
	if s.reads == "" {
		return u.sendStep(ctx, s, values)
	}
	read := &step{as: s.as, line: s.reads}
	if !u.sendStep(ctx, read, values) {
		return false
	}
	for !u.sendStep(ctx, s, values) {
		sent := maps.Clone(values)
		aside, _ := watchFailures(ctx) // so that the journey's report still names the refusal
		if !u.sendStep(aside, read, values) || maps.Equal(values, sent) {
			return false
		}
	}
	return true
}

func (u user) sendStep(ctx context.Context, s *step, values map[string]string) bool {
	fill := func(text string) string {
		return routes.Fill(text, u.today, func(name string) string { return values[name] })
	}
	r := request{token: fill(cmp.Or(s.as, "{owner}")), line: fill(s.line)}
	if body := fill(s.body); json.Valid([]byte(body)) {
		r.body = json.RawMessage(body)
	} else if body != "" {
		r.body = file(body)
	}
	if strings.HasPrefix(r.line, http.MethodGet) {
		body, err := u.api.fetch(ctx, r)
		routes.Remember(string(body), values)
		return err == nil
	}

	route, _, _ := strings.Cut(s.line, "?")
	return u.write(ctx, intent{
		kind: Kind(route), key: values["name"], request: r, expect: s.expect,
		verdict: func(got response) response {
			if got.ok() {
				routes.Remember(string(got.body), values)
			}
			return got
		},
		leaves: func() fact {
			return fact{probe{fill(s.leaves.as), fill(s.leaves.path), fill(s.leaves.text)}, s.leaves.gone}
		},
	})
}

// owedFacts returns, for each probe, the last write that concerns it, if that write decides what the probe finds. It does not
// if an earlier write was retried, because the first attempt may have waited in a frozen node, and have been applied last.
func owedFacts(writes []Write) map[probe]Write {
	owed := make(map[probe]Write)
	doubted := make(map[probe]bool)
	for _, w := range writes {
		if w.leaves == nil || w.leaves.path == "" {
			continue
		}
		p := w.leaves.probe
		delete(owed, p)
		if w.Outcome == Acknowledged && !doubted[p] {
			owed[p] = w
		}
		doubted[p] = doubted[p] || len(w.Attempts) > 1
	}
	return owed
}

// checkFacts asks every node about a credential, because each node has its own cache of them.
func (c *company) checkFacts(ctx context.Context) (found []Violation, _ error) {
	for p, w := range owedFacts(c.ledger.of(c.id)) {
		r := request{token: cmp.Or(p.as, c.tokens[owner]), line: "GET " + p.path}
		nodes := c.cfg.Nodes
		if p.as == "" {
			nodes = []string{c.api.anyNode()}
		}
		for i, got := range c.api.sendToEach(ctx, nodes, r) {
			if !got.ok() && (p.as == "" || !got.final()) {
				return nil, fmt.Errorf("%s through %s: %s", r.line, nodes[i], got)
			}
			found = append(found, judgeFact(w, nodes[i], got)...)
		}
	}
	return found, nil
}

func judgeFact(w Write, node string, got response) []Violation {
	f := w.leaves
	shown := got.ok() && bytes.Contains(got.body, []byte(f.text))
	detail := fmt.Sprintf("was acknowledged, but %s responds to GET %s with %d %.300s", node, f.path, got.status, got.body)
	switch {
	case shown != f.gone:
		return nil
	case f.gone && f.as != "":
		return []Violation{w.violates(EndedStaysEnded, detail)}
	default:
		return []Violation{w.violates(ExactlyOnce, detail)}
	}
}
