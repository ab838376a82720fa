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
              description: 'For 2 minutes, PostgreSQL''s `synchronous_standby_names` has been empty, although there is a sign of replication: a connected standby, a physical replication slot, or a second server in `--database-url`. Punches get receipts when only the primary has them, so a failover can lose them.'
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
              description: 'For 2 minutes, fewer standbys have been connected to the primary than `synchronous_standby_names` requires. Commits wait, so punches get 503.'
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
              description: 'For 2 minutes, no host in a node''s `--database-url` has accepted writes: they are standbys, or the primary does not answer and no standby has been promoted.'
              runbook_url: RUNBOOK.md#noprimary
      - eval_time: 21m
        alertname: NoPrimary
        exp_alerts: []
