# What the stores' images need to run without root and with a read-only file system.
# replacedBy: the Secret's key for an external server. writes: folders besides /tmp and data, which can be lost.
postgres:
  replacedBy: POSTGRES_SERVER
  user: 999
  args: [-c, max_connections=300]
  port: 5432
  probe: { tcpSocket: { port: 5432 } }
  data: /var/lib/postgresql
  writes: [/var/run/postgresql]
messaging:
  replacedBy: MESSAGING_CONNECTION
  user: 999
  port: 5672
  probe: { tcpSocket: { port: 5672 } }
  # The Erlang cookie stays off the volume: fsGroup would open it to the group, and Erlang would refuse to start.
  data: /var/lib/rabbitmq/mnesia
  writes: [/var/lib/rabbitmq, /var/log/rabbitmq]
minio:
  replacedBy: STORAGE_CONNECTION
  user: 1000
  args: [server, /data]
  port: 9000
  probe: { httpGet: { port: 9000, path: /minio/health/live } }
  data: /data
