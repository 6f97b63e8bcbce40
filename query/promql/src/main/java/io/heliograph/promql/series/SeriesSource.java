package io.heliograph.promql.series;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The storage from which the engine reads series. Thread-safe. */
@FunctionalInterface
public interface SeriesSource {

  /**
   * Passes each matching series to the sink once, with its samples in an inclusive time range.
   *
   * @param sink must not keep a series after the call
   */
  void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink);

  /**
   * Adds the matching series to batches. A source with many series fills the batches on several
   * threads. It merges them in order, on the calling thread.
   *
   * @param steps values that a batch may keep for each series; at least 1
   * @param batches supplies the batches; must be thread-safe. The samples of a series are valid
   *     only while it is being added: see {@link StoredSeries#copy}
   */
  default void evaluate(
      List<LabelMatcher> matchers,
      SampleRange range,
      int steps,
      Supplier<SeriesBatch<StoredSeries>> batches) {
    SerialBatches serial = new SerialBatches(batches, steps);
    select(matchers, range.from(), range.to(), serial);
    serial.flush();
  }

  /**
   * The approximate number of matching series in an inclusive time range, from the index alone.
   * Empty if the source ignores {@link #restrictedTo}.
   */
  default OptionalInt estimateSeries(
      List<LabelMatcher> matchers, long fromUnixMillis, long toUnixMillis) {
    return OptionalInt.empty();
  }

  /** Returns a source that may omit the series that a join cannot use. */
  default SeriesSource restrictedTo(JoinKeys keys) {
    return this;
  }

  /** Returns a source that also supplies these labels, as if each query used them. */
  default SeriesSource withLabels(Set<String> labels) {
    return labels.isEmpty() ? this : new SourceWithLabels(this, labels);
  }
}
