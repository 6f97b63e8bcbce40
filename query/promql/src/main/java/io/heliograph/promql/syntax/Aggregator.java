package io.heliograph.promql.syntax;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An aggregation operator. */
public enum Aggregator {
  SUM,
  AVG,
  COUNT,
  MIN,
  MAX,
  GROUP,
  STDDEV,
  STDVAR,
  TOPK(ValueType.SCALAR),
  BOTTOMK(ValueType.SCALAR),
  COUNT_VALUES(ValueType.STRING),
  QUANTILE(ValueType.SCALAR),
  LIMITK(ValueType.SCALAR),
  LIMIT_RATIO(ValueType.SCALAR);

  private final Optional<ValueType> parameter;

  Aggregator() {
    this.parameter = Optional.empty();
  }

  Aggregator(ValueType parameter) {
    this.parameter = Optional.of(parameter);
  }

  /** Looks up an aggregator by name, ignoring case. */
  public static Optional<Aggregator> of(String name) {
    return Stream.of(values())
        .filter(aggregator -> aggregator.text().equals(name.toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  /** The keyword in PromQL. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Type of the parameter before the expression; empty if it takes none. */
  public Optional<ValueType> parameter() {
    return parameter;
  }
}
