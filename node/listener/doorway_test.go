package listener

import (
	"bufio"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/admission"
)

const doorAnswer = "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 4\r\n\r\nfull"

// doorHouse is a server behind a door whose verdict a test chooses.
type doorHouse struct {
	addr                     string
	connections              *connections
	verdict                  atomic.Int64
	judged, served, admitted atomic.Int64
	wasted                   atomic.Int64
	before                   atomic.Pointer[func()] // runs before each verdict
}

// mustOpenHouse serves until the test ends. It speaks TLS with a configuration.
func mustOpenHouse(t *testing.T, config *tls.Config, change func(*http.Server)) *doorHouse {
	t.Helper()
	h := &doorHouse{connections: newConnections(0, nil)}
	h.connections.door = &Door{Timeout: time.Minute, Wasted: func(time.Duration) { h.wasted.Add(1) }, Judge: func(request []byte) ([]byte, admission.Verdict) {
		h.judged.Add(1)
		if before := h.before.Load(); before != nil {
			(*before)()
		}
		if !strings.HasPrefix(string(request), "GET / HTTP/1.1\r\n") {
			t.Errorf("the door was shown %q", request)
		}
		return []byte(doorAnswer), admission.Verdict(h.verdict.Load())
	}}
	plain, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{
		ConnState: h.connections.follow, ConnContext: withArrival, TLSConfig: config, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug),
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			h.served.Add(1)
			if Arrival(r.Context()).Admitted {
				h.admitted.Add(1)
			}
			if r.Context().Err() != nil {
				t.Error("the context of a request has ended before its handler")
			}
			body, err := io.ReadAll(r.Body)
			if err != nil {
				t.Error(err)
			}
			_, _ = fmt.Fprintf(w, "%d bytes", len(body))
		}),
	}
	if change != nil {
		change(server)
	}
	l, serve := h.connections.listen(plain, server)
	h.addr = l.Addr().String()
	done := make(chan struct{})
	go func() { defer close(done); _ = serve(l) }()
	t.Cleanup(func() { _ = server.Close(); <-done })
	return h
}

func TestTheDoorway(t *testing.T) {
	t.Run("plain", func(t *testing.T) {
		h := mustOpenHouse(t, nil, nil)
		h.walk(t, mustDial(t, h.addr))
	})
	t.Run("TLS", func(t *testing.T) {
		server, client := mustMakeTLS(t)
		h := mustOpenHouse(t, server, nil)
		h.walk(t, tls.Client(mustDial(t, h.addr), client))
	})
}

func TestOnlyAConnectionThatEndsAfterARefusalIsWasted(t *testing.T) {
	for last, want := range map[admission.Verdict]int64{admission.Refused: 1, admission.Admitted: 0} {
		h := mustOpenHouse(t, nil, nil)
		conn := mustDial(t, h.addr)
		answers := bufio.NewReader(conn)
		for _, verdict := range []admission.Verdict{admission.Refused, last} {
			h.verdict.Store(int64(verdict))
			exchange(t, conn, answers, getX)
		}
		_ = conn.Close()
		if awaitOpen(t, h.connections, 0); h.wasted.Load() != want {
			t.Errorf("last verdict %d: %d wasted connections, want %d", last, h.wasted.Load(), want)
		}
	}
}

// walk sends requests on one connection through the phases of an overload.
func (h *doorHouse) walk(t *testing.T, conn net.Conn) {
	answers := bufio.NewReader(conn)
	for i, step := range []struct {
		verdict                  admission.Verdict
		status                   int
		judged, served, admitted int64
	}{
		{admission.Refused, 503, 1, 0, 0}, // the first request of the connection
		{admission.Refused, 503, 2, 0, 0},
		{admission.Admitted, 200, 3, 1, 1},
		{admission.Pass, 200, 4, 2, 1},
		{admission.Refused, 503, 5, 2, 1},
	} {
		h.verdict.Store(int64(step.verdict))
		if status := exchange(t, conn, answers, getX); status != step.status || h.judged.Load() != step.judged ||
			h.served.Load() != step.served || h.admitted.Load() != step.admitted {
			t.Errorf("step %d: status %d, judged %d, served %d, admitted %d; want %+v", i, status, h.judged.Load(), h.served.Load(),
				h.admitted.Load(), step)
		}
	}
	if open, _ := h.connections.count(); open != 1 {
		t.Errorf("%d connections are open, want 1", open)
	}
}

