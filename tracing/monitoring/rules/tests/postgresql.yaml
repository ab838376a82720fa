# The backups and the disk of PostgreSQL.
rule_files:
  - ../alerts.yaml
evaluation_interval: 10m
tests:
  - name: backups and their copies stop after the first hour
    interval: 5m
    input_series:
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="local"}'
        values: '3600x312'
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="copy"}'
        values: '3600x312'
    alert_rule_test:
      - eval_time: 12h
        alertname: BackupTooOld
        exp_alerts: []
      - eval_time: 13h30m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
            exp_annotations:
              summary: 'No backup of PostgreSQL for more than 12 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
      - eval_time: 13h30m
        alertname: BackupNotCopied
        exp_alerts: []
      - eval_time: 25h30m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
            exp_annotations:
              summary: 'No backup of PostgreSQL for more than 12 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
          - exp_labels:
              severity: page
              engine: postgresql
            exp_annotations:
              summary: 'No backup of PostgreSQL for more than 24 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
  - name: the last backup is dated a year ahead
    interval: 5m
    input_series:
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="local"}'
        values: '31536000x312'
    alert_rule_test:
      - eval_time: 25h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
            exp_annotations:
              summary: 'No backup of PostgreSQL for more than 12 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
          - exp_labels:
              severity: page
              engine: postgresql
            exp_annotations:
              summary: 'No backup of PostgreSQL for more than 24 hours'
              description: 'No backup has succeeded for 6 hours on CockroachDB, or 12 hours on PostgreSQL. The ticket becomes a page after 24 hours. If the database is lost, devices must resend all punches since the last backup.'
              runbook_url: RUNBOOK.md#backuptooold
  - name: backups go on, and the last copy is dated a year ahead
    interval: 5m
    input_series:
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="local"}'
        values: '0+300x156'
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="copy"}'
        values: '31536000x156'
    alert_rule_test:
      - eval_time: 13h
        alertname: BackupNotCopied
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
            exp_annotations:
              summary: 'No backup has reached the second disk for more than 12 hours'
              description: 'PostgreSQL''s backups succeed, but none has been copied to the second disk in 12 hours.'
              runbook_url: RUNBOOK.md#backupnotcopied
  - name: backups go on, and the second disk has never had one
    interval: 5m
    input_series:
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="local"}'
        values: '0+300x156'
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="copy"}'
        values: '0x156'
    alert_rule_test:
      - eval_time: 13h
        alertname: BackupTooOld
        exp_alerts: []
      - eval_time: 13h
        alertname: BackupNotCopied
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
            exp_annotations:
              summary: 'No backup has reached the second disk for more than 12 hours'
              description: 'PostgreSQL''s backups succeed, but none has been copied to the second disk in 12 hours.'
              runbook_url: RUNBOOK.md#backupnotcopied
  - name: a disk beside a node fills, and so does one that node_exporter reports
    interval: 5m
    input_series:
      - series: 'punchclock_database_disk_free_ratio{instance="n1"}'
        values: '0.5x5 0.2x11 0.05x6'
      - series: 'node_filesystem_avail_bytes{instance="db1",job="postgresql",fstype="ext4",mountpoint="/var/lib/postgresql"}'
        values: '50x17 5x6'
      - series: 'node_filesystem_size_bytes{instance="db1",job="postgresql",fstype="ext4",mountpoint="/var/lib/postgresql"}'
        values: '100x24'
      - series: 'node_filesystem_avail_bytes{instance="db2",job="postgresql",fstype="ext4",mountpoint="/boot"}'
        values: '1x24'
      - series: 'node_filesystem_size_bytes{instance="db2",job="postgresql",fstype="ext4",mountpoint="/boot"}'
        values: '100x24'
      - series: 'node_filesystem_avail_bytes{instance="db2",job="postgresql",fstype="squashfs",mountpoint="/snap/core"}'
        values: '0x24'
      - series: 'node_filesystem_size_bytes{instance="db2",job="postgresql",fstype="squashfs",mountpoint="/snap/core"}'
        values: '100x24'
      - series: 'node_filesystem_avail_bytes{instance="web",job="node",fstype="ext4",mountpoint="/"}'
        values: '1x24'
      - series: 'node_filesystem_size_bytes{instance="web",job="node",fstype="ext4",mountpoint="/"}'
        values: '100x24'
    alert_rule_test:
      - eval_time: 50m
        alertname: DatabaseDiskFills
        exp_alerts: []
      - eval_time: 1h10m
        alertname: DatabaseDiskFills
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
              instance: n1
            exp_annotations:
              summary: 'The disk of PostgreSQL at n1 has 20% left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
      - eval_time: 1h50m
        alertname: DatabaseDiskFills
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
              instance: n1
            exp_annotations:
              summary: 'The disk of PostgreSQL at n1 has 5% left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
          - exp_labels:
              severity: page
              engine: postgresql
              instance: n1
            exp_annotations:
              summary: 'The disk of PostgreSQL at n1 has 5% left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
          - exp_labels:
              severity: page
              engine: postgresql
              instance: db1
            exp_annotations:
              summary: 'The disk of PostgreSQL at db1 has 5% left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
  - name: no backup has ever been recorded
    interval: 5m
    input_series:
      - series: 'punchclock_database_replication{instance="n1",state="synchronous"}'
        values: '1x156'
    alert_rule_test:
      - eval_time: 11h
        alertname: BackupMissing
        exp_alerts: []
      - eval_time: 13h
        alertname: BackupMissing
        exp_alerts:
          - exp_labels:
              severity: ticket
              engine: postgresql
            exp_annotations:
              summary: 'No backup of PostgreSQL has been recorded'
              description: 'Nodes have run for 12 hours, and PostgreSQL has no recorded backup.'
              runbook_url: RUNBOOK.md#backupmissing
  - name: the first backup comes after nine hours
    interval: 5m
    input_series:
      - series: 'punchclock_database_replication{instance="n1",state="single"}'
        values: '1x156'
      - series: 'punchclock_backup_last_success_seconds{instance="n1",place="local"}'
        values: '_x108 32400x48'
    alert_rule_test:
      - eval_time: 13h
        alertname: BackupMissing
        exp_alerts: []
  - name: CockroachDB has alerts of its own
    interval: 5m
    input_series:
      - series: 'punchclock_database_replication{instance="n1",state="single"}'
        values: '0x156'
    alert_rule_test:
      - eval_time: 13h
        alertname: BackupMissing
        exp_alerts: []
