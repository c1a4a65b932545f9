{{- if .Values.autoscaling.enabled }}
{{- $name := printf "%s-processing-worker" .Release.Name }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
{{ include "videoplatform.metadata" (dict "root" . "name" "processing-worker" "fullName" $name) }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: {{ $name }} }
  minReplicas: {{ .Values.autoscaling.minWorkers }}
  maxReplicas: {{ .Values.autoscaling.maxWorkers }}
  metrics:
    - type: External
      external:
        metric: { name: videoplatform_queue_age_seconds }
        target: { type: Value, value: {{ quote .Values.autoscaling.queueAgeSeconds }} }
  # The age falls only some time after workers were added, and is 0 as soon as they are just enough.
  behavior:
    scaleUp: { policies: [{ type: Percent, value: 100, periodSeconds: 120 }] }
    scaleDown: { stabilizationWindowSeconds: 600, policies: [{ type: Pods, value: 1, periodSeconds: 120 }] }
{{- end }}
