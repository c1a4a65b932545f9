# Turns on every part of the chart.
publicUrl: https://video.example.com
images: { pullSecrets: [registry] }
ingress: { enabled: true, className: public, tlsSecret: certificate, annotations: { example.com/body-size: "0" } }
chunkStore: { enabled: true }
rtmps: { tlsSecret: certificate, url: "rtmps://video.example.com:1936/live" }
mediamtx: { host: push.example.com }
autoscaling: { enabled: true }
monitoring: { enabled: true, labels: { release: prometheus } }
backup: { bucket: s3://backups/video }
authorities: our-authorities
nodeSelector: { pool: general }
secrets: { BACKUP_STORAGE: "Endpoint=https://s3.example.com", MAIL_PASSWORD: for-mail }
settings: { Uploads__MaxBytes: 10737418240 }
services:
  upload-api:
    settings: { Mail__Password: $(MAIL_PASSWORD) }
  processing-worker:
    nodeSelector: { pool: encoders }
    tolerations: [{ key: encoders, operator: Exists }]
    scratchClass: local
  ingest:
    service: { type: LoadBalancer, externalTrafficPolicy: Local, annotations: { example.com/scheme: public } }
  smart-client:
    replicas: 0
