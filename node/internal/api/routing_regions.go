package api

import (
	"encoding/json/v2"
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// wireRegion is a region for a client that chooses an endpoint.
type wireRegion struct {
	Name      region.Name `json:"name"`
	State     string      `json:"state"` // ready while at least one node is ready
	Endpoints []string    `json:"endpoints"`
	Nodes     wireNodes   `json:"nodes"`
}

type wireNodes struct {
	Ready int `json:"ready"`
	Total int `json:"total"`
}

// regions answers GET /v1/regions with the cluster as this node sees it.
func (a *API) regions(c *call) (reply, error) {
	view := a.deps.Cluster.Snapshot()
	answer := struct {
		Regions []wireRegion `json:"regions"`
	}{Regions: []wireRegion{}}
	for _, name := range view.Regions() {
		r := describeRegion(name, view.In(name))
		if company := c.caller.Company; company != "" && a.deps.Withholds(name, company) {
			// The region is shown as it would be in a full evacuation, because all clients react to that.
			r.State = "unavailable"
			r.Endpoints = []string{}
			r.Nodes.Ready = 0
		}
		answer.Regions = append(answer.Regions, r)
	}
	if err := json.MarshalWrite(c.buf, answer); err != nil {
		return reply{}, err
	}
	return reply{status: http.StatusOK}, nil
}

// notReadyFor is the Retry-After of a node that is not ready. A node takes about this long to start.
const notReadyFor = 10 * time.Second

// ready answers GET /readyz for balancers and health checks that reach only the public listener. The operations listener
// gives the reasons.
func (a *API) ready(c *call) (reply, error) {
	if !a.deps.Ready() {
		return reply{}, punch.Retryable(punch.Unavailable, notReadyFor, "this node takes no punches at the moment; use another one", nil)
	}
	c.buf.WriteString(`{"status":"ready"}`)
	return reply{status: http.StatusOK}, nil
}

func describeRegion(name region.Name, members []region.Member) wireRegion {
	r := wireRegion{Name: name, State: "unavailable", Endpoints: []string{}, Nodes: wireNodes{Total: len(members)}}
	for _, m := range members {
		if m.State != region.Ready {
			continue
		}
		r.State = "ready"
		r.Nodes.Ready++
		if m.PublicURL != "" {
			r.Endpoints = append(r.Endpoints, m.PublicURL)
		}
	}
	slices.Sort(r.Endpoints)
	r.Endpoints = slices.Compact(r.Endpoints) // nodes behind one balancer share its URL
	return r
}

// endpoints are the public URLs of each region in one view of the cluster. Nobody changes them once they are made.
type endpoints struct {
	view     *region.View
	byRegion [][]string
	version  string
}

// knownEndpoints returns the endpoints of the current view. Every visit needs their version, which takes as long to compute
// as the cluster is large, so they are kept until the view changes.
func (a *API) knownEndpoints() *endpoints {
	view := a.deps.Cluster.Snapshot()
	if kept := a.endpoints.Load(); kept != nil && kept.view == view {
		return kept
	}
	known := &endpoints{view: view, byRegion: [][]string{}}
	for _, name := range view.Regions() {
		known.byRegion = append(known.byRegion, describeRegion(name, view.In(name)).Endpoints)
	}
	known.version = etag.Version(known.byRegion)
	a.endpoints.Store(known)
	return known
}
