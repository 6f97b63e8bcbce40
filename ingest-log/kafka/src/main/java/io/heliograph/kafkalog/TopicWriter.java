package io.heliograph.kafkalog;

import com.google.common.base.Throwables;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FsyncLatency;
import io.heliograph.ingestlog.IngestFrame;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends records to one topic and tracks their acknowledgements. Several writers may share a
 * producer. Thread-safe.
 */
final class TopicWriter {

  private static final Logger LOG = LoggerFactory.getLogger(TopicWriter.class);

  /** Longer than Kafka takes to replace a failed leader. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

  /** Longer than a request to a broker may take. New requests then avoid the topic. */
  private static final Duration STALL = Duration.ofSeconds(5);

  /**
   * With this many payload bytes in flight, new requests avoid the topic. It is a quarter of the
   * receiver's default limit, so one slow topic leaves room for the others.
   */
  static final long BACKLOG_BYTES_MAX = 32 << 20;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** The result of an append that Kafka has not acknowledged. */
  static final AppendResult.Rejected FAILING =
      new AppendResult.Rejected(AppendResult.Reason.FAILING, RETRY_AFTER);

  static final AppendResult.Rejected CLOSED =
      new AppendResult.Rejected(AppendResult.Reason.CLOSED, RETRY_AFTER);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

  /** Receives the result of a write, in offset order. */
  interface Listener {

    /**
     * @param offset the Kafka offset; -1 if the record must not be acknowledged
     */
    void written(long offset);
  }

  private final RenewingProducer producer;
  private final String topic;
  private final Faults faults;
  private final FsyncLatency latency = new FsyncLatency();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicLong backlogBytes = new AtomicLong();
  private final AtomicLong endOffset = new AtomicLong();
  private final AtomicReference<@Nullable Exception> lastError = new AtomicReference<>();

  /** When the last record was acknowledged, or when a record was sent with none in flight. */
  private volatile long progressNanos;

  /**
   * @param producer the caller closes it
   */
  TopicWriter(RenewingProducer producer, String topic, Faults faults) {
    this.producer = producer;
    this.topic = topic;
    this.faults = faults;
  }

  /**
   * Sends a frame without blocking.
   *
   * @param compressed the payload as a Zstandard frame; null to store it uncompressed
   * @param knownEnd an offset that the topic is known to have reached before this call
   */
  void append(
      IngestFrame frame,
      byte @Nullable [] compressed,
      OffsetMapping numbering,
      long knownEnd,
      AppendListener listener) {
    int bytes = frame.payloadLength();
    backlogBytes.addAndGet(bytes);
    write(
        RecordLayout.frame(numbering, frame, compressed),
        knownEnd,
        offset -> {
          backlogBytes.addAndGet(-bytes);
          listener.completed(
              offset >= 0
                  ? new AppendResult.Appended(new LogPosition(0, numbering.baseOffset() + offset))
                  : failure());
        });
  }

  /** The result of an append that failed. */
  AppendResult.Rejected failure() {
    return producer.isClosed() ? CLOSED : FAILING;
  }

  /** See {@link io.heliograph.ingestlog.ShardWriter#rejection}. */
  Optional<AppendResult.Rejected> rejection() {
    if (faults.broken() != null || lastError.get() != null || isSilentFor(STALL)) {
      return Optional.of(failure());
    }
    return backlogBytes.get() < BACKLOG_BYTES_MAX
        ? Optional.empty()
        : Optional.of(new AppendResult.Rejected(AppendResult.Reason.BACKLOG, RETRY_AFTER));
  }

  /** Whether nothing is in flight, and the last write failed or is older than {@code idleMax}. */
  boolean needsProbe(Duration idleMax) {
    return inFlight.get() == 0
        && (lastError.get() != null || producer.nanoTime() - progressNanos > idleMax.toNanos());
  }

  private boolean isSilentFor(Duration duration) {
    return inFlight.get() > 0 && producer.nanoTime() - progressNanos > duration.toNanos();
  }

  /**
   * Sends a record without blocking.
   *
   * @param knownEnd an offset that the topic is known to have reached before this call
   */
  void write(byte[] value, long knownEnd, Listener listener) {
    long sentNanos = producer.nanoTime();
    // Set before the count, or another thread could see a record in flight with an old time.
    if (inFlight.get() == 0) {
      progressNanos = sentNanos;
    }
    inFlight.incrementAndGet();
    producer.send(
        new ProducerRecord<>(topic, 0, null, value),
        (written, error) ->
            listener.written(
                error == null ? accept(written.offset(), knownEnd, sentNanos) : fail(error)));
  }

  private long accept(long offset, long knownEnd, long sentNanos) {
    inFlight.decrementAndGet();
    long end = Math.max(knownEnd, endOffset.get());
    if (offset < 0) {
      // A retry of a record that the broker already has, at an offset that it no longer knows.
      return -1;
    }
    if (offset < end) {
      faults.markBroken(Faults.lostRecords(end - 1));
    }
    if (faults.broken() != null) {
      return -1;
    }
    boolean isFirst = endOffset.getAndSet(offset + 1) == 0;
    progressNanos = producer.nanoTime();
    latency.record(progressNanos - sentNanos);
    if (lastError.get() != null && lastError.getAndSet(null) != null && !isFirst) {
      LOG.atInfo().addKeyValue("topic", topic).log("writes to Kafka have recovered");
    }
    return offset;
  }

  private long fail(Exception error) {
    inFlight.decrementAndGet();
    if (lastError.getAndSet(error) == null && endOffset.get() > 0) {
      LOG.atWarn()
          .addKeyValue("topic", topic)
          .addKeyValue("why", error.toString())
          .log("cannot write to Kafka");
    }
    return -1;
  }

  /**
   * Writes a record during startup. Retries, because the producer fails immediately until it has
   * the topic's metadata.
   *
   * @return the record's offset
   */
  long awaitWritten(byte[] value, Duration timeout)
      throws ExecutionException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      CompletableFuture<Long> written = new CompletableFuture<>();
      write(value, 0, written::complete);
      long offset = written.get();
      if (offset >= 0) {
        return offset;
      }
      Exception error = lastError.get();
      if (!(error instanceof RetriableException) || System.nanoTime() - deadline > 0) {
        throw new ExecutionException(error);
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }

  /** The Kafka offset after the last record that this server has written. */
  long endOffset() {
    return endOffset.get();
  }

  FsyncLatency latency() {
    return latency;
  }

  /** Why records cannot be written; empty while writes succeed. */
  Optional<String> writeError() {
    Exception error = lastError.get();
    if (error != null) {
      return Optional.of("cannot be written: " + Throwables.getRootCause(error).getMessage());
    }
    return isSilentFor(SILENCE_MAX)
        ? Optional.of("Kafka has acknowledged nothing for " + SILENCE_MAX.toSeconds() + " s")
        : Optional.empty();
  }
}
