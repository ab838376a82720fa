package main

import (
	"context"
	"log/slog"
	"net/http"
	"os"
	"slices"

	"github.com/alecthomas/kong"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/tracing"
)

// importVerbs are the last words of the commands that import something.
var importVerbs = []string{"import", "assign", "add-country", "settings"}

// runTraced runs the chosen command, and traces it if it is an import. A failure of tracing never fails the import.
func runTraced(ctx context.Context, chosen *kong.Context) error {
	if !slices.Contains(importVerbs, chosen.Selected().Name) {
		return chosen.Run()
	}
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	telemetry, err := tracing.Setup(ctx, tracing.Config{Service: "punchclock-import", Version: node.Version, Log: log})
	if err != nil {
		log.WarnContext(ctx, "the import is not traced", "error", err)
		return chosen.Run()
	}
	defer telemetry.Shutdown(context.WithoutCancel(ctx)) //nolint:errcheck // it logs its failure
	ctx, span := telemetry.TracerProvider.Tracer("punchclock/command").Start(ctx, chosen.Selected().FullPath())
	defer span.End()
	chosen.BindTo(ctx, (*context.Context)(nil))
	if err = chosen.Run(); err != nil {
		span.SetStatus(codes.Error, "") // no error text, because it may quote the imported file
	}
	return err
}

// tracedClient returns an HTTP client that propagates the command's trace to the nodes, or nil if the trace is not
// sampled.
func tracedClient(ctx context.Context) *http.Client {
	if !tracing.Sampled(ctx) {
		return nil
	}
	return &http.Client{Transport: tracedTransport{}}
}

type tracedTransport struct{}

// RoundTrip implements http.RoundTripper.
func (tracedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	propagation.TraceContext{}.Inject(r.Context(), propagation.HeaderCarrier(r.Header))
	return http.DefaultTransport.RoundTrip(r)
}
