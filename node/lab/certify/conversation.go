package certify

import (
	"slices"
	"sync"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
)

// conversation is one connection through the tap. A client may send many statements before it reads a reply, so the
// requests wait in a queue, and each reply belongs to the oldest of them.
type conversation struct {
	*tap
	role   string
	client *pgproto3.Backend
	server *pgproto3.Frontend

	queueMu sync.Mutex // guards queue
	queue   []request
}

// request is a message that the server will answer.
type request struct {
	sql string
	// last is set for a simple query and for a Sync. The server ends its answer to them with ReadyForQuery, and after an
	// error it skips all requests up to them.
	last bool
}

func (c *conversation) passRequests() {
	prepared := make(map[string]string)
	latest := "" // the statement that was parsed or bound last
	for {
		message, err := c.client.Receive()
		if err != nil {
			return
		}
		flush := false
		switch m := message.(type) {
		case *pgproto3.Parse:
			latest = m.Query
			prepared[m.Name] = latest
			c.expect(request{sql: latest})
		case *pgproto3.Bind:
			latest = prepared[m.PreparedStatement]
		case *pgproto3.Execute:
			c.expect(request{sql: latest})
		case *pgproto3.Query:
			c.expect(request{sql: m.String, last: true})
			flush = true
		case *pgproto3.Sync:
			c.expect(request{sql: latest, last: true})
			flush = true
		case *pgproto3.Describe, *pgproto3.Close: // a Sync or a Flush follows
		default:
			flush = true
		}
		c.server.Send(message)
		if flush && c.server.Flush() != nil {
			return
		}
	}
}

func (c *conversation) expect(r request) {
	c.queueMu.Lock()
	defer c.queueMu.Unlock()
	c.queue = append(c.queue, r)
}

func (c *conversation) passReplies() {
	for {
		message, err := c.server.Receive()
		if err != nil {
			return
		}
		c.match(message)
		c.client.Send(message)
		if c.server.ReadBufferLen() == 0 && c.client.Flush() != nil {
			return
		}
	}
}

// match notes what a reply says about its statement, and removes the requests that it completes.
func (c *conversation) match(reply pgproto3.BackendMessage) {
	c.queueMu.Lock()
	defer c.queueMu.Unlock()
	if len(c.queue) == 0 {
		return
	}
	oldest := c.queue[0]
	completed := 0
	switch m := reply.(type) {
	case *pgproto3.ErrorResponse:
		c.note(c.role, oldest.sql, pgconn.ErrorResponseToPgError(m))
	case *pgproto3.CommandComplete, *pgproto3.ParseComplete, *pgproto3.EmptyQueryResponse:
		if _, executed := m.(*pgproto3.CommandComplete); executed {
			c.note(c.role, oldest.sql, nil)
		}
		if !oldest.last {
			completed = 1
		}
	case *pgproto3.ReadyForQuery:
		completed = 1 + slices.IndexFunc(c.queue, func(r request) bool { return r.last })
	}
	c.queue = c.queue[completed:]
}
