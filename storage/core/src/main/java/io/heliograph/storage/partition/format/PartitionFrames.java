package io.heliograph.storage.partition.format;

/**
 * The received times and total size of the frames with rows in a partition, which determine when it
 * ends. Immutable.
 *
 * @param startUnixNanos the received time of the first frame in log order
 * @param minUnixNanos the earliest received time, or {@link Long#MAX_VALUE} without frames
 * @param maxUnixNanos the latest received time, or {@link Long#MIN_VALUE} without frames
 * @param payloadBytes the total payload size; 0 for a sealed partition, which no longer needs it
 */
public record PartitionFrames(
    long startUnixNanos, long minUnixNanos, long maxUnixNanos, long payloadBytes) {

  /** The frames of a new partition. */
  public static final PartitionFrames NONE =
      new PartitionFrames(Long.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, 0);

  public boolean isEmpty() {
    return minUnixNanos > maxUnixNanos;
  }

  /** Returns a copy that includes one more frame. */
  public PartitionFrames with(long receivedUnixNanos, long payloadLength) {
    return new PartitionFrames(
        isEmpty() ? receivedUnixNanos : startUnixNanos,
        Math.min(minUnixNanos, receivedUnixNanos),
        Math.max(maxUnixNanos, receivedUnixNanos),
        payloadBytes + payloadLength);
  }
}
