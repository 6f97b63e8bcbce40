package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.IndexSort;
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
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Applies a query's arithmetic, thresholds and rankings to series.
 *
 * @param collected the series of each function of spans
 * @param memory of the series that are made
 */
record SeriesRefinement(Map<MetricExpr, List<Series>> collected, Memory memory) {

  List<Series> of(MetricExpr expression) {
    return switch (expression) {
      case MetricExpr.OfSpans function -> collected.getOrDefault(function, List.of());
      case MetricExpr.Constant number -> List.of();
      case MetricExpr.Calculation calculation -> calculation(calculation);
      case MetricExpr.Threshold threshold -> threshold(threshold);
      case MetricExpr.Ranking ranking -> ranking(ranking);
    };
  }

  /** An operand's series; reserves memory for a result of the same size. */
  private List<Series> operand(MetricExpr expression) {
    List<Series> series = of(expression);
    series.forEach(one -> memory.take((long) Double.BYTES * one.values().length));
    return series;
  }

  private static List<Series> withValues(List<Series> series) {
    return series.stream().filter(Series::hasValues).toList();
  }

  private List<Series> threshold(MetricExpr.Threshold threshold) {
    boolean isDuration = threshold.number() instanceof FieldValue.Duration;
    double bound = threshold.number().toDouble() / (isDuration ? 1e9 : 1);
    DoubleUnaryOperator remaining =
        value -> Comparisons.holds(threshold.comparison(), value, bound) ? value : Double.NaN;
    return withValues(
        operand(threshold.series()).stream()
            .map(series -> {
              double[] values = Arrays.stream(series.values()).map(remaining).toArray();
              return new Series(series.labels(), values, series.exemplars());
            })
            .toList());
  }

  private List<Series> calculation(MetricExpr.Calculation calculation) {
    FieldOperator operator = calculation.operator();
    if (calculation.left() instanceof MetricExpr.Constant(FieldValue number, var place)) {
      double left = number.toDouble();
      return mapped(calculation.right(), value -> Arithmetic.calculate(operator, left, value));
    }
    if (calculation.right() instanceof MetricExpr.Constant(FieldValue number, var place)) {
      double right = number.toDouble();
      return mapped(calculation.left(), value -> Arithmetic.calculate(operator, value, right));
    }
    return matched(operator, operand(calculation.left()), operand(calculation.right()));
  }

  private List<Series> mapped(MetricExpr expression, DoubleUnaryOperator change) {
    return withValues(operand(expression).stream().map(series -> series.map(change)).toList());
  }

  /** Series with the same labels, in any order, belong together; one without any belongs to all. */
  private static List<Series> matched(
      FieldOperator operator, List<Series> left, List<Series> right) {
    if (isUnlabelled(left) && !isUnlabelled(right)) {
      return withValues(
          right.stream()
              .map(series -> combined(operator, series, left.getFirst(), series))
              .toList());
    }
    if (isUnlabelled(right)) {
      return withValues(
          left.stream()
              .map(series -> combined(operator, series, series, right.getFirst()))
              .toList());
    }
    Map<Set<Label>, Series> byLabels =
        right.stream()
            .collect(Collectors.toMap(series -> Set.copyOf(series.labels()), Function.identity()));
    return withValues(
        left.stream()
            .flatMap(series ->
                Optional.ofNullable(byLabels.get(Set.copyOf(series.labels())))
                    .map(other -> combined(operator, series, series, other))
                    .stream())
            .toList());
  }

  private static boolean isUnlabelled(List<Series> series) {
    return series.size() == 1 && series.getFirst().labels().isEmpty();
  }

  private static Series combined(
      FieldOperator operator, Series labelled, Series left, Series right) {
    double[] values = new double[left.values().length];
    Arrays.setAll(
        values, step -> Arithmetic.calculate(operator, left.values()[step], right.values()[step]));
    return new Series(labelled.labels(), values, List.of());
  }

  /** Ties go to the first series in the order of labels. */
  private List<Series> ranking(MetricExpr.Ranking ranking) {
    List<Series> all = operand(ranking.series());
    Map<Integer, double[]> chosen = new TreeMap<>();
    int stepCount = all.isEmpty() ? 0 : all.getFirst().values().length;
    for (int step = 0; step < stepCount; step++) {
      int at = step;
      int sign = ranking.isTop() ? -1 : 1;
      int[] order =
          IndexSort.sorted(
              all.size(),
              (left, right) ->
                  Double.compare(sign * value(all, left, at), sign * value(all, right, at)));
      int left = ranking.count();
      for (int place = 0; place < order.length && left > 0; place++) {
        double value = value(all, order[place], step);
        if (!Double.isNaN(value)) {
          chosen.computeIfAbsent(order[place], ignored -> nothing(stepCount))[step] = value;
          left--;
        }
      }
    }
    return chosen.entrySet().stream()
        .map(entry -> {
          Series series = all.get(entry.getKey());
          return new Series(series.labels(), entry.getValue(), series.exemplars());
        })
        .toList();
  }

  private static double value(List<Series> all, int series, int step) {
    return all.get(series).values()[step];
  }

  private static double[] nothing(int stepCount) {
    double[] values = new double[stepCount];
    Arrays.fill(values, Double.NaN);
    return values;
  }
}
