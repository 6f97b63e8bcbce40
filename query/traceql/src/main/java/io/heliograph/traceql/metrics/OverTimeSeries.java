package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.Counts;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.evaluation.ValueSummary;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.MetricExpr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Writes the series of a function of spans. Confined to one thread. */
final class OverTimeSeries {

  /** The label of a quantile. */
  private static final String QUANTILE = "p";

  /** The label of a bucket: its greatest value. */
  private static final String BUCKET = "__bucket";

  private final OverTime function;
  private final Memory memory;
  private final List<String> names;
  private final double unit;
  private final int stepCount;
  private final List<Series> series = new ArrayList<>();

  OverTimeSeries(OverTime function, Memory memory) {
    this.function = function;
    this.memory = memory;
    this.names = function.labelNames();
    this.unit = function.unit();
    this.stepCount = function.steps().count();
  }

  /** The series that have a value, in the order of their labels. */
  List<Series> series() {
    return series.stream().filter(Series::hasValues).sorted(LabelOrder.SERIES).toList();
  }

  void write(List<FieldValue> key, StepState state, List<ExemplarChoice.Candidate> candidates) {
    List<Label> labels = new ArrayList<>();
    for (int place = 0; place < key.size(); place++) {
      labels.add(new Label(names.get(place), key.get(place)));
    }
    List<Exemplar> exemplars =
        candidates.stream()
            .map(ExemplarChoice.Candidate::exemplar)
            .sorted(Comparator.comparingLong(Exemplar::startUnixNanos))
            .toList();
    switch (state) {
      case StepState.Numbers numbers -> counts(labels, numbers.counts(), exemplars);
      case StepState.Summaries summaries ->
          add(labels, step -> value(summaries.bySteps()[step]) / unit, exemplars);
      case StepState.Histograms histograms -> {
        if (function.function() == MetricExpr.Function.QUANTILE) {
          quantiles(labels, histograms.bySteps(), exemplars);
        } else {
          buckets(labels, histograms.bySteps(), exemplars);
        }
      }
    }
  }

  /**
   * @param exemplars with values as the spans have them
   */
  private void add(List<Label> labels, IntToDoubleFunction values, List<Exemplar> exemplars) {
    List<Exemplar> converted =
        exemplars.stream().map(exemplar -> exemplar.with(exemplar.value() / unit)).toList();
    series.add(new Series(labels, memory.values(stepCount, values), converted));
  }

  private static List<Label> with(List<Label> labels, String name, double value) {
    List<Label> more = new ArrayList<>(labels);
    more.add(new Label(name, new FieldValue.Real(value)));
    return more;
  }

  /** A span that was only counted is shown on the line. */
  private void counts(List<Label> labels, Counts counts, List<Exemplar> exemplars) {
    double seconds =
        function.function() == MetricExpr.Function.RATE ? function.steps().stepSeconds() : 1;
    IntToDoubleFunction values = step -> count(labels, counts.at(step) / seconds);
    add(
        labels,
        values,
        exemplars.stream()
            .map(exemplar -> exemplar.with(values.applyAsDouble(step(exemplar))))
            .toList());
  }

  /** A group exists only in the windows in which it has spans. */
  private double count(List<Label> labels, double value) {
    return value == 0 && !labels.isEmpty() && function.steps().areWindows() ? Double.NaN : value;
  }

  private int step(Exemplar exemplar) {
    return function.steps().of(exemplar.startUnixNanos());
  }

  private double value(@Nullable ValueSummary summary) {
    if (summary == null) {
      return Double.NaN;
    }
    return switch (function.function()) {
      case MIN -> summary.min();
      case MAX -> summary.max();
      case AVERAGE -> summary.average();
      case SUM -> summary.sum();
      case RATE, COUNT, QUANTILE, HISTOGRAM -> summary.count();
    };
  }

  /** Each exemplar goes to the first quantile that isn't below it, or else to the last one. */
  private void quantiles(
      List<Label> labels, @Nullable Counts[] histograms, List<Exemplar> exemplars) {
    List<Exemplar> left = new ArrayList<>(exemplars);
    List<Double> quantiles =
        function.expression().quantiles().stream().distinct().sorted().toList();
    for (double quantile : quantiles) {
      IntToDoubleFunction values = step -> Buckets.quantile(histograms[step], quantile);
      boolean isLast = quantile == quantiles.getLast();
      List<Exemplar> own =
          left.stream()
              .filter(
                  exemplar -> isLast || exemplar.value() <= values.applyAsDouble(step(exemplar)))
              .toList();
      left.removeAll(own);
      add(with(labels, QUANTILE, quantile), step -> values.applyAsDouble(step) / unit, own);
    }
  }

  /** A series for each doubling that has values, so that there are not too many. */
  private void buckets(
      List<Label> labels, @Nullable Counts[] histograms, List<Exemplar> exemplars) {
    SortedMap<Double, double[]> byBound = new TreeMap<>();
    for (int step = 0; step < histograms.length; step++) {
      Counts counts = histograms[step];
      for (int bucket = counts == null ? 0 : counts.from();
          counts != null && bucket < counts.to();
          bucket++) {
        if (counts.at(bucket) > 0) {
          double bound = Buckets.doublingBound(bucket);
          byBound.computeIfAbsent(bound, ignored -> memory.values(stepCount, any -> 0))[step] +=
              counts.at(bucket);
        }
      }
    }
    byBound.forEach((bound, values) -> {
      List<Exemplar> own =
          exemplars.stream()
              .filter(exemplar -> Buckets.doublingBound(Buckets.of(exemplar.value())) == bound)
              .toList();
      List<Label> ofBucket = with(labels, BUCKET, bound / unit);
      add(ofBucket, step -> count(ofBucket, values[step]), own);
    });
  }
}
