# The replication of PostgreSQL, as the nodes see it.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: each state lasts a minute in a failover, later ten minutes, and ends
    interval: 1m
    input_series:
      - series: 'punchclock_database_replication{cloud_region="eu-west",instance="n1",state="asynchronous"}'
        values: '0 1 1 0x6 1x9 0x5'
      - series: 'punchclock_database_replication{cloud_region="us-east",instance="n2",state="asynchronous"}'
        values: '0x25'
      - series: 'punchclock_database_replication{cloud_region="eu-west",instance="n1",state="no_standby"}'
        values: '0 1 1 0x6 1x9 0x5'
      - series: 'punchclock_database_replication{cloud_region="us-east",instance="n2",state="no_standby"}'
        values: '0x25'
      - series: 'punchclock_database_replication{cloud_region="eu-west",instance="n1",state="no_primary"}'
        values: '0 1 1 0x6 1x9 0x5'
      - series: 'punchclock_database_replication{cloud_region="us-east",instance="n2",state="no_primary"}'
        values: '0x25'
    alert_rule_test:
      - eval_time: 2m
        alertname: ReplicationAsynchronous
        exp_alerts: []
      - eval_time: 13m
        alertname: ReplicationAsynchronous
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'PostgreSQL replicates asynchronously'
              description: 'For 2 minutes the primary has committed without waiting for a standby. Punches get receipts, but a failover can lose acknowledged punches.'
              runbook_url: RUNBOOK.md#replicationasynchronous
      - eval_time: 21m
        alertname: ReplicationAsynchronous
        exp_alerts: []
      - eval_time: 2m
        alertname: NoSynchronousStandby
        exp_alerts: []
      - eval_time: 13m
        alertname: NoSynchronousStandby
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'PostgreSQL has no synchronous standby'
              description: 'For 2 minutes the standbys that commits wait for have not been connected to the primary. No punch gets a receipt. Devices keep their punches.'
              runbook_url: RUNBOOK.md#nosynchronousstandby
      - eval_time: 21m
        alertname: NoSynchronousStandby
        exp_alerts: []
      - eval_time: 2m
        alertname: NoPrimary
        exp_alerts: []
      - eval_time: 13m
        alertname: NoPrimary
        exp_alerts:
          - exp_labels:
              severity: page
              cloud_region: eu-west
            exp_annotations:
              summary: 'Nodes of eu-west reach no primary of PostgreSQL'
              description: 'For 2 minutes the database URL of nodes in eu-west has led to no server that accepts writes. These nodes cannot write punches.'
              runbook_url: RUNBOOK.md#noprimary
      - eval_time: 21m
        alertname: NoPrimary
        exp_alerts: []
