# Punches, tokens and single nodes.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
# A recorded series exists one round before an alert reads it, as on a server.
group_eval_order:
  - punchclock-punches
  - punchclock-budget
  - punchclock-regions
  - punchclock-latency
  - punchclock-expiry
  - punchclock-slo-alerts
  - punchclock-regions-alerts
  - punchclock-nodes-alerts
  - punchclock-database-alerts
  - punchclock-expiry-alerts
tests:
  - name: a full queue
    interval: 30s
    input_series:
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="0.5"}'
        values: '0+10x60'
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="1"}'
        values: '0+60x60'
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="+Inf"}'
        values: '0+60x60'
      - series: 'punchclock_queue_wait_duration_seconds_count{cloud_region="us",instance="us1",home_region="eu",kind="database"}'
        values: '0+60x60'
    alert_rule_test:
      - eval_time: 4m
        alertname: QueueWaits
        exp_alerts: []
      - eval_time: 10m
        alertname: QueueWaits
        exp_alerts:
          - exp_labels:
              severity: ticket
              home_region: eu
              kind: database
            exp_annotations:
              summary: 'Punches of eu wait 1.0 s before the database'
              description: 'For 5 minutes, the slowest 1% of a home''s punches waited 0.5 s or more before their write began. Expect the same in tomorrow''s rush.'
              runbook_url: RUNBOOK.md#queuewaits
  - name: a queue that is empty again at once
    interval: 30s
    input_series:
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="0.5"}'
        values: '0+60x60'
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="1"}'
        values: '0+60x60'
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="+Inf"}'
        values: '0+60x60'
      - series: 'punchclock_queue_wait_duration_seconds_count{cloud_region="us",instance="us1",home_region="eu",kind="database"}'
        values: '0+60x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: QueueWaits
        exp_alerts: []
  - name: one slow punch at night
    interval: 30s
    input_series:
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="0.5"}'
        values: '0x60'
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="1"}'
        values: '0x10 1x50'
      - series: 'punchclock_queue_wait_duration_seconds_bucket{cloud_region="us",instance="us1",home_region="eu",kind="database",le="+Inf"}'
        values: '0x10 1x50'
      - series: 'punchclock_queue_wait_duration_seconds_count{cloud_region="us",instance="us1",home_region="eu",kind="database"}'
        values: '0x10 1x50'
    alert_rule_test:
      - eval_time: 9m
        alertname: QueueWaits
        exp_alerts: []
      - eval_time: 10m
        alertname: QueueWaits
        exp_alerts: []
  - name: an integration that sends invalid punches
    interval: 30s
    input_series:
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="recorded"}'
        values: '0+60x200'
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="invalid"}'
        values: '0+3x200'
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="unknown_company"}'
        values: '0+1x200'
    alert_rule_test:
      - eval_time: 90m
        alertname: PunchesRefusedForGood
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
            exp_annotations:
              summary: '480 punches got a final refusal within an hour in us'
              description: 'In one hour, over 1% of one entry region''s punches (and more than 20) were permanently rejected. Devices put such punches in quarantine and no longer retry them, so they stay unpaid until someone acts.'
              runbook_url: RUNBOOK.md#punchesrefusedforgood
  - name: a few mistakes among many punches, and many older mistakes
    interval: 30s
    input_series:
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="recorded"}'
        values: '0+60x200'
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="invalid"}'
        values: '0+0.5x200'
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="conflict"}'
        values: '900x200'
    alert_rule_test:
      - eval_time: 90m
        alertname: PunchesRefusedForGood
        exp_alerts: []
  - name: nineteen mistakes at night
    interval: 30s
    input_series:
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="recorded"}'
        values: '0+0.1x200'
      - series: 'punchclock_http_punches_total{cloud_region="us",instance="us1",outcome="invalid"}'
        values: '0x100 19x100'
    alert_rule_test:
      - eval_time: 60m
        alertname: PunchesRefusedForGood
        exp_alerts: []
  - name: nearly all tokens are refused
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+60x120 7200+3x80'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unauthenticated"}'
        values: '0x120 0+60x80'
    alert_rule_test:
      - eval_time: 60m
        alertname: TokensRefused
        exp_alerts: []
      - eval_time: 75m
        alertname: TokensRefused
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: '2.0 punches a second have an invalid token'
              description: 'Over half of the punches of the last 10 minutes carried an invalid token. Devices keep these punches.'
              runbook_url: RUNBOOK.md#tokensrefused
  - name: one broken device at night
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x120 36000x80'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unauthenticated"}'
        values: '0x120 0+30x80'
    alert_rule_test:
      - eval_time: 80m
        alertname: TokensRefused
        exp_alerts: []
  - name: some tokens are refused in the rush
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+60x200'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unauthenticated"}'
        values: '0+50x200'
    alert_rule_test:
      - eval_time: 80m
        alertname: TokensRefused
        exp_alerts: []
  - name: the identity provider is away
    interval: 30s
    input_series:
      - series: 'punchclock_auth_keys_age_seconds{cloud_region="us",instance="us1",job="punchclock"}'
        values: '0+30x300'
    alert_rule_test:
      - eval_time: 60m
        alertname: TokenKeysStale
        exp_alerts: []
      - eval_time: 75m
        alertname: TokenKeysStale
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: us1
              job: punchclock
            exp_annotations:
              summary: 'us1 cannot read the token keys, for 1h 15m 0s'
              description: 'A node has failed to refresh the token keys for an hour, although it tries every 5 minutes, so it rejects tokens signed with newer keys.'
              runbook_url: RUNBOOK.md#tokenkeysstale
  - name: keys are read every five minutes
    interval: 30s
    input_series:
      - series: 'punchclock_auth_keys_age_seconds{cloud_region="us",instance="us1",job="punchclock"}'
        values: '0+30x10 0+30x10 0+30x10 0+30x10'
    alert_rule_test:
      - eval_time: 20m
        alertname: TokenKeysStale
        exp_alerts: []
  - name: a node is not ready, another cannot be scraped
    interval: 30s
    input_series:
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1",job="punchclock"}'
        values: '1x10 0x60'
      - series: 'up{instance="us1",job="punchclock"}'
        values: '1x70'
      - series: 'up{instance="us2",job="punchclock"}'
        values: '0x70'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="us"}'
        values: '0x70'
    alert_rule_test:
      - eval_time: 14m
        alertname: NodeNotReady
        exp_alerts: []
      - eval_time: 25m
        alertname: NodeNotReady
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: us1
              job: punchclock
            exp_annotations:
              summary: 'us1 is not ready'
              description: 'For 15 minutes, a node has been unready or Prometheus has not reached it. Other nodes carry its load.'
              runbook_url: RUNBOOK.md#nodenotready
          - exp_labels:
              severity: ticket
              instance: us2
              job: punchclock
            exp_annotations:
              summary: 'us2 is not ready'
              description: 'For 15 minutes, a node has been unready or Prometheus has not reached it. Other nodes carry its load.'
              runbook_url: RUNBOOK.md#nodenotready
  - name: a restarted node, and an evacuated region
    interval: 30s
    input_series:
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1",job="punchclock"}'
        values: '1x10 0x10 1x60'
      - series: 'punchclock_node_ready{cloud_region="eu",instance="eu1",job="punchclock"}'
        values: '0x80'
      - series: 'up{instance="us1",job="punchclock"}'
        values: '1x80'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="us"}'
        values: '0x80'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="eu"}'
        values: '1x80'
    alert_rule_test:
      - eval_time: 12m
        alertname: NodeNotReady
        exp_alerts: []
      - eval_time: 35m
        alertname: NodeNotReady
        exp_alerts: []
  - name: a clock that falls behind
    interval: 30s
    input_series:
      - series: 'punchclock_node_clock_offset_seconds{cloud_region="us",instance="us1",job="punchclock"}'
        values: '0-0.02x60'
    alert_rule_test:
      - eval_time: 8m
        alertname: ClockOff
        exp_alerts: []
      - eval_time: 20m
        alertname: ClockOff
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: us1
              job: punchclock
            exp_annotations:
              summary: 'The clock of us1 is 0.80 s away from the database''s'
              description: 'A node''s clock differs from the database''s by over 0.3 s. If the difference exceeds 1 s, the node is unready and returns 503 for punches. Reads continue, and devices use other nodes.'
              runbook_url: RUNBOOK.md#clockoff
  - name: a distant database, and a corrected jump
    interval: 30s
    input_series:
      - series: 'punchclock_node_clock_offset_seconds{cloud_region="us",instance="us1",job="punchclock"}'
        values: '0.1x10 0.9x5 0.1x30'
    alert_rule_test:
      - eval_time: 7m
        alertname: ClockOff
        exp_alerts: []
      - eval_time: 20m
        alertname: ClockOff
        exp_alerts: []
