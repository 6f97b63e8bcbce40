package io.heliograph.traceql.metrics;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.MetricExpr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Concatenates one function's series from adjacent time ranges into series for the whole range.
 * Confined to one thread.
 */
public final class SeriesSplice {

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Joined(List<Exemplar> exemplars, double[] values, long[] valueCounts) {}

  private final MetricExpr.OverTime function;
  private final MetricSteps steps;

  /** Counts are 0 in a step without spans; other functions have no value there. */
  private final double empty;

  private final Map<List<Label>, Joined> joined = new LinkedHashMap<>();

  /**
   * @param steps the steps of the whole range
   */
  public SeriesSplice(MetricExpr.OverTime function, MetricSteps steps) {
    this.function = function;
    this.steps = steps;
    boolean isCount =
        function.function().countsSpans() || function.function() == MetricExpr.Function.HISTOGRAM;
    this.empty = isCount ? 0 : Double.NaN;
  }

  /**
   * Applies the arithmetic, thresholds and rankings of an expression.
   *
   * @param series evaluates a span aggregation function; called once per function
   */
  public static List<SpanMetricSeries> refine(
      MetricExpr expression,
      Function<MetricExpr, List<SpanMetricSeries>> series,
      SearchBudget budget) {
    Map<MetricExpr, List<SpanMetricSeries>> collected = new HashMap<>();
    SpanSeriesQuery.functions(expression).forEach(one -> collected.computeIfAbsent(one, series));
    return new SeriesOperators(
            one -> requireNonNull(collected.get(one)).stream(), new MemoryTracker(budget))
        .sorted(expression);
  }

  /**
   * Adds the next range.
   *
   * @param evaluated the steps of the given series
   * @param taken the subrange of those steps to add
   */
  public void add(List<SpanMetricSeries> series, MetricSteps evaluated, MetricSteps taken) {
    int from = evaluated.of(taken.unixNanos(0));
    int to = steps.of(taken.unixNanos(0));
    for (SpanMetricSeries one : series) {
      Joined into = joined.computeIfAbsent(one.labels(), _ -> emptySeries());
      System.arraycopy(one.values(), from, into.values, to, taken.count());
      if (into.valueCounts.length > 0) {
        System.arraycopy(one.valueCounts(), from, into.valueCounts, to, taken.count());
      }
      for (Exemplar exemplar : one.exemplars()) {
        int step = evaluated.of(exemplar.startUnixNanos());
        if (step >= from && step < from + taken.count()) {
          into.exemplars.add(exemplar);
        }
      }
    }
  }

  /**
   * Joins an estimate of all steps with the exact values of the newest ones.
   *
   * @param first the first exact step
   */
  public List<SpanMetricSeries> withEstimates(
      List<SpanMetricSeries> estimated, int first, List<SpanMetricSeries> exact) {
    add(estimated, steps, steps);
    joined
        .values()
        .forEach(into -> {
          Arrays.fill(into.values, first, steps.count(), empty);
          into.exemplars.removeIf(exemplar -> steps.of(exemplar.startUnixNanos()) >= first);
        });
    add(
        exact,
        steps,
        new MetricSteps(steps.unixNanos(first - 1), steps.stepNanos(), steps.count() - first));
    Map<List<Label>, SpanMetricSeries> byLabels =
        Maps.uniqueIndex(estimated, SpanMetricSeries::labels);
    List<SpanMetricSeries> all = new ArrayList<>();
    for (SpanMetricSeries one : series()) {
      SpanMetricSeries estimate = byLabels.get(one.labels());
      all.add(
          one.withBounds(
              true,
              step ->
                  step >= first
                      ? one.at(step)
                      : estimate == null ? EstimatedValue.exact(Double.NaN) : estimate.at(step)));
    }
    return all;
  }

  private Joined emptySeries() {
    double[] values = new double[steps.count()];
    Arrays.fill(values, empty);
    return new Joined(
        new ArrayList<>(),
        values,
        new long[SpanSeriesQuery.isQuantile(function) ? steps.count() : 0]);
  }

  /** Returns the series of the whole range, sorted by labels. */
  public List<SpanMetricSeries> series() {
    return LabelOrder.sorted(
        joined.entrySet().stream()
            .map(one ->
                new SpanMetricSeries(
                    one.getKey(),
                    one.getValue().values,
                    one.getValue().exemplars,
                    one.getValue().valueCounts))
            .filter(this::exists));
  }

  /** A series needs a span in the range, except for the count of all spans. */
  private boolean exists(SpanMetricSeries series) {
    return (series.labels().isEmpty() && function.function().countsSpans())
        || Arrays.stream(series.values()).anyMatch(value -> Double.compare(value, empty) != 0);
  }

  /**
   * Keeps the exemplars that an evaluation with a limit would have chosen.
   *
   * @param series series with an exemplar for each step and group that has spans
   */
  public List<SpanMetricSeries> withExemplars(List<SpanMetricSeries> series, int exemplarsMax) {
    int intervals = Math.min(exemplarsMax, steps.count());
    // The quantiles or buckets of a group share its exemplars.
    Map<List<Label>, long[]> earliestByGroup = new HashMap<>();
    for (SpanMetricSeries one : series) {
      long[] earliest = earliestByGroup.computeIfAbsent(group(one), _ -> noStarts(intervals));
      for (Exemplar exemplar : one.exemplars()) {
        int position = interval(exemplar, intervals);
        earliest[position] = Math.min(earliest[position], exemplar.startUnixNanos());
      }
    }
    List<SpanMetricSeries> chosen = new ArrayList<>();
    for (SpanMetricSeries one : series) {
      long[] earliest = earliestByGroup.getOrDefault(group(one), new long[0]);
      List<Exemplar> kept =
          one.exemplars().stream()
              .filter(each -> each.startUnixNanos() == earliest[interval(each, intervals)])
              .toList();
      chosen.add(one.withExemplars(kept));
    }
    return chosen;
  }

  private List<Label> group(SpanMetricSeries series) {
    return series.labels().subList(0, function.by().size());
  }

  private int interval(Exemplar exemplar, int intervals) {
    return ExemplarSampler.interval(steps.of(exemplar.startUnixNanos()), intervals, steps.count());
  }

  private static long[] noStarts(int count) {
    long[] starts = new long[count];
    Arrays.fill(starts, Long.MAX_VALUE);
    return starts;
  }
}
