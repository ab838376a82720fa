# Webhooks that get no changes, and changes that were given up.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: one region delivers, and in another a receiver is down for a night
    interval: 1m
    input_series:
      - series: 'punchclock_feed_lag_seconds{cloud_region="us-east",instance="n1"}'
        values: '1x120'
      - series: 'punchclock_feed_lag_seconds{cloud_region="eu-west",instance="n2"}'
        values: '0x10 0+60x110'
      - series: 'punchclock_feed_dead_letters{cloud_region="us-east",instance="n1"}'
        values: '0x120'
      - series: 'punchclock_feed_dead_letters{cloud_region="eu-west",instance="n2"}'
        values: '0x60 3x60'
      - series: 'punchclock_feed_dead_letters{cloud_region="eu-west",instance="n3"}'
        values: '0x60 1x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: FeedLags
        exp_alerts: []
      - eval_time: 51m
        alertname: FeedLags
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: 'A webhook of a company in eu-west gets no changes'
              description: 'Changes have waited over 15 minutes for a webhook, and will be delivered in order. This is expected from degradation level 2 upwards, while a company moves to another region, and after a restore until `company complete`.'
              runbook_url: RUNBOOK.md#feedlags
      - eval_time: 60m
        alertname: DeadLetters
        exp_alerts: []
      - eval_time: 70m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: '4 changes for webhooks in eu-west were given up'
              description: 'A webhook''s receiver rejected changes 60 times over about three days, and nodes gave up on them. Later changes are still delivered.'
              runbook_url: RUNBOOK.md#deadletters
