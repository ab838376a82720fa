# Days that lag behind their punches, and days that the sweep repaired.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: one region folds in time, another does not, and a node of it dies with its queue
    interval: 30s
    input_series:
      - series: 'punchclock_fold_queue_age_seconds{cloud_region="us-east",instance="n1"}'
        values: '2x120'
      - series: 'punchclock_fold_queue_age_seconds{cloud_region="eu-west",instance="n2"}'
        values: '2x20 90x100'
      - series: 'punchclock_fold_failures_total{cloud_region="us-east",instance="n1"}'
        values: '0x10 1x110'
      - series: 'punchclock_fold_failures_total{cloud_region="eu-west",instance="n2"}'
        values: '0+1x120'
      - series: 'punchclock_sweep_repaired_total{cloud_region="us-east",instance="n1"}'
        values: '0x120'
      - series: 'punchclock_sweep_repaired_total{cloud_region="eu-west",instance="n2"}'
        values: '0x20 12x100'
    alert_rule_test:
      - eval_time: 9m
        alertname: SweepRepaired
        exp_alerts: []
      - eval_time: 12m
        alertname: SweepRepaired
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: 'The sweep has repaired 12 days in eu-west'
              description: 'In the last 15 minutes, the sweep has repaired days that did not include all their stored punches. The usual cause is a node that died with folds queued.'
              runbook_url: RUNBOOK.md#sweeprepaired
      - eval_time: 19m
        alertname: FoldLags
        exp_alerts: []
      - eval_time: 30m
        alertname: FoldLags
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: 'Days in eu-west lag behind their punches'
              description: 'For 10 minutes, days have waited more than a minute after their punches to be folded, so boards and totals are stale. Punches are unaffected. Such a lag is expected under load shedding, and while an operator has set degradation level 2 or 3.'
              runbook_url: RUNBOOK.md#foldlags
      - eval_time: 10m
        alertname: FoldFails
        exp_alerts: []
      - eval_time: 45m
        alertname: FoldFails
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: 'Folds fail in eu-west'
              description: 'For 15 minutes, folds have kept failing for some companies. Their days are stale, but their punches are safe.'
              runbook_url: RUNBOOK.md#foldfails
  - name: one node cannot fold for 20 minutes, and another fails only during a failover
    interval: 1m
    input_series:
      - series: 'punchclock_fold_failing{cloud_region="us-east",instance="n1"}'
        values: '0x5 1x1 0x30'
      - series: 'punchclock_fold_failing{cloud_region="eu-west",instance="n2"}'
        values: '0x5 1x19 0x10'
    alert_rule_test:
      - eval_time: 7m
        alertname: NodeCannotFold
        exp_alerts: []
      - eval_time: 12m
        alertname: NodeCannotFold
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
              instance: n2
            exp_annotations:
              summary: 'n2 cannot fold days'
              description: 'For 5 minutes, a node''s folds for one home or one company have kept failing. It stays ready and records punches, but boards and totals are stale.'
              runbook_url: RUNBOOK.md#nodecannotfold
      - eval_time: 27m
        alertname: NodeCannotFold
        exp_alerts: []
