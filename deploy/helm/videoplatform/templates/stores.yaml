{{- range $name, $own := include "videoplatform.bundledStores" . | fromYaml }}
{{- with dict "root" $ "name" $name "own" $own }}
{{- include "videoplatform.component" . }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "videoplatform.metadata" . }}
spec:
  replicas: 1
  serviceName: {{ .fullName }}
  # Otherwise a pod that never became ready would not be replaced by a corrected one.
  podManagementPolicy: Parallel
  selector: { matchLabels: {{ include "videoplatform.labels" . }} }
  {{- include "videoplatform.claims" . | nindent 2 }}
  template:
    {{- include "videoplatform.pod" . | nindent 4 }}
          {{- with .args }}
          args: {{ toJson . }}
          {{- end }}
          ports: [{ containerPort: {{ .port }} }]
          startupProbe: {{ merge (dict "periodSeconds" 2 "timeoutSeconds" 5 "failureThreshold" 900) .probe | toJson }}
          readinessProbe: {{ merge (dict "periodSeconds" 10 "timeoutSeconds" 10) .probe | toJson }}
          livenessProbe: {{ merge (dict "periodSeconds" 30 "timeoutSeconds" 10 "failureThreshold" 6) .probe | toJson }}
---
apiVersion: v1
kind: Service
{{ include "videoplatform.metadata" . }}
spec:
  selector: {{ include "videoplatform.labels" . }}
  ports: [{ port: {{ .port }} }]
{{- end }}
{{- end }}
