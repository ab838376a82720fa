# Unfinished work, and things that run out.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: alerts are delivered
    interval: 1m
    input_series:
      - series: 'up{job="punchclock",instance="us1"}'
        values: '1x5'
    alert_rule_test:
      - eval_time: 1m
        alertname: Watchdog
        exp_alerts:
          - exp_labels:
              severity: none
            exp_annotations:
              summary: 'Alerts are delivered'
              description: 'This alert always fires. An external receiver pages you when the alert has not arrived for 20 minutes, because then no other alert can reach you either. Punches are unaffected.'
              runbook_url: RUNBOOK.md#watchdog
  - name: a node and a database server crash every ten minutes
    interval: 1m
    input_series:
      - series: 'process_start_time_seconds{cloud_region="us",instance="us1"}'
        values: '0x10 600x10 1200x10 1800x10 2400x10'
      - series: 'sys_uptime{cloud_region="us",instance="db1"}'
        values: '0+60x9 0+60x9 0+60x9 0+60x9 0+60x9'
      - series: 'process_start_time_seconds{cloud_region="us",instance="us2"}'
        values: '0x20 1200x40'
      - series: 'process_start_time_seconds{instance="canary"}'
        values: '0x10 600x10 1200x10 1800x10 2400x10'
    alert_rule_test:
      - eval_time: 21m
        alertname: RestartsOften
        exp_alerts: []
      - eval_time: 45m
        alertname: RestartsOften
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: us1
            exp_annotations:
              summary: 'us1 has started 3 times in 30 minutes'
              description: 'A node or database server started at least three times in 30 minutes, possibly without triggering other alerts.'
              runbook_url: RUNBOOK.md#restartsoften
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: db1
            exp_annotations:
              summary: 'db1 has started 3 times in 30 minutes'
              description: 'A node or database server started at least three times in 30 minutes, possibly without triggering other alerts.'
              runbook_url: RUNBOOK.md#restartsoften
  - name: DNS servers without a ready node
    interval: 1m
    input_series:
      - series: 'punchclock_dns_answers_total{cloud_region="us",instance="us1",reason="last"}'
        values: '0x10 0+6x30'
      - series: 'punchclock_dns_queries_total{cloud_region="eu",instance="eu1",rcode="SERVFAIL",transport="udp"}'
        values: '0x10 0+6x30'
      - series: 'punchclock_dns_answers_total{cloud_region="ap",instance="ap1",reason="last"}'
        values: '0x10 6x30'
      - series: 'punchclock_dns_answers_total{cloud_region="ap",instance="ap1",reason="good"}'
        values: '0+6x40'
    alert_rule_test:
      - eval_time: 14m
        alertname: DNSUncertain
        exp_alerts: []
      - eval_time: 25m
        alertname: DNSUncertain
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
            exp_annotations:
              summary: 'DNS servers of us know no ready node'
              description: 'For 5 minutes, the nodes'' DNS server has returned errors or addresses of unready nodes.'
              runbook_url: RUNBOOK.md#dnsuncertain
          - exp_labels:
              severity: ticket
              cloud_region: eu
            exp_annotations:
              summary: 'DNS servers of eu know no ready node'
              description: 'For 5 minutes, the nodes'' DNS server has returned errors or addresses of unready nodes.'
              runbook_url: RUNBOOK.md#dnsuncertain
  - name: files run out
    interval: 1m
    input_series:
      - series: 'process_open_fds{cloud_region="us",instance="us1"}'
        values: '900x30'
      - series: 'process_max_fds{cloud_region="us",instance="us1"}'
        values: '1000x30'
      - series: 'sys_fd_open{cloud_region="us",instance="db1"}'
        values: '90x30'
      - series: 'sys_fd_softlimit{cloud_region="us",instance="db1"}'
        values: '100x30'
      - series: 'process_open_fds{cloud_region="us",instance="us2"}'
        values: '500x30'
      - series: 'process_max_fds{cloud_region="us",instance="us2"}'
        values: '1000x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: OpenFilesRunOut
        exp_alerts: []
      - eval_time: 15m
        alertname: OpenFilesRunOut
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: us1
            exp_annotations:
              summary: 'us1 has used 90% of its open files'
              description: 'A process uses over 80% of its file descriptors. At 100% it refuses connections.'
              runbook_url: RUNBOOK.md#openfilesrunout
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: db1
            exp_annotations:
              summary: 'db1 has used 90% of its open files'
              description: 'A process uses over 80% of its file descriptors. At 100% it refuses connections.'
              runbook_url: RUNBOOK.md#openfilesrunout
  - name: the trace collector is away in one region
    interval: 1m
    input_series:
      - series: 'punchclock_tracing_spans_total{cloud_region="us",instance="n",outcome="ended"}'
        values: '0+60x90'
      - series: 'punchclock_tracing_spans_total{cloud_region="us",instance="n",outcome="exported"}'
        values: '0+60x10 600x80'
      - series: 'punchclock_tracing_spans_total{cloud_region="eu",instance="n",outcome="ended"}'
        values: '0+600x90'
      - series: 'punchclock_tracing_spans_total{cloud_region="eu",instance="n",outcome="exported"}'
        values: '0+590x90'
    alert_rule_test:
      - eval_time: 30m
        alertname: TracesLost
        exp_alerts: []
      - eval_time: 60m
        alertname: TracesLost
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
            exp_annotations:
              summary: 'Traces of us are lost'
              description: 'For 30 minutes, over 10% of spans have not reached the collector. Punches are unaffected.'
              runbook_url: RUNBOOK.md#traceslost
  - name: CertificatesRefused needs a fault that lasts
    interval: 1m
    input_series:
      - series: 'punchclock_tls_handshake_failures_total{instance="us1"}'
        values: '0+1x30'
      - series: 'punchclock_tls_handshake_failures_total{instance="us2"}'
        values: '3x30'
    alert_rule_test:
      - eval_time: 10m
        alertname: CertificatesRefused
        exp_alerts: []
      - eval_time: 20m
        alertname: CertificatesRefused
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: us1
            exp_annotations:
              summary: 'us1 refuses certificates'
              description: 'For 15 minutes a node has rejected peer certificates. The rejected peers cannot forward punches to it, so they write those punches themselves, which is slower.'
              runbook_url: RUNBOOK.md#certificatesrefused
  - name: GossipUnhealthy needs a fault that lasts
    interval: 1m
    input_series:
      - series: 'punchclock_gossip_awareness{instance="us1"}'
        values: '5x30'
      - series: 'punchclock_gossip_awareness{instance="us2"}'
        values: '0 6 6 0x27'
    alert_rule_test:
      - eval_time: 10m
        alertname: GossipUnhealthy
        exp_alerts: []
      - eval_time: 20m
        alertname: GossipUnhealthy
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: us1
            exp_annotations:
              summary: 'Probes of us1 fail'
              description: 'Nodes learn of each other''s health by gossip. One node''s gossip probes have failed for 15 minutes, so it detects lost peers late. After a failed call to a peer, the node still tries the next peer immediately, but it writes more punches itself instead of forwarding them.'
              runbook_url: RUNBOOK.md#gossipunhealthy
  - name: PoolExhausted needs a fault that lasts
    interval: 1m
    input_series:
      - series: 'pgxpool_acquired_connections{instance="us1"}'
        values: '4x30'
      - series: 'pgxpool_acquired_connections{instance="us2"}'
        values: '4x5 1x24'
      - series: 'pgxpool_max_connections{instance="us1"}'
        values: '4x30'
      - series: 'pgxpool_max_connections{instance="us2"}'
        values: '4x30'
    alert_rule_test:
      - eval_time: 10m
        alertname: PoolExhausted
        exp_alerts: []
      - eval_time: 20m
        alertname: PoolExhausted
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: us1
            exp_annotations:
              summary: 'us1 waits for connections'
              description: 'All connections of one of a node''s database pools have been in use for 15 minutes. Each kind of work has its own pool, so a full `reads` pool does not block punches.'
              runbook_url: RUNBOOK.md#poolexhausted
