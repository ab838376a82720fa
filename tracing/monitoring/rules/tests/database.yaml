# CockroachDB, certificates and its licence. Time begins at 0 in these tests.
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
  - name: ranges lose their quorum
    interval: 30s
    input_series:
      - series: 'ranges_unavailable{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '0x10 3x60'
      - series: 'ranges_unavailable{instance="db2",store="2"}'
        values: '0x10 1x60'
    alert_rule_test:
      - eval_time: 6m
        alertname: DatabaseRangesUnavailable
        exp_alerts: []
      - eval_time: 8m
        alertname: DatabaseRangesUnavailable
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: '4 ranges of the database have no quorum'
              description: 'CockroachDB only. For 2 minutes, some ranges have had no quorum and can be neither read nor written. This fires even without traffic.'
              runbook_url: RUNBOOK.md#databaserangesunavailable
  - name: a region hands over its leases
    interval: 30s
    input_series:
      - series: 'ranges_unavailable{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '0x10 30x1 0x60'
    alert_rule_test:
      - eval_time: 5m30s
        alertname: DatabaseRangesUnavailable
        exp_alerts: []
      - eval_time: 8m
        alertname: DatabaseRangesUnavailable
        exp_alerts: []
  - name: no room for new replicas
    interval: 30s
    input_series:
      - series: 'ranges_underreplicated{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '12x200'
    alert_rule_test:
      - eval_time: 59m
        alertname: DatabaseUnderReplicated
        exp_alerts: []
      - eval_time: 61m
        alertname: DatabaseUnderReplicated
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: '12 ranges of the database have too few replicas'
              description: 'CockroachDB only. Ranges have had too few replicas for 60 minutes, for example after the loss of a region.'
              runbook_url: RUNBOOK.md#databaseunderreplicated
  - name: a lost server was replaced
    interval: 30s
    input_series:
      - series: 'ranges_underreplicated{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '40-1x40 0x160'
    alert_rule_test:
      - eval_time: 19m
        alertname: DatabaseUnderReplicated
        exp_alerts: []
      - eval_time: 80m
        alertname: DatabaseUnderReplicated
        exp_alerts: []
  - name: a disk fills
    interval: 30s
    input_series:
      - series: 'capacity{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '1000x400'
      - series: 'capacity_available{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '300-1x300'
    alert_rule_test:
      - eval_time: 50m
        alertname: DatabaseDiskFills
        exp_alerts: []
      - eval_time: 60m
        alertname: DatabaseDiskFills
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: db1
            exp_annotations:
              summary: 'db1 has 18% of its disk left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
      - eval_time: 120m
        alertname: DatabaseDiskFills
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: db1
            exp_annotations:
              summary: 'db1 has 6% of its disk left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
          - exp_labels:
              severity: page
              instance: db1
            exp_annotations:
              summary: 'db1 has 6% of its disk left'
              description: 'A disk has under 25% (ticket) or 10% (page) free. On a full disk, PostgreSQL takes no punches and may stop. A CockroachDB server stops, and its data is then copied to the other servers, which fills their disks.'
              runbook_url: RUNBOOK.md#databasediskfills
  - name: a disk with room
    interval: 30s
    input_series:
      - series: 'capacity{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '1000x200'
      - series: 'capacity_available{instance="db1",job="cockroachdb",cloud_region="us",store="1"}'
        values: '600x200'
    alert_rule_test:
      - eval_time: 90m
        alertname: DatabaseDiskFills
        exp_alerts: []
  - name: a peer certificate was not renewed, and a certificate of the database ends sooner
    interval: 30s
    input_series:
      - series: 'punchclock_certificate_expiry_seconds{cloud_region="us",instance="us1",certificate="peer"}'
        values: '864000x60'
      - series: 'punchclock_certificate_expiry_seconds{cloud_region="us",instance="us2",certificate="peer"}'
        values: '5184000x60'
      - series: 'security_certificate_expiration_node{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '86400x60'
      - series: 'security_certificate_expiration_ca{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: CertificateExpires
        exp_alerts: []
      - eval_time: 20m
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: us
              certificate: peer
            exp_annotations:
              summary: 'The peer certificate in us ends in 9d 23h 40m 0s'
              description: 'A certificate expires within 14 days (ticket) or 2 days (page). Once it has expired, new connections fail.'
              runbook_url: RUNBOOK.md#certificateexpires
          - exp_labels:
              severity: ticket
              cloud_region: us
              certificate: cockroachdb node
            exp_annotations:
              summary: 'The cockroachdb node certificate in us ends in 23h 40m 0s'
              description: 'A certificate expires within 14 days (ticket) or 2 days (page). Once it has expired, new connections fail.'
              runbook_url: RUNBOOK.md#certificateexpires
          - exp_labels:
              severity: page
              cloud_region: us
              certificate: cockroachdb node
            exp_annotations:
              summary: 'The cockroachdb node certificate in us ends in 23h 40m 0s'
              description: 'A certificate expires within 14 days (ticket) or 2 days (page). Once it has expired, new connections fail.'
              runbook_url: RUNBOOK.md#certificateexpires
  - name: renewed certificates
    interval: 30s
    input_series:
      - series: 'punchclock_certificate_expiry_seconds{cloud_region="us",instance="us1",certificate="peer"}'
        values: '864000x10 7776000x50'
      - series: 'security_certificate_expiration_node{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '7776000x60'
      - series: 'security_certificate_expiration_ca{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '77760000x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: CertificateExpires
        exp_alerts: []
  - name: a licence for two more days
    interval: 30s
    input_series:
      - series: 'seconds_until_license_expiry{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '172800-30x200'
    alert_rule_test:
      - eval_time: 30m
        alertname: DatabaseLicenceEnds
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'The database''s licence ends within 3 days, or the database throttles already'
              description: 'CockroachDB''s licence is missing or expires within 30 days. The ticket becomes a page 3 days before the expiry, or when CockroachDB already limits the cluster to five concurrent transactions.'
              runbook_url: RUNBOOK.md#databaselicenceends
      - eval_time: 90m
        alertname: DatabaseLicenceEnds
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'The database''s licence has 1d 22h 30m 0s left'
              description: 'CockroachDB''s licence is missing or expires within 30 days. The ticket becomes a page 3 days before the expiry, or when CockroachDB already limits the cluster to five concurrent transactions.'
              runbook_url: RUNBOOK.md#databaselicenceends
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'The database''s licence ends within 3 days, or the database throttles already'
              description: 'CockroachDB''s licence is missing or expires within 30 days. The ticket becomes a page 3 days before the expiry, or when CockroachDB already limits the cluster to five concurrent transactions.'
              runbook_url: RUNBOOK.md#databaselicenceends
  - name: no licence, and no throttling yet
    interval: 30s
    input_series:
      - series: 'seconds_until_license_expiry{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '0x200'
      - series: 'punchclock_database_retries_total{instance="us1",cause="licence"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 90m
        alertname: DatabaseLicenceEnds
        exp_alerts:
          - exp_labels:
              severity: ticket
            exp_annotations:
              summary: 'The database''s licence has 0s left'
              description: 'CockroachDB''s licence is missing or expires within 30 days. The ticket becomes a page 3 days before the expiry, or when CockroachDB already limits the cluster to five concurrent transactions.'
              runbook_url: RUNBOOK.md#databaselicenceends
  - name: throttled
    interval: 30s
    input_series:
      - series: 'seconds_until_license_expiry{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '0x200'
      - series: 'punchclock_database_retries_total{instance="us1",cause="licence"}'
        values: '0x20 0+1x100'
    alert_rule_test:
      - eval_time: 15m
        alertname: DatabaseLicenceEnds
        exp_alerts:
          - exp_labels:
              severity: page
            exp_annotations:
              summary: 'The database''s licence ends within 3 days, or the database throttles already'
              description: 'CockroachDB''s licence is missing or expires within 30 days. The ticket becomes a page 3 days before the expiry, or when CockroachDB already limits the cluster to five concurrent transactions.'
              runbook_url: RUNBOOK.md#databaselicenceends
  - name: a licence for a year, and retries for other causes
    interval: 30s
    input_series:
      - series: 'seconds_until_license_expiry{instance="db1",job="cockroachdb",cloud_region="us"}'
        values: '31536000-30x200'
      - series: 'punchclock_database_retries_total{instance="us1",cause="timeout"}'
        values: '0+9x200'
      - series: 'punchclock_database_retries_total{instance="us1",cause="licence"}'
        values: '0x200'
    alert_rule_test:
      - eval_time: 90m
        alertname: DatabaseLicenceEnds
        exp_alerts: []
  - name: the database lost its quorum at night, and its own metrics do not show it
    interval: 30s
    input_series:
      - series: 'punchclock_database_last_success_age_seconds{cloud_region="eu",instance="eu1"}'
        values: '0.5x20 30+30x20'
      - series: 'punchclock_database_last_success_age_seconds{cloud_region="eu",instance="eu2"}'
        values: '0.5x20 30+30x20'
      - series: 'punchclock_database_last_success_age_seconds{cloud_region="us",instance="us1"}'
        values: '0.5x40'
    alert_rule_test:
      - eval_time: 12m
        alertname: DatabaseDoesNotAnswer
        exp_alerts: []
      - eval_time: 13m
        alertname: DatabaseDoesNotAnswer
        exp_alerts:
          - exp_labels:
              severity: page
              cloud_region: eu
            exp_annotations:
              summary: 'Nodes of eu could not read the database for 3m 0s'
              description: 'For 2 minutes, most nodes of a region have been unable to read the database: it has lost quorum or is unreachable. This fires even without traffic, and even if CockroachDB reports no unavailable range.'
              runbook_url: RUNBOOK.md#databasedoesnotanswer
  - name: a database region hands over, and one node does not reach the database
    interval: 30s
    input_series:
      - series: 'punchclock_database_last_success_age_seconds{cloud_region="eu",instance="eu1"}'
        values: '0.5x20 20 0.5x20'
      - series: 'punchclock_database_last_success_age_seconds{cloud_region="eu",instance="eu2"}'
        values: '0.5x20 20 0.5x20'
      - series: 'punchclock_database_last_success_age_seconds{cloud_region="eu",instance="eu3"}'
        values: '0.5x20 30+30x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: DatabaseDoesNotAnswer
        exp_alerts: []
      - eval_time: 20m
        alertname: DatabaseDoesNotAnswer
        exp_alerts: []
  - name: a database server ends, another restarts
    interval: 30s
    input_series:
      - series: 'up{job="cockroachdb",cloud_region="eu",instance="eu-db1"}'
        values: '1x20 0x60'
      - series: 'up{job="cockroachdb",cloud_region="eu",instance="eu-db2"}'
        values: '1x20 0x20 1x40'
    alert_rule_test:
      - eval_time: 24m
        alertname: DatabaseHostGone
        exp_alerts: []
      - eval_time: 26m
        alertname: DatabaseHostGone
        exp_alerts:
          - exp_labels:
              severity: ticket
              cloud_region: eu
              instance: eu-db1
              job: cockroachdb
            exp_annotations:
              summary: 'eu-db1 does not answer: a database server'
              description: 'CockroachDB only. Prometheus has not reached a database server for 15 minutes. If another server is lost, some ranges may lose their quorum.'
              runbook_url: RUNBOOK.md#databasehostgone
