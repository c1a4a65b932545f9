# For a Prometheus in the network of deploy/compose.yaml, with Metrics__Port=9464 in settings.env: docs/administering/alerts.md.
global:
  scrape_interval: 30s
  evaluation_interval: 30s

rule_files: [rules.yaml]

scrape_configs:
  - job_name: videoplatform
    dns_sd_configs: # a service's name has the address of each replica
      - type: A
        port: 9464
        names:
          - upload-api
          - live-api
          - ingest
          - processing-worker
          - streaming-api
          - web
          - storage-metadata
          - storage-node-1
          - storage-node-2
          - storage-node-3
          - storage-node-4
          - storage-node-5
    relabel_configs:
      - source_labels: [__meta_dns_name]
        target_label: service
