package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import java.util.function.Consumer;

/** A group that is reduced to one series with the grouping labels. Confined to one thread. */
final class Reduction<A extends StepAccumulator> implements Group {

  private final Labels labels;
  private final A accumulator;
  private boolean losesName;

  Reduction(Labels labels, A accumulator) {
    this.labels = labels;
    this.accumulator = accumulator;
  }

  /** A group's partial result. */
  static PartialGroup partial(Reduction<StepAccumulator.Mergeable> group) {
    return new PartialGroup(group.labels, group.losesName, group.accumulator.state());
  }

  /** Adds the partial result of later series to that of earlier ones. */
  static void merge(Reduction<StepAccumulator.Mergeable> earlier, PartialGroup later) {
    earlier.losesName |= later.losesName();
    earlier.accumulator.merge(later.state());
  }

  /** The same, for a group of this server. */
  static void absorb(
      Reduction<StepAccumulator.Mergeable> earlier, Reduction<StepAccumulator.Mergeable> later) {
    earlier.losesName |= later.losesName;
    earlier.accumulator.absorb(later.accumulator);
  }

  @Override
  public void add(SeriesValues series) {
    losesName |= series.losesName();
    accumulator.add(series);
  }

  @Override
  public void give(Consumer<SeriesValues> sink) {
    new SeriesValues(labels, losesName, accumulator.values()).emitTo(sink);
  }
}
