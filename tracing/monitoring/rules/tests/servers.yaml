# Servers of the database that will be in trouble soon.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: a clock drifts
    interval: 1m
    input_series:
      - series: 'clock_offset_meannanos{cloud_region="us",instance="db1"}'
        values: '-250000000x20'
      - series: 'clock_offset_meannanos{cloud_region="us",instance="db2"}'
        values: '50000000x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: DatabaseClockOff
        exp_alerts: []
      - eval_time: 10m
        alertname: DatabaseClockOff
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: db1
            exp_annotations:
              summary: 'The clock of db1 is 0.25 s away from those of other database servers'
              description: 'CockroachDB only. A database server''s clock differs from those of the other servers by over 0.2 s. At 0.4 s the server shuts down.'
              runbook_url: RUNBOOK.md#databaseclockoff
  - name: a server has no time left, and another one has a rush
    interval: 1m
    input_series:
      - series: 'sys_cpu_combined_percent_normalized{cloud_region="us",instance="db1"}'
        values: '0.7x200'
      - series: 'sys_cpu_combined_percent_normalized{cloud_region="us",instance="db2"}'
        values: '0.3x100 1x30 0.3x70'
    alert_rule_test:
      - eval_time: 150m
        alertname: DatabaseBusy
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: db1
            exp_annotations:
              summary: 'The processors of db1 were busy for 70% of 2 h'
              description: 'CockroachDB only. A database server averaged over 60% CPU for two hours, which leaves too little for the next rush.'
              runbook_url: RUNBOOK.md#databasebusy
  - name: half of the time is left
    interval: 1m
    input_series:
      - series: 'sys_cpu_combined_percent_normalized{cloud_region="us",instance="db1"}'
        values: '0.5x200'
    alert_rule_test:
      - eval_time: 150m
        alertname: DatabaseBusy
        exp_alerts: []
  - name: a disk cannot keep up
    interval: 1m
    input_series:
      - series: 'storage_l0_sublevels{cloud_region="us",instance="db1"}'
        values: '30x30'
      - series: 'storage_write_stalls{cloud_region="us",instance="db1"}'
        values: '0x30'
      - series: 'storage_l0_sublevels{cloud_region="us",instance="db2"}'
        values: '3x30'
      - series: 'storage_write_stalls{cloud_region="us",instance="db2"}'
        values: '7x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: DatabaseDiskSlow
        exp_alerts: []
      - eval_time: 15m
        alertname: DatabaseDiskSlow
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              instance: db1
            exp_annotations:
              summary: 'The disk of db1 is too slow for its writes'
              description: 'CockroachDB only. For 10 minutes, a server''s disk has not kept up, so CockroachDB throttles its writes. That delays the punches of every home whose ranges the server leads.'
              runbook_url: RUNBOOK.md#databasediskslow
  - name: requests wait for a latch
    interval: 1m
    input_series:
      - series: 'requests_slow_raft{cloud_region="us",instance="db1"}'
        values: '0x30'
      - series: 'requests_slow_latch{cloud_region="us",instance="db1"}'
        values: '2x30'
      - series: 'requests_slow_lease{cloud_region="us",instance="db1"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 3m
        alertname: DatabaseRequestsHang
        exp_alerts: []
      - eval_time: 10m
        alertname: DatabaseRequestsHang
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: db1
            exp_annotations:
              summary: '2 requests hang in db1'
              description: 'CockroachDB only. Requests have been stuck in a live server for 5 minutes, because of a lost quorum, a hung disk or a lock.'
              runbook_url: RUNBOOK.md#databaserequestshang
