package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/device/canary"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// canaryCommand is `punchclock canary`.
type canaryCommand struct {
	canary.Config `embed:""`
	MetricsAddr   string `help:"Address (host:port) that serves /metrics to Prometheus, in plain HTTP. OTEL_METRICS_EXPORTER=otlp sends them instead." default:"127.0.0.1:9091"`
	Once          bool   `help:"Check once and print the results. Exit status 1 if a punch has failed."`
}

// Run implements the command.
func (c *canaryCommand) Run(ctx context.Context, out io.Writer) error {
	log := slog.New(slog.NewJSONHandler(os.Stderr, nil))
	telemetry, err := tracing.Setup(ctx, tracing.Config{Service: "punchclock-canary", Version: node.Version, Node: punch.NewID().String(), Log: log})
	if err != nil {
		return err
	}
	defer telemetry.Shutdown(context.WithoutCancel(ctx)) //nolint:errcheck // it logs its failure
	checks, err := canary.New(c.Config, canary.Deps{Log: log, Meter: telemetry.MeterProvider})
	if err != nil {
		return err
	}
	if c.Once {
		return printChecks(out, checks.Check(ctx))
	}
	stop, err := serveMetrics(ctx, c.MetricsAddr, telemetry.MetricsHandler)
	if err != nil {
		return fmt.Errorf("--metrics-addr: %w", err)
	}
	checks.Run(ctx)
	return stop()
}

func printChecks(out io.Writer, results []canary.Result) error {
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "ENTRY\tHOME\tTIME\tNODE\tRESULT")
	bad := 0
	for _, r := range results {
		result := "recorded and read back"
		if r.Err != nil {
			bad++
			result = r.Err.Error()
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", r.Entry, r.Home, r.Took.Round(time.Millisecond), r.Node, result)
	}
	err := w.Flush()
	if bad > 0 {
		err = errors.Join(err, fmt.Errorf("%d of %d punches have failed", bad, len(results)))
	}
	return err
}

// serveMetrics serves until stop is called.
func serveMetrics(ctx context.Context, addr string, metrics http.Handler) (stop func() error, err error) {
	var lc net.ListenConfig
	listener, err := lc.Listen(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", metrics)
	server := &http.Server{Handler: mux, ReadHeaderTimeout: 10 * time.Second} // a scraper sends its headers at once
	done := make(chan struct{})
	go func() {
		defer close(done)
		// Serve returns when stop closes the server.
		_ = server.Serve(listener)
	}()
	return func() error {
		err := server.Close()
		<-done
		return err
	}, nil
}
