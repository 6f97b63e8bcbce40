package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * An aggregation that reduces each batch of series to a partial result by group, on the thread that
 * reads them. Confined to the query's thread, except for {@link #batch()}.
 */
final class PartialAggregation<A extends StepAccumulator.Mergeable<A>> implements SeriesSink {

  private final UnaryOperator<Labels> grouping;
  private final Supplier<A> accumulators;
  private final Runnable reserveGroup;

  /** In the order of their first series. */
  private final Map<Labels, Reduction<A>> groups = new LinkedHashMap<>();

  /**
   * @param accumulators thread-safe
   * @param reserveGroup reserves the memory of one more group
   */
  PartialAggregation(
      UnaryOperator<Labels> grouping, Supplier<A> accumulators, Runnable reserveGroup) {
    this.grouping = grouping;
    this.accumulators = accumulators;
    this.reserveGroup = reserveGroup;
  }

  @Override
  public void accept(SeriesValues series) {
    int known = groups.size();
    addTo(groups, series);
    if (groups.size() > known) {
      reserveGroup.run();
    }
  }

  private void addTo(Map<Labels, Reduction<A>> target, SeriesValues series) {
    Labels labels = grouping.apply(series.labels());
    Reduction<A> group = target.get(labels);
    if (group == null) {
      group = new Reduction<>(labels, accumulators.get());
      target.put(labels, group);
    }
    group.add(series);
  }

  @Override
  public SeriesBatch<SeriesValues> batch() {
    return new Partial();
  }

  /** Emits the result. Call this after all series have been added. */
  void give(Consumer<SeriesValues> sink) {
    groups.values().forEach(group -> group.give(sink));
  }

  private final class Partial implements SeriesBatch<SeriesValues> {

    private final Map<Labels, Reduction<A>> partials = new LinkedHashMap<>();

    /** The first series with histograms and all later ones. Histogram sums depend on the order. */
    private final List<SeriesValues> deferred = new ArrayList<>();

    @Override
    public void add(SeriesValues series) {
      if (deferred.isEmpty() && !series.values().hasHistograms()) {
        addTo(partials, series);
      } else {
        deferred.add(series);
      }
    }

    @Override
    public void merge() {
      partials.forEach((labels, partial) -> {
        Reduction<A> group = groups.putIfAbsent(labels, partial);
        if (group == null) {
          reserveGroup.run();
        } else {
          Reduction.merge(group, partial);
        }
      });
      deferred.forEach(PartialAggregation.this);
    }
  }
}
