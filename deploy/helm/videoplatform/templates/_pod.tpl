{{/* A component's pod, within the restricted Pod Security Standard. It ends inside the container, to which the caller adds. */}}
{{- define "videoplatform.pod" -}}
{{- $values := .root.Values }}
{{- $environment := include "videoplatform.environment" . -}}
metadata:
  labels: {{ include "videoplatform.labels" . }}
  annotations: {{ merge (dict "checksum/secrets" (toJson .givenSecrets | sha256sum | trunc 8)) .podAnnotations | toJson }}
spec:
  restartPolicy: {{ ternary "Never" "Always" (hasKey $values.jobs .name) }}
  terminationGracePeriodSeconds: {{ int .terminationSeconds }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- range $field, $value := pick . "serviceAccountName" "nodeSelector" "tolerations" }}
  {{- if $value }}
  {{ $field }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  {{- with $values.images.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ quote . }}
    {{- end }}
  {{- end }}
  {{- if hasKey $values.services .name }}
  topologySpreadConstraints:
    - topologyKey: kubernetes.io/hostname
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: { matchLabels: {{ include "videoplatform.labels" . }} }
      matchLabelKeys: [pod-template-hash]
  {{- /* As a second constraint, the zone would turn off both on nodes that have none. */}}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 50
          podAffinityTerm:
            topologyKey: topology.kubernetes.io/zone
            labelSelector: { matchLabels: {{ include "videoplatform.labels" . }} }
  {{- end }}
  securityContext:
    runAsNonRoot: true
    runAsUser: {{ .user }}
    runAsGroup: {{ .user }}
    fsGroup: {{ .user }}
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {{ toJson .seccompProfile }}
  volumes:
    - name: scratch
      {{- if .scratchClass }}
      ephemeral:
        volumeClaimTemplate:
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: {{ quote .scratchClass }}
            resources: { requests: { storage: {{ .scratch }} } }
      {{- else }}
      emptyDir: { sizeLimit: {{ .scratch }} }
      {{- end }}
    {{- range $index, $_ := .writes }}
    - { name: writes-{{ $index }}, emptyDir: { sizeLimit: 1Gi } }
    {{- end }}
    {{- with .claim }}
    - { name: data, persistentVolumeClaim: { claimName: {{ quote . }} } }
    {{- end }}
    {{- with .tlsSecret }}
    - { name: certificates, secret: { secretName: {{ quote . }} } }
    {{- end }}
    {{- with $values.authorities }}
    - { name: authorities, configMap: { name: {{ quote . }} } }
    {{- end }}
  containers:
    - name: {{ .name }}
      image: {{ quote .image }}
      imagePullPolicy: {{ $values.images.pullPolicy }}
      resources: {{ toJson .resources }}
      securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
      terminationMessagePolicy: FallbackToLogsOnError
      env: {{- $environment | trim | nindent 8 }}
      volumeMounts:
        - { name: scratch, mountPath: /tmp }
        {{- with .scratchAt }}
        - { name: scratch, mountPath: {{ . }} }
        {{- end }}
        {{- range $index, $folder := .writes }}
        - { name: writes-{{ $index }}, mountPath: {{ $folder }} }
        {{- end }}
        {{- with .data }}
        - { name: data, mountPath: {{ . }} }
        {{- end }}
        {{- if .tlsSecret }}
        - { name: certificates, mountPath: /certificates }
        {{- end }}
        {{- if $values.authorities }}
        - { name: authorities, mountPath: /authorities }
        {{- end }}
{{- end }}
