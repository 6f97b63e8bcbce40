package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The topic as an administrator sees it: made if need be, and checked. Thread-safe. */
final class Topic implements AutoCloseable {

  private static final String MIN_IN_SYNC = "min.insync.replicas";
  private static final String BATCH_BYTES = "max.message.bytes";
  private static final String CLEANUP = "cleanup.policy";
  private static final String UNCLEAN = "unclean.leader.election.enable";

  /** Retention takes whole segments. */
  private static final Duration SEGMENT_AGE = Duration.ofHours(1);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final KafkaLogConfig config;
  private final Admin admin;

  Topic(KafkaLogConfig config) {
    this.config = config;
    this.admin = KafkaClients.admin(config);
  }

  /**
   * Makes the topic unless it is there, and returns its ID.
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
      found = whenKnown(this::describe);
    }
    if (found.partitions().size() != 1) {
      throw new TopicException(
          config, "partitions: " + found.partitions().size() + " (expected: 1)");
    }
    return TopicState.of(found).id();
  }

  private void create() throws ExecutionException, InterruptedException {
    NewTopic topic =
        new NewTopic(config.topic(), 1, (short) config.replicas())
            .configs(
                Map.of(
                    MIN_IN_SYNC,
                    Integer.toString(config.minInSyncReplicas()),
                    BATCH_BYTES,
                    Integer.toString(KafkaClients.BATCH_BYTES_MAX),
                    CLEANUP,
                    "delete",
                    UNCLEAN,
                    "false",
                    "retention.ms",
                    Long.toString(config.retention().toMillis()),
                    "segment.ms",
                    Long.toString(SEGMENT_AGE.toMillis())));
    try {
      admin.createTopics(List.of(topic)).all().get();
    } catch (ExecutionException e) {
      // Another server may have been faster.
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
  }

  /**
   * Returns how many replicas must be in sync.
   *
   * @throws TopicException if the topic's settings would lose or refuse frames
   */
  int checkSettings() throws ExecutionException, InterruptedException {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, config.topic());
    Config settings =
        requireNonNull(
            whenKnown(() -> admin.describeConfigs(List.of(resource)).all()).get(resource));
    require(settings, CLEANUP, "delete");
    require(settings, UNCLEAN, "false");
    requireAtLeast(settings, BATCH_BYTES, KafkaClients.BATCH_BYTES_MAX);
    requireAtLeast(settings, MIN_IN_SYNC, config.minInSyncReplicas());
    return Integer.parseInt(valueOf(settings, MIN_IN_SYNC).orElse("1"));
  }

  private void require(Config settings, String name, String expected) {
    String value = valueOf(settings, name).orElse(expected);
    if (!value.equals(expected)) {
      throw new TopicException(config, name + ": " + value + " (expected: " + expected + ")");
    }
  }

  private void requireAtLeast(Config settings, String name, int least) {
    long value = valueOf(settings, name).map(Long::parseLong).orElse((long) least);
    if (value < least) {
      throw new TopicException(config, name + ": " + value + " (expected: at least " + least + ")");
    }
  }

  /** Hosted Kafkas leave out what can't be changed there. */
  private static Optional<String> valueOf(Config settings, String name) {
    return Optional.ofNullable(settings.get(name)).map(entry -> entry.value());
  }

  /** Brokers learn of a new topic one after the other. */
  private <T> T whenKnown(Supplier<KafkaFuture<T>> question)
      throws ExecutionException, InterruptedException {
    long deadline = System.nanoTime() + config.startPatience().toNanos();
    while (true) {
      try {
        return question.get().get();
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

  TopicState state() throws ExecutionException, InterruptedException {
    return TopicState.of(describe().get());
  }

  /** Kafka's offset of the first record that retention has left. */
  long startOffset() throws ExecutionException, InterruptedException {
    TopicPartition partition = new TopicPartition(config.topic(), 0);
    return admin
        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
        .partitionResult(partition)
        .get()
        .offset();
  }

  /** Fails the questions that are under way. */
  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
