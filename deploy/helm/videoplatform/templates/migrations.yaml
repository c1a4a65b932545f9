{{- /*
Not a hook: before an installation there is no Postgres yet, and after it helm --wait would wait for services that wait for the schema.
A Job cannot be changed, so each gets a new name. Tools that only render the chart always have revision 1.
*/}}
{{- with dict "root" . "name" "migrations" "own" .Values.jobs.migrations }}
{{- include "videoplatform.component" . }}
{{- $pod := include "videoplatform.pod" . }}
{{- $_ := set . "fullName" (printf "%s-%s" .fullName (print $.Release.Revision $.Chart.Version $pod | sha256sum | trunc 8)) }}
apiVersion: batch/v1
kind: Job
{{ include "videoplatform.metadata" . }}
spec:
  backoffLimit: 6
  template:
    {{- $pod | nindent 4 }}
          {{- if (include "videoplatform.bundledStores" $ | fromYaml).postgres }}
          command:
            - bash
            - -c
            - |
              until timeout 3 bash -c ': <> /dev/tcp/{{ $.Release.Name }}-postgres/5432' || ((SECONDS > 600)); do sleep 2; done
              exec start
          {{- end }}
{{- end }}
