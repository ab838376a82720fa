# The budget of bad punches: which windows fire, and which stay silent.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 30s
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
  - name: ten punches a second, then five minutes without a database
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x120 36000x10 36000+300x60'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unavailable"}'
        values: '0x120 0+300x10 3000x60'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x120 36000x10 36000+300x60'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2"}'
        values: '0+300x120 36000x10 36000+300x60'
    alert_rule_test:
      - eval_time: 60m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 62m
        alertname: PunchBudgetBurnsFast
        exp_alerts:
          - exp_labels:
              severity: page
              window: 1h
            exp_annotations:
              summary: '180 punches in 1h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
          - exp_labels:
              severity: page
              window: 6h
            exp_annotations:
              summary: '180 punches in 6h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
      - eval_time: 65m
        alertname: PunchBudgetBurnsFast
        exp_alerts:
          - exp_labels:
              severity: page
              window: 1h
            exp_annotations:
              summary: '1350 punches in 1h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
          - exp_labels:
              severity: page
              window: 6h
            exp_annotations:
              summary: '1350 punches in 6h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
      - eval_time: 80m
        alertname: PunchBudgetBurnsFast
        exp_alerts:
          - exp_labels:
              severity: page
              window: 6h
            exp_annotations:
              summary: '3000 punches in 6h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
      - eval_time: 65m
        alertname: PunchBudgetBurnsSlowly
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: '1350 punches in 3 days were not acknowledged within 2 s'
              description: 'Punches that got 503 or took over 2 s, usually from a small recurring fault, used 10% of the monthly error budget in three days.'
              runbook_url: RUNBOOK.md#punchbudgetburnsslowly
  - name: answers after 2 s count, with the bound in OpenMetrics
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2.0"}'
        values: '0+300x120 36000x80'
    alert_rule_test:
      - eval_time: 60m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 70m
        alertname: PunchBudgetBurnsFast
        exp_alerts:
          - exp_labels:
              severity: page
              window: 1h
            exp_annotations:
              summary: '4650 punches in 1h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
          - exp_labels:
              severity: page
              window: 6h
            exp_annotations:
              summary: '4650 punches in 6h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
  - name: callers that gave up after 2 s count, callers that left sooner do not
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="gone"}'
        values: '0+60x200'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="gone"}'
        values: '0+60x200'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="gone",le="2"}'
        values: '0+60x120 7200x80'
    alert_rule_test:
      - eval_time: 60m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 70m
        alertname: PunchBudgetBurnsFast
        exp_alerts:
          - exp_labels:
              severity: page
              window: 1h
            exp_annotations:
              summary: '930 punches in 1h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
          - exp_labels:
              severity: page
              window: 6h
            exp_annotations:
              summary: '930 punches in 6h were not acknowledged within 2 s'
              description: 'At least 10 punches got 503 or took over 2 s. They used 2% of the monthly error budget in an hour, or 5% in six hours, and punches are still failing.'
              runbook_url: RUNBOOK.md#punchbudgetburnsfast
  - name: the budget of a month is enough for a node that died with its requests
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unavailable"}'
        values: '0x120 12x80'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2"}'
        values: '0+300x200'
    alert_rule_test:
      - eval_time: 62m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 62m
        alertname: PunchBudgetBurnsSlowly
        exp_alerts: []
  - name: nine bad punches of sixty at night are no page
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+1x240'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unavailable"}'
        values: '0x120 0+1x8 8x112'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+1x240'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2"}'
        values: '0+1x240'
    alert_rule_test:
      - eval_time: 65m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 65m
        alertname: PunchBudgetBurnsSlowly
        exp_alerts: []
  - name: a caller's own mistake is no bad punch
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="invalid"}'
        values: '0+300x200'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="conflict"}'
        values: '0+300x200'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="rate_limited"}'
        values: '0+300x200'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2"}'
        values: '0+300x200'
    alert_rule_test:
      - eval_time: 90m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 90m
        alertname: PunchBudgetBurnsSlowly
        exp_alerts: []
  - name: a node that starts in the rush, with its first punches unseen, is no failure
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n2",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '_x120 5000+300x80'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n2",http_request_method="POST",http_route="/v1/punches",outcome="unavailable"}'
        values: '_x120 0x80'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x200'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n2",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '_x120 5000+300x80'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n2",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2"}'
        values: '_x120 5000+300x80'
    alert_rule_test:
      - eval_time: 61m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 65m
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 65m
        alertname: PunchBudgetBurnsSlowly
        exp_alerts: []
  - name: a little every hour is a ticket and no page
    interval: 30s
    input_series:
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x1800'
      - series: 'punchclock_http_requests_total{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="unavailable"}'
        values: '0+0.162x1800'
      - series: 'http_server_request_duration_seconds_count{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok"}'
        values: '0+300x1800'
      - series: 'http_server_request_duration_seconds_bucket{cloud_region="eu-west",instance="n1",http_request_method="POST",http_route="/v1/punches",outcome="ok",le="2"}'
        values: '0+300x1800'
    alert_rule_test:
      - eval_time: 8h
        alertname: PunchBudgetBurnsSlowly
        exp_alerts: []
      - eval_time: 15h
        alertname: PunchBudgetBurnsFast
        exp_alerts: []
      - eval_time: 15h
        alertname: PunchBudgetBurnsSlowly
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: '291 punches in 3 days were not acknowledged within 2 s'
              description: 'Punches that got 503 or took over 2 s, usually from a small recurring fault, used 10% of the monthly error budget in three days.'
              runbook_url: RUNBOOK.md#punchbudgetburnsslowly
