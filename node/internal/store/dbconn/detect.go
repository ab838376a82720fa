package dbconn

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
)

// ErrPoolMode refuses a pooler that shares server connections between clients. Prepared statements and session settings
// would reach the wrong session.
var ErrPoolMode = errors.New("--database-url leads through a pooler that shares server connections between clients: " +
	"set pool_mode = session for this database in PgBouncer, or connect to PostgreSQL directly")

// Version returns the version text of the first host that answers. It tries the hosts itself, because pgx stops at the
// first that accepts a login, and PgBouncer does so even while its server is down.
func Version(ctx context.Context, cc *pgx.ConnConfig) (string, error) {
	var errs []error
	addrs := addresses(cc)
	for _, addr := range addrs {
		one := cc.Copy()
		if len(addrs) > 1 {
			addr.only(one)
		}
		// Only a single host is checked for a pooler here. With several hosts, the polls in roles check each of them.
		version, err := versionOf(ctx, one, len(addrs) == 1)
		if err == nil {
			return version, nil
		}
		errs = append(errs, err)
	}
	return "", errors.Join(errs...)
}

func versionOf(ctx context.Context, cc *pgx.ConnConfig, pooler bool) (version string, err error) {
	conn, err := connectProbe(ctx, cc)
	if err != nil {
		return "", err
	}
	defer conn.Close(ctx) //nolint:errcheck // it has only read
	if err := ask(ctx, conn, `SELECT version()`, &version); err != nil {
		return "", err
	}
	if pooler && !strings.HasPrefix(version, "CockroachDB") {
		err = checkPooler(ctx, conn, cc)
	}
	return version, err
}

// connectProbe opens a connection for asking a server about itself. Such a query is too short to be worth a cancel request,
// and one is often under way when a node stops. The node would then hang up on its own cancel request, which crashes
// PgBouncer 1.18 (its issue 801).
func connectProbe(ctx context.Context, cc *pgx.ConnConfig) (*pgx.Conn, error) {
	probe := cc.Copy()
	withoutCancelRequests(&probe.Config)
	return pgx.ConnectConfig(ctx, probe)
}

// ask runs a query with the simple protocol, which every pooler supports. It allows as much time as for connecting,
// because a pooler may have to log in to its server first.
func ask(ctx context.Context, conn *pgx.Conn, sql string, answer any) error {
	ctx, cancel := context.WithTimeout(ctx, max(PingTimeout, conn.Config().ConnectTimeout))
	defer cancel()
	if err := conn.QueryRow(ctx, sql, pgx.QueryExecModeSimpleProtocol).Scan(answer); err != nil {
		return fmt.Errorf("%s accepts a login and answers no query (behind PgBouncer, check its server and default_pool_size): %w",
			address{host: conn.Config().Host, port: conn.Config().Port}, err)
	}
	return nil
}

// connectChecked opens a PostgreSQL connection, and checks that no pooler shares its server session with other clients.
func connectChecked(ctx context.Context, cc *pgx.ConnConfig) (*pgx.Conn, error) {
	// A standby may be far away and busy, and the connection is kept, so the handshake gets more time than a ping.
	cc.ConnectTimeout = 2 * PingTimeout
	conn, err := connectProbe(ctx, cc)
	if err != nil {
		return nil, err
	}
	if err := checkPooler(ctx, conn, cc); err != nil {
		_ = conn.Close(ctx) // the first error is the one to report
		return nil, err
	}
	return conn, nil
}

// checkPooler returns ErrPoolMode if a second client gets the backend process of conn, or if conn is moved to another
// backend. On a busy pooler it may take a few rounds for that to show.
func checkPooler(ctx context.Context, conn *pgx.Conn, cc *pgx.ConnConfig) error {
	const backend = `SELECT pg_backend_pid()`
	const rounds = 5
	var first, ours, theirs uint32
	if err := ask(ctx, conn, backend, &first); err != nil || first == conn.PgConn().PID() {
		// If the backend has the process id that was announced at login, there is no pooler, because a pooler announces
		// an id of its own.
		return err
	}
	other, err := connectProbe(ctx, cc)
	if err != nil {
		return err
	}
	defer other.Close(ctx) //nolint:errcheck // it has only read
	for range rounds {
		if err := errors.Join(ask(ctx, other, backend, &theirs), ask(ctx, conn, backend, &ours)); err != nil {
			return err
		}
		if theirs == first || ours != first {
			return ErrPoolMode
		}
	}
	return nil
}
