package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topic in order with a consumer of its own, which is in no group and commits nothing.
 * Offsets are Kafka's. Confined to one thread, but for {@link #wakeUp}.
 */
final class TopicCursor implements AutoCloseable {

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final TopicPartition partition;
  private final long topicTag;
  private Iterator<ConsumerRecord<byte[], byte[]>> fetched = Collections.emptyIterator();
  private long nextOffset = -1;

  TopicCursor(KafkaLogConfig config, long topicTag) {
    this.consumer = KafkaClients.consumer(config);
    this.partition = new TopicPartition(config.topic(), 0);
    this.topicTag = topicTag;
    consumer.assign(List.of(partition));
  }

  /** Goes on at {@code offset}; costs nothing if that is where it is. */
  void seek(long offset) {
    if (offset != nextOffset) {
      consumer.seek(partition, offset);
      moveTo(offset);
    }
  }

  /** Goes on behind a record. If a later leader lacks that record, {@link #next} says so. */
  void seekBehind(Fetched record) {
    Optional<Integer> epoch = Optional.of(record.leaderEpoch()).filter(known -> known >= 0);
    consumer.seek(partition, new OffsetAndMetadata(record.offset() + 1, epoch, ""));
    moveTo(record.offset() + 1);
  }

  private void moveTo(long offset) {
    fetched = Collections.emptyIterator();
    nextOffset = offset;
  }

  /**
   * The next record; null if none has come within {@code patience}.
   *
   * @throws OffsetOutOfRangeException if the topic does not have the offset, or other records
   *     before it than were read
   * @throws KafkaException if it can't be read
   */
  @Nullable Fetched next(Duration patience) {
    if (!fetched.hasNext()) {
      fetched = consumer.poll(patience).iterator();
      if (!fetched.hasNext()) {
        return null;
      }
    }
    Fetched next = Fetched.of(fetched.next(), topicTag);
    nextOffset = next.offset() + 1;
    return next;
  }

  /** The first offset that the topic still has. */
  long startOffset(Duration patience) {
    return requireNonNull(consumer.beginningOffsets(List.of(partition), patience).get(partition));
  }

  /** The offset behind the last record that can be read. */
  long endOffset(Duration patience) {
    return requireNonNull(consumer.endOffsets(List.of(partition), patience).get(partition));
  }

  /** Ends the call that waits, or the next one, with a {@link WakeupException}. Any thread. */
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
