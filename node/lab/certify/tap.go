package certify

import (
	"context"
	"errors"
	"maps"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
)

// tap is a proxy between the programs of a certification and the scratch database. It passes every message on unchanged,
// and notes which statements the server has executed or refused, because a node's log names no statement.
//
// It listens on a Unix socket in a private folder. So the operator's password and keys stay in this process, and Punchclock's
// roles need no credentials: the tap logs in with the operator's account, and then assumes the role that its client has named.
type tap struct {
	scratch *scratch
	dir     string
	stop    context.CancelFunc
	serving sync.WaitGroup

	mu       sync.Mutex      // guards the fields below
	done     map[string]bool // the statements that the server has executed for nodes
	refusals []refusal       // since the last takeRefusals
	reported map[string]bool // the statements in refusals, now or earlier
	denied   map[string]bool // the roles that the operator's account may not assume
	timeouts []refusal       // the first of each statement
}

// refusal is a statement with the server's error.
type refusal struct {
	sql string
	err *pgconn.PgError
	// probing is set for the statements of a migration, which expects some errors, such as for a table that is missing.
	probing bool
}

func startTap(s *scratch) (*tap, error) {
	dir, err := os.MkdirTemp("", "certify-")
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("unix", filepath.Join(dir, ".s.PGSQL.5432"))
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	ctx, stop := context.WithCancel(context.Background())
	t := &tap{scratch: s, dir: dir, stop: stop, done: make(map[string]bool), reported: make(map[string]bool), denied: make(map[string]bool)}
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	t.serving.Go(func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			t.serving.Go(func() { t.serve(ctx, client) })
		}
	})
	return t, nil
}

// regionParameter is how a client tells the tap whose server to use.
const regionParameter = "certify.region"

// url returns the connection URL for a role, or for ownAccount. It leads to the server that scratch.configIn chooses.
func (t *tap) url(role, region string) string {
	return "postgres://" + role + "@/" + t.scratch.name + "?port=5432&host=" + url.QueryEscape(t.dir) + "&" + regionParameter + "=" + region
}

func (t *tap) close() error {
	t.stop()
	t.serving.Wait()
	return os.RemoveAll(t.dir)
}

// serve relays one connection. It drops a cancel request, so an abandoned statement runs until its own time limit.
func (t *tap) serve(ctx context.Context, conn net.Conn) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	client := pgproto3.NewBackend(conn, conn)
	first, _ := client.ReceiveStartupMessage()
	startup, ok := first.(*pgproto3.StartupMessage)
	if !ok {
		return
	}
	server, err := t.logIn(ctx, startup.Parameters)
	if err != nil {
		failure := &pgproto3.ErrorResponse{Severity: "FATAL", Code: "08006", Message: err.Error()}
		if pg, refused := errors.AsType[*pgconn.PgError](err); refused {
			failure.Code = pg.Code
		}
		client.Send(failure)
		_ = client.Flush() // the connection ends either way
		return
	}
	context.AfterFunc(ctx, func() { _ = server.Conn.Close() })

	client.Send(&pgproto3.AuthenticationOk{})
	for name, value := range server.ParameterStatuses {
		client.Send(&pgproto3.ParameterStatus{Name: name, Value: value})
	}
	client.Send(&pgproto3.ReadyForQuery{TxStatus: server.TxStatus})
	if client.Flush() != nil {
		return
	}
	c := &conversation{tap: t, role: startup.Parameters["user"], client: client, server: pgproto3.NewFrontend(server.Conn, server.Conn)}
	t.serving.Go(func() {
		defer end()
		c.passReplies()
	})
	c.passRequests()
}

func (t *tap) logIn(ctx context.Context, parameters map[string]string) (*pgconn.HijackedConn, error) {
	cfg := t.scratch.configIn(parameters[regionParameter]).Config
	for name, value := range parameters {
		if name != "user" && name != "database" && name != regionParameter {
			cfg.RuntimeParams[name] = value
		}
	}
	conn, err := pgconn.ConnectConfig(ctx, &cfg)
	if err != nil {
		return nil, err
	}
	if err = t.assume(ctx, conn, parameters["user"]); err == nil {
		err = conn.SyncConn(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, conn.Close(ctx))
	}
	return conn.Hijack()
}

// assume continues a session as a role. A managed PostgreSQL's administrator is a member of the migrator only, so its nodes
// and commands keep the administrator's privileges.
func (t *tap) assume(ctx context.Context, conn *pgconn.PgConn, role string) error {
	if !slices.Contains(allRoles, role) {
		return nil
	}
	err := conn.Exec(ctx, `SET ROLE `+role).Close()
	if pg, refused := errors.AsType[*pgconn.PgError](err); !refused || pg.Code != "42501" || role == migratorRole {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.denied[role] = true
	return nil
}

// passing are the errors that a healthy database gives, and that Punchclock handles: conflicts, an ambiguous commit, a
// statement in a transaction that has already failed, timeouts, and a server that is shutting down.
var passing = []string{"40001", "40P01", "40003", "25P02", "55P03", timedOut, "57P01"}

const timedOut = "57014"

// note records the outcome of a statement. err is nil if the server has executed it.
func (t *tap) note(role, sql string, err *pgconn.PgError) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case err == nil:
		t.done[sql] = t.done[sql] || role == nodeRole
	case err.Code == timedOut && !slices.ContainsFunc(t.timeouts, func(r refusal) bool { return r.sql == sql }):
		t.timeouts = append(t.timeouts, refusal{sql: sql, err: err})
	case !slices.Contains(passing, err.Code) && !t.reported[sql]:
		t.reported[sql] = true
		t.refusals = append(t.refusals, refusal{sql: sql, err: err, probing: role != nodeRole && role != operatorRole})
	}
}

// refuseUnfinished counts a statement as refused if it has run into the server's time limit, and has never succeeded.
func (t *tap) refuseUnfinished() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, r := range t.timeouts {
		if _, succeeded := t.done[r.sql]; !succeeded {
			t.refusals = append(t.refusals, r)
		}
	}
}

// takeRefusals returns the statements that were refused for the first time since the last call. It includes those of a
// migration only if the step has failed.
func (t *tap) takeRefusals(stepFailed bool) []refusal {
	t.mu.Lock()
	defer t.mu.Unlock()
	list := slices.DeleteFunc(t.refusals, func(r refusal) bool { return r.probing && !stepFailed })
	t.refusals = nil
	return list
}

func (t *tap) executed() map[string]bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.done)
}

func (t *tap) deniedRoles() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Sorted(maps.Keys(t.denied))
}
