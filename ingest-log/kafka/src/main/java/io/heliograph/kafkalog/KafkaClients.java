package io.heliograph.kafkalog;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;

/**
 * Creates Kafka clients from our defaults, overridden by the operator's properties and then by the
 * required ones.
 */
final class KafkaClients {

  /** Maximum size of a record batch: the longest payload plus room for all headers. */
  static final int BATCH_BYTES_MAX = RecordLayout.PAYLOAD_BYTES_MAX + (64 << 10);

  /** Kafka's default timeouts would wait 30 s for a broker in an unreachable zone. */
  private static final Map<String, String> COMMON =
      Map.of(
          "client.id", "heliograph",
          "request.timeout.ms", "4000",
          "socket.connection.setup.timeout.ms", "1500",
          "socket.connection.setup.timeout.max.ms", "3000",
          "metadata.max.age.ms", "5000",
          "retry.backoff.max.ms", "500",
          "enable.metrics.push", "false",
          "metric.reporters", "");

  /** The buffer limit exceeds the receiver's bytes in flight. Memory is allocated on demand. */
  private static final Map<String, String> PRODUCER =
      Map.of(
          "linger.ms", "0",
          "batch.size", Integer.toString(1 << 20),
          "buffer.memory", Integer.toString(160 << 20),
          "send.buffer.bytes", "-1",
          "delivery.timeout.ms", "30000");

  /**
   * For the producer that all shards share. Each topic holds at least one whole batch while it has
   * records in flight, so batches are smaller. The writers bound each topic's bytes, so the buffer
   * needs no limit, which one stalled topic could exhaust for all.
   */
  private static final Map<String, String> SHARED_PRODUCER =
      Map.of("batch.size", Integer.toString(256 << 10), "buffer.memory", Long.toString(1L << 40));

  private static final Map<String, String> CONSUMER =
      Map.of("max.partition.fetch.bytes", Integer.toString(2 << 20), "receive.buffer.bytes", "-1");

  /**
   * One request in flight keeps the responses in offset order. With more, a new leader can
   * acknowledge a later batch before a retried earlier one, which looks like data loss.
   */
  private static final Map<String, String> PRODUCER_FIXED =
      Map.of(
          "acks", "all",
          "enable.idempotence", "true",
          "max.in.flight.requests.per.connection", "1",
          "compression.type", "none",
          "max.block.ms", "0",
          "max.request.size", Integer.toString(BATCH_BYTES_MAX));

  private static final Map<String, String> CONSUMER_FIXED =
      Map.of(
          "auto.offset.reset", "none",
          "enable.auto.commit", "false",
          "allow.auto.create.topics", "false");

  private static final Set<String> FORBIDDEN =
      Set.of("bootstrap.servers", "group.id", "transactional.id");

  private KafkaClients() {}

  /**
   * @throws IllegalArgumentException if the log's guarantees depend on one of the properties
   */
  static void requireAllowed(Set<String> names) {
    for (String name : new TreeSet<>(names)) {
      if (PRODUCER_FIXED.containsKey(name)
          || CONSUMER_FIXED.containsKey(name)
          || FORBIDDEN.contains(name)) {
        throw new IllegalArgumentException(
            "Kafka client property " + name + " is managed by the server and cannot be set");
      }
    }
  }

  /** The producer of the server's own topic. */
  static Producer<byte[], byte[]> producer(KafkaLogConfig config) {
    return config.clients().producer(properties(config, PRODUCER, PRODUCER_FIXED));
  }

  /** The producer of all other shards' topics. */
  static Producer<byte[], byte[]> sharedProducer(KafkaLogConfig config) {
    Map<String, String> defaults = new HashMap<>(PRODUCER);
    defaults.putAll(SHARED_PRODUCER);
    return config.clients().producer(properties(config, defaults, PRODUCER_FIXED));
  }

  static Consumer<byte[], byte[]> consumer(KafkaLogConfig config) {
    return config.clients().consumer(properties(config, CONSUMER, CONSUMER_FIXED));
  }

  static Admin admin(KafkaLogConfig config) {
    return config.clients().admin(adminProperties(config));
  }

  static Map<String, Object> adminProperties(KafkaLogConfig config) {
    String timeout = Long.toString(Math.max(config.startTimeout().toMillis(), 4_000));
    return properties(config, Map.of("default.api.timeout.ms", timeout), Map.of());
  }

  private static Map<String, Object> properties(
      KafkaLogConfig config, Map<String, String> defaults, Map<String, String> fixed) {
    OAuthAllowList.setDefaults(config.clientProperties(), System.getProperties());
    Map<String, Object> all = new HashMap<>(COMMON);
    all.putAll(defaults);
    all.putAll(config.clientProperties());
    all.putAll(fixed);
    all.put("bootstrap.servers", String.join(",", config.brokers()));
    return all;
  }
}
