# The guide is docs/administering/kubernetes.md.

# IMAGES and VERSION of deploy/build. Give each build its own tag: only a changed tag replaces the pods.
images:
  repository: localhost/videoplatform
  tag: latest
  pullPolicy: IfNotPresent
  pullSecrets: []

# The addresses for clients and broadcasters. The defaults suit kubectl port-forward.
publicUrl: http://localhost:8080
ingestUrl: rtmp://localhost:1935/live

# RTMPS on port 1936 of the ingest's Service, if tlsSecret names a Secret of type kubernetes.io/tls. See docs/media/protocols.md.
rtmps:
  tlsSecret: ""
  url: rtmps://localhost:1936/live

# SRT, WHIP and broadcasts from a browser, if host is the name or IPv4 address at which clients reach the Service NAME-mediamtx-udp.
mediamtx:
  host: ""
  server:
    image: docker.io/bluenviron/mediamtx:1.17.1
    service: { type: LoadBalancer }

adminEmail: admin@localhost
registration: invite

# Settings of docs/administering/settings.md for all services, as in Uploads__MaxBytes: 1073741824. $(KEY) stands for that key of the
# Secret.
# Idle workers optimise watched videos, unless Encoding__Optimize is "off" (with the quotes).
settings: {}

# Keys of the Secret. The platform's own passwords are generated unless they are here.
secrets: {}
# The name of a Secret that has all keys. The chart then creates none.
existingSecret: ""
# The name of a ConfigMap with certificates (PEM) that the services also trust. It is mounted as /authorities.
authorities: ""

# Where pods have their addresses. Services trust forwarded headers from there, and with ingress or httpRoute the gateway too.
podNetworks: [10.0.0.0/8, 100.64.0.0/10, 172.16.0.0/12, 192.168.0.0/16, "fc00::/7"]

# For the host of publicUrl.
ingress:
  enabled: false
  className: ""
  tlsSecret: ""
  annotations: {}

# The same with the Gateway API. parentRefs names your Gateway, which has the certificate: [{ name: public, namespace: gateways }].
httpRoute:
  enabled: false
  parentRefs: []
  annotations: {}
  # For a whole request. 0s is none, and "" leaves the field out for a controller that refuses it.
  timeout: 0s

# For all pods. A service, a store or a job can have its own.
nodeSelector: {}
tolerations: []
podAnnotations: {}
serviceAccountName: ""
seccompProfile: { type: RuntimeDefault }

# Each service can override these, and have its own image and settings.
serviceDefaults:
  replicas: 2
  resources: { requests: { cpu: 50m, memory: 192Mi }, limits: { memory: 512Mi } }
  # The size of /tmp. It lies on the node's disk, or with scratchClass on a volume of that storage class.
  scratch: 1Gi
  scratchClass: ""
  # A terminating pod serves for lingerSeconds, until no request is routed to it. It is killed after terminationSeconds.
  lingerSeconds: 10
  terminationSeconds: 60
  service: { type: ClusterIP }

services:
  gateway:
    scratch: 10Gi
  web: {}
  upload-api:
    resources: { requests: { cpu: 100m, memory: 384Mi }, limits: { memory: 2Gi } }
    scratch: 20Gi
  streaming-api:
    resources: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 1Gi } }
    scratch: 4Gi
    # The gateway finds these pods by DNS, whose records most clusters cache for 30 s.
    lingerSeconds: 40
  live-api: {}
  ingest:
    # Holds broadcasts while the object store is unavailable, up to Spool:MaxBytes. It survives a restart of the container.
    # With `volume: { size: 20Gi }`, each pod gets a persistent volume instead, which also survives the pod.
    scratch: 20Gi
  processing-worker:
    # The limits decide the number of slots.
    resources: { requests: { cpu: 1, memory: 2Gi }, limits: { cpu: 2, memory: 6Gi } }
    scratch: 100Gi
    # How long it can finish tasks and broadcasts. Other workers continue what is left.
    terminationSeconds: 3600
  storage-metadata:
    replicas: 1
  storage-node:
    replicas: 5
    volume: { size: 20Gi }
  smart-client:
    replicas: 1

# Runs the last three services.
chunkStore:
  enabled: false

# A store is not installed if secrets has its connection string. With existingSecret, set external instead.
# A volume can have a storageClass.
stores:
  postgres:
    external: false
    image: docker.io/library/postgres:18.3
    resources: { requests: { cpu: 250m, memory: 512Mi }, limits: { memory: 2Gi } }
    volume: { size: 20Gi }
  messaging:
    external: false
    image: docker.io/library/rabbitmq:4.3.6-management
    resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 1Gi } }
    volume: { size: 2Gi }
  minio:
    external: false
    image: docker.io/pgsty/silo:RELEASE.2026-11-12T00-00-00Z
    resources: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 2Gi } }
    volume: { size: 200Gi }

jobs:
  migrations: {}
  preflight: {}
  backup:
    resources: { limits: { memory: 1Gi } }
    scratch: 20Gi

# Set one place to get backups: the name of a PersistentVolumeClaim, or s3://BUCKET/PREFIX at the server of the key BACKUP_STORAGE.
backup:
  claim: ""
  bucket: ""
  schedule: "17 3 * * *"
  keep: 14

# Adds workers while the oldest task has waited longer than queueAgeSeconds. Needs an adapter for external metrics.
autoscaling:
  enabled: false
  minWorkers: 2
  maxWorkers: 10
  queueAgeSeconds: 60

# A PodMonitor and a PrometheusRule for the Prometheus Operator, with the labels by which it selects them.
monitoring:
  enabled: false
  labels: {}
