# The settings that all servers of the cluster share. ../cluster.md explains them.
# Each server also sets cluster.server-name, cluster.address and, unless it is a front server, cluster.shard.

data-dir: /var/lib/heliograph
external-url: https://heliograph.example:4319
otlp-grpc-address: 0.0.0.0:4317
otlp-http-address: 0.0.0.0:4318
query-address: 0.0.0.0:4319

ingest-log.kafka:
  brokers: [kafka-1:9092, kafka-2:9092, kafka-3:9092]
  topic: heliograph
  # properties-file: /etc/heliograph/keys/kafka.properties   # TLS and SASL

object-store:
  url: s3://telemetry/production
  region: us-east-1
  # endpoint: https://s3.example   # unless it is Amazon S3
  access-key-id-file: /etc/heliograph/keys/s3.access-key-id
  secret-key-file: /etc/heliograph/keys/s3.secret-key

auth:
  enabled: true
  admin-token-file: /etc/heliograph/keys/admin.token
cluster.token-file: /etc/heliograph/keys/cluster.token
secrets.key-file: /etc/heliograph/keys/secrets.key
redaction.key-file: /etc/heliograph/keys/redaction.key

tls:
  certificate-file: /etc/heliograph/keys/tls.crt
  key-file: /etc/heliograph/keys/tls.key
  ca-file: /etc/heliograph/keys/ca.crt

# max-size applies to each shard, and includes the object store.
traces: { retention: 30d, local-retention: 3d, max-size: 2TiB }
logs: { retention: 30d, local-retention: 3d, max-size: 2TiB }
metrics: { retention: 90d, local-retention: 7d, max-size: 1TiB }
