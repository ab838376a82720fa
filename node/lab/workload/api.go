package workload

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// attemptTimeout is how long a user waits for a response.
	attemptTimeout = 6 * time.Second
	retryPause     = 500 * time.Millisecond
)

type object = map[string]any

// file is a request body that is sent as it is, instead of as JSON.
type file string

type request struct {
	token string
	line  string // the method and the path, such as "GET /v1/session"
	body  any    // nil, a file, or a value to send as JSON
}

type response struct {
	status int    // 0 if no whole response came
	body   []byte // without a response, the reason
}

func (r response) ok() bool { return r.status/100 == 2 }

// final reports whether the response tells the caller not to repeat the request. A 401 does so too, because a device
// then asks its user to sign in.
func (r response) final() bool {
	var problem struct{ Final bool }
	return r.status == http.StatusUnauthorized || (json.Unmarshal(r.body, &problem) == nil && problem.Final)
}

func (r response) String() string {
	var problem struct{ Detail string }
	switch {
	case r.ok():
		return fmt.Sprint(r.status)
	case r.status == 0:
		return "no response: " + string(r.body)
	case json.Unmarshal(r.body, &problem) == nil:
		return fmt.Sprint(r.status, " ", problem.Detail)
	default:
		return fmt.Sprintf("%d %.200q", r.status, r.body)
	}
}

// api is the public API of all nodes.
type api struct {
	nodes  []string
	client *http.Client
	// working is the node that last acknowledged a write. Retries go there.
	working atomic.Pointer[string]
	// silentAt holds the time at which each node last failed to respond.
	silentAt sync.Map
}

func newAPI(nodes []string, timeout time.Duration) *api {
	a := &api{nodes: nodes, client: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: mostAtOnce}, Timeout: timeout}}
	a.working.Store(&nodes[0])
	return a
}

// anyNode chooses a node at random. Like a device, it avoids for a while the nodes that have not responded.
func (a *api) anyNode() (node string) {
	for _, i := range rand.Perm(len(a.nodes)) {
		node = a.nodes[i]
		if at, silent := a.silentAt.Load(node); !silent || time.Since(at.(time.Time)) > attemptTimeout {
			break
		}
	}
	return node
}

// nodeAfter chooses the node for a retry.
func (a *api) nodeAfter(failed string) string {
	if working := *a.working.Load(); working != failed {
		return working
	}
	return a.anyNode()
}

// send makes one attempt.
func (a *api) send(ctx context.Context, node string, r request) response {
	got, err := a.roundTrip(ctx, node, r)
	if err != nil {
		a.silentAt.Store(node, time.Now())
		return response{body: []byte(err.Error())}
	}
	return got
}

// sendToEach makes one attempt at each of the nodes at once.
func (a *api) sendToEach(ctx context.Context, nodes []string, r request) []response {
	all := make([]response, len(nodes))
	var askers sync.WaitGroup
	for i, node := range nodes {
		askers.Go(func() { all[i] = a.send(ctx, node, r) })
	}
	askers.Wait()
	return all
}

func (a *api) roundTrip(ctx context.Context, node string, r request) (got response, err error) {
	header := make(http.Header)
	if r.token != "" {
		header.Set("Authorization", "Bearer "+r.token)
	}
	var content []byte
	switch body := r.body.(type) {
	case nil:
	case file:
		header.Set("Content-Type", "application/octet-stream")
		content = []byte(body)
	default:
		header.Set("Content-Type", "application/json")
		if content, err = json.Marshal(body); err != nil {
			return got, err
		}
	}

	method, path, _ := strings.Cut(r.line, " ")
	req, err := http.NewRequestWithContext(ctx, method, node+path, bytes.NewReader(content))
	if err != nil {
		return got, err
	}
	req.Header = header
	res, err := a.client.Do(req)
	if err != nil {
		return got, err
	}
	defer res.Body.Close() //nolint:errcheck // only read
	got.status = res.StatusCode
	got.body, err = io.ReadAll(res.Body)
	return got, err
}

// fetch repeats a request that the ledger does not record, until it succeeds, is finally refused, or ctx ends.
func (a *api) fetch(ctx context.Context, r request) ([]byte, error) {
	for node := a.anyNode(); ; node = a.nodeAfter(node) {
		got := a.send(ctx, node, r)
		noteResponse(ctx, r, got)
		if got.ok() {
			return got.body, nil
		}
		if got.final() || !routine.Sleep(ctx, retryPause) {
			return nil, fmt.Errorf("%s through %s: %s", r.line, node, got)
		}
	}
}

// fetchJSON is fetch for a response in JSON.
func (a *api) fetchJSON(ctx context.Context, r request, into any) error {
	body, err := a.fetch(ctx, r)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(body, into); err != nil {
		return fmt.Errorf("%s: %w", r.line, err)
	}
	return nil
}
