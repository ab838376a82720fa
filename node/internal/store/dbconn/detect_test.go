package dbconn

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgproto3"
)

// acceptLogin plays a server that answers no query. It calls asked for each query, and returns when the client has left.
func acceptLogin(conn net.Conn, asked func()) {
	defer conn.Close() //nolint:errcheck // a pipe
	server := pgproto3.NewBackend(conn, conn)
	_, _ = server.ReceiveStartupMessage()
	server.Send(&pgproto3.AuthenticationOk{})
	server.Send(&pgproto3.ParameterStatus{Name: "standard_conforming_strings", Value: "on"})
	server.Send(&pgproto3.ParameterStatus{Name: "client_encoding", Value: "UTF8"})
	server.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
	_ = server.Flush()
	for {
		message, _ := server.Receive()
		if _, query := message.(*pgproto3.Query); !query {
			return
		}
		asked()
	}
}

func TestAnInterruptedProbeSendsNoCancelRequest(t *testing.T) {
	cc, err := pgx.ParseConfig("postgres://postgres@127.0.0.1/postgres?sslmode=disable")
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var dials atomic.Int64
	left := make(chan struct{})
	cc.DialFunc = func(context.Context, string, string) (net.Conn, error) {
		if dials.Add(1) > 1 {
			return nil, net.ErrClosed
		}
		client, server := net.Pipe()
		go func() {
			defer close(left)
			acceptLogin(server, interrupt)
		}()
		return client, nil
	}
	_, err = connectChecked(ctx, cc)
	<-left
	if !errors.Is(err, context.Canceled) || dials.Load() != 1 {
		t.Errorf("the probe ended with %v after %d connections, want an interruption and one connection", err, dials.Load())
	}
}
