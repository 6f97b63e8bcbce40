package io.heliograph.storage.partition.format;

/**
 * The times and size of the frames with rows in a partition; its end follows from them. Immutable.
 *
 * @param startUnixNanos when the first of them was received
 * @param minUnixNanos when the earliest was received, {@link Long#MAX_VALUE} without a frame
 * @param maxUnixNanos when the latest was received, {@link Long#MIN_VALUE} without a frame
 * @param payloadBytes of all of them; 0 in a sealed partition, which takes no more
 */
public record PartitionFrames(
    long startUnixNanos, long minUnixNanos, long maxUnixNanos, long payloadBytes) {

  /** The frames of a new partition. */
  public static final PartitionFrames NONE =
      new PartitionFrames(Long.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, 0);

  public boolean isEmpty() {
    return minUnixNanos > maxUnixNanos;
  }

  /** These and the next one. */
  public PartitionFrames with(long receivedUnixNanos, long payloadLength) {
    return new PartitionFrames(
        isEmpty() ? receivedUnixNanos : startUnixNanos,
        Math.min(minUnixNanos, receivedUnixNanos),
        Math.max(maxUnixNanos, receivedUnixNanos),
        payloadBytes + payloadLength);
  }
}
