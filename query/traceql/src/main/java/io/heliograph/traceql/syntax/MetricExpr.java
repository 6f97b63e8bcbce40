package io.heliograph.traceql.syntax;

import io.heliograph.syntax.Place;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Series that are made of spans. Immutable. */
public sealed interface MetricExpr extends Expr {

  /** Functions of the spans of each step. */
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

    /** As it is written. */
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

  /** Makes series of spans; the other expressions work on series. */
  sealed interface OfSpans extends MetricExpr {
    SpansetExpr spans();
  }

  /**
   * A function of the spans of each step.
   *
   * @param field what is aggregated; empty for functions that count spans
   * @param quantiles 0 to 1; for {@link Function#QUANTILE} alone
   * @param by a series for each combination of their values
   */
  record OverTime(
      SpansetExpr spans,
      Function function,
      Optional<FieldExpr> field,
      List<Double> quantiles,
      List<FieldExpr> by,
      Place place)
      implements OfSpans {
    public OverTime {
      quantiles = List.copyOf(quantiles);
      by = List.copyOf(by);
    }
  }

  /**
   * How often the values of each attribute occur in some of the spans, and in the others.
   *
   * @param selection the spans to compare with the others
   * @param valuesMax values to be shown of an attribute
   * @param window when spans of the selection begin
   */
  record Comparison(
      SpansetExpr spans,
      SpansetExpr.Filter selection,
      int valuesMax,
      Optional<Window> window,
      Place place)
      implements OfSpans {

    static final int VALUES_DEFAULT = 10;
  }

  /** Unix nanoseconds, the end exclusive. */
  record Window(long startUnixNanos, long endUnixNanos) {}

  /** A constant. */
  record Constant(FieldValue value, Place place) implements MetricExpr {}

  record Calculation(FieldOperator operator, MetricExpr left, MetricExpr right, Place place)
      implements MetricExpr {}

  /**
   * The values for which a comparison holds.
   *
   * @param number an integer, a real or a duration
   */
  record Threshold(MetricExpr series, FieldOperator comparison, FieldValue number, Place place)
      implements MetricExpr {}

  /** The greatest values of each step, or the least. */
  record Ranking(MetricExpr series, boolean isTop, int count, Place place) implements MetricExpr {}
}
