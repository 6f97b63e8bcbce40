package io.heliograph.gateway.loki;

import com.google.common.math.LongMath;
import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.call.ApiErrors;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses the parameters of a delete request. Unlike a query, a deletion cannot be repeated with a
 * corrected parameter, so every parameter that could widen it by mistake is rejected: unknown,
 * repeated and empty parameters, and times whose unit is ambiguous.
 */
final class DeleteParameters {

  private static final String START = "start";
  private static final String END = "end";

  /** Loki splits its work by {@code max_interval}; the result does not depend on it. */
  private static final Set<String> KNOWN = Set.of(LokiParameters.QUERY, START, END, "max_interval");

  private static final Pattern SECONDS = Pattern.compile("0|[0-9]{10}(\\.[0-9]{1,9})?");
  private static final Pattern NANOS = Pattern.compile("[1-9][0-9]{18}");
  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

  private DeleteParameters() {}

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT that names the parameter
   */
  static DeleteLogRecordsRequest parse(QueryParams parameters, Instant now) {
    parameters.names().forEach(name -> check(name, parameters.getAll(name)));
    String query = required(parameters, LokiParameters.QUERY);
    long nowNanos = unixNanos(now);
    long start = time(START, required(parameters, START), nowNanos);
    long end = parameters.contains(END) ? time(END, required(parameters, END), nowNanos) : nowNanos;
    if (start > end) {
      throw ApiErrors.invalid(END, "before the start (expected: start <= end)");
    }
    return DeleteLogRecordsRequest.newBuilder()
        .setLogql(query)
        .setRange(
            TimeRange.newBuilder()
                // Loki's clients send a time on the first day of 1970 for no lower bound.
                .setStartUnixNano(start < DAY_NANOS ? 0 : start)
                // Loki's end is inclusive.
                .setEndUnixNano(LongMath.saturatedAdd(Math.max(0, end), 1)))
        .build();
  }

  private static void check(String name, List<String> values) {
    if (!KNOWN.contains(name)) {
      throw ApiErrors.invalid(name, "unknown parameter (expected: query, start or end)");
    }
    if (values.size() > 1) {
      throw ApiErrors.invalid(name, "given " + values.size() + " times (expected: once)");
    }
  }

  private static String required(QueryParams parameters, String name) {
    String text = parameters.get(name, "");
    if (text.isBlank()) {
      throw ApiErrors.invalid(name, "missing or empty (expected: a value)");
    }
    return text;
  }

  private static long time(String name, String text, long nowNanos) {
    try {
      boolean isSeconds = SECONDS.matcher(text).matches();
      if (!isSeconds && !NANOS.matcher(text).matches()) {
        return unixNanos(OffsetDateTime.parse(text).toInstant());
      }
      long nanos = new BigDecimal(text).movePointRight(isSeconds ? 9 : 0).longValueExact();
      if (nanos - DAY_NANOS > nowNanos) {
        // A date such as 2026122619 has the ten digits of Unix seconds.
        throw invalidTime(
            name, "'" + text + "' is " + Instant.ofEpochSecond(0, nanos) + ", in the future");
      }
      return nanos;
    } catch (DateTimeException | ArithmeticException e) {
      throw invalidTime(name, "'" + text + "'");
    }
  }

  private static RuntimeException invalidTime(String name, String problem) {
    return ApiErrors.invalid(
        name,
        problem
            + " (expected: Unix seconds with 10 digits, Unix nanoseconds with 19 digits, or RFC"
            + " 3339 such as 2026-12-24T09:30:00Z)");
  }

  private static long unixNanos(Instant time) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }
}
