# What the platform runs on one server, for Docker Compose and podman-compose. deploy/start sets up .env and starts it.
# Made from the AppHost's manifest. To renew it after a change: UPDATE_MANIFEST=1 ./test The_manifest_is_the_reviewed_one
# Settings of docs/administering/settings.md go into settings.env, limits and replicas into .env: WEB_MEMORY=1g, WEB_REPLICAS=2.

x-any: &any
  restart: always
  logging: { driver: json-file, options: { max-size: 50m } }

x-service: &service
  <<: *any
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  env_file: settings.env

services:
  postgres:
    <<: *any
    image: docker.io/library/postgres:18.3
    mem_limit: ${POSTGRES_MEMORY:-2g}
    command: ["-c", "max_connections=300"]
    deploy:
      replicas: ${POSTGRES_COUNT:-1}
    volumes: ["postgres-data:/var/lib/postgresql"]
    environment:
      POSTGRES_HOST_AUTH_METHOD: "scram-sha-256"
      POSTGRES_INITDB_ARGS: "--auth-host=scram-sha-256 --auth-local=scram-sha-256"
      POSTGRES_USER: "postgres"
      POSTGRES_PASSWORD: "${POSTGRES_PASSWORD}"

  messaging:
    <<: *any
    image: docker.io/library/rabbitmq:4.3.6-management
    mem_limit: ${MESSAGING_MEMORY:-1g}
    deploy:
      replicas: ${MESSAGING_COUNT:-1}
    volumes: ["messaging-data:/var/lib/rabbitmq"]
    environment:
      RABBITMQ_DEFAULT_USER: "guest"
      RABBITMQ_DEFAULT_PASS: "${MESSAGING_PASSWORD}"
      RABBITMQ_NODENAME: "messaging@localhost"

  minio:
    <<: *any
    image: docker.io/pgsty/silo:RELEASE.2026-11-12T00-00-00Z
    mem_limit: ${MINIO_MEMORY:-2g}
    command: ["server", "/data"]
    deploy:
      replicas: ${MINIO_COUNT:-1}
    volumes: ["minio-data:/data"]
    environment:
      MINIO_ROOT_USER: "${STORAGE_ACCESS_KEY}"
      MINIO_ROOT_PASSWORD: "${STORAGE_SECRET_KEY}"
      MINIO_API_STALE_UPLOADS_EXPIRY: "744h"

  mediamtx:
    <<: *any
    image: docker.io/bluenviron/mediamtx:1.17.1
    mem_limit: ${MEDIAMTX_MEMORY:-512m}
    user: "1654:1654"
    read_only: true
    cap_drop: [ALL]
    deploy:
      replicas: ${MEDIAMTX_COUNT:-0}
    ports: ["8890:8890/udp", "8189:8189/udp"]
    environment:
      MTX_AUTHHTTPADDRESS: "http://ingest:8080/mediamtx/authorize"
      MTX_WEBRTCADDITIONALHOSTS: "${MEDIAMTX_HOST}"
      MTX_AUTHMETHOD: "http"
      MTX_API: "true"
      MTX_AUTHHTTPEXCLUDE_0_ACTION: "pprof"
      MTX_RTSP: "false"
      MTX_HLS: "false"
      MTX_PATHDEFAULTS_OVERRIDEPUBLISHER: "false"
      MTX_WEBRTCIPSFROMINTERFACES: "false"
      MTX_LOGLEVEL: "warn"
      MTX_WRITEQUEUESIZE: "4096"

  gateway:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/gateway:${VERSION:-latest}
    build:
      context: ../VideoPlatform.AppHost
      dockerfile: Servers/nginx-image/Dockerfile
      args: ["BASE=debian:13.7-slim", "SITE=gateway"]
    mem_limit: ${GATEWAY_MEMORY:-512m}
    ports: ["${HTTPS_PORT}:8443", "${HTTP_PORT}:8081"]
    volumes: ["gateway-tmp:/tmp", "./private/certificates:/certificates:ro"]
    environment:
      UPLOAD_API: "server upload-api:8080 max_fails=0; "
      PROCESSING_WORKER: "server processing-worker:8080 max_fails=0; "
      STREAMING_API: "server streaming-api:8080 max_fails=0; "
      LIVE_API: "server live-api:8080 max_fails=0; "
      STORAGE_METADATA: "${CHUNK_STORE_UPSTREAM:-server storage-metadata:8080 max_fails=0; }"
      WEB: "server web:8080 max_fails=0; "
      MEDIAMTX: "${MEDIAMTX_UPSTREAM}"
      GATEWAY_CACHE: "segments"
      GATEWAY_RATE: "200"
      GATEWAY_BURST: "2000"
      HTTP_PORT: "8080"
      UPLOADER_PORT: "8084"

  migrations:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/migrations:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=VideoPlatform.Migrations"]
    restart: on-failure
    mem_limit: ${MIGRATIONS_MEMORY:-512m}
    volumes: ["migrations-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ConnectionStrings__videodb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=postgres;Password=${POSTGRES_PASSWORD};${POSTGRES_ACCOUNT};Database=videodb"
      VIDEODB_HOST: "postgres"
      VIDEODB_PORT: "5432"
      VIDEODB_USERNAME: "postgres"
      VIDEODB_PASSWORD: "${POSTGRES_PASSWORD}"
      VIDEODB_URI: "postgresql://postgres:${POSTGRES_PASSWORD}@postgres:5432/videodb"
      VIDEODB_JDBCCONNECTIONSTRING: "jdbc:postgresql://postgres:5432/videodb"
      VIDEODB_DATABASENAME: "videodb"
      ConnectionStrings__storagedb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=postgres;Password=${POSTGRES_PASSWORD};${POSTGRES_ACCOUNT};Database=storagedb"
      STORAGEDB_HOST: "postgres"
      STORAGEDB_PORT: "5432"
      STORAGEDB_USERNAME: "postgres"
      STORAGEDB_PASSWORD: "${POSTGRES_PASSWORD}"
      STORAGEDB_URI: "postgresql://postgres:${POSTGRES_PASSWORD}@postgres:5432/storagedb"
      STORAGEDB_JDBCCONNECTIONSTRING: "jdbc:postgresql://postgres:5432/storagedb"
      STORAGEDB_DATABASENAME: "storagedb"
      Roles__upload_api: "${UPLOAD_API_DATABASE_PASSWORD}"
      Roles__live_api: "${LIVE_API_DATABASE_PASSWORD}"
      Roles__storage_metadata: "${STORAGE_METADATA_DATABASE_PASSWORD}"
      Roles__processing_worker: "${PROCESSING_WORKER_DATABASE_PASSWORD}"
      Roles__streaming_api: "${STREAMING_API_DATABASE_PASSWORD}"

  upload-api:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/upload-api:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=media", "PROGRAM=Upload.Api"]
    mem_limit: ${UPLOAD_API_MEMORY:-2g}
    deploy:
      replicas: ${UPLOAD_API_REPLICAS:-1}
    volumes: ["upload-api-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      ConnectionStrings__videodb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=upload_api;Password=${UPLOAD_API_DATABASE_PASSWORD};Database=videodb"
      ConnectionStrings__messaging: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__external_messaging: "${MESSAGING_CONNECTION}"
      MESSAGING_HOST: "messaging"
      MESSAGING_PORT: "5672"
      MESSAGING_USERNAME: "guest"
      MESSAGING_PASSWORD: "${MESSAGING_PASSWORD}"
      MESSAGING_URI: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__storage: "Endpoint=${STORAGE_URL:-http://minio:9000};AccessKey=${STORAGE_ACCESS_KEY};SecretKey=${STORAGE_SECRET_KEY};${STORAGE_CONNECTION}"
      Accounts__Secret: "${ACCOUNT_SECRET}"
      Accounts__AdminEmail: "${ADMIN_EMAIL}"
      Accounts__AdminPassword: "${ADMIN_PASSWORD}"
      Accounts__Registration: "${REGISTRATION:-open}"
      Accounts__PublicUrl: "${PUBLIC_URL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"
      Mail__ClientSecret: "${MAIL_CLIENT_SECRET}"
      Mail__Password: "${MAIL_PASSWORD}"
      Mail__RefreshToken: "${MAIL_REFRESH_TOKEN}"

  live-api:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/live-api:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=Live.Api"]
    mem_limit: ${LIVE_API_MEMORY:-512m}
    deploy:
      replicas: ${LIVE_API_REPLICAS:-1}
    volumes: ["live-api-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      Streams__IngestUrl: "${INGEST_URL}"
      Streams__IngestPullUrl: "rtmp://ingest:1935/live"
      Streams__PlaySecret: "${STREAM_PLAY_SECRET}"
      ConnectionStrings__videodb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=live_api;Password=${LIVE_API_DATABASE_PASSWORD};Database=videodb"
      ConnectionStrings__messaging: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__external_messaging: "${MESSAGING_CONNECTION}"
      MESSAGING_HOST: "messaging"
      MESSAGING_PORT: "5672"
      MESSAGING_USERNAME: "guest"
      MESSAGING_PASSWORD: "${MESSAGING_PASSWORD}"
      MESSAGING_URI: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__storage: "Endpoint=${STORAGE_URL:-http://minio:9000};AccessKey=${STORAGE_ACCESS_KEY};SecretKey=${STORAGE_SECRET_KEY};${STORAGE_CONNECTION}"
      Accounts__Secret: "${ACCOUNT_SECRET}"
      Accounts__Registration: "${REGISTRATION:-open}"
      Push__SrtUrl: "${SRT_URL}"
      Push__HasWhip: "${HAS_WHIP:-false}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"
      Push__RtmpsUrl: "${RTMPS_URL}"

  ingest:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/ingest:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=Live.Ingest"]
    mem_limit: ${INGEST_MEMORY:-512m}
    ports: ["${INGEST_PORT:-1935}:1935", "${RTMPS_PORT:-127.0.0.1:}:1936"]
    volumes: ["ingest-data:/data", "ingest-tmp:/tmp", "./${RTMPS_FOLDER:-authorities}:/certificates:ro", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      STATE_DIRECTORY: "/data"
      LIVE_API: "live-api:8080"
      RTMP_PORT: "1935"
      Ingest__Secret: "${STREAM_PLAY_SECRET}"
      MediaMtx__Host: "${MEDIAMTX_SERVICE}"
      MediaMtx__RtmpPort: "1935"
      MediaMtx__ApiPort: "9997"
      Gateway__Networks: "${GATEWAY_NETWORKS}"
      Rtmps__CertificateFile: "${RTMPS_CERTIFICATE}"
      Rtmps__KeyFile: "/certificates/tls.key"

  storage-metadata:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/storage-metadata:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=Storage.Metadata"]
    mem_limit: ${STORAGE_METADATA_MEMORY:-512m}
    deploy:
      replicas: ${STORAGE_METADATA_COUNT:-1}
    ports: ["127.0.0.1:${STORAGE_METADATA_PORT:-8090}:8080"]
    volumes: ["storage-metadata-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      ConnectionStrings__storagedb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=storage_metadata;Password=${STORAGE_METADATA_DATABASE_PASSWORD};Database=storagedb"
      Metadata__NodeCredential: "${NODE_CREDENTIAL}"
      Metadata__WriterCredential: "${WRITER_CREDENTIAL}"
      Metadata__OperatorCredential: "${OPERATOR_CREDENTIAL}"
      Metadata__PublicUrl: "${PUBLIC_URL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  storage-node-1:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/storage-node:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=Storage.Node"]
    mem_limit: ${STORAGE_NODE_1_MEMORY:-512m}
    deploy:
      replicas: ${STORAGE_NODE_1_COUNT:-1}
    ports: ["127.0.0.1:${STORAGE_NODE_1_PORT:-8081}:8080"]
    volumes: ["storage-node-1-data:/data", "storage-node-1-tmp:/tmp"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      STATE_DIRECTORY: "/data"
      NODE_ID: "storage-node-1"
      NODE_URL: "http://storage-node-1:8080"
      METADATA_SERVICE_URL: "http://storage-metadata:8080"
      Node__Credential: "${NODE_CREDENTIAL}"
      Node__WriterCredential: "${WRITER_CREDENTIAL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  storage-node-2:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/storage-node:${VERSION:-latest}
    mem_limit: ${STORAGE_NODE_2_MEMORY:-512m}
    deploy:
      replicas: ${STORAGE_NODE_2_COUNT:-1}
    ports: ["127.0.0.1:${STORAGE_NODE_2_PORT:-8082}:8080"]
    volumes: ["storage-node-2-data:/data", "storage-node-2-tmp:/tmp"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      STATE_DIRECTORY: "/data"
      NODE_ID: "storage-node-2"
      NODE_URL: "http://storage-node-2:8080"
      METADATA_SERVICE_URL: "http://storage-metadata:8080"
      Node__Credential: "${NODE_CREDENTIAL}"
      Node__WriterCredential: "${WRITER_CREDENTIAL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  storage-node-3:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/storage-node:${VERSION:-latest}
    mem_limit: ${STORAGE_NODE_3_MEMORY:-512m}
    deploy:
      replicas: ${STORAGE_NODE_3_COUNT:-1}
    ports: ["127.0.0.1:${STORAGE_NODE_3_PORT:-8083}:8080"]
    volumes: ["storage-node-3-data:/data", "storage-node-3-tmp:/tmp"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      STATE_DIRECTORY: "/data"
      NODE_ID: "storage-node-3"
      NODE_URL: "http://storage-node-3:8080"
      METADATA_SERVICE_URL: "http://storage-metadata:8080"
      Node__Credential: "${NODE_CREDENTIAL}"
      Node__WriterCredential: "${WRITER_CREDENTIAL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  storage-node-4:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/storage-node:${VERSION:-latest}
    mem_limit: ${STORAGE_NODE_4_MEMORY:-512m}
    deploy:
      replicas: ${STORAGE_NODE_4_COUNT:-1}
    ports: ["127.0.0.1:${STORAGE_NODE_4_PORT:-8085}:8080"]
    volumes: ["storage-node-4-data:/data", "storage-node-4-tmp:/tmp"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      STATE_DIRECTORY: "/data"
      NODE_ID: "storage-node-4"
      NODE_URL: "http://storage-node-4:8080"
      METADATA_SERVICE_URL: "http://storage-metadata:8080"
      Node__Credential: "${NODE_CREDENTIAL}"
      Node__WriterCredential: "${WRITER_CREDENTIAL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  storage-node-5:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/storage-node:${VERSION:-latest}
    mem_limit: ${STORAGE_NODE_5_MEMORY:-512m}
    deploy:
      replicas: ${STORAGE_NODE_5_COUNT:-1}
    ports: ["127.0.0.1:${STORAGE_NODE_5_PORT:-8086}:8080"]
    volumes: ["storage-node-5-data:/data", "storage-node-5-tmp:/tmp"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      STATE_DIRECTORY: "/data"
      NODE_ID: "storage-node-5"
      NODE_URL: "http://storage-node-5:8080"
      METADATA_SERVICE_URL: "http://storage-metadata:8080"
      Node__Credential: "${NODE_CREDENTIAL}"
      Node__WriterCredential: "${WRITER_CREDENTIAL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  smart-client:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/smart-client:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=Smart.Client"]
    mem_limit: ${SMART_CLIENT_MEMORY:-512m}
    deploy:
      replicas: ${SMART_CLIENT_COUNT:-1}
    ports: ["127.0.0.1:${SMART_CLIENT_PORT:-8888}:8080"]
    volumes: ["smart-client-tmp:/tmp"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      METADATA_SERVICE_URL: "http://storage-metadata:8080"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  processing-worker:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/processing-worker:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=media", "PROGRAM=Processing.Worker"]
    mem_limit: ${PROCESSING_WORKER_MEMORY:-6g}
    deploy:
      replicas: ${PROCESSING_WORKER_REPLICAS:-1}
    volumes: ["processing-worker-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      ConnectionStrings__videodb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=processing_worker;Password=${PROCESSING_WORKER_DATABASE_PASSWORD};Database=videodb"
      ConnectionStrings__messaging: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__external_messaging: "${MESSAGING_CONNECTION}"
      MESSAGING_HOST: "messaging"
      MESSAGING_PORT: "5672"
      MESSAGING_USERNAME: "guest"
      MESSAGING_PASSWORD: "${MESSAGING_PASSWORD}"
      MESSAGING_URI: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__storage: "Endpoint=${STORAGE_URL:-http://minio:9000};AccessKey=${STORAGE_ACCESS_KEY};SecretKey=${STORAGE_SECRET_KEY};${STORAGE_CONNECTION}"
      STORAGE_METADATA_HTTP: "http://storage-metadata:8080"
      services__storage-metadata__http__0: "http://storage-metadata:8080"
      ChunkStore__MetadataUrl: "${CHUNK_STORE_URL:-http://storage-metadata}"
      ChunkStore__Credential: "${WRITER_CREDENTIAL}"
      Streams__IngestUrl: "${INGEST_URL}"
      Streams__IngestPullUrl: "rtmp://ingest:1935/live"
      Streams__PlaySecret: "${STREAM_PLAY_SECRET}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"
      Worker__WorkersPerMachine: "${WORKERS_PER_MACHINE:-1}"
      Transcription__ApiKey: "${TRANSCRIPTION_API_KEY}"

  streaming-api:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/streaming-api:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=Streaming.Api"]
    mem_limit: ${STREAMING_API_MEMORY:-1g}
    deploy:
      replicas: ${STREAMING_API_REPLICAS:-1}
    volumes: ["streaming-api-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      ConnectionStrings__videodb: "${POSTGRES_SERVER:-Host=postgres;Port=5432};Username=streaming_api;Password=${STREAMING_API_DATABASE_PASSWORD};Database=videodb"
      ConnectionStrings__messaging: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__external_messaging: "${MESSAGING_CONNECTION}"
      MESSAGING_HOST: "messaging"
      MESSAGING_PORT: "5672"
      MESSAGING_USERNAME: "guest"
      MESSAGING_PASSWORD: "${MESSAGING_PASSWORD}"
      MESSAGING_URI: "amqp://guest:${MESSAGING_PASSWORD}@messaging:5672"
      ConnectionStrings__storage: "Endpoint=${STORAGE_URL:-http://minio:9000};AccessKey=${STORAGE_ACCESS_KEY};SecretKey=${STORAGE_SECRET_KEY};${STORAGE_CONNECTION}"
      STORAGE_METADATA_HTTP: "http://storage-metadata:8080"
      services__storage-metadata__http__0: "http://storage-metadata:8080"
      ChunkStore__MetadataUrl: "${CHUNK_STORE_URL:-http://storage-metadata}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"

  web:
    <<: *service
    image: ${IMAGES:-localhost/videoplatform}/web:${VERSION:-latest}
    build:
      context: ../artifacts/publish
      dockerfile: ../../deploy/Dockerfile
      args: ["BASE=debian:13.7-slim", "RUNTIME=dotnet", "PROGRAM=VideoPlatform.Web"]
    mem_limit: ${WEB_MEMORY:-512m}
    deploy:
      replicas: ${WEB_REPLICAS:-1}
    volumes: ["web-tmp:/tmp", "./authorities:/authorities:ro"]
    environment:
      OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
      HTTP_PORTS: "8080"
      services__upload-api__http__0: "http://upload-api:8080"
      services__live-api__http__0: "http://live-api:8080"
      services__streaming-api__http__0: "http://streaming-api:8080"
      services__storage-metadata__http__0: "http://storage-metadata:8080"
      Web__Secret: "${WEB_SECRET}"
      Web__IngestUrl: "${INGEST_URL}"
      Gateway__Networks: "${GATEWAY_NETWORKS}"
      Oidc__ClientSecret: "${OIDC_CLIENT_SECRET}"
      Web__HasChunkStore: "${CHUNK_STORE:-true}"

volumes:
  postgres-data:
  messaging-data:
  minio-data:
  gateway-tmp:
  migrations-tmp:
  upload-api-tmp:
  live-api-tmp:
  ingest-data:
  ingest-tmp:
  storage-metadata-tmp:
  storage-node-1-data:
  storage-node-1-tmp:
  storage-node-2-data:
  storage-node-2-tmp:
  storage-node-3-data:
  storage-node-3-tmp:
  storage-node-4-data:
  storage-node-4-tmp:
  storage-node-5-data:
  storage-node-5-tmp:
  smart-client-tmp:
  processing-worker-tmp:
  streaming-api-tmp:
  web-tmp:
