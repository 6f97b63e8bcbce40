package io.heliograph.gateway.tempo;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.syntax.GoDuration;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses request parameters in Tempo's formats. Empty parameters count as absent, and unknown ones
 * are ignored. Immutable.
 *
 * <p>An invalid parameter causes an INVALID_ARGUMENT that names it.
 *
 * @param path the path parameters
 */
record TempoParameters(QueryParams given, Map<String, String> path) {

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,19}(?:\\.[0-9]*)?");

  /** Longer numbers than this are nanoseconds, not seconds. */
  private static final int SECONDS_DIGITS = 10;

  /** Empty if absent. */
  String text(String name) {
    return given.get(name, "");
  }

  /** The value of a path variable. */
  String inPath(String variable) {
    return path.getOrDefault(variable, "");
  }

  /** A uint32; empty if absent. */
  Optional<Integer> count(String name) {
    String text = text(name);
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Integer.parseUnsignedInt(text));
    } catch (NumberFormatException e) {
      throw invalid(name, "a whole number");
    }
  }

  /** Parses Unix seconds, Unix nanoseconds or RFC 3339 to Unix nanoseconds; empty if absent. */
  Optional<Long> time(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (NUMBER.matcher(text).matches()) {
      boolean isSeconds = text.length() <= SECONDS_DIGITS || text.contains(".");
      return Optional.of(
          new BigDecimal(text)
              .movePointRight(isSeconds ? 9 : 0)
              .min(BigDecimal.valueOf(Long.MAX_VALUE))
              .longValue());
    }
    try {
      Instant time = OffsetDateTime.parse(text).toInstant();
      return Optional.of(ChronoUnit.NANOS.between(Instant.EPOCH, time));
    } catch (DateTimeException | ArithmeticException e) {
      throw invalid(name, "unix seconds, unix nanoseconds or a date");
    }
  }

  /** Parses a duration such as 15s, or a number of seconds, to nanoseconds; empty if absent. */
  Optional<Long> duration(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    long nanos = GoDuration.clamped(NUMBER.matcher(text).matches() ? text + "s" : text).orElse(-1);
    if (nanos < 0) {
      throw invalid(name, "a duration such as 15s");
    }
    return Optional.of(nanos);
  }

  private RuntimeException invalid(String name, String expected) {
    return ApiErrors.invalid(name, "'" + text(name) + "' (expected: " + expected + ")");
  }
}
