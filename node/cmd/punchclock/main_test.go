package main

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/testkit/testdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// shortScripts are those of `make test`: the main paths of the commands for companies, rosters, punches and days.
var shortScripts = []string{"attendance.txt", "companies.txt", "roster.txt", "settings.txt", "tools.txt"}

// TestScripts runs testdata/script on each engine on this machine. DB is a migrated database of all scripts, so that each
// names companies of its own. NEW_DB is an empty database of a script that mentions it. CockroachDB needs 6 to 12 s of
// processor time to migrate a database. DURABLE_DB_NODE is for `punchclock doctor`, which reports that the tests' usual
// server has no fsync.
func TestScripts(t *testing.T) {
	engines := cluster.TestEngines()
	if len(engines) == 0 {
		t.Fatal("no database engine was found: run scripts/setup")
	}
	scripts, err := filepath.Abs("testdata/script") // runInProcess changes the working folder
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	if _, err := cluster.Build(t.Context(), bin); err != nil {
		t.Fatal(err)
	}
	for _, e := range engines {
		t.Run(e.Name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
			defer cancel()
			regions := []string{"us-east", "eu-west", "ap-south"}
			server, err := testdb.Open(ctx, e.Name, regions, schematest.Migrate)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = server.Close(context.Background()) }) // the scripts have passed or failed
			db, err := server.Migrated(ctx, regions...)
			if err != nil {
				t.Fatal(err)
			}
			durable := sync.OnceValues(func() (*cluster.Database, error) {
				if e.Name == cluster.Cockroach {
					return db, nil
				}
				return startDurable(t, regions)
			})
			testscript.Run(t, testscript.Params{
				Dir: scripts,
				Setup: func(env *testscript.Env) error {
					name := strings.TrimPrefix(filepath.Base(env.WorkDir), "script-") + ".txt"
					content, err := os.ReadFile(filepath.Join(scripts, name))
					if err != nil {
						return err
					}
					script := string(content)
					if !slices.Contains(shortScripts, name) {
						longtest.SkipUnlessKept(env.T().(testing.TB))
					}
					env.Values[scriptText{}] = script
					env.Vars = append(env.Vars, cluster.DateEnvironment()...)
					env.Setenv(tempo.Variable, "1")
					ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
					defer cancel()
					// A command for all companies would otherwise meet those of other scripts, in whatever state they are.
					db := db
					if strings.Contains(script, " --all ") {
						if db, err = server.Migrated(ctx, regions...); err != nil {
							return err
						}
					}
					env.Setenv("DB", db.URL(regions[0]))
					for variable, role := range map[string]string{
						"DB_NODE": store.NodeRole, "DB_OPERATOR": store.OperatorRole, "DB_MIGRATOR": store.MigratorRole,
					} {
						env.Setenv(variable, db.URLAs(role, db.Name, regions[0]))
					}
					env.Setenv("ENGINE", e.Name)
					env.Setenv("PATH", bin+string(filepath.ListSeparator)+env.Getenv("PATH"))
					addrs, err := cluster.FreeAddrs(2)
					if err != nil {
						return err
					}
					env.Setenv("ADDR", addrs[0]) // for a node
					env.Setenv("GATEWAY_ADDR", addrs[1])
					env.Setenv("DATE", time.Now().UTC().AddDate(0, 0, -2).Format(time.DateOnly))
					if strings.Contains(script, "$DURABLE_DB_NODE") {
						own, err := durable()
						if err != nil {
							return err
						}
						env.Setenv("DURABLE_DB_NODE", own.URLAs(store.NodeRole, own.Name, regions[0]))
					}
					// CockroachDB needs a second of processor time to make a database, and few scripts need one.
					if !strings.Contains(script, "$NEW_DB") {
						return nil
					}
					empty, err := server.Empty(ctx)
					env.Setenv("NEW_DB", empty.URL(regions[0]))
					env.Setenv("NEW_DB_OPERATOR", empty.URLAs(store.OperatorRole, empty.Name, regions[0]))
					return err
				},
				Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
					"punchclock": runInProcess,
					"uuidv7":     isUUIDv7,
					"api":        askNode,
				},
			})
		})
	}
}

// startDurable starts a PostgreSQL server with fsync and a migrated database, until the end of the test.
func startDurable(t *testing.T, regions []string) (*cluster.Database, error) {
	db, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres})
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { _ = db.Stop(context.Background()) }) // the scripts have passed or failed
	_, err = schematest.Migrate(t.Context(), db.URL(regions[0]), regions, slog.New(slog.DiscardHandler))
	return db, err
}

// isUUIDv7 checks that the standard output is one id.
func isUUIDv7(ts *testscript.TestScript, _ bool, _ []string) {
	id := strings.TrimSpace(ts.ReadFile("stdout"))
	if len(id) != 36 || id[14] != '7' || !strings.ContainsRune("89ab", rune(id[19])) {
		ts.Fatalf("%q is not a UUIDv7", id)
	}
}

// askNode is api TOKEN-FILE PATH PATTERN [BODY-FILE]. It asks the node at ADDR until the answer matches the pattern: a
// node needs time to start, and to fold.
func askNode(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 3 || len(args) > 4 {
		ts.Fatalf("usage: api TOKEN-FILE PATH PATTERN [BODY-FILE]")
	}
	want, err := regexp.Compile(args[2])
	ts.Check(err)
	method, media, body := http.MethodGet, "", ""
	if len(args) == 4 {
		method, media, body = http.MethodPost, "application/json", ts.ReadFile(args[3])
		if filepath.Ext(args[3]) == ".csv" {
			media = "text/csv"
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	got := "no answer"
	for !want.MatchString(got) {
		if !routine.Sleep(ctx, 100*time.Millisecond) {
			ts.Fatalf("%s %s: got %s, want %s", method, args[1], got, want)
		}
		r, err := http.NewRequestWithContext(ctx, method, "http://"+ts.Getenv("ADDR")+args[1], strings.NewReader(body))
		ts.Check(err)
		r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(ts.ReadFile(args[0])))
		r.Header.Set("Content-Type", media)
		if answer, err := http.DefaultClient.Do(r); err != nil {
			got = err.Error()
		} else {
			text, _ := io.ReadAll(answer.Body) // a part does not match
			_ = answer.Body.Close()            // it was only read
			got = answer.Status + " " + string(text)
		}
	}
}
