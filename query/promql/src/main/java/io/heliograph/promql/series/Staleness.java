package io.heliograph.promql.series;

import io.heliograph.promql.histogram.FloatHistogram;

/** The staleness marker: a sample value that marks the end of its series. */
public final class Staleness {

  private static final long BITS = 0x7ff0000000000002L;

  /** A NaN that no computation produces. */
  public static final double MARKER = Double.longBitsToDouble(BITS);

  private Staleness() {}

  public static boolean isMarker(double value) {
    return Double.doubleToRawLongBits(value) == BITS;
  }

  /** Whether a histogram is a staleness marker, which is stored in its sum. */
  public static boolean isMarker(FloatHistogram histogram) {
    return isMarker(histogram.sum());
  }
}
