package sqlrelay

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
)

// serve relays one connection. It reports no errors, because the client sees any failure, either as the server's error or
// as a closed connection.
func (r *Relay) serve(relaying context.Context, plain net.Conn) {
	ctx, end := context.WithCancel(relaying)
	defer end()
	context.AfterFunc(ctx, func() { _ = plain.Close() })
	client := tls.Server(plain, r.tls)
	backend := pgproto3.NewBackend(client, client)
	first, _ := pgproto3.NewBackend(plain, plain).ReceiveStartupMessage()
	if _, ok := first.(*pgproto3.SSLRequest); ok {
		_, _ = plain.Write([]byte{'S'})
		first, _ = backend.ReceiveStartupMessage()
	}
	if cancel, ok := first.(*pgproto3.CancelRequest); ok {
		r.cancel(ctx, cancel)
	}
	startup, ok := first.(*pgproto3.StartupMessage)
	proof := client.ConnectionState().PeerCertificates
	if !ok || len(proof) == 0 || proof[0].Subject.CommonName != startup.Parameters["user"] {
		return
	}

	startup.Parameters[Gateway] = cmp.Or(startup.Parameters[Gateway], r.server.Regions[0])
	server, err := r.login(ctx, startup.Parameters)
	if pg, ok := errors.AsType[*pgconn.PgError](err); ok {
		backend.Send(&pgproto3.ErrorResponse{Severity: "FATAL", Code: pg.Code, Message: pg.Message})
		_ = backend.Flush()
	}
	if err != nil {
		return
	}
	context.AfterFunc(ctx, func() { _ = server.Conn.Close() })

	backend.Send(&pgproto3.AuthenticationOk{})
	for name, value := range server.ParameterStatuses {
		backend.Send(&pgproto3.ParameterStatus{Name: name, Value: value})
	}
	backend.Send(&pgproto3.BackendKeyData{ProcessID: server.PID, SecretKey: server.SecretKey})
	backend.Send(&pgproto3.ReadyForQuery{TxStatus: server.TxStatus})
	_ = backend.Flush()

	s := &session{
		Relay: r, user: startup.Parameters["user"], prepared: make(map[string]string),
		product: isProduct(startup.Parameters), gateway: startup.Parameters[Gateway],
		past: r.joinHistory(relaying, startup.Parameters["database"]),
	}
	defer s.past.leave()
	defer s.endFollowerRead()
	r.running.Go(func() {
		defer end()
		s.passReplies(ctx, server.Conn, client)
	})
	s.passRequests(backend, pgproto3.NewFrontend(server.Conn, server.Conn))
}

// isProduct tells the product's pools from a test's own connections, by the parameters with which they start.
func isProduct(parameters map[string]string) bool {
	return strings.HasPrefix(parameters["application_name"], "punchclock ")
}

// login connects to the server as the client has asked to.
func (r *Relay) login(ctx context.Context, parameters map[string]string) (*pgconn.HijackedConn, error) {
	cfg, err := pgconn.ParseConfig(r.server.url(parameters["database"], parameters["user"]))
	if err != nil {
		return nil, err
	}
	for name, value := range parameters {
		cfg.RuntimeParams[r.translate(name)] = value
	}
	if r.cfg.Cockroach {
		cfg.RuntimeParams["relay.regions"] = strings.Join(r.server.Regions, ",")
		cfg.RuntimeParams["relay.lag"] = fmt.Sprint(r.cfg.OldReads.Seconds())
		cfg.RuntimeParams["client_connection_check_interval"] = "100ms" // CockroachDB ends a statement with its connection
	}
	// A test's own statements keep PostgreSQL's default. CockroachDB repeats a single statement that meets a conflict, whereas
	// PostgreSQL's SERIALIZABLE would fail it, even for a conflict with the rows of another test.
	if r.cfg.Cockroach && isProduct(parameters) {
		cfg.RuntimeParams["default_transaction_isolation"] = "serializable"
	}
	cfg.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		for _, sql := range []string{conflictSQL, deniedSQL} {
			if _, err := conn.Prepare(ctx, preparedName(sql), sql, nil); err != nil {
				return err
			}
		}
		return conn.SyncConn(ctx)
	}
	conn, err := pgconn.ConnectConfig(ctx, cfg)
	if err != nil {
		return nil, err
	}
	return conn.Hijack()
}

// cancel passes on a cancel request, which has no reply.
func (r *Relay) cancel(ctx context.Context, request *pgproto3.CancelRequest) {
	if conn, err := new(net.Dialer).DialContext(ctx, "tcp", r.server.Addr); err == nil {
		server := pgproto3.NewFrontend(conn, conn)
		server.Send(request)
		_ = server.Flush()
		_ = conn.Close()
	}
}
