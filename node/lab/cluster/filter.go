package cluster

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// Filter is a firewall between one region and the others: the chains of an nftables table in the region's network
// namespace. In its rules $others is the set of the other regions' addresses, and each rule that drops packets counts
// them in the counter "dropped". Packets within the region and those of this process always pass.
type Filter string

// BlockUDP drops UDP in both directions and leaves TCP open. An outgoing packet gets an address that the lab's network
// does not deliver to, because the sender of a packet that its own host drops gets an error. memberlist then skips the
// probe, whereas a firewall in the network makes it wait and fall back to TCP.
const BlockUDP Filter = `
	chain in { type filter hook input priority 0; ip saddr $others meta l4proto udp counter name dropped drop; }
	chain out { type filter hook postrouting priority 0; ip daddr $others meta l4proto udp counter name dropped ip daddr set 198.19.0.0; }`

// BlockInbound is a stateful firewall without an inbound rule: the region can call others and gets their replies, but
// cannot be called. TCP is matched by the ports on which the lab's servers listen, because connection tracking cannot
// tell who opened a connection that is older than the filter.
var BlockInbound = Filter(fmt.Sprintf(`
	chain in {
		type filter hook input priority 0
		ip saddr $others tcp dport %d-%d counter name dropped drop
		ip saddr $others meta l4proto udp ct state new counter name dropped drop
	}`, lowestPort, highestPort))

// CheckFilters is nil when the program that applies a Filter is installed. Otherwise it says what is missing.
func CheckFilters() error {
	_, err := findNft()
	return err
}

func findNft() (string, error) {
	for _, name := range []string{"nft", "/usr/sbin/nft"} { // the PATH of sudo or cron may lack /usr/sbin
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", errors.New("nft was not found: install the package nftables, or run scripts/setup firewall")
}

// AddFilter puts a firewall in front of a region, until RemoveFilter or the end of the cluster.
func (c *Cluster) AddFilter(ctx context.Context, region string, f Filter) error {
	number, err := c.networkOf(region)
	if err != nil {
		return err
	}
	return c.ws.network.addFilter(ctx, number, len(c.cfg.Regions), f)
}

// RemoveFilter undoes AddFilter and returns how many packets the firewall has dropped.
func (c *Cluster) RemoveFilter(ctx context.Context, region string) (dropped int, err error) {
	number, err := c.networkOf(region)
	if err != nil {
		return 0, err
	}
	return c.ws.network.removeFilter(ctx, number)
}

// networkOf returns the number of a region's network, from 1.
func (c *Cluster) networkOf(region string) (int, error) {
	i := slices.Index(c.cfg.Regions, region)
	switch {
	case c.ws.network == nil:
		return 0, errNoNetworks
	case i < 0:
		return 0, fmt.Errorf("no region %q", region)
	}
	return i + 1, nil
}

const filterTable = "ip punchclock"

func (n *network) addFilter(ctx context.Context, region, regions int, f Filter) error {
	var others []string
	for other := 1; other <= regions; other++ {
		if other != region {
			others = append(others, n.host(other))
		}
	}
	rules := fmt.Sprintf("define others = { %s }\ntable %s {\n\tcounter dropped {}%s\n}\n", strings.Join(others, ", "), filterTable, f)
	_, err := n.nft(ctx, region, rules, "--file", "-")
	return err
}

func (n *network) removeFilter(ctx context.Context, region int) (dropped int, err error) {
	text, unread := n.nft(ctx, region, "", "--json", "list counters table "+filterTable)
	_, err = n.nft(ctx, region, "", "delete table "+filterTable)
	if err = errors.Join(unread, err); err != nil {
		return 0, err
	}
	var list struct {
		Objects []struct {
			Counter struct {
				Packets int `json:"packets"`
			} `json:"counter"`
		} `json:"nftables"`
	}
	if err := json.Unmarshal(text, &list); err != nil {
		return 0, fmt.Errorf("the counters of nft: %w", err)
	}
	for _, o := range list.Objects {
		dropped += o.Counter.Packets
	}
	return dropped, nil
}