// TestAnEarlyRequestIsJudgedWhole sends the next request while net/http still watches the connection of the one before.
func TestAnEarlyRequestIsJudgedWhole(t *testing.T) {
	begun, early := make(chan struct{}), make(chan struct{})
	h := mustOpenHouse(t, nil, func(s *http.Server) {
		next := s.Handler
		var first sync.Once
		s.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			first.Do(func() {
				close(begun)
				<-early
				for d, end := r.Context().Value(arrivalKey{}).(*doorway), time.Now().Add(30*time.Second); len(d.early) == 0; time.Sleep(time.Millisecond) {
					if time.Now().After(end) {
						t.Error("net/http does not watch the connection")
						return
					}
				}
			})
			next.ServeHTTP(w, r)
		})
	})
	h.verdict.Store(int64(admission.Admitted))
	conn := mustDial(t, h.addr)
	answers := bufio.NewReader(conn)
	send := func() {
		if _, err := io.WriteString(conn, getX); err != nil {
			t.Fatal(err)
		}
	}
	send()
	<-begun
	h.verdict.Store(int64(admission.Refused))
	send()
	close(early)
	for i, want := range []int{200, 503} {
		got, err := http.ReadResponse(answers, nil)
		if err != nil || got.StatusCode != want {
			t.Fatalf("answer %d is %+v, %v; want status %d", i+1, got, err, want)
		}
		_, _ = io.Copy(io.Discard, got.Body) // its content does not matter
	}
	h.verdict.Store(int64(admission.Pass))
	if status := exchange(t, conn, answers, getX); status != http.StatusOK {
		t.Errorf("after a refusal the status is %d, want 200", status)
	}
}

// TestARequestInTheSameRecord sends two requests in one record of TLS. The first one fills the buffer of net/http, so the
// second one is decrypted already when net/http watches the connection.
func TestARequestInTheSameRecord(t *testing.T) {
	server, client := mustMakeTLS(t)
	client.DynamicRecordSizingDisabled = true
	h := mustOpenHouse(t, server, nil)
	conn := tls.Client(mustDial(t, h.addr), client)
	if err := conn.SetDeadline(time.Now().Add(30 * time.Second)); err != nil { // an answer that never comes
		t.Fatal(err)
	}
	answers := bufio.NewReader(conn)
	const buffer, head = 4096, "GET / HTTP/1.1\r\nHost: x\r\nX: "
	first := head + strings.Repeat("x", buffer-len(head)-4) + "\r\n\r\n"
	for i := range 200 {
		if _, err := io.WriteString(conn, first+getX); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			got, err := http.ReadResponse(answers, nil)
			if err != nil || got.StatusCode != http.StatusOK {
				t.Fatalf("round %d: %+v, %v; want status 200", i, got, err)
			}
			_, _ = io.Copy(io.Discard, got.Body) // its content does not matter
		}
	}
}

func exchange(t *testing.T, conn net.Conn, answers *bufio.Reader, request string) (status int) {
	t.Helper()
	if _, err := io.WriteString(conn, request); err != nil {
		t.Fatal(err)
	}
	got, err := http.ReadResponse(answers, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer got.Body.Close() //nolint:errcheck // the body has been read
	if _, err := io.Copy(io.Discard, got.Body); err != nil {
		t.Fatal(err)
	}
	return got.StatusCode
}

// TestRefusedRequestsDoNotShortenTheFirst admits a request whose connection is older than the time for one request. The
// handler takes long enough to meet the time-outs that began with the connection.
func TestRefusedRequestsDoNotShortenTheFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit = 10 * time.Second
		verdict := admission.Refused
		c := newConnections(0, nil)
		judge := func([]byte) ([]byte, admission.Verdict) { return []byte(doorAnswer), verdict }
		c.door = &Door{Judge: judge, Wasted: func(time.Duration) {}, Timeout: time.Minute}
		var cause error
		server := &http.Server{
			ConnState: c.follow, ReadHeaderTimeout: limit, ReadTimeout: 2 * limit,
			Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				time.Sleep(limit)
				cause = r.Context().Err()
			}),
		}
		conn, end := net.Pipe()
		pipe := make(pipeListener, 1)
		pipe <- newDoorway(end, c)
		done := make(chan struct{})
		go func() { defer close(done); _ = server.Serve(pipe) }()
		answers := bufio.NewReader(conn)
		for range 5 {
			time.Sleep(limit * 9 / 10)
			if status := exchange(t, conn, answers, getX); status != http.StatusServiceUnavailable {
				t.Fatalf("status %d, want 503", status)
			}
		}
		verdict = admission.Pass
		if status := exchange(t, conn, answers, getX); status != http.StatusOK || cause != nil {
			t.Errorf("status %d, the request's context ended with %v; want 200 and no end", status, cause)
		}
		_ = conn.Close()
		_ = server.Close()
		<-done
	})
}

// awaitOpen waits until so many connections are counted.
func awaitOpen(t *testing.T, c *connections, want int) {
	t.Helper()
	for end := time.Now().Add(30 * time.Second); ; time.Sleep(time.Millisecond) {
		if open, _ := c.count(); open == want {
			return
		} else if time.Now().After(end) {
			t.Fatalf("%d connections are open, want %d", open, want)
		}
	}
}

