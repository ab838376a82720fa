package workload

import (
	"context"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestAHealthyDeploymentPassesItsAudit(t *testing.T) {
	longtest.SkipUnlessKept(t)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	binary, err := cluster.Build(ctx, t.TempDir())
	must(err)
	setup := cluster.Setup{Engine: cluster.Postgres, NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: binary}
	env, err := setup.Start(ctx, t.Output(), func(cfg *cluster.Config) {
		cfg.Regions = []string{"eu-west"}
		cfg.NoFsync = true
		cfg.Seals = true
		cfg.ExtraFlags = []string{"--webhook-private"}
	})
	must(err)
	defer func() { must(env.Close(ctx)) }()
	t.Setenv("PUNCHCLOCK_DATABASE_URL", env.DatabaseURL("eu-west"))

	w, err := Prepare(ctx, Config{
		Nodes: []string{env.Nodes()[0].PublicURL}, Regions: env.Regions(),
		ReceiverHost: "127.0.0.1", SealKeyFile: env.SealKeyFile(), Dir: t.TempDir(),
		Operate: func(ctx context.Context, args ...string) ([]byte, error) {
			output, err := env.Run(ctx, args...)
			return []byte(output), err
		},
	})
	must(err)
	defer w.Close()
	w.TryEverything(ctx)
	for _, v := range w.Audit(ctx, time.Now().Add(3*time.Minute)) {
		t.Errorf("%+v", v)
	}

	// The audit sees a doubled write only in the feed or the history, so it must recognise each write there.
	c := w.companies[0]
	logged := countInFeed(c.consumed())
	must(c.countInHistory(ctx, logged))
	for _, write := range w.ledger.of(c.id) {
		switch write.Kind {
		case Correction, Decision, Closing, Shift, ClaimApproval, ImportedHire, Leave, LeaveApproval:
			if n := logged[item{write.Kind, write.Key}]; write.Outcome == Acknowledged && n != 1 {
				t.Errorf("the %s %s is logged %d times, want once; the logs have %v", write.Kind, write.Key, n, logged)
			}
		}
	}
}
