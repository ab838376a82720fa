// Package testdb gives tests migrated databases cheaply. It is for tests only, and not for those of durability or
// failover, which start a server with cluster.StartDatabase.
//
// A run of `make test` has one PostgreSQL server without fsync, which the command withserver starts. The first package
// that needs a set of regions migrates a template for it, and every database after that is a copy of the template. Under
// a plain `go test` each package starts such a server for itself. Roles belong to the server, so a test that changes a
// role needs a server of its own.
package testdb

import (
	"context"
	"crypto/rand"
	"fmt"
	"hash/fnv"
	"log/slog"
	"os"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

// Server hands out databases. Its methods may be called at the same time.
type Server struct {
	base    *cluster.Database
	migrate func(ctx context.Context, url string, regions []string) error
	// copies says whether databases are copied from a template. It is false on CockroachDB, which has no templates, and
	// behind the relay, because tests want the migrations to pass through the relay.
	copies bool
}

// Open returns the server that the test run shares, or else starts a server of the engine. CockroachDB gets one process
// in each of the regions. migrate is always a store.Migration, which this package cannot import because the tests of store
// import this package. The caller must Close the server.
func Open[Result any](
	ctx context.Context, engine string, regions []string,
	migrate func(context.Context, string, []string, *slog.Logger) (Result, error),
) (*Server, error) {
	relay, err := sqlrelay.Wanted(ctx)
	if err != nil {
		return nil, err
	}
	s := &Server{copies: engine == cluster.Postgres && relay == nil}
	s.migrate = func(ctx context.Context, url string, regions []string) error {
		_, err := migrate(ctx, url, regions, slog.New(slog.DiscardHandler))
		return err
	}
	if shared := os.Getenv(cluster.ServerVariable); shared != "" && s.copies {
		s.base, err = cluster.Borrow(shared)
	} else {
		s.base, err = cluster.StartDatabase(ctx, cluster.Config{Engine: engine, Regions: regions, NoFsync: true})
	}
	if err != nil {
		return nil, err
	}
	return s, nil
}

// Close stops a server that Open has started. The databases on the server of the run stay until the run ends.
func (s *Server) Close(ctx context.Context) error { return s.base.Stop(ctx) }

// Keep lets Close leave data and logs behind, which a failed test needs as evidence.
func (s *Server) Keep() { s.base.Keep() }

// Empty returns a new database without tables.
func (s *Server) Empty(ctx context.Context) (*cluster.Database, error) {
	name := newName()
	return s.base.Sibling(name), s.base.CreateDatabase(ctx, name)
}

// Migrated returns a new database with today's schema and these regions, the primary one first.
func (s *Server) Migrated(ctx context.Context, regions ...string) (*cluster.Database, error) {
	if s.copies {
		return s.copyOfTemplate(ctx, regions)
	}
	db, err := s.Empty(ctx)
	if err != nil {
		return nil, err
	}
	return db, s.migrate(ctx, db.URL(regions[0]), regions)
}

func (s *Server) copyOfTemplate(ctx context.Context, regions []string) (*cluster.Database, error) {
	admin, err := pgx.Connect(ctx, s.base.AdminURL())
	if err != nil {
		return nil, fmt.Errorf("connect to the test server: %w", err)
	}
	defer func() { _ = admin.Close(ctx) }() // closing also releases the lock if making the template failed
	template, err := s.template(ctx, admin, regions)
	if err != nil {
		return nil, fmt.Errorf("make the template for %s: %w", strings.Join(regions, ", "), err)
	}

	// A copy does not inherit the template's owner, which a migration has set.
	var owner string
	err = admin.QueryRow(ctx, `SELECT datdba::regrole::text FROM pg_database WHERE datname = $1`, template).Scan(&owner)
	if err != nil {
		return nil, fmt.Errorf("read the owner of the template: %w", err)
	}
	name := newName()
	if _, err := admin.Exec(ctx, `CREATE DATABASE `+name+` TEMPLATE `+template+` OWNER `+owner); err != nil {
		return nil, fmt.Errorf("copy the template: %w", err)
	}
	return s.base.Sibling(name), nil
}

// template returns the name of the template for these regions, and makes the template if it is missing. One advisory lock
// covers all templates, because two concurrent first migrations would both try to create the server's roles. A template
// is renamed to its final name only when it is complete, so that a test process that is killed meanwhile leaves no
// half-made template.
func (s *Server) template(ctx context.Context, admin *pgx.Conn, regions []string) (string, error) {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(strings.Join(regions, ","))) // never fails
	name := fmt.Sprintf("template_%x", hash.Sum64())

	if _, err := admin.Exec(ctx, `SELECT pg_advisory_lock(1)`); err != nil {
		return "", err
	}
	var exists bool
	if err := admin.QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_database WHERE datname = $1)`, name).Scan(&exists); err != nil {
		return "", err
	}
	if !exists {
		draft, err := s.Empty(ctx)
		if err != nil {
			return "", err
		}
		if err := s.migrate(ctx, draft.URL(regions[0]), regions); err != nil {
			return "", err
		}
		if _, err := admin.Exec(ctx, `ALTER DATABASE `+draft.Name+` RENAME TO `+name); err != nil {
			return "", err
		}
	}
	_, err := admin.Exec(ctx, `SELECT pg_advisory_unlock(1)`)
	return name, err
}

// newName returns a name that needs no quotes, and that no other package will choose.
func newName() string { return "test_" + strings.ToLower(rand.Text()) }
