package sqlrelay

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/punchclock/punchclock/node/internal/store/statements"
)

// session is a connection after its login. It replaces messages one for one and never waits for a reply, so pipelines
// pass as they are.
type session struct {
	*Relay
	user     string
	product  bool              // the client is a pool of the product
	prepared map[string]string // statements by name, on one line
	tx       transaction
	losing   atomic.Bool // the next reply is dropped, and the connection closed

	gateway  string
	past     *history
	follower bool      // the transaction is a follower read
	reading  *snapshot // what that transaction sees; nil for the present
}

func (s *session) passRequests(client *pgproto3.Backend, server *pgproto3.Frontend) {
	for {
		message, err := client.Receive()
		if err != nil {
			return
		}
		flush := false
		switch m := message.(type) {
		case *pgproto3.Parse:
			s.prepared[m.Name] = s.record(m.Query)
			m.Query = s.translate(m.Query)
		case *pgproto3.Bind:
			if away := s.distanceToHome(s.prepared[m.PreparedStatement], m.Parameters); away > 0 {
				_ = server.Flush() // earlier statements take their locks meanwhile; the next Flush returns the error
				time.Sleep(away)
			}
			if failing := s.substitute(s.prepared[m.PreparedStatement], m.Parameters); failing != "" {
				message = &pgproto3.Bind{DestinationPortal: m.DestinationPortal, PreparedStatement: preparedName(failing)}
			}
		case *pgproto3.Query:
			m.String = s.simpleQuery(m.String)
			flush = true
		case *pgproto3.Describe, *pgproto3.Execute, *pgproto3.Close: // a Sync or a Flush follows
		default:
			flush = true
		}
		if flush {
			time.Sleep(s.server.RoundTrip(s.cfg.ClientsIn, s.gateway))
		}
		server.Send(message)
		if flush && server.Flush() != nil {
			return
		}
	}
}

// simpleQuery returns the text that the server gets for a statement without arguments, as pgx sends BEGIN and COMMIT.
func (s *session) simpleQuery(sql string) string {
	if role, assumed := strings.CutPrefix(sql, "SET ROLE "); assumed {
		s.user = role
	}
	if strings.EqualFold(sql, "COMMIT") || strings.EqualFold(sql, "ROLLBACK") {
		s.endFollowerRead()
	}
	line := s.record(sql)
	s.past.noteGrant(line)
	if failing := s.substitute(line, nil); failing != "" {
		return failing
	}
	if !strings.HasSuffix(sql, asOfFollower) {
		return s.translate(sql)
	}
	s.follower = true
	if s.reading = s.past.acquire(); s.reading == nil {
		return s.translate(sql)
	}
	return s.translate(sql) + "; " + s.reading.use
}

func (s *session) endFollowerRead() {
	if s.reading != nil {
		s.past.release(s.reading)
	}
	s.reading = nil
	s.follower = false
}

// distanceToHome returns the round trip from the gateway to the rows of a statement. The product names the home in the first
// argument.
func (s *session) distanceToHome(sql string, args [][]byte) time.Duration {
	if !s.cfg.Distance || s.follower || len(args) == 0 || strings.HasPrefix(sql, "EXPLAIN") {
		return 0
	}
	return s.server.RoundTrip(s.gateway, string(args[0]))
}

// record appends a new statement to Config.Record. It returns the statement on one line.
func (s *session) record(sql string) string {
	found := statements.Statement{
		SQL: statements.OneLine(sql), Cockroach: s.cfg.Cockroach, Postgres: !s.cfg.Cockroach, Node: s.user == "punchclock_node",
	}
	if s.cfg.Record == "" || !s.product {
		return found.SQL
	}
	if _, known := s.recorded.LoadOrStore(found, nil); !known {
		file, err := os.OpenFile(s.cfg.Record, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
		if err == nil {
			_, err = fmt.Fprintln(file, found)
			err = errors.Join(err, file.Close())
		}
		if err != nil {
			panic(err) // after any milder failure the client would retry, and the list would have a gap
		}
	}
	return found.SQL
}
