package io.heliograph.promql.series;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Where series are kept. Thread-safe. */
@FunctionalInterface
public interface SeriesSource {

  /**
   * Shows all series that match, each once, with their samples in a range of time, both ends
   * included.
   *
   * @param sink keeps a series for as long as it is called only
   */
  void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink);

  /**
   * Evaluates each matching series by itself. A source with many series does that on several
   * threads.
   *
   * @param evaluation thread-safe; keeps a series for as long as it is called only
   * @param sink is given the results, in the calling thread
   */
  default <T> void evaluate(
      List<LabelMatcher> matchers,
      SampleRange range,
      Function<StoredSeries, Optional<T>> evaluation,
      Consumer<T> sink) {
    select(matchers, range.from(), range.to(), series -> evaluation.apply(series).ifPresent(sink));
  }
}
