package listener

import (
	"errors"
	"net"
	"net/http"
	"os"
	"syscall"
	"time"

	"github.com/punchclock/punchclock/node/admission"
)

// Door judges requests before net/http reads them.
type Door struct {
	// Judge gets all bytes that have come on a connection since the last answer. It may overwrite those of a refused request.
	Judge   func(request []byte) (answer []byte, v admission.Verdict)
	Connect func() bool               // reports whether a new connection may enter now
	Wasted  func(after time.Duration) // hears of a connection that its caller has closed so long after a refusal
	Timeout time.Duration             // of a connection between two requests
}

// doorway is a connection whose requests the door judges. A refused request never reaches net/http.
type doorway struct {
	net.Conn
	socket      *socket
	door        *Door
	connections *connections

	early chan byte     // holds the first byte of a request that came while net/http still ended the one before
	abort chan struct{} // holds a value after net/http has ended a Read

	// The goroutine that serves the connection uses these alone.
	between  bool          // net/http waits for the first bytes of a request
	admitted bool          // the door has admitted the request that net/http reads
	began    time.Time     // when net/http began to wait for the first request; zero after that request
	late     time.Duration // how long the door has kept the first request from net/http
}

func newDoorway(conn net.Conn, c *connections) *doorway {
	return &doorway{
		Conn: conn, socket: socketOf(conn), door: c.door, connections: c, early: make(chan byte, 1), abort: make(chan struct{}, 1),
		between: true, began: time.Now(),
	}
}

// follow is called by net/http when the state of the connection changes.
func (d *doorway) follow(state http.ConnState) {
	switch state {
	case http.StateIdle:
		d.between, d.began, d.late = true, time.Time{}, 0
	case http.StateActive, http.StateHijacked:
		d.between = false
	}
}

// Read implements net.Conn. It answers refused requests itself and returns the first bytes that net/http shall read.
func (d *doorway) Read(p []byte) (int, error) {
	if !d.between {
		if len(p) == 1 {
			return d.watch(p)
		}
		return d.Conn.Read(p)
	}
	var refusedAt time.Time
	for refused := false; ; refused = true {
		n, err := d.readRequest(p)
		if err != nil {
			if refused && d.wasted(err) {
				d.door.Wasted(time.Since(refusedAt))
			}
			return n, err
		}
		// The connection is in use, whatever net/http knows of it. It must not be closed as idle while its request waits.
		d.connections.touch(d, http.StateActive)
		answer, verdict := d.door.Judge(p[:n])
		if verdict != admission.Refused {
			return n, d.pass(refused, verdict == admission.Admitted)
		}
		d.connections.touch(d, http.StateIdle)
		if refusedAt = time.Now(); !d.connections.closing() {
			_ = d.Conn.SetDeadline(refusedAt.Add(d.door.Timeout)) // it fails for a connection that is closed already
		}
		if _, err := d.Conn.Write(answer); err != nil {
			return 0, err
		}
	}
}

// wasted reports whether the caller has ended the connection because of its refusal. A caller that had given up before
// would have kept it. Resets would then only make more callers connect.
func (d *doorway) wasted(end error) bool {
	return errors.Is(end, syscall.ECONNRESET) || !errors.Is(end, os.ErrDeadlineExceeded) && d.socket.tookAll()
}

// watch is the Read of one byte by which net/http learns that a caller has left during a request. A caller that has its
// answer may send the next request before net/http ends this Read. Its first byte then stays in the doorway until the
// Door judges the request: otherwise net/http would keep the byte of a request that the door refuses.
func (d *doorway) watch(p []byte) (int, error) {
	n, err := d.Conn.Read(p)
	if n == 0 || len(d.early) > 0 {
		return n, err
	}
	d.early <- p[0]
	<-d.abort // net/http ends each such Read, also before it closes the connection
	return 0, os.ErrDeadlineExceeded
}

// readRequest returns the first bytes of a request.
func (d *doorway) readRequest(p []byte) (int, error) {
	select {
	case p[0] = <-d.early:
		n, err := d.Conn.Read(p[1:])
		return n + 1, err
	default:
		return d.Conn.Read(p)
	}
}

// pass hands the first bytes of a request to net/http.
func (d *doorway) pass(refused, admitted bool) error {
	d.between, d.admitted = false, admitted
	if d.began.IsZero() || !refused {
		return nil // net/http sets the time-outs of a request that is not the first when it has its first bytes
	}
	d.late = time.Since(d.began)
	return d.Conn.SetReadDeadline(time.Now().Add(HeaderTimeout))
}

// SetReadDeadline implements net.Conn. The time-outs of a connection's first request begin for net/http with the
// connection. Requests that the door has refused before must not shorten them.
func (d *doorway) SetReadDeadline(t time.Time) error {
	ends := !t.IsZero() && t.Year() < 2000 // net/http ends a Read by a time long ago
	if d.late > 0 && !ends && !t.IsZero() {
		t = t.Add(d.late)
	}
	err := d.Conn.SetReadDeadline(t)
	if ends {
		select {
		case d.abort <- struct{}{}:
		default:
		}
		return err
	}
	select {
	case <-d.abort: // net/http sets a deadline before each such Read, so none meets the end of an earlier one
	default:
	}
	return err
}

// CloseWrite lets net/http end a connection so that the caller reads the last answer before the end.
func (d *doorway) CloseWrite() error {
	if half, ok := d.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return nil
}
