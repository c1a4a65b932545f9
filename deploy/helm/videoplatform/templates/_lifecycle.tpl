{{/*
A service's probes and its way to stop. Only the start waits for the stores and the schema. If readiness did, a store's outage would
remove every pod from its Service, although cached videos can still be played.
*/}}
{{- define "videoplatform.lifecycle" -}}
{{- $isWorker := eq .name "processing-worker" }}
{{- $alive := ternary "tcpSocket: { port: http }" "httpGet: { port: http, path: /alive }" (eq .name "gateway") }}
{{- /* The images have no curl. */}}
{{- $get := `get() { { printf 'GET %s HTTP/1.0\r\n\r\n' "$1" >&3 && timeout 10 cat <&3; } 3<> /dev/tcp/127.0.0.1/8080; }` -}}
startupProbe:
  periodSeconds: 3
  timeoutSeconds: 10
  failureThreshold: 300
  {{- if $isWorker }}
  {{- /* A worker that cannot encode must not replace one that can. */}}
  exec:
    command:
      - bash
      - -c
      - |
        {{ $get }}
        get /ready | grep '"status":"ok"' && get /health | grep '"status":"ok"'
  {{- else }}
  {{ $alive | replace "/alive" "/ready" }}
  {{- end }}
readinessProbe: { {{ $alive }}, periodSeconds: 10, timeoutSeconds: 5 }
livenessProbe: { {{ $alive }}, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 4 }
lifecycle:
  preStop:
    {{- if $isWorker }}
    exec:
      command:
        - bash
        - -c
        - |
          {{ $get }}
          kill -USR1 1
          sleep {{ .lingerSeconds }}
          while get /health | grep -q '"draining":true'; do sleep 2; done
    {{- else if eq .name "gateway" }}
    {{- /* A kept connection stays with this pod. The file makes responses close it, so that its client has moved before nginx stops. */}}
    exec: { command: [bash, -c, "touch /tmp/stopping; sleep {{ min .lingerSeconds .terminationSeconds }}"] }
    {{- else }}
    sleep: { seconds: {{ min .lingerSeconds .terminationSeconds }} }
    {{- end }}
{{- end }}
