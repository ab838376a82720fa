package workload

import (
	"cmp"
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

	proxy, used := recordRoutes(t, env.Nodes()[0].PublicURL)
	w, err := Prepare(ctx, Config{
		Nodes: []string{proxy}, Regions: env.Regions(),
		ReceiverHost: "127.0.0.1", SealKeyFile: env.SealKeyFile(), Dir: t.TempDir(),
		Operate: func(ctx context.Context, args ...string) ([]byte, error) {
			output, err := env.Run(ctx, args...)
			return []byte(output), err
		},
	})
	must(err)
	defer w.Close()
	used.Clear() // the setup meets no faults
	w.TryEverything(ctx)
	wantEveryRoute(t, used)
	for _, e := range errands {
		t.Run(e.name, func(t *testing.T) { wantEachFact(t, user{company: w.companies[withNewestRules], onlyNode: proxy}, e) })
	}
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

// wantEachFact checks the facts of an errand after every step. The audit sees only the last fact of each probe, and would
// never notice a probe that cannot find anything.
func wantEachFact(t *testing.T, u user, e errand) {
	values := u.newValues()
	for i, s := range e.steps {
		ctx, last := watchFailures(t.Context())
		if !u.take(ctx, &e.steps[i], values) {
			t.Fatal(last)
		}
		if s.leaves.path == "" || s.leaves.gone {
			continue
		}
		writes := u.ledger.of(u.id)
		w := writes[len(writes)-1]
		got := u.api.send(ctx, u.onlyNode, request{token: cmp.Or(w.leaves.as, u.tokens[owner]), line: "GET " + w.leaves.path})
		for _, v := range judgeFact(w, u.onlyNode, got) {
			t.Error(v.Detail)
		}
	}
}
