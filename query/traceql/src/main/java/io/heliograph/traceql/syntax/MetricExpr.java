package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A metrics expression, which computes series from spans. Immutable. */
public sealed interface MetricExpr extends Expr {

  /** Functions that aggregate the spans of each step. */
  enum Function {
    RATE("rate"),
    COUNT("count_over_time"),
    MIN("min_over_time"),
    MAX("max_over_time"),
    AVERAGE("avg_over_time"),
    SUM("sum_over_time"),
    QUANTILE("quantile_over_time"),
    HISTOGRAM("histogram_over_time");

    private final String text;

    Function(String text) {
      this.text = text;
    }

    /** The function's name in queries. */
    public String text() {
      return text;
    }

    /** Whether it counts spans, without looking at a field. */
    public boolean countsSpans() {
      return this == RATE || this == COUNT;
    }

    static Optional<Function> of(String text) {
      return Stream.of(values()).filter(function -> function.text.equals(text)).findFirst();
    }
  }

  /** Computes series from spans. The other expressions operate on series. */
  sealed interface OfSpans extends MetricExpr {
    SpansetExpr spans();
  }

  /**
   * Aggregates the spans of each step.
   *
   * @param field the field to aggregate; empty for functions that count spans
   * @param quantiles 0 to 1; only for {@link Function#QUANTILE}
   * @param by the grouping fields; each combination of their values is a series
   */
  record OverTime(
      SpansetExpr spans,
      Function function,
      Optional<FieldExpr> field,
      List<Double> quantiles,
      List<FieldExpr> by,
      SourceRange location)
      implements OfSpans {
    public OverTime {
      quantiles = List.copyOf(quantiles);
      by = List.copyOf(by);
    }
  }

  /**
   * Compares the frequencies of attribute values between selected spans and the rest.
   *
   * @param selection the spans to compare with the others
   * @param valuesMax maximum number of values returned per attribute
   * @param window the time range in which selected spans must start
   */
  record Comparison(
      SpansetExpr spans,
      SpansetExpr.Filter selection,
      int valuesMax,
      Optional<Window> window,
      SourceRange location)
      implements OfSpans {

    static final int VALUES_DEFAULT = 10;
  }

  /** Unix nanoseconds, the end exclusive. */
  record Window(long startUnixNanos, long endUnixNanos) {}

  /** A constant. */
  record Constant(FieldValue value, SourceRange location) implements MetricExpr {}

  record Calculation(
      FieldOperator operator, MetricExpr left, MetricExpr right, SourceRange location)
      implements MetricExpr {}

  /**
   * The values for which a comparison holds.
   *
   * @param number an integer, a real or a duration
   */
  record Threshold(
      MetricExpr series, FieldOperator comparison, FieldValue number, SourceRange location)
      implements MetricExpr {}

  /** Keeps the greatest or smallest values of each step. */
  record Ranking(MetricExpr series, boolean isTop, int count, SourceRange location)
      implements MetricExpr {}
}
