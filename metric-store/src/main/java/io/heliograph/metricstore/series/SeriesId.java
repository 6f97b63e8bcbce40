package io.heliograph.metricstore.series;

import java.util.HexFormat;

/** A 128-bit hash of a series' identity. It is stable across blocks and restarts. */
public record SeriesId(long high, long low) implements Comparable<SeriesId> {

  @Override
  public int compareTo(SeriesId other) {
    int byHigh = Long.compareUnsigned(high, other.high);
    return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
  }

  /** 32 lower-case hexadecimal digits. */
  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(high) + hex.toHexDigits(low);
  }
}
