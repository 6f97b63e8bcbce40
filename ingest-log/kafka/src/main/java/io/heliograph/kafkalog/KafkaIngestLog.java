package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.ingestlog.PayloadCompressor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.KafkaException;

/**
 * An {@link IngestLog} in one partition of a Kafka topic. An append succeeds when all in-sync
 * replicas have the frame. Any number of servers may have the topic open. Thread-safe.
 */
public final class KafkaIngestLog implements IngestLog {

  private final KafkaLogConfig config;
  private final UUID topicId;
  private final OffsetMapping numbering;
  private final int minInSyncReplicas;
  private final Connections connections;
  private final TopicTail tail;
  private final TopicWatch watch;
  private final Barriers barriers;
  private final PayloadCompressor compressor = new PayloadCompressor();
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private record Connections(
      Topic topic,
      RenewingProducer producer,
      TopicWriter writer,
      TopicCursor cursor,
      Faults faults) {}

  private KafkaIngestLog(
      KafkaLogConfig config,
      Connections connections,
      TopicJoin.Joined joined,
      int minInSyncReplicas,
      Path bookmarkFile) {
    this.config = config;
    this.connections = connections;
    this.topicId = joined.bookmark().topicId();
    this.numbering = joined.bookmark().numbering();
    this.minInSyncReplicas = minInSyncReplicas;
    this.tail = new TopicTail(connections.cursor(), joined, bookmarkFile, connections.faults());
    this.watch =
        new TopicWatch(connections.topic(), topicId, joined.startOffset(), connections.faults());
    this.barriers =
        new Barriers(listener ->
            connections.writer().write(RecordLayout.mark(numbering), knownEnd(), listener));
  }

