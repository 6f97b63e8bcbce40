package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and checks the topic through Kafka's admin client. Thread-safe. */
final class Topic implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Topic.class);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final KafkaLogConfig config;
  private final Admin admin;

  Topic(KafkaLogConfig config) {
    this.config = config;
    this.admin = KafkaClients.admin(config);
  }

  /**
   * Creates the topic if it does not exist, and returns its ID.
   *
   * @throws TopicException if it has several partitions
   */
  UUID ensure() throws ExecutionException, InterruptedException {
    TopicDescription found;
    try {
      found = describe().get();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
        throw e;
      }
      create();
      found = retryUntilKnown(this::describe);
    }
    if (found.partitions().size() != 1) {
      throw new TopicException(
          config, "wrong number of partitions: " + found.partitions().size() + " (expected: 1)");
    }
    if (found.topicId().equals(Uuid.ZERO_UUID)) {
      LOG.warn(
          "{}: the brokers report no topic ID (expected: Kafka 2.8 or later); servers cannot"
              + " distinguish this topic from another one, so never delete or replace it",
          config);
    }
    return TopicState.of(found).id();
  }

  /** Omits settings that the service rejects; {@link #checkSettings} then checks its defaults. */
  private void create() throws ExecutionException, InterruptedException {
    List<Map<String, String>> candidates = TopicSettings.candidates(config);
    for (int i = 0; ; i++) {
      try {
        create(candidates.get(i));
        if (i > 0) {
          LOG.info(
              "{}: created without {}, which Kafka rejects",
              config,
              Sets.difference(candidates.getFirst().keySet(), candidates.get(i).keySet()));
        }
        return;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof TopicExistsException) {
          // Another server created the topic first.
          return;
        } else if (!rejectsSettings(e) || i == candidates.size() - 1) {
          throw new TopicException(config, "cannot be created", e);
        }
      }
    }
  }

  private void create(Map<String, String> settings)
      throws ExecutionException, InterruptedException {
    NewTopic topic = new NewTopic(config.topic(), 1, (short) config.replicas()).configs(settings);
    admin.createTopics(List.of(topic)).all().get();
  }

  /** Compares exact classes, because authorization errors are subclasses of one of these. */
  private static boolean rejectsSettings(ExecutionException e) {
    return Set.of(
            PolicyViolationException.class,
            InvalidConfigurationException.class,
            InvalidRequestException.class)
        .contains(requireNonNull(e.getCause()).getClass());
  }

  /**
   * Returns how many replicas must be in sync.
   *
   * @throws TopicException if the topic's settings would lose or reject frames
   */
  int checkSettings() throws ExecutionException, InterruptedException {
    TopicSettings settings = settings();
    settings.check();
    settings.warnings().forEach(warning -> LOG.warn("{}: {}", config, warning));
    return settings.minInSyncReplicas();
  }

  TopicSettings settings() throws ExecutionException, InterruptedException {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, config.topic());
    Config described =
        requireNonNull(
            retryUntilKnown(() -> admin.describeConfigs(List.of(resource)).all()).get(resource));
    return new TopicSettings(
        config,
        described.entries().stream()
            .filter(entry -> entry.value() != null)
            .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)));
  }

  /**
   * Retries a request until the broker knows the topic, because new metadata propagates gradually.
   */
  private <T> T retryUntilKnown(Supplier<KafkaFuture<T>> request)
      throws ExecutionException, InterruptedException {
    long deadline = System.nanoTime() + config.startTimeout().toNanos();
    while (true) {
      try {
        return request.get().get();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)
            || System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(RETRY_PAUSE);
      }
    }
  }

  private KafkaFuture<TopicDescription> describe() {
    return admin
        .describeTopics(List.of(config.topic()))
        .allTopicNames()
        .thenApply(topics -> requireNonNull(topics.get(config.topic())));
  }

  /**
   * See {@link TopicLookup#nameOf}. Tries each broker, because a listed one may have just failed.
   */
  Optional<String> nameOf(UUID topicId)
      throws ExecutionException, InterruptedException, IOException {
    IOException failure = new IOException("the cluster lists no broker");
    for (Node broker : admin.describeCluster().nodes().get()) {
      try {
        return TopicLookup.nameOf(topicId, broker, config);
      } catch (IOException e) {
        failure = e;
      }
    }
    throw failure;
  }

  /** The IDs of the topics that this client may describe, by name. */
  Map<String, UUID> list() throws ExecutionException, InterruptedException {
    return admin.listTopics().listings().get().stream()
        .collect(Collectors.toMap(TopicListing::name, listed -> TopicState.idOf(listed.topicId())));
  }

  TopicState state() throws ExecutionException, InterruptedException {
    return TopicState.of(describe().get());
  }

  /** The Kafka offset of the first retained record. */
  long startOffset() throws ExecutionException, InterruptedException {
    TopicPartition partition = new TopicPartition(config.topic(), 0);
    return admin
        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
        .partitionResult(partition)
        .get()
        .offset();
  }

  /** Closes the client and fails the requests in flight. */
  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
