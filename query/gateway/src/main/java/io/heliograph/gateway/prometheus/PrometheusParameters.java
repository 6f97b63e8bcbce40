package io.heliograph.gateway.prometheus;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.promql.syntax.Durations;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.syntax.GoNumbers;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses request parameters in Prometheus's formats. Empty parameters count as absent, and unknown
 * ones are ignored. Immutable.
 *
 * <p>An invalid parameter causes an INVALID_ARGUMENT that names it.
 */
public record PrometheusParameters(QueryParams given) {

  public static final String SELECTORS = "match[]";

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MILLIS_MAX = Long.MAX_VALUE / NANOS_PER_MILLI;

  /** Match an escaped name, and each escape in it: an underscore or a code point. */
  private static final Pattern ESCAPED_NAME =
      Pattern.compile("U__((?:[^_]|__|_[0-9a-fA-F]{1,5}_)*+)");

  private static final Pattern ESCAPE = Pattern.compile("__|_([0-9a-fA-F]+)_");

  /** Empty if absent. */
  public String text(String name) {
    return given.get(name, "");
  }

  public List<String> selectors() {
    return given.getAll(SELECTORS);
  }

  /** A non-negative integer; 0 if absent. */
  int count(String name) {
    String text = text(name);
    try {
      int count = text.isEmpty() ? 0 : Integer.parseInt(text);
      if (count >= 0) {
        return count;
      }
    } catch (NumberFormatException e) {
      // Reported below, like a negative number.
    }
    throw ApiErrors.invalid(name, "'" + text + "' (expected: a number, or 0 for none)");
  }

  /**
   * Parses Unix seconds or RFC 3339 to Unix nanoseconds, in whole milliseconds; empty if absent.
   */
  Optional<Long> time(String name) {
    return Optional.of(text(name)).filter(text -> !text.isEmpty()).map(text -> time(name, text));
  }

  /** Parses a required time. */
  long requiredTime(String name) {
    return time(name, text(name));
  }

  /** Clamps times that would overflow in nanoseconds. */
  private static long time(String name, String text) {
    return Math.clamp(unixMillis(name, text), -MILLIS_MAX, MILLIS_MAX) * NANOS_PER_MILLI;
  }

  private static long unixMillis(String name, String text) {
    OptionalDouble seconds = GoNumbers.parse(text);
    if (seconds.isPresent() && Double.isFinite(seconds.getAsDouble())) {
      return Math.round(seconds.getAsDouble() * 1e3);
    }
    try {
      // Clients send Prometheus's maximum time, whose year has more than four digits.
      return OffsetDateTime.parse(text.replaceFirst("^(?=\\d{5,}-)", "+"))
          .toInstant()
          .toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw ApiErrors.invalid(name, "cannot parse \"" + text + "\" to a valid timestamp");
    }
  }

  /** Parses seconds, or a duration such as 5m, to nanoseconds; empty if absent. */
  Optional<Long> duration(String name) {
    return Optional.of(text(name))
        .filter(text -> !text.isEmpty())
        .map(text -> duration(name, text));
  }

  /** Parses a required duration. */
  long requiredDuration(String name) {
    return duration(name, text(name));
  }

  private static long duration(String name, String text) {
    double nanos = GoNumbers.parse(text).orElse(Double.NaN) * 1e9;
    if (Math.abs(nanos) < Long.MAX_VALUE) {
      return (long) nanos;
    }
    return Durations.millis(text)
        .map(millis -> millis * NANOS_PER_MILLI)
        .orElseThrow(
            () -> ApiErrors.invalid(name, "cannot parse \"" + text + "\" to a valid duration"));
  }

  /** The time range from {@code start} to {@code end}, both included. */
  TimeRange range() {
    long start = Math.max(0, time("start").orElse(0L));
    TimeRange.Builder range = TimeRange.newBuilder().setStartUnixNano(start);
    // In the API, an end of 0 means unbounded, and the end must not precede the start.
    time("end")
        .filter(end -> end / NANOS_PER_MILLI < MILLIS_MAX)
        .map(end -> Math.max(end + NANOS_PER_MILLI, Math.max(start, 1)))
        .ifPresent(range::setEndUnixNano);
    return range.build();
  }

  /** Unescapes a label name from a URL path, where UTF-8 names use the U__ escaping. */
  static String labelName(String text) {
    Matcher escaped = ESCAPED_NAME.matcher(text);
    return escaped.matches()
        ? ESCAPE
            .matcher(escaped.group(1))
            .replaceAll(escape ->
                escape.group(1) == null
                    ? "_"
                    : Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(escape.group(1), 16))))
        : text;
  }
}
