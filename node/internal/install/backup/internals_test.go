package backup

import (
	"context"
	"errors"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgtype"
)

// fakeServer speaks enough of the wire protocol to stand in for one session of CockroachDB. It models the gate in
// front of crdb_internal, and stores the one file that it is given. Every other statement succeeds without rows.
type fakeServer struct {
	allowed   bool   // the session's allow_unsafe_internals
	setError  string // SQLSTATE with which setting that variable fails, if any
	file      string // hexadecimal
	backupEnd string // of every backup
}

var (
	setInternals = regexp.MustCompile(`^SET allow_unsafe_internals = (on|true)$`)
	writeFile    = regexp.MustCompile(`crdb_internal\.write_file\(\s*'\\x([0-9a-f]+)'`)
)

func (s *fakeServer) respond(query string) []pgproto3.BackendMessage {
	done := &pgproto3.CommandComplete{CommandTag: []byte("OK")}
	refuse := func(code, message string) []pgproto3.BackendMessage {
		return []pgproto3.BackendMessage{&pgproto3.ErrorResponse{Severity: "ERROR", Code: code, Message: message}}
	}
	switch {
	case setInternals.MatchString(query) && s.setError != "":
		return refuse(s.setError, "the variable cannot be set")
	case setInternals.MatchString(query):
		s.allowed = true
	case strings.Contains(query, "crdb_internal.") && !s.allowed:
		return refuse("42501", "access to crdb_internal is restricted")
	case writeFile.MatchString(query):
		s.file = writeFile.FindStringSubmatch(query)[1]
	case strings.Contains(query, "max(end_time)"):
		moment := pgproto3.FieldDescription{Name: []byte("moment"), DataTypeOID: pgtype.TimestamptzOID}
		return []pgproto3.BackendMessage{
			&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{moment, moment}},
			&pgproto3.DataRow{Values: [][]byte{[]byte(s.backupEnd), []byte(s.backupEnd)}},
			done,
		}
	case strings.Contains(query, "SHOW JOBS"):
		return refuse("XX000", "the restore has begun")
	case strings.Contains(query, "crdb_internal.read_file"):
		return []pgproto3.BackendMessage{
			&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("file"), DataTypeOID: pgtype.ByteaOID}}},
			&pgproto3.DataRow{Values: [][]byte{[]byte(`\x` + s.file)}},
			done,
		}
	}
	return []pgproto3.BackendMessage{done}
}

// serve returns when the client has left.
func (s *fakeServer) serve(conn net.Conn) {
	backend := pgproto3.NewBackend(conn, conn)
	if _, err := backend.ReceiveStartupMessage(); err != nil {
		return
	}
	responses := []pgproto3.BackendMessage{
		&pgproto3.AuthenticationOk{},
		&pgproto3.ParameterStatus{Name: "crdb_version", Value: "a fake"},
		&pgproto3.ParameterStatus{Name: "client_encoding", Value: "UTF8"},
		&pgproto3.ParameterStatus{Name: "standard_conforming_strings", Value: "on"},
	}
	for {
		for _, response := range responses {
			backend.Send(response)
		}
		backend.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
		if backend.Flush() != nil {
			return
		}
		message, err := backend.Receive()
		query, ok := message.(*pgproto3.Query)
		if err != nil || !ok {
			return
		}
		responses = s.respond(query.String)
	}
}

// mustListen accepts one connection on loopback, and returns its URL.
func (s *fakeServer) mustListen(t *testing.T) string {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if conn, err := listener.Accept(); err == nil {
			stop := context.AfterFunc(t.Context(), func() { _ = conn.Close() })
			defer stop()
			s.serve(conn)
			_ = conn.Close() // the session is over
		}
	}()
	t.Cleanup(func() {
		_ = listener.Close() // ends a waiting Accept
		<-ended
	})
	return "postgres://root@" + listener.Addr().String() + "/clock?sslmode=disable"
}

func TestPlacesAreWrittenAndReadOnEveryVersion(t *testing.T) {
	for name, server := range map[string]*fakeServer{
		"from 26.1 on, the variable is off": {},
		"in 25.4, it is on":                 {allowed: true},
		"before 25.4, it does not exist":    {allowed: true, setError: "42704"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx := t.Context()
			c := mustOpen(ctx, t, server.mustListen(t))
			made, _, err := c.Schedule(ctx, []string{"nodelocal://1/clock"})
			if err != nil {
				t.Fatalf("schedule: %v", err)
			}
			if found, err := c.Find(ctx, made.Places[0]); err != nil || !slices.Equal(found.Places, made.Places) {
				t.Errorf("found %+v, %v, want %+v", found, err, made)
			}
		})
	}
}

func TestOpenReportsThatInternalsAreRefused(t *testing.T) {
	server := &fakeServer{setError: "42501"}
	_, err := Open(t.Context(), server.mustListen(t))
	var refusal *pgconn.PgError
	if !errors.As(err, &refusal) || refusal.Code != server.setError || !strings.Contains(err.Error(), "allow_unsafe_internals") {
		t.Errorf("got %v, want the server's refusal and the name of the variable", err)
	}
}

func TestABackupFromTheFutureIsRestoredOnlyByName(t *testing.T) {
	for _, c := range []struct{ end, name, want string }{
		{"2126-01-01 00:00:00+00", "", "in the future"},
		{"2126-01-01 00:00:00+00", "/2126/01/01-000000.00", "the restore has begun"},
		{"2026-01-01 00:00:00+00", "", "the restore has begun"},
	} {
		server := &fakeServer{backupEnd: c.end}
		from := &Collection{Places: []string{"nodelocal://1/clock"}}
		_, err := mustOpen(t.Context(), t, server.mustListen(t)).Restore(t.Context(), from, Plan{Name: c.name}, t.Logf)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("restoring %q, which ends at %s: %v, want %q", c.name, c.end, err, c.want)
		}
	}
}
