package io.heliograph.traceql.metrics;

import com.google.common.collect.Lists;
import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.storage.table.Counts;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.MetricExpr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds a function's series from its cells. Confined to one thread. */
final class OverTimeSeries {

  /** The quantiles of the cells. */
  interface CellQuantiles {

    /**
     * NaN if the cell has no values.
     *
     * @param quantile the index among the function's distinct quantiles, ascending
     */
    double value(int cell, int quantile);
  }

  /** The label of a histogram bucket, whose value is the bucket's bound. */
  private static final String BUCKET = "__bucket";

  private final OverTimeFunction function;
  private final PairNumbers cells;
  private final PairNumbers.Index cellsOfSeries;
  private final CellValues aggregates;
  private final List<Quantile> quantiles;
  private final CellQuantiles cellQuantiles;
  private final double unit;

  /**
   * @param cells pairs of series and step
   */
  OverTimeSeries(
      OverTimeFunction function,
      PairNumbers cells,
      int seriesCount,
      CellValues aggregates,
      List<Quantile> quantiles,
      CellQuantiles cellQuantiles) {
    this.function = function;
    this.cells = cells;
    this.cellsOfSeries = cells.byFirst(seriesCount);
    this.aggregates = aggregates;
    this.quantiles = quantiles;
    this.cellQuantiles = cellQuantiles;
    this.unit = function.unit();
  }

  /**
   * Writes the series of one label set: one, or one per quantile or bucket.
   *
   * @param exemplars sorted by time, with the spans' unscaled values
   */
  void write(
      int series, List<Label> labels, List<Exemplar> exemplars, Consumer<SpanMetricSeries> sink) {
    if (!labels.isEmpty() && !cellsOfSeries.hasPairs(series)) {
      // All spans with these labels are outside the steps.
      return;
    }
    switch (aggregates) {
      case CellValues.SpanCounts counts -> sink.accept(counts(series, labels, counts, exemplars));
      case CellValues.Extremes extremes ->
          sink.accept(inUnits(labels, values(series, Double.NaN, extremes::extreme), exemplars));
      case CellValues.Sums sums -> {
        boolean isSum = function.function() == MetricExpr.Function.SUM;
        IntToDoubleFunction value = cell -> sums.sum(cell) / (isSum ? 1 : sums.count(cell));
        sink.accept(inUnits(labels, values(series, Double.NaN, value), exemplars));
      }
      case CellValues.Histograms histograms -> {
        if (function.function() == MetricExpr.Function.QUANTILE) {
          quantiles(series, labels, histograms, exemplars, sink);
        } else {
          buckets(series, labels, histograms, exemplars, sink);
        }
      }
      case SampledCells sampled -> estimates(series, labels, sampled, exemplars, sink);
      case RangeValues _ -> throw new IllegalStateException("a later pass has no series");
    }
  }

  /**
   * The values of a series by step.
   *
   * @param absent the value of steps without a cell
   */
  private double[] values(int series, double absent, IntToDoubleFunction cellValue) {
    double[] values = new double[function.steps().count()];
    Arrays.fill(values, absent);
    cellsOfSeries.forEach(
        series, cell -> values[cells.second(cell)] = cellValue.applyAsDouble(cell));
    return values;
  }

  /** Returns counts by step. With windows, a group has a value only where it has spans. */
  private double[] counts(int series, List<Label> labels, IntToDoubleFunction cellValue) {
    double zero = !labels.isEmpty() && function.steps().areWindows() ? Double.NaN : 0;
    return values(
        series,
        zero,
        cell -> {
          double count = cellValue.applyAsDouble(cell);
          return count == 0 ? zero : count;
        });
  }

  /** Builds a count or rate series. Exemplars take the series' value, so they lie on its line. */
  private SpanMetricSeries counts(
      int series, List<Label> labels, CellValues.SpanCounts counts, List<Exemplar> exemplars) {
    double seconds =
        function.function() == MetricExpr.Function.RATE ? function.steps().stepSeconds() : 1;
    double[] values = counts(series, labels, cell -> counts.count(cell) / seconds);
    return new SpanMetricSeries(
        labels, values, Lists.transform(exemplars, one -> one.with(values[step(one)])));
  }

  private SpanMetricSeries inUnits(List<Label> labels, double[] values, List<Exemplar> exemplars) {
    for (int step = 0; step < values.length; step++) {
      values[step] /= unit;
    }
    return new SpanMetricSeries(labels, values, inUnits(exemplars));
  }

  private List<Exemplar> inUnits(List<Exemplar> exemplars) {
    return Lists.transform(exemplars, exemplar -> exemplar.with(exemplar.value() / unit));
  }

  private static List<Label> with(List<Label> labels, String name, double value) {
    List<Label> more = new ArrayList<>(labels);
    more.add(new Label(name, new FieldValue.Real(value)));
    return more;
  }

  private int step(Exemplar exemplar) {
    return function.steps().of(exemplar.startUnixNanos());
  }

