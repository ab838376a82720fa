# Adds scraping to collector.yaml, for a region without a Prometheus of its own. Remote write passes the samples on. Only
# one collector of a region may run it: with two, every sample arrives twice.
#
# The lists of targets are files in the format of Prometheus' file_sd: [{"targets": ["10.1.2.3:9090"]}]. The tool that
# starts machines must keep them up to date.
receivers:
  prometheus:
    config:
      scrape_configs:
        - job_name: punchclock
          scrape_interval: 15s
          scrape_timeout: 10s
          file_sd_configs:
            - files: ["${env:PUNCHCLOCK_NODE_TARGETS:-/etc/punchclock/nodes.json}"]
              refresh_interval: 30s
        - job_name: cockroachdb
          metrics_path: /_status/vars
          scheme: ${env:PUNCHCLOCK_DATABASE_SCHEME:-https}
          tls_config:
            ca_file: ${env:PUNCHCLOCK_DATABASE_CA:-/etc/punchclock/database-ca.crt}
          scrape_interval: 30s
          scrape_timeout: 20s
          file_sd_configs:
            - files: ["${env:PUNCHCLOCK_DATABASE_TARGETS:-/etc/punchclock/database.json}"]
              refresh_interval: 30s
          relabel_configs:
            - target_label: cloud_region
              replacement: ${env:PUNCHCLOCK_REGION:-unknown}
          # A database server has two thousand series. Rules and dashboards need only these.
          metric_relabel_configs:
            - source_labels: [__name__]
              regex: "ranges_(unavailable|underreplicated)|capacity(_available)?|security_certificate_expiration_(node|ca)|seconds_until_license_expiry|\
                liveness_livenodes|replicas_leaseholders|sys_(uptime|cpu_combined_percent_normalized)|clock_offset_meannanos|sql_conns|\
                sql_service_latency_(bucket|count|sum)|storage_wal_fsync_latency_(bucket|count|sum)|txn_restarts_(serializable|writetooold|txnpush)|admission_io_overload|\
                build_timestamp|sys_fd_(open|softlimit)|storage_(l0_sublevels|write_stalls)|requests_slow_(raft|latch|lease)|schedules_BACKUP_.*|jobs_backup_.*"
              action: keep
        # The collector's own queues, and the spans and samples that it refused or could not send.
        - job_name: collector
          scrape_interval: 60s
          static_configs:
            - targets: ["127.0.0.1:8888"]

exporters:
  prometheus_remote_write:
    endpoint: ${env:PUNCHCLOCK_METRICS_ENDPOINT:-http://127.0.0.1:9009/api/v1/push}
    # Rules and dashboards use names and labels as they were scraped.
    translation_strategy: UnderscoreEscapingWithoutSuffixes
    disable_scope_info: true
    resource_to_telemetry_conversion:
      enabled: false
    target_info:
      enabled: true

service:
  pipelines:
    metrics:
      receivers: [prometheus, otlp] # `punchclock backup verify` ends before anybody could scrape it
      processors: [memory_limiter, batch]
      exporters: [prometheus_remote_write]