  /**
   * Joins the topic, creating it if necessary.
   *
   * @param bookmarkFile records which topic the data directory follows. If it does not exist and
   *     the consumers have data, they must have consumed their whole local log
   * @throws TopicException if Kafka does not respond, or the consumers cannot use the topic as
   *     their log
   * @throws io.heliograph.base.file.StorageException if the file cannot be read or written
   */
  public static KafkaIngestLog open(KafkaLogConfig config, Path bookmarkFile, Progress progress) {
    Deque<Runnable> closers = new ArrayDeque<>();
    try {
      KafkaIngestLog log = connect(config, bookmarkFile, progress, closers);
      log.tail.start();
      log.watch.start();
      closers.clear();
      return log;
    } catch (ExecutionException | KafkaException | NoClassDefFoundError e) {
      throw TopicException.ofOpening(config, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TopicException(config, "interrupted while opening the topic");
    } finally {
      closers.forEach(Runnable::run);
    }
  }

  private static KafkaIngestLog connect(
      KafkaLogConfig config, Path bookmarkFile, Progress progress, Deque<Runnable> closers)
      throws ExecutionException, InterruptedException {
    TopicBookmark before = TopicBookmark.read(bookmarkFile).orElse(null);
    Topic topic = new Topic(config);
    closers.push(topic::close);
    UUID topicId = topic.ensure();
    int minInSyncReplicas = topic.checkSettings();
    Faults faults = new Faults();
    RenewingProducer producer = RenewingProducer.open(() -> KafkaClients.producer(config));
    closers.push(producer::close);
    TopicWriter writer = new TopicWriter(producer, config.topic(), faults);
    TopicCursor cursor = new TopicCursor(config, OffsetMapping.tagOf(topicId));
    closers.push(cursor::close);
    TopicJoin.Joined joined = new TopicJoin(config, topicId, cursor, writer).join(before, progress);
    joined.bookmark().write(bookmarkFile);
    Connections connections = new Connections(topic, producer, writer, cursor, faults);
    return new KafkaIngestLog(config, connections, joined, minInSyncReplicas, bookmarkFile);
  }

  /**
   * Verifies the bookmark file, if it exists.
   *
   * @throws io.heliograph.base.file.StorageException if it is corrupt
   */
  public static void verify(Path bookmarkFile) {
    var _ = TopicBookmark.read(bookmarkFile);
  }

  @Override
  public UUID incarnation() {
    return topicId;
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public int payloadBytesMax() {
    return RecordLayout.PAYLOAD_BYTES_MAX;
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    requireNonNull(listener, "listener");
    frame.requirePayloadAtMost(payloadBytesMax());
    if (isClosed.get() || connections.faults().broken() != null) {
      listener.completed(isClosed.get() ? TopicWriter.CLOSED : TopicWriter.FAILING);
      return;
    }
    byte[] compressed = config.isCompressed() ? compressor.compress(frame) : null;
    connections.writer().append(frame, compressed, numbering, knownEnd(), listener);
  }

  @Override
  public Optional<AppendResult.Rejected> rejection() {
    return connections.writer().rejection();
  }

  @Override
  public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
    if (fromOffset < 0 || fromOffset > endOffset(partition)) {
      throw new IllegalArgumentException(
          "ingest log offset is out of range: "
              + fromOffset
              + " (expected: 0 to "
              + endOffset(partition)
              + ")");
    }
    return new KafkaLogReader(
        new KafkaLogReader.Source(config, numbering, tail, this::knownEnd, connections.faults()),
        fromOffset,
        kinds);
  }

  @Override
  public long startOffset(int partition) {
    Objects.checkIndex(partition, 1);
    return numbering.baseOffset() + watch.startOffset();
  }

  @Override
  public long endOffset(int partition) {
    Objects.checkIndex(partition, 1);
    return numbering.baseOffset() + knownEnd();
  }

  private long knownEnd() {
    return Math.max(tail.endOffset(), connections.writer().endOffset());
  }

  @Override
  public OptionalLong acknowledgedOffset(int partition, Duration timeout)
      throws InterruptedException {
    Objects.checkIndex(partition, 1);
    if (connections.faults().broken() != null) {
      return OptionalLong.empty();
    }
    try {
      long mark = barriers.next().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return mark < 0 ? OptionalLong.empty() : OptionalLong.of(numbering.baseOffset() + mark + 1);
    } catch (TimeoutException | ExecutionException e) {
      return OptionalLong.empty();
    }
  }

  /** The topic and the connection settings. */
  public KafkaLogConfig config() {
    return config;
  }

  /** Does nothing: other servers may need the frames. The topic's retention drops them. */
  @Override
  public void truncateBefore(int partition, long offset) {}

  /** The topic takes no space on this machine. */
  @Override
  public LogStatistics statistics() {
    long latency = connections.writer().latency().quantileNanos(0.99);
    return new LogStatistics(
        0, Long.MAX_VALUE, latency, 0, 0, Long.MAX_VALUE, 0, failure().isPresent());
  }

  /** An error message if frames cannot be written or read; otherwise empty. */
  public Optional<Blocker> failure() {
    return Optional.ofNullable(connections.faults().broken())
        .or(() ->
            connections
                .writer()
                .writeError()
                .or(tail::failure)
                .map(error -> new Blocker(error, Remedy.CHECK_KAFKA)))
        .map(fault -> new Blocker(config + ": " + fault.problem(), fault.remedy()));
  }

  /** Whether the topic still has every frame that its servers ever received. */
  public boolean hasAllHistory() {
    return startOffset(0) == 0;
  }

  /** The topic's replicas; empty while Kafka does not report them. */
  public Optional<TopicState> topicState() {
    return watch.state();
  }

  /** The minimum number of in-sync replicas that Kafka needs to acknowledge a write. */
  public int minInSyncReplicas() {
    return minInSyncReplicas;
  }

  @Override
  public void close() {
    if (isClosed.compareAndSet(false, true)) {
      connections.producer().close();
      watch.close();
      tail.close();
      connections.topic().close();
      compressor.close();
    }
  }
}
