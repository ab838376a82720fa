# Backups of CockroachDB. Time begins at 0 in these tests, so the series begin days later.
rule_files:
  - ../alerts.yaml
evaluation_interval: 5m
tests:
  - name: the schedule breaks after two hours
    interval: 10m
    input_series:
      # One of three backups is finished in this region, here by two servers in turn.
      - series: 'schedules_BACKUP_last_completed_time{instance="db1"}'
        values: '0 600 600 600 2400 2400 2400 4200 4200 4200 6000 6000 6000x200'
      - series: 'schedules_BACKUP_last_completed_time{instance="db2"}'
        values: '0x5 3000x2 4800x2 7200x200'
      - series: 'sys_uptime{instance="db1"}'
        values: '0+600x200'
      - series: 'schedules_BACKUP_failed{instance="db1"}'
        values: '0x12 1 2 3 4x200'
    alert_rule_test:
      - eval_time: 1h50m
        alertname: BackupTooOld
        exp_alerts: []
      - eval_time: 1h50m
        alertname: BackupFailed
        exp_alerts: []
      - eval_time: 3h
        alertname: BackupFailed
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: '4 backups of the database have failed'
              description: 'CockroachDB only. More than two backups failed in 6 hours. CockroachDB retries automatically.'
              runbook_url: RUNBOOK.md#backupfailed
      - eval_time: 8h
        alertname: BackupTooOld
        exp_alerts: []
      - eval_time: 8h20m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'No backup of the database for more than 6 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
      - eval_time: 26h20m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'No backup of the database for more than 6 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'No backup of the database for more than 24 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
  - name: all servers are restarted one after the other, and have forgotten the last backup
    interval: 10m
    input_series:
      - series: 'schedules_BACKUP_last_completed_time{instance="db1"}'
        values: '0+600x48 0x3'
      - series: 'sys_uptime{instance="db2"}'
        values: '86400x60'
      - series: 'schedules_BACKUP_failed{instance="db1"}'
        values: '0x24 1x24 0x3'
    alert_rule_test:
      - eval_time: 8h30m
        alertname: BackupTooOld
        exp_alerts: []
      - eval_time: 8h30m
        alertname: BackupFailed
        exp_alerts: []
  - name: a backup is dated a year ahead, and the next one succeeds after 26 hours
    interval: 5m
    input_series:
      - series: 'schedules_BACKUP_last_completed_time{instance="db1"}'
        values: '0 600 31536000x310 93900+300x24'
      - series: 'sys_uptime{instance="db1"}'
        values: '0+300x336'
    alert_rule_test:
      - eval_time: 25h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'No backup of the database for more than 6 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'No backup of the database for more than 24 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
      - eval_time: 27h
        alertname: BackupTooOld
        exp_alerts: []
