package io.heliograph.logql.syntax;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A function that aggregates the lines in a time window to a number. */
public enum RangeOperation {
  COUNT_OVER_TIME(Input.LINES, false),
  BYTES_OVER_TIME(Input.LINES, false),
  BYTES_RATE(Input.LINES, false),
  RATE(Input.ANY, false),
  ABSENT_OVER_TIME(Input.ANY, false),
  SUM_OVER_TIME(Input.VALUES, false),
  RATE_COUNTER(Input.VALUES, false),
  AVG_OVER_TIME(Input.VALUES, true),
  MIN_OVER_TIME(Input.VALUES, true),
  MAX_OVER_TIME(Input.VALUES, true),
  FIRST_OVER_TIME(Input.VALUES, true),
  LAST_OVER_TIME(Input.VALUES, true),
  STDVAR_OVER_TIME(Input.VALUES, true),
  STDDEV_OVER_TIME(Input.VALUES, true),
  QUANTILE_OVER_TIME(Input.VALUES, true);

  /** The input of an operation. */
  enum Input {
    LINES,
    /** The values of an {@code unwrap}. */
    VALUES,
    /** Values if there is an {@code unwrap}, else lines. */
    ANY
  }

  private final Input input;
  private final boolean isGrouped;

  RangeOperation(Input input, boolean isGrouped) {
    this.input = input;
    this.isGrouped = isGrouped;
  }

  /** Looks up an operation by its lower-case name. */
  static Optional<RangeOperation> of(String name) {
    return Stream.of(values()).filter(operation -> operation.text().equals(name)).findFirst();
  }

  /** The operation's name in queries. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether it adds the sizes of lines. */
  public boolean isBytes() {
    return this == BYTES_OVER_TIME || this == BYTES_RATE;
  }

  Input input() {
    return input;
  }

  /** Whether {@code by} or {@code without} may follow. */
  boolean isGrouped() {
    return isGrouped;
  }
}
