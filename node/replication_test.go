package node_test

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
)

func TestReplicationShowsInStatusMetricsAndDoctor(t *testing.T) {
	longtest.SkipLanding(t, "it starts a replicated database")
	t.Parallel()
	servers := replicas.Start(t, 1)
	primary, standby := servers[0], servers[1]
	asNode := func(servers ...*replicas.Server) string {
		return strings.Replace(replicas.URL(servers...), "postgres@", "punchclock_node@", 1)
	}
	mustBinary(t)
	mustRun(t, replicas.URL(primary), "migrate", "--regions=us-east", "--insecure")
	settings := func(url string) config.Node {
		cfg := plainSettings(t, url)
		cfg.Insecure, cfg.Deployment = true, "replicated"
		return cfg
	}
	running := settings(asNode(standby, primary))
	n := &cluster.Node{OpsURL: "http://" + running.Ops.Addr}
	runUntilCleanup(t, running)
	doctor := func(url, want string) {
		t.Helper()
		found := node.Examine(longtest.Context(t), settings(url), deps)
		var wrong string
		for _, f := range found {
			wrong += f.Wrong
		}
		if !strings.Contains(wrong, want) || (want == "" && wrong != "") {
			t.Errorf("the doctor finds %+v, want %q", found, want)
		}
	}
	reported := func(state, warning string) {
		t.Helper()
		eventually(t, "the metric has the state "+state, func() bool {
			return metricOf(t, n, "punchclock_database_replication", `state="`+state+`"`) == 1
		})
		if sum := metricOf(t, n, "punchclock_database_replication"); sum != 1 {
			t.Errorf("%v states hold beside each other, want only %s", sum, state)
		}
		awaitStatus(t, n, warning, 0)
	}
	reported("synchronous", "")
	doctor(asNode(standby, primary), "")
	doctor(asNode(standby), "leads to no primary")

	primary.Set("synchronous_standby_names", "")
	reported("asynchronous", "replication is asynchronous")
	doctor(asNode(standby, primary), "replication is asynchronous")

	primary.Set("synchronous_standby_names", "*")
	primary.Set("fsync", "off")
	doctor(asNode(primary), "fsync is off")
	standby.Crash()
	reported("no_standby", "commits wait for a synchronous standby")
	doctor(asNode(standby, primary), "commits wait for a synchronous standby")

	standby.Start()
	reported("synchronous", "")
	primary.Crash()
	reported("no_primary", "leads to no primary")
	doctor(asNode(standby, primary), standby.Addr+" is read-only")
}
