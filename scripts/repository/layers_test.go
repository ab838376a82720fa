package repository_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

// layer is a group of packages that may import the same things. In both lists, "x/..." is x and all packages below it.
type layer struct {
	name     string
	packages []string
	// mayImport names layers and packages. Every layer may also import the plumbing, and the basics unless it stands apart.
	mayImport   []string
	standsApart bool
	// reason is what a failure tells the author of a forbidden import.
	reason string
}

const (
	plumbing    = "the plumbing"
	basics      = "the basics"
	calculation = "the calculation"
	rules       = "the rules"
	cluster     = "the cluster"
	gate        = "the gate"
	punchPath   = "the path of a punch"
	connections = "the connections"
	devices     = "the devices"
	lab         = "the lab"
	independent = "the independent programs"
)

// layers says which packages of this module may import which. A package belongs to the first layer that lists it, so a new
// one below node/internal is among the rules, and needs no entry. Tests may import anything, because a real part proves more
// than a fake.
var layers = []layer{
	{
		name: independent, packages: []string{"node/lab/payroll", "docs/...", "scripts/...", "terraform/..."},
		standsApart: true,
		reason:      "Integrators copy these programs, or they are built on their own, so they use nothing of the product.",
	},
	{
		name: "the audit", packages: []string{"node/lab/drill/audit"}, mayImport: []string{"node/lab/cluster"}, standsApart: true,
		reason: "The audit shares no logic with the product whose work it checks.",
	},
	{
		name: lab, packages: []string{"node/lab/...", "node/cmd/punchclock-lab"},
		mayImport: []string{
			lab, independent, devices, "the audit", "node/internal/cluster/adminapi", "node/internal/access/auth", "node/internal/config", "node/internal/access/enrol",
			"node/internal/access/signin", "node/internal/store/compact", "node/internal/store/statements",
			"node/internal/company/storedrules", "node/lab/sqlrelay", "tracing/monitoring",
		},
		reason: "The lab sees a node from the outside, as a device or an operator does.",
	},
	{
		name: "the test kit", mayImport: []string{"node/...", "region/..."},
		packages: []string{"node/internal/testkit/...", "node/internal/api/apitest", "node/client/clienttest", "node/punch/punchtest"},
	},
	{
		name: "the assembly", packages: []string{"node", "node/cmd/punchclock", "node/internal/install/companies", "node/internal/install/firstrun/..."},
		mayImport: []string{
			"the assembly", "the API", "the pages", "the store", connections, rules, calculation, punchPath, gate, cluster, devices,
			"node/internal/access/auth", "region/...",
		},
		reason: "The product never imports the lab or the test kit.",
	},
	{
		name: "the API", packages: []string{"node/internal/api"},
		mayImport: []string{"the store", rules, calculation, gate, "node/internal/access/auth", "node/internal/cluster/routing/forward"},
		reason:    "Handlers reach the path of a punch through interfaces, which package node fills.",
	},
	{
		name: "the pages", packages: []string{"node/web/..."},
		mayImport: []string{"node/internal/access/provider", "node/internal/plumbing/compression"},
		reason:    "Pages call the API from a browser, so nothing of the node is in them.",
	},
	{
		name: "the store", packages: []string{"node/internal/store"},
		mayImport: []string{connections, rules, calculation, "node/internal/access/auth", "node/internal/cluster/routing"},
		reason:    "The store knows nothing of HTTP or of the other nodes.",
	},
	{
		name: connections, packages: []string{"node/internal/store/dbconn", "node/internal/store/statements"},
		reason: "Connections know no tables.",
	},
	{
		name: gate, packages: []string{"node/internal/overload/admission", "node/internal/overload/fair", "node/internal/intake/peer/peerpb"},
		reason: "A refusal is decided before anything is known about the request.",
	},
	{
		name: punchPath, packages: []string{"node/internal/intake/listener", "node/internal/intake/dispatch", "node/internal/intake/batcher", "node/internal/intake/peer"}, mayImport: []string{gate},
		reason: "No rule of attendance may delay a punch, and the steps of its path are joined only by package node.",
	},
	{
		name: "the check of tokens", packages: []string{"node/internal/access/auth"},
		mayImport: []string{
			"node/internal/access/enrol", "node/internal/access/apikey", "node/internal/access/provider", "node/internal/access/rights",
			"node/internal/plumbing/lookback", "node/internal/overload/readbatch",
		},
		reason: "It lies on the path of a punch, which no rule of attendance may delay.",
	},
	{
		name: "the regions", packages: []string{"region/dns", "region/gossip/..."}, mayImport: []string{"region/..."}, standsApart: true,
		reason: "The folder region decides where work is done, and knows nothing of the node that does it.",
	},
	{
		name: cluster, mayImport: []string{cluster, "region/...", "node/internal/intake/peer/peerpb", "node/internal/access"},
		packages: []string{
			"node/internal/cluster/adminapi", "node/internal/cluster/console", "node/internal/cluster/controls", "node/internal/cluster/health", "node/internal/cluster/keyrotation",
			"node/internal/cluster/rehome", "node/internal/install/backup", "node/internal/cluster/routing/...",
		},
		reason: "Where work is done does not depend on what the work is.",
	},
	{
		name: devices, packages: []string{"node/client", "node/internal/device/gateway", "node/internal/device/canary"}, mayImport: []string{devices, "node/internal/punchfile/terminal"},
		reason: "A device reaches a node only through its API.",
	},
	{
		name: plumbing, packages: []string{"node/internal/plumbing/atomicfile", "node/internal/plumbing/routine", "node/internal/plumbing/tempo", "tracing"}, standsApart: true,
		reason: "Every layer imports the plumbing, so it depends on none.",
	},
	{
		name: basics, packages: []string{"node/punch", "node/internal/zone/zonetable", "node/internal/plumbing/certs", "region"}, standsApart: true,
		reason: "The domain's packages are leaves.",
	},
	{
		name: basics, packages: []string{"node/internal/zone"}, mayImport: []string{"node/internal/zone/zonetable"}, standsApart: true,
		reason: "It only gives out the current time zone table.",
	},
	{
		name: basics, packages: []string{"node/internal/access/bearer", "node/internal/company/state", "node/internal/text/usertext"},
		reason: "Nearly every layer imports the basics, so they depend on none.",
	},
	{
		name: calculation, packages: []string{"node/attendance", "node/internal/text/sitesource", "node/internal/text/names"},
		mayImport: []string{calculation},
		reason:    "A day is a pure function of punches and rules, which a verifier must be able to compute again.",
	},
	{
		name: "the monitoring", packages: []string{"tracing/monitoring/..."}, mayImport: []string{"the monitoring"},
		reason: "Alerts know a node only by its metrics.",
	},
	{
		name: rules, packages: []string{"node/..."}, mayImport: []string{rules, calculation, "node/internal/access/auth"},
		reason: "A subject's rules are handed their facts. Declare an interface, and let package node join the two.",
	},
}

