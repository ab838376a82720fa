# Devices that hold punches and are silent.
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
  - name: two silent sources, counted by each node of their region
    interval: 1m
    input_series:
      - series: 'punchclock_sources_silent{cloud_region="eu-west",instance="eu1",holding="true"}'
        values: '0x10 2x60'
      - series: 'punchclock_sources_silent{cloud_region="eu-west",instance="eu2",holding="true"}'
        values: '0x10 2x60'
      - series: 'punchclock_sources_silent{cloud_region="eu-west",instance="eu1",holding="false"}'
        values: '9x70'
      - series: 'punchclock_sources_silent{cloud_region="us-east",instance="us1",holding="true"}'
        values: '0x70'
    alert_rule_test:
      - eval_time: 25m
        alertname: SourceSilent
        exp_alerts: []
      - eval_time: 27m
        alertname: SourceSilent
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: '2 sources of companies in eu-west are silent and hold punches'
              description: 'A device reported unsent punches and has been silent for 60 minutes. Its company''s days, totals and period closings are incomplete until they arrive.'
              runbook_url: RUNBOOK.md#sourcesilent
