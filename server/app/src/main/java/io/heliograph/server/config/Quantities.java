package io.heliograph.server.config;

import io.heliograph.syntax.GoDuration;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes, durations and counts. Invalid, ambiguous and zero values yield empty. Thread-safe.
 */
final class Quantities {

  /** Also {@code 1_000_000}, and {@code 1e+06} as Helm renders a million. */
  private static final String INTEGER = "\\+?\\d[\\d_]{0,30}|\\d(?:\\.\\d{1,20})?[eE]\\+?\\d{1,2}";

  private static final Pattern COUNT = Pattern.compile(INTEGER);
  private static final Pattern BYTES = Pattern.compile("(?i)(" + INTEGER + ")\\h*B?");
  private static final Pattern SIZE =
      Pattern.compile("(?i)(\\d{1,15}(?:\\.\\d{1,9})?)\\h*([KMGTP])(i?)B?");
  private static final Pattern DURATION_PART =
      Pattern.compile("\\G(\\d{1,12}(?:\\.\\d{1,9})?)\\h*([a-zA-Z]+)\\h*");

  /** Small enough that its nanoseconds fit a long. */
  private static final Duration DURATION_MAX = Duration.ofDays(36_500);

  private Quantities() {}

  static Optional<Integer> count(String text) {
    return Optional.of(text)
        .filter(COUNT.asMatchPredicate())
        .flatMap(Quantities::parsePositiveLong)
        .filter(count -> count <= Integer.MAX_VALUE)
        .map(Long::intValue);
  }

  /** {@code GB} and {@code G} count in powers of 1000, {@code GiB} and {@code Gi} of 1024. */
  static Optional<Long> sizeBytes(String text) {
    Matcher bytes = BYTES.matcher(text);
    if (bytes.matches()) {
      return parsePositiveLong(bytes.group(1));
    }
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      return Optional.empty();
    }
    BigDecimal unit =
        BigDecimal.valueOf(size.group(3).isEmpty() ? 1000 : 1024)
            .pow("KMGTP".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1);
    return parsePositiveLong(
        new BigDecimal(size.group(1)).multiply(unit).toBigInteger().toString());
  }

  private static Optional<Long> parsePositiveLong(String number) {
    try {
      return Optional.of(new BigDecimal(number.replace("_", "")).longValueExact())
          .filter(value -> value > 0);
    } catch (ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Such as {@code 2w}, {@code 1h30m}, {@code 1.5h} or {@code 7 days}; in whole milliseconds. */
  static Optional<Duration> duration(String text) {
    StringBuilder compact = new StringBuilder();
    int end = 0;
    for (Matcher part = DURATION_PART.matcher(text); part.find(); end = part.end()) {
      compact.append(part.group(1)).append(durationUnit(part.group(2)));
    }
    long nanos = end == text.length() ? GoDuration.nanos(compact.toString()).orElse(0) : 0;
    return Optional.of(Duration.ofMillis(Math.round(nanos / 1e6)))
        .filter(duration -> duration.isPositive() && duration.compareTo(DURATION_MAX) <= 0);
  }

  /**
   * A capital M is not lowercased, so it is rejected: a retention of months must not become
   * minutes.
   */
  private static String durationUnit(String written) {
    String unit = written.equals("M") ? written : written.toLowerCase(Locale.ROOT);
    return switch (unit) {
      case "sec", "secs", "second", "seconds" -> "s";
      case "min", "mins", "minute", "minutes" -> "m";
      case "hr", "hrs", "hour", "hours" -> "h";
      case "day", "days" -> "d";
      case "week", "weeks" -> "w";
      case "year", "years" -> "y";
      default -> unit;
    };
  }
}
