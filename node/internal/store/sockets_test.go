package store

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// TestAnInterruptedWriteEndsItsSession interrupts a statement as pgx does, by a deadline, before it is sent.
func TestAnInterruptedWriteEndsItsSession(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		conn := s.mustConnect(s.DB)
		socket := conn.PgConn().Conn()
		if err := socket.SetWriteDeadline(time.Now().Add(-time.Second)); err != nil {
			t.Fatal(err)
		}
		if err := conn.Ping(s.ctx); err == nil {
			t.Fatal("a statement was sent after its deadline")
		}
		wantClosed(t, socket.SetReadDeadline(time.Time{}))
	})
}

func TestCloseEndsConnectionsOutsideThePools(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		db := s.mustOpenWith(s.cfg, testDeps())
		socket := s.mustConnect(db).PgConn().Conn()
		db.Close()
		if err := socket.SetReadDeadline(time.Now().Add(time.Minute)); err != nil {
			wantClosed(t, err)
			return
		}
		_, err := socket.Read(make([]byte, 1))
		wantClosed(t, err)
	})
}

func (s *testStore) mustConnect(db *DB) *pgx.Conn {
	s.tb.Helper()
	var conn *pgx.Conn
	await(s.tb, "a connection is open", func() bool {
		conn, _ = db.connect(s.ctx) // a busy database may need longer than the timeout
		return conn != nil
	})
	s.tb.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

func wantClosed(tb testing.TB, err error) {
	tb.Helper()
	if !errors.Is(err, net.ErrClosed) {
		tb.Errorf("the socket is still open: %v", err)
	}
}
