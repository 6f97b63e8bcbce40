package io.heliograph.kafkalog;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Finds out whether a topic ID still exists.
 *
 * <p>A broker responds with UNKNOWN_TOPIC_ID for a deleted topic, and with
 * TOPIC_AUTHORIZATION_FAILED for one that exists but that the client may not describe. Kafka's
 * admin client reports both, and every other error of a topic, as an unknown ID. This class
 * therefore sends the metadata request itself. The classes that it uses are not Kafka's public API,
 * so {@code DeniedTopicIT} checks them against a broker.
 */
final class TopicLookup {

  private TopicLookup() {}

  /**
   * The name of a topic; empty only if the broker says that no topic has this ID.
   *
   * @throws TopicAuthorizationException if the topic exists, but an ACL hides it
   * @throws KafkaException for any other error in the response
   * @throws IOException if the broker does not respond
   */
  static Optional<String> nameOf(UUID topicId, Node broker, KafkaLogConfig config)
      throws IOException {
    Uuid id = new Uuid(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
    MetadataResponse response =
        send(MetadataRequest.Builder.forTopicIds(Set.of(id)), broker, config);
    MetadataResponse.TopicMetadata topic =
        response.topicMetadata().stream()
            .filter(listed -> listed.topicId().equals(id))
            .findFirst()
            .orElseThrow(() -> new IOException("the broker's response omits the topic"));
    return switch (topic.error()) {
      case NONE -> Optional.of(topic.topic());
      case UNKNOWN_TOPIC_ID -> Optional.empty();
      default -> throw topic.error().exception();
    };
  }

  private static MetadataResponse send(
      MetadataRequest.Builder request, Node broker, KafkaLogConfig config) throws IOException {
    int timeoutMillis = Ints.saturatedCast(config.startTimeout().toMillis());
    try (Metrics metrics = new Metrics();
        NetworkClient client =
            ClientUtils.createNetworkClient(
                new AdminClientConfig(KafkaClients.adminProperties(config)),
                config.brokers(),
                "heliograph",
                metrics,
                "topic-lookup",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                /* maxInFlightRequestsPerConnection= */ 1,
                timeoutMillis,
                /* metadata= */ null,
                new ManualMetadataUpdater(List.of(broker)),
                new DefaultHostResolver(),
                /* throttleTimeSensor= */ null,
                /* clientTelemetrySender= */ null)) {
      if (!NetworkClientUtils.awaitReady(client, broker, Time.SYSTEM, timeoutMillis)) {
        throw new IOException("cannot connect to broker " + broker.idString());
      }
      ClientRequest call =
          client.newClientRequest(broker.idString(), request, Time.SYSTEM.milliseconds(), true);
      return (MetadataResponse)
          NetworkClientUtils.sendAndReceive(client, call, Time.SYSTEM).responseBody();
    }
  }
}
