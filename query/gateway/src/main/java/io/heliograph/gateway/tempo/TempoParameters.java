package io.heliograph.gateway.tempo;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.gateway.bridge.GoDurations;
import io.heliograph.query.call.ApiErrors;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parameters of a request in the forms that Tempo knows. An empty one is none, and unknown ones
 * are ignored. Immutable.
 *
 * <p>A parameter that makes no sense is an INVALID_ARGUMENT that names it.
 *
 * @param path what the address has in the places of the path's variables
 */
record TempoParameters(QueryParams given, Map<String, String> path) {

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,19}(?:\\.[0-9]*)?");

  /** Longer numbers than this are nanoseconds, not seconds. */
  private static final int SECONDS_DIGITS = 10;

  /** Empty where there is none. */
  String text(String name) {
    return given.get(name, "");
  }

  /** The value of a path variable. */
  String inPath(String variable) {
    return path.getOrDefault(variable, "");
  }

  /** A uint32; empty where there is none. */
  Optional<Integer> count(String name) {
    String text = text(name);
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Integer.parseUnsignedInt(text));
    } catch (NumberFormatException e) {
      throw invalid(name, "a whole number");
    }
  }

  /** Unix seconds, unix nanoseconds or a date, as unix nanoseconds; empty where there is none. */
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

  /** A duration such as 15s, or a number of seconds, in nanoseconds; empty where there is none. */
  Optional<Long> duration(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    return GoDurations.nanos(NUMBER.matcher(text).matches() ? text + "s" : text)
        .filter(nanos -> nanos >= 0)
        .or(() -> {
          throw invalid(name, "a duration such as 15s");
        });
  }

  private RuntimeException invalid(String name, String expected) {
    return ApiErrors.invalid(name, "'" + text(name) + "' (expected: " + expected + ")");
  }
}
