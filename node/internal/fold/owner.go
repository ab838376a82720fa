package fold

import (
	"hash/fnv"

	"github.com/punchclock/punchclock/region"
)

// Owner returns the node that does a company's background work, which includes the sweep and the delivery of webhooks.
// It uses rendezvous hashing (Thaler and Ravishankar, 1998): of the ready
// nodes in the home region, the one with the highest hash of node and company wins. When a node leaves, only its own
// companies get a new owner. If the region has no ready node, the nodes of all regions share its companies, because their
// punches are then written by nodes elsewhere.
func Owner(view *region.View, home region.Name, company string) string {
	if node, found := heaviest(view.In(home), company); found {
		return node
	}
	node, _ := heaviest(view.Members(), company)
	return node
}

func heaviest(members []region.Member, company string) (node string, found bool) {
	var most uint64
	for i := range members {
		m := &members[i]
		if m.State != region.Ready {
			continue
		}
		if w := weight(m.Node, company); !found || w > most || (w == most && m.Node < node) {
			node = m.Node
			most = w
			found = true
		}
	}
	return node, found
}

func weight(node, company string) uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(node)) // never fails
	_, _ = h.Write([]byte{0})
	_, _ = h.Write([]byte(company))
	// The high bits decide the comparison, and FNV mixes the last bytes into them poorly, so the finalizer of MurmurHash3
	// is applied on top.
	x := h.Sum64()
	x = (x ^ x>>33) * 0xff51afd7ed558ccd
	x = (x ^ x>>33) * 0xc4ceb9fe1a85ec53
	return x ^ x>>33
}
