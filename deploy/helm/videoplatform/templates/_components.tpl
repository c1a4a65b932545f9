{{/* A component is a service, a store or a job: its values over the defaults, with its name and the chart's root context. */}}

{{/* Fills the dictionary that it is given, which has root, name and own (the component's values). */}}
{{- define "videoplatform.component" }}
{{- $values := .root.Values }}
{{- $_ := mergeOverwrite . (deepCopy $values.serviceDefaults) (deepCopy .own) }}
{{- range list "nodeSelector" "tolerations" "podAnnotations" "serviceAccountName" "seccompProfile" }}
{{- if not (hasKey $ .) }}{{ $_ := set $ . (get $values .) }}{{ end }}
{{- end }}
{{- $_ := set . "fullName" (printf "%s-%s" .root.Release.Name .name) }}
{{- $image := printf "%s/%s:%s" $values.images.repository (.program | default .name) $values.images.tag }}
{{- $_ := merge . (dict "image" $image "user" 1654) }}
{{- end }}

{{- define "videoplatform.bundledStores" }}
{{- range $name, $facts := .Files.Get "files/stores.yaml" | fromYaml }}
{{- $own := get $.Values.stores $name }}
{{- if not (or $own.external (get $.Values.secrets $facts.replacedBy)) }}
{{ $name }}: {{ merge $facts $own | toJson }}
{{- end }}
{{- end }}
{{- end }}

{{- define "videoplatform.labels" -}}
{{- $labels := dict "app.kubernetes.io/name" "videoplatform" "app.kubernetes.io/instance" .root.Release.Name }}
{{- with .name }}{{ $_ := set $labels "app.kubernetes.io/component" . }}{{ end }}
{{- toJson $labels }}
{{- end }}

{{- define "videoplatform.metadata" -}}
metadata:
  name: {{ .fullName | default .root.Release.Name }}
  namespace: {{ quote .root.Release.Namespace }}
  labels: {{ include "videoplatform.labels" . }}
{{- end }}

{{- define "videoplatform.claims" -}}
volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: {{ .volume.size }} } }
      {{- with .volume.storageClass }}
      storageClassName: {{ quote . }}
      {{- end }}
{{- end }}

{{/* Not empty if the cluster runs this service in a format before 4. The migrations then wait until its pods have stopped. */}}
{{- define "videoplatform.isOlder" }}
{{- if has .name (list "upload-api" "live-api" "streaming-api" "processing-worker") }}
{{- with lookup "apps/v1" "Deployment" .root.Release.Namespace .fullName }}
{{- if not (dig "metadata" "annotations" "videoplatform/format" "" .) }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}
