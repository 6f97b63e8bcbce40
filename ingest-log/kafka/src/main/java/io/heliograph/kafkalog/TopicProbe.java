package io.heliograph.kafkalog;

import com.google.common.base.Throwables;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.IngestFrame;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects a topic before a server joins it. The first server to join <i>initializes</i> the topic
 * with its offsets, which cannot be undone, so a probe writes no record. All methods throw {@link
 * TopicException} if Kafka does not respond. Confined to one thread.
 */
public final class TopicProbe implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TopicProbe.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int POLLS_PER_WARNING = 30;

  /** Each topic that is being read has a Kafka consumer. */
  private static final int CONCURRENT_READS_MAX = 32;

  private final KafkaLogConfig config;
  private final Topic topic;
  private final UUID id;

  private TopicProbe(KafkaLogConfig config, Topic topic, UUID id) {
    this.config = config;
    this.topic = topic;
    this.id = id;
  }

  /** Creates the topic if necessary, and checks its settings. */
  public static TopicProbe open(KafkaLogConfig config) throws InterruptedException {
    Topic unowned = null;
    try {
      unowned = new Topic(config);
      TopicProbe probe = new TopicProbe(config, unowned, unowned.ensure());
      unowned.settings().check();
      unowned = null;
      return probe;
    } catch (ExecutionException | KafkaException | NoClassDefFoundError e) {
      throw TopicException.ofOpening(config, e);
    } finally {
      if (unowned != null) {
        unowned.close();
      }
    }
  }

  /** The topic's ID, which is the incarnation of its log. */
  public UUID id() {
    return id;
  }

  /** Whether a data directory has followed this topic, and the topic still has a record. */
  public boolean isFollowedBy(Path bookmarkFile) {
    return TopicBookmark.read(bookmarkFile)
            .filter(bookmark -> bookmark.topicId().equals(id))
            .isPresent()
        && isInitialized();
  }

  public String name() {
    return config.topic();
  }

  /** Whether a server has joined the topic, and retention has left a record. */
  public boolean isInitialized() {
    try (TopicCursor cursor = new TopicCursor(config, OffsetMapping.tagOf(id))) {
      return cursor.numbering(config.startTimeout()).isPresent();
    } catch (KafkaException e) {
      throw TopicException.ofOpening(config, e);
    }
  }

  /**
   * Returns a heartbeat of the current cluster version from the end of the topic. Without one, it
   * returns the heartbeats that arrive within {@code round}.
   *
   * @throws TopicException if a newer version has written to the topic
   */
  public List<IngestFrame> heartbeats(Duration round) {
    return heartbeats(config, id, round);
  }

  /**
   * The same for other topics, which are read at the same time. One that cannot be read is skipped,
   * so that a shard's outage or ACLs do not keep the servers of another from starting.
   */
  public List<IngestFrame> heartbeatsOfOthers(Predicate<String> names, Duration round)
      throws InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(CONCURRENT_READS_MAX, Thread.ofVirtual().factory())) {
      List<Callable<List<IngestFrame>>> reads = new ArrayList<>();
      topic
          .list()
          .forEach((name, topicId) -> {
            if (names.test(name) && !name.equals(name())) {
              reads.add(() -> heartbeats(config.withTopic(name), topicId, round));
            }
          });
      return threads.invokeAll(reads).stream()
          .filter(read -> read.state() == Future.State.SUCCESS)
          .flatMap(read -> read.resultNow().stream())
          .toList();
    } catch (ExecutionException | KafkaException e) {
      throw TopicException.ofOpening(config, e);
    }
  }

  private static List<IngestFrame> heartbeats(KafkaLogConfig config, UUID id, Duration round) {
    Predicate<IngestFrame> isCurrent = frame -> frame.formatVersion() == ClusterVersion.CURRENT;
    try (HeartbeatReader reader = new HeartbeatReader(config, id)) {
      if (reader.isEmpty()) {
        return List.of();
      }
      List<IngestFrame> current = reader.last().stream().filter(isCurrent).toList();
      return current.isEmpty() ? reader.listen(round, isCurrent) : current;
    } catch (KafkaException e) {
      throw TopicException.ofOpening(config, e);
    }
  }

  /**
   * Waits without a time limit until another server has joined the topic.
   *
   * @param warning logged regularly meanwhile
   */
  public void awaitInitialized(String warning) throws InterruptedException {
    for (int polls = 0; !isInitialized(); polls++) {
      if (polls % POLLS_PER_WARNING == 0) {
        LOG.atWarn().addKeyValue("topic", name()).log(warning);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /**
   * The name of the topic with an ID; empty if these brokers do not have it.
   *
   * @throws IOException if the brokers do not say, for example after a timeout or because of an ACL
   */
  public Optional<String> nameOf(UUID topicId) throws IOException, InterruptedException {
    try {
      return topic.nameOf(topicId);
    } catch (TopicAuthorizationException e) {
      throw new IOException(
          ("the topic with ID %s still exists, but Kafka denies this server the permission to describe it;"
                  + " check that %s is the right topic, or grant Describe on the other one")
              .formatted(topicId, name()),
          e);
    } catch (ExecutionException | IOException | KafkaException e) {
      throw new IOException(
          "cannot find out whether the topic with ID %s still exists: %s; check the brokers"
              .formatted(topicId, Throwables.getRootCause(e)),
          e);
    }
  }

  @Override
  public void close() {
    topic.close();
  }
}
