package dbconn

import (
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/metric/noop"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
)

func TestABatchIsNamedForItsPurpose(t *testing.T) {
	for want, queries := range map[string][]string{
		"LOCK timesheets":            {"BEGIN", "SELECT t.x FROM homes AS h JOIN timesheets@pkey AS t ON true FOR UPDATE OF t", "SELECT 1 FROM days"},
		"LOCK homes":                 {"SELECT 1 FROM homes FOR UPDATE"},
		"INSERT days audit COMMIT":   {"INSERT INTO days (x) ON CONFLICT DO UPDATE SET x = 1", "INSERT INTO audit(x)", ConfirmSQL, "COMMIT"},
		"DELETE pending UPDATE days": {"WITH p AS (SELECT 1 FROM homes FOR UPDATE) DELETE FROM pending", "UPDATE days SET x = 1"},
		"SELECT a b c":               {"(SELECT 1 FROM a)", "SELECT 2 FROM a", "SELECT 1 FROM b", "SELECT 1 FROM c", "SELECT 1 FROM d", "COMMIT"},
		"SELECT punches":             {"-- It's no UPDATE.\nSELECT 'FROM anna', extract(epoch FROM p.at) FROM unnest($1) AS u JOIN punches AS p", ConfirmSQL},
		"COMMIT":                     {ConfirmSQL, "COMMIT"},
	} {
		if got := summarize(queries...); got != want {
			t.Errorf("%q is named %q, want %q", queries, got, want)
		}
	}
}

func recordingTracer(t *testing.T) (*sqlTracer, *tracetest.SpanRecorder) {
	t.Helper()
	base, err := pgxpool.ParseConfig("postgres://db1:26257/clock")
	if err != nil {
		t.Fatal(err)
	}
	spans := tracetest.NewSpanRecorder()
	deps := Deps{Meter: noop.NewMeterProvider(), Tracer: sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(spans))}
	return newSQLTracer(Config{Base: base}, addresses(base.ConnConfig)[0], deps), spans
}

func TestSpansNameTheServerAndNoArgument(t *testing.T) {
	tracer, spans := recordingTracer(t)
	ctx, request := tracer.batches.Start(t.Context(), "request")
	var b pgx.Batch
	b.Queue("SELECT $1"+strings.Repeat(" ", 2*maxQueryText), "anna")
	batch := tracer.TraceBatchStart(ctx, nil, pgx.TraceBatchStartData{Batch: &b})
	tracer.TraceBatchEnd(batch, nil, pgx.TraceBatchEndData{Err: fmt.Errorf("%w: anna", errBadArgument)})
	query := tracer.TraceQueryStart(ctx, nil, pgx.TraceQueryStartData{SQL: "SELECT $1", Args: []any{"anna"}})
	tracer.TraceQueryEnd(query, nil, pgx.TraceQueryEndData{})

	if n := len(spans.Ended()); n != 2 {
		t.Fatalf("a batch and a query ended %d spans, want 2", n)
	}
	for _, span := range spans.Ended() {
		text := fmt.Sprint(span.Attributes(), span.Status(), span.Events())
		if !strings.Contains(text, "db1") || strings.Contains(text, "postgresql") || strings.Contains(text, "anna") {
			t.Errorf("the span has %v, want CockroachDB on db1 and no argument", strings.Fields(text))
		}
		if len(text) > 2*maxQueryText || !span.Parent().Equal(request.SpanContext()) {
			t.Errorf("the span has %d bytes and the parent %v, want a bounded child of the request", len(text), span.Parent())
		}
	}
}

func TestAnUnsampledBatchCostsOnlyItsMetrics(t *testing.T) {
	tracer, _ := recordingTracer(t)
	var b pgx.Batch
	b.Queue("SELECT 1 FROM days")
	allocations := func(tracer pgx.BatchTracer) float64 {
		return testing.AllocsPerRun(100, func() {
			ctx := tracer.TraceBatchStart(t.Context(), nil, pgx.TraceBatchStartData{Batch: &b})
			tracer.TraceBatchQuery(ctx, nil, pgx.TraceBatchQueryData{})
			tracer.TraceBatchEnd(ctx, nil, pgx.TraceBatchEndData{})
		})
	}
	if got, want := allocations(tracer), allocations(tracer.Tracer); got > want {
		t.Errorf("a batch allocates %v times, want %v as with otelpgx alone", got, want)
	}
}
