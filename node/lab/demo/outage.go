package demo

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/drill/audit"
	"github.com/punchclock/punchclock/node/lab/load"
)

const (
	// detectEvery is the precision of the detection time.
	detectEvery = 100 * time.Millisecond
	// detectWithin is three times the drills' bound for the loss of a region.
	detectWithin = 30 * time.Second
)

// outage kills the nodes of one region during the rush, and measures what the other regions make of it. The database
// stays, and the nodes do not come back.
type outage struct {
	region   string
	nodes    int            // killed
	detected time.Duration  // from the kill until no survivor counted a node of the region as ready
	devices  map[string]int // punches that devices meant to send to the region, by the region that took them
	homes    map[string]int // punches of the region's companies, by the region that took them

	mu      sync.Mutex // guards killed and slowest during the rush
	killed  time.Time
	slowest time.Duration // of the punches that needed the region and were settled after the kill
}

// prepare returns when all nodes know the region. One that has not heard of it would seem to notice its loss at once.
func (o *outage) prepare(ctx context.Context, st *cluster.Environment) error {
	state := st.State()
	o.nodes = len(st.Region(o.region))
	return o.awaitReady(ctx, &state, o.nodes)
}

// run kills the region after a time, and returns when all other nodes have noticed.
func (o *outage) run(ctx context.Context, st *cluster.Environment, after time.Duration) error {
	if !routine.Sleep(ctx, after) {
		return context.Cause(ctx)
	}
	state := st.State()
	st.Say("killing all nodes of %s (SIGKILL)", o.region)
	began := time.Now()
	for _, n := range st.Region(o.region) {
		if err := n.Kill(); err != nil {
			return err
		}
	}
	o.mu.Lock()
	o.killed = time.Now()
	o.mu.Unlock()
	if err := o.awaitReady(ctx, &state, 0); err != nil {
		return err
	}
	o.detected = time.Since(began)
	st.Say("all other nodes report %s as unavailable", o.region)
	return nil
}

// awaitReady returns when each node outside the region has counted so many of its nodes as ready.
func (o *outage) awaitReady(ctx context.Context, state *cluster.State, want int) error {
	ctx, cancel := context.WithTimeout(ctx, detectWithin)
	defer cancel()
	for _, n := range state.Nodes {
		for n.Region != o.region {
			have, err := o.readyAt(ctx, n, state.Companies[0].Token)
			if err == nil && have == want {
				break
			}
			if !routine.Sleep(ctx, detectEvery) {
				return errors.Join(fmt.Errorf("%s does not count %d ready nodes in %s: %w", n.Name, want, o.region, context.Cause(ctx)), err)
			}
		}
	}
	return nil
}

// readyAt asks a node how many nodes of the region are ready.
func (o *outage) readyAt(ctx context.Context, n cluster.NodeState, token string) (int, error) {
	var answer struct {
		Regions []struct {
			Name  string `json:"name"`
			Nodes struct {
				Ready int `json:"ready"`
			} `json:"nodes"`
		} `json:"regions"`
	}
	alone := cluster.State{Nodes: []cluster.NodeState{n}}
	err := alone.Call(ctx, token, http.MethodGet, "/v1/regions", "", &answer)
	for _, r := range answer.Regions {
		if r.Name == o.region {
			return r.Nodes.Ready, err
		}
	}
	return 0, err
}

// observe is the rush's load.Config.Observe.
func (o *outage) observe(p load.Outcome) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.killed.IsZero() && (p.Home == o.region || p.Entry == o.region) {
		o.slowest = max(o.slowest, p.Settled.Sub(p.Due))
	}
}

// count reads from the ledger's receipts who took the punches that arrived after the kill.
func (o *outage) count(ledger string) error {
	file, err := os.Open(ledger)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // only read
	o.devices = make(map[string]int)
	o.homes = make(map[string]int)
	firstChoice := make(map[uint64]string)
	counted := make(map[string]bool)
	_, err = audit.Read(file, func(l audit.Line) error {
		if l.Claim != nil {
			firstChoice[l.Seq] = l.Entry
		}
		if l.Receipt == nil || l.Receipt.ReceivedAt.Before(o.killed) || counted[l.Receipt.ID] {
			return nil
		}
		counted[l.Receipt.ID] = true // the rush sends some punches twice
		if firstChoice[l.Seq] == o.region {
			o.devices[l.Receipt.EntryRegion]++
		}
		if l.Receipt.HomeRegion == o.region {
			o.homes[l.Receipt.EntryRegion]++
		}
		return nil
	})
	return err
}

func (o *outage) String() string {
	return fmt.Sprintf(`Halfway through the rush all nodes of %[1]s were killed (%[2]d, with SIGKILL); the database stayed:
  detected    after %.1[3]f s every other node reported %[1]s as unavailable (GET /v1/regions)
  devices     punches meant for %[1]s's nodes were taken by %[4]s
  companies   punches of companies at home in %[1]s were acknowledged by %[5]s
  slowest     of these punches took %[6]s
`, o.region, o.nodes, o.detected.Seconds(), shares(o.devices), shares(o.homes), o.slowest.Round(time.Millisecond))
}

// shares returns such as "ap-south (12), us-east (9)".
func shares(punches map[string]int) string {
	if len(punches) == 0 {
		return "nobody"
	}
	var parts []string
	for _, region := range slices.Sorted(maps.Keys(punches)) {
		parts = append(parts, fmt.Sprintf("%s (%d)", region, punches[region]))
	}
	return strings.Join(parts, ", ")
}
