# What nodes refuse and serve under overload.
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
  - name: a rush that is twice what the nodes can carry
    interval: 30s
    input_series:
      - series: 'punchclock_admission_requests_total{cloud_region="eu-west",instance="n1",class="interactive",outcome="admitted"}'
        values: '0+3000x120'
      - series: 'punchclock_admission_requests_total{cloud_region="eu-west",instance="n1",class="interactive",outcome="refused"}'
        values: '0x20 0+1000x100'
      - series: 'punchclock_admission_requests_total{cloud_region="us-east",instance="n2",class="interactive",outcome="admitted"}'
        values: '0+3000x120'
      - series: 'punchclock_admission_requests_total{cloud_region="us-east",instance="n2",class="interactive",outcome="refused"}'
        values: '0+3x120'
      - series: 'punchclock_admission_requests_total{cloud_region="us-east",instance="n2",class="read",outcome="refused"}'
        values: '0+3000x120'
      - series: 'punchclock_admission_largest_share_ratio{cloud_region="eu-west",instance="n1"}'
        values: '0.1x120'
    alert_rule_test:
      - eval_time: 14m
        alertname: PunchesShed
        exp_alerts: []
      - eval_time: 30m
        alertname: PunchesShed
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: 'Nodes of eu-west refuse 25% of the punches at the door'
              description: 'For 5 minutes, a region refused more than 1% of live punches for lack of CPU or database capacity. Live punches (class `interactive`) are those that people are making now, as opposed to uploads of stored punches.'
              runbook_url: RUNBOOK.md#punchesshed
      - eval_time: 30m
        alertname: CompanyFloods
        exp_alerts: []
  - name: one company floods, and in another region the only company has a rush
    interval: 30s
    input_series:
      - series: 'punchclock_admission_requests_total{cloud_region="eu-west",instance="n1",class="interactive",outcome="refused"}'
        values: '0+1000x120'
      - series: 'punchclock_admission_largest_share_ratio{cloud_region="eu-west",instance="n1"}'
        values: '0.1x20 0.8x100'
      - series: 'punchclock_admission_requests_total{cloud_region="us-east",instance="n2",class="interactive",outcome="refused"}'
        values: '0+1000x120'
      - series: 'punchclock_admission_largest_share_ratio{cloud_region="us-east",instance="n2"}'
        values: '1x120'
      - series: 'punchclock_admission_requests_total{cloud_region="ap-south",instance="n3",class="interactive",outcome="refused"}'
        values: '0x120'
      - series: 'punchclock_admission_largest_share_ratio{cloud_region="ap-south",instance="n3"}'
        values: '0.8x120'
    alert_rule_test:
      - eval_time: 14m
        alertname: CompanyFloods
        exp_alerts: []
      - eval_time: 30m
        alertname: CompanyFloods
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
            exp_annotations:
              summary: 'One company sends 80% of the punches to a node in eu-west, and nodes refuse punches'
              description: 'For 5 minutes, one company sent over half of a node''s punches while the region was shedding load. Nodes serve companies in turn, but the other companies lose throughput too, especially for punches from phones.'
              runbook_url: RUNBOOK.md#companyfloods
  - name: a level that was forgotten, and a rush in which nodes chose their own
    interval: 1m
    input_series:
      - series: 'punchclock_admission_level{cloud_region="eu-west",instance="n1",source="operator"}'
        values: '3x200'
      - series: 'punchclock_admission_level{cloud_region="eu-west",instance="n1",source="node"}'
        values: '0x30 3x40 0x130'
    alert_rule_test:
      - eval_time: 119m
        alertname: DegradedForLong
        exp_alerts: []
      - eval_time: 2h30m
        alertname: DegradedForLong
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu-west
              source: operator
            exp_annotations:
              summary: 'Level 3 has held in eu-west for 2 h, set by the operator'
              description: 'For 2 hours, nodes have run at a degradation level, at which they serve less in order to keep capacity for punches. Punches are accepted at every level.'
              runbook_url: RUNBOOK.md#degradedforlong
