# The chart in the test cluster, whose two nodes share the cores of one small machine.
images: { tag: test, pullPolicy: Never }
publicUrl: http://10.200.0.10:30080
ingestUrl: rtmp://10.200.0.10:31935/live
adminEmail: admin@example.com
secrets: { ADMIN_PASSWORD: correct horse battery staple }
registration: open

settings:
  Access__OpenUpload: true
  Access__OpenStreams: true
  webhooks__allowPrivateTargets: true
  quota__defaultDailyLimit: 0
  ratelimit__requestsPerSecond: 1000
  ratelimit__burst: 1000
  Streams__IngestWaitSeconds: 30 # a deleted pod takes its spool with it
  Worker__BusyLiveLeaseSeconds: 5
  Worker__LivePixelsPerSecond: 20000000
  # Less work for the JIT in pods that live for minutes.
  DOTNET_TieredPGO: 0
  DOTNET_EnableWriteXorExecute: 0

services:
  gateway:
    service: { type: NodePort, nodePort: 30080 }
  ingest:
    service: { type: NodePort, nodePort: 31935 }
  smart-client:
    service: { type: NodePort, nodePort: 30888 }
  streaming-api:
    lingerSeconds: 15 # this cluster's DNS has no cache
  processing-worker:
    resources: { requests: { cpu: 100m, memory: 256Mi } }

stores:
  messaging:
    settings: { ERL_FLAGS: +S 1:1 +SDio 1 +sbwt none +sbwtdcpu none +sbwtdio none }
