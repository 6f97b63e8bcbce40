package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.ShardWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;

/**
 * A front server's access to the topics of the other shards. One producer serves all of them. It is
 * not the producer of the server's own topic, so a backlog cannot delay heartbeats. Thread-safe.
 */
public final class ShardTopics implements AutoCloseable {

  /** The time limit of each request to Kafka. */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final KafkaLogConfig config;
  private final Admission admission;
  private final Admin admin;
  private final RenewingProducer producer;
  private final PayloadCompressor compressor = new PayloadCompressor();
  private final Map<String, Watched> topics = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /** Decides whether frames may be written to a topic. Called once per second for each topic. */
  public interface Admission {
    Admission ALL = (_, _) -> Optional.empty();

    /** Why the topic must not be used; empty if it may be. */
    Optional<String> check(String topic, TopicOrigin origin);
  }

  /** A topic and the virtual thread that maintains its connection. */
  private record Watched(ShardTopic topic, Thread thread) {}

  private ShardTopics(
      KafkaLogConfig config, Admission admission, Admin admin, RenewingProducer producer) {
    this.admission = admission;
    this.config = config;
    this.admin = admin;
    this.producer = producer;
  }

  /**
   * Creates the Kafka clients, without waiting for a broker.
   *
   * @param config the connection settings; its topic is not used
   */
  public static ShardTopics open(KafkaLogConfig config, Admission admission) {
    RenewingProducer producer = RenewingProducer.open(() -> KafkaClients.sharedProducer(config));
    try {
      return new ShardTopics(config, admission, KafkaClients.admin(config), producer);
    } catch (KafkaException e) {
      producer.close();
      throw e;
    }
  }

  /** The writer of a topic. The first call starts to connect, and does not wait. */
  public ShardWriter writer(String topic) {
    return watched(topic).topic();
  }

  /** Why a topic cannot be written; empty if it can, or if that is not known yet. */
  public Optional<String> failure(String topic) {
    return watched(topic).topic().failure();
  }

  /**
   * Why a topic is not admitted, which includes that it could not be read; empty if it is. Waits a
   * few seconds for a topic that was first used just now.
   */
  public Optional<String> admissionFailure(String topic) {
    return watched(topic).topic().admissionFailure();
  }

  /** Whether a topic was read, and was not admitted. */
  public boolean hasAdmissionError(String topic) {
    return watched(topic).topic().admissionError().isPresent();
  }

  /** The origin of a topic as it was last read; empty if it has not been. */
  public Optional<TopicOrigin> knownOrigin(String topic) {
    return watched(topic).topic().origin();
  }

  /**
   * Reads the origin of any topic.
   *
   * @throws TopicException if the topic cannot be read or written
   */
  public TopicOrigin readOrigin(String topic) throws InterruptedException {
    return connect(topic).origin().orElseThrow();
  }

  /**
   * Makes the stores of a topic's shard record a gap over all time until {@code unixNanos}. The
   * topic need not be admitted.
   *
   * @throws TopicException if the topic cannot be read or written
   */
  public void declareHistoryLost(String topic, long unixNanos) throws InterruptedException {
    declare(topic, LostHistory.frame(unixNanos));
  }

  /** The same for the data of another shard, whose keys this topic's shard takes over. */
  public void declareDiscarded(String topic, int shard, long unixNanos)
      throws InterruptedException {
    declare(topic, LostHistory.discarded(shard, unixNanos));
  }

  private void declare(String topic, IngestFrame loss) throws InterruptedException {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    connect(topic).append(loss, result::complete);
    if (result.join() instanceof AppendResult.Rejected) {
      throw new TopicException(config.withTopic(topic), "cannot be written");
    }
  }

  private ShardTopic connect(String name) throws InterruptedException {
    ShardTopic topic = new ShardTopic(config.withTopic(name), producer, compressor, Admission.ALL);
    topic.maintain(describe(name));
    Optional<String> failure = topic.failure();
    if (failure.isPresent()) {
      throw new TopicException(failure.get());
    }
    return topic;
  }

  private Watched watched(String name) {
    Watched known = topics.get(name);
    return known != null ? known : topics.computeIfAbsent(name, this::watch);
  }

  private Watched watch(String name) {
    ShardTopic topic = new ShardTopic(config.withTopic(name), producer, compressor, admission);
    return new Watched(
        topic, Thread.ofVirtual().name("kafka-watch-" + name).start(() -> maintain(name, topic)));
  }

  private void maintain(String name, ShardTopic topic) {
    try {
      while (!isClosed) {
        topic.maintain(describe(name));
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      // Closing.
    } finally {
      topic.endFirstAttempt();
    }
  }

  private Future<TopicDescription> describe(String name) {
    DescribeTopicsOptions options = new DescribeTopicsOptions().timeoutMs((int) TIMEOUT.toMillis());
    return requireNonNull(admin.describeTopics(List.of(name), options).topicNameValues().get(name));
  }

  /** Connects to these topics, and disconnects from all others. */
  public void retain(Set<String> names) {
    names.forEach(this::watched);
    for (String name : List.copyOf(topics.keySet())) {
      Watched removed = names.contains(name) ? null : topics.remove(name);
      if (removed != null) {
        removed.thread().interrupt();
        Uninterruptibles.joinUninterruptibly(removed.thread());
      }
    }
  }

  /**
   * Returns the heartbeats that are appended to a topic during the given time.
   *
   * @throws TopicException if the topic does not exist or cannot be read
   */
  public List<IngestFrame> heartbeats(String name, Duration duration) throws InterruptedException {
    KafkaLogConfig topic = config.withTopic(name);
    try (HeartbeatReader reader =
        new HeartbeatReader(topic, TopicState.of(describe(name).get()).id())) {
      return reader.listen(duration, _ -> false);
    } catch (ExecutionException | KafkaException e) {
      throw TopicException.ofOpening(topic, e);
    }
  }

  /** Waits a few seconds for records in flight, then fails them. */
  @Override
  public void close() {
    isClosed = true;
    retain(Set.of());
    producer.close();
    admin.close(Duration.ZERO);
    compressor.close();
  }
}
