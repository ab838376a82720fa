package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
)

// traced returns a database whose spans are recorded, and the context of a sampled request.
func (s *testStore) traced() (context.Context, *DB, *tracetest.SpanRecorder) {
	spans := tracetest.NewSpanRecorder()
	deps := testDeps()
	deps.Tracer = sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(spans))
	db := s.mustOpenWith(testConfig(s.server.URL("us-east")), deps)
	ctx, _ := deps.Tracer.Tracer("test").Start(s.ctx, "request")
	return ctx, db, spans
}

func spanAttribute(span sdktrace.ReadOnlySpan, key attribute.Key) string {
	set := attribute.NewSet(span.Attributes()...)
	value, _ := set.Value(key)
	return value.AsString()
}

func spansWithSQL[S sdktrace.ReadOnlySpan](spans []S, sql string) []S {
	return slices.DeleteFunc(spans, func(s S) bool { return !strings.Contains(spanAttribute(s, "db.query.text"), sql) })
}

func TestABlockedBatchHasOneSpanWithItsSQL(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		const lock = `SELECT 1 FROM timesheets WHERE crdb_region = 'us-east' AND company_id = $1 FOR UPDATE`
		ctx, db, spans := s.traced()
		company := s.company("us-east")
		s.exec(`INSERT INTO timesheets (crdb_region, company_id) VALUES ('us-east', $1)`, company)
		s.exec("BEGIN")
		s.exec(lock, company)
		done := make(chan error, 1)
		go func() {
			done <- db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
				pipelineOf(tx).Queue(lock, company)
				pipelineOf(tx).Queue(`SELECT 1 FROM companies WHERE company_id = $1`, company)
				return pipelineOf(tx).Flush(ctx)
			})
		}()
		// Reading the attributes of a span that has not ended would race with their writer.
		await(t, "the blocked batch has a span", func() bool {
			return slices.ContainsFunc(spans.Started(), func(span sdktrace.ReadWriteSpan) bool { return span.Name() == "LOCK timesheets" })
		})
		released := time.Now()
		s.exec("COMMIT")
		if err := <-done; err != nil {
			t.Fatal(err)
		}

		attempts := spansWithSQL(spans.Ended(), lock)
		for _, span := range attempts {
			if span.Name() != "LOCK timesheets" || spanAttribute(span, "db.operation.name") != "BATCH" {
				t.Errorf("the statement is in the span %q with %v, want only in the batch LOCK timesheets", span.Name(), span.Attributes())
			}
		}
		if end := attempts[len(attempts)-1].EndTime(); end.Before(released) {
			t.Errorf("the span ended at %s, want after the lock's release at %s", end, released)
		}
		for _, span := range spans.Ended() {
			if spanAttribute(span, "server.address") == "" || strings.Contains(fmt.Sprint(span.Attributes()), company) {
				t.Errorf("the span %q has %v, want server.address and no argument", span.Name(), span.Attributes())
			}
		}
	})
}

func TestTheSpanOfAFailedBatchNamesTheStatement(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		const insert = `INSERT INTO timesheets (crdb_region, company_id) VALUES ('us-east', $1)`
		ctx, db, spans := s.traced()
		company := s.company("us-east")
		s.exec(insert, company)
		err := db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return execLater(ctx, tx, insert, company) })
		attempts := spansWithSQL(spans.Ended(), insert)
		if err == nil || len(attempts) == 0 {
			t.Fatalf("a duplicate row gave %v and %d spans with its SQL, want an error and a span", err, len(attempts))
		}
		span := attempts[len(attempts)-1]
		for key, want := range map[attribute.Key]string{
			"error.type": "23505", "db.response.status_code": "23505", "punchclock.db.failed_statement": "INSERT timesheets",
		} {
			if got := spanAttribute(span, key); got != want || span.Status().Code != codes.Error {
				t.Errorf("the span has the status %v and %s=%q, want an error and %q", span.Status(), key, got, want)
			}
		}
	})
}
