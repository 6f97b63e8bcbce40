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
 * The parameters of a request in the forms that Prometheus knows. An empty one is none, and unknown
 * ones are ignored. Immutable.
 *
 * <p>A parameter that makes no sense is an INVALID_ARGUMENT that names it.
 */
record PrometheusParameters(QueryParams given) {

  static final String SELECTORS = "match[]";

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MILLIS_MAX = Long.MAX_VALUE / NANOS_PER_MILLI;

  /** A whole name that is escaped, and each escape in it: an underscore or a code point. */
  private static final Pattern ESCAPED_NAME =
      Pattern.compile("U__((?:[^_]|__|_[0-9a-fA-F]{1,5}_)*+)");

  private static final Pattern ESCAPE = Pattern.compile("__|_([0-9a-fA-F]+)_");

  /** Empty where there is none. */
  String text(String name) {
    return given.get(name, "");
  }

  List<String> selectors() {
    return given.getAll(SELECTORS);
  }

  /** A whole number that is not negative; 0 where there is none. */
  int count(String name) {
    String text = text(name);
    try {
      int count = text.isEmpty() ? 0 : Integer.parseInt(text);
      if (count >= 0) {
        return count;
      }
    } catch (NumberFormatException e) {
      // Reported below, as a negative one is.
    }
    throw ApiErrors.invalid(name, "'" + text + "' (expected: a number, or 0 for none)");
  }

  /**
   * Unix seconds or a date, as unix nanoseconds in whole milliseconds; empty where there is none.
   */
  Optional<Long> time(String name) {
    return Optional.of(text(name)).filter(text -> !text.isEmpty()).map(text -> time(name, text));
  }

  /** The same of a parameter that must be there. */
  long requiredTime(String name) {
    return time(name, text(name));
  }

  /** Times beyond what nanoseconds can hold are the last ones that they can. */
  private static long time(String name, String text) {
    return Math.clamp(unixMillis(name, text), -MILLIS_MAX, MILLIS_MAX) * NANOS_PER_MILLI;
  }

  private static long unixMillis(String name, String text) {
    OptionalDouble seconds = GoNumbers.parse(text);
    if (seconds.isPresent() && Double.isFinite(seconds.getAsDouble())) {
      return Math.round(seconds.getAsDouble() * 1e3);
    }
    try {
      // Clients write the last time that Prometheus knows, whose year has more than four digits.
      return OffsetDateTime.parse(text.replaceFirst("^(?=\\d{5,}-)", "+"))
          .toInstant()
          .toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw ApiErrors.invalid(name, "cannot parse \"" + text + "\" to a valid timestamp");
    }
  }

  /** A number of seconds, or a duration such as 5m, in nanoseconds; empty where there is none. */
  Optional<Long> duration(String name) {
    return Optional.of(text(name))
        .filter(text -> !text.isEmpty())
        .map(text -> duration(name, text));
  }

  /** The same of a parameter that must be there. */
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

  /** From {@code start} to {@code end}, both included. */
  TimeRange range() {
    long start = Math.max(0, time("start").orElse(0L));
    TimeRange.Builder range = TimeRange.newBuilder().setStartUnixNano(start);
    // The API's range has no end if that is 0, and must not end before it starts.
    time("end")
        .filter(end -> end / NANOS_PER_MILLI < MILLIS_MAX)
        .map(end -> Math.max(end + NANOS_PER_MILLI, Math.max(start, 1)))
        .ifPresent(range::setEndUnixNano);
    return range.build();
  }

  /** A label's name as it is in paths, where one that isn't plain is escaped. */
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
