# Regions, homes and circuits.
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
  - name: all others miss the last node of a region
    interval: 30s
    input_series:
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="ap"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 30m
        alertname: RegionUnreachable
        exp_alerts: []
      - eval_time: 31m
        alertname: RegionUnreachable
        exp_alerts: []
      - eval_time: 34m
        alertname: RegionUnreachable
        exp_alerts:
          - exp_labels:
              severity: page
              region: ap
            exp_annotations:
              summary: 'No node of ap can be seen'
              description: 'For 2 minutes, most nodes have seen no node of one region, although that region is not evacuated. Other regions write the punches of its companies. If its database servers are down too, the loss of a second region stops all writes.'
              runbook_url: RUNBOOK.md#regionunreachable
      - eval_time: 40m
        alertname: HomeWithoutReadyNodes
        exp_alerts: []
  - name: a region that is cut off misses two regions; the majority decides
    interval: 30s
    input_series:
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="eu",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu2",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="us",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="eu",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="ap",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap1",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="us",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="eu",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="eu",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="ap",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="ap",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="ap",instance="ap2",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="ap"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 40m
        alertname: RegionUnreachable
        exp_alerts:
          - exp_labels:
              severity: page
              region: ap
            exp_annotations:
              summary: 'No node of ap can be seen'
              description: 'For 2 minutes, most nodes have seen no node of one region, although that region is not evacuated. Other regions write the punches of its companies. If its database servers are down too, the loss of a second region stops all writes.'
              runbook_url: RUNBOOK.md#regionunreachable
  - name: 'a region is evacuated and then stopped, as the operator wants'
    interval: 30s
    input_series:
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="warming"}'
        values: '0x60 2x30 0x110'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="warming"}'
        values: '0x60 2x30 0x110'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="ap",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="ap"}'
        values: '0x59 1x141'
    alert_rule_test:
      - eval_time: 44m
        alertname: HomeWithoutReadyNodes
        exp_alerts: []
      - eval_time: 80m
        alertname: RegionUnreachable
        exp_alerts: []
      - eval_time: 80m
        alertname: HomeWithoutReadyNodes
        exp_alerts: []
  - name: a region in preparation has no nodes yet
    interval: 30s
    input_series:
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="sa",state="ready"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="sa",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="sa",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="sa",state="ready"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="sa",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="sa",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="sa"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 80m
        alertname: RegionUnreachable
        exp_alerts: []
      - eval_time: 80m
        alertname: HomeWithoutReadyNodes
        exp_alerts: []
  - name: all nodes of a region run, but none is ready
    interval: 30s
    input_series:
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="warming"}'
        values: '0x60 2x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="warming"}'
        values: '0x60 2x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="ready"}'
        values: '2x60 0x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="warming"}'
        values: '0x60 2x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="eu"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 32m
        alertname: HomeWithoutReadyNodes
        exp_alerts: []
      - eval_time: 35m
        alertname: HomeWithoutReadyNodes
        exp_alerts:
          - exp_labels:
              severity: page
              region: eu
            exp_annotations:
              summary: 'eu has nodes, but none is ready'
              description: 'A region''s nodes are running and not evacuated, but none has been ready for 3 minutes. Other regions write the punches of its companies.'
              runbook_url: RUNBOOK.md#homewithoutreadynodes
      - eval_time: 35m
        alertname: RegionUnreachable
        exp_alerts: []
  - name: a rolling restart keeps one node ready
    interval: 30s
    input_series:
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="ready"}'
        values: '2x60 1x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="warming"}'
        values: '0x60 1x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="ready"}'
        values: '2x60 1x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="warming"}'
        values: '0x60 1x140'
      - series: 'punchclock_region_nodes{cloud_region="us",instance="us2",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="ready"}'
        values: '2x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="warming"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="us",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="ready"}'
        values: '2x60 1x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="warming"}'
        values: '0x60 1x140'
      - series: 'punchclock_region_nodes{cloud_region="eu",instance="eu1",region="eu",state="draining"}'
        values: '0x200'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="eu"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 60m
        alertname: HomeWithoutReadyNodes
        exp_alerts: []
      - eval_time: 60m
        alertname: RegionUnreachable
        exp_alerts: []
  - name: no metrics arrive any more
    interval: 30s
    input_series:
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1"}'
        values: '1x60 stale'
    alert_rule_test:
      - eval_time: 29m
        alertname: NoNodeReports
        exp_alerts: []
      - eval_time: 36m
        alertname: NoNodeReports
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'No Punchclock node reports metrics'
              description: 'No node metrics have arrived for 5 minutes. Either all nodes or the monitoring are down.'
              runbook_url: RUNBOOK.md#nonodereports
  - name: no metrics arrive any more, and another region was evacuated
    interval: 30s
    input_series:
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1"}'
        values: '1x60 stale'
      - series: 'punchclock_node_ready{cloud_region="eu",instance="eu1"}'
        values: '0x60 stale'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="us"}'
        values: '0x60 stale'
      - series: 'punchclock_region_evacuated{cloud_region="us",instance="us1",region="eu"}'
        values: '1x60 stale'
    alert_rule_test:
      - eval_time: 40m
        alertname: NoNodeReports
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'No Punchclock node reports metrics'
              description: 'No node metrics have arrived for 5 minutes. Either all nodes or the monitoring are down.'
              runbook_url: RUNBOOK.md#nonodereports
  - name: a region with its own Prometheus was evacuated and then stopped
    interval: 30s
    input_series:
      - series: 'punchclock_node_ready{cloud_region="eu",instance="eu1"}'
        values: '1x40 0x20 stale'
      - series: 'punchclock_region_evacuated{cloud_region="eu",instance="eu1",region="eu"}'
        values: '0x40 1x20 stale'
      - series: 'punchclock_region_evacuated{cloud_region="eu",instance="eu1",region="us"}'
        values: '0x60 stale'
    alert_rule_test:
      - eval_time: 80m
        alertname: NoNodeReports
        exp_alerts: []
  - name: the circuit breaker of a home opens on both nodes that get its punches
    interval: 30s
    input_series:
      - series: 'punchclock_batch_circuit_open{cloud_region="us",instance="us1",job="punchclock",home_region="eu",kind="database"}'
        values: '0x20 1x60'
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1",job="punchclock"}'
        values: '1x80'
      - series: 'punchclock_batch_circuit_open{cloud_region="us",instance="us2",job="punchclock",home_region="eu",kind="database"}'
        values: '0x20 1x60'
      - series: 'punchclock_node_ready{cloud_region="us",instance="us2",job="punchclock"}'
        values: '1x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: HomeCircuitOpen
        exp_alerts: []
      - eval_time: 12m
        alertname: HomeCircuitOpen
        exp_alerts:
          - exp_labels:
              severity: page
              home_region: eu
            exp_annotations:
              summary: '2 nodes cannot write punches of eu'
              description: 'For a minute, at least one ready node has failed every write for one home. The node''s circuit breaker for that home is open, so the home''s punches get an immediate 503. Other homes have their own breakers, but on PostgreSQL all homes share the primary and usually fail together.'
              runbook_url: RUNBOOK.md#homecircuitopen
  - name: the breaker closed when the database came back
    interval: 30s
    input_series:
      - series: 'punchclock_batch_circuit_open{cloud_region="us",instance="us1",job="punchclock",home_region="eu",kind="database"}'
        values: '0x20 1x1 0x60'
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1",job="punchclock"}'
        values: '1x82'
    alert_rule_test:
      - eval_time: 10m30s
        alertname: HomeCircuitOpen
        exp_alerts: []
      - eval_time: 12m
        alertname: HomeCircuitOpen
        exp_alerts: []
  - name: one node alone does not reach the database, and is not ready; another batcher forwards to a peer
    interval: 30s
    input_series:
      - series: 'punchclock_batch_circuit_open{cloud_region="us",instance="us1",job="punchclock",home_region="eu",kind="database"}'
        values: '1x80'
      - series: 'punchclock_node_ready{cloud_region="us",instance="us1",job="punchclock"}'
        values: '0x80'
      - series: 'punchclock_batch_circuit_open{cloud_region="us",instance="us2",job="punchclock",home_region="eu",kind="peer"}'
        values: '1x80'
      - series: 'punchclock_node_ready{cloud_region="us",instance="us2",job="punchclock"}'
        values: '1x80'
    alert_rule_test:
      - eval_time: 30m
        alertname: HomeCircuitOpen
        exp_alerts: []
