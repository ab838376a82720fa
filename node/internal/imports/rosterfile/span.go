package rosterfile

import (
	"context"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// startSpan starts the trace span of an import, as a child of the span of its request or command. If there is an error,
// end records only its code, because the message may quote the file.
func (in Import) startSpan(ctx context.Context, kind roster.Kind) (_ context.Context, end func(*Result, error)) {
	tracer := trace.SpanFromContext(ctx).TracerProvider().Tracer("punchclock/roster")
	ctx, span := tracing.StartItem(ctx, tracer, "roster.import", trace.SpanKindInternal)
	return ctx, func(r *Result, err error) {
		span.SetAttributes(
			tracing.Company.String(in.Change.Company),
			attribute.String("punchclock.import.kind", string(kind)), attribute.Bool("punchclock.import.dry_run", in.Change.DryRun),
			attribute.Int("punchclock.import.read", r.Read), attribute.Int("punchclock.import.refused", len(r.Refused)),
			attribute.Int("punchclock.import.created", r.Created), attribute.Int("punchclock.import.changed", r.Changed),
		)
		code := punch.CodeOf(err)
		if err != nil {
			span.SetAttributes(tracing.Code.String(string(code)))
			if !code.Final() {
				span.SetStatus(codes.Error, "")
			}
		}
		span.End()
	}
}
