package bench

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// mustSession starts a database with companies.
func mustSession(t *testing.T) *session {
	t.Helper()
	longtest.Skip(t, "it runs a part of the benchmark")
	if runtime.NumCPU() < 2 {
		t.Skip("the benchmark needs two cores")
	}
	engines := cluster.TestEngines()
	if len(engines) == 0 {
		t.Fatal("no database engine was found: run scripts/setup")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	dir := t.TempDir()
	c := Command{Peers: filepath.Join(dir, "peers"), Out: filepath.Join(dir, "out"), Report: filepath.Join(dir, "B.md"), Punches: 600, Round: time.Second, Rounds: 1, Hold: time.Minute}
	var err error
	if c.Binary, err = cluster.Build(ctx, dir); err != nil {
		t.Fatal(err)
	}
	s, err := c.newSession(engines[0].Name, os.Stderr)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.startCluster(ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.env.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return s
}

// TestDesignsRecordEveryPunch sends punches through each design. Every acknowledged punch must become one row with the
// columns that a node would write.
func TestDesignsRecordEveryPunch(t *testing.T) {
	s := mustSession(t)
	build := exec.CommandContext(t.Context(), "go", "build", "-mod=mod", "-o", s.cmd.Peers, ".")
	build.Dir = "peers"
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building the peers: %v\n%s", err, out)
	}
	if err := s.nodes(t.Context(), map[string]int{"us-east": 1}); err != nil {
		t.Fatal(err)
	}
	nodes, _ := s.running()
	for i := range designs {
		d := &designs[i]
		t.Run(d.key, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			company := s.companies("us-east")[(s.turn+1)%len(s.companies("us-east"))] // the node goes first
			var run partRun
			err := s.measureDesign(ctx, &run, d, nodes[0])
			if errors.Is(err, errNoRedis) {
				t.Skip(err)
			}
			if err != nil {
				t.Fatal(err)
			}
			if f := run.figure("queue.committed." + d.key); f == nil || f.Value <= 0 {
				t.Errorf("the comparison is missing in %+v", run.Figures)
			}
			checkRows(t, s, company.ID)
		})
	}
}

func checkRows(t *testing.T, s *session, company string) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), s.env.DatabaseURL("us-east"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(context.Background()) //nolint:errcheck // all answers are read
	var rows, ids, right int
	err = conn.QueryRow(t.Context(), `SELECT count(*), count(DISTINCT punch_id), count(*) FILTER (WHERE
		crdb_region = 'us-east' AND kind = 'in' AND zone = 'America/New_York' AND utc_offset IN (-18000, -14400) AND entry_region = 'us-east'
		AND device_at IS NULL AND source IS NULL AND note IS NULL AND NOT late AND NOT review AND octet_length(fingerprint) = 16
		AND received_at <= recorded_at AND punched_at <= received_at + interval '1 second')
		FROM punches WHERE company_id = $1`, company).Scan(&rows, &ids, &right)
	if err != nil {
		t.Fatal(err)
	}
	if rows < s.punches() || ids != rows || right != rows {
		t.Errorf("%d rows with %d ids, %d of them right, want at least %d", rows, ids, right, s.punches())
	}
}
