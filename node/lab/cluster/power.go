package cluster

import (
	"context"
	"fmt"
	"net"
	"os"
	"strings"
)

// Connection is a TCP connection of a node.
type Connection struct{ LocalPort, RemotePort int }

// Connections lists the node's TCP connections. It needs Linux. The list stays true only while the node is frozen.
func (n *Node) Connections() (list []Connection, _ error) {
	process := fmt.Sprintf("/proc/%d/", n.PID())
	files, err := os.ReadDir(process + "fd")
	if err != nil {
		return nil, err
	}
	open := make(map[string]bool)
	for _, file := range files {
		name, _ := os.Readlink(process + "fd/" + file.Name()) // fails for a file that has just been closed
		open[name] = true
	}

	// The table lists all sockets of the node's network namespace; see proc_net(5).
	table, err := os.ReadFile(process + "net/tcp")
	if err != nil {
		return nil, err
	}
	const inodeColumn = 9
	for line := range strings.Lines(string(table)) {
		columns := strings.Fields(line)
		if len(columns) <= inodeColumn || !open["socket:["+columns[inodeColumn]+"]"] {
			continue
		}
		var c Connection
		var host uint32
		if _, err := fmt.Sscanf(columns[1]+" "+columns[2], "%x:%x %x:%x", &host, &c.LocalPort, &host, &c.RemotePort); err != nil {
			return nil, fmt.Errorf("%snet/tcp: %q: %w", process, line, err)
		}
		if c.RemotePort != 0 { // otherwise the socket listens
			list = append(list, c)
		}
	}
	return list, nil
}

// PowerOff ends a node as a loss of power would: nobody learns that its connections are gone, and new connections are not
// refused but time out. It needs Config.Networks and nftables.
//
// The kernel closes the sockets of a process that is killed, so a firewall first drops all that those sockets send. The
// nodes of a region share an address, which is why the firewall has to name the node's ports.
func (c *Cluster) PowerOff(ctx context.Context, n *Node) error {
	region, err := c.networkOf(n.Region)
	if err != nil {
		return err
	}
	if err := n.Freeze(); err != nil {
		return err
	}
	connections, err := n.Connections()
	if err != nil {
		return err
	}

	var rules strings.Builder
	fmt.Fprintf(&rules, "table %s {\nchain out {\ntype filter hook output priority 0\n", powerTable(n))
	for _, addr := range n.addrs() {
		_, port, _ := net.SplitHostPort(addr)
		fmt.Fprintf(&rules, "tcp sport %s drop\n", port)
	}
	for _, conn := range connections {
		fmt.Fprintf(&rules, "tcp sport %d tcp dport %d drop\n", conn.LocalPort, conn.RemotePort)
	}
	rules.WriteString("}\n}\n")
	if _, err := c.ws.network.nft(ctx, region, rules.String(), "--file", "-"); err != nil {
		return err
	}
	return n.Kill()
}

// PowerOn removes the firewall of PowerOff, so that the node can be restarted.
func (c *Cluster) PowerOn(ctx context.Context, n *Node) error {
	region, err := c.networkOf(n.Region)
	if err != nil {
		return err
	}
	_, err = c.ws.network.nft(ctx, region, "", "delete table "+powerTable(n))
	return err
}

func powerTable(n *Node) string { return fmt.Sprint("ip powerless", n.number) }
