// Package listener serves HTTP on a port. It bounds the connections, and answers the requests that have arrived before
// it closes. It does not decide which connection or request may enter: package admission does.
package listener

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"
)

const (
	// HeaderTimeout bounds how long a client may take to send its headers. They take a second on the worst mobile network,
	// and the rest is margin.
	HeaderTimeout = 10 * time.Second
	// lastCall is how long an idle connection stays open after the drain delay. The kernel may have received a request
	// that this process has not read yet, because the machine is busy. Shutdown would close the connection under it.
	lastCall = 250 * time.Millisecond
)

// Config says where a listener listens.
type Config struct {
	Addr string // host:port
	// MaxConnections bounds the open connections, and 0 means no bound. It is lowered to nine tenths of the process's
	// limit on open files, because connections to the database and to peers need the rest.
	MaxConnections int
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	if c.MaxConnections < 0 {
		return fmt.Errorf("listener: MaxConnections must not be negative, is %d", c.MaxConnections)
	}
	return nil
}

// Door decides about new connections. Its functions may be nil. They get the connection's source, an opaque name that is the
// same for all connections of one client, and empty if the client is not known.
type Door struct {
	// Connect reports whether a new connection may enter now.
	Connect func(source string) bool
	// Handshake waits for the turn of a TLS handshake. If it returns false, the connection is reset.
	Handshake func(source string) bool
}

// Deps is what a listener serves. Door may be nil.
type Deps struct {
	// Server speaks TLS if it has a TLSConfig. New sets its connection hooks and its ErrorLog.
	Server *http.Server
	Door   *Door
	Failed func(error) // called with the error if the server stops before Close
	Log    *slog.Logger
}

// Listener is one port with its server.
type Listener struct {
	cfg         Config
	deps        Deps
	connections *connections
	port        net.Listener
	done        chan struct{} // closed when the server has returned
}

// New makes a listener. It opens no port.
func New(cfg Config, deps Deps) (*Listener, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	c := newConnections(min(cfg.MaxConnections, openFiles()/10*9), nil)
	if deps.Door != nil {
		c.admit = deps.Door.Connect
		deps.Server.ConnContext = withArrival
		if deps.Door.Handshake != nil && deps.Server.TLSConfig != nil {
			deps.Server.TLSConfig = c.paceHandshakes(deps.Server.TLSConfig, deps.Door.Handshake)
		}
	}
	deps.Server.ConnState = c.follow
	// The server logs what clients do to their connections, which does not deserve a warning.
	deps.Server.ErrorLog = slog.NewLogLogger(deps.Log.Handler(), slog.LevelDebug)
	return &Listener{cfg: cfg, deps: deps, connections: c, done: make(chan struct{})}, nil
}

// Start opens the port and serves. Close must be called if it succeeds.
func (l *Listener) Start(ctx context.Context) error {
	var lc net.ListenConfig
	if l.deps.Door != nil {
		// TCP keep-alive costs four system calls for each device, and the server's timeouts end a dead connection sooner.
		lc.KeepAlive = -1
	}
	plain, err := lc.Listen(ctx, "tcp", l.cfg.Addr)
	if err != nil {
		return err
	}
	port, serve := l.connections.listen(plain, l.deps.Server)
	l.port = port
	go func() {
		defer close(l.done)
		if err := serve(port); !errors.Is(err, http.ErrServerClosed) && !l.connections.closing() {
			l.deps.Failed(err)
		}
	}()
	return nil
}

// Addr returns the address of the port, after Start.
func (l *Listener) Addr() string { return l.port.Addr().String() }

// Connections returns the number of open connections, and how many were refused or ended to make room.
func (l *Listener) Connections() (open int, shed uint64) { return l.connections.count() }

// Close stops accepting connections and waits for the responses in flight. If ctx ends first, it closes their connections
// and returns false.
func (l *Listener) Close(ctx context.Context) (answered bool) {
	l.connections.lastCall(ctx, l.port)
	err := l.deps.Server.Shutdown(ctx) // it may close the port a second time
	if answered = err == nil || errors.Is(err, net.ErrClosed); !answered {
		_ = l.deps.Server.Close() // it only fails to close the port again
	}
	<-l.done
	return answered
}
