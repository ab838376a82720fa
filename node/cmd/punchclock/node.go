package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"runtime"
	"time"

	"go.opentelemetry.io/otel"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/overload/reserve"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/tracing"
)

// nodeCommand is `punchclock node`.
type nodeCommand struct {
	config.Node `embed:""`
	clock       func() time.Time
}

// Run implements the command.
func (c *nodeCommand) Run(ctx context.Context) error {
	var level slog.Level
	if err := level.UnmarshalText([]byte(c.LogLevel)); err != nil {
		return fmt.Errorf("--log-level: %w", err)
	}
	log := slog.New(tracing.NewLogHandler(slog.NewJSONHandler(os.Stderr, &slog.HandlerOptions{Level: level})))
	deps := node.Deps{Log: log, Clock: c.clock}
	if c.Development {
		deps.Tempo = tempo.Named(os.Getenv(tempo.Variable))
	}
	n, err := node.New(c.Node, deps)
	if err != nil {
		return err
	}
	otel.SetErrorHandler(tracing.NewErrorHandler(log))
	defer runtime.KeepAlive(reserve.New(c.HeapReserve))
	return n.Run(ctx)
}
