package io.heliograph.traceql.metrics;

import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.traceql.condition.Comparisons;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.Arithmetic;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.MetricExpr;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a query's arithmetic, thresholds and rankings to series. Series are streamed in no
 * particular order, and only the retained ones use memory.
 *
 * @param collected returns the series of a span aggregation function
 */
record SeriesOperators(
    Function<MetricExpr, Stream<SpanMetricSeries>> collected, MemoryTracker memory) {

  /** Returns the series of an expression, sorted by labels. */
  List<SpanMetricSeries> sorted(MetricExpr expression) {
    return LabelOrder.sorted(of(expression).map(memory::keep));
  }

  private Stream<SpanMetricSeries> of(MetricExpr expression) {
    return switch (expression) {
      case MetricExpr.OfSpans function -> collected.apply(function);
      case MetricExpr.Constant number -> Stream.empty();
      case MetricExpr.Calculation calculation ->
          calculation(calculation).filter(SpanMetricSeries::hasValues);
      case MetricExpr.Threshold threshold ->
          threshold(threshold).filter(SpanMetricSeries::hasValues);
      case MetricExpr.Ranking ranking -> ranking(ranking);
    };
  }

  private List<SpanMetricSeries> kept(MetricExpr expression) {
    return of(expression).map(memory::keep).toList();
  }

  private Stream<SpanMetricSeries> threshold(MetricExpr.Threshold threshold) {
    boolean isDuration = threshold.number() instanceof FieldValue.Duration;
    double bound = threshold.number().toDouble() / (isDuration ? 1e9 : 1);
    DoubleUnaryOperator remaining =
        value -> Comparisons.holds(threshold.comparison(), value, bound) ? value : Double.NaN;
    return of(threshold.series())
        .map(series -> series.withValues(Arrays.stream(series.values()).map(remaining).toArray()));
  }

  private Stream<SpanMetricSeries> calculation(MetricExpr.Calculation calculation) {
    FieldOperator operator = calculation.operator();
    if (calculation.left() instanceof MetricExpr.Constant(FieldValue number, var location)) {
      double left = number.toDouble();
      return mapped(
          calculation.right(),
          value -> Arithmetic.calculate(operator, left, value),
          value -> Bounds.calculate(operator, EstimatedValue.exact(left), value));
    }
    if (calculation.right() instanceof MetricExpr.Constant(FieldValue number, var location)) {
      double right = number.toDouble();
      return mapped(
          calculation.left(),
          value -> Arithmetic.calculate(operator, value, right),
          value -> Bounds.calculate(operator, value, EstimatedValue.exact(right)));
    }
    return matched(operator, kept(calculation.left()), kept(calculation.right()));
  }

  private Stream<SpanMetricSeries> mapped(
      MetricExpr expression, DoubleUnaryOperator change, UnaryOperator<EstimatedValue> bounded) {
    return of(expression)
        .map(series ->
            series
                .map(change)
                .withBounds(series.bounds().isPresent(), step -> bounded.apply(series.at(step))));
  }

  /** Matches series with equal labels, in any order. A single unlabelled series matches all. */
  private static Stream<SpanMetricSeries> matched(
      FieldOperator operator, List<SpanMetricSeries> left, List<SpanMetricSeries> right) {
    if (isUnlabelled(left) && !isUnlabelled(right)) {
      return right.stream().map(series -> combined(operator, series, left.getFirst(), series));
    }
    if (isUnlabelled(right)) {
      return left.stream().map(series -> combined(operator, series, series, right.getFirst()));
    }
    Map<Set<Label>, SpanMetricSeries> byLabels =
        right.stream()
            .collect(Collectors.toMap(series -> Set.copyOf(series.labels()), Function.identity()));
    return left.stream()
        .flatMap(series ->
            Optional.ofNullable(byLabels.get(Set.copyOf(series.labels())))
                .map(other -> combined(operator, series, series, other))
                .stream());
  }

  private static boolean isUnlabelled(List<SpanMetricSeries> series) {
    return series.size() == 1 && series.getFirst().labels().isEmpty();
  }

  private static SpanMetricSeries combined(
      FieldOperator operator,
      SpanMetricSeries labelled,
      SpanMetricSeries left,
      SpanMetricSeries right) {
    double[] values = new double[left.values().length];
    Arrays.setAll(
        values, step -> Arithmetic.calculate(operator, left.values()[step], right.values()[step]));
    return new SpanMetricSeries(
            labelled.labels(), values, List.of(), fewer(left.valueCounts(), right.valueCounts()))
        .withBounds(
            left.bounds().isPresent() || right.bounds().isPresent(),
            step -> Bounds.calculate(operator, left.at(step), right.at(step)));
  }

  /** A result is only as reliable as the quantile with fewer values. */
  private static long[] fewer(long[] left, long[] right) {
    if (left.length == 0 || right.length == 0) {
      return left.length == 0 ? right : left;
    }
    long[] fewer = new long[left.length];
    Arrays.setAll(fewer, step -> Math.min(left[step], right[step]));
    return fewer;
  }

  private Stream<SpanMetricSeries> ranking(MetricExpr.Ranking ranking) {
    TopSeries top = new TopSeries(ranking, memory);
    of(ranking.series()).forEach(top::add);
    return top.series();
  }
}
