package io.heliograph.traceql.syntax;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The role of a span in a call. */
public enum SpanKind {
  UNSPECIFIED(0),
  INTERNAL(1),
  SERVER(2),
  CLIENT(3),
  PRODUCER(4),
  CONSUMER(5);

  private final int number;

  SpanKind(int number) {
    this.number = number;
  }

  /** The kind that has this number in OTLP. */
  public static Optional<SpanKind> of(long number) {
    return Arrays.stream(values()).filter(kind -> kind.number == number).findFirst();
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
