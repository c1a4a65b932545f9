{{- define "videoplatform.secretName" }}{{ .Values.existingSecret | default (printf "%s-secrets" .Release.Name) }}{{ end }}

{{- define "videoplatform.generatedKeys" -}}
ACCOUNT_SECRET ADMIN_PASSWORD STREAM_PLAY_SECRET WEB_SECRET
UPLOAD_API_DATABASE_PASSWORD LIVE_API_DATABASE_PASSWORD PROCESSING_WORKER_DATABASE_PASSWORD STREAMING_API_DATABASE_PASSWORD
STORAGE_METADATA_DATABASE_PASSWORD NODE_CREDENTIAL WRITER_CREDENTIAL OPERATOR_CREDENTIAL
POSTGRES_PASSWORD MESSAGING_PASSWORD STORAGE_ACCESS_KEY STORAGE_SECRET_KEY
{{- end }}

{{/*
A component's variables. It gets only the keys of the Secret that these name; Kubernetes fills them in.
Sets the component's givenSecrets, so that a changed one replaces the pods that use it.
*/}}
{{- define "videoplatform.environment" }}
{{- $values := .root.Values }}
{{- $variables := get (tpl (.root.Files.Get "files/environment.yaml") .root | fromYaml) .name }}
{{- if $values.authorities }}{{ $_ := set $variables "SSL_CERT_DIR" "/etc/ssl/certs:/authorities" }}{{ end }}
{{- range list (ternary dict $values.settings (or (hasKey $values.stores .name) (eq .name "mediamtx"))) .settings }}
{{- range $name, $value := . }}{{ $_ := set $variables $name $value }}{{ end }}
{{- end }}
{{- $fields := dict "POD_IP" "status.podIP" "POD_INDEX" "metadata.labels['apps.kubernetes.io/pod-index']" }}
{{- $generated := regexFindAll `\w+` (include "videoplatform.generatedKeys" .) -1 }}
{{- $_ := set . "givenSecrets" dict }}
{{- range regexFindAll `\$\(\w+\)` (toJson $variables) -1 | uniq }}
{{- $key := trimAll "$()" . }}
{{- if eq (get $variables $key | toString) . }}{{ $_ := unset $variables $key }}{{ end }}
- name: {{ $key }}
  {{- if hasKey $fields $key }}
  valueFrom: { fieldRef: { fieldPath: {{ get $fields $key | quote }} } }
  {{- else if or $values.existingSecret (has $key $generated) (hasKey $values.secrets $key) }}
  {{- $_ := set $.givenSecrets $key (get $values.secrets $key) }}
  valueFrom: { secretKeyRef: { name: {{ include "videoplatform.secretName" $.root | quote }}, key: {{ $key }} } }
  {{- else }}
  {{- fail (printf "%s needs the key %s. Set secrets.%s, or existingSecret." $.name $key $key) }}
  {{- end }}
{{- end }}
{{- range $name, $value := $variables }}
- name: {{ quote $name }}
  {{- /* toString would write a large number with an exponent. */}}
  value: {{ ternary $value (toJson $value) (kindIs "string" $value) | quote }}
{{- end }}
{{- end }}
