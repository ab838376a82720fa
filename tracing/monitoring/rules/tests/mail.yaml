# E-mail that a node cannot hand over.
rule_files:
  - ../recording.yaml
  - ../alerts.yaml
evaluation_interval: 1m
tests:
  - name: n1 reaches no server, n2 may not relay, n3 has one full mailbox among many, and n4 fails once
    interval: 1m
    input_series:
      - series: 'punchclock_mail_messages_total{instance="n1",outcome="failed"}'
        values: '0+1x120'
      - series: 'punchclock_mail_messages_total{instance="n2",outcome="rejected"}'
        values: '0 1x31 2x31 3x31 4x31'
      - series: 'punchclock_mail_messages_total{instance="n2",outcome="sent"}'
        values: '7x120'
      - series: 'punchclock_mail_messages_total{instance="n3",outcome="rejected"}'
        values: '0 1x31 2x31 3x31 4x31'
      - series: 'punchclock_mail_messages_total{instance="n3",outcome="sent"}'
        values: '0+1x120'
      - series: 'punchclock_mail_messages_total{instance="n4",outcome="failed"}'
        values: '0 1x120'
    alert_rule_test:
      - eval_time: 55m
        alertname: MailNotSent
        exp_alerts: []
      - eval_time: 65m
        alertname: MailNotSent
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: n1
            exp_annotations:
              summary: 'n1 cannot send e-mail'
              description: 'For an hour, all of a node''s attempts to send e-mail have failed. Unsent messages are dropped after 48 hours.'
              runbook_url: RUNBOOK.md#mailnotsent
          - exp_labels:
              severity: ticket
              instance: n2
            exp_annotations:
              summary: 'n2 cannot send e-mail'
              description: 'For an hour, all of a node''s attempts to send e-mail have failed. Unsent messages are dropped after 48 hours.'
              runbook_url: RUNBOOK.md#mailnotsent
  - name: n1 postpones old messages for 20 minutes
    interval: 1m
    input_series:
      - series: 'punchclock_mail_stuck_total{instance="n1"}'
        values: '0+1x20 20x40'
    alert_rule_test:
      - eval_time: 15m
        alertname: MailStuck
        exp_alerts:
          - exp_labels:
              severity: ticket
              instance: n1
            exp_annotations:
              summary: 'E-mail is stuck on n1'
              description: 'E-mail has waited an hour to be sent. It is dropped after 48 hours.'
              runbook_url: RUNBOOK.md#mailstuck
      - eval_time: 55m
        alertname: MailStuck
        exp_alerts: []
