package io.heliograph.promql.series;

import io.heliograph.promql.histogram.FloatHistogram;

/** The value of a sample that says that its series has ended. */
public final class Staleness {

  private static final long BITS = 0x7ff0000000000002L;

  /** A NaN that no calculation gives. */
  public static final double MARKER = Double.longBitsToDouble(BITS);

  private Staleness() {}

  public static boolean isMarker(double value) {
    return Double.doubleToRawLongBits(value) == BITS;
  }

  /** Whether a histogram marks the end: its sum does. */
  public static boolean isMarker(FloatHistogram histogram) {
    return isMarker(histogram.sum());
  }
}
