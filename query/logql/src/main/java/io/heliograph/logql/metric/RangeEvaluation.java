package io.heliograph.logql.metric;

import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.pipeline.SeriesLabels;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.RangeOperation;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.file.CapacityExceededException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the series of a range aggregation. Confined to one thread. */
final class RangeEvaluation {

  private static final double NANOS_PER_SECOND = 1e9;

  private final RangeAggregation aggregation;
  private final Pipeline pipeline;
  private final MetricSearch search;
  private final SearchBudget budget;
  private final WindowTimes times;
  private final SeriesLabels labels;
  private final boolean isUnwrapped;
  private final Map<Labels, RangeSeries> series = new HashMap<>();

  /**
   * @param pipeline whose lines it is told of
   */
  RangeEvaluation(
      RangeAggregation aggregation, Pipeline pipeline, MetricSearch search, SearchBudget budget) {
    this.aggregation = aggregation;
    this.pipeline = pipeline;
    this.search = search;
    this.budget = budget;
    this.times = WindowTimes.of(aggregation, search.steps());
    Optional<Stage.Unwrap> unwrap =
        aggregation.query().stages().stream()
            .filter(Stage.Unwrap.class::isInstance)
            .map(Stage.Unwrap.class::cast)
            .findFirst();
    this.isUnwrapped = unwrap.isPresent();
    this.labels = pipeline.series(aggregation.grouping(), unwrap);
  }

  /** Adds the present line of the pipeline, which is no older than those before. */
  void add(long unixNanos) {
    int first = times.firstStep(unixNanos);
    int behind = times.firstStepBehind(unixNanos);
    if (first >= behind) {
      return;
    }
    Labels ofLine = labels.current();
    RangeSeries known = series.get(ofLine);
    if (known == null) {
      requireRoom();
      known = new RangeSeries(times, window(), new Reservation(budget));
      series.put(ofLine, known);
    }
    known.add(first, behind, unixNanos, value());
  }

  private void requireRoom() {
    if (series.size() == search.seriesMax()) {
      throw new CapacityExceededException(
          "series of %s: > %d (expected: more conditions, or fewer labels by which they differ)"
              .formatted(Printer.print(aggregation), search.seriesMax()));
    }
  }

  /** The value that the line contributes. */
  private double value() {
    boolean areBytes =
        aggregation.operation() == RangeOperation.BYTES_OVER_TIME
            || aggregation.operation() == RangeOperation.BYTES_RATE;
    return isUnwrapped ? pipeline.value() : areBytes ? pipeline.sizeBytes() : 1;
  }

  private SlidingWindow window() {
    double rangeSeconds = aggregation.rangeNanos() / NANOS_PER_SECOND;
    return switch (aggregation.operation()) {
      case COUNT_OVER_TIME, BYTES_OVER_TIME, SUM_OVER_TIME, ABSENT_OVER_TIME ->
          SummaryWindow.of(Summary::sum);
      case RATE, BYTES_RATE -> SummaryWindow.of(summary -> summary.sum() / rangeSeconds);
      case RATE_COUNTER ->
          new SummaryWindow((summary, end) -> summary.counterRate(aggregation.rangeNanos(), end));
      case AVG_OVER_TIME -> SummaryWindow.of(summary -> summary.sum() / summary.count());
      case MIN_OVER_TIME -> SummaryWindow.of(Summary::min);
      case MAX_OVER_TIME -> SummaryWindow.of(Summary::max);
      case FIRST_OVER_TIME -> SummaryWindow.of(Summary::first);
      case LAST_OVER_TIME -> SummaryWindow.of(Summary::last);
      case STDVAR_OVER_TIME -> SummaryWindow.of(Summary::variance);
      case STDDEV_OVER_TIME -> SummaryWindow.of(summary -> Math.sqrt(summary.variance()));
      case QUANTILE_OVER_TIME -> new ValueWindow(aggregation.parameter().orElseThrow());
    };
  }

  /** Gives all series, once the last line was added. */
  void give(Consumer<StoredSeries> sink) {
    series.forEach((ofSeries, samples) -> sink.accept(samples.finished(ofSeries, search.steps())));
  }
}
