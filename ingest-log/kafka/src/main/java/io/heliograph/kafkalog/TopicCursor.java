package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.HumanUnits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topic in order with its own Kafka consumer, which joins no group and commits no
 * offsets. Offsets are Kafka offsets. Confined to one thread, except for {@link #wakeUp}.
 */
final class TopicCursor implements AutoCloseable {

  private final KafkaLogConfig config;
  private final Consumer<byte[], byte[]> consumer;
  private final TopicPartition partition;
  private final long topicTag;
  private Iterator<ConsumerRecord<byte[], byte[]>> fetched = Collections.emptyIterator();
  private long nextOffset = -1;

  TopicCursor(KafkaLogConfig config, long topicTag) {
    this.config = config;
    this.consumer = KafkaClients.consumer(config);
    this.partition = new TopicPartition(config.topic(), 0);
    this.topicTag = topicTag;
    consumer.assign(List.of(partition));
  }

  /** Seeks to {@code offset}; does nothing if the cursor is already there. */
  void seek(long offset) {
    if (offset != nextOffset) {
      consumer.seek(partition, offset);
      moveTo(offset);
    }
  }

  /**
   * Seeks to the offset after a record. If a later leader lacks that record, {@link #next} throws.
   */
  void seekAfter(Fetched record) {
    Optional<Integer> epoch = Optional.of(record.leaderEpoch()).filter(known -> known >= 0);
    consumer.seek(partition, new OffsetAndMetadata(record.offset() + 1, epoch, ""));
    moveTo(record.offset() + 1);
  }

  private void moveTo(long offset) {
    fetched = Collections.emptyIterator();
    nextOffset = offset;
  }

  /**
   * Returns the next record; null if none arrives within {@code timeout}.
   *
   * @throws OffsetOutOfRangeException if the topic does not have the offset, or its earlier records
   *     differ from those that were read
   * @throws KafkaException if the topic cannot be read
   */
  @Nullable Fetched next(Duration timeout) {
    if (!fetched.hasNext()) {
      fetched = consumer.poll(timeout).iterator();
      if (!fetched.hasNext()) {
        return null;
      }
    }
    Fetched next = Fetched.of(fetched.next(), topicTag);
    nextOffset = next.offset() + 1;
    return next;
  }

  /**
   * Reads the first record at or after {@code offset}.
   *
   * @throws TopicException if none arrives within {@code timeout}
   */
  Fetched read(long offset, Duration timeout) {
    seek(offset);
    Fetched record = next(timeout);
    if (record == null) {
      throw new TopicException(
          config, "no record at offset " + offset + " within " + HumanUnits.duration(timeout));
    }
    return record;
  }

  /** The numbering of the topic's first frame or mark, or else of its first claim. */
  Optional<OffsetMapping> numbering(Duration timeout) {
    Optional<OffsetMapping> claimed = Optional.empty();
    long end = endOffset(timeout);
    for (long offset = startOffset(timeout); offset < end; ) {
      Fetched next = read(offset, timeout);
      switch (next.record()) {
        case TopicRecord.Frame frame -> {
          return Optional.of(frame.numbering());
        }
        case TopicRecord.Mark(OffsetMapping numbering) -> {
          return Optional.of(numbering);
        }
        case TopicRecord.Claim(OffsetMapping numbering) ->
            claimed = claimed.or(() -> Optional.of(numbering));
        case TopicRecord.Newer newer -> throw TopicException.ofNewer(config, newer);
        case TopicRecord.Foreign _, TopicRecord.Corrupt _ -> {}
      }
      offset = next.offset() + 1;
    }
    return claimed;
  }

  /** When the record at offset 0 was written; empty if the topic does not have it. */
  Optional<Instant> startTime(Duration timeout) {
    return Optional.ofNullable(
            consumer.offsetsForTimes(Map.of(partition, 0L), timeout).get(partition))
        .filter(first -> first.offset() == 0)
        .map(first -> Instant.ofEpochMilli(first.timestamp()));
  }

  /** The first offset that the topic still has. */
  long startOffset(Duration timeout) {
    return requireNonNull(consumer.beginningOffsets(List.of(partition), timeout).get(partition));
  }

  /** The offset after the last readable record. */
  long endOffset(Duration timeout) {
    return requireNonNull(consumer.endOffsets(List.of(partition), timeout).get(partition));
  }

  /** Aborts the blocked call, or the next one, with a {@link WakeupException}. Thread-safe. */
  void wakeUp() {
    consumer.wakeup();
  }

  @Override
  public void close() {
    // Kafka would leave its sockets open on an interrupted thread.
    boolean wasInterrupted = Thread.interrupted();
    try {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
