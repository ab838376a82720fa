package replay

import (
	"context"
	"maps"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/mailsink"
)

const (
	region = "eu-west"
	// All nodes claim this address, so that their links are equal and passkeys have a domain. Nothing contacts it.
	publicHost = "clock.example"
	publicURL  = "https://" + publicHost
)

// world is what all sides share: the database server, the keys, the identity provider and the start of the run.
type world struct {
	t        *testing.T
	began    time.Time
	server   *cluster.Database
	keys     string // a folder
	provider string // a flag of the nodes
	// prepared holds the values that the preparation has kept. They are valid in each copy of its database.
	prepared map[string]string
}

// newWorld lets the release prepare the database that each side gets a copy of.
func newWorld(t *testing.T, release string) *world {
	t.Helper()
	server, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres, Regions: []string{region}, NoFsync: true})
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, began: time.Now(), server: server, keys: t.TempDir(), provider: startProvider(t)}
	w.stopAtTheEnd("the database", server)
	w.makeKeys(release)

	s := w.start("preparation", release, server)
	for _, st := range readScript(t, preparationFile) {
		r, err := s.run(t.Context(), st)
		if err == nil {
			err = checkRelease(st, r)
		}
		if err != nil {
			t.Fatalf("%s: `%s` on the release: %v", st.place, st.name(), err)
		}
	}
	w.awaitAddresses()
	if err := s.cluster.Stop(t.Context()); err != nil { // a database that is in use cannot be copied
		t.Fatal(err)
	}
	w.prepared = s.values
	return w
}

// makeKeys makes the keys for tokens and seals, which a node needs before it starts.
func (w *world) makeKeys(release string) {
	w.t.Helper()
	for _, arguments := range [][]string{
		{"token", "--new-key", "--key-file=token-key", "--jwks=jwks", "--company=unused", "--subject=unused"},
		{"seal-key", "add", "seal-key"},
	} {
		command := exec.CommandContext(w.t.Context(), release, arguments...)
		command.Dir = w.keys
		command.Env = cleanEnvironment()
		if output, err := command.CombinedOutput(); err != nil {
			w.t.Fatalf("%s: %v\n%s", command, err, output)
		}
	}
}

// awaitAddresses waits until the prepared people can sign in by e-mail. A node indexes addresses in the background, and on
// purpose no response tells whether it knows an address, so this reads the release's table.
func (w *world) awaitAddresses() {
	w.t.Helper()
	conn, err := pgx.Connect(w.t.Context(), w.server.URL(region))
	if err != nil {
		w.t.Fatal(err)
	}
	defer conn.Close(w.t.Context()) //nolint:errcheck // it has only read
	err = await("the index of e-mail addresses", func() (indexed bool, err error) {
		err = conn.QueryRow(w.t.Context(), `SELECT EXISTS (SELECT FROM credentials)`).Scan(&indexed)
		return indexed, err
	})
	if err != nil {
		w.t.Fatal(err)
	}
}

// newSide copies the prepared database, and lets a binary migrate and serve the copy.
func (w *world) newSide(name, binary string) *side {
	w.t.Helper()
	conn, err := pgx.Connect(w.t.Context(), w.server.AdminURL())
	if err != nil {
		w.t.Fatal(err)
	}
	defer conn.Close(w.t.Context()) //nolint:errcheck // the copy is committed
	// A copy does not inherit the owner, which a migration has set.
	if _, err := conn.Exec(w.t.Context(), `CREATE DATABASE `+name+` TEMPLATE `+w.server.Name+` OWNER punchclock_migrator`); err != nil {
		w.t.Fatalf("copy the prepared database: %v", err)
	}
	return w.start(name, binary, w.server.Sibling(name))
}

func (w *world) start(name, binary string, database *cluster.Database) *side {
	w.t.Helper()
	s := &side{world: w, name: name, binary: binary, folder: w.t.TempDir(), values: map[string]string{}}
	sink, err := mailsink.Start(s.inbox.Receive)
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(sink.Close)

	s.cluster, err = cluster.Start(w.t.Context(), cluster.Config{
		Binary: binary, Database: database.Sibling(database.Name), Regions: []string{region}, NodesPerRegion: 1,
		JWKS: filepath.Join(w.keys, "jwks"),
		ExtraFlags: []string{
			"--public-url=" + publicURL, "--public-origins=" + publicURL, "--seal-key-file=" + filepath.Join(w.keys, "seal-key"),
			"--mail-server=" + sink.Addr(), "--mail-tls=none", "--mail-from=clock@" + publicHost, "--mail-interval=1s",
			w.provider, "--drain-delay=0s",
			// Whether a request is refused must depend neither on the machine's load nor on the speed of the script.
			"--overload-wait=1h", "--queue-max-wait=10s", "--employee-burst=0",
		},
	})
	if err != nil {
		w.t.Fatalf("start the node of the side %q: %v", name, err)
	}
	w.stopAtTheEnd("the side "+name, s.cluster)

	maps.Copy(s.values, w.prepared)
	s.values["url"] = s.cluster.Nodes()[0].PublicURL
	s.values["keys"] = w.keys
	s.values["folder"] = s.folder
	s.values["owners-database"] = s.cluster.DatabaseURL(region)
	return s
}

// process is a database server or a node.
type process interface {
	Dir() string
	Keep()
	Stop(context.Context) error
}

func (w *world) stopAtTheEnd(name string, p process) {
	w.t.Cleanup(func() {
		if w.t.Failed() {
			p.Keep()
			w.t.Logf("the logs of %s are in %s", name, p.Dir())
		}
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		if err := p.Stop(ctx); err != nil {
			w.t.Error(err)
		}
	})
}
