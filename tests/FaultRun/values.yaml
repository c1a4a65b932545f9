# For the fault run, on top of scripts/cluster/values.yaml: waits of minutes and hours become seconds.
# The times of caches and the number of a task's attempts keep their defaults.
settings:
  Leases__Seconds: 8
  Slides__NewUploads: "false" # the checks count jobs
  Encoding__Optimize: "off" # the checks expect new versions only from edits
  Worker__SnoozeSeconds: 2
  Worker__RetryDelaysSeconds__0: 2
  Worker__RetryDelaysSeconds__1: 4
  Worker__RetryDelaysSeconds__2: 8
  Worker__RetryDelaysSeconds__3: 16
  Worker__RetryDelaysSeconds__4: 32
  Worker__Slots: 3
  Uploads__SessionHours: "0.1"
  Streams__KeepSeconds: 0
  Streams__ResumeWithinSeconds: 60
  Streams__IngestWaitSeconds: 180 # longer than a cut or a drain
  webhooks__timeout: 5
  webhooks__retryDelaysSeconds__0: 10

serviceDefaults: { lingerSeconds: 1, terminationSeconds: 6 }

services:
  # Without a volume, a drain can lose all that a viewer has seen of a broadcast, or make its recording wait for a day.
  ingest: { volume: { size: 1Gi } }
  web: { replicas: 1 }
  streaming-api: { lingerSeconds: 1 }
  processing-worker:
    terminationSeconds: 6
    resources: { requests: { cpu: 300m } } # a live encoder must keep up while other pods start
