package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"syscall"

	"github.com/punchclock/punchclock/node/internal/config"
)

// examinePorts briefly listens on each configured address. If the node with these settings is already running, it is not
// an error that a port is in use or needs the service's privileges.
func (n *Node) examinePorts(ctx context.Context) (note string, err error) {
	var running, started bool
	if errors.Is(tryPort(ctx, "tcp", n.cfg.Ops.Addr), syscall.EADDRINUSE) {
		running, started = n.askRunningNode(ctx)
	}
	var taken, wrong []error
	for _, p := range portsOf(&n.cfg) {
		err := tryPort(ctx, p.network, p.addr)
		inUse := errors.Is(err, syscall.EADDRINUSE)
		// A node opens its operations port first, and exits if it cannot open one of the others. So a node that has
		// started holds all of its ports, while a starting node is only known to hold the first.
		own := started || (running && p.setting == "ops-addr")
		switch {
		case err == nil, own && (inUse || errors.Is(err, syscall.EACCES)):
		case inUse:
			taken = append(taken, fmt.Errorf("--%s: %w", p.setting, err))
		default:
			wrong = append(wrong, fmt.Errorf("--%s: %w", p.setting, err))
		}
	}
	switch {
	case len(wrong) > 0:
		return "", fmt.Errorf("%w: choose an address of this machine, and a port that this account may use", errors.Join(wrong...))
	case len(taken) > 0:
		return "", fmt.Errorf("%w: end the program that has the port (ss -lntup), or choose another", errors.Join(taken...))
	case running:
		return "in use by the node that runs here", nil
	default:
		return "free", nil
	}
}

type port struct{ setting, network, addr string }

func portsOf(cfg *config.Node) []port {
	ports := []port{
		{"public-addr", "tcp", cfg.Public.Addr}, {"ops-addr", "tcp", cfg.Ops.Addr},
		{"gossip-addr", "tcp", cfg.Gossip.Addr}, {"gossip-addr", "udp", cfg.Gossip.Addr}, {"dns-addr", "udp", cfg.DNS.Addr},
	}
	if !cfg.Alone {
		ports = append(ports, port{"peer-addr", "tcp", cfg.Peer.Addr})
	}
	return ports
}

func tryPort(ctx context.Context, network, addr string) (err error) {
	var lc net.ListenConfig
	var open io.Closer
	switch {
	case addr == "":
		return nil
	case network == "udp":
		open, err = lc.ListenPacket(ctx, network, addr)
	default:
		open, err = lc.Listen(ctx, network, addr)
	}
	if err != nil {
		return err
	}
	return open.Close()
}

// askRunningNode reports whether a node with this name and region has the operations port, and whether it has started.
func (n *Node) askRunningNode(ctx context.Context) (running, started bool) {
	host, number, _ := net.SplitHostPort(n.cfg.Ops.Addr) // the caller has already tried this address, so it is well formed
	scheme := "http"
	if n.certs.opsServer(n.cfg.Ops.Addr) != nil {
		scheme = "https"
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, scheme+"://"+net.JoinHostPort(cmp.Or(host, "0.0.0.0"), number)+"/readyz", http.NoBody)
	if err != nil {
		return false, false
	}
	res, err := (&http.Transport{
		DisableKeepAlives: true,
		TLSClientConfig:   &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // the address is this machine's, and nothing secret is sent
	}).RoundTrip(r)
	if err != nil {
		return false, false
	}
	defer res.Body.Close() //nolint:errcheck // it was only read
	var answer struct {
		Node    struct{ Name string }
		Reasons []string
	}
	if json.UnmarshalRead(io.LimitReader(res.Body, 1<<16), &answer, json.MatchCaseInsensitiveNames(true)) != nil {
		return false, false
	}
	// Each start gives a node's name another suffix.
	lasting := func(name string) string { return name[:strings.LastIndexByte(name, '-')+1] }
	running = lasting(answer.Node.Name) == lasting(n.self.Node)
	return running, running && !slices.ContainsFunc(answer.Reasons, func(r string) bool { return strings.HasPrefix(r, "starting") })
}
