# promtool test rules deploy/alerts/rules.test.yaml
# Each series stays at its limit for 20 minutes, exceeds it for 20, and recovers.
rule_files: [rules.yaml]
tests:
  - interval: 1m
    input_series:
      - { series: 'videoplatform_queue_age_seconds{instance="a"}', values: 900+0x19 901+0x19 900 }
      - { series: 'videoplatform_queue_age_seconds{instance="b"}', values: 900+0x19 901+0x19 900 }
    alert_rule_test:
      - { alertname: VideoPlatformQueueOld, eval_time: 29m, exp_alerts: [] }
      - alertname: VideoPlatformQueueOld
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A task has waited for a worker for more than 15 minutes.
              runbook: docs/administering/runbook.md#videoplatformqueueold
      - { alertname: VideoPlatformQueueOld, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_video_stuck{instance="a"}', values: 0+0x19 1+0x19 0 }
      - { series: 'videoplatform_video_stuck{instance="b"}', values: 0+0x19 1+0x19 0 }
    alert_rule_test:
      - { alertname: VideoPlatformVideosStuck, eval_time: 29m, exp_alerts: [] }
      - alertname: VideoPlatformVideosStuck
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A video has made no progress for an hour.
              runbook: docs/administering/runbook.md#videoplatformvideosstuck
      - { alertname: VideoPlatformVideosStuck, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_dead_letter_count{instance="a"}', values: 0+0x19 1+0x19 0 }
      - { series: 'videoplatform_dead_letter_count{instance="b"}', values: 0+0x19 1+0x19 0 }
    alert_rule_test:
      - { alertname: VideoPlatformDeadLetters, eval_time: 24m, exp_alerts: [] }
      - alertname: VideoPlatformDeadLetters
        eval_time: 25m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A job is in the dead letter queue.
              runbook: docs/administering/runbook.md#videoplatformdeadletters
      - { alertname: VideoPlatformDeadLetters, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_outbox_age_seconds{instance="a"}', values: 300+0x19 301+0x19 300 }
      - { series: 'videoplatform_outbox_age_seconds{instance="b"}', values: 300+0x19 301+0x19 300 }
    alert_rule_test:
      - { alertname: VideoPlatformOutboxOld, eval_time: 24m, exp_alerts: [] }
      - alertname: VideoPlatformOutboxOld
        eval_time: 25m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A message has waited for RabbitMQ for more than 5 minutes.
              runbook: docs/administering/runbook.md#videoplatformoutboxold
      - { alertname: VideoPlatformOutboxOld, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_disk_free_bytes{instance="a",folder="/data"}', values: 15+0x19 14+0x19 15 }
      - { series: 'videoplatform_disk_size_bytes{instance="a",folder="/data"}', values: 100+0x40 }
    alert_rule_test:
      - { alertname: VideoPlatformDiskLow, eval_time: 34m, exp_alerts: [] }
      - alertname: VideoPlatformDiskLow
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, folder: /data }
            exp_annotations:
              summary: Less than 15 % of the disk of /data is free at a.
              runbook: docs/administering/runbook.md#videoplatformdisklow
      - { alertname: VideoPlatformDiskLow, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_disk_free_bytes{instance="a",folder="/data"}', values: 5+0x19 4+0x19 5 }
      - { series: 'videoplatform_disk_size_bytes{instance="a",folder="/data"}', values: 100+0x40 }
    alert_rule_test:
      - { alertname: VideoPlatformDiskFull, eval_time: 21m, exp_alerts: [] }
      - alertname: VideoPlatformDiskFull
        eval_time: 22m
        exp_alerts:
          - exp_labels: { severity: critical, instance: a, folder: /data }
            exp_annotations:
              summary: Less than 5 % of the disk of /data is free at a.
              runbook: docs/administering/runbook.md#videoplatformdiskfull
      - { alertname: VideoPlatformDiskFull, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_backup_failed{instance="a"}', values: 0+0x19 1+0x19 0 }
      - { series: 'videoplatform_backup_failed{instance="b"}', values: 0+0x19 1+0x19 0 }
    alert_rule_test:
      - { alertname: VideoPlatformBackupFailed, eval_time: 21m, exp_alerts: [] }
      - alertname: VideoPlatformBackupFailed
        eval_time: 22m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The last backup failed.
              runbook: docs/administering/runbook.md#videoplatformbackupfailed
      - { alertname: VideoPlatformBackupFailed, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_backup_age_seconds{instance="a"}', values: 129600+0x19 129601+0x19 129600 }
      - { series: 'videoplatform_backup_age_seconds{instance="b"}', values: 129600+0x19 129601+0x19 129600 }
    alert_rule_test:
      - { alertname: VideoPlatformBackupOld, eval_time: 29m, exp_alerts: [] }
      - alertname: VideoPlatformBackupOld
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No backup has succeeded for 36 hours.
              runbook: docs/administering/runbook.md#videoplatformbackupold
      - { alertname: VideoPlatformBackupOld, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'up{job="videoplatform",instance="a"}', values: 1+0x19 0+0x19 1 }
      - { series: 'up{job="other",instance="b"}', values: 1+0x19 0+0x19 1 }
    alert_rule_test:
      - { alertname: VideoPlatformServiceDown, eval_time: 24m, exp_alerts: [] }
      - alertname: VideoPlatformServiceDown
        eval_time: 25m
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, job: videoplatform }
            exp_annotations:
              summary: a cannot be scraped.
              runbook: docs/administering/runbook.md#videoplatformservicedown
      - { alertname: VideoPlatformServiceDown, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_queue_age_seconds{instance="a"}', values: 0+0x19 stale _x19 0 }
      - { series: 'videoplatform_queue_age_seconds{instance="b"}', values: 0+0x19 stale _x19 0 }
    alert_rule_test:
      - { alertname: VideoPlatformMetricsMissing, eval_time: 24m, exp_alerts: [] }
      - alertname: VideoPlatformMetricsMissing
        eval_time: 25m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No Upload.Api reports the state of the platform.
              runbook: docs/administering/runbook.md#videoplatformmetricsmissing
      - { alertname: VideoPlatformMetricsMissing, eval_time: 40m, exp_alerts: [] }

  - interval: 1m
    input_series:
      - { series: 'videoplatform_spool_usage{instance="a"}', values: 0.01+0x19 0.5+0x19 0 }
      - { series: 'videoplatform_spool_dropped_seconds_total{instance="a"}', values: 0+0x19 30+0x20 }
    alert_rule_test:
      - { alertname: VideoPlatformSpoolFilling, eval_time: 20m, exp_alerts: [] }
      - alertname: VideoPlatformSpoolFilling
        eval_time: 21m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: An ingest holds broadcasts that it cannot store.
              runbook: docs/administering/runbook.md#videoplatformspoolfilling
      - { alertname: VideoPlatformSpoolFilling, eval_time: 40m, exp_alerts: [] }
      - { alertname: VideoPlatformRecordingLoss, eval_time: 20m, exp_alerts: [] }
      - alertname: VideoPlatformRecordingLoss
        eval_time: 21m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: An ingest has dropped media of a broadcast.
              runbook: docs/administering/runbook.md#videoplatformrecordingloss
      - { alertname: VideoPlatformRecordingLoss, eval_time: 40m, exp_alerts: [] }
