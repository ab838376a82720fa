# Punches from outside.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: the entry of a region does not answer
    interval: 1m
    input_series:
      - series: 'punchclock_canary_working{instance="c1",entry="eu-west",home_region="us-east"}'
        values: '1x20 0x20'
      - series: 'punchclock_canary_working{instance="c1",entry="us-east",home_region="us-east"}'
        values: '1x40'
      - series: 'punchclock_region_evacuated{cloud_region="us-east",instance="us1",region="eu-west"}'
        values: '0x40'
    alert_rule_test:
      - eval_time: 22m
        alertname: CanaryFails
        exp_alerts: []
      - eval_time: 27m
        alertname: CanaryFails
        exp_alerts:
          - exp_labels:
              severity: page
              entry: eu-west
              home_region: us-east
            exp_annotations:
              summary: 'Punches from outside through eu-west to us-east fail'
              description: 'For 5 minutes, most of the canary''s test punches through one entry to one home got no receipt within 20 s. The nodes may be healthy, because only the canary tests DNS, certificates and load balancers.'
              runbook_url: RUNBOOK.md#canaryfails
  - name: one punch of five fails
    interval: 1m
    input_series:
      - series: 'punchclock_canary_working{instance="c1",entry="eu-west",home_region="us-east"}'
        values: '1 1 1 1 0 1 1 1 1 0 1 1 1 1 0 1 1 1 1 0 1'
    alert_rule_test:
      - eval_time: 20m
        alertname: CanaryFails
        exp_alerts: []
  - name: one of two canaries has no network
    interval: 1m
    input_series:
      - series: 'punchclock_canary_working{instance="c1",entry="eu-west",home_region="us-east"}'
        values: '0x30'
      - series: 'punchclock_canary_working{instance="c2",entry="eu-west",home_region="us-east"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: CanaryFails
        exp_alerts: []
  - name: the entry of an evacuated region refuses
    interval: 1m
    input_series:
      - series: 'punchclock_canary_working{instance="c1",entry="eu-west",home_region="us-east"}'
        values: '0x30'
      - series: 'punchclock_region_evacuated{cloud_region="us-east",instance="us1",region="eu-west"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: CanaryFails
        exp_alerts: []
  - name: a punch with a receipt is not there
    interval: 1m
    input_series:
      - series: 'punchclock_canary_punches_total{instance="c1",entry="eu-west",home_region="us-east",outcome="missing"}'
        values: '0x20 1x60'
      - series: 'punchclock_canary_punches_total{instance="c1",entry="eu-west",home_region="us-east",outcome="failed"}'
        values: '0+1x80'
    alert_rule_test:
      - eval_time: 15m
        alertname: CanaryPunchMissing
        exp_alerts: []
      - eval_time: 22m
        alertname: CanaryPunchMissing
        exp_alerts:
          - exp_labels:
              severity: page
              home_region: us-east
            exp_annotations:
              summary: 'A punch of the home us-east has a receipt and cannot be found'
              description: 'In the last 30 minutes, a test punch got a receipt but could not be read back. This must never happen.'
              runbook_url: RUNBOOK.md#canarypunchmissing
      - eval_time: 60m
        alertname: CanaryPunchMissing
        exp_alerts: []
  - name: the canary has stopped
    interval: 1m
    input_series:
      - series: 'punchclock_canary_last_check_seconds{instance="c1",entry="eu-west",home_region="us-east"}'
        values: '0+60x10 stale'
    alert_rule_test:
      - eval_time: 10m
        alertname: CanarySilent
        exp_alerts: []
      - eval_time: 30m
        alertname: CanarySilent
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'No punches come from outside, for 20m 0s'
              description: 'The canary has not punched for 10 minutes, so DNS, certificate and load balancer failures go unnoticed.'
              runbook_url: RUNBOOK.md#canarysilent
  - name: there has never been a canary
    interval: 1m
    input_series:
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 60m
        alertname: CanarySilent
        exp_alerts: []