func layerOf(pkg string) (found layer, known bool) {
	i := slices.IndexFunc(layers, func(l layer) bool { return matches(l.packages, pkg) })
	if i < 0 {
		return layer{}, false
	}
	return layers[i], true
}

func (l layer) allows(imported string) bool {
	other, known := layerOf(imported)
	if other.name == plumbing || (other.name == basics && !l.standsApart) {
		return true
	}
	return known && (slices.Contains(l.mayImport, other.name) || matches(l.mayImport, imported))
}

func TestEveryPackageKeepsToItsLayer(t *testing.T) {
	enterRoot(t)
	for _, f := range sources(t) {
		own, known := layerOf(f.pkg)
		if !known {
			t.Errorf("%s: package %s belongs to no layer. Add it to one in layers_test.go.", f.path, f.pkg)
		}
		if !known || f.test {
			continue
		}
		for _, spec := range f.ast.Imports {
			imported, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				t.Fatalf("%s: %v", f.at(spec.Pos()), err)
			}
			imported, ours := strings.CutPrefix(imported, module+"/")
			if ours && !own.allows(imported) {
				t.Errorf("%s: %s is part of %s, and must not import %s. %s", f.at(spec.Pos()), f.pkg, own.name, imported, own.reason)
			}
		}
	}
}

func TestTheLayersForbidTheUsualMistakes(t *testing.T) {
	enterRoot(t)
	for pkg, mistakes := range map[string][]string{
		"node":                          {"node/lab/cluster", "node/internal/testkit", "node/internal/api/apitest"},
		"node/punch":                    {"node/attendance", "node/internal/overload/admission", "node/internal/zone"},
		"node/internal/access/auth":     {"node/attendance", "node/internal/fold"},
		"region":                        {"node/punch"},
		"node/attendance":               {"node/internal/fold", "node/internal/people/roster", "node/internal/store"},
		"node/internal/intake/batcher":  {"node/attendance", "node/internal/intake/dispatch", "node/internal/store"},
		"node/internal/intake/dispatch": {"node/internal/intake/peer", "node/internal/intake/batcher", "region/gossip"},
		"node/internal/api":             {"node/internal/intake/dispatch", "node/web"},
		"node/internal/store":           {"node/internal/api", "node/internal/overload/admission", "region/gossip"},
		"node/internal/change":          {"node/internal/store", "node/internal/api"},
		"node/internal/new/subject":     {"node/internal/store", "node/internal/store/dbconn", "node/internal/intake/batcher", "node/client", "node/lab/longtest"},
		"node/client":                   {"node/internal/api", "node/attendance"},
		"node/web":                      {"node/internal/access/auth", "node/internal/store"},
		"node/lab/drill":                {"node/internal/store", "node/internal/api", "node/attendance"},
		"node/lab/drill/audit":          {"node/client", "node/punch", "node/internal/store/compact"},
		"node/lab/payroll":              {"node/punch"},
		"region/gossip":                 {"node/internal/intake/batcher", "node/punch", "node/internal/cluster/adminapi"},
	} {
		own, _ := layerOf(pkg)
		for _, imported := range mistakes {
			if own.allows(imported) {
				t.Errorf("%s may import %s, want that forbidden", pkg, imported)
			}
		}
	}
}
