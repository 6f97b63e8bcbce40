package io.heliograph.gateway.zipkin;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.call.ApiErrors;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Parses query and path parameters in Zipkin's formats. As in Zipkin, unknown parameters are
 * ignored. Immutable.
 *
 * <p>An invalid parameter causes an INVALID_ARGUMENT that names it.
 */
record ZipkinParameters(QueryParams given) {

  private static final long DEFAULT_LOOKBACK_MILLIS = DAYS.toMillis(1);
  private static final long NANOS_PER_MICRO = 1_000;
  private static final int TRACE_ID_DIGITS = 32;
  private static final int SHORT_ID_DIGITS = 16;
  private static final Pattern TRACE_ID = Pattern.compile("(?!0*$)[0-9a-f]{1,32}");

  /** Empty if absent. */
  String text(String name) {
    return given.get(name, "");
  }

  /** A required parameter, whose value may be empty. */
  String required(String name) {
    String text = given.get(name);
    if (text == null) {
      throw ApiErrors.invalid(name, "missing (expected: a value)");
    }
    return text;
  }

  /** A whole number above 0. */
  OptionalLong number(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      long number = Long.parseLong(text);
      if (number > 0) {
        return OptionalLong.of(number);
      }
    } catch (NumberFormatException e) {
      // Reported below, like a number that is not positive.
    }
    throw ApiErrors.invalid(name, "'" + text + "' (expected: a whole number above 0)");
  }

  /**
   * The {@code lookback} milliseconds up to {@code endTs}, both ends included. The default is the
   * last day.
   */
  TimeRange range(Instant now) {
    long end = number("endTs").orElse(now.toEpochMilli());
    long start = Math.max(0, end - number("lookback").orElse(DEFAULT_LOOKBACK_MILLIS));
    long endNanos = Math.min(MILLISECONDS.toNanos(end), Long.MAX_VALUE - NANOS_PER_MICRO);
    return TimeRanges.of(
        Math.min(MILLISECONDS.toNanos(start), endNanos), endNanos + NANOS_PER_MICRO);
  }

  /**
   * Parses a trace ID of up to 32 digits.
   *
   * @return the ID padded to the 32 digits that the API requires
   */
  static String traceId(String name, String text) {
    if (!TRACE_ID.matcher(text).matches()) {
      throw ApiErrors.invalid(
          name, "'" + text + "' (expected: 1 to 32 digits of a lower-case hexadecimal number)");
    }
    return "0".repeat(TRACE_ID_DIGITS - text.length()) + text;
  }

  /** The part of a 32-digit trace ID that a service with 64-bit IDs propagates. */
  static String shortId(String traceId) {
    return traceId.substring(TRACE_ID_DIGITS - SHORT_ID_DIGITS);
  }
}
