package io.heliograph.kafkalog;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The log's topic and connection settings.
 *
 * @param brokers HOST:PORT of the bootstrap brokers
 * @param replicas the replication factor, if the topic has to be created
 * @param retention the retention, if the topic has to be created
 * @param isCompressed whether payloads are compressed where that is worthwhile
 * @param clientProperties properties of Kafka's producer, consumer and admin client; may contain
 *     secrets
 * @param startTimeout how long opening the log waits for Kafka
 */
public record KafkaLogConfig(
    List<String> brokers,
    String topic,
    int replicas,
    Duration retention,
    boolean isCompressed,
    Map<String, String> clientProperties,
    Duration startTimeout,
    ClientFactory clients) {

  public KafkaLogConfig {
    brokers = List.copyOf(brokers);
    clientProperties = Map.copyOf(clientProperties);
    if (brokers.isEmpty()) {
      throw new IllegalArgumentException(
          "no brokers are configured (expected: at least one HOST:PORT)");
    }
    if (!topic.matches("[a-zA-Z0-9._-]{1,249}")) {
      throw new IllegalArgumentException(
          "topic: '" + topic + "' (expected: 1 to 249 letters, digits, '.', '_' and '-')");
    }
    if (replicas < 1 || replicas > Short.MAX_VALUE) {
      throw new IllegalArgumentException(
          "invalid replicas: " + replicas + " (expected: 1 to 32767)");
    }
    KafkaClients.requireAllowed(clientProperties.keySet());
  }

  /** The same connection settings for another topic. */
  public KafkaLogConfig withTopic(String other) {
    return new KafkaLogConfig(
        brokers, other, replicas, retention, isCompressed, clientProperties, startTimeout, clients);
  }

  /** How many replicas must have a frame before it is acknowledged. */
  int minInSyncReplicas() {
    return Math.min(2, replicas);
  }

  /** Omits the client properties, which may contain secrets. */
  @Override
  public String toString() {
    return "topic " + topic + " at " + String.join(",", brokers);
  }
}
