package api

import (
	"context"
	"net/http"
	"strconv"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"
)

// This file is used instead of otelhttp, whose wrappers around the request, the response and the attributes take 4 of a
// punch's 10 µs, whether or not it is sampled. otelhttp also names a span after the pattern only when the sampler has
// already seen the name.

// spanOptions make each request a trace of its own.
var spanOptions = []trace.SpanStartOption{trace.WithNewRoot(), trace.WithSpanKind(trace.SpanKindServer)}

// callerTraceID repeats the id of the linked trace, because few viewers can search links.
const callerTraceID = attribute.Key("punchclock.caller.trace_id")

// startSpan starts a trace for the request. The caller's trace, even a page's, is linked and not continued: nodes and
// collectors sample by trace id, so whoever chose the id would choose what is kept, and the store needs an id for each
// request to recognise replays. The caller's baggage is ignored.
//
// Erasing a person's data does not reach traces. The span therefore has the route's pattern instead of the request's
// path, which may name an employee, and has nothing that identifies the device.
func (a *API) startSpan(r *http.Request, pattern, path string) (context.Context, trace.Span) {
	opts := spanOptions
	if r.Header["Traceparent"] != nil {
		remote := propagation.TraceContext{}.Extract(context.Background(), propagation.HeaderCarrier(r.Header))
		if caller := trace.SpanContextFromContext(remote); caller.IsValid() {
			opts = []trace.SpanStartOption{
				opts[0], opts[1], trace.WithLinks(trace.Link{SpanContext: caller}), trace.WithAttributes(callerTraceID.String(caller.TraceID().String())),
			}
		}
	}
	ctx, span := a.tracer.Start(r.Context(), pattern, opts...)
	if span.IsRecording() {
		span.SetAttributes(
			semconv.HTTPRequestMethodKey.String(r.Method), semconv.HTTPRoute(path), semconv.URLPath(path),
			semconv.URLScheme(schemeOf(r)), semconv.NetworkProtocolVersion(protocolVersionOf(r)),
		)
	}
	return ctx, span
}

// schemeOf returns the scheme of the connection to this node, which may be plain HTTP behind a load balancer.
func schemeOf(r *http.Request) string {
	if r.TLS != nil {
		return "https"
	}
	return "http"
}

// protocolVersionOf returns the version of HTTP as OpenTelemetry's conventions spell it: 1.0, 1.1 or 2.
func protocolVersionOf(r *http.Request) string {
	if r.ProtoMajor > 1 {
		return strconv.Itoa(r.ProtoMajor)
	}
	return strings.TrimPrefix(r.Proto, "HTTP/")
}

// endSpan ends the request's span. By OpenTelemetry's conventions a 4xx status is no error of the server.
func endSpan(span trace.Span, status int) {
	if span.IsRecording() {
		span.SetAttributes(semconv.HTTPResponseStatusCode(status))
		if status >= http.StatusInternalServerError {
			span.SetStatus(codes.Error, "")
		}
	}
	span.End()
}
