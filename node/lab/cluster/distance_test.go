package cluster

import (
	"errors"
	"io"
	"net"
	"net/http"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// mustBeCalledBy returns a connection that a stand-in node has opened.
func mustBeCalledBy(t *testing.T, n *Node) net.Conn {
	t.Helper()
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()
	client, err := n.ws.opsClient()
	if err != nil {
		t.Fatal(err)
	}
	resp, err := client.Get(n.OpsURL + "/dial?" + listener.Addr().String())
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("%s does not dial: %v, %v", n.Name, resp, err)
	}
	_ = resp.Body.Close()
	conn, err := listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return conn
}

func TestDistance(t *testing.T) {
	longtest.SkipUnlessKept(t)
	t.Parallel()
	cfg := nodesOnly(t)
	cfg.Distance = true
	_, err := Start(testContext(t), cfg)
	mustContain(t, err, "Distance and DatabaseURL")
	cfg.DatabaseURL, cfg.Engine, cfg.NodesPerRegion = "", Postgres, 1
	cfg.Regions, cfg.WithoutNodes = []string{"us-east", "eu-west", "ap-south", "sa-east"}, []string{"sa-east"}
	if _, err := FindEngine(Postgres); err != nil {
		t.Skip(err)
	}
	c, ctx := mustStart(t, cfg), testContext(t)
	nodes := c.Nodes()
	if err := errors.Join(nodes[1].Restart(ctx), c.SetNodes(ctx, "sa-east", NodeGroup{Count: 1, Binary: cfg.Binary}, t.Logf),
		execute(ctx, c.Database.AdminURL(), "CREATE USER "+nodeUser)); err != nil {
		t.Fatal(err)
	}
	for i, millis := range [][]int64{{0, 80, 190, 120}, {80, 0, 120, 120}, {190, 120, 0, 120}, {120, 120, 120, 0}} {
		from, conn := nodes[i], mustBeCalledBy(t, nodes[i])
		for j, to := range nodes {
			link := c.ws.links[slices.IndexFunc(c.ws.links, func(p *Proxy) bool { return slices.Contains(to.flags, "--peer-advertise="+p.addr) })]
			if got, want := link.roundTrip(conn), time.Duration(millis[j])*time.Millisecond; got != want || link.target != to.PeerAddr {
				t.Errorf("from %s to %s: %s to %s, want %s to %s", from.Name, to.Name, got, link.target, want, to.PeerAddr)
			}
		}
		mustTakeAtLeast(t, from.databaseURL, "SELECT 1", time.Duration(millis[0])*time.Millisecond)
	}
	if direct := c.Database.URLAs(nodeUser, DatabaseName, "us-east"); nodes[0].databaseURL != direct {
		t.Errorf("the database's own region uses %s, want %s", nodes[0].databaseURL, direct)
	}
	conn := mustBeCalledBy(t, nodes[1])
	for name, find := range map[string]callerFinder{"kernel": callerByKernel, "lsof": callerByLsof} {
		t.Run(name, func(t *testing.T) {
			for want, pids := range map[int][]int{nodes[1].PID(): {nodes[0].PID(), nodes[1].PID()}, 0: {nodes[0].PID()}} {
				if got, err := find(conn, pids); err != nil {
					t.Skip("the other one has served the cluster:", err)
				} else if got != want {
					t.Errorf("the caller among %v is %d, want %d", pids, got, want)
				}
			}
		})
	}
}

// mustTakeAtLeast times a statement on an open connection. A busy machine cannot break a lower bound.
func mustTakeAtLeast(t *testing.T, url, statement string, least time.Duration) {
	t.Helper()
	ctx := testContext(t)
	conn, err := connect(ctx, url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(ctx) }()
	began := time.Now()
	if _, err := conn.Exec(ctx, statement); err != nil || time.Since(began) < least {
		t.Errorf("%s on %s: %v after %s, want success after at least %s", statement, url, err, time.Since(began), least)
	}
}

func TestALinkEndsLikeALongLine(t *testing.T) {
	t.Parallel()
	const roundTrip = 100 * time.Millisecond
	dead, err := FreeAddrs(1)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		target, reply string
		end           error
		least         time.Duration
	}{
		"a reply outlives a half-close, and waits for the handshake": {mustEcho(t), "a punch", nil, 2 * roundTrip},
		"a dead target resets": {dead[0], "", syscall.ECONNRESET, roundTrip},
	} {
		p, err := listenProxy("127.0.0.1:0", c.target, always(roundTrip))
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		conn, err := net.Dial("tcp4", p.addr)
		if err != nil {
			t.Fatal(err)
		}
		_ = conn.SetDeadline(began.Add(testDeadline))
		if c.reply != "" {
			_, _ = io.WriteString(conn, c.reply)
			_ = conn.(*net.TCPConn).CloseWrite()
		}
		reply, err := io.ReadAll(conn)
		if took := time.Since(began); string(reply) != c.reply || !errors.Is(err, c.end) || took < c.least {
			t.Errorf("%s: %q, %v after %s; want %q, %v after at least %s", name, reply, err, took, c.reply, c.end, c.least)
		}
		_, _ = conn.Close(), p.close()
	}
}
