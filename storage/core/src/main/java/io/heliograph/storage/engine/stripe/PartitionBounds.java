package io.heliograph.storage.engine.stripe;

import com.google.common.math.LongMath;
import io.heliograph.storage.Retention;
import io.heliograph.storage.partition.format.PartitionFrames;
import java.time.Duration;

/**
 * Determines where a stripe's live partition begins and ends. The boundaries depend only on the
 * log, so stores that consume the same log have the same partitions. See
 * docs/format/log-contract.md. Confined to its lane.
 */
final class PartitionBounds {

  private static final int PARTITIONS_IN_LIMIT = 4;
  private static final long PAYLOAD_BYTES_MIN = 1 << 20;

  /**
   * Exceeds the clock skew between servers, which could otherwise end a partition at every frame.
   */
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

  /** Resumes a partition that was found at startup. */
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

  /** Starts the partition at this frame, unless it already has rows. */
  void beginAt(long offset) {
    if (frames.isEmpty()) {
      startOffset = offset;
    }
  }

  /** Records a frame that has rows in the partition. */
  void add(long receivedUnixNanos, long payloadLength) {
    frames = frames.with(receivedUnixNanos, payloadLength);
  }

  /** Whether a frame with this payload length would exceed the partition's size limit. */
  boolean isFullBefore(long payloadLength) {
    return !frames.isEmpty() && frames.payloadBytes() + payloadLength > payloadBytesMax;
  }

  /**
   * Whether the partition must end before a frame received at the given time: it has reached its
   * maximum age, or it was started by a clock that was ahead by at least that age.
   */
  boolean isTooOldAt(long receivedUnixNanos) {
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
