package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.heliograph.testkit.UnusedPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka cluster in memory, for faults that take a real one seconds to produce. The log's contract
 * test runs on both. Thread-safe.
 */
final class FakeKafka implements ClientFactory, AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Node LEADER = new Node(1, "one", 9092, "zone-a");
  private static final Node FOLLOWER = new Node(2, "two", 9092);
  private static final Node OFFLINE = new Node(3, "", -1);

  /** The error of all requests of this type; null if they succeed. */
  volatile @Nullable KafkaException writeError;

  volatile @Nullable KafkaException readError;
  volatile @Nullable KafkaException adminError;

  /** The error for a request to create a topic with these settings. */
  volatile Function<Map<String, String>, Optional<KafkaException>> creationError =
      _ -> Optional.empty();

  /** Runs once, when a consumer polls next. */
  volatile Runnable beforeNextPoll = () -> {};

  /** The properties of all producers and consumers so far. */
  final List<Map<String, Object>> producers = new CopyOnWriteArrayList<>();

  final List<Map<String, Object>> consumers = new CopyOnWriteArrayList<>();

  private final AtomicInteger openClients = new AtomicInteger();
  private final Map<String, FakeTopic> topics = new ConcurrentHashMap<>();
  private final List<Runnable> heldWrites = new ArrayList<>();
  private final Supplier<Admin> admin = Suppliers.memoize(this::createAdmin);
  private boolean isPaused;

  /** The first partition of a topic. */
  final class FakeTopic {
    final Uuid id = Uuid.randomUuid();
    final Map<String, String> settings = new ConcurrentHashMap<>();
    volatile int partitions = 1;

    /** The number of descriptions that fail, because the broker does not know the topic yet. */
    final AtomicInteger unknownResponses = new AtomicInteger();

    private final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
    private long startOffset;
    private int leaderEpoch;

    /** Appends a record whose timestamp is 1,000 ms plus its offset, and returns that offset. */
    long write(byte[] value) {
      synchronized (FakeKafka.this) {
        long offset = records.size();
        records.add(
            new ConsumerRecord<>(
                "",
                0,
                offset,
                1_000 + offset,
                TimestampType.CREATE_TIME,
                0,
                value.length,
                null,
                value,
                new RecordHeaders(),
                Optional.of(leaderEpoch)));
        FakeKafka.this.notifyAll();
        return offset;
      }
    }

    List<byte[]> values() {
      synchronized (FakeKafka.this) {
        return records.stream().map(ConsumerRecord::value).toList();
      }
    }

    /** Deletes records as retention does. */
    void dropBefore(long offset) {
      change(() -> startOffset = offset);
    }

    /** Elects a leader that has only the records below an offset. */
    void electLeader(long endOffset) {
      change(() -> {
        records.subList((int) endOffset, records.size()).clear();
        leaderEpoch++;
      });
    }
  }

  KafkaLogConfig config(String topic) {
    return new KafkaLogConfig(
        List.of("memory"), topic, 3, Duration.ofDays(1), true, Map.of(), TIMEOUT, this);
  }

  FakeTopic topic(String name) {
    return requireNonNull(topics.get(name), name);
  }

  /** Creates a topic, which replaces any other of this name. */
  FakeTopic create(String name) {
    FakeTopic topic = new FakeTopic();
    change(() -> topics.put(name, topic));
    return topic;
  }

  /** Applies a change that clients see as one. */
  synchronized void change(Runnable change) {
    change.run();
    notifyAll();
  }

  /** Responds to no write or read until {@link #resume}. */
  synchronized void pause() {
    isPaused = true;
  }

  synchronized void resume() {
    isPaused = false;
    List<Runnable> writes = List.copyOf(heldWrites);
    heldWrites.clear();
    change(() -> writes.forEach(Runnable::run));
  }

  int openClients() {
    return openClients.get();
  }

  /** Waits for a thread of the log. */
  static void eventually(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .atMost(TIMEOUT)
        .until(condition);
  }

  @Override
  public void close() {
    assertThat(openClients).as("clients that were not closed").hasValue(0);
  }

  @Override
  public Producer<byte[], byte[]> producer(Map<String, Object> properties) {
    producers.add(properties);
    openClients.incrementAndGet();
    return new FakeProducer();
  }

  @Override
  public Consumer<byte[], byte[]> consumer(Map<String, Object> properties) {
    consumers.add(properties);
    openClients.incrementAndGet();
    return new FakeConsumer();
  }

  @Override
  public Admin admin(Map<String, Object> properties) {
    openClients.incrementAndGet();
    return admin.get();
  }

  private Admin createAdmin() {
    try (UnusedPort port = UnusedPort.reserve()) {
      return new FakeAdmin(port);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class FakeProducer extends MockProducer<byte[], byte[]> {
    private volatile boolean isClosed;

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // The cluster is the lock.
    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
      synchronized (FakeKafka.this) {
        if (isPaused) {
          heldWrites.add(() -> write(record, callback));
        } else {
          write(record, callback);
        }
      }
      return new CompletableFuture<>();
    }

    private void write(ProducerRecord<byte[], byte[]> record, Callback callback) {
      Exception error = isClosed ? new KafkaException("closed") : writeError;
      if (error != null) {
        callback.onCompletion(null, error);
      } else {
        long offset = topic(record.topic()).write(record.value());
        callback.onCompletion(
            new RecordMetadata(new TopicPartition(record.topic(), 0), offset, 0, 0, 0, 0), null);
      }
    }

    @Override
    public void close(Duration timeout) {
      isClosed = true;
      openClients.decrementAndGet();
      resume();
    }
  }

  /** Fetches three records at a time. Like Kafka's, it checks the epoch of the preceding record. */
  @SuppressWarnings("UnsynchronizedOverridesSynchronized") // The cluster is the lock.
  private final class FakeConsumer extends MockConsumer<byte[], byte[]> {
    private long position = -1;
    private Optional<Integer> lastEpoch = Optional.empty();
    private boolean isWokenUp;

    FakeConsumer() {
      super("none");
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
      seek(partition, new OffsetAndMetadata(offset));
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
      position = offset.offset();
      lastEpoch = offset.leaderEpoch();
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
      TopicPartition partition = assignment().iterator().next();
      long deadline = System.nanoTime() + timeout.toNanos();
      synchronized (FakeKafka.this) {
        beforeNextPoll.run();
        beforeNextPoll = () -> {};
        while (!isWokenUp) {
          List<ConsumerRecord<byte[], byte[]>> fetched = isPaused ? List.of() : fetch(partition);
          if (!fetched.isEmpty() || System.nanoTime() - deadline >= 0) {
            return new ConsumerRecords<>(
                Map.of(partition, fetched), Map.of(partition, new OffsetAndMetadata(position)));
          }
          try {
            TimeUnit.NANOSECONDS.timedWait(FakeKafka.this, deadline - System.nanoTime());
          } catch (InterruptedException e) {
            throw new InterruptException(e);
          }
        }
        isWokenUp = false;
        throw new WakeupException();
      }
    }

    private List<ConsumerRecord<byte[], byte[]>> fetch(TopicPartition partition) {
      FakeTopic topic = readable(partition);
      int end = topic.records.size();
      if (lastEpoch.isPresent()
          && topic.leaderEpoch > lastEpoch.get()
          && (position > end
              || !topic.records.get((int) position - 1).leaderEpoch().equals(lastEpoch))) {
        throw new LogTruncationException(Map.of(partition, position), Map.of());
      } else if (position < topic.startOffset || position > end) {
        throw new OffsetOutOfRangeException(Map.of(partition, position));
      }
      var fetched =
          List.copyOf(topic.records.subList((int) position, (int) Math.min(position + 3, end)));
      position += fetched.size();
      lastEpoch = fetched.isEmpty() ? lastEpoch : fetched.getLast().leaderEpoch();
      return fetched;
    }

    private FakeTopic readable(TopicPartition partition) {
      KafkaException error = readError;
      if (error != null) {
        throw error;
      }
      return topic(partition.topic());
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(
        Collection<TopicPartition> partitions, Duration timeout) {
      synchronized (FakeKafka.this) {
        return Maps.toMap(partitions, partition -> readable(partition).startOffset);
      }
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(
        Collection<TopicPartition> partitions, Duration timeout) {
      return Maps.toMap(partitions, partition -> (long) readable(partition).values().size());
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
        Map<TopicPartition, Long> times, Duration timeout) {
      return Maps.transformValues(
          beginningOffsets(times.keySet(), timeout),
          start -> new OffsetAndTimestamp(start, 1_000 + start));
    }

    @Override
    public void wakeup() {
      change(() -> isWokenUp = true);
    }

    @Override
    public void close(CloseOptions options) {
      openClients.decrementAndGet();
    }
  }

  /** Kafka has no mock of its admin client. The real one that this extends is closed at once. */
  private final class FakeAdmin extends ForwardingAdmin {
    FakeAdmin(UnusedPort port) {
      super(Map.of("bootstrap.servers", "127.0.0.1:" + port.number(), "metric.reporters", ""));
      super.close(Duration.ZERO);
    }

    private <T> KafkaFuture<T> respond(Supplier<T> response) {
      return KafkaFuture.completedFuture(true)
          .thenApply(_ -> {
            KafkaException error = adminError;
            if (error != null) {
              throw error;
            }
            return response.get();
          });
    }

    private FakeTopic known(String name) {
      FakeTopic topic = topics.get(name);
      if (topic == null || topic.unknownResponses.getAndDecrement() > 0) {
        throw new UnknownTopicOrPartitionException("unknown topic");
      }
      return topic;
    }

    @Override
    public CreateTopicsResult createTopics(
        Collection<NewTopic> requests, CreateTopicsOptions options) {
      NewTopic request = requests.iterator().next();
      KafkaFuture<TopicMetadataAndConfig> created =
          respond(() -> {
            creationError
                .apply(request.configs())
                .ifPresent(error -> {
                  throw error;
                });
            FakeTopic topic = create(request.name());
            topic.settings.putAll(request.configs());
            return new TopicMetadataAndConfig(topic.id, 1, 3, new Config(List.of()));
          });
      return new CreateTopicsResult(Map.of(request.name(), created)) {};
    }

    @Override
    public DescribeTopicsResult describeTopics(
        TopicCollection request, DescribeTopicsOptions options) {
      Collection<String> names = ((TopicCollection.TopicNameCollection) request).topicNames();
      return new DescribeTopicsResult(
          null, Maps.toMap(names, name -> respond(() -> describe(name)))) {};
    }

    private TopicDescription describe(String name) {
      FakeTopic topic = known(name);
      var partition =
          new TopicPartitionInfo(
              0, LEADER, List.of(LEADER, FOLLOWER, OFFLINE), List.of(LEADER, FOLLOWER));
      return new TopicDescription(
          name, false, Collections.nCopies(topic.partitions, partition), Set.of(), topic.id);
    }

    @Override
    public DescribeConfigsResult describeConfigs(
        Collection<ConfigResource> resources, DescribeConfigsOptions options) {
      return new DescribeConfigsResult(
          Maps.toMap(resources, resource -> respond(() -> settings(resource.name())))) {};
    }

    private Config settings(String name) {
      List<ConfigEntry> entries = new ArrayList<>(List.of(new ConfigEntry("hidden", null)));
      known(name)
          .settings
          .forEach((setting, value) -> entries.add(new ConfigEntry(setting, value)));
      return new Config(entries);
    }

    @Override
    public ListOffsetsResult listOffsets(
        Map<TopicPartition, OffsetSpec> requests, ListOffsetsOptions options) {
      synchronized (FakeKafka.this) {
        return new ListOffsetsResult(
            Maps.toMap(
                requests.keySet(),
                partition ->
                    respond(() ->
                        new ListOffsetsResultInfo(
                            known(partition.topic()).startOffset, 0, Optional.empty()))));
      }
    }

    @Override
    public void close(Duration timeout) {
      openClients.decrementAndGet();
    }
  }
}
