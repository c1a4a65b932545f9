# Alerts for Prometheus: docs/administering/alerts.md. docs/administering/runbook.md has an entry for each.
# Every replica of Upload.Api reports the whole platform, so the rules take the maximum.
groups:
  - name: videoplatform
    rules:
      - alert: VideoPlatformQueueOld
        expr: max by (namespace) (videoplatform_queue_age_seconds) > 900
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A task has waited for a worker for more than 15 minutes."
          runbook: docs/administering/runbook.md#videoplatformqueueold

      - alert: VideoPlatformVideosStuck
        expr: max by (namespace) (videoplatform_video_stuck) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A video has made no progress for an hour."
          runbook: docs/administering/runbook.md#videoplatformvideosstuck

      - alert: VideoPlatformDeadLetters
        expr: max by (namespace) (videoplatform_dead_letter_count) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A job is in the dead letter queue."
          runbook: docs/administering/runbook.md#videoplatformdeadletters

      - alert: VideoPlatformOutboxOld
        expr: max by (namespace) (videoplatform_outbox_age_seconds) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A message has waited for RabbitMQ for more than 5 minutes."
          runbook: docs/administering/runbook.md#videoplatformoutboxold

      - alert: VideoPlatformDiskLow
        expr: min by (namespace, instance, folder) (videoplatform_disk_free_bytes / videoplatform_disk_size_bytes) < 0.15
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Less than 15 % of the disk of {{ $labels.folder }} is free at {{ $labels.instance }}."
          runbook: docs/administering/runbook.md#videoplatformdisklow

      - alert: VideoPlatformDiskFull
        expr: min by (namespace, instance, folder) (videoplatform_disk_free_bytes / videoplatform_disk_size_bytes) < 0.05
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Less than 5 % of the disk of {{ $labels.folder }} is free at {{ $labels.instance }}."
          runbook: docs/administering/runbook.md#videoplatformdiskfull

      - alert: VideoPlatformSpoolFilling
        expr: max by (namespace) (videoplatform_spool_usage) > 0.1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "An ingest holds broadcasts that it cannot store."
          runbook: docs/administering/runbook.md#videoplatformspoolfilling

      - alert: VideoPlatformRecordingLoss
        expr: sum by (namespace) (increase(videoplatform_spool_dropped_seconds_total[10m])) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "An ingest has dropped media of a broadcast."
          runbook: docs/administering/runbook.md#videoplatformrecordingloss

      - alert: VideoPlatformBackupFailed
        expr: max by (namespace) (videoplatform_backup_failed) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The last backup failed."
          runbook: docs/administering/runbook.md#videoplatformbackupfailed

      - alert: VideoPlatformBackupOld
        expr: max by (namespace) (videoplatform_backup_age_seconds) > 36 * 3600
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "No backup has succeeded for 36 hours."
          runbook: docs/administering/runbook.md#videoplatformbackupold

      - alert: VideoPlatformServiceDown
        expr: up{job=~".*videoplatform.*"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped."
          runbook: docs/administering/runbook.md#videoplatformservicedown

      - alert: VideoPlatformMetricsMissing
        expr: absent(videoplatform_queue_age_seconds)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No Upload.Api reports the state of the platform."
          runbook: docs/administering/runbook.md#videoplatformmetricsmissing
