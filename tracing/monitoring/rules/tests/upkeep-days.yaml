# Alerts that wait for hours. Fewer rounds than a server has make the test fast.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 5m
tests:
  - name: an upgrade that was not finished
    interval: 5m
    input_series:
      - series: 'target_info{cloud_region="us",instance="us1",service_name="punchclock",service_version="v1"}'
        values: '1x400'
      - series: 'target_info{cloud_region="us",instance="us2",service_name="punchclock",service_version="v2"}'
        values: '1x400'
      - series: 'build_timestamp{cloud_region="us",instance="db1",tag="v26.1.0"}'
        values: '1x400'
      - series: 'build_timestamp{cloud_region="us",instance="db2",tag="v26.1.1"}'
        values: '1x400'
    alert_rule_test:
      - eval_time: 20h
        alertname: VersionsDiffer
        exp_alerts: []
      - eval_time: 25h
        alertname: VersionsDiffer
        exp_alerts:
          - exp_labels:
              severity: ticket
              of: nodes
            exp_annotations:
              summary: '2 releases run side by side: nodes'
              description: 'Nodes or database servers have run two different releases for 24 hours. That works, but the newer release''s features wait until all of them run it.'
              runbook_url: RUNBOOK.md#versionsdiffer
          - exp_labels:
              severity: ticket
              of: database servers
            exp_annotations:
              summary: '2 releases run side by side: database servers'
              description: 'Nodes or database servers have run two different releases for 24 hours. That works, but the newer release''s features wait until all of them run it.'
              runbook_url: RUNBOOK.md#versionsdiffer
  - name: one release, and a canary of another one
    interval: 5m
    input_series:
      - series: 'target_info{cloud_region="us",instance="us1",service_name="punchclock",service_version="v1"}'
        values: '1x400'
      - series: 'target_info{cloud_region="us",instance="c1",service_name="punchclock-canary",service_version="v2"}'
        values: '1x400'
      - series: 'build_timestamp{cloud_region="us",instance="db1",tag="v26.1.0"}'
        values: '1x400'
      - series: 'build_timestamp{cloud_region="us",instance="db2",tag="v26.1.0"}'
        values: '1x400'
    alert_rule_test:
      - eval_time: 30h
        alertname: VersionsDiffer
        exp_alerts: []
  - name: a region that an operator has forgotten
    interval: 5m
    input_series:
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="eu"}'
        values: '1x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="ap"}'
        values: '1x100 0x100'
    alert_rule_test:
      - eval_time: 11h
        alertname: EvacuatedForLong
        exp_alerts: []
      - eval_time: 13h
        alertname: EvacuatedForLong
        exp_alerts:
          - exp_labels:
              severity: ticket
              region: eu
            exp_annotations:
              summary: 'eu has been evacuated for 12 h'
              description: 'A region, or a share of its traffic, has been evacuated for 12 hours, so the others will carry its next rush.'
              runbook_url: RUNBOOK.md#evacuatedforlong
  - name: a share of a region that an operator has forgotten, and a practice
    interval: 5m
    input_series:
      - series: 'punchclock_region_evacuated_share{cloud_region="us",instance="us1",region="eu"}'
        values: '0.9x200'
      - series: 'punchclock_region_evacuated_share{cloud_region="us",instance="us1",region="ap"}'
        values: '0x150 0.5x2 0x48'
    alert_rule_test:
      - eval_time: 13h
        alertname: EvacuatedForLong
        exp_alerts:
          - exp_labels:
              severity: ticket
              region: eu
            exp_annotations:
              summary: 'eu has been evacuated for 12 h'
              description: 'A region, or a share of its traffic, has been evacuated for 12 hours, so the others will carry its next rush.'
              runbook_url: RUNBOOK.md#evacuatedforlong
  - name: a move that was interrupted, and one that took two hours
    interval: 10m
    input_series:
      - series: 'punchclock_database_punches_in_transit_total{cloud_region="us",instance="us1",home_region="eu"}'
        values: '0+5x300'
      - series: 'punchclock_database_punches_in_transit_total{cloud_region="us",instance="us1",home_region="ap"}'
        values: '0+5x12 60x288'
    alert_rule_test:
      - eval_time: 20h
        alertname: MoveStuck
        exp_alerts: []
      - eval_time: 30h
        alertname: MoveStuck
        exp_alerts:
          - exp_labels:
              severity: ticket
              home_region: eu
            exp_annotations:
              summary: 'A company has been moving to eu for a day'
              description: 'Companies have been moving to another home region for a day. Either the command that moves them (`company move` or `region move-homes`) was stopped, or it is still moving the rows of a large region. The companies can still punch, but their corrections and imports get 503 and their days are not folded.'
              runbook_url: RUNBOOK.md#movestuck
