package io.heliograph.wire.metric;

/**
 * The flags with which an OTLP histogram point carries a native histogram that OTLP cannot express.
 *
 * <p>OTLP's counts are integers, but a recorded rate has counts such as 0.25. Each count of such a
 * point therefore holds the 64 bits of a double: 0.25 becomes 0x3fd0000000000000. The log, blocks,
 * shards and exports copy counts and flags exactly, so none of them needs another format.
 *
 * <p>A reader that does not know this would see 4.6e18 observations. The point therefore also has
 * OTLP's flag for no recorded value, so that earlier releases and other programs skip it.
 */
public final class HistogramFlags {

  private static final int NO_RECORDED_VALUE = 1;

  /** The count, the zero count and the bucket counts are the bits of doubles. */
  public static final int FLOAT_COUNTS = 1 << 30 | NO_RECORDED_VALUE;

  /** The histogram is a gauge: a decrease is not a counter reset. */
  public static final int GAUGE = 1 << 29;

  private HistogramFlags() {}

  public static boolean hasValue(int flags) {
    return (flags & NO_RECORDED_VALUE) == 0 || hasFloatCounts(flags);
  }

  public static boolean isGauge(int flags) {
    return (flags & GAUGE) != 0;
  }

  public static boolean hasFloatCounts(int flags) {
    return (flags & FLOAT_COUNTS) == FLOAT_COUNTS;
  }

  /** The value of one of a point's counts. */
  public static double count(long stored, int flags) {
    if (hasFloatCounts(flags)) {
      return Double.longBitsToDouble(stored);
    }
    return stored >= 0 ? stored : (stored >>> 1) * 2.0;
  }
}
