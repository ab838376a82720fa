# Punches of time clocks.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: the service has refused punches of a time clock for good, and others wait
    interval: 1m
    input_series:
      - series: 'punchclock_gateway_events{instance="g1",state="quarantined"}'
        values: '0x5 3x30'
      - series: 'punchclock_gateway_events{instance="g1",state="waiting"}'
        values: '100x35'
    alert_rule_test:
      - eval_time: 10m
        alertname: TimeClockEventsStuck
        exp_alerts: []
      - eval_time: 30m
        alertname: TimeClockEventsStuck
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: g1
              state: quarantined
            exp_annotations:
              summary: 'Time clocks have 3 events that are not recorded (quarantined)'
              description: 'For 15 minutes, a time clock gateway has held events that it will not retry: rejected punches (`quarantined`) or unreadable lines (`aside`). They stay unpaid until someone acts.'
              runbook_url: RUNBOOK.md#timeclockeventsstuck
