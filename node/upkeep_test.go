package node_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
)

// ownServer returns a migrated PostgreSQL that a test may break, and the settings of a node with the restricted account.
func ownServer(t *testing.T) (*replicas.Server, config.Node) {
	t.Helper()
	server := replicas.Start(t, 0)[0]
	mustBinary(t)
	mustRun(t, replicas.URL(server), "migrate", "--regions=us-east", "--insecure")
	cfg := plainSettings(t, strings.Replace(replicas.URL(server), "postgres@", store.NodeRole+"@", 1))
	cfg.Insecure, cfg.Deployment, cfg.Public.Addr = true, "upkeep", freeAddr(t)
	return server, cfg
}

func runUntilCleanup(t *testing.T, cfg config.Node) {
	t.Helper()
	process, err := node.New(cfg, deps)
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- process.Run(t.Context()) }()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	eventually(t, "the node is ready", func() bool { return ready(cfg.Ops.Addr) })
}

func TestBackupsAndPortsShowInDoctorStatusAndMetrics(t *testing.T) {
	longtest.SkipLanding(t, "it starts a cluster of its own")
	t.Parallel()
	server, cfg := ownServer(t)
	doctor := func(cfg config.Node, want ...string) {
		t.Helper()
		var text string
		for _, f := range node.Examine(longtest.Context(t), cfg, deps) {
			if f.Wrong != "" {
				text += "TODO " + f.Subject + ": " + f.Wrong + "\n"
			} else {
				text += f.Subject + ": " + f.Note + "\n"
			}
		}
		for _, line := range want {
			if !strings.Contains(text, line) || strings.Count(text, "TODO") != strings.Count(strings.Join(want, ""), "TODO") {
				t.Errorf("the doctor finds\n%swant %q, and no other TODO than in %q", text, line, want)
			}
		}
	}
	record := func(name, value string) {
		server.Exec(`INSERT INTO controls VALUES ('` + name + `', '` + value + `', 1) ON CONFLICT (name) DO UPDATE SET value = excluded.value`)
	}
	doctor(cfg, "ports: free", "last backup: none recorded", "database disk: a node cannot see", "bloat: no table is bloated")

	record("last backup", time.Now().UTC().Add(-30*time.Hour).Format(time.RFC3339))
	record("last backup copy", "yesterday\x1b")
	doctor(cfg, "TODO last backup: the last good backup is 30 hours old", `TODO last backup copy: the record of the last backup on the second disk is "yesterday\x1b"`)

	at := time.Now().UTC().Add(-9 * time.Hour)
	record("last backup", at.Format(time.RFC3339))
	record("last backup copy", "never")
	runUntilCleanup(t, cfg)
	noCopy := "TODO last backup copy: there is no backup on the second disk"
	doctor(cfg, "ports: in use by the node", "last backup: "+at.Format(time.RFC3339), noCopy)
	n := &cluster.Node{OpsURL: "http://" + cfg.Ops.Addr}
	awaitStatus(t, n, "WARNING: there is no backup on the second disk", 0)
	if got := metricOf(t, n, "punchclock_backup_last_success_seconds"); got != float64(at.Unix()) {
		t.Errorf("the times of both places add up to %v, want %d and 0", got, at.Unix())
	}

	other := cfg
	other.Name = "another"
	doctor(other, "TODO ports: --public-addr", noCopy)
	stranger := httptest.NewServer(http.NotFoundHandler())
	defer stranger.Close()
	other = cfg
	other.Public.Addr, other.Ops.Addr = freeAddr(t), stranger.Listener.Addr().String()
	doctor(other, "TODO ports: --ops-addr", noCopy)
}

func TestWritezFailsWhileTheDatabaseTakesNoWrites(t *testing.T) {
	longtest.SkipLanding(t, "it starts a cluster of its own")
	t.Parallel()
	server, cfg := ownServer(t)
	runUntilCleanup(t, cfg)
	await := func(status int, when string) {
		t.Helper()
		eventually(t, "/writez answers "+http.StatusText(status)+" "+when, func() bool {
			res, err := http.Get("http://" + cfg.Public.Addr + "/writez")
			if err != nil {
				t.Fatal(err)
			}
			_ = res.Body.Close()
			return res.StatusCode == status
		})
		if !ready(cfg.Ops.Addr) {
			t.Errorf("the node is not ready %s", when)
		}
	}
	if !server.Holds(`SELECT count(*) = 0 FROM controls WHERE name LIKE 'write probe%'`) {
		t.Error("the node has probed although nobody asked")
	}
	await(http.StatusOK, "at first")
	server.Await(`SELECT sum(temp_files) > 0 FROM pg_stat_database`) // or a full disk would go unnoticed
	server.Set("default_transaction_read_only", "on")
	await(http.StatusServiceUnavailable, "while the database is read-only")
	server.Set("temp_file_limit", "0")
	server.Set("default_transaction_read_only", "off")
	await(http.StatusOK, "without temporary files")
	server.Crash()
	await(http.StatusServiceUnavailable, "while the database is stopped")
	server.Start()
	if !server.Holds(`SELECT count(*) = 0 FROM punches`) {
		t.Error("a probe has written a punch")
	}
}
