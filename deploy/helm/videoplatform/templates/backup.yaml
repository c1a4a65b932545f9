{{- $backup := .Values.backup }}
{{- if and $backup.claim $backup.bucket }}
{{- fail "Both backup.claim and backup.bucket are set. Choose one place." }}
{{- else if or $backup.claim $backup.bucket }}
{{- with dict "root" . "name" "backup" "own" .Values.jobs.backup "claim" $backup.claim "data" (and $backup.claim "/backup") }}
{{- include "videoplatform.component" . }}
apiVersion: batch/v1
kind: CronJob
{{ include "videoplatform.metadata" . }}
spec:
  schedule: {{ quote $backup.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      # A hung backup would prevent all later ones.
      activeDeadlineSeconds: 82800
      template:
        {{- include "videoplatform.pod" . | nindent 8 }}
              # While a secret is being replaced it has two values, of which the first counts.
              command:
                - bash
                - -c
                - Accounts__Secret=${Accounts__Secret%%|*} ChunkStore__Credential=${ChunkStore__Credential%%|*} exec start "$@"
                - start
              args: [backup, {{ $backup.bucket | default "/backup/videoplatform" | quote }}, --keep, {{ quote $backup.keep }}]
{{- end }}
{{- end }}
