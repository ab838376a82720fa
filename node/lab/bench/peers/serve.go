package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

func reply(w http.ResponseWriter, status int, body []byte) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = w.Write(body) // the client may be gone
}

// serve prints the base URL and serves until ctx ends.
func serve(ctx context.Context, cfg *config, out io.Writer, handler http.Handler) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	// The limits of a node's public listener.
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute}
	scheme := "http"
	accept := server.Serve
	if cfg.CertFile != "" {
		scheme = "https"
		accept = func(l net.Listener) error { return server.ServeTLS(l, cfg.CertFile, cfg.KeyFile) }
	}
	if _, err := fmt.Fprintf(out, "%s://%s\n", scheme, listener.Addr()); err != nil {
		return errors.Join(err, listener.Close())
	}
	stop := context.AfterFunc(ctx, func() { _ = server.Close() }) // the callers have their answers
	defer stop()
	if err := accept(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
