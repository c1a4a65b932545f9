{{- range $name, $own := .Values.services }}
{{- if or $.Values.chunkStore.enabled (not (has $name (list "storage-metadata" "storage-node" "smart-client"))) }}
{{- with dict "root" $ "name" $name "own" $own }}
{{- $isNode := eq $name "storage-node" }}
{{- $hasVolume := not (empty $own.volume) }}
{{- if $hasVolume }}{{ $_ := set . "data" "/data" }}{{ end }}
{{- if eq $name "gateway" }}{{ $_ := set . "user" 33 }}{{ end }}
{{- if eq $name "ingest" }}{{ $_ := set . "tlsSecret" $.Values.rtmps.tlsSecret }}{{ end }}
{{- if and (eq $name "ingest") (not $hasVolume) }}{{ $_ := set . "scratchAt" "/data" }}{{ end }}
{{- include "videoplatform.component" . }}
---
apiVersion: apps/v1
kind: {{ ternary "StatefulSet" "Deployment" $hasVolume }}
{{ include "videoplatform.metadata" . }}
  annotations: { videoplatform/format: "5" }
spec:
  {{- if not (and $.Values.autoscaling.enabled (eq $name "processing-worker")) }}
  replicas: {{ .replicas }}
  {{- end }}
  selector: { matchLabels: {{ include "videoplatform.labels" . }} }
  {{- if $hasVolume }}
  serviceName: {{ .fullName }}
  podManagementPolicy: Parallel
  ordinals: { start: 1 }
  {{- include "videoplatform.claims" . | nindent 2 }}
  {{- else if include "videoplatform.isOlder" . }}
  strategy: { type: Recreate }
  {{- else }}
  strategy: { rollingUpdate: { maxUnavailable: 0, maxSurge: 25% } }
  {{- end }}
  template:
    {{- include "videoplatform.pod" . | nindent 4 }}
          ports:
            - { name: http, containerPort: 8080 }
            {{- if eq $name "gateway" }}
            - { name: uploader, containerPort: 8084 }
            {{- else }}
            - { name: metrics, containerPort: 9464 }
            {{- end }}
            {{- if eq $name "ingest" }}
            - { name: rtmp, containerPort: 1935 }
            {{- end }}
            {{- if .tlsSecret }}
            - { name: rtmps, containerPort: 1936 }
            {{- end }}
          {{- include "videoplatform.lifecycle" . | nindent 10 }}
---
apiVersion: v1
kind: Service
{{ include "videoplatform.metadata" . }}
  {{- with .service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector: {{ include "videoplatform.labels" . }}
  {{- if $isNode }}
  clusterIP: None
  publishNotReadyAddresses: true
  {{- else }}
  {{- omit .service "annotations" "nodePort" | toYaml | nindent 2 }}
  {{- end }}
  ports:
    {{- $port := ternary "rtmp" "http" (eq $name "ingest") }}
    - name: {{ $port }}
      targetPort: {{ $port }}
      port: {{ ternary 1935 8080 (eq $name "ingest") }}
      {{- with .service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
    {{- if .tlsSecret }}
    - { name: rtmps, targetPort: rtmps, port: 1936 }
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "videoplatform.metadata" . }}
spec:
  selector: { matchLabels: {{ include "videoplatform.labels" . }} }
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
{{- end }}
{{- end }}
{{- end }}
{{- with dict "root" . "name" "streaming-api" "fullName" (printf "%s-streaming-pods" .Release.Name) }}
---
# The gateway chooses the pod itself, so that all segments of a track are read from one cache.
apiVersion: v1
kind: Service
{{ include "videoplatform.metadata" . }}
spec:
  selector: {{ include "videoplatform.labels" . }}
  clusterIP: None
  ports: [{ name: http, port: 8080 }]
{{- end }}
