{{- with dict "root" . "name" "preflight" "program" "backup" "own" .Values.jobs.preflight }}
{{- include "videoplatform.component" . }}
apiVersion: batch/v1
kind: Job
{{ include "videoplatform.metadata" . }}
  annotations: { helm.sh/hook: test }
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 600
  ttlSecondsAfterFinished: 86400
  template:
    {{- include "videoplatform.pod" . | nindent 4 }}
          args: [preflight]
{{- end }}