  /** Assigns each exemplar to the first quantile at or above its value, or else to the last. */
  private void quantiles(
      int series,
      List<Label> labels,
      CellValues.Histograms histograms,
      List<Exemplar> exemplars,
      Consumer<SpanMetricSeries> sink) {
    List<Exemplar> unassigned = exemplars;
    long[] valueCounts = new long[function.steps().count()];
    cellsOfSeries.forEach(
        series, cell -> valueCounts[cells.second(cell)] = histograms.valueCount(cell));
    for (int i = 0; i < quantiles.size(); i++) {
      int quantile = i;
      double[] values = values(series, Double.NaN, cell -> cellQuantiles.value(cell, quantile));
      boolean isLast = quantile == quantiles.size() - 1;
      List<Exemplar> own = new ArrayList<>();
      List<Exemplar> above = new ArrayList<>();
      unassigned.forEach(
          one -> (isLast || one.value() <= values[step(one)] ? own : above).add(one));
      unassigned = above;
      List<Label> named = with(labels, SpanMetricSeries.QUANTILE, quantiles.get(quantile).share());
      sink.accept(inUnits(named, values, own).withValueCounts(valueCounts));
    }
  }

  /** As {@link #write}. A step without sampled spans has no value, even in a count. */
  private void estimates(
      int series,
      List<Label> labels,
      SampledCells sampled,
      List<Exemplar> exemplars,
      Consumer<SpanMetricSeries> sink) {
    SampledCell all = sampled.newCell();
    Map<Integer, SampledCell> byStep = new HashMap<>();
    cellsOfSeries.forEach(series, cell -> byStep.put(cells.second(cell), sampled.cell(cell)));
    byStep.values().removeIf(cell -> cell.count().units() == 0);
    byStep.values().forEach(all::addStep);
    switch (function.function()) {
      case COUNT, RATE -> {
        double seconds =
            function.function() == MetricExpr.Function.RATE ? function.steps().stepSeconds() : 1;
        SpanMetricSeries counts =
            estimated(labels, byStep, cell -> cell.estimate(all), seconds, List.of());
        sink.accept(
            counts.withExemplars(
                Lists.transform(exemplars, one -> one.with(counts.values()[step(one)]))));
      }
      // Weights follow durations. Any other attribute can be huge in a trace that looks ordinary.
      case SUM, AVERAGE ->
          sink.accept(
              estimated(
                  labels,
                  byStep,
                  cell -> unit == 1 ? cell.estimate(all).unbounded() : cell.estimate(all),
                  unit,
                  exemplars));
      case MIN, MAX ->
          sink.accept(estimated(labels, byStep, cell -> cell.estimate(all), unit, exemplars));
      case QUANTILE -> {
        long[] valueCounts = new long[function.steps().count()];
        byStep.forEach((step, cell) -> valueCounts[step] = cell.counts.total());
        for (Quantile quantile : quantiles) {
          sink.accept(
              estimated(
                      with(labels, SpanMetricSeries.QUANTILE, quantile.share()),
                      byStep,
                      cell -> cell.quantile(quantile, all),
                      unit,
                      quantile.equals(quantiles.getLast()) ? exemplars : List.of())
                  .withValueCounts(valueCounts));
        }
      }
      case HISTOGRAM -> {
        Set<Integer> doublings = new TreeSet<>();
        addUsed(all.counts, doublings);
        for (int doubling : doublings) {
          sink.accept(
              estimated(
                  with(labels, BUCKET, Buckets.bound(doubling) / unit),
                  byStep,
                  cell -> cell.bucket(doubling, all),
                  1,
                  exemplars.stream()
                      .filter(one -> Buckets.doubling(Buckets.of(one.value())) == doubling)
                      .toList()));
        }
      }
    }
  }

  private SpanMetricSeries estimated(
      List<Label> labels,
      Map<Integer, SampledCell> byStep,
      Function<SampledCell, EstimatedValue> value,
      double divisor,
      List<Exemplar> exemplars) {
    return SpanMetricSeries.of(
        labels,
        function.steps().count(),
        step -> {
          SampledCell cell = byStep.get(step);
          EstimatedValue found =
              cell == null ? EstimatedValue.exact(Double.NaN) : value.apply(cell);
          return new EstimatedValue(
              found.value() / divisor, found.lower() / divisor, found.upper() / divisor);
        },
        inUnits(exemplars));
  }

  /** Writes one series per non-empty power of two, which limits the number of series. */
  private void buckets(
      int series,
      List<Label> labels,
      CellValues.Histograms histograms,
      List<Exemplar> exemplars,
      Consumer<SpanMetricSeries> sink) {
    Set<Integer> doublings = new TreeSet<>();
    cellsOfSeries.forEach(series, cell -> addUsed(histograms.histogram(cell), doublings));
    Map<Integer, List<Exemplar>> byDoubling =
        exemplars.stream()
            .collect(Collectors.groupingBy(one -> Buckets.doubling(Buckets.of(one.value()))));
    for (int doubling : doublings) {
      List<Label> bucketLabels = with(labels, BUCKET, Buckets.bound(doubling) / unit);
      double[] values =
          counts(series, bucketLabels, cell -> count(histograms.histogram(cell), doubling));
      sink.accept(
          new SpanMetricSeries(
              bucketLabels, values, inUnits(byDoubling.getOrDefault(doubling, List.of()))));
    }
  }

  private static void addUsed(@Nullable Counts histogram, Set<Integer> doublings) {
    if (histogram != null) {
      for (int doubling = histogram.from(); doubling < histogram.to(); doubling++) {
        if (histogram.at(doubling) > 0) {
          doublings.add(doubling);
        }
      }
    }
  }

  private double count(@Nullable Counts histogram, int doubling) {
    return histogram == null ? 0 : function.counting().spans(histogram.at(doubling));
  }
}
