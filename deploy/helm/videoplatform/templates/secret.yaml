{{- if and .Values.existingSecret .Values.secrets }}
{{- fail "Both secrets and existingSecret are set. Put all keys into the existing Secret." }}
{{- else if regexMatch `(?i)://|(^|;) *(password|pwd|psw) *=` (get .Values.secrets "POSTGRES_SERVER") }}
{{- fail "Every service receives POSTGRES_SERVER. Write it as Host=...;Port=..., and put Username and Password into POSTGRES_ACCOUNT." }}
{{- else if not .Values.existingSecret }}
{{- $name := include "videoplatform.secretName" . }}
{{- $stored := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
apiVersion: v1
kind: Secret
{{ include "videoplatform.metadata" (dict "root" . "fullName" $name) }}
  # The volumes outlive the release too, and cannot be read without it.
  annotations: { helm.sh/resource-policy: keep }
data:
  {{- range regexFindAll `\w+` (include "videoplatform.generatedKeys" .) -1 | concat (keys .Values.secrets) | uniq | sortAlpha }}
  {{- $new := randAlphaNum (ternary 20 40 (eq . "STORAGE_ACCESS_KEY")) }}
  {{ . }}: {{ coalesce (get $.Values.secrets . | b64enc) (get $stored .) (b64enc $new) | quote }}
  {{- end }}
{{- end }}
