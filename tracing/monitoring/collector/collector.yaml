# OpenTelemetry's collector for the nodes of a region. It samples their traces: it keeps failed, slow and refused traces
# and a share of the others.
#
#   otelcol --config collector.yaml                       # traces
#   otelcol --config collector.yaml --config metrics.yaml # and scraping
#
# Nodes send to it with OTEL_EXPORTER_OTLP_ENDPOINT=http://COLLECTOR:4318,
# OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf. They send every span, because only the end of a trace decides whether the
# collector keeps it.
#
# The trace of a punch over two regions has two halves. Each region's collector decides about its own half. Little is
# lost: the share depends on the trace's id, so both collectors decide alike. An error in the home's half is also an
# error in the entry's half. If only the entry's half was slow, the span peer.call in that half shows why. To keep both
# halves in every case, send the spans of both regions to one collector.
extensions:
  health_check:
    endpoint: ${env:PUNCHCLOCK_COLLECTOR_HEALTH:-127.0.0.1:13133}

receivers:
  otlp:
    protocols:
      grpc:
        endpoint: ${env:PUNCHCLOCK_COLLECTOR_GRPC:-127.0.0.1:4317}
      http:
        endpoint: ${env:PUNCHCLOCK_COLLECTOR_HTTP:-127.0.0.1:4318}

processors:
  # First, it refuses spans before the process runs out of memory. Nodes drop refused spans, and no punch waits.
  memory_limiter:
    check_interval: 1s
    limit_percentage: 75
    spike_limit_percentage: 20
  tail_sampling:
    # A punch takes at most 15 s, and nodes send spans within a second.
    decision_wait: ${env:PUNCHCLOCK_TRACE_DECISION_WAIT:-20s}
    # Twice the traces of 2,500 punches a second in that time, because batches have traces of their own. Beyond it the
    # oldest traces are dropped undecided, failed traces as well. It takes about 1 GB.
    num_traces: 100000
    expected_new_traces_per_sec: 5000
    # Late spans follow the decision about their trace.
    decision_cache:
      sampled_cache_size: 200000
      non_sampled_cache_size: 200000
    # The span punch.fold joins a punch's trace after the response, in a rush many seconds later. The first two policies
    # ignore it, or one slow or failed fold would keep all of its punches. They keep the fold's own trace instead.
    policies:
      - name: errors
        type: ottl_condition
        ottl_condition:
          error_mode: ignore
          span:
            - span.status.code == STATUS_CODE_ERROR and span.name != "punch.fold"
      # Half of the objective of 2 s. The policy type latency would measure the whole trace, with the wait for the fold.
      - name: slow
        type: ottl_condition
        ottl_condition:
          error_mode: ignore
          span:
            - span.end_time_unix_nano - span.start_time_unix_nano >= 1000000000 and span.name != "punch.fold"
      # A final refusal is no error of the service. Its trace names the punch. A few a second are enough: one faulty
      # integration sends many.
      - name: refused
        type: and
        and:
          and_sub_policy:
            - name: for-good
              type: string_attribute
              string_attribute:
                key: punchclock.code
                values: [invalid, forbidden, unknown_company, conflict, too_large, unsupported_media]
            - name: few
              type: rate_limiting
              rate_limiting:
                spans_per_second: 50
      # A share of the other traces shows what a good trace looks like.
      - name: share
        type: probabilistic
        probabilistic:
          hash_salt: punchclock
          sampling_percentage: ${env:PUNCHCLOCK_TRACE_SHARE:-1}
  # Last, it makes few and full requests.
  batch:
    timeout: 1s
    send_batch_size: 2048
    send_batch_max_size: 4096

exporters:
  otlp_http:
    # The store of traces: Tempo, Jaeger, or a vendor's OTLP endpoint.
    endpoint: ${env:PUNCHCLOCK_TRACE_ENDPOINT:-http://127.0.0.1:3200}
    timeout: 10s
    retry_on_failure:
      max_elapsed_time: 5m
    sending_queue:
      # In spans. A punch has eight, and a full queue takes 500 MB. It holds the share of a quarter of an hour in the
      # morning rush, or ten seconds in which every punch fails. Traces may be lost, unlike punches.
      sizer: items
      queue_size: 200000
  # On one machine: PUNCHCLOCK_TRACE_EXPORTER=debug prints spans instead.
  debug:
    verbosity: detailed

service:
  extensions: [health_check]
  telemetry:
    metrics:
      level: normal
      readers:
        - pull:
            exporter:
              prometheus:
                host: ${env:PUNCHCLOCK_COLLECTOR_METRICS_HOST:-127.0.0.1}
                port: ${env:PUNCHCLOCK_COLLECTOR_METRICS_PORT:-8888}
  pipelines:
    traces:
      receivers: [otlp]
      processors: [memory_limiter, tail_sampling, batch]
      exporters: ["${env:PUNCHCLOCK_TRACE_EXPORTER:-otlp_http}"]
