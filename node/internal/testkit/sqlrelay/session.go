package sqlrelay

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"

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
			if failing := s.substitute(s.prepared[m.PreparedStatement], m.Parameters); failing != "" {
				message = &pgproto3.Bind{DestinationPortal: m.DestinationPortal, PreparedStatement: preparedName(failing)}
			}
		case *pgproto3.Query:
			if role, assumed := strings.CutPrefix(m.String, "SET ROLE "); assumed {
				s.user = role
			}
			if failing := s.substitute(s.record(m.String), nil); failing != "" {
				m.String = failing
			}
			m.String = s.translate(m.String)
			flush = true
		case *pgproto3.Describe, *pgproto3.Execute, *pgproto3.Close: // a Sync or a Flush follows
		default:
			flush = true
		}
		server.Send(message)
		if flush && server.Flush() != nil {
			return
		}
	}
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
