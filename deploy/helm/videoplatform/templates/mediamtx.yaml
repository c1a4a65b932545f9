{{- if .Values.mediamtx.host }}
{{- with dict "root" $ "name" "mediamtx" "own" .Values.mediamtx.server }}
{{- include "videoplatform.component" . }}
---
apiVersion: apps/v1
kind: Deployment
{{ include "videoplatform.metadata" . }}
spec:
  # A broadcast's HTTP request, its UDP packets and the ingest that reads it must reach the same pod.
  replicas: 1
  strategy: { type: Recreate }
  selector: { matchLabels: {{ include "videoplatform.labels" . }} }
  template:
    {{- include "videoplatform.pod" . | nindent 4 }}
          ports:
            - { name: http, containerPort: 8889 }
            - { name: read, containerPort: 1935 }
            - { name: control, containerPort: 9997 }
            - { name: srt, containerPort: 8890, protocol: UDP }
            - { name: ice, containerPort: 8189, protocol: UDP }
          startupProbe: { tcpSocket: { port: http }, periodSeconds: 2, failureThreshold: 60 }
          readinessProbe: { tcpSocket: { port: http }, periodSeconds: 10, timeoutSeconds: 5 }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 4 }
---
apiVersion: v1
kind: Service
{{ include "videoplatform.metadata" . }}
spec:
  selector: {{ include "videoplatform.labels" . }}
  ports: [{ name: http, port: 8889 }, { name: read, port: 1935 }, { name: control, port: 9997 }]
{{- $_ := set . "fullName" (printf "%s-udp" .fullName) }}
---
apiVersion: v1
kind: Service
{{ include "videoplatform.metadata" . }}
  {{- with .service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector: {{ include "videoplatform.labels" . }}
  {{- omit .service "annotations" "nodePort" | toYaml | nindent 2 }}
  ports: [{ name: srt, port: 8890, protocol: UDP }, { name: ice, port: 8189, protocol: UDP }]
{{- end }}
{{- with dict "root" $ "name" "ingest" "fullName" (printf "%s-ingest-http" .Release.Name) }}
---
# For MediaMTX's callback. The ingest's other Service can be public.
apiVersion: v1
kind: Service
{{ include "videoplatform.metadata" . }}
spec:
  selector: {{ include "videoplatform.labels" . }}
  ports: [{ name: http, port: 8080 }]
{{- end }}
{{- end }}
