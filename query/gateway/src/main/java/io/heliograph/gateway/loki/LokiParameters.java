package io.heliograph.gateway.loki;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.logql.syntax.Expr;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.GoNumbers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Parses request parameters in Loki's formats. Empty parameters count as absent, and unknown ones
 * are ignored. Immutable.
 *
 * <p>An invalid parameter causes an INVALID_ARGUMENT that names it.
 *
 * @param now when the request arrived
 * @param isCategorized whether to return each line's own labels separately from the stream labels
 * @param asksForEstimate whether the client accepts estimates
 * @param isDrilldown whether the client is Grafana's Logs Drilldown
 */
record LokiParameters(
    QueryParams given,
    Instant now,
    boolean isCategorized,
    boolean asksForEstimate,
    boolean isDrilldown) {

  static final String QUERY = "query";

  private static final Duration HOUR = Duration.ofHours(1);
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MILLIS_MAX = Long.MAX_VALUE / NANOS_PER_MILLI;

  /** A whole number with more digits is in nanoseconds. */
  private static final int SECONDS_DIGITS = 10;

  /** The default number of steps in a range. */
  private static final int STEPS = 250;

  /** Empty if absent. */
  String text(String name) {
    return given.get(name, "");
  }

  List<String> texts(String name) {
    return given.getAll(name).stream().filter(text -> !text.isEmpty()).toList();
  }

  private <T> Optional<T> value(String name, Function<String, T> read) {
    return Optional.of(text(name)).filter(text -> !text.isEmpty()).map(read);
  }

  Expr query() {
    return ApiErrors.parsed(QUERY, () -> Parser.parse(text(QUERY)));
  }

  /** Parses a log query. An absent query selects all lines. */
  LogQuery selection() {
    if (text(QUERY).isEmpty()) {
      return Parser.parseLogQuery("{}");
    }
    if (query() instanceof LogQuery lines) {
      return lines;
    }
    throw ApiErrors.invalid(QUERY, "is a metric query (expected: a log query)");
  }

  /** A non-negative integer; {@code defaultValue} if absent or 0. */
  int count(String name, int defaultValue) {
    return value(name, text -> count(name, text)).filter(count -> count > 0).orElse(defaultValue);
  }

  private static int count(String name, String text) {
    try {
      int count = Integer.parseInt(text);
      if (count >= 0) {
        return count;
      }
    } catch (NumberFormatException e) {
      // Reported below, like a negative number.
    }
    throw ApiErrors.invalid(name, "'" + text + "' (expected: a whole number)");
  }

  boolean isForward() {
    return switch (text("direction").toLowerCase(Locale.ROOT)) {
      case "forward" -> true;
      case "backward", "" -> false;
      default ->
          throw ApiErrors.invalid(
              "direction", "'" + text("direction") + "' (expected: forward or backward)");
    };
  }

  private long nowUnixNanos() {
    return unixNanos(now);
  }

  private static long unixNanos(Instant time) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }

  /** Unix nanoseconds; the current time if absent. */
  long time(String name) {
    return value(name, text -> time(name, text)).orElseGet(this::nowUnixNanos);
  }

  /** Parses integers as nanoseconds, or seconds if short; decimals as seconds; else RFC 3339. */
  private static long time(String name, String text) {
    try {
      if (text.matches("-?[0-9]+")) {
        long number = Long.parseLong(text);
        return text.length() <= SECONDS_DIGITS ? SECONDS.toNanos(number) : number;
      }
      OptionalDouble seconds = GoNumbers.parse(text);
      return seconds.isPresent() && Double.isFinite(seconds.getAsDouble())
          ? Math.clamp(Math.round(seconds.getAsDouble() * 1e3), -MILLIS_MAX, MILLIS_MAX)
              * NANOS_PER_MILLI
          : unixNanos(OffsetDateTime.parse(text).toInstant());
    } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
      throw ApiErrors.invalid(
          name, "'" + text + "' (expected: unix nanoseconds, fractional seconds, or a date)");
    }
  }

  /** Parses seconds, or a duration such as 5m, to nanoseconds; empty if absent. */
  Optional<Long> duration(String name) {
    return value(name, text -> duration(name, text));
  }

  private static long duration(String name, String text) {
    double nanos = GoNumbers.parse(text).orElse(Double.NaN) * 1e9;
    OptionalLong duration =
        Math.abs(nanos) < Long.MAX_VALUE ? OptionalLong.of((long) nanos) : GoDuration.nanos(text);
    if (duration.isPresent() && duration.getAsLong() >= 0) {
      return duration.getAsLong();
    }
    throw ApiErrors.invalid(name, "'" + text + "' (expected: seconds, or a duration such as 5m)");
  }

  /** The time range from {@code start} to {@code end}; by default the last hour. */
  TimeRange range() {
    return range(HOUR);
  }

  /**
   * From {@code start} to {@code end}.
   *
   * @param defaultValue the default length of the range
   */
  TimeRange range(Duration defaultValue) {
    long end = Math.max(0, time("end"));
    long length = duration("since").orElse(defaultValue.toNanos());
    long start = text("start").isEmpty() ? Math.min(end, nowUnixNanos()) - length : time("start");
    if (start > end) {
      throw ApiErrors.invalid("end", "before the start (expected: start <= end)");
    }
    // An end of 0 would mean unbounded.
    return TimeRanges.of(Math.max(0, start), Math.max(1, end));
  }

  /** The step in nanoseconds. */
  long step(TimeRange range) {
    long length = range.getEndUnixNano() - range.getStartUnixNano();
    long step =
        duration("step").orElse(SECONDS.toNanos(Math.max(1, length / SECONDS.toNanos(STEPS))));
    if (step == 0) {
      throw ApiErrors.invalid("step", "0 (expected: > 0)");
    }
    return step;
  }
}
