# Three Kafka brokers and two shards of two servers, on one machine. See ../cluster.md.
# It needs heliograph.yaml and the directory keys beside this file.
name: heliograph

x-image: &image ${HELIOGRAPH_IMAGE:?set it to the loaded image, heliograph:VERSION}

x-config: &config ./heliograph.yaml:/etc/heliograph/heliograph.yaml:ro
x-keys: &keys ./keys:/etc/heliograph/keys:ro

x-server: &server
  image: *image
  command: [run, --config, /etc/heliograph/heliograph.yaml]
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  # Libraries unpack native code there.
  tmpfs: ["/tmp:exec,mode=1777"]
  # The heap may grow to half of this.
  mem_limit: 4g
  stop_grace_period: 90s
  depends_on:
    kafka-1: { condition: service_healthy }
    kafka-2: { condition: service_healthy }
    kafka-3: { condition: service_healthy }

x-broker: &broker
  image: apache/kafka:4.3.1
  restart: unless-stopped
  mem_limit: 2g
  stop_grace_period: 60s
  healthcheck:
    test: [CMD, /opt/kafka/bin/kafka-broker-api-versions.sh, --bootstrap-server, "localhost:9092"]
    interval: 15s
    timeout: 15s
    start_period: 2m

# The brokers have no authentication and publish no port: only these containers reach them.
x-broker-settings: &broker-settings
  CLUSTER_ID: aGVsaW9ncmFwaC1rYWZrYQ
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  # All brokers lose power together, so each must fsync before it acknowledges.
  KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: "1"

services:
  kafka-1:
    <<: *broker
    environment:
      <<: *broker-settings
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
    volumes: ["kafka-1:/var/lib/kafka/data"]

  kafka-2:
    <<: *broker
    environment:
      <<: *broker-settings
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
    volumes: ["kafka-2:/var/lib/kafka/data"]

  kafka-3:
    <<: *broker
    environment:
      <<: *broker-settings
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3:9092
    volumes: ["kafka-3:/var/lib/kafka/data"]

  front-a:
    <<: *server
    environment:
      HELIOGRAPH_CLUSTER_SERVER_NAME: front-a
      HELIOGRAPH_CLUSTER_ADDRESS: https://front-a:4319
    ports: ["4317-4319:4317-4319"]
    volumes: [*config, *keys, "front-a:/var/lib/heliograph"]

  front-b:
    <<: *server
    environment:
      HELIOGRAPH_CLUSTER_SERVER_NAME: front-b
      HELIOGRAPH_CLUSTER_ADDRESS: https://front-b:4319
    ports: ["4327-4329:4317-4319"]
    volumes: [*config, *keys, "front-b:/var/lib/heliograph"]

  shard-1-a:
    <<: *server
    environment:
      HELIOGRAPH_CLUSTER_SERVER_NAME: shard-1-a
      HELIOGRAPH_CLUSTER_ADDRESS: https://shard-1-a:4319
      HELIOGRAPH_CLUSTER_SHARD: "1"
    volumes: [*config, *keys, "shard-1-a:/var/lib/heliograph"]

  shard-1-b:
    <<: *server
    environment:
      HELIOGRAPH_CLUSTER_SERVER_NAME: shard-1-b
      HELIOGRAPH_CLUSTER_ADDRESS: https://shard-1-b:4319
      HELIOGRAPH_CLUSTER_SHARD: "1"
    volumes: [*config, *keys, "shard-1-b:/var/lib/heliograph"]

  # The command line, for example: docker compose run --rm cli servers
  cli:
    image: *image
    profiles: [cli]
    environment:
      HELIOGRAPH_URL: https://front-a:4319
      # From the shell that runs docker compose.
      HELIOGRAPH_TOKEN:
      HELIOGRAPH_CA_FILE: /etc/heliograph/keys/ca.crt
    volumes: ["./keys/ca.crt:/etc/heliograph/keys/ca.crt:ro"]

volumes:
  kafka-1:
  kafka-2:
  kafka-3:
  front-a:
  front-b:
  shard-1-a:
  shard-1-b:
