package io.heliograph.metricstore.manifest;

/**
 * The frames {@code [from, to)} of a log partition that some points come from.
 *
 * @param partition the log partition
 * @param from offset of the first frame with points
 * @param to offset after the last frame; {@link Long#MAX_VALUE} while the range is open
 * @param timeUnixNanos the log's time at the first frame, which is the latest receive time up to
 *     that frame
 */
public record FrameRange(int partition, long from, long to, long timeUnixNanos) {

  /** An open range that starts at an offset. */
  public static FrameRange from(int partition, long offset, long timeUnixNanos) {
    return new FrameRange(partition, offset, Long.MAX_VALUE, timeUnixNanos);
  }

  public boolean isOpen() {
    return to == Long.MAX_VALUE;
  }

  /** Returns a copy that ends at an offset, exclusive. */
  public FrameRange endingAt(long offset) {
    return new FrameRange(partition, from, offset, timeUnixNanos);
  }

  /** The smallest range that contains both. */
  public FrameRange and(FrameRange other) {
    return new FrameRange(
        partition,
        Math.min(from, other.from),
        Math.max(to, other.to),
        Math.min(timeUnixNanos, other.timeUnixNanos));
  }
}
