package io.heliograph.analysis.slo.objective;

import io.heliograph.promql.syntax.Durations;
import java.time.Duration;

/** Parses and formats the durations of an SLO. */
public final class DurationFields {

  /** Windows are multiples of this, so that they can be added up from one series of counts. */
  public static final Duration RESOLUTION = Duration.ofMinutes(5);

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private DurationFields() {}

  /** Formats a duration as in PromQL. */
  public static String text(Duration duration) {
    return Durations.text(duration.toMillis());
  }

  /** The shortest valid window that is at least as long as a duration. */
  public static Duration roundedUp(Duration duration) {
    return RESOLUTION.multipliedBy(
        Math.max(1, Math.ceilDiv(duration.toMillis(), RESOLUTION.toMillis())));
  }

  static Duration window(String field, String text, Duration max) {
    return multiple(field, text, RESOLUTION, max);
  }

  static Duration slice(String text) {
    return text.isEmpty() ? MINUTE : multiple("slices.duration", text, MINUTE, Duration.ofDays(1));
  }

  static Duration pendingPeriod(String text) {
    return text.isEmpty()
        ? Duration.ZERO
        : Durations.millis(text)
            .map(Duration::ofMillis)
            .filter(period -> period.compareTo(Duration.ofDays(1)) <= 0)
            .orElseThrow(() -> invalid("alerts.pending_period", text, "a duration of at most 1d"));
  }

  private static Duration multiple(String field, String text, Duration unit, Duration max) {
    return Durations.millis(text)
        .filter(millis -> millis > 0 && millis <= max.toMillis() && millis % unit.toMillis() == 0)
        .map(Duration::ofMillis)
        .orElseThrow(() ->
            invalid(field, text, "a multiple of %s, up to %s".formatted(text(unit), text(max))));
  }

  static IllegalArgumentException invalid(String field, String text, String expected) {
    return new IllegalArgumentException("%s: '%s' (expected: %s)".formatted(field, text, expected));
  }
}
