# The weekly check of backups. Fewer rounds than a server has make the test fast.
rule_files:
  - ../alerts.yaml
evaluation_interval: 1h
tests:
  - name: the check of the backups succeeds twice and then finds differences
    interval: 1h
    input_series:
      - series: 'sys_uptime{job="cockroachdb"}'
        values: '0+3600x1000'
      - series: 'punchclock_backup_verified{job="punchclock-backup"}'
        values: '_x26 93600 _x167 698400 _x400'
    alert_rule_test:
      - eval_time: 9d
        alertname: BackupNotVerified
        exp_alerts: []
      - eval_time: 15d
        alertname: BackupNotVerified
        exp_alerts: []
      - eval_time: 17d
        alertname: BackupNotVerified
        exp_alerts: &ticket
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'No backup was found complete for more than 8 days'
              description: 'CockroachDB only. The weekly test restore has not succeeded in 8 days. After you change the primary region, the ticket stays open until a test restore there succeeds.'
              runbook_url: RUNBOOK.md#backupnotverified
      - eval_time: 40d
        alertname: BackupNotVerified
        exp_alerts: *ticket
  - name: the check has never succeeded
    interval: 1h
    input_series:
      - series: 'sys_uptime{job="cockroachdb"}'
        values: '0+3600x240'
    alert_rule_test:
      - eval_time: 7d
        alertname: BackupNotVerified
        exp_alerts: []
      - eval_time: 9d
        alertname: BackupNotVerified
        exp_alerts: *ticket
