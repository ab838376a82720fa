package dbconn

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"strings"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"
)

const (
	// failedStatement summarizes the statement of a batch that the server has refused.
	failedStatement = attribute.Key("punchclock.db.failed_statement")
	// maxQueryText bounds the SQL in a batch's span, in bytes, because X-Ray drops a span of more than 64 kB.
	maxQueryText = 32 << 10
)

// sqlTracer makes the spans and metrics of one gateway. It leaves everything to otelpgx except the spans of batches.
//
// otelpgx gives each statement of a batch a span without a duration once its result has arrived, so a batch that waits
// for a lock shows no SQL. The statements cannot be timed one by one, because the server buffers their results. Therefore
// a batch gets one span, which has all of its SQL from the start.
type sqlTracer struct {
	*otelpgx.Tracer
	batches trace.Tracer
	server  []attribute.KeyValue
}

func newSQLTracer(cfg Config, addr address, deps Deps) *sqlTracer {
	system := semconv.DBSystemNameCockroachDB
	if cfg.PostgreSQL {
		system = semconv.DBSystemNamePostgreSQL
	}
	server := []attribute.KeyValue{
		system, semconv.ServerAddress(addr.host), semconv.ServerPort(int(addr.port)), semconv.DBNamespace(cfg.Base.ConnConfig.Database),
	}
	return &sqlTracer{
		Tracer: otelpgx.NewTracer(
			// For its own connection details, otelpgx would copy the connection's configuration for each span.
			otelpgx.WithDisableConnectionDetailsInAttributes(), otelpgx.WithTracerAttributes(server...),
			otelpgx.WithDisableAcquireTracer(), otelpgx.WithTracerProvider(deps.Tracer), otelpgx.WithMeterProvider(deps.Meter),
		),
		batches: deps.Tracer.Tracer("punchclock/dbconn"),
		server:  server,
	}
}

// metricsOnly hides that the span of ctx is recording, so that otelpgx starts no span below it.
func metricsOnly(ctx context.Context) context.Context {
	if span := trace.SpanFromContext(ctx); span.IsRecording() {
		return trace.ContextWithSpanContext(ctx, span.SpanContext())
	}
	return ctx
}

// TraceBatchStart implements pgx.BatchTracer.
func (t *sqlTracer) TraceBatchStart(ctx context.Context, conn *pgx.Conn, data pgx.TraceBatchStartData) context.Context {
	if !trace.SpanFromContext(ctx).IsRecording() {
		return t.Tracer.TraceBatchStart(ctx, conn, data)
	}

	var distinct []string
	for _, q := range data.Batch.QueuedQueries {
		if !slices.Contains(distinct, q.SQL) {
			distinct = append(distinct, q.SQL)
		}
	}
	name := summarize(distinct...)
	text := strings.Join(distinct, ";\n")
	if len(text) > maxQueryText {
		text = strings.ToValidUTF8(text[:maxQueryText], "") + "…"
	}
	attrs := []attribute.KeyValue{semconv.DBQuerySummary(name), semconv.DBQueryText(text)}
	if size := data.Batch.Len(); size > 1 {
		attrs = append(attrs, semconv.DBOperationName("BATCH"), semconv.DBOperationBatchSize(size))
	} else { // OpenTelemetry does not count a lone statement as a batch.
		attrs = append(attrs, semconv.DBOperationName(otelpgx.SQLOperationName(ctx, text)))
	}

	ctx = t.Tracer.TraceBatchStart(metricsOnly(ctx), conn, data)
	ctx, _ = t.batches.Start(ctx, name, trace.WithSpanKind(trace.SpanKindClient), //nolint:spancheck // TraceBatchEnd ends it
		trace.WithAttributes(t.server...), trace.WithAttributes(attrs...))
	return ctx
}

// TraceBatchQuery implements pgx.BatchTracer.
func (t *sqlTracer) TraceBatchQuery(ctx context.Context, conn *pgx.Conn, data pgx.TraceBatchQueryData) {
	if data.Err != nil {
		noteFailedStatement(ctx, data.SQL, data.Err)
		t.Tracer.TraceBatchQuery(metricsOnly(ctx), conn, data)
	}
}

// TraceBatchEnd implements pgx.BatchTracer. otelpgx ends the span of ctx, whoever has started it.
func (t *sqlTracer) TraceBatchEnd(ctx context.Context, conn *pgx.Conn, data pgx.TraceBatchEndData) {
	if errors.Is(data.Err, errBadArgument) {
		data.Err = errBadArgument // The full message has the argument's value.
	}
	noteErrorType(ctx, data.Err)
	t.Tracer.TraceBatchEnd(ctx, conn, data)
}

// TraceQueryEnd implements pgx.QueryTracer.
func (t *sqlTracer) TraceQueryEnd(ctx context.Context, conn *pgx.Conn, data pgx.TraceQueryEndData) {
	noteErrorType(ctx, data.Err)
	t.Tracer.TraceQueryEnd(ctx, conn, data)
}

// TracePrepareEnd implements pgx.PrepareTracer.
func (t *sqlTracer) TracePrepareEnd(ctx context.Context, conn *pgx.Conn, data pgx.TracePrepareEndData) {
	noteErrorType(ctx, data.Err)
	t.Tracer.TracePrepareEnd(ctx, conn, data)
}

// noteFailedStatement names the statement in the span only if the error is the server's. After a timeout, the first
// statement without a result need not be the one that was blocked.
func noteFailedStatement(ctx context.Context, query string, err error) {
	span := trace.SpanFromContext(ctx)
	if _, refused := errors.AsType[*pgconn.PgError](err); refused && span.IsRecording() {
		span.SetAttributes(failedStatement.String(summarize(query)))
	}
}

// noteErrorType adds the attributes that OpenTelemetry requires of a failed operation, which otelpgx omits.
func noteErrorType(ctx context.Context, err error) {
	if err == nil || errors.Is(err, sql.ErrNoRows) {
		return
	}
	span := trace.SpanFromContext(ctx)
	if !span.IsRecording() {
		return
	}
	switch pg, refused := errors.AsType[*pgconn.PgError](err); {
	case refused:
		span.SetAttributes(semconv.ErrorTypeKey.String(pg.Code), semconv.DBResponseStatusCode(pg.Code))
	case errors.Is(err, context.DeadlineExceeded), errors.Is(context.Cause(ctx), context.DeadlineExceeded):
		span.SetAttributes(semconv.ErrorTypeKey.String("timeout"))
	default:
		span.SetAttributes(semconv.ErrorType(err))
	}
}