// pipeListener hands over connections that need no network.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, ok := <-l; ok {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (l pipeListener) Close() error   { close(l); return nil }
func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{} }

// mustMakeTLS returns the configurations of a server and of its client.
func mustMakeTLS(t *testing.T) (server, client *tls.Config) {
	t.Helper()
	s := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(s.Close)
	server, client = s.TLS.Clone(), s.Client().Transport.(*http.Transport).TLSClientConfig.Clone()
	server.NextProtos, client.NextProtos, client.ServerName = nil, nil, "example.com"
	return server, client
}

// TestHTTP2PassesTheDoorway holds that a client with HTTP/2 is served as without a door.
func TestHTTP2PassesTheDoorway(t *testing.T) {
	server, client := mustMakeTLS(t)
	h := mustOpenHouse(t, server, nil)
	h.verdict.Store(int64(admission.Refused))
	transport := &http.Transport{TLSClientConfig: client, ForceAttemptHTTP2: true}
	defer transport.CloseIdleConnections()
	got, err := (&http.Client{Transport: transport}).Get("https://" + h.addr + "/")
	if err != nil {
		t.Fatal(err)
	}
	defer got.Body.Close() //nolint:errcheck // the body has been read
	if got.ProtoMajor != 2 || got.StatusCode != http.StatusOK || h.judged.Load() != 0 {
		t.Errorf("HTTP/%d, status %d, judged %d; want HTTP/2, 200, 0", got.ProtoMajor, got.StatusCode, h.judged.Load())
	}
}

// TestPlainTextMeetsHTTPS holds that a client without TLS is told so, and that its connection is not counted on.
func TestPlainTextMeetsHTTPS(t *testing.T) {
	server, _ := mustMakeTLS(t)
	h := mustOpenHouse(t, server, nil)
	conn := mustDial(t, h.addr)
	if _, err := io.WriteString(conn, getX); err != nil {
		t.Fatal(err)
	}
	if answer, err := io.ReadAll(conn); err != nil || !strings.HasPrefix(string(answer), "HTTP/1.0 400") {
		t.Errorf("the answer is %q, %v", answer, err)
	}
	awaitOpen(t, h.connections, 0)
}

// TestAClosedListenerEndsHandshakes closes a server while a client has sent nothing yet.
func TestAClosedListenerEndsHandshakes(t *testing.T) {
	server, _ := mustMakeTLS(t)
	plain, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	c := newConnections(0, nil)
	h := newHandshakes(bounded{Listener: plain, connections: c}, withHTTP(server))
	conn := mustDial(t, plain.Addr().String())
	awaitOpen(t, c, 1)
	if err := h.Close(); err != nil { // it waits for the handshake's goroutine
		t.Error(err)
	}
	if _, err := h.Accept(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("Accept after Close returns %v", err)
	}
	if _, err := conn.Read(make([]byte, 1)); err == nil {
		t.Error("the connection is still open")
	}
	if open, _ := c.count(); open != 0 {
		t.Errorf("%d connections are open, want 0", open)
	}
}

const getX = "GET / HTTP/1.1\r\nHost: x\r\n\r\n"

// BenchmarkRefusalOnAConnection compares the processor time of a refusal by a handler with one by the doorway. Both
// include the caller, which is in the same process.
func BenchmarkRefusalOnAConnection(b *testing.B) {
	const answer = "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 4\r\n\r\nfull"
	for name, d := range map[string]*Door{
		"handler": nil,
		"doorway": {
			Judge: func([]byte) ([]byte, admission.Verdict) { return []byte(answer), admission.Refused }, Wasted: func(time.Duration) {}, Timeout: time.Minute,
		},
	} {
		b.Run(name, func(b *testing.B) {
			c := newConnections(0, nil)
			c.door = d
			plain, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				b.Fatal(err)
			}
			server := &http.Server{ConnState: c.follow, ConnContext: withArrival, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				Arrival(r.Context())
				w.WriteHeader(http.StatusServiceUnavailable)
				_, _ = io.WriteString(w, "full")
			})}
			l, serve := c.listen(plain, server)
			go func() { _ = serve(l) }()
			b.Cleanup(func() { _ = server.Close() })
			conn, err := net.Dial("tcp", plain.Addr().String())
			if err != nil {
				b.Fatal(err)
			}
			b.Cleanup(func() { _ = conn.Close() })
			buffer, before := make([]byte, 4096), processorTime(b)
			for b.Loop() {
				if _, err := io.WriteString(conn, getX); err != nil {
					b.Fatal(err)
				}
				if _, err := conn.Read(buffer); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(processorTime(b)-before)/1e3/float64(b.N), "cpu-µs/op")
		})
	}
}

// processorTime returns what this process has used.
func processorTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
