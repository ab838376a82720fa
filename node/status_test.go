package node_test

import (
	"errors"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// runStatus returns the output and the exit status of `punchclock status`.
func runStatus(t *testing.T, n *cluster.Node, args ...string) (out string, code int) {
	t.Helper()
	out, err := operate(t, n, auth.Operator, append([]string{"status"}, args...)...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return out, exit.ExitCode()
	}
	if err != nil {
		t.Fatal(err)
	}
	return out, 0
}

// awaitStatus waits until `punchclock status` prints the text and exits with the code. An empty text means no warning.
func awaitStatus(t *testing.T, n *cluster.Node, text string, code int) {
	t.Helper()
	var last string
	eventually(t, "status prints "+text, func() bool {
		out, got := runStatus(t, n)
		done := got == code && strings.Contains(out, text) && strings.Contains(out, "WARNING") == (text != "")
		if warnings := out[max(0, strings.Index(out, "WARNING")):]; !done && warnings != last && strings.HasPrefix(warnings, "WARNING") {
			last = warnings
			t.Logf("exit status %d, want %d, with %s", got, code, warnings)
		}
		return done
	})
}

func mustRun(t *testing.T, databaseURL string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(longtest.Context(t), shared.binary, append(args, "--database-url="+databaseURL)...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", args, err, out)
	}
}

func mustSQL(t *testing.T, url, sql string) {
	t.Helper()
	ctx := longtest.Context(t)
	conn, err := pgx.Connect(ctx, url)
	if err == nil {
		_, err = conn.Exec(ctx, sql)
		err = errors.Join(err, conn.Close(ctx))
	}
	if err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
}

func TestANodeThatCannotFoldSaysSoAndTakesPunches(t *testing.T) {
	longtest.SkipLanding(t, "it waits for a node's report of its folds")
	t.Parallel()
	c := mustOwnCluster(t, cluster.Postgres, "us-east")
	n, admin := c.Nodes()[0], c.DatabaseURL("us-east")
	mustRun(t, admin, "company", "create", "acme", "--name=Acme", "--home-region=us-east", "--time-zone=UTC")
	clockIn := func(employee string) {
		t.Helper()
		wantStatus(t, post(t, n, token(t, "acme"), body{"id": punch.NewID().String(), "employee": employee, "kind": "in"}), http.StatusCreated, "")
	}
	mustSQL(t, admin, "REVOKE INSERT ON days FROM punchclock_node")
	clockIn("anna")
	awaitStatus(t, n, "permission denied for table days", 0)
	if got := metricOf(t, n, "punchclock_fold_failing"); got != 1 {
		t.Errorf("punchclock_fold_failing is %v, want 1", got)
	}
	if !ready(strings.TrimPrefix(n.OpsURL, "http://")) {
		t.Error("a node that cannot fold is not ready")
	}
	clockIn("bert")

	mustSQL(t, admin, "GRANT INSERT ON days TO punchclock_node")
	awaitStatus(t, n, "", 0)
	if got := metricOf(t, n, "punchclock_fold_failing"); got != 0 {
		t.Errorf("punchclock_fold_failing is %v after the right was granted, want 0", got)
	}
}

func TestStatusFailsForARegionWithoutALiveNode(t *testing.T) {
	longtest.SkipLanding(t, "it waits until gossip gives a region up")
	t.Parallel()
	c := mustOwnCluster(t, cluster.Postgres, "us-east", "eu-west")
	n, admin := c.Region("us-east")[0], c.DatabaseURL("us-east")
	awaitStatus(t, n, "", 0)

	// A region that is being added is no fault, until a company lives there.
	mustRun(t, admin, "region", "add", "sa-east")
	awaitStatus(t, n, "sa-east has no live node and no companies", 0)
	mustRun(t, admin, "company", "create", "acme", "--name=Acme", "--home-region=sa-east", "--time-zone=UTC")
	awaitStatus(t, n, "no live node in sa-east", 3)
	mustOperate(t, n, "region", "evacuate", "sa-east")
	awaitStatus(t, n, "sa-east has no live node and is evacuated", 0)

	// A region that had nodes is missed even without companies, because devices enter there.
	if err := c.Region("eu-west")[0].Kill(); err != nil {
		t.Fatal(err)
	}
	awaitStatus(t, n, "no live node in eu-west", 3)
	if out, code := runStatus(t, n, "--json"); code != 3 || !strings.Contains(out, `"regions"`) {
		t.Errorf("status --json exits with %d, want 3 and the document:\n%s", code, out)
	}
	mustOperate(t, n, "region", "evacuate", "eu-west")
	awaitStatus(t, n, "eu-west has no live node and is evacuated", 0)
	if out := mustOperate(t, n, "region", "restore", "eu-west"); !strings.Contains(out, "eu-west has no live node") {
		t.Errorf("restoring a dead region gives no warning:\n%s", out)
	}
}
