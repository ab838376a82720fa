package testkit

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// startNodes chooses all addresses before the first node starts, because each node is told those of the others.
func (d *Deployment) startNodes(ctx context.Context, cfg Config) error {
	for _, region := range cfg.Regions {
		addrs, err := cluster.FreeAddrs(4)
		if err != nil {
			return err
		}
		d.nodes = append(d.nodes, cluster.NodeState{
			Region: region, Name: region + "-n1", Log: d.Path(region + ".log"),
			PublicURL: "http://" + addrs[0], OpsURL: "http://" + addrs[1], PeerAddr: addrs[2], GossipAddr: addrs[3],
		})
	}
	for i := range d.nodes {
		n := &d.nodes[i]
		flags := slices.Concat(d.flags(n), tempo.Flags())
		if !cfg.WithoutSealing {
			flags = append(flags, "--seal-key-file="+d.sealKeyFile)
		}
		settings, err := parseSettings(append(flags, cfg.Flags...))
		if err == nil {
			err = d.runNode(ctx, n, &settings)
		}
		if err != nil {
			return fmt.Errorf("node %s, whose log is %s: %w", n.Name, n.Log, err)
		}
	}
	return nil
}

// flags returns the flags that make a node part of the deployment.
func (d *Deployment) flags(n *cluster.NodeState) []string {
	var origins []string
	for i := range d.nodes {
		origins = append(origins, d.nodes[i].PublicURL)
	}
	return []string{
		"--deployment=" + strings.ReplaceAll(d.Database.Name, "_", "-"), "--region=" + n.Region, "--name=n1",
		"--public-addr=" + strings.TrimPrefix(n.PublicURL, "http://"), "--public-url=" + n.PublicURL,
		"--public-origins=" + strings.Join(origins, ","),
		"--ops-addr=" + strings.TrimPrefix(n.OpsURL, "http://"),
		"--peer-addr=" + n.PeerAddr, "--gossip-addr=" + n.GossipAddr, "--gossip-seeds=" + d.nodes[0].GossipAddr,
		"--database-url=" + d.Database.URLAs(store.NodeRole, d.Database.Name, n.Region),
		"--token-jwks=" + d.Path(publicKeysFile), "--development",
		"--insecure",       // between the nodes; the system tests cover their certificates
		"--drain-delay=0s", // no load balancer has to notice the stop
	}
}

// parseSettings parses flags as `punchclock node` does, except that the environment of the test does not count.
func parseSettings(flags []string) (config.Node, error) {
	var settings config.Node
	parser, err := kong.New(&settings, kong.Vars{"hostname": "test"})
	if err != nil {
		return settings, err
	}
	_, err = parser.Parse(flags)
	return settings, err
}

// runNode runs a node until Close, and returns when it is ready.
func (d *Deployment) runNode(ctx context.Context, state *cluster.NodeState, settings *config.Node) error {
	log, err := os.Create(state.Log)
	if err != nil {
		return err
	}
	d.stops = append(d.stops, func(context.Context) error { return log.Close() })
	n, err := node.New(*settings, node.Deps{
		Log: slog.New(slog.NewJSONHandler(log, nil)), Clock: time.Now, Tempo: tempo.ForTests(), FakeDialer: d.receivers.dial,
	})
	if err != nil {
		return err
	}
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan struct{})
	var failure error // may be read once ended is closed
	go func() {
		defer close(ended)
		failure = n.Run(life)
	}()
	d.stops = append(d.stops, func(context.Context) error {
		// The node would wait for a connection that the tests' client has opened and never used.
		http.DefaultClient.CloseIdleConnections()
		stop()
		<-ended // Run has its own time limit for stopping
		return failure
	})
	for !isReady(ctx, state.OpsURL) {
		select {
		case <-ended:
			return errors.New("ended before it was ready") // Close adds the reason
		case <-ctx.Done():
			return fmt.Errorf("not ready in time: %w", ctx.Err())
		case <-time.After(20 * time.Millisecond):
		}
	}
	return nil
}

func isReady(ctx context.Context, opsURL string) bool {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, opsURL+"/readyz", nil)
	if err != nil {
		return false
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return false
	}
	_ = response.Body.Close() // the status is all that counts
	return response.StatusCode == http.StatusOK
}
