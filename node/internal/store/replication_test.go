package store

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/replicas"
)

func (s *testStore) replication() Replication {
	s.tb.Helper()
	r, err := s.Replication(s.ctx)
	if err != nil {
		r.Evidence = err.Error() // without a state, so the caller fails or tries again
	}
	return r
}

func awaitReplication(t *testing.T, s *testStore, state ReplicationState, evidence string) {
	t.Helper()
	var last Replication
	await(t, fmt.Sprintf("replication is %s with %q", state, evidence), func() bool {
		r := s.replication()
		done := r.State == state && strings.Contains(r.Evidence, evidence)
		if !done && r != last {
			t.Logf("replication is still %+v", r)
		}
		last = r
		return done
	})
}

func TestReplicationIsJudgedWithoutPrivileges(t *testing.T) {
	both, primary, standby := replicated(t)
	direct := openAsNode(t, replicas.URL(primary))
	awaitReplication(t, both, Synchronous, "walreceiver")
	awaitReplication(t, openAsNode(t, replicas.URL(standby)), NoPrimary, "standby")

	primary.Set("synchronous_standby_names", "elsewhere")
	awaitReplication(t, both, NoStandby, "elsewhere")
	primary.Set("synchronous_standby_names", "")
	awaitReplication(t, direct, Asynchronous, "standbys are connected")

	standby.Set("primary_conninfo", "")
	awaitReplication(t, both, Asynchronous, "another server, "+standby.Addr)
	standby.Crash()
	awaitReplication(t, both, Asynchronous, standby.Addr+", which does not answer")
	awaitReplication(t, direct, SingleServer, "")
	primary.Exec(`SELECT pg_create_physical_replication_slot('eu_west')`)
	awaitReplication(t, direct, Asynchronous, "slots: [eu_west]")
	primary.Set("synchronous_standby_names", "*")
	awaitReplication(t, both, NoStandby, "'*'")

	standby.Start()
	primary.Crash()
	awaitReplication(t, both, NoPrimary, standby.Addr+" is read-only")
}

func TestBackupsAndSubscribersAreNoStandbys(t *testing.T) {
	t.Parallel()
	server := replicas.Start(t, 0)[0]
	server.Exec(`CREATE ROLE punchclock_node LOGIN`)
	server.Exec(`ALTER SYSTEM SET wal_level = logical`)
	server.Crash()
	server.Start()
	url := replicas.URL(server)
	server.Exec(`SELECT pg_create_logical_replication_slot('subscriber', 'pgoutput')`)
	subscriber, err := pgconn.Connect(t.Context(), url+"&replication=database&application_name=warehouse")
	if err != nil {
		t.Fatal(err)
	}
	defer subscriber.Close(t.Context()) //nolint:errcheck // it has sent nothing
	engine, err := cluster.FindEngine(cluster.Postgres)
	if err != nil {
		t.Fatal(err)
	}
	server.Exec(`SELECT pg_create_physical_replication_slot('archive')`)
	for _, args := range [][]string{
		{"pg_basebackup", "--dbname=" + url + "&application_name=nightly", "--pgdata=" + t.TempDir(), "--checkpoint=fast", "--max-rate=32k"},
		{"pg_receivewal", "--dbname=" + url, "--directory=" + t.TempDir(), "--slot=archive", "--no-loop"},
	} {
		cmd := exec.Command(filepath.Join(engine.Path, args[0]), args[1:]...)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { server.Crash(); _ = cmd.Wait() }) // it fails without its server
	}
	server.Await(`SELECT count(*) = 4 AND count(*) FILTER (WHERE state = 'streaming') = 2 FROM pg_stat_replication`)

	twoRoutes := strings.Replace(url, server.Addr, server.Addr+","+strings.Replace(server.Addr, "127.0.0.1", "localhost", 1), 1)
	s := openAsNode(t, twoRoutes)
	if len(s.gateways.All) != 2 {
		t.Fatalf("%s has %d hosts, want 2", twoRoutes, len(s.gateways.All))
	}
	if r := s.replication(); r != (Replication{State: SingleServer}) {
		t.Errorf("one server with a backup, an archive and a subscriber has %+v", r)
	}
	server.Set("synchronous_standby_names", "*")
	server.Set("fsync", "off")
	await(t, "commits wait and fsync is off", func() bool { r := s.replication(); return r.State == NoStandby && r.FsyncOff })
}

func TestStandbysAreCountedAsPostgreSQLDoes(t *testing.T) {
	connected := []string{"eu-west", "Tokyo", `a,"b`}
	for setting, want := range map[string]bool{
		`*`: true, `"*"`: true, `tokyo`: true, `oslo, "eu-west"`: true, `"a,""b"`: true, `oslo`: false, `first_one`: false,
		`2 (tokyo, "eu-west")`: true, `FIRST 2(tokyo,oslo)`: false, `any 3 (*)`: true, `ANY 4 (*, tokyo)`: false, `2 (tokyo, tokyo)`: false,
	} {
		if got := enoughStandbys(setting, connected); got != want {
			t.Errorf("enoughStandbys(%s, %v) = %t, want %t", setting, connected, got, want)
		}
	}
}
