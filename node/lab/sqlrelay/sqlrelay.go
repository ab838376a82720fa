// Package sqlrelay is a proxy between a test's programs and PostgreSQL. It can make transactions fail, record statements,
// and pose as CockroachDB so that the product runs its code for that engine. It then imitates what CockroachDB's
// documentation says about serializable transactions, the wait after a commit to a GLOBAL table, the age of follower reads,
// and the distance between regions. It has none of that engine's types, plans or locks, so a run through it is not a run on
// CockroachDB.
//
// A Counter is a simpler proxy, which only counts statements and round trips.
package sqlrelay

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json/v2"
	"fmt"
	"net"
	"net/url"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
)

// Variable holds a Config as JSON, which puts a relay in front of every single PostgreSQL server of the lab.
const Variable = "PUNCHCLOCK_LAB_TEST_RELAY"

// Config says what a relay does. Faults and recording apply to the product's pools, and not to a test's own connections.
type Config struct {
	Cockroach bool   `json:"cockroach"` // pose as CockroachDB
	Conflicts int    `json:"conflicts"` // one in so many write transactions gets SQLSTATE 40001; 0: none
	Losses    int    `json:"losses"`    // one in so many commits loses its reply, with its connection; 0: none
	Losing    string `json:"losing"`    // limits losses to transactions with a statement that begins with this text
	Seed      uint64 `json:"seed"`      // of the faults
	Record    string `json:"record"`    // a file to which each distinct statement is appended, as a statements.Statement
	// CommitWait delays the end of each transaction that has written a GLOBAL table by GlobalCommitWait. It needs Cockroach.
	CommitWait bool `json:"commit_wait"`
	// OnGlobalCommit is called for each such transaction, and may be nil. It needs Cockroach.
	OnGlobalCommit func() `json:"-"`
	// OldReads is the age of the rows and privileges that a follower read sees, such as FollowerLag. It needs Cockroach.
	OldReads time.Duration `json:"old_reads"`
	// Distance makes a statement about a home pay Server.RoundTrip if it arrives through another region's gateway, unless it
	// is part of a follower read. It needs Cockroach.
	Distance bool `json:"distance"`
	// ClientsIn is the region of all clients, which then pay for each round trip to their gateway too. If it is empty, each
	// client is beside its gateway.
	ClientsIn string `json:"clients_in"`
	// Break is a piece of SQL. The server refuses each statement that contains it.
	Break string `json:"break"`
}

type configKey struct{}

// With returns a context with which the lab starts its PostgreSQL behind a relay:
//
//	cluster.Start(sqlrelay.With(ctx, sqlrelay.Config{Cockroach: true}), cfg)
func With(ctx context.Context, cfg Config) context.Context {
	return context.WithValue(ctx, configKey{}, &cfg)
}

// durationsAsText reads a duration such as "4.2s".
var durationsAsText = json.WithUnmarshalers(json.UnmarshalFunc(func(quoted []byte, d *time.Duration) (err error) {
	*d, err = time.ParseDuration(strings.Trim(string(quoted), `"`))
	return err
}))

// Wanted returns the Config of With or of Variable, or nil.
func Wanted(ctx context.Context) (*Config, error) {
	cfg, _ := ctx.Value(configKey{}).(*Config)
	if text := os.Getenv(Variable); cfg == nil && text != "" {
		if err := json.Unmarshal([]byte(text), &cfg, json.RejectUnknownMembers(true), durationsAsText); err != nil {
			return nil, fmt.Errorf("%s: %w", Variable, err)
		}
	}
	return cfg, nil
}

// Server is the PostgreSQL behind a relay.
type Server struct {
	Addr    string
	Certs   certs.Dir // has the keys of the server and of its users, because the relay terminates TLS
	Regions []string  // the regions in which the relay claims to have servers
	// RoundTrip returns the distance between two of those regions, and 0 for any other name.
	RoundTrip func(from, to string) time.Duration
}

func (s *Server) url(database, user string) string {
	u := url.URL{Scheme: "postgres", Host: s.Addr, Path: "/" + database}
	s.Certs.Secure(&u, user)
	return u.String()
}

// Gateway is the parameter of a connection URL that names the region of the server to which the client believes to connect.
// The default is the first region.
const Gateway = "relay.gateway"

// Relay accepts connections until Close.
type Relay struct {
	Addr string // on the server's host, for which the certificate is valid

	cfg        Config
	server     Server
	tls        *tls.Config
	dice       *dice
	translated sync.Map // statement to its translation
	recorded   sync.Map // the set of statements.Statement in Config.Record
	histories  sync.Map // database to its *history
	stop       context.CancelFunc
	running    sync.WaitGroup
}

// Start starts a relay. ctx bounds the start only.
func Start(ctx context.Context, cfg Config, server Server) (*Relay, error) {
	pair, err := tls.LoadX509KeyPair(server.Certs.DatabaseServer())
	if err != nil {
		return nil, err
	}
	authority, err := os.ReadFile(server.Certs.CAFile())
	if err != nil {
		return nil, err
	}
	host, _, err := net.SplitHostPort(server.Addr)
	if err != nil {
		return nil, err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(host, "0"))
	if err != nil {
		return nil, err
	}

	r := &Relay{Addr: listener.Addr().String(), cfg: cfg, server: server, dice: newDice(cfg.Seed), tls: &tls.Config{
		Certificates: []tls.Certificate{pair}, ClientAuth: tls.RequireAndVerifyClientCert, ClientCAs: x509.NewCertPool(),
	}}
	r.tls.ClientCAs.AppendCertsFromPEM(authority)

	ctx, r.stop = context.WithCancel(context.WithoutCancel(ctx))
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	r.running.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			r.running.Go(func() { r.serve(ctx, client) })
		}
	})
	return r, nil
}

// Close ends all connections. It does nothing on a nil Relay.
func (r *Relay) Close() {
	if r != nil {
		r.stop()
		r.running.Wait()
	}
}
