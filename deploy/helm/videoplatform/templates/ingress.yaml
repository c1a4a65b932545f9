{{- if .Values.ingress.enabled }}
{{- $host := (urlParse .Values.publicUrl).hostname }}
{{- if eq $host "localhost" }}{{ fail "An Ingress needs a host name. Set publicUrl, as in https://video.example.com." }}{{ end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "videoplatform.metadata" (dict "root" .) }}
  annotations: {{ toJson .Values.ingress.annotations }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls: [{ hosts: [{{ quote $host }}], secretName: {{ quote . }} }]
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: {{ .Release.Name }}-gateway, port: { name: http } } }
{{- end }}
