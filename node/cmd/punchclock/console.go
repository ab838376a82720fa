package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/rehome"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/web"
	"github.com/punchclock/punchclock/region"
)

// consoleCommand is `punchclock console`.
type consoleCommand struct {
	operator
	database
	Port uint16 `help:"Port of the page on 127.0.0.1. With 0 the system chooses a free one."`
}

// Run implements the command. It ends with ctx.
func (c *consoleCommand) Run(ctx context.Context, out io.Writer) error {
	node, err := c.client()
	if err != nil {
		return err
	}
	if _, err := node.Status(ctx); err != nil {
		return fmt.Errorf("--ops-url: %w", err)
	}
	pages, err := web.NewConsole()
	if err != nil {
		return err
	}

	cfg := rehome.DefaultConfig()
	db, err := c.open(ctx, cfg.Parallel)
	if err != nil {
		return err
	}
	defer db.Close()
	m := &moves{db: db, log: slog.New(slog.NewTextHandler(os.Stderr, nil))}
	if m.mover, err = rehome.New(cfg, rehome.Deps{Store: db, By: c.actor(), Log: m.log, Meter: metricnoop.NewMeterProvider()}); err != nil {
		return err
	}
	m.running.SetLimit(cfg.Parallel)

	secret := rand.Text()
	handler, err := adminapi.NewProxy(adminapi.ProxyDeps{
		Secret: secret, Node: node, Pages: pages,
		Suspend: func(ctx context.Context, id string) error {
			_, err := db.Suspend(ctx, c.actor(), id, store.Suspension{})
			return err
		},
		Resume: func(ctx context.Context, id string) error {
			_, err := db.Resume(ctx, c.actor(), id)
			return err
		},
		Move: func(request context.Context, id, to string) error { return m.begin(ctx, request, id, to) },
	})
	if err != nil {
		return err
	}

	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprint("127.0.0.1:", c.Port))
	if err != nil {
		return fmt.Errorf("--port: %w", err)
	}
	fmt.Fprintf(out, "http://%s/console#token=%s\n", listener.Addr(), secret)

	err = serveUntilDone(ctx, listener, &http.Server{
		Handler:           handler,
		ReadHeaderTimeout: 10 * time.Second, // allows for a tunnel over a bad network
	})
	return errors.Join(err, m.running.Wait())
}

// serveUntilDone runs a server until ctx ends. Its requests inherit ctx, which names the operator for the audit log.
func serveUntilDone(ctx context.Context, listener net.Listener, server *http.Server) error {
	server.BaseContext = func(net.Listener) context.Context { return ctx }
	defer context.AfterFunc(ctx, func() { _ = server.Close() })() // it can fail only to close the listener
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// moves runs the company moves that a console has started. They outlive their HTTP requests, because a large company
// takes minutes.
type moves struct {
	db      *store.DB
	mover   *rehome.Mover
	log     *slog.Logger
	running errgroup.Group
}

// moveAnswer is how long a request of the page waits for a move to finish. A move that is refused fails within this time.
const moveAnswer = 5 * time.Second

// begin starts a move, which runs under the context of the command rather than that of the request. It returns nil once
// the company has its new home, even if rows are still being carried there.
func (m *moves) begin(command, request context.Context, company, home string) error {
	to, err := region.ParseName(home)
	if err != nil {
		return err
	}
	done := make(chan error, 1)
	if !m.running.TryGo(func() error {
		ctx, cancel := context.WithTimeout(command, moveTimeout)
		defer cancel()
		_, err := m.mover.Company(ctx, company, to)
		done <- err
		if err != nil {
			m.log.ErrorContext(ctx, "a move has not ended; start it again to continue", "company", company, "to", home, "error", err)
		}
		return nil
	}) {
		return adminapi.ErrTooManyMoves
	}
	select {
	case err := <-done:
		return err
	case <-time.After(moveAnswer):
	}
	if now, err := m.db.Where(request, company); err != nil || now.Home != to {
		return adminapi.ErrMovePending
	}
	return nil
}
