# The keys of gossip.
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
  - name: an unfinished rotation
    interval: 30s
    input_series:
      - series: 'punchclock_gossip_keys_mismatch{instance="us1"}'
        values: '0x10 2x60'
      - series: 'punchclock_gossip_keys_mismatch{instance="eu1"}'
        values: '0x10 4x60'
      - series: 'punchclock_gossip_keys_reloads_total{instance="us1",outcome="failed"}'
        values: '0x80'
    alert_rule_test:
      - eval_time: 19m
        alertname: GossipKeysDiffer
        exp_alerts: []
      - eval_time: 21m
        alertname: GossipKeysDiffer
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'Gossip keys differ between nodes, or a node cannot read its keyring'
              description: 'For 15 minutes nodes have had different gossip keys, or one cannot read its key file. Gossip still works, but the next rotation step could split the cluster.'
              runbook_url: RUNBOOK.md#gossipkeysdiffer
  - name: a file that cannot be read
    interval: 30s
    input_series:
      - series: 'punchclock_gossip_keys_mismatch{instance="us1"}'
        values: '0x80'
      - series: 'punchclock_gossip_keys_reloads_total{instance="us1",outcome="failed"}'
        values: '0x10 0+30x70'
    alert_rule_test:
      - eval_time: 19m
        alertname: GossipKeysDiffer
        exp_alerts: []
      - eval_time: 30m
        alertname: GossipKeysDiffer
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'Gossip keys differ between nodes, or a node cannot read its keyring'
              description: 'For 15 minutes nodes have had different gossip keys, or one cannot read its key file. Gossip still works, but the next rotation step could split the cluster.'
              runbook_url: RUNBOOK.md#gossipkeysdiffer
  - name: a file that could not be read for a minute
    interval: 30s
    input_series:
      - series: 'punchclock_gossip_keys_mismatch{instance="us1"}'
        values: '0x80'
      - series: 'punchclock_gossip_keys_reloads_total{instance="us1",outcome="failed"}'
        values: '0x10 0+30x2 60x70'
    alert_rule_test:
      - eval_time: 21m
        alertname: GossipKeysDiffer
        exp_alerts: []
      - eval_time: 22m
        alertname: GossipKeysDiffer
        exp_alerts: []
  - name: a rotation
    interval: 30s
    input_series:
      - series: 'punchclock_gossip_keys_mismatch{instance="us1"}'
        values: '0x10 2x5 0x60'
      - series: 'punchclock_gossip_keys_reloads_total{instance="us1",outcome="failed"}'
        values: '3x80'
      - series: 'punchclock_gossip_keys_reloads_total{instance="us1",outcome="changed"}'
        values: '0x10 3x70'
    alert_rule_test:
      - eval_time: 7m
        alertname: GossipKeysDiffer
        exp_alerts: []
      - eval_time: 30m
        alertname: GossipKeysDiffer
        exp_alerts: []
