package io.heliograph.traceql.syntax;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How a span ended. */
public enum SpanStatus {
  UNSET(0),
  OK(1),
  ERROR(2);

  private final int number;

  SpanStatus(int number) {
    this.number = number;
  }

  /** The status that has this number in OTLP. */
  public static Optional<SpanStatus> of(long number) {
    return Arrays.stream(values()).filter(status -> status.number == number).findFirst();
  }

  /** The keyword in queries. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The OTLP enum number. */
  public int number() {
    return number;
  }
}
