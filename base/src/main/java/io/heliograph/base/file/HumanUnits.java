package io.heliograph.base.file;

import java.time.Duration;
import java.util.List;

/** Formats sizes and durations for error and log messages. */
public final class HumanUnits {

  private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  private HumanUnits() {}

  /** Returns a size such as {@code 100 bytes} or {@code 1.5 GiB}. */
  public static String size(long bytes) {
    if (bytes < 1024) {
      return bytes + " bytes";
    }
    int unit = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
    return rounded((double) bytes / (1L << (10 * unit))) + " " + SIZE_UNITS.get(unit - 1);
  }

  /** Returns a duration such as {@code 250 ms}, {@code 30 s} or {@code 5 min}. */
  public static String duration(Duration duration) {
    double seconds = duration.toMillis() / 1000.0;
    if (seconds < 1) {
      return duration.toMillis() + " ms";
    }
    return seconds < 120 ? rounded(seconds) + " s" : rounded(seconds / 60) + " min";
  }

  /** Rounds to one decimal place, and omits it if it is zero. */
  private static String rounded(double value) {
    long tenths = Math.round(value * 10);
    return tenths % 10 == 0 ? Long.toString(tenths / 10) : (tenths / 10) + "." + (tenths % 10);
  }
}
