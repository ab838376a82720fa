package paytest

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	esbuild "github.com/evanw/esbuild/pkg/api"
	"github.com/jackc/pgx/v5/pgxpool"
	metricnoop "go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/api"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/internal/testkit/standin"
	"github.com/punchclock/punchclock/region"
)

var (
	homes   = []string{"eu-west", "us-east"}
	noLog   = slog.New(slog.DiscardHandler)
	noMeter = metricnoop.NewMeterProvider()
)

// world is what all lives share. Its nodes only take punches: they neither fold nor seal, because they would do so on
// timers, and with one key file for all companies. Each life has an API and keys of its own instead, and takes the steps
// of the folder and the sealer itself.
type world struct {
	env                 *testkit.Deployment
	asNode, asSuperuser *store.DB
	sql                 *pgxpool.Pool
	tokens              *auth.Verifier
	directory           *region.Directory

	phoneInUse sync.Mutex // guards the two streams
	toPhone    *json.Encoder
	fromPhone  *json.Decoder
}

func newWorld(t *testing.T) *world {
	w := &world{}
	w.startPhone(t)
	w.env = testkit.Start(t, testkit.Config{Regions: homes, Flags: []string{"--fold=false"}, WithoutSealing: true})
	var err error
	w.asNode, err = w.env.OpenAsNode(t.Context(), homes[0])
	must(t, err)
	t.Cleanup(w.asNode.Close)
	w.asSuperuser, err = w.env.OpenAsSuperuser(t.Context(), homes[0])
	must(t, err)
	t.Cleanup(w.asSuperuser.Close)
	w.sql, err = pgxpool.New(t.Context(), w.env.DatabaseURL(homes[0]))
	must(t, err)
	t.Cleanup(w.sql.Close)
	w.directory, err = region.NewDirectory(region.DefaultDirectoryConfig(), region.DirectoryDeps{Source: w.asNode})
	must(t, err)
	t.Cleanup(w.directory.Close)
	w.tokens, err = auth.New(auth.Config{JWKS: w.env.JWKSFile(), Issuer: "punchclock", Audience: "punchclock", Development: true},
		auth.Deps{Log: noLog, Meter: noMeter, Clock: time.Now})
	must(t, err)
	t.Cleanup(w.tokens.Close)
	must(t, w.tokens.Start(t.Context()))
	must(t, w.asNode.CheckSchema(t.Context()))
	must(t, w.asSuperuser.CheckSchema(t.Context()))
	return w
}

// startPhone runs the checks of the employee's page in one process of Node.js.
func (w *world) startPhone(t *testing.T) {
	if _, err := exec.LookPath("node"); err != nil {
		t.Skip("Node.js is not installed")
	}
	script := filepath.Join(t.TempDir(), "phone.mjs")
	built := esbuild.Build(esbuild.BuildOptions{
		EntryPoints: []string{"testdata/phone.mjs"}, Outfile: script, Bundle: true, Write: true,
		Platform: esbuild.PlatformNode, Format: esbuild.FormatESModule,
	})
	if len(built.Errors) > 0 {
		t.Fatal(esbuild.FormatMessages(built.Errors, esbuild.FormatMessagesOptions{}))
	}
	cmd := exec.CommandContext(t.Context(), "node", script)
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	must(t, err)
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test has killed it
	w.toPhone = json.NewEncoder(in)
	w.fromPhone = json.NewDecoder(out)
}

// serve starts the company's API with the present content of its key file.
func (l *life) serve() {
	db := l.asNode
	sealer := sealing.New(l.keyFile, sealing.Deps{Store: db, Log: noLog, Meter: noMeter})
	reads := dispatch.Reads{Directory: l.directory, Store: db}
	deps := standin.Deps()
	deps.Store = db
	deps.Reader = reads
	deps.Homes = standin.Homes(reads)
	deps.Sealer = sealer
	deps.Auth = l.tokens
	deps.Log = slog.New(slog.NewTextHandler(l.t.Output(), nil))
	deps.Settle = func(_ context.Context, days fold.Settlement, _ time.Duration) fold.Settled {
		return fold.Settled{Done: days.Run(l.t.Context(), store.Present{DB: db}) == nil}
	}
	handler, err := api.New(api.Config{Node: "n", Region: l.home, PunchTimeout: time.Minute, MaxBody: 1 << 20}, deps)
	must(l.t, err)
	l.t.Cleanup(handler.Close)
	server := httptest.NewServer(handler)
	l.t.Cleanup(server.Close)
	l.api = server.URL
	l.keys = sealer.Keys()
}

// phone is an employee's phone between two visits to the page.
type phone struct {
	zone     string
	receipts []object // those since the last visit
	stored   json.RawMessage
}

// visit opens the page on an employee's phone, and returns its alarms.
func (l *life) visit(employee string) []string {
	p := l.phones[employee]
	visit := object{
		"url": l.api, "token": l.shop.TokenOf("employee", employee), "company": l.shop.Company, "employee": employee,
		"zone": p.zone, "stored": p.stored, "receipts": p.receipts, "announcedKey": l.announcedKey,
	}
	var got struct {
		Alarms []string
		Stored json.RawMessage
	}
	l.phoneInUse.Lock()
	defer l.phoneInUse.Unlock()
	must(l.t, l.toPhone.Encode(visit))
	must(l.t, l.fromPhone.Decode(&got))
	p.stored = got.Stored
	p.receipts = nil
	return got.Alarms
}
