package io.heliograph.kafkalog;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Reads the heartbeats at the end of a topic without joining it. It throws {@link TopicException}
 * at a record of a newer version. Confined to one thread.
 */
final class HeartbeatReader implements AutoCloseable {

  /** The last heartbeat of an idle or stopped cluster is among these records. */
  private static final int LAST_RECORDS = 64;

  private final KafkaLogConfig config;
  private final TopicCursor cursor;
  private final FrameDecoder decoder = new FrameDecoder();

  HeartbeatReader(KafkaLogConfig config, UUID topicId) {
    this.config = config;
    this.cursor = new TopicCursor(config, OffsetMapping.tagOf(topicId));
  }

  boolean isEmpty() {
    return cursor.startOffset(ShardTopics.TIMEOUT) >= cursor.endOffset(ShardTopics.TIMEOUT);
  }

  /** The heartbeats among the topic's last records, however old they are. */
  List<IngestFrame> last() {
    List<IngestFrame> frames = new ArrayList<>();
    long end = cursor.endOffset(ShardTopics.TIMEOUT);
    long offset = Math.max(cursor.startOffset(ShardTopics.TIMEOUT), end - LAST_RECORDS);
    while (offset < end) {
      Fetched next = cursor.read(offset, config.startTimeout());
      heartbeatOf(next).ifPresent(frames::add);
      offset = next.offset() + 1;
    }
    return frames;
  }

  /** The heartbeats that arrive within a time, up to the first one that suffices. */
  List<IngestFrame> listen(Duration duration, Predicate<IngestFrame> suffices) {
    List<IngestFrame> frames = new ArrayList<>();
    cursor.seek(cursor.endOffset(ShardTopics.TIMEOUT));
    long deadline = System.nanoTime() + duration.toNanos();
    for (long remainingNanos = duration.toNanos();
        remainingNanos > 0 && (frames.isEmpty() || !suffices.test(frames.getLast()));
        remainingNanos = deadline - System.nanoTime()) {
      Optional.ofNullable(cursor.next(Duration.ofNanos(remainingNanos)))
          .flatMap(this::heartbeatOf)
          .ifPresent(frames::add);
    }
    return frames;
  }

  private Optional<IngestFrame> heartbeatOf(Fetched fetched) {
    return switch (fetched.record()) {
      case TopicRecord.Newer newer -> throw TopicException.ofNewer(config, newer);
      case TopicRecord.Frame record when record.stored().kind() == FrameKind.HEARTBEAT ->
          // The decoder reuses its array.
          Optional.ofNullable(decoder.decode(record))
              .map(frame ->
                  frame.withPayload(
                      frame.payload().clone(), frame.payloadOffset(), frame.payloadLength()));
      default -> Optional.empty();
    };
  }

  @Override
  public void close() {
    try (decoder) {
      cursor.close();
    }
  }
}
