package io.heliograph.storage.engine.shard;

import com.google.common.math.LongMath;
import io.heliograph.storage.Retention;
import io.heliograph.storage.partition.format.PartitionFrames;
import java.time.Duration;

/**
 * Where the partition that takes a shard's rows begins, and before which frame it ends. That
 * follows from the log alone, so that stores on the same log have the same partitions: see
 * docs/format/log-contract.md. Confined to its lane.
 */
final class PartitionBounds {

  private static final int PARTITIONS_IN_LIMIT = 4;
  private static final long PAYLOAD_BYTES_MIN = 1 << 20;

  /** Longer than the clocks of servers differ, which would end a partition with each frame. */
  private static final long AGE_NANOS_MIN = Duration.ofMinutes(1).toNanos();

  private final long ageNanos;
  private final long payloadBytesMax;
  private long startOffset;
  private PartitionFrames frames = PartitionFrames.NONE;

  /** Retention drops whole partitions, so small limits make them smaller. */
  PartitionBounds(PageStoreConfig config, String tenant) {
    Retention retention = config.retention();
    long sizeBytes = Math.min(retention.sizeBytesOfAll(), retention.sizeBytesOf(tenant));
    long retentionNanos = retention.ageOf(tenant).toNanos();
    this.ageNanos =
        Math.min(
            config.partitionAge().toNanos(),
            retentionNanos == 0 ? Long.MAX_VALUE : Math.max(retentionNanos, AGE_NANOS_MIN));
    this.payloadBytesMax =
        Math.min(
            config.partitionBytes(), Math.max(sizeBytes / PARTITIONS_IN_LIMIT, PAYLOAD_BYTES_MIN));
  }

  /** Goes on with a partition that was found at the start. */
  void resume(long start, PartitionFrames found) {
    startOffset = start;
    frames = found;
  }

  /** The partition has ended; the next frame with rows begins another one. */
  void clear() {
    frames = PartitionFrames.NONE;
  }

  boolean isEmpty() {
    return frames.isEmpty();
  }

  /** The partition begins at this frame unless it has one with rows. */
  void beginAt(long offset) {
    if (frames.isEmpty()) {
      startOffset = offset;
    }
  }

  /** A frame has rows in the partition. */
  void add(long receivedUnixNanos, long payloadLength) {
    frames = frames.with(receivedUnixNanos, payloadLength);
  }

  /** Whether the partition ends before a frame of the shard because of that one's payload. */
  boolean isFullBefore(long payloadLength) {
    return !frames.isEmpty() && frames.payloadBytes() + payloadLength > payloadBytesMax;
  }

  /**
   * Whether the partition ends before a frame that was received then: it has reached its age, or it
   * was begun by a clock that was wrong by as much.
   */
  boolean isOverAt(long receivedUnixNanos) {
    return !frames.isEmpty()
        && (receivedUnixNanos >= endUnixNanos()
            || receivedUnixNanos <= frames.startUnixNanos() - ageNanos);
  }

  /** The partition ends before the first frame that was received at this time or later. */
  long endUnixNanos() {
    return frames.isEmpty()
        ? Long.MAX_VALUE
        : LongMath.saturatedAdd(frames.startUnixNanos(), ageNanos);
  }

  long startOffset() {
    return startOffset;
  }

  PartitionFrames frames() {
    return frames;
  }
}
