package io.heliograph.base.file;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;

/** Formats sizes and durations for sentences. Query languages have their own syntax. */
public final class HumanUnits {

  private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  private static final List<String> TIME_UNITS = List.of("ns", "µs", "ms", "s");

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

  /** Returns a latency with three significant digits, such as {@code 12.4 µs} or {@code 90 s}. */
  public static String latency(long nanos, RoundingMode rounding) {
    BigDecimal rounded = new BigDecimal(nanos, new MathContext(3, rounding));
    int unit = Math.min(TIME_UNITS.size() - 1, (rounded.precision() - rounded.scale() - 1) / 3);
    return rounded.movePointLeft(3 * unit).stripTrailingZeros().toPlainString()
        + " "
        + TIME_UNITS.get(unit);
  }

  /** Returns a period in the nearest whole seconds, minutes, or hours from three on. */
  public static String period(long nanos) {
    long minutes = Math.round(nanos / 60e9);
    return nanos < 54e9
        ? Math.round(nanos / 1e9) + " s"
        : minutes < 180 ? minutes + " min" : Math.round(minutes / 60.0) + " h";
  }

  /** Returns the time since an event in completed seconds, or minutes from two on. */
  public static String age(long nanos) {
    long seconds = Duration.ofNanos(nanos).toSeconds();
    return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
  }

  /** Rounds to one decimal place, and omits it if it is zero. */
  private static String rounded(double value) {
    long tenths = Math.round(value * 10);
    return tenths % 10 == 0 ? Long.toString(tenths / 10) : (tenths / 10) + "." + (tenths % 10);
  }
}
