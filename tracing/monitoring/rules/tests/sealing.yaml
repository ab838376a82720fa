# Closed periods that are not sealed.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: two nodes of us take turns failing for 30 minutes, and a node of eu reads a key file once while it is copied
    interval: 1m
    input_series:
      - series: 'punchclock_seals_failures_total{instance="n1",cloud_region="us"}'
        values: '0+1x10 10x50'
      - series: 'punchclock_seals_failures_total{instance="n2",cloud_region="us"}'
        values: '0x10 1+1x19 20x30'
      - series: 'punchclock_seals_failures_total{instance="n3",cloud_region="eu"}'
        values: '0x5 1x55'
    alert_rule_test:
      - eval_time: 14m
        alertname: SealingFails
        exp_alerts: []
      - eval_time: 25m
        alertname: SealingFails
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
            exp_annotations:
              summary: 'Sealing fails in us'
              description: 'For 15 minutes, nodes have failed to read their seal key or to seal a closed period. They retry every minute. Punches and payroll are unaffected.'
              runbook_url: RUNBOOK.md#sealingfails
      - eval_time: 45m
        alertname: SealingFails
        exp_alerts: []
