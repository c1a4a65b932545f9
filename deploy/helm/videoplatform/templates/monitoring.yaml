{{- if .Values.monitoring.enabled }}
{{- $metadata := include "videoplatform.metadata" (dict "root" .) | fromYaml }}
{{- $_ := merge $metadata.metadata.labels .Values.monitoring.labels }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{{ toYaml $metadata }}
spec:
  selector: { matchLabels: {{ include "videoplatform.labels" (dict "root" .) }} }
  jobLabel: app.kubernetes.io/name
  podMetricsEndpoints: [{ port: metrics }]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ toYaml $metadata }}
spec: {{- .Files.Get "files/rules.yaml" | nindent 2 }}
{{- end }}
