package io.heliograph.metricstore.block;

/**
 * The properties of a block that are known without its index.
 *
 * @param sequence sequence number of the newest checkpoint in the block; if two points have the
 *     same series and timestamp, the one in the block with the higher number wins
 * @param leastTimeUnixNanos time of the oldest point
 * @param greatestTimeUnixNanos time of the newest point
 */
public record BlockSummary(
    BlockKind kind,
    long sequence,
    long leastTimeUnixNanos,
    long greatestTimeUnixNanos,
    int seriesCount,
    long pointCount,
    int exemplarCount,
    long sizeBytes) {

  /** Whether all points are in {@code [startUnixNanos, endUnixNanos)}. */
  public boolean isWithin(long startUnixNanos, long endUnixNanos) {
    return leastTimeUnixNanos >= startUnixNanos && greatestTimeUnixNanos < endUnixNanos;
  }
}
